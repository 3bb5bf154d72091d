// @ts-check
// The line above the diagram: what is wrong, the present state, and the next timer. core/dashboard/outlook.py writes the text.
// The page requests it only while the feed shows a problem, and counts down by itself.
import { setText } from './dom.js';
import { CLOCK } from './events.gen.js';
import { tr } from './language.js';
import { isHidden } from './model/health.js';
import { span } from './words.js';

const [PAUSE_MIN, PAUSE_MAX] = [500, 3000]; // milliseconds between two requests: after a change, and otherwise
const BACKOFF = 8; // a busy server gets a pause this many times as long as its last response took
const TIMEOUT = 20_000;
const SLOW_MILLIS = 250;
const TRAFFIC_SECONDS = 15;
const OPEN_PREDICTION = 'article[data-kind="predict"]:not([data-standing="passed"])';

/**
 * @typedef {object} Outlook
 * @property {string} [subject]
 * @property {string} [headline]
 * @property {string} [detail]
 * @property {string} [next] what happens next, as a sentence
 * @property {string} [event] the same without its time, if a timer causes it
 * @property {number} [due] the cluster time of that timer
 * @property {number} [skip_to]
 * @property {boolean} [is_skipping]
 */

export class OutlookLine {
  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    this.text = /** @type {HTMLElement} */ (root.querySelector('.outlook-text'));
    this.why = /** @type {HTMLAnchorElement} */ (root.querySelector('#outlook-why'));
    this.skip = /** @type {HTMLButtonElement} */ (root.querySelector('#skip-ahead'));
    this.lesson = document.getElementById('lab');
    this.health = /** @type {HTMLElement} */ (document.getElementById('faults'));
    /** @type {Outlook} */
    this.outlook = {};
    this.last = { key: '', wall: -Infinity, took: 0 };
    this.badRequestAt = -Infinity;
    this.actions = 0;
    this.drawn = '';
    this.isSkipping = false;
    new ResizeObserver(() => this.fit()).observe(root);
    document.addEventListener('deed', () => (this.actions += 1));
    document.addEventListener('feed:snapshot', () => (this.badRequestAt = -Infinity));
    document.addEventListener('feed:batch', (event) => this.noteRequests(/** @type {CustomEvent} */ (event).detail));
    // A `disabled` button would lose the keyboard's focus between two skips.
    root.addEventListener(
      'click',
      (event) => event.target === this.skip && !this.skip.dataset.to && event.stopPropagation(),
      true,
    );
  }

  /** @param {{now: number, traffic?: {counts: any[][]}[]}} batch */
  noteRequests({ now, traffic = [] }) {
    const counts = traffic.flatMap((entry) => entry.counts);
    if (counts.some(([, , outcome, millis]) => outcome !== 'success' || millis >= SLOW_MILLIS)) this.badRequestAt = now;
  }

  /**
   * @param {any} state the diagram's state
   * @param {number} now its cluster time
   * @param {string | null} at the past time that the page shows
   */
  tick(state, now, at) {
    const hasWarning = ['bad', 'wait'].includes(this.health.dataset.tone ?? '');
    const mayFail = hasWarning || state.faults.length > 0 || now - this.badRequestAt < TRAFFIC_SECONDS;
    const isSecret = isHidden(state) || Boolean(this.lesson?.querySelector(OPEN_PREDICTION));
    if (mayFail && !isSecret) this.refresh(state, now, at);
    else [this.outlook, this.last.key] = [{}, ''];
    this.draw(now, isSecret);
  }

  /**
   * @param {any} state
   * @param {number} now
   * @param {string | null} at
   */
  async refresh(state, now, at) {
    const began = performance.now();
    const key = [at, state.paused, state.speed, this.actions, this.health.textContent].join();
    const isChanged = key !== this.last.key || (!state.paused && now > (this.outlook.due ?? Infinity));
    const pause = Math.max(isChanged ? PAUSE_MIN : PAUSE_MAX, Math.min(2 * PAUSE_MAX, BACKOFF * this.last.took));
    if (this.root.hasAttribute('data-loading') || began - this.last.wall < pause || (at !== null && !isChanged)) return;
    this.root.toggleAttribute('data-loading', true);
    try {
      const query = at === null ? '' : `?at=${at}`;
      const response = await fetch(this.root.dataset.url + query, { signal: AbortSignal.timeout(TIMEOUT) });
      this.outlook = response.status === 200 ? await response.json() : {};
    } catch {
      this.outlook = {}; // the diagram reports a lost connection
    }
    this.last = { key, wall: began, took: performance.now() - began };
    this.root.toggleAttribute('data-loading', false);
  }

  /**
   * @param {number} now
   * @param {boolean} isSecret
   */
  draw(now, isSecret) {
    const { subject, headline = '', due, event, skip_to: skipTo, is_skipping: isSkipping } = this.outlook;
    const idle = isSecret
      ? tr('This exercise hides what happens next.')
      : tr('After a failure, see here what happens next.');
    const detail = this.outlook.detail ?? idle;
    const next = due ? tr('In {span}: {what}.', { span: span(due - now), what: event }) : (this.outlook.next ?? '');
    const signature = [subject, headline, detail, next, skipTo, isSkipping].join();
    if (signature === this.drawn) return;
    this.drawn = signature;
    for (const [name, text] of Object.entries({ headline, detail, next })) {
      setText(this.root.querySelector(`[data-field="${name}"]`), text);
    }
    this.text.setAttribute('title', [headline, detail, next].join(' ').trim());
    this.root.toggleAttribute('data-problem', Boolean(subject));
    this.root.dataset.subject = subject ?? ''; // for the health menu
    this.why.hidden = !subject;
    this.why.setAttribute('href', `#${subject ?? ''}`);
    this.skip.hidden = !due;
    this.skip.dataset.to = String(skipTo ?? '');
    this.skip.setAttribute('aria-disabled', String(!skipTo));
    setText(this.skip, isSkipping ? tr('Skipping…') : tr('Skip ahead'));
    this.fit();
  }

  /** Use the first layout of outlook.css in which the text fits. */
  fit() {
    for (const fit of ['lines', 'flow', 'short', 'scroll']) {
      this.text.dataset.fit = fit;
      if (this.text.scrollHeight <= this.text.clientHeight + 1) break;
    }
    this.text.tabIndex = this.text.dataset.fit === 'scroll' ? 0 : -1;
  }

  /**
   * Returns whether this batch ends a skip. The diagram then catches up, so that it agrees with the line.
   * @param {{journal?: any[]}} batch
   */
  endsSkip({ journal = [] }) {
    const wasSkipping = this.isSkipping;
    const change = journal.findLast((entry) => entry.k === CLOCK);
    if (change) this.isSkipping = Boolean(change.skip_to);
    return wasSkipping && !this.isSkipping;
  }
}
