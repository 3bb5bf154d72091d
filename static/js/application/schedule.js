// @ts-check
// Decides when the view requests its document: only after a change, and less often from a busy server. Pure.
import { CLOCK, FAULT, RECONCILE, RUNTIME, WRITE } from '../events.gen.js';

// bench/lab_page.py imitates these pauses.
const PAUSE = { query: 150, change: 800, traffic: 3000, failure: 4000, max: 8000, steady: 15_000 }; // milliseconds between requests
const BACKOFF = 12; // the pause is at least this many times as long as the last response took
const PROMPT_REPEATS = 5; // requests after a change, for a document that can change without a batch
const WINDOW = 11; // virtual seconds by which a failed call has left the document, and rates have settled
const FLOW_ENDS = 17; // virtual seconds without a count, by which the rate of a flow is zero
const RATES_EXPIRE = 35; // virtual seconds after the last request, by which the document has no rates left

/** @param {import('../model/feed-types.js').JournalEvent} event */
const isAction = ({ k }) => [CLOCK, FAULT, WRITE].includes(k);

/**
 * A kubelet that updates a mounted file changes no object, so its syncs count too.
 * @param {import('../model/feed-types.js').JournalEvent} event
 */
const isOnNode = ({ k, loop }) => k === RUNTIME || (k === RECONCILE && loop === 'pod-workers');

/** @type {(entry: Record<string, any>) => string[]} The two ends and the tone of each edge. */
const flowsOf = ({ edges = [], edge_details: details = [] }) =>
  edges.map((/** @type {unknown[]} */ edge, /** @type {number} */ at) => `${edge.slice(0, 3)} ${details[at]?.at(-1)}`);

export class Schedule {
  /** @type {string | null} */
  query = null;
  pause = Infinity;
  ended = -Infinity;
  took = 0;
  /** The requests since the user last acted. Each lengthens the pause, so that a rollout costs only a few. */
  requests = 0;
  /** @type {Map<string, number>} The virtual time at which each flow and failed call leaves the document. */
  calls = new Map();
  changedAt = -Infinity;
  repeats = 0;

  /** The document can change without a batch. That becomes less likely as the last change gets older. */
  repeat() {
    this.repeats += 1;
    this.invalidate(this.repeats > PROMPT_REPEATS ? 'steady' : 'traffic');
  }

  /** The next request has no longer a pause than one for another query. */
  hurry() {
    this.query = null;
  }

  /** @param {keyof typeof PAUSE} reason */
  invalidate(reason) {
    this.pause = Math.min(this.pause, PAUSE[reason]);
  }

  /** @param {import('../model/feed-types.js').Batch} batch */
  onBatch({ counts, journal = [], traffic, failed_calls: failed = [], now }) {
    if (journal.some(isAction)) this.requests = 0;
    const known = this.calls.size;
    for (const id of failed) this.calls.set(id, now + WINDOW);
    for (const id of traffic?.flatMap(flowsOf) ?? []) this.calls.set(id, now + FLOW_ENDS);
    if (traffic) this.calls.set('rates', now + RATES_EXPIRE);
    const ended = [...this.calls].filter(([, expires]) => expires <= now);
    if (counts || journal.some(isAction) || journal.some(isOnNode) || this.calls.size > known || ended.length) {
      this.pause = Math.min(this.pause, PAUSE.traffic, PAUSE.change * Math.max(1, this.requests));
      this.changedAt = now;
      this.repeats = 0;
    }
    for (const [id] of ended) this.calls.delete(id);
    if (traffic) this.invalidate(now < this.changedAt + WINDOW ? 'traffic' : 'steady');
  }

  /**
   * Returns whether to send a request now. If so, the caller must call `end`.
   * @type {(query: string, now: number) => boolean}
   */
  begin(query, now) {
    const pause = query === this.query ? Math.max(this.pause, Math.min(PAUSE.max, BACKOFF * this.took)) : PAUSE.query;
    if (now - this.ended < pause) return false;
    Object.assign(this, { query, pause: Infinity, ended: Infinity, requests: this.requests + 1 });
    return true;
  }

  /** @type {(began: number, now: number) => void} */
  end(began, now) {
    Object.assign(this, { ended: now, took: now - began });
  }
}
