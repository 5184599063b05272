// The scenarios that the visitor has edited. They outlive a change of the scenario, and a reload of the tab.
import type { PageData } from "./data";

const KEY = `drafts of ${location.pathname}`;

export class Drafts {
  readonly all: PageData[] = [];
  present: number | undefined; // the draft that the editor shows

  constructor() {
    try {
      this.all = JSON.parse(sessionStorage.getItem(KEY) ?? "[]") as PageData[];
    } catch {
      // The browser forbids storage; see keep().
    }
  }

  keep(data: PageData): void {
    this.present ??= this.all.length;
    this.all[this.present] = data;
    try {
      sessionStorage.setItem(KEY, JSON.stringify(this.all));
    } catch {
      window.onbeforeunload = (event): void => event.preventDefault(); // a reload would lose the text, so the browser asks
    }
  }
}
