// Narrows the list to what has every typed word. Without this script the list is whole.
const find = document.getElementById("find");
const none = document.getElementById("none");
const unfolded = new Set(document.querySelectorAll(".group[open]"));
const narrow = () => {
  const words = find.value.toLowerCase().split(/\s+/).filter(Boolean);
  let shown = 0;
  for (const group of document.querySelectorAll(".group")) {
    let some = false;
    for (const card of group.querySelectorAll("li")) {
      const text = card.dataset.find.toLowerCase();
      card.hidden = !words.every((word) => text.includes(word));
      some ||= !card.hidden;
      shown += card.hidden ? 0 : 1;
    }
    group.hidden = !some;
    group.open = words.length > 0 || unfolded.has(group) || location.hash === `#${group.id}`;
  }
  none.hidden = shown > 0;
};
for (const link of document.querySelectorAll(".find nav a")) {
  link.addEventListener("click", () => {
    find.value = "";
    narrow();
    document.querySelector(link.hash).open = true;
  });
}
find.addEventListener("input", narrow);
find.addEventListener("keydown", (event) => {
  const first = document.querySelector(".group:not([hidden]) li:not([hidden]) a");
  if (event.key === "Enter" && find.value && first) location.href = first.href;
});
narrow();
