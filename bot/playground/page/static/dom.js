// Render the server's element trees as DOM nodes, never as HTML.

export const byId = (id) => document.getElementById(id);

/** Create a node from a string or from [tag, attributes, children]. */
export function createNode(tree) {
  if (typeof tree === "string") return document.createTextNode(tree);
  const [tag, attributes, children = []] = tree;
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children.map(createNode));
  for (const list of node.querySelectorAll(".checklist")) updateChecklist(list);
  return node;
}

/** Render trees into a container, unless they are unchanged. */
export function render(container, trees) {
  const json = JSON.stringify(trees);
  if (container.renderedJson === json) return;
  container.renderedJson = json;
  preservingState(container, () => container.replaceChildren(...trees.map(createNode)));
}

/** Sync a list with [{key, tree}] items, leaving unchanged items alone. */
export function sync(list, items) {
  const old = list.entries ?? new Map();
  list.entries = new Map();
  preservingState(list, () => {
    let cursor = list.firstElementChild;
    for (const { key, tree } of items) {
      const json = JSON.stringify(tree);
      let entry = old.get(key);
      if (entry?.json !== json) {
        const node = createNode(tree);
        if (entry && entry.node === cursor) cursor = node;
        entry?.node.replaceWith(node);
        entry = { json, node };
      }
      if (entry.node === cursor) cursor = cursor.nextElementSibling;
      else list.insertBefore(entry.node, cursor);
      list.entries.set(key, entry);
    }
    while (cursor) {
      const next = cursor.nextElementSibling;
      cursor.remove();
      cursor = next;
    }
  });
}

/** Re-render, preserving unsent input, focus and expanded sections. */
function preservingState(container, task) {
  const dirty = [...container.querySelectorAll("[data-field][id]")].filter(isDirty);
  const expanded = [...container.querySelectorAll(".checklist[open] > summary")];
  const scrolled = container.querySelector(".body")?.scrollTop;
  const focused = container.contains(document.activeElement) ? document.activeElement : null;
  const fileInputs = [...container.querySelectorAll("input[type=file][id]")];
  task();
  for (const control of fileInputs) if (!control.isConnected) reuseFileInput(control, byId(control.id));
  for (const control of dirty) if (!control.isConnected) restoreValue(control, byId(control.id));
  for (const { id } of expanded) if (byId(id)) byId(id).parentElement.open = true;
  for (const list of container.querySelectorAll(".checklist")) updateChecklist(list);
  if (scrolled) container.querySelector(".body").scrollTop = scrolled;
  if (focused && !focused.isConnected) refocus(focused, byId(focused.id) ?? container);
}

/** Reuse a file input, since its file dialog may be open. */
function reuseFileInput(before, after) {
  if (after?.type !== before.type) return;
  for (const name of before.getAttributeNames()) if (!after.hasAttribute(name)) before.removeAttribute(name);
  for (const { name, value } of after.attributes) {
    if (before.getAttribute(name) !== value) before.setAttribute(name, value); // resetting the type would close the dialog
  }
  after.replaceWith(before);
}

function refocus(before, after) {
  after.focus({ preventScroll: true });
  // Date inputs and the like have no text selection.
  if (before.selectionStart != null) after.setSelectionRange?.(before.selectionStart, before.selectionEnd);
}

const isCheckable = ({ type }) => type === "checkbox" || type === "radio";
const initial = (select) => Math.max(0, [...select.options].findIndex((o) => o.defaultSelected));

export function isDirty(control) {
  if (control.type === "file") return false;
  if (isCheckable(control)) return control.checked !== control.defaultChecked;
  if (control.tagName === "SELECT") return control.selectedIndex !== initial(control);
  return control.value !== control.defaultValue;
}

export function reset(control) {
  if (isCheckable(control)) control.checked = control.defaultChecked;
  else if (control.tagName === "SELECT") control.selectedIndex = initial(control);
  else control.value = control.defaultValue;
}

function restoreValue(before, after) {
  if (after?.type !== before.type) return;
  if (!isCheckable(before)) after.value = before.value;
  else if (after.value === before.value) after.checked = before.checked;
  updateCounter(after);
}

/** Update a field's character counter. */
export function updateCounter(control) {
  const counter = byId(control.dataset.counter);
  if (counter) counter.textContent = `${control.value.length}/${control.maxLength}`;
}

/** Summarise a checklist's selection and enforce its limit. */
export function updateChecklist(list) {
  const boxes = [...list.querySelectorAll("input[type=checkbox]")];
  const checked = boxes.filter((box) => box.checked);
  const max = Number(list.dataset.most ?? Infinity);
  for (const box of boxes) box.disabled = !box.checked && checked.length >= max;
  const names = checked.map((box) => box.nextElementSibling.firstChild.textContent).join(", ");
  const limitNote = max < Infinity ? `, at most ${max}` : "";
  list.querySelector("summary").replaceChildren(
    names || list.dataset.nothing,
    createNode(["span", { class: "quiet" }, [` (${checked.length} chosen${limitNote})`]]),
  );
}
