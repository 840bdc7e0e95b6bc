// The client for the simulator: polls the state and sends actions.

const OFFLINE_MESSAGE = "The demo isn't responding. Is it still running?";

export const route = { me: "", place: "", thread: "", last: 100 };
let [version, digest] = [-1, ""]; // of the displayed state
let poll = new AbortController();
let show = () => {};

export const routeUrl = (...parts) => `#/${parts.filter(Boolean).join("/")}`;

/** Parse the URL, `#/person/place/thread`, and return whether it changed. */
export function readRoute() {
  const [, me = "", place = "", thread = ""] = location.hash.split("/");
  const moved = me !== route.me || place !== route.place;
  Object.assign(route, { me, place, thread, last: moved ? 100 : route.last });
  restartPoll();
  return moved;
}

export function restartPoll() {
  digest = "";
  poll.abort();
  poll = new AbortController();
}

/** Long-poll for changes indefinitely. */
export async function listen(onState, onOffline) {
  show = onState;
  let isOffline = false;
  for (;;) {
    await untilVisible();
    const { signal } = poll;
    const at = { ...route };
    const query = new URLSearchParams({ ...at, since: digest });
    try {
      applyState(await readJson(await fetch(`/play/state?${query}`, { signal })), at);
      if (isOffline) onOffline("");
      isOffline = false;
    } catch {
      if (signal.aborted) continue;
      if (!isOffline) onOffline(`${OFFLINE_MESSAGE} Trying again…`);
      isOffline = true;
      [version, digest] = [-1, ""]; // a restarted demo counts from zero
      await new Promise((resolve) => { setTimeout(resolve, 1000); });
    }
  }
}

/** Perform an action and return its outcome once the page has updated. */
export async function act(verb, body, at) {
  const request = {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify(body),
  };
  try {
    const response = await readJson(await fetch(`/play/act/${verb}?${new URLSearchParams(at)}`, request));
    applyState(response.state, at);
    return response.outcome;
  } catch (error) {
    return { ok: false, text: error.serverText ?? OFFLINE_MESSAGE, errors: {} };
  }
}

async function readJson(response) {
  if (response.ok) return response.json();
  throw Object.assign(new Error("refused"), { serverText: await response.text() });
}

/** Display a state, unless it is stale or for another location. */
function applyState(state, at) {
  const isCurrent = Object.keys(route).every((key) => route[key] === at[key]);
  if (!isCurrent || state.version < version) return;
  const hasChanged = state.digest !== digest;
  ({ version, digest } = state);
  if (hasChanged) show(state);
}

/** Browsers limit connections per server, so hidden tabs stop polling. */
function untilVisible() {
  if (!document.hidden) return Promise.resolve();
  return new Promise((resolve) => {
    document.addEventListener("visibilitychange", resolve, { once: true });
  });
}
