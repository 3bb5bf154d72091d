// @ts-check
// Shows the part that the server renders: a workload, a node, or the scheduling of a Pod.
import { on } from '../dom.js';
import { FAULT, RUNTIME } from '../events.gen.js';
import { drawFigures } from '../incidents/figures.js';
import { report } from '../incidents/report.js';
import { trackView } from '../requested-views.js';
import { follow } from '../spotlight.js';
import { showPart } from './marks.js';
import { shownSubjects } from './selection.js';
import { loadPart } from './source.js';
import { failureText } from '../server-error.js';

// The milliseconds between two requests are `backoff` times the duration of the last one, within these bounds.
const PAUSE = { least: 700, most: 4000, backoff: 6 };
const LAB_PAUSE = { least: 2000, most: 8000, backoff: 30 }; // a lab's step opens its part for a whole class
const AFTER_CHANGE = 1.25; // a changed node costs the server a quarter more than another part, and an unchanged one far less
const PROMPT = 100; // milliseconds until a request that cannot wait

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
  isHurried = false;
  tones = '';
  tracked = trackView(
    () => Boolean(this.part) && this.content.checkVisibility(),
    () => this.hurry(),
  );
  content = /** @type {HTMLElement} */ (document.getElementById('part-content'));

  /** @param {() => string | null} time The time in the past that the page shows, or null. */
  constructor(time) {
    this.time = time;
    on('diagram:select', () => this.refreshNode());
    on('diagram:highlight', () => this.refreshNode());
    on('feed:batch', ({ journal = [] }) => journal.some(this.isUrgent) && this.refreshNode());
  }

  /**
   * A power button must show its effect at once, and a pull can be over before the next request.
   * @param {import('../model/feed-types.js').JournalEvent} event
   */
  isUrgent = ({ k, call, node }) =>
    k === FAULT || (k === RUNTIME && call === 'PullImage' && this.part === `node/${node}`);

  /** Moves the next request of an open node forward. Many calls in a row cause one request. */
  refreshNode() {
    if (!this.part.startsWith('node/') || !this.shown || this.isHurried) return;
    this.hurry();
  }

  hurry() {
    this.isHurried = true;
    this.requests += 1;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.refresh(), PROMPT);
  }

  /**
   * Returns what a node unfolds, and the version of its HTML, for which the server sends nothing.
   * The version does not cover the colors of incidents, so it counts only while they stay the same.
   */
  nextQuery() {
    if (!this.part.startsWith('node/')) return [];
    const [before, tones] = [this.tones, JSON.stringify(report()?.tones) ?? ''];
    this.tones = tones;
    const shown = this.content.querySelector('[data-version]')?.getAttribute('data-version');
    const version = (tones === before && shown) || '';
    return [['version', version], ...shownSubjects().map((subject) => ['show', subject])];
  }

  /** @param {string} part An empty name closes the detail, which then sends no requests. */
  show(part) {
    if (part === this.part) return;
    this.part = part;
    this.isHurried = false;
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
    const result = isNeeded ? await loadPart(this.part, at, this.nextQuery()).catch((error) => error) : null;
    const text = typeof result === 'string' ? result : null;
    if (request !== this.requests) return;
    this.isHurried = false;
    if (text) this.replace(text);
    else if (!this.shown) this.content.textContent = failureText(result);
    if (text !== null) this.tracked.requestedAt = began;
    const hasNodeChanged = Boolean(text) && this.part.startsWith('node/');
    const pause = pauseAfter(performance.now() - began) * (hasNodeChanged ? AFTER_CHANGE : 1);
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
