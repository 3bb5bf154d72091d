// @ts-check
// Gives every view the figures of the report and the time of the page's clock, although the views load at different times.
import { setText } from '../dom.js';
import { tr } from '../language.js';
import { span } from '../words.js';
import { report } from './report.js';

let now = NaN;

/** @param {string} subject */
export const failuresOf = (subject) => report()?.failures?.[subject];

/** @param {number | string} percent */
export const failureText = (percent) => tr('{percent} fail', { percent: `${percent} %` });

/** @param {string} selector */
const all = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/**
 * Updates the HTML that the server has rendered for the pane and the open part.
 * @param {number} time the cluster time that the page shows
 */
export function drawFigures(time = now) {
  now = time;
  for (const element of Number.isNaN(now) ? [] : all('.timer')) {
    const { due, since, text = '' } = element.dataset;
    setText(element, text.replace('{time}', span(due ? Number(due) - now : now - Number(since))));
  }
  for (const card of all('#part .part-summary > .part-card')) {
    const failures = failuresOf(card.dataset.contains ?? '');
    if (failures) setText(card.querySelector('p'), tr('{percent} % of requests fail', failures));
  }
  for (const element of all('#part .chart-mark')) drawMark(element);
}

/** @param {HTMLElement} element has the cluster times at both ends of its chart */
function drawMark(element) {
  const [start, end] = [Number(element.dataset.start), Number(element.dataset.end)];
  const mark = report()?.marks?.find(({ at }) => start <= at && at <= end);
  element.hidden = !mark;
  if (!mark) return;
  const share = (mark.at - start) / (end - start);
  element.style.left = `${100 * share}%`;
  element.style.maxWidth = `${100 * Math.max(share, 1 - share)}%`;
  element.classList.toggle('end', share > 0.5);
  setText(element, mark.label);
}

/**
 * Returns the Application view's document with the report's share on each failing Service, and on the lines that repeat it.
 * @param {import('../application/types.js').Document} content
 */
export function withFailures(content) {
  const pattern = new RegExp(failureText('\\d+'));
  let { edges } = content;
  const cards = content.cards.map((card) => {
    const failures = failuresOf(card.subject ?? '');
    const old = failures && JSON.stringify(card).match(pattern)?.[0];
    if (!failures || !old) return card;
    const update = (/** @type {string} */ text) => text.replace(new RegExp(`\\b${old}`), failureText(failures.percent));
    const proxies = edges.filter(({ source, target }) => target === card.id && /ingress|gateway/i.test(source));
    const stops = [card.id, ...proxies.map(({ source }) => source)];
    edges = edges.map((edge) => (stops.includes(edge.target) ? { ...edge, label: update(edge.label ?? '') } : edge));
    const rows = card.rows.map((row) => ({ ...row, value: update(row.value ?? ''), note: update(row.note ?? '') }));
    return { ...card, rows, status: update(card.status ?? '') };
  });
  return { ...content, cards, edges };
}
