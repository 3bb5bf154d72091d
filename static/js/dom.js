// @ts-check
// Helpers for the DOM. Strings always become text nodes.

const DOWNLOAD_TIME = 60_000; // milliseconds for which the browser can read a file

/** @type {(node: Node | null, text: string) => void} Skips an equal text, because any write makes the browser draw a frame. */
export function setText(node, text) {
  if (node && node.textContent !== text) node.textContent = text;
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
export function html(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const name in attributes) element.setAttribute(name, attributes[name]);
  element.append(...children);
  return element;
}

/** @type {(tag: string, attributes: Record<string, string>, ...children: (Node | string)[]) => SVGElement} */
export function svg(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const name in attributes) element.setAttribute(name, attributes[name]);
  element.append(...children);
  return element;
}

/** @type {(text: string, action: () => void, attributes?: Record<string, string>) => HTMLButtonElement} */
export function button(text, action, attributes = {}) {
  return Object.assign(html('button', { type: 'button', ...attributes }, text), { onclick: action });
}

/** @type {(subject: string, text?: string, attributes?: Record<string, string>) => HTMLButtonElement} */
export const inspectButton = (subject, text = '', attributes = {}) =>
  html('button', { type: 'button', 'data-inspect': subject, ...attributes }, text);

/** @type {(blob: Blob, name: string) => void} */
export function saveBlob(blob, name) {
  const href = URL.createObjectURL(blob);
  html('a', { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_TIME);
}

/** @type {(type: string, handler: (detail: any) => unknown) => void} Listens for a custom event of the document. */
export const on = (type, handler) =>
  document.addEventListener(type, (event) => handler(/** @type {CustomEvent} */ (event).detail));
