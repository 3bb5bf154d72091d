// @ts-check
// Requests a part of the lab page when the feed has a notice for it (core/teaching/classes/student_work/notices), and skips its
// polls meanwhile. `data-notice` names the part that an element loads.
import { on } from '../dom.js';
import { Freshness } from './freshness.js';

const POLL = 'every'; // the event that the timer of `hx-trigger="every …"` fires

export const freshness = new Freshness();
const onSuccess = new WeakMap();

/** Whether the feed delivers notices now. */
export const hasNotices = () => document.body.dataset.link === 'live' && 'notices' in document.body.dataset;

/** @param {string} part */
export const needsPoll = (part) => !hasNotices() || !freshness.isFresh(part, performance.now());

/** @param {Event} event */
function skipPoll(event) {
  const part = /** @type {HTMLElement} */ (event.target).dataset.notice;
  if (part && !needsPoll(part)) event.stopPropagation();
}

document.addEventListener(POLL, skipPoll, true);

on('feed:notice', (parts) => {
  for (const part of parts) {
    freshness.invalidate(part);
    document.querySelector(`[data-notice="${part}"]`)?.dispatchEvent(new Event(POLL));
  }
});

on('htmx:before:request', ({ ctx }) => {
  const part = ctx.sourceElement?.dataset.notice;
  if (part) onSuccess.set(ctx, freshness.begin(part, performance.now()));
});

on('htmx:before:swap', ({ ctx }) => {
  // The response to a form can have an error message, which the next poll removes.
  if (!onSuccess.has(ctx)) freshness.invalidate(ctx.target?.dataset?.notice);
  else if (ctx.response?.status === 200) onSuccess.get(ctx)();
});
