// @ts-check
// Requests the card after a relevant change. Nothing is requested while the cluster is at rest, or without a role.
import { shownTime } from '../incidents/figures.js';
import { loadPart } from '../parts/source.js';
import { trackView } from '../requested-views.js';
import { failureText } from '../server-error.js';

// The milliseconds between two requests are `backoff` times the duration of the last one, within these bounds.
const PAUSE = { least: 300, most: 3000, backoff: 4 };
const RETRY = 2000;

export class CardSource {
  role = '';
  version = '';
  /** @type {string | null} The time in the past that was requested last. */
  at = null;
  clockAt = 0; // the cluster's time at the last request
  isStale = false;
  isLoading = false;
  timer = 0;
  earliest = 0; // of the next request

  /**
   * @param {HTMLElement} box
   * @param {() => string | null} time The time in the past that the page shows, or null.
   * @param {(text: string) => void} show Gets an empty text if the card has not changed.
   */
  constructor(box, time, show) {
    this.box = box;
    this.time = time;
    this.show = show;
    const isShown = () => !box.hidden;
    this.tracked = trackView(isShown, () => this.hurry());
    document.addEventListener('visibilitychange', () => this.schedule());
  }

  /** @param {string} role An empty one ends the requests. */
  select(role) {
    if (role === this.role) return;
    this.role = role;
    this.version = '';
    this.hurry();
  }

  /** Many calls in a row cause one request. */
  refresh() {
    this.isStale = true;
    this.schedule();
  }

  hurry() {
    this.earliest = 0;
    this.box.ariaBusy = this.role ? 'true' : null;
    this.refresh();
  }

  schedule() {
    clearTimeout(this.timer);
    if (!this.isStale || !this.role || this.isLoading || document.hidden) return;
    this.timer = setTimeout(() => this.load(), Math.max(0, this.earliest - performance.now()));
  }

  async load() {
    const { role } = this;
    const began = performance.now();
    Object.assign(this, { isStale: false, isLoading: true, earliest: Infinity, at: this.time() });
    this.clockAt = shownTime() || 0;
    const result = await loadPart(`by-hand/${role}`, this.at, [['version', this.version]]).catch((error) => error);
    const hasFailed = typeof result !== 'string';
    const pause = Math.min(PAUSE.most, Math.max(PAUSE.least, PAUSE.backoff * (performance.now() - began)));
    this.earliest = Math.min(this.earliest, performance.now() + (hasFailed ? RETRY : pause));
    this.isLoading = false;
    this.isStale ||= hasFailed;
    this.schedule();
    if (role !== this.role) return;
    if (hasFailed) {
      if (!this.box.children.length) this.box.textContent = failureText(result);
      return;
    }
    if (this.earliest) this.box.ariaBusy = null;
    if (result) this.version = /data-version="([^"]*)"/.exec(result)?.[1] ?? '';
    this.show(result);
    this.tracked.requestedAt = began;
  }
}
