"use strict";
// The controls of explore --serve. The server keeps the run and renders all HTML; this sends it clicks and swaps in what it returns.
(() => {
  const pollMilliseconds = 500;
  const retryMilliseconds = 5000;
  const typingMilliseconds = 120;
  /** @param {string} selector */
  const element = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
  const filter = /** @type {HTMLInputElement} */ (element("#filter"));
  let revision = -1;
  let hasFailed = false;
  let queue = Promise.resolve();

  const addReturnButtons = () => {
    const headings = [...document.querySelectorAll("#run article h2")];
    headings.slice(0, -1).forEach((heading, step) => {
      const button = document.createElement("button");
      button.textContent = "Go back to here";
      button.dataset.action = "undo";
      button.dataset.argument = String(headings.length - 1 - step);
      heading.append(button);
    });
  };

  // Space is added below the diagram, so that the first visible step is not cut by the names of the lanes.
  const scrollToEnd = () => {
    const pane = element(".run");
    pane.scrollTop = pane.scrollHeight;
    if (pane.scrollTop === 0) return;
    const edge = element(".heads").getBoundingClientRect().bottom;
    const tops = [...pane.querySelectorAll(".step")].map((step) => step.getBoundingClientRect().top - edge);
    element(".run svg").style.paddingBottom = `${tops.find((top) => top >= 0) ?? 0}px`;
    pane.scrollTop = pane.scrollHeight;
  };

  /** @param {{ revision: number, parts: Record<string, string> }} update */
  const show = (update) => {
    revision = update.revision;
    hasFailed = false;
    for (const [id, html] of Object.entries(update.parts)) element(`#${id}`).innerHTML = html;
    if (!("run" in update.parts)) return;
    addReturnButtons();
    element("#back").toggleAttribute("disabled", document.querySelectorAll("#run .step").length < 2);
    // The panel is too low for a step's source, which opens on a click.
    for (const source of document.querySelectorAll(".source")) source.removeAttribute("open");
    document.dispatchEvent(new Event("runchanged"));
    scrollToEnd();
    // The focused button is gone, so Tab continues from the top of the new ones.
    if (document.activeElement === document.body) element(".menu").focus({ preventScroll: true });
    document.body.dataset.revision = String(revision);
  };

  /** @param {string} text */
  const showFailure = (text) => {
    hasFailed = true;
    const box = document.createElement("pre");
    box.className = "refused";
    box.textContent = text;
    element("#reply").replaceChildren(box);
  };

  /** @param {string} action @param {string} argument @param {number} seen */
  const exchange = async (action, argument, seen) => {
    const slow = setTimeout(() => { element("#busy").textContent = "working\u2026"; }, 300);
    try {
      const body = JSON.stringify({ revision: seen, action, argument, filter: filter.value });
      const response = await fetch(`/${location.search}`, { method: "POST", body });
      if (response.ok) show(await response.json());
      else showFailure(await response.text());
    } catch {
      showFailure("mommie explore has stopped. Start it again, and open the address that it prints.");
    } finally {
      clearTimeout(slow);
      element("#busy").textContent = "";
    }
  };

  // Requests go one at a time, so answers arrive in order. A click names the revision that the user saw, not the one at its turn.
  /** @param {string} action @param {string} argument */
  const send = (action, argument) => {
    const seen = revision;
    queue = queue.then(() => exchange(action, argument, seen));
  };

  /** @param {"poll" | "filter"} action */
  const refresh = (action) => (queue = queue.then(() => exchange(action, "", revision)));

  document.addEventListener("click", (event) => {
    const button = event.target instanceof Element ? event.target.closest("button[data-action]") : null;
    if (button instanceof HTMLElement) send(button.dataset.action ?? "", button.dataset.argument ?? "");
  });
  for (const form of document.querySelectorAll("form")) {
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      send(form.dataset.action ?? "", form.querySelector("input")?.value ?? "");
    });
  }

  // trace.js would take Enter and Escape to the diagram.
  for (const field of document.querySelectorAll("aside input"))
    field.addEventListener("keydown", (event) => event.stopPropagation());

  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let typing;
  filter.addEventListener("input", () => {
    clearTimeout(typing);
    typing = setTimeout(() => refresh("filter"), typingMilliseconds);
  });

  const poll = () => refresh("poll").then(() => setTimeout(poll, hasFailed ? retryMilliseconds : pollMilliseconds));
  poll();
})();
