// The scenario's text: highlighting, our own error messages at their line, and names from the schema.
import { autocompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, isolateHistory, indentWithTab, redo, redoDepth, undo, undoDepth } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { HighlightStyle, syntaxHighlighting, syntaxTree } from "@codemirror/language";
import { lintGutter, setDiagnostics, type Diagnostic } from "@codemirror/lint";
import { EditorState, StateEffect, StateField, type Extension } from "@codemirror/state";
import { Decoration, EditorView, keymap, lineNumbers, type DecorationSet } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import type { TextChange } from "./edit";
import type { ScenarioError, Schema } from "./engine";
import { withCode } from "./panels";

const flash = StateEffect.define<{ from: number; to: number } | undefined>();

// The lines that an action added, until the next change.
const flashed = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(lines, transaction) {
    let next = transaction.docChanged ? Decoration.none : lines;
    for (const effect of transaction.effects) {
      if (!effect.is(flash) || effect.value === undefined) continue;
      const doc = transaction.newDoc;
      const first = doc.lineAt(effect.value.from).number;
      const last = doc.lineAt(effect.value.to).number;
      const ranges = [];
      for (let i = first; i <= last; i++) ranges.push(Decoration.line({ class: "new-line" }).range(doc.line(i).from));
      next = Decoration.set(ranges);
    }
    return next;
  },
  provide: (field) => EditorView.decorations.from(field),
});

const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: "var(--key)" },
  { tag: tags.comment, color: "var(--quiet)", fontStyle: "italic" },
  { tag: [tags.string, tags.quote], color: "var(--text)" },
]);

// All names of keys and values in the schema, with their descriptions.
function namesOf(schema: Schema): Map<string, string> {
  const names = new Map<string, string>();
  const visit = (part: Schema): void => {
    for (const [key, value] of Object.entries(part.properties ?? {})) {
      if (!names.has(key)) names.set(key, value.description ?? "");
      visit(value);
    }
    for (const word of part.enum ?? []) if (typeof word === "string" && !names.has(word)) names.set(word, "");
    for (const one of [...(part.anyOf ?? []), ...(part.oneOf ?? []), ...Object.values(part.$defs ?? {})]) visit(one);
    if (part.items !== undefined) visit(part.items);
  };
  visit(schema);
  return names;
}

type SyntaxNode = ReturnType<typeof syntaxTree>["topNode"];

// The keys around a place in the text: ["cluster"] inside `cluster: {…}`.
function keysAround(state: EditorState, at: number): string[] {
  const keys: string[] = [];
  const line = state.doc.lineAt(at);
  const gap = /:[ \t]+$/.exec(state.sliceDoc(line.from, at)); // the value has not begun
  const place = gap === null ? at : line.from + gap.index + 1;
  for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(place, -1); node !== null; node = node.parent) {
    const key = node.name === "Pair" ? node.getChild("Key") : null;
    if (key !== null && key.to < place) keys.unshift(state.sliceDoc(key.from, key.to));
  }
  return keys;
}

// The keys and the values that are possible exactly here.
function namesBelow(schema: Schema, keys: string[]): { keys: string[]; values: string[] } {
  let part: Schema | undefined = schema;
  for (const key of keys) {
    part = part?.properties?.[key];
    part = part?.items ?? part;
  }
  return { keys: Object.keys(part?.properties ?? {}), values: (part?.enum ?? []).filter((word) => typeof word === "string") };
}

export function inWords({ message, suggestion }: ScenarioError): string {
  return suggestion === null ? message : `${message}; ${suggestion}`;
}

export class Editor {
  private readonly view: EditorView;
  private readonly extensions: Extension;
  private schema: Schema = {};
  private names: [string, string][] = [];

  constructor(host: HTMLElement, private readonly onChange: () => void, nonce: string) {
    const complete = (context: CompletionContext): CompletionResult | null => {
      const word = context.matchBefore(/[\w-]+/);
      const begins = context.matchBefore(/:[ \t]+/) !== null;
      if (word === null && !begins && !context.explicit) return null;
      const from = word?.from ?? context.pos;
      const { keys, values } = namesBelow(this.schema, keysAround(context.state, context.pos));
      if (begins && values.length === 0 && !context.explicit) return null;
      const here = new Set([...keys, ...values]);
      const options = this.names.map(([label, info]) => ({ label, info, boost: here.has(label) ? 99 : -99 }));
      return { from, options, validFor: /^[\w-]*$/ };
    };
    this.extensions = [
      EditorView.cspNonce.of(nonce),
      history(), lineNumbers(), lintGutter(), yaml(), syntaxHighlighting(colours), flashed,
      autocompletion({ override: [complete] }),
      keymap.of([...defaultKeymap, ...historyKeymap, indentWithTab]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": "Scenario" }),
      EditorView.updateListener.of((update) => { if (update.docChanged) this.onChange(); }),
    ];
    this.view = new EditorView({ parent: host, extensions: this.extensions });
  }

  useSchema(schema: Schema): void {
    this.schema = schema;
    this.names = [...namesOf(this.schema)];
  }

  get text(): string {
    return this.view.state.doc.toString();
  }

  // Another scenario, with an empty history.
  set text(text: string) {
    this.view.setState(EditorState.create({ doc: text, extensions: this.extensions }));
  }

  // Adds lines, marks them, and scrolls to them. `others` are further changes of the same step.
  add(change: TextChange, others: TextChange[]): void {
    const changes = this.view.state.changes([change, ...others]);
    const begin = changes.mapPos(change.from, -1);
    const from = begin + (/^\s*\n/.exec(change.insert)?.[0].length ?? 0);
    const to = begin + change.insert.trimEnd().length;
    this.view.dispatch({
      changes,
      effects: [flash.of({ from: Math.min(from, to), to }), EditorView.scrollIntoView(to, { y: "center" })],
      annotations: isolateHistory.of("full"),
    });
  }

  change(changes: TextChange[]): void {
    this.view.dispatch({ changes, annotations: isolateHistory.of("full") });
  }

  // `warnings` is what `conclave check` prints.
  show(errors: ScenarioError[], warnings: string): void {
    const { doc } = this.view.state;
    const mark = (lineNumber: number, column: number, severity: "error" | "warning", message: string): Diagnostic => {
      const line = doc.line(Math.min(Math.max(1, lineNumber), doc.lines));
      return { from: Math.min(line.from + Math.max(0, column - 1), line.to), to: line.to, severity, message, renderMessage: () => withCode(message) };
    };
    const marks = errors.map((one) => mark(one.line, one.column, "error", inWords(one)));
    const doubts = [...warnings.matchAll(/:(\d+):(\d+): warning: (.*)$/gm)].map(([, line, column, message = ""]) =>
      mark(Number(line), Number(column), "warning", message));
    const found = [...marks, ...doubts].sort((a, b) => a.from - b.from);
    this.view.dispatch(setDiagnostics(this.view.state, found));
  }

  undo(): void {
    undo(this.view);
  }
  redo(): void {
    redo(this.view);
  }
  get canUndo(): boolean {
    return undoDepth(this.view.state) > 0;
  }
  get canRedo(): boolean {
    return redoDepth(this.view.state) > 0;
  }
  refresh(): void {
    this.view.requestMeasure();
  }
}
