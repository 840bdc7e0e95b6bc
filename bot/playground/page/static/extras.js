// The demo's own additions to the workspace: the steps to try, and the mailbox.

import { byId, render } from "./dom.js";

const opener = (dialog, text) => ["li", {}, [
  ["button", { id: `open:${dialog}`, type: "button", "data-opens": dialog }, [text]]]];

export function drawExtras({ steps = [], emails }) {
  render(byId("steps"), steps.map((step) => ["li", {}, [step]]));
  render(byId("emails"), emails?.length ? emails : [["p", { class: "email" }, ["No emails yet."]]]);

  const buttons = [];
  if (steps.length) buttons.push(opener("steps-dialog", "What to try"));
  if (emails) buttons.push(opener("mailbox", `Mailbox (${emails.length})`));
  render(byId("extras"), buttons);
  byId("extras").parentElement.hidden = !buttons.length;
}

byId("extras").addEventListener("click", (event) => {
  const dialog = event.target.closest("[data-opens]")?.dataset.opens;
  if (dialog) byId(dialog).showModal();
});
