// @ts-check
// Decides when the view requests its document: only after a change, and less often from a busy server. Pure.
import { CLOCK, FAULT, RECONCILE, RUNTIME, SHELL, WRITE } from '../events.gen.js';

const PAUSE = { query: 150, change: 800, traffic: 3000, failure: 4000, max: 8000 }; // milliseconds between requests
const BACKOFF = 12; // the pause is at least this many times as long as the last response took
const RATES_EXPIRE = 35; // virtual seconds after the last request, by which the document has no rates left

/**
 * A kubelet that updates a mounted file changes no object, so its syncs count too.
 * @param {import('../model/feed-types.js').JournalEvent} event
 */
const isChange = ({ k, loop }) =>
  [CLOCK, FAULT, RUNTIME, SHELL, WRITE].includes(k) || (k === RECONCILE && loop === 'pod-workers');

export class Schedule {
  /** @type {string | null} */
  query = null;
  pause = Infinity;
  ended = -Infinity;
  took = 0;
  ratesExpire = Infinity;

  /** @param {keyof typeof PAUSE} reason */
  invalidate(reason) {
    this.pause = Math.min(this.pause, PAUSE[reason]);
  }

  /** @param {import('../model/feed-types.js').Batch} batch */
  onBatch({ counts, journal, traffic, now }) {
    if (counts || journal?.some(isChange)) this.invalidate('change');
    if (!traffic && now < this.ratesExpire) return;
    this.invalidate('traffic');
    this.ratesExpire = traffic ? now + RATES_EXPIRE : Infinity;
  }

  /**
   * Returns whether to send a request now. If so, the caller must call `end`.
   * @type {(query: string, now: number) => boolean}
   */
  begin(query, now) {
    const pause = query === this.query ? Math.max(this.pause, Math.min(PAUSE.max, BACKOFF * this.took)) : PAUSE.query;
    if (now - this.ended < pause) return false;
    Object.assign(this, { query, pause: Infinity, ended: Infinity });
    return true;
  }

  /** @type {(began: number, now: number) => void} */
  end(began, now) {
    Object.assign(this, { ended: now, took: now - began });
  }
}
