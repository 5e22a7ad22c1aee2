// Lists the images that fit every typed word, the best first. Without this script, all are shown in their groups.
const find = document.getElementById("find");
const found = document.getElementById("found");
const groups = document.querySelectorAll(".group");

// Names from package-names.tsv can have the wildcards *, ? and [a-z].
const pattern = (name) => {
  const source = name.replace(/[.+^$(){}|\\]/g, "\\$&").replaceAll("?", ".").replaceAll("*", ".*");
  try {
    return new RegExp(`^${source}$`);
  } catch {
    return /$./;
  }
};

const images = [...document.querySelectorAll(".group li")].map((card) => {
  const text = (selector) => card.querySelector(selector).textContent.toLowerCase();
  const names = card.dataset.names.toLowerCase();
  return {
    card,
    name: text(".prefix") + text("b"),
    base: text("b"),
    version: text(".version"),
    names,
    patterns: names.split(" ").filter(Boolean).map(pattern),
    digests: card.dataset.digests.split(" "),
    about: card.dataset.about.toLowerCase(),
  };
});

// How well an image fits one word; 0 if it does not. A word may be pasted: HOST/PATH/NAME:TAG@sha256:HEX.
const fit = (image, word) => {
  const digest = word.match(/(?:sha256:|^(?=[0-9a-f]{12}))([0-9a-f]+)…?$/)?.[1];
  if (digest) return image.digests.some((one) => one.startsWith(digest)) ? 100 : 0;
  const [, path, tag = ""] = word.match(/^(.*?)(?::([^:/]*))?$/);
  const name = path.split("/").pop();
  const series = tag.match(/^[\d.]*/)[0];
  const bonus = series && `${image.version}.`.startsWith(`${series}.`) ? 25 : 0;
  if (`/${path}`.endsWith(`/${image.name}`)) return 100 + bonus;
  if (path.includes("/") && image.name.startsWith(path)) return 90;
  if (!name) return 0;
  if (image.base === name) return 80 + bonus;
  if (image.patterns.some((one) => one.test(name))) return 70 + bonus;
  if (image.base.startsWith(name)) return 60 + bonus;
  if (image.name.includes(name)) return 30;
  if (image.names.includes(name) || image.version.startsWith(name)) return 20;
  return image.about.includes(word) ? 10 : 0;
};

const search = () => {
  const words = find.value.toLowerCase().split(/\s+/).filter(Boolean);
  const scored = images.map((image) => ({ card: image.card, fits: words.map((word) => fit(image, word)) }));
  const sum = ({ fits }) => fits.reduce((a, b) => a + b);
  const best = scored.filter(({ fits }) => fits.length && fits.every(Boolean)).sort((a, b) => sum(b) - sum(a));
  found.querySelector("ul").replaceChildren(...best.map(({ card }) => card.cloneNode(true)));
  found.querySelector("p").textContent = ["No image matches.", "1 image matches."][best.length] ?? `${best.length} images match.`;
  found.hidden = !words.length;
  for (const group of groups) {
    group.hidden = !found.hidden;
    group.open ||= location.hash === `#${group.id}`;
  }
};

const update = () => {
  search();
  // The query is in the address, so that a reload, the back button and a link keep it.
  history.replaceState(null, "", find.value ? `?${new URLSearchParams({ q: find.value })}` : location.pathname);
  if (found.getBoundingClientRect().top < find.parentElement.getBoundingClientRect().bottom) found.scrollIntoView();
};

for (const link of document.querySelectorAll(".find nav a[href^='#']")) {
  link.addEventListener("click", () => {
    find.value = "";
    update();
    document.getElementById(link.hash.slice(1)).open = true;
  });
}
find.addEventListener("input", update);
find.addEventListener("keydown", (event) => {
  if (event.key === "Enter") found.querySelector("a")?.click();
});
// A browser scrolls to the focus only if it is outside the window, and does not know what the search bar covers.
document.addEventListener("focusin", ({ target }) => {
  if (target.matches(".cards a:focus-visible, summary:focus-visible")) target.scrollIntoView({ block: "nearest" });
});
find.value = new URLSearchParams(location.search).get("q") ?? "";
search();
