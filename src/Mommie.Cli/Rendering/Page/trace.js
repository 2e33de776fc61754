"use strict";
// `isLive`: the run is being explored, so it opens at its end, and the focus stays where the user has it.
const showRun = (isLive) => {
  document.documentElement.classList.add("js");
  const all = (selector) => [...document.querySelectorAll(selector)];
  const steps = all(".step");
  if (steps.length === 0) return;
  const articles = all("article");
  const said = all(".said");
  const cells = all(".state td").map((cell) => [...cell.children]);
  const place = document.querySelector("nav output");
  let chosen = -1;

  // The value of each variable after a step is the last one that a step up to it brought.
  const showState = (at) => {
    const number = Number(steps[at].dataset.step);
    document.querySelector(".state")?.classList.toggle("early", at < steps.length - 1);
    for (const values of cells) {
      const current = values.findLast((v) => Number(v.dataset.from) <= number);
      for (const v of values) {
        v.hidden = v !== current;
        v.classList.toggle("now", v === current && number > 0 && Number(v.dataset.from) === number);
      }
    }
  };

  // Shows one step: its details, the state after it, and the statements that it uses and publishes.
  const show = (at) => {
    articles.forEach((a, i) => { a.hidden = i !== at; });
    steps.forEach((s, i) => s.classList.toggle("chosen", i === at));
    const hot = new Set((steps[at].dataset.statements || "").split(" "));
    said.forEach((s) => s.classList.toggle("hot", hot.has(s.id)));
    place.textContent = steps[at].dataset.place ?? (at === 0 ? "the start" : `step ${at} of ${steps.length - 1}`);
    showState(at);
  };

  const choose = (at, move) => {
    chosen = Math.max(0, Math.min(steps.length - 1, at));
    steps.forEach((s, i) => {
      s.setAttribute("aria-pressed", String(i === chosen));
      s.tabIndex = i === chosen ? 0 : -1;
    });
    show(chosen);
    if (move) {
      steps[chosen].focus({ preventScroll: true });
      steps[chosen].scrollIntoView({ block: "nearest", inline: "nearest" });
    }
  };

  steps.forEach((s, i) => {
    s.addEventListener("click", () => choose(i, true));
    s.addEventListener("focus", () => { if (i !== chosen) choose(i, false); });
    s.addEventListener("mouseenter", () => show(i));
    s.addEventListener("mouseleave", () => show(chosen));
  });

  // Steps that were filtered out are drawn faintly, and keys pass over them.
  const search = document.querySelector("input[type=search]");
  const lists = all(".find select");
  const texts = articles.map((a) => a.textContent.toLowerCase());
  let found = steps.map((_, i) => i);
  const filter = () => {
    const text = search.value.trim().toLowerCase();
    const wanted = lists.filter((l) => l.value !== "");
    found = steps.map((_, i) => i).filter((i) =>
      texts[i].includes(text) && wanted.every((l) => articles[i].dataset[l.dataset.of].split(" ").includes(l.value)));
    steps.forEach((s, i) => s.classList.toggle("off", !found.includes(i)));
    const all = text === "" && wanted.length === 0;
    document.querySelector(".found").textContent = all ? "" : `${found.length} of ${steps.length}`;
    if (!all && found.length > 0 && !found.includes(chosen)) choose(found[0], false);
  };
  if (search) {
    search.addEventListener("input", filter);
    lists.forEach((l) => l.addEventListener("change", filter));
  }

  const next = () => found.find((i) => i > chosen) ?? chosen;
  const previous = () => found.findLast((i) => i < chosen) ?? chosen;
  const moves = {
    ArrowRight: next, ArrowDown: next, ArrowLeft: previous, ArrowUp: previous,
    Home: () => found[0] ?? chosen, End: () => found.at(-1) ?? chosen,
  };
  document.onkeydown = (e) => {
    if (e.altKey || e.ctrlKey || e.metaKey) return;
    if (e.key === "Escape" && search) {
      [search, ...lists].forEach((field) => { field.value = ""; });
      filter();
      choose(chosen, true);
    }
    if (e.target.matches?.("input, select")) {
      if (e.key === "Enter") choose(chosen, true);
      return;
    }
    if (e.key === "/" && search) {
      e.preventDefault();
      search.focus();
    }
    const move = moves[e.key];
    if (!move) return;
    e.preventDefault();
    choose(move(), true);
  };
  all("nav button").forEach((b) => b.addEventListener("click", () => choose(moves[b.dataset.key](), true)));

  // Rows of the state are filtered by parts of their names, separated by spaces or commas.
  const variables = document.querySelector(".variables");
  variables?.addEventListener("input", () => {
    const words = variables.querySelector("[type=text]").value.toLowerCase().split(/[\s,]+/).filter(Boolean);
    const onlyRead = variables.querySelector("[type=checkbox]")?.checked;
    for (const row of all("tr[data-variable]")) {
      const isNamed = words.length === 0 || words.some((word) => row.dataset.variable.toLowerCase().includes(word));
      row.hidden = !isNamed || (onlyRead && !row.classList.contains("read"));
    }
  });

  // A run opens with its last state, which is what breaks the claim.
  const asked = /^#step-(\d+)$/.exec(location.hash);
  const first = document.querySelector(".end") && variables ? steps.length - 1 : 0;
  if (isLive) choose(steps.length - 1, false);
  else choose(asked ? Number(asked[1]) : first, Boolean(asked) || first > 0);
};
showRun(false);
document.addEventListener("runchanged", () => showRun(true));
