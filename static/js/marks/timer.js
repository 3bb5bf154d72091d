// @ts-check
// Timer: a wait that ends in an action. The ring shows the time that is left, on the cluster's clock.
/** @import {Pen} from '../layout/types.js' */
/** @import {Circle, Timer} from './types.js' */

const STEPS = 60; // the ring changes no more often, because each change repaints it

/** @type {(timer: Timer, time: number) => string} */
function dashes({ start, due }, time) {
  const left = due > start ? Math.max(0, Math.min(1, (due - time) / (due - start))) : 0;
  return `${Math.ceil(left * STEPS) || 0} ${STEPS}`;
}

/** @type {(pen: Pen, timer: Timer, circle: Circle, time: number) => void} */
export function drawTimer(pen, timer, { x, y, r }, time) {
  const tone = { 'data-mark-tone': timer.tone || null };
  pen.circle('period', x, y, r, 'mark-ring mark-period', tone);
  pen.circle('left', x, y, r, 'mark-ring', {
    ...tone,
    pathLength: STEPS,
    transform: `rotate(-90 ${x} ${y})`,
    'stroke-dasharray': dashes(timer, time),
    'data-start': timer.start,
    'data-due': timer.due,
  });
}

/**
 * Advances the rings below `root`, for a view that is drawn only when the server has news.
 * @type {(root: Element, time: number) => void}
 */
export function advanceTimers(root, time) {
  for (const ring of root.querySelectorAll('.mark-ring[data-due]')) {
    const { start, due } = /** @type {SVGElement} */ (ring).dataset;
    const value = dashes({ start: Number(start), due: Number(due) }, time);
    if (ring.getAttribute('stroke-dasharray') !== value) ring.setAttribute('stroke-dasharray', value);
  }
}
