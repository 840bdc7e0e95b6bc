// Render the server's element trees as DOM nodes, never as HTML.

export const byId = (id) => document.getElementById(id);

/** Create a node from a string or from [tag, attributes, children]. */
export function grow(tree) {
  if (typeof tree === "string") return document.createTextNode(tree);
  const [tag, attributes, children = []] = tree;
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children.map(grow));
  for (const list of node.querySelectorAll(".checklist")) limit(list);
  return node;
}

/** Render trees into a container, unless they are unchanged. */
export function redraw(box, trees) {
  const json = JSON.stringify(trees);
  if (box.drawn === json) return;
  box.drawn = json;
  keeping(box, () => box.replaceChildren(...trees.map(grow)));
}

/** Sync a list with [{key, tree}] items, leaving unchanged items alone. */
export function sync(list, items) {
  const old = list.known ?? new Map();
  list.known = new Map();
  keeping(list, () => {
    let cursor = list.firstElementChild;
    for (const { key, tree } of items) {
      const json = JSON.stringify(tree);
      let kept = old.get(key);
      if (kept?.json !== json) {
        const node = grow(tree);
        if (kept && kept.node === cursor) cursor = node;
        kept?.node.replaceWith(node);
        kept = { json, node };
      }
      if (kept.node === cursor) cursor = cursor.nextElementSibling;
      else list.insertBefore(kept.node, cursor);
      list.known.set(key, kept);
    }
    while (cursor) {
      const next = cursor.nextElementSibling;
      cursor.remove();
      cursor = next;
    }
  });
}

/** Re-render, preserving unsent input, focus and expanded sections. */
function keeping(box, work) {
  const touched = [...box.querySelectorAll("[data-field][id]")].filter(isTouched);
  const unfolded = [...box.querySelectorAll(".checklist[open] > summary")];
  const scrolled = box.querySelector(".body")?.scrollTop;
  const focused = box.contains(document.activeElement) ? document.activeElement : null;
  const choosing = [...box.querySelectorAll("input[type=file][id]")];
  work();
  for (const control of choosing) if (!control.isConnected) transplant(control, byId(control.id));
  for (const control of touched) if (!control.isConnected) retype(control, byId(control.id));
  for (const { id } of unfolded) if (byId(id)) byId(id).parentElement.open = true;
  for (const list of box.querySelectorAll(".checklist")) limit(list);
  if (scrolled) box.querySelector(".body").scrollTop = scrolled;
  if (focused && !focused.isConnected) refocus(focused, byId(focused.id) ?? box);
}

/** Reuse a file input, since its file dialog may be open. */
function transplant(before, after) {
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

const isTick = ({ type }) => type === "checkbox" || type === "radio";
const initial = (select) => Math.max(0, [...select.options].findIndex((o) => o.defaultSelected));

export function isTouched(control) {
  if (control.type === "file") return false;
  if (isTick(control)) return control.checked !== control.defaultChecked;
  if (control.tagName === "SELECT") return control.selectedIndex !== initial(control);
  return control.value !== control.defaultValue;
}

export function reset(control) {
  if (isTick(control)) control.checked = control.defaultChecked;
  else if (control.tagName === "SELECT") control.selectedIndex = initial(control);
  else control.value = control.defaultValue;
}

function retype(before, after) {
  if (after?.type !== before.type) return;
  if (!isTick(before)) after.value = before.value;
  else if (after.value === before.value) after.checked = before.checked;
  count(after);
}

/** Update a field's character counter. */
export function count(control) {
  const counter = byId(control.dataset.counter);
  if (counter) counter.textContent = `${control.value.length}/${control.maxLength}`;
}

/** Summarise a checklist's selection and enforce its limit. */
export function limit(list) {
  const boxes = [...list.querySelectorAll("input[type=checkbox]")];
  const ticked = boxes.filter((box) => box.checked);
  const most = Number(list.dataset.most ?? Infinity);
  for (const box of boxes) box.disabled = !box.checked && ticked.length >= most;
  const names = ticked.map((box) => box.nextElementSibling.firstChild.textContent).join(", ");
  const atMost = most < Infinity ? `, at most ${most}` : "";
  list.querySelector("summary").replaceChildren(
    names || list.dataset.nothing,
    grow(["span", { class: "quiet" }, [` (${ticked.length} chosen${atMost})`]]),
  );
}
