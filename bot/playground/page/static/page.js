// The page: current user, navigation and messages.

import { markSending, perform } from "./form.js";
import { routeUrl, restartPoll, route, listen, readRoute } from "./wire.js";
import { byId, render, sync } from "./dom.js";
import { composer } from "./composer.js";
import { drawExtras } from "./extras.js";

let state = null;
let newestAtStart = ""; // the newest message when the page was opened
const seen = new Map(); // the newest message read, by user and conversation
const mainComposer = composer("composer", { commands: () => state?.commands ?? [] });
const replyComposer = composer("reply", { inThread: true });

const keyOf = (...parts) => JSON.stringify(parts);
const isNew = (me, place, latest) => latest > (seen.get(keyOf(me, place)) ?? newestAtStart);
const places = () => [...state.channels.map(({ id }) => id),
  ...(state.direct ? ["direct"] : []), ...(state.home_tab ? ["home"] : [])];

function show(next) {
  state = next;
  const stamps = [...state.people, ...(state.channels ?? [])].map(({ latest }) => latest);
  newestAtStart ||= stamps.sort().at(-1) || "0";
  byId("start").hidden = Boolean(state.me);
  byId("app").hidden = !state.me;
  drawExtras(state);
  if (!state.me && route.me) location.replace(routeUrl()); // a user from an earlier demo
  else if (!state.me) drawStart();
  else if (places().includes(route.place)) drawApp();
  else location.replace(routeUrl(route.me, places()[0]));
}

function drawStart() {
  document.title = "Demo workspace";
  byId("modal").close();
  byId("modal").view = "";
  const { roles = [] } = state;
  render(byId("roles"), roles.map(([role, id]) =>
    ["li", {}, [["a", { href: routeUrl(id), class: "button primary" }, [`Start as ${role}`]]]]));
  if (!roles.length) byId("everyone").open = true;
  render(byId("cast"), state.people.map(({ id, name, kind }) =>
    ["li", {}, [["a", { href: routeUrl(id) }, [["bdi", {}, [name]], quiet(` ${kind}`)]]]]));
}

function drawApp() {
  const channel = state.channels.find(({ id }) => id === route.place);
  const latest = channel?.latest ?? state.direct?.latest ?? "";
  if (route.place !== "home") seen.set(keyOf(route.me, route.place), latest);
  const title = channel ? channel.sign + channel.name : state.bot;
  byId("title").textContent = title;
  byId("topic").textContent = channel ? channel.about : "App";
  document.title = `${title} – ${state.me.name}`;
  drawSidebar();
  drawTabs();
  const isHome = route.place === "home";
  for (const id of ["messages", "composer", "home"]) byId(id).hidden = isHome === (id !== "home");
  byId("messages").setAttribute("aria-label", `Messages in ${title}`);
  if (isHome) render(byId("home"), [state.home?.tree ?? quiet("Nothing here yet.")]);
  else fill(byId("messages"), state.items);
  drawThread();
  mainComposer.moved(keyOf(route.me, route.place), `Message ${title}`);
  drawModal();
}

// Sidebar

const quiet = (text) => ["span", { class: "quiet" }, [text]];
const current = (isHere) => (isHere ? { "aria-current": "page" } : {});

function drawSidebar() {
  const { people, me, channels, direct, bot, joinable, shortcuts, today } = state;
  const option = ({ id, name, latest }) => ["option", { value: id, ...(id === me.id ? { selected: "" } : {}) },
    [name + (id !== me.id && isNew(id, "direct", latest) ? " – new message" : "")]];
  const navItem = (place, latest, text, isHere = place === route.place) => ["li", {}, [
    ["a", { id: `to:${place}`, href: routeUrl(route.me, place), ...current(isHere) },
      [...text, ...(!isHere && isNew(me.id, place, latest) ? [["span", { class: "new" }, ["new"]]] : [])]]]];
  const button = (id, text, action) => ["li", {}, [
    ["button", { id, type: "button", "data-act": JSON.stringify(action) }, [text]]]];
  const lists = {
    channels: channels.map(({ id, sign, name, latest, private: locked }) =>
      navItem(id, latest, [...(sign ? [`${sign} `] : []), ["bdi", {}, [name]], ...(locked ? [quiet(" private")] : [])])),
    direct: direct ? [navItem("direct", direct.latest, [["bdi", {}, [bot]], ["span", { class: "badge" }, ["app"]]], ["direct", "home"].includes(route.place))] : [],
    join: joinable.map(({ id, name }) => button(`join:${id}`, `Join #${name}`, { verb: "join", channel: id })),
    shortcuts: shortcuts.map(({ callback_id, name }) => button(`shortcut:${callback_id}`, name, { verb: "shortcut", callback_id })),
    time: today ? [button("next-day", "Skip to next day", { verb: "pass_day" })] : [],
  };
  render(byId("me"), people.map(option));
  byId("kind").textContent = me.kind;
  byId("today").textContent = today ?? "";
  for (const [id, trees] of Object.entries(lists)) {
    render(byId(id), trees);
    byId(id).parentElement.hidden = !trees.length;
  }
}

