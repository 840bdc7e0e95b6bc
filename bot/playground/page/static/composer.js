// The message composer: text, commands with suggestions, and files.

import { encodeFiles, whileDisabled, perform } from "./form.js";
import { byId, createNode } from "./dom.js";
import { route } from "./wire.js";

const unsent = new Map(); // unsent drafts, by conversation

const tree = (id) => ["form", { class: "composer" }, [
  ["ul", { id: `${id}-commands`, role: "listbox", "aria-label": "Commands", hidden: "" }],
  ["p", { id: `${id}-status`, role: "status", class: "hidden" }],
  ["label", { id: `${id}-label`, for: `${id}-text`, class: "hidden" }],
  ["textarea", { id: `${id}-text`, rows: 1, dir: "auto", maxlength: 12000, "aria-autocomplete": "list", "aria-controls": `${id}-commands` }],
  ["div", { class: "row" }, [
    ["input", { id: `${id}-files`, type: "file", multiple: "", class: "hidden" }],
    ["label", { for: `${id}-files`, class: "button plain" }, [id === "reply" ? "Add files" : "Attach files"]],
    ["button", { id: `${id}-send`, type: "submit", class: "button primary" }, ["Send"]],
  ]],
]];

/** Create a composer (`inThread` for replies). Call `moved` when the conversation changes. */
export function composer(id, { inThread = false, commands = () => [] } = {}) {
  const form = createNode(tree(id));
  const part = (name) => form.querySelector(`#${id}-${name}`);
  const [list, field, send, files] = ["commands", "text", "send", "files"].map(part);
  let current = "";
  let queue = Promise.resolve(); // send in order, one at a time
  let highlighted = -1; // the suggestion that Enter selects

  const matching = () => commands().filter(({ name }) => field.value && name.startsWith(field.value));

  function suggest() {
    const matches = matching();
    // Enter sends a fully typed command instead of completing it.
    highlighted = matches.some(({ name }) => name === field.value) ? -1 : 0;
    list.replaceChildren(...matches.map(({ name, hint, description }, index) => createNode(
      ["li", { role: "option", id: `${list.id}-${index}` }, [
        ["strong", {}, [name]], ["span", { class: "quiet" }, [` ${hint}`]], ["small", {}, [description]],
      ]])));
    list.hidden = !matches.length;
    part("status").textContent = matches.length ? `${matches.length} commands, choose with the arrow keys` : "";
    highlight();
  }

  function highlight() {
    [...list.children].forEach((item, index) => item.setAttribute("aria-selected", index === highlighted));
    const option = list.hidden ? null : list.children[highlighted];
    if (option) field.setAttribute("aria-activedescendant", option.id);
    else field.removeAttribute("aria-activedescendant");
    option?.scrollIntoView({ block: "nearest" });
  }

  function hideSuggestions() {
    list.hidden = true;
    highlight();
  }

  function complete({ name }) {
    field.value = `${name} `;
    hideSuggestions();
  }

  /** A log follows new messages only from its end, which is where the reply will be. */
  function scrollToEnd() {
    const log = byId(inThread ? "replies" : "messages");
    log.scrollTop = log.scrollHeight;
  }

  async function deliver(text, target) {
    const outcome = await perform("send", { text, thread_ts: inThread ? target.thread : null }, target);
    const isUnsent = !outcome.ok && [undefined, "cannot"].includes(outcome.error);
    if (isUnsent && !field.value) field.value = text;
  }

  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const text = field.value.trim();
    if (!text) return;
    field.value = ""; // so that a second click sends nothing
    hideSuggestions();
    scrollToEnd();
    const target = { ...route };
    const sending = queue.then(() => deliver(text, target)).then(() => {
      if (queue === sending) send.textContent = "Send";
    });
    queue = sending;
    send.textContent = "Sending…";
  });
  files.addEventListener("change", () => whileDisabled(send, async () => {
    const added = await encodeFiles(files.files);
    files.value = "";
    scrollToEnd();
    if (added.length) await perform("upload", { files: added, thread_ts: inThread ? route.thread : null });
  }, "Sending…"));
  list.addEventListener("pointerdown", (event) => {
    event.preventDefault(); // keep the focus in the field
    complete(matching()[[...list.children].indexOf(event.target.closest("li"))]);
  });
  field.addEventListener("input", suggest);
  field.addEventListener("blur", hideSuggestions);
  field.addEventListener("keydown", (event) => {
    const matches = list.hidden ? [] : matching();
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const isEnter = event.key === "Enter" && !event.shiftKey && !event.isComposing;
    if (step && matches.length) {
      highlighted = (highlighted + step + matches.length) % matches.length;
      highlight();
    } else if (event.key === "Escape" && matches.length) hideSuggestions();
    else if (matches[highlighted] && (isEnter || (event.key === "Tab" && !event.shiftKey))) complete(matches[highlighted]);
    else if (isEnter) form.requestSubmit();
    else return;
    event.preventDefault();
  });
  byId(id).append(form);

  return {
    focus: () => field.focus(),
    moved(target, label) {
      part("label").textContent = label;
      field.placeholder = label;
      if (target === current) return;
      unsent.set(current, field.value);
      current = target;
      field.value = unsent.get(current) ?? "";
      hideSuggestions();
    },
  };
}
