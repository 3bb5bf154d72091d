// @ts-check
// Shows the part that the server renders: a workload, a node, or the scheduling of a Pod.
import { drawFigures } from '../incidents/figures.js';
import { follow } from '../spotlight.js';
import { showPart } from './marks.js';
import { loadPart } from './source.js';
import { failureText } from '../server-error.js';

// The milliseconds between two requests are `backoff` times the duration of the last one, within these bounds.
const PAUSE = { least: 700, most: 4000, backoff: 6 };
const LAB_PAUSE = { least: 2000, most: 8000, backoff: 30 }; // a lab's step opens its part for a whole class

/** @param {number} duration The milliseconds that the last request took. */
export function pauseAfter(duration) {
  const { least, most, backoff } = document.body.classList.contains('desk') ? LAB_PAUSE : PAUSE;
  return Math.min(most, Math.max(least, backoff * duration));
}

export class Detail {
  part = '';
  shown = '';
  timer = 0;
  requests = 0;
  content = /** @type {HTMLElement} */ (document.getElementById('part-content'));

  /** @param {() => string | null} time The time in the past that the page shows, or null. */
  constructor(time) {
    this.time = time;
  }

  /** @param {string} part An empty name closes the detail, which then sends no requests. */
  show(part) {
    if (part === this.part) return;
    this.part = part;
    this.requests += 1;
    clearTimeout(this.timer);
    this.replace('');
    if (part) this.refresh();
  }

  /** @param {string | null} [shownAt] The past does not change, so it is loaded once. */
  async refresh(shownAt = null) {
    const request = this.requests;
    const began = performance.now();
    const at = this.time();
    const isNeeded = !this.shown || (!document.hidden && (at === null || at !== shownAt));
    const result = isNeeded ? await loadPart(this.part, at).catch((error) => error) : null;
    const text = typeof result === 'string' ? result : null;
    if (request !== this.requests) return;
    if (text !== null) this.replace(text);
    else if (!this.shown) this.content.textContent = failureText(result);
    const pause = pauseAfter(performance.now() - began);
    this.timer = setTimeout(() => this.refresh(text === null ? shownAt : at), pause);
  }

  /** @param {string} text */
  replace(text) {
    if (text === this.shown) return;
    this.shown = text;
    showPart(text);
    drawFigures();
    follow();
  }
}
