// @ts-check
// Input that xterm.js or the browser would otherwise lose.

/**
 * In its mode for screen readers, xterm.js ignores text that arrives without a key, as from dictation or an emoji picker.
 * @param {any} terminal
 */
export function acceptInsertedText(terminal) {
  /** @type {HTMLTextAreaElement} */
  const field = terminal.textarea;
  let isFromKey = false;
  field.addEventListener('keydown', (event) => (isFromKey = !event.metaKey), true);
  field.addEventListener('keypress', () => (isFromKey = true), true);
  field.addEventListener('compositionend', () => (isFromKey = true), true);
  for (const type of ['keyup', 'blur']) field.addEventListener(type, () => (isFromKey = false), true);
  field.addEventListener('beforeinput', (event) => {
    const { inputType, data, isComposing } = event;
    if (inputType === 'insertText' && data && !isComposing && !isFromKey) terminal.input(data);
    isFromKey = false;
  });
}

/** No page can take Ctrl-W from the browser. If you press it out of habit, the browser asks before it closes the tab. */
export function guardAgainstCtrlW() {
  let isControlDown = false;
  addEventListener('keydown', (event) => (isControlDown = event.ctrlKey), true);
  addEventListener('keyup', (event) => (isControlDown = event.ctrlKey), true);
  addEventListener('blur', () => (isControlDown = false));
  addEventListener('beforeunload', (event) => {
    if (isControlDown && document.activeElement?.closest('#shell, #file-editor')) event.preventDefault();
  });
}

/** On a Mac, these keys type a symbol that no command needs. Other keys with Option must still type `|`, `~` or `[`. */
export const OPTION_KEYS = new Map([
  ['≥', '\x1b.'],
  ['…', '\x1b.'],
  ['∫', '\x1bb'],
  ['ƒ', '\x1bf'],
  ['∂', '\x1bd'],
]);
