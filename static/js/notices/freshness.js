// @ts-check
// Decides which polls a page can skip while its feed delivers notices. Pure: the caller passes the time.

/**
 * The milliseconds after which a part is polled even without a notice. A request for `word` records that the student is
 * present, and one for `step` keeps a drill's check server running. bench/lab_page.py reads this line.
 * @type {Record<string, number>}
 */
const MAX_AGE = { word: 28_000, step: 60_000, timer: 60_000 };

export class Freshness {
  /** @type {Map<string, {began: number, hasSucceeded: boolean}>} The last request of each part since its last notice. */
  requests = new Map();

  /** @param {string} part */
  invalidate(part) {
    this.requests.delete(part);
  }

  /**
   * Records a request, and returns the function to call if it succeeds.
   * @type {(part: string, now: number) => () => void}
   */
  begin(part, now) {
    const request = { began: now, hasSucceeded: false };
    this.requests.set(part, request);
    return () => (request.hasSucceeded = true);
  }

  /** @type {(part: string, now: number) => boolean} */
  isFresh(part, now) {
    const request = this.requests.get(part);
    return Boolean(request?.hasSucceeded && now - request.began < (MAX_AGE[part] ?? Infinity));
  }
}
