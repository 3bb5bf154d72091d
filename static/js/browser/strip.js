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

/** @type {(title: string, text: string, hasFailed?: boolean) => HTMLElement} */
export function messagePage(title, text, hasFailed = false) {
  const page = html('div', { class: 'browser-page browser-message' }, html('h2', {}, title), html('p', {}, text));
  return html('div', { class: 'browser-result', 'data-title': title, ...(hasFailed && { 'data-failed': '' }) }, page);
}

/** @param {string} outcome */
export const failurePage = (outcome) => messagePage(tr('The page fails for your users'), OUTCOMES[outcome](), true);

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
  return tr('Last requests to {service}: {percent} fail', { service, percent: percentText(users.failedShare) });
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
