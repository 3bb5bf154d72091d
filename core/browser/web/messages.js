// @ts-check
// The messages of the outer page. Their text is never parsed as HTML.
import { html } from './static/js/dom.js';
import { tr } from './static/js/language.js';

const isFigure = window !== top;
export const frame = /** @type {HTMLIFrameElement} */ (document.querySelector('iframe'));
const bar = /** @type {HTMLElement} */ (document.getElementById('bar'));
const barText = bar.appendChild(html('span'));
const notice = /** @type {HTMLElement} */ (document.getElementById('notice'));

/** @type {(label: string, onclick: () => unknown) => HTMLElement} */
export const button = (label, onclick) => Object.assign(html('button', { class: 'button' }, label), { onclick });

/** Returns a link that opens the address of a figure outside its frame. */
export const newTabLink = () =>
  html('a', { class: 'button', href: location.href, target: '_blank' }, tr('Open in a new tab'));

/** @type {(text: unknown) => HTMLElement} */
export const verbatim = (text) => html('pre', { class: 'mono', lang: 'en', tabindex: '0' }, String(text));

/** @type {(title: string, text: string, ...elements: Element[]) => void} Shows a message instead of the frame. */
export function show(title, text, ...elements) {
  frame.hidden = true;
  document.getElementById('message')?.replaceChildren(html('h2', {}, title), html('p', {}, text), ...elements);
  document.querySelector('main .button')?.classList.add('first');
}

/** @type {(title: string, share?: number) => HTMLProgressElement} */
export function showProgress(title, share = 0) {
  const progress = html('progress', { 'aria-label': title, value: String(share) });
  const text = isFigure
    ? tr('This simulated cluster runs in your browser, and saves nothing.')
    : tr('The cluster runs in this tab, and your work stays in this browser.');
  show(title, text, progress);
  return progress;
}

/** @type {(text?: string, ...actions: Element[]) => void} Shows the bar below the frame. Without a text, hides it. */
export function showBar(text, ...actions) {
  bar.hidden = !text;
  barText.textContent = text ?? '';
  for (const child of [...bar.children]) if (child !== barText && !actions.includes(child)) child.remove();
  bar.append(...actions.filter((action) => !action.isConnected)); // moving a button would take its focus
}

/** @type {(text: string, ...actions: Element[]) => void} Shows a message on top of the frame. */
export function notify(text, ...actions) {
  const close = button(tr('Close'), () => withdraw(text));
  notice.replaceChildren(html('b', {}, text), ...(actions.length ? actions : [close]));
}

/** @type {(text: string, ...actions: Element[]) => void} No other message replaces this one. An empty text removes it. */
export function showUnsaved(text, ...actions) {
  const unsaved = /** @type {HTMLElement} */ (document.getElementById('unsaved'));
  if (unsaved.contains(document.activeElement)) frame.contentWindow?.focus();
  unsaved.replaceChildren(...(text && frame.isConnected ? [html('b', {}, text), ...actions] : []));
}

/** @param {string} text Closes the message, unless another one has replaced it. */
export function withdraw(text) {
  if (notice.firstChild?.textContent !== text) return;
  if (notice.contains(document.activeElement)) frame.contentWindow?.focus();
  notice.replaceChildren();
}
