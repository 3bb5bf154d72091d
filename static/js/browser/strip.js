// @ts-check
// Draws the users' recorded requests: the strip of the last ones, and the page that stands for their failure.
/** @import {Load, Users} from './users.js' */
import { html, setText } from '../dom.js';
import { tr, trn } from '../language.js';
import { percentText } from '../model/service-traffic.js';
import { called } from '../words.js';

/** @type {Record<string, () => string>} */
const OUTCOMES = {
  success: () => tr('The page loads.'),
  error: () => tr('The server responds with an error.'),
  refused: () => tr('The server refuses the connection.'),
  timeout: () => tr('The request times out.'),
  unreachable: () => tr('There is no route to the server.'),
  closed: () => tr('The server closes the connection without a response.'),
};

/** @type {(title: string, text: string) => HTMLElement} */
export function messagePage(title, text) {
  const page = html('div', { class: 'browser-page browser-message' }, html('h2', {}, title), html('p', {}, text));
  return html('div', { class: 'browser-result', 'data-title': title }, page);
}

/**
 * Returns the error page that the users get. The record has no body, so an HTTP error shows only its status.
 * @param {HTMLTemplateElement} template Has the same pages as a load of your own, by outcome.
 * @param {Users} users
 * @param {{ host: string, service: string }} target
 */
export function failurePage(template, { outcome, status }, { host, service }) {
  const result = /** @type {HTMLElement} */ (template.content.firstElementChild?.cloneNode(true));
  for (const page of result.querySelectorAll(`.browser-page:not([data-outcome="${outcome}"])`)) page.remove();
  const [title, text] = /** @type {NodeListOf<HTMLElement>} */ (result.querySelectorAll('.browser-page > *'));
  if (status) {
    title.textContent = `${status} ${JSON.parse(template.dataset.reasons ?? '{}')[status] ?? ''}`.trim();
    text.replaceWith(html('hr'));
    title.parentElement?.classList.add('browser-http-error');
  } else text.textContent = text.textContent.replace('{host}', () => host);
  result.dataset.title = title.textContent;
  result.querySelector('.browser-why')?.setAttribute('href', `#service/${service}`);
  return result;
}

/** @param {Load} load */
function cellOf({ pod, outcome, requests }) {
  const count = trn('{count} request', '{count} requests', requests);
  const title = `${[count, called(pod)].filter(Boolean).join(', ')}: ${OUTCOMES[outcome]()}`;
  return html('li', { title, 'aria-label': title, ...(outcome !== 'success' && { 'data-failed': '' }) });
}

/** @type {(users: Users | null, service: string) => string} */
function captionOf(users, service) {
  if (!users) return tr('No user calls {service}. Load the page again to see a change.', { service });
  if (!users.failedShare) return tr('Last requests to {service}', { service });
  const values = { service, percent: percentText(users.failedShare), paths: users.failedPaths.join(', ') };
  if (['', '/'].includes(values.paths)) return tr('Last requests to {service}: {percent} fail', values);
  return tr('Last requests to {service}: {percent} fail, at {paths}', values);
}

/**
 * @param {HTMLElement} root
 * @param {Users | null} users
 * @param {string} service
 * @param {boolean} hasWhy Whether the page has its own *Why?*.
 */
export function drawStrip(root, users, service, hasWhy) {
  const [caption, why, list] = /** @type {HTMLElement[]} */ ([...root.children]);
  setText(caption, captionOf(users, called(service)));
  why.hidden = hasWhy || !users?.failedShare;
  why.setAttribute('href', `#service/${service}`);
  list.replaceChildren(...(users?.loads ?? []).map(cellOf));
}
