// @ts-check
// Keeps the shape of an indented block that you paste after pressing Enter.
import { EditorView } from '../../vendor/codemirror.js';

/**
 * The editor has already indented the new line, so the block's own indentation replaces that one.
 * @param {ClipboardEvent} event
 * @param {any} view
 */
function paste(event, view) {
  const text = event.clipboardData?.getData('text/plain') ?? '';
  const { from, to } = view.state.selection.main;
  const start = view.state.doc.lineAt(from).from;
  const isIndentedBlock = /^ +\S.*\r?\n/.test(text);
  if (isIndentedBlock && /^ +$/.test(view.state.sliceDoc(start, from))) {
    view.dispatch({ selection: { anchor: start, head: to } });
  }
  return false;
}

export const pasteBlocks = EditorView.domEventHandlers({ paste });
