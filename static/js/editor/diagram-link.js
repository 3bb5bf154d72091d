// @ts-check
// The extension that connects an editor to the Application view: it reports its cursor, and moves it to a selected field.
import { EditorView, ViewPlugin } from '../../vendor/codemirror.js';
import { level } from '../level.js';
import { fieldAt, lineOf } from './paths.js';

/** @param {import('../application/fields.js').Cursor | null} detail */
const report = (detail) => document.dispatchEvent(new CustomEvent('editor:cursor', { detail }));

/** @param {any} view */
function connect(view) {
  const pane = () => view.dom.closest('[data-here]')?.dataset ?? {};
  const object = () => pane().here?.match(/^edit\/(.*)/)?.[1] ?? '';

  /** The pane keeps the selected field in `data-field`, because the editor may still be loading. */
  function reveal() {
    const field = JSON.parse(pane().field ?? 'null');
    if (field?.object !== object()) return;
    delete pane().field;
    const { to } = view.state.doc.line(lineOf(view.state.doc.toJSON(), field.path) + 1);
    view.dispatch({ selection: { anchor: to }, effects: EditorView.scrollIntoView(to, { y: 'center' }) });
    view.focus();
  }

  queueMicrotask(reveal);
  document.addEventListener('diagram:field', reveal);
  return {
    update(/** @type {any} */ { selectionSet, docChanged, state: { doc, selection } }) {
      if (level() !== 'application' || !(selectionSet || docChanged)) return;
      report({ ...fieldAt(doc.toJSON(), doc.lineAt(selection.main.head).number - 1), object: object() });
    },
    destroy() {
      document.removeEventListener('diagram:field', reveal);
      report(null);
    },
  };
}

export const diagramLink = ViewPlugin.define(connect);
