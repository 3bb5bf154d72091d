// @ts-check
// A reload ends the shell, and with it the command that waits for the editor. The next shell runs that command again.

const SET_BY_SERVER = [
  /^(#.*\n)*/,
  /^status:.*\n( .*\n)*/m,
  ...['creationTimestamp', 'generation', 'resourceVersion'].map((name) => new RegExp(`^  ${name}:.*`, 'm')),
];

/**
 * Store the open editor of this browser tab, and return the one that was stored before.
 * @type {(home: number, editor: object | null) => any}
 */
export function swapStored(home, editor) {
  const key = `cluster-viz.editor.${home}${location.pathname}`;
  try {
    const stored = JSON.parse(sessionStorage.getItem(key) ?? 'null');
    sessionStorage.setItem(key, JSON.stringify(editor));
    return stored;
  } catch {
    return null; // the browser forbids storage
  }
}

/**
 * Give a draft of `kubectl edit` the version and the status that the object has now, so that it does not conflict.
 * @type {(draft: string, current: string) => string}
 */
export const refreshed = (draft, current) =>
  SET_BY_SERVER.reduce((text, part) => text.replace(part, (old) => current.match(part)?.[0] ?? old), draft);
