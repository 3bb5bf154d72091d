// @ts-check
// What the editors of a file and of a manifest have in common.
import { EditorView, keymap } from '../../vendor/codemirror.js';
import { tr } from '../language.js';
import { indentAfter, pasted } from './indentation.js';
import { stepFields } from './step.js';

/** @param {any} view */
function newLine({ state, dispatch }) {
  const { from } = state.selection.main;
  const indent = indentAfter(state.sliceDoc(state.doc.lineAt(from).from, from));
  dispatch(state.replaceSelection(`\n${indent}`), { scrollIntoView: true, userEvent: 'input' });
  return true;
}

/** @type {(event: ClipboardEvent, view: any) => boolean} */
function paste(event, { state, dispatch }) {
  const { main } = state.selection;
  const [{ from }, { to }] = [state.doc.lineAt(main.from), state.doc.lineAt(main.to)];
  const text = event.clipboardData?.getData('text/plain').replace(/\r\n?/g, '\n') ?? '';
  const parts = pasted(state.sliceDoc(from, main.from), text, state.sliceDoc(main.to, to));
  if (!parts) return false;
  const selection = { anchor: from + parts[0].length };
  dispatch({ changes: { from, to, insert: parts.join('') }, selection, scrollIntoView: true });
  return true;
}

export const yamlTyping = [
  EditorView.scrollMargins.of(() => ({ bottom: 70 })), // so that a message below the text does not cover the cursor
  EditorView.contentAttributes.of({ style: 'padding-bottom: 150px' }),
  keymap.of([{ key: 'Enter', run: newLine }]),
  EditorView.domEventHandlers({ paste }),
];

/** Put the cursor at the end of the line that the step's `edit_at` names. @param {any} view */
export function goToStepLine(view) {
  const { editAt } = stepFields();
  if (!editAt) return;
  const lines = /** @type {string[]} */ (view.state.doc.toJSON());
  const starting = lines.findIndex((line) => line.replace(/^\s*(- +)?/, '').startsWith(editAt));
  const index = starting < 0 ? lines.findIndex((line) => line.includes(editAt)) : starting;
  if (index < 0) return;
  const { from, to } = view.state.doc.line(index + 1);
  view.dispatch({ selection: { anchor: to }, effects: EditorView.scrollIntoView(from, { y: 'center' }) });
}

/**
 * Return what to underline. The first error also appears below the text, unless the result of *Apply* lists it.
 * @type {(view: any, faults: [number, string][]) => object[]}
 */
export function showFaults({ dom, state: { doc } }, faults) {
  const shown = faults.filter(([number]) => number >= 1 && number <= doc.lines);
  const texts = shown.slice(0, 1).map(([line, message]) => tr('line {line}: {message}', { line, message }));
  const editor = dom.closest('.editor');
  editor?.querySelector('[data-part="fault"]').replaceChildren(...texts);
  return shown.map(([number, message]) => {
    const line = doc.line(number);
    return { from: line.from + line.text.search(/\S|$/), to: line.to, severity: 'error', message };
  });
}
