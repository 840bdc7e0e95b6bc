// Search and filters. Without this script the page lists everything.

const form = document.querySelector("form");
const { words, theme, country } = form.elements;
const folded = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
const cards = [...document.querySelectorAll("article")]
  .map((card) => [card, folded(`${card.textContent} ${card.dataset.words}`)]);
const places = document.querySelectorAll("svg [data-country]");

function filter() {
  const wanted = folded(words.value).split(/\s+/);
  for (const [card, text] of cards) {
    card.hidden = !(wanted.every((word) => text.includes(word))
      && ["", ...card.dataset.themes.split(" ")].includes(theme.value)
      && ["", card.dataset.country].includes(country.value));
  }
  for (const place of places) place.classList.toggle("chosen", place.dataset.country === country.value);
  const shown = cards.filter(([card]) => !card.hidden).length;
  document.getElementById("found").textContent = `${shown} of ${cards.length} shown`;
}

for (const place of places) {
  place.addEventListener("click", () => {
    country.value = country.value === place.dataset.country ? "" : place.dataset.country;
    filter();
  });
}
form.addEventListener("input", filter);
form.addEventListener("submit", (event) => event.preventDefault());
addEventListener("pageshow", filter); // the browser may have restored the form's values
form.hidden = false;
