// The panel that leads through the lessons of course.ts.
import { course, type Lesson, type Step } from "./course";
import type { Ask } from "./engine";
import type { Scene } from "./scene";
import { button, element } from "./stage";

// What a lesson does with the page. Times are in nanoseconds.
interface Controls {
  load: (text: string) => void; // show() gets the run
  go: (time: number) => void;
  play: (from: number, to: number) => void;
}

// The answers to choose from. A teacher can also go on without a guess.
function choices({ question, choices: answers }: Step): HTMLFieldSetElement {
  const box = element("fieldset", "guess");
  box.append(element("legend", "question", question));
  for (const answer of answers) {
    const input = Object.assign(element("input"), { type: "radio", name: "guess", value: answer });
    box.appendChild(element("label")).append(input, answer);
  }
  return box;
}

function verdict(guess: string | undefined, right: string): string {
  if (guess === undefined) return "";
  return guess === right ? "You guessed right. " : `You guessed “${guess}”, but the answer is “${right}”. `;
}

export class Lessons {
  private loaded: { title: string; text: string } | undefined;
  private onRun: ((scene: Scene) => void) | undefined; // waits for the run of `loaded`
  private due: { at: number; explain: () => void } | undefined;
  private readonly effect = element("p", "effect");
  private readonly task = element("div");

  constructor(private readonly host: HTMLElement, private readonly page: Controls) {
    this.effect.setAttribute("role", "status");
    this.list();
  }

  private list(): void {
    this.loaded = this.onRun = this.due = undefined;
    const list = element("ol");
    for (const lesson of course) list.appendChild(element("li")).append(button(lesson.title, () => this.begin(lesson)));
    this.host.replaceChildren(element("p", "", "Each lesson takes a minute. Guess the answer, and then watch."), list);
  }

  private load(lesson: Lesson, step: Step, onRun: (scene: Scene) => void): void {
    const text = `scenario: ${lesson.title}\n${step.change === undefined ? lesson.text : lesson.text.replace(...step.change)}`;
    this.loaded = { title: lesson.title, text };
    this.onRun = onRun;
    this.due = undefined;
    this.effect.textContent = "";
    this.effect.classList.remove("wrong");
    this.page.load(text);
    window.scrollTo(0, 0); // on a phone, the list of lessons is far below the cluster
  }

  private begin(lesson: Lesson): void {
    const [first] = lesson.steps;
    if (first === undefined) return;
    const more = element("p", "tools");
    more.append(button("Start again", () => this.begin(lesson)), button("All lessons", () => {
      this.list();
      this.host.scrollIntoView({ block: "nearest" });
    }));
    this.host.replaceChildren(element("h2", "", lesson.title), element("p", "", lesson.about), this.effect, this.task, more);
    this.host.scrollTop = 0;
    this.load(lesson, first, () => this.page.go(first.from * 1e9));
    this.ask(lesson, first);
  }

  private offer(...parts: HTMLElement[]): void {
    this.task.replaceChildren(...parts);
    if (document.activeElement === document.body) this.task.querySelector<HTMLElement>("input, button")?.focus({ preventScroll: true });
  }

  private ask(lesson: Lesson, step: Step): void {
    const box = choices(step);
    const start = (): void => {
      const guess = box.querySelector<HTMLInputElement>(":checked")?.value;
      box.disabled = true;
      this.load(lesson, step, (scene) => this.play(lesson, step, scene, guess));
    };
    this.offer(box, button(step.task, start, "main"));
    this.task.scrollIntoView({ block: "nearest" });
  }

  private play(lesson: Lesson, step: Step, scene: Scene, guess: string | undefined): void {
    const [from, to] = [step.from * 1e9, (typeof step.to === "number" ? step.to : step.to(scene)) * 1e9];
    const explain = (): void => {
      const answer = step.explain({ metric: (name) => Number(scene.told.run.metrics[name]),
        old: scene.nameOf(scene.leaderAt(from)), now: scene.nameOf(scene.leaderAt(to)) });
      const right = step.choices[step.right] ?? "";
      this.effect.replaceChildren(element("i", "", step.question), " ", element("b", "", verdict(guess, right)), answer);
      this.effect.classList.toggle("wrong", guess !== undefined && guess !== right);
      this.goOn(lesson, step);
      for (const part of [this.task, this.effect]) part.scrollIntoView({ block: "nearest" });
    };
    this.due = { at: to, explain };
    this.page.play(from, to);
  }

  private goOn(lesson: Lesson, done: Step): void {
    const step = lesson.steps[lesson.steps.indexOf(done) + 1];
    const next = course[course.indexOf(lesson) + 1];
    if (step !== undefined) this.offer(button("Next question", () => {
      this.effect.textContent = "";
      this.ask(lesson, step);
    }, "main"));
    else if (next !== undefined) this.offer(button(`Next: ${next.title}`, () => this.begin(next), "main"));
    else this.offer();
  }

  // An explanation is only true of the lesson's own run.
  show(scene: Scene, ask: Ask): void {
    const { loaded, onRun } = this;
    if (loaded === undefined) return;
    if (ask.text === loaded.text && ask.seed === "" && ask.changes.length === 0) {
      this.onRun = undefined;
      onRun?.(scene);
    } else if (onRun === undefined) {
      this.due = undefined;
      this.effect.textContent = "You have changed the run. “Start again” returns to the lesson.";
      if (scene.told.title !== loaded.title) this.list();
    }
  }

  move(time: number): void {
    const { due } = this;
    if (due === undefined || time < due.at) return;
    this.due = undefined;
    due.explain();
  }
}
