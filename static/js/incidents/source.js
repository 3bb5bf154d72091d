// @ts-check
// Chooses the report that the page shows. The feed delivers that of the present (core/web/dashboard/incident_feed).
// The page requests one only for a time in the past, and once after a snapshot or a lab's tick if the feed
// has not been quicker.
import { report, setReport } from './report.js';
import { trackView } from '../requested-views.js';
import { SERVER_ERROR } from '../server-error.js';

const [PAUSE, RETRY, TIMEOUT] = [500, 3000, 20_000]; // milliseconds
const BACKOFF = 8; // a busy server gets a pause this many times as long as its last response took

const unknown = (hasFailed = false) => ({ isUnknown: true, hasFailed, faults: report()?.faults }); // their buttons stay

/** Only then can an old report contradict the objects that the diagram draws. */
const marksProblems = () => Object.keys({ ...report()?.tones, ...report()?.marked, ...report()?.failures }).length > 0;

export class ReportSource {
  /** @type {import('./report.js').Report | null} */
  present = null;
  /** @type {string | null} The time in the past whose report is shown. */
  shownAt = null;
  nextRequest = -Infinity;
  tracked = trackView(marksProblems, () => this.hurry());

  /**
   * @param {HTMLElement} root has the URL, and the attribute `data-loading` during a request
   * @param {() => void} onReport
   */
  constructor(root, onReport) {
    this.root = root;
    this.onReport = onReport;
    document.addEventListener('feed:snapshot', () => (this.present = null));
  }

  /** @param {import('./report.js').Report | null} next Null if the server has failed to compute it. */
  receive(next) {
    this.present = next ?? unknown(true);
  }

  hurry() {
    this.present = null;
    this.nextRequest = -Infinity;
  }

  /** @param {string | null} at the past time that the page shows */
  tick(at) {
    const mayRequest = !this.root.hasAttribute('data-loading') && performance.now() >= this.nextRequest;
    if (at === null && this.present) this.show(this.present, null);
    else if (mayRequest && (at === null || at !== this.shownAt)) this.request(at);
  }

  /** @type {(next: import('./report.js').Report, at: string | null) => void} */
  show(next, at) {
    this.shownAt = at;
    if (next === report()) return;
    setReport(next);
    this.tracked.requestedAt = performance.now();
    this.onReport();
  }

  /** @param {string | null} at */
  async request(at) {
    const began = performance.now();
    this.root.toggleAttribute('data-loading', true);
    const url = this.root.dataset.url + (at === null ? '' : `?at=${at}`);
    const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT) }).catch(() => null);
    const next = response?.status === 200 ? await Promise.resolve(response.json()).catch(() => null) : null;
    const pause = Math.max(PAUSE, Math.min(2 * PAUSE, BACKOFF * (performance.now() - began)));
    this.nextRequest = began + (next ? pause : RETRY);
    this.root.toggleAttribute('data-loading', false);
    if (at === null) this.present ??= next;
    this.show((at === null ? this.present : next) ?? unknown(response?.status === SERVER_ERROR), next && at);
  }
}
