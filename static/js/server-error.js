// @ts-check
// Tells an error of the server from a lost connection. Any other 5xx status comes from a proxy or a busy server.
import { tr } from './language.js';

export const SERVER_ERROR = 500;

export const serverErrorText = () =>
  tr('cluster-viz failed with an internal error. This is not your mistake, and your connection works.');

/** An error for a response that has no content. @param {Response} response */
export const statusError = (response) => new Error(`status ${response.status}`, { cause: response.status });

/** Returns the message for a request that the page repeats. @param {unknown} error */
export function failureText(error) {
  const isServerError = error instanceof Error && error.cause === SERVER_ERROR;
  return isServerError ? serverErrorText() : tr('The server is not responding. Retrying…');
}

/**
 * Calls `listener` when an element's own htmx request gets status 500, which htmx does not swap in.
 * @type {(element: HTMLElement, listener: () => void) => void}
 */
export function onServerError(element, listener) {
  element.addEventListener('htmx:response:error', (event) => {
    const { ctx } = /** @type {CustomEvent} */ (event).detail;
    if (ctx.sourceElement === element && ctx.response.status === SERVER_ERROR) listener();
  });
}

/**
 * Writes into a panel why its htmx request has failed. After a lost connection, a panel keeps its last content.
 * @type {(panel: HTMLElement, lostText: string) => void}
 */
export function showFailuresIn(panel, lostText) {
  onServerError(panel, () => panel.replaceChildren(serverErrorText()));
  panel.addEventListener('htmx:error', (event) => {
    if (event.target === panel && !panel.children.length) panel.replaceChildren(lostText);
  });
}
