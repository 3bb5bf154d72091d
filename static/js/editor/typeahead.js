// @ts-check
// Gives the editor the keys that you typed into the terminal before the editor had the focus.

/** @type {Map<string, [string, number]>} what a terminal sends → the key's name and code */
const NAMED = new Map([
  ['\r', ['Enter', 13]],
  ['\t', ['Tab', 9]],
  ['\x1b', ['Escape', 27]],
  ['\x7f', ['Backspace', 8]],
  ['\x1b[3~', ['Delete', 46]],
  ['\x1b[A', ['ArrowUp', 38]],
  ['\x1b[B', ['ArrowDown', 40]],
  ['\x1b[C', ['ArrowRight', 39]],
  ['\x1b[D', ['ArrowLeft', 37]],
  ['\x1b[H', ['Home', 36]],
  ['\x1b[F', ['End', 35]],
  ['\x1b[5~', ['PageUp', 33]],
  ['\x1b[6~', ['PageDown', 34]],
]);

/**
 * The key for which a terminal sends `data`, or null for pasted text.
 * @param {string} data
 * @returns {KeyboardEventInit | null}
 */
export function keyOf(data) {
  const named = NAMED.get(data.replace('[1;5', '['));
  if (named) return { key: named[0], keyCode: named[1], ctrlKey: data.includes(';') };
  if (data.length === 2 && data[0] === '\x1b') return { key: data[1], altKey: true };
  if (data.length > 1) return null;
  return data < ' '
    ? { key: String.fromCharCode(data.charCodeAt(0) + 64).toLowerCase(), ctrlKey: true }
    : { key: data };
}

/**
 * The browser does not act on a key that a script sends, so this inserts the text of one that nothing handles.
 * @param {any} view
 * @param {string} data
 */
export function replay(view, data) {
  const field = document.activeElement instanceof HTMLInputElement ? document.activeElement : null;
  const key = keyOf(data);
  const event = key && new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true });
  if (event && !(field ?? view.contentDOM).dispatchEvent(event)) return;
  if (field && key?.key === 'Backspace') field.value = field.value.slice(0, -1);
  if (data[0] === '\x1b' || (key && key.key !== data)) return;
  if (field) field.value += data;
  else view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
}
