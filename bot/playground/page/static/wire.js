// The client for the simulator: polls the state and sends actions.

const LOST = "The demo isn't responding. Is it still running?";

export const here = { me: "", place: "", thread: "", last: 100 };
let [version, digest] = [-1, ""]; // of the displayed state
let listening = new AbortController();
let show = () => {};

export const address = (...parts) => `#/${parts.filter(Boolean).join("/")}`;

/** Parse the URL, `#/person/place/thread`, and return whether it changed. */
export function read() {
  const [, me = "", place = "", thread = ""] = location.hash.split("/");
  const moved = me !== here.me || place !== here.place;
  Object.assign(here, { me, place, thread, last: moved ? 100 : here.last });
  askAnew();
  return moved;
}

export function askAnew() {
  digest = "";
  listening.abort();
  listening = new AbortController();
}

/** Long-poll for changes indefinitely. */
export async function listen(shows, offline) {
  show = shows;
  let isLost = false;
  for (;;) {
    await visible();
    const { signal } = listening;
    const where = { ...here };
    const query = new URLSearchParams({ ...where, since: digest });
    try {
      take(await fine(await fetch(`/play/state?${query}`, { signal })), where);
      if (isLost) offline("");
      isLost = false;
    } catch {
      if (signal.aborted) continue;
      if (!isLost) offline(`${LOST} Trying again…`);
      isLost = true;
      [version, digest] = [-1, ""]; // a restarted demo counts from zero
      await new Promise((done) => { setTimeout(done, 1000); });
    }
  }
}

/** Perform an action and return its outcome once the page has updated. */
export async function act(verb, body, where) {
  const request = {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify(body),
  };
  try {
    const answer = await fine(await fetch(`/play/act/${verb}?${new URLSearchParams(where)}`, request));
    take(answer.state, where);
    return answer.outcome;
  } catch (problem) {
    return { ok: false, text: problem.told ?? LOST, errors: {} };
  }
}

async function fine(response) {
  if (response.ok) return response.json();
  throw Object.assign(new Error("refused"), { told: await response.text() });
}

/** Display a state, unless it is stale or for another location. */
function take(state, where) {
  const isHere = Object.keys(here).every((key) => here[key] === where[key]);
  if (!isHere || state.version < version) return;
  const isNews = state.digest !== digest;
  ({ version, digest } = state);
  if (isNews) show(state);
}

/** Browsers limit connections per server, so hidden tabs stop polling. */
function visible() {
  if (!document.hidden) return Promise.resolve();
  return new Promise((done) => {
    document.addEventListener("visibilitychange", done, { once: true });
  });
}
