// The code editor, with the error at its line and the lines that the selected step ran.

import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
import { javascriptLanguage, localCompletionSource } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { setDiagnostics } from "@codemirror/lint";
import { EditorState, type Line, StateEffect, StateField, Transaction } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, keymap, lineNumbers } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";

import type { Translator } from "../words/i18n";
import { completions } from "./reference";

const setRan = StateEffect.define<DecorationSet>();
const ranLine = Decoration.line({ class: "ran" });
const ranLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (lines, { effects, docChanged }) =>
    effects.find((effect) => effect.is(setRan))?.value ?? (docChanged ? Decoration.none : lines),
  provide: (field) => EditorView.decorations.from(field),
});

export class Editor {
  readonly #view: EditorView;

  /** Without `onEdit`, the code is read-only. */
  constructor(doc: string, words: Translator, onEdit?: () => void) {
    const keys = onEdit ? [{ key: "Tab", run: acceptCompletion }, indentWithTab] : [];
    const extensions = [
      [lineNumbers(), history(), indentOnInput(), bracketMatching(), closeBrackets(), EditorView.lineWrapping],
      [javascriptLanguage, syntaxHighlighting(classHighlighter), ranLines],
      autocompletion({ override: [completions(words), localCompletionSource], icons: false }),
      keymap.of([...keys, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap]),
      [EditorState.readOnly.of(!onEdit), EditorView.editable.of(Boolean(onEdit))],
      EditorState.phrases.of({ Completions: words.t("build.completions") }),
      EditorView.contentAttributes.of({
        "aria-label": words.t(onEdit ? "build.editor" : "build.tab.code"),
        tabindex: "0",
      }),
      EditorView.updateListener.of(({ transactions }) => {
        if (transactions.some((one) => one.docChanged && !one.annotation(Transaction.remote))) onEdit?.();
      }),
    ];
    this.#view = new EditorView({ doc, extensions });
  }

  get element(): HTMLElement {
    return this.#view.dom;
  }

  get code(): string {
    return this.#view.state.doc.toString();
  }

  /** This can be undone, but doesn't count as an edit. */
  set code(insert: string) {
    const annotations = [Transaction.remote.of(true), isolateHistory.of("full")];
    this.#view.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert }, annotations });
  }

  showError(line: number | undefined, message: string): void {
    const { from, to, text } = this.#line(line ?? 1);
    const error = { from: to - text.trimStart().length || from, to, severity: "error", message } as const;
    this.#view.dispatch(setDiagnostics(this.#view.state, line === undefined ? [] : [error]));
  }

  showRan(lines: Iterable<number>): void {
    const ranges = [...lines].map((line) => ranLine.range(this.#line(line).from));
    this.#view.dispatch({ effects: setRan.of(Decoration.set(ranges, true)) });
  }

  /** The line on which a function is declared. */
  lineOf(name: string): number | undefined {
    const at = this.code.search(new RegExp(`(function|const|let|var)\\s+${name}\\b`));
    return at < 0 ? undefined : this.#view.state.doc.lineAt(at).number;
  }

  reveal(line: number | undefined, focuses = false): void {
    if (line === undefined) return;
    const anchor = this.#line(line).to;
    const effects = EditorView.scrollIntoView(anchor, { y: "start", yMargin: 48 });
    this.#view.dispatch({ effects, ...(focuses && { selection: { anchor } }) });
    if (focuses) this.#view.focus();
  }

  #line(number: number): Line {
    const { doc } = this.#view.state;
    return doc.line(Math.max(1, Math.min(number, doc.lines)));
  }
}
