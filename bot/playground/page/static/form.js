// Event handling for buttons, menus and fields on any surface.

import { byId, updateCounter, createNode, isDirty, updateChecklist, reset } from "./dom.js";
import { act, route } from "./wire.js";

const DEBOUNCE_MS = 300;
const REASONS = {
  operation_timeout: "The app didn't respond within 3 seconds (operation_timeout).",
  dispatch_failed: "The app couldn't be reached or returned an error (dispatch_failed).",
};
const navigating = new WeakSet(); // menus and dates being navigated by keyboard
let timer = 0;
let unsent = null; // the text field whose latest keystrokes the app has not had yet

const on = (kind, selector, task) => document.addEventListener(kind, (event) => {
  const node = event.target.closest?.(selector);
  if (node) task(node, event);
});

const debounce = (task) => { clearTimeout(timer); timer = setTimeout(task, DEBOUNCE_MS); };

/** Perform an action and show its error, unless a field or Slackbot does. */
export async function perform(verb, body = {}, at = { ...route }) {
  showError("");
  const outcome = await act(verb, body, at);
  const isReported = verb === "send" && outcome.error && outcome.error !== "cannot";
  if (!outcome.ok && !isReported && !Object.keys(outcome.errors).length) {
    showError(outcome.text ?? REASONS[outcome.error] ?? `That didn't work (${outcome.error}).`);
  }
  return outcome;
}

function showError(text) {
  ((byId("modal").open && byId("modal-trouble")) || byId("notice")).textContent = text;
}

/** Run one task at a time, disabling the button meanwhile. */
export async function whileDisabled(button, task, pendingLabel) {
  if (button.ariaDisabled === "true") return;
  const text = button.textContent;
  button.ariaDisabled = "true"; // `disabled` would lose the focus
  if (pendingLabel) button.textContent = pendingLabel;
  try {
    await task();
  } finally {
    button.ariaDisabled = null;
    if (pendingLabel) button.textContent = text;
  }
}

/** Return the field values of a message, modal or Home tab. */
function collect(surface) {
  const fields = new Map();
  for (const control of surface.querySelectorAll("[data-field]")) {
    const { type, checked, value, dataset: { field, query } } = control;
    if (type === "file" || query) continue; // the server already has these
    if (!fields.has(field)) fields.set(field, type === "checkbox" ? [] : null);
    if (type === "checkbox") fields.get(field).push(...(checked ? [value] : []));
    else if (type !== "radio" || checked) fields.set(field, value || null);
  }
  return [...fields].map(([field, value]) => ({ ...JSON.parse(field), value }));
}

/** Send an element's action with the surface's current values. */
function sendAction(node, verb, body) {
  const surface = surfaceOf(node);
  if (!surface) return perform(verb, body);
  return perform(verb, { ...JSON.parse(surface.dataset.target), ...body, values: collect(surface) });
}

/** Return a node's surface, or its replacement if it was re-rendered. */
function surfaceOf(node) {
  const surface = node.closest("[data-target]");
  if (!surface || surface.isConnected) return surface;
  const all = [...document.querySelectorAll("[data-target]")];
  return all.find(({ dataset: { target } }) => target === surface.dataset.target) ?? surface;
}

/** Show an element's confirmation dialog, if it has one. */
function confirmed({ dataset: { confirm } }) {
  if (!confirm) return true;
  const dialog = byId("confirm");
  return new Promise((resolve) => {
    dialog.replaceChildren(createNode(JSON.parse(confirm)));
    dialog.returnValue = "no";
    dialog.onclose = () => resolve(dialog.returnValue === "yes");
    dialog.showModal();
  });
}

// Buttons

on("click", "[data-act]", async (button) => {
  const { verb, ...body } = JSON.parse(button.dataset.act);
  const search = button.closest(".results")?.parentElement.querySelector("[data-query]");
  if (search) search.value = "";
  if (verb === "close") await sendTyped();
  if (await confirmed(button)) await whileDisabled(button, () => sendAction(button, verb, body));
  if (search) byId(search.id)?.focus();
});

// One submission at a time, tracked outside the button because the app may re-render the form.
let isSending = false;

on("submit", "form[data-target]", async (form, event) => {
  event.preventDefault();
  if (isSending || !byId("submit")) return;
  isSending = true;
  markSending();
  const outcome = await sendAction(form, "submit", {});
  isSending = false;
  markSending();
  if (!Object.keys(outcome.errors).length) return;
  byId("modal").querySelector("[aria-invalid=true]:not(.ticks *), .wrong summary")?.focus();
});

