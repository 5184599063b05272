// Finds the parts of page.html, and connects those controls that need nothing of a run.

export function get<T extends HTMLElement>(id: string, type: new () => T): T {
  const found = document.getElementById(id);
  if (!(found instanceof type)) throw new Error(`the page has no ${id}`);
  return found;
}

export function onClick(id: string, act: () => void): void {
  get(id, HTMLButtonElement).addEventListener("click", act);
}

// page.css shows the further controls while this button is expanded.
export function connectMore(): void {
  const more = get("more", HTMLButtonElement);
  more.addEventListener("click", () => more.setAttribute("aria-expanded", String(more.getAttribute("aria-expanded") !== "true")));
}

// `onChoice` is called when another panel has opened.
export function connectTabs(onChoice: () => void): void {
  const tabs = [...document.querySelectorAll<HTMLButtonElement>("[role=tab]")];
  const choose = (chosen: HTMLButtonElement): void => {
    for (const tab of tabs) {
      tab.setAttribute("aria-selected", String(tab === chosen));
      tab.tabIndex = tab === chosen ? 0 : -1;
      get(tab.getAttribute("aria-controls") ?? "", HTMLElement).hidden = tab !== chosen;
    }
    onChoice();
  };
  tabs.forEach((tab, index) => {
    tab.addEventListener("click", () => choose(tab));
    tab.addEventListener("keydown", (event) => {
      const step = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? tabs.length - 1 : 0;
      const next = tabs[(index + step) % tabs.length];
      if (step === 0 || next === undefined) return;
      choose(next);
      next.focus();
    });
  });
}

// Keys work wherever nothing else needs them.
export function connectKeys(): void {
  document.addEventListener("keydown", (event) => {
    const target = event.target instanceof HTMLElement ? event.target : document.body;
    if (target.closest("input, select, button, dialog, .cm-editor, summary") !== null || event.ctrlKey || event.metaKey) return;
    const id = { " ": "play", "ArrowLeft": "back", "ArrowRight": "step", "e": "election" }[event.key];
    if (id === undefined) return;
    event.preventDefault();
    get(id, HTMLButtonElement).click();
  });
}