function drawTabs() {
  const tab = (place, text) => ["li", {}, [
    ["a", { id: `tab:${place}`, href: routeUrl(route.me, place), ...current(route.place === place) }, [text]]]];
  byId("tabs").hidden = !state.home_tab || !["home", "direct"].includes(route.place);
  render(byId("tabs"), [tab("home", "Home"), tab("direct", "Messages")]);
}

// Messages

/** Fill a log, staying scrolled to the end and announcing only new messages. */
function fill(log, items) {
  const hasNavigated = log.at !== location.hash;
  const isAtEnd = hasNavigated || log.scrollHeight - log.scrollTop - log.clientHeight < 80;
  const isFirst = !log.at;
  if (hasNavigated || items.length !== log.children.length) log.style.paddingBottom = "";
  log.at = location.hash;
  log.setAttribute("aria-live", hasNavigated ? "off" : "polite");
  sync(log, items);
  if (isAtEnd) log.scrollTop = log.scrollHeight;
  if (isFirst) document.fonts.ready.then(() => startAtWholeMessage(log));
}

/** Add space below a log, so that the message at its top isn't cut off. */
function startAtWholeMessage(log) {
  log.scrollTop = log.scrollHeight;
  const { top } = log.getBoundingClientRect();
  const offsets = [...log.children].map((item) => item.getBoundingClientRect().top - top);
  const gap = offsets.find((offset) => offset >= 0);
  if (!log.scrollTop || !gap) return;
  log.style.paddingBottom = `calc(${getComputedStyle(log).paddingBottom} + ${gap}px)`;
  log.scrollTop = log.scrollHeight;
}

function drawThread() {
  const isOpen = state.thread.length > 0;
  const isOpening = isOpen && byId("thread").hidden;
  byId("thread").hidden = !isOpen;
  byId("app").classList.toggle("threaded", isOpen);
  if (!isOpen) return;
  byId("thread-close").href = routeUrl(route.me, route.place);
  fill(byId("replies"), state.thread);
  replyComposer.moved(keyOf(route.me, route.thread), "Reply in thread");
  if (isOpening) replyComposer.focus();
}

function drawModal() {
  const dialog = byId("modal");
  const { modal } = state;
  const isOpening = modal && dialog.view !== modal.id;
  dialog.view = modal?.id;
  if (!modal) {
    dialog.close();
    dialog.renderedJson = "";
    if (document.activeElement === document.body) focusComposer();
    return;
  }
  render(dialog, [modal.tree]);
  markSending();
  if (!dialog.open) dialog.showModal();
  if (!isOpening) return;
  const first = dialog.querySelector(".body :is(input, textarea, select, summary)");
  (byId(modal.focus) ?? first ?? byId("modal-title")).focus();
}

// Navigation

function onRouteChange() {
  const wasThread = !byId("thread").hidden;
  const hasMoved = readRoute();
  openMenu(false);
  byId("notice").textContent = "";
  if (hasMoved && ["home", "direct"].includes(route.place)) perform("open", { tab: route.place });
  if (!route.me) return;
  if (hasMoved || (wasThread && !route.thread)) focusComposer();
}

/** Focus the composer, except on phones, where the keyboard would cover the messages. */
function focusComposer() {
  if (matchMedia("(pointer: coarse)").matches) byId("title").focus();
  else mainComposer.focus();
}

function openMenu(isOpen) {
  byId("app").classList.toggle("open", isOpen);
  byId("menu").ariaExpanded = String(isOpen);
}

byId("me").addEventListener("change", () => { location.hash = routeUrl(byId("me").value, route.place); });
byId("menu").addEventListener("click", () => {
  openMenu(!byId("app").classList.contains("open"));
  byId("me").focus();
});
byId("side").addEventListener("click", (event) => { if (event.target.closest("a")) openMenu(false); });
byId("messages").addEventListener("click", (event) => {
  if (!event.target.closest("[data-earlier]")) return;
  route.last += 200;
  restartPoll();
});
byId("modal").addEventListener("cancel", (event) => {
  if (event.target !== event.currentTarget) return;
  event.preventDefault(); // the app decides what shows next, such as the modal underneath
  byId("back").click();
});
addEventListener("hashchange", onRouteChange);
onRouteChange();
listen(show, (text) => { byId("offline").textContent = text; });