export function markSending() {
  const button = byId("submit");
  if (!button) return;
  button.ariaDisabled = isSending ? "true" : null;
  button.textContent = isSending ? "Sending…" : button.dataset.words;
}

// Fields that report every change. Keyboard navigation steps through the values of menus
// and dates, so those are sent only on Enter or blur.

async function choose(control) {
  if (!(await confirmed(control))) return reset(control);
  const ids = JSON.parse(control.dataset.field);
  const isTarget = (entry) => entry.block_id === ids.block_id && entry.action_id === ids.action_id;
  // The form may have been submitted or replaced while the keystrokes were waiting.
  const entry = control.isConnected && collect(surfaceOf(control)).find(isTarget);
  return entry ? sendAction(control, "choose", { ...ids, value: entry.value }) : undefined;
}

async function sendTyped() {
  const control = unsent && byId(unsent.id); // the form may have been re-rendered since
  unsent = null;
  if (control) await choose(control);
}

const stepsOnKeys = ({ tagName, type }) => tagName === "SELECT" || /^(date|time)/.test(type);

const commit = (control) => { if (navigating.delete(control) && isDirty(control)) choose(control); };

on("pointerdown", "[data-live=change]", (control) => navigating.delete(control));
on("focusout", "[data-live=change]", commit);
on("change", "[data-live=change]", (control) => { if (!navigating.has(control)) choose(control); });
on("keydown", "[data-live=change]", (control, event) => {
  if (event.key !== "Enter" && event.key !== "Tab" && stepsOnKeys(control)) navigating.add(control);
  if (event.key !== "Enter" || !navigating.has(control)) return;
  event.preventDefault();
  commit(control);
});
on("keydown", "input[data-live=enter], input[data-live=character]", (control, event) => {
  if (event.key !== "Enter") return;
  event.preventDefault();
  choose(control);
});
on("input", "[data-live=character]", (control) => {
  unsent = control;
  debounce(sendTyped);
});
on("input", "[data-counter]", updateCounter);

// Checklists, external menus and files

on("change", ".checklist input", (box) => updateChecklist(box.closest(".checklist")));
on("input", ".checklist [type=search]", (search) => {
  const text = search.value.toLowerCase();
  for (const row of search.parentElement.querySelectorAll(".tick")) {
    row.hidden = !row.textContent.toLowerCase().includes(text);
  }
});
on("keydown", "[type=search]", (search, event) => {
  if (event.key === "Enter") event.preventDefault(); // it would submit the form
});

const suggest = (search) => debounce(async () => {
  if (search.value.length < Number(search.dataset.query)) return;
  const part = (name) => byId(`${search.id}:${name}`); // may be re-rendered during the request
  part("status").textContent = "Searching…";
  const query = search.value;
  const { tree = [] } = await sendAction(search, "options", { ...JSON.parse(search.dataset.field), query });
  if (byId(search.id)?.value !== query) return; // the query has changed since
  part("results").replaceChildren(...tree.map(createNode));
  part("status").textContent = tree.length ? `${tree.length} found` : "No results";
});
on("input", "[data-query]", suggest);
on("focusin", "[data-query='0']", suggest);

on("change", "[data-attach]", async (control) => {
  const added = await encodeFiles(control.files);
  control.value = ""; // allow the same file to be selected again
  if (!added.length) return;
  const files = [...JSON.parse(control.dataset.attach), ...added];
  await sendAction(control, "attach", { ...JSON.parse(control.dataset.field), files });
});

export const encodeFiles = (files) => Promise.all([...files].map((file) => new Promise((resolve, reject) => {
  const reader = new FileReader();
  reader.onload = () => resolve({ name: file.name, data: reader.result.split(",")[1] ?? "" });
  reader.onerror = () => reject(reader.error);
  reader.readAsDataURL(file);
})));

// Overflow menus close on Escape, selection or blur

on("keydown", ".menu[open]", (menu, event) => {
  if (event.key !== "Escape") return;
  event.preventDefault(); // it would close the enclosing modal
  menu.open = false;
  menu.firstElementChild.focus();
});
on("focusout", ".menu", (menu, event) => {
  if (!menu.contains(event.relatedTarget)) menu.open = false;
});
on("click", ".menu .entries *", (entry) => { entry.closest(".menu").open = false; });
