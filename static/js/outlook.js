// @ts-check
// The line above the diagram: what is wrong, the present state, and the next timer. core/web/dashboard/outlook.py writes the text.
// The page counts down by itself.
import { setText } from './dom.js';
import { CLOCK } from './events.gen.js';
import { report } from './incidents/report.js';
import { tr } from './language.js';
import { isHidden } from './model/hidden.js';
import { span } from './words.js';

const OPEN_QUESTION = 'article:is([data-kind="predict"], [data-hides-cause]):not([data-standing="passed"])';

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

/** @param {any} state the diagram's state */
export const hidesOutlook = (state) =>
  isHidden(state) ||
  'prediction' in document.body.dataset ||
  Boolean(document.getElementById('lab')?.querySelector(OPEN_QUESTION));

export class OutlookLine {
  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    this.text = /** @type {HTMLElement} */ (root.querySelector('.outlook-text'));
    this.why = /** @type {HTMLAnchorElement} */ (root.querySelector('#outlook-why'));
    this.skip = /** @type {HTMLButtonElement} */ (root.querySelector('#skip-ahead'));
    /** @type {Outlook} */
    this.outlook = {};
    this.drawn = '';
    this.isSkipping = false;
    new ResizeObserver(() => this.fit()).observe(this.text);
    // A `disabled` button would lose the keyboard's focus between two skips.
    root.addEventListener(
      'click',
      (event) => event.target === this.skip && !this.skip.dataset.to && event.stopPropagation(),
      true,
    );
  }

  /**
   * @param {any} state the diagram's state
   * @param {number} now its cluster time
   */
  tick(state, now) {
    if ('sequence' in document.body.dataset) return; // a lab shows a pass, and the line must keep its room
    const isSecret = hidesOutlook(state);
    this.outlook = (isSecret ? null : report()) ?? {};
    this.draw(now);
  }

  /** @param {number} now */
  draw(now) {
    const { subject, headline = '', detail = '', due, event, skip_to: skipTo, is_skipping: isSkipping } = this.outlook;
    const next = due ? tr('In {span}: {what}.', { span: span(due - now), what: event }) : (this.outlook.next ?? '');
    const signature = [subject, headline, detail, next, skipTo, isSkipping].join();
    if (signature === this.drawn) return;
    this.drawn = signature;
    for (const [name, text] of Object.entries({ headline, detail, next })) {
      setText(this.root.querySelector(`[data-field="${name}"]`), text);
    }
    this.text.setAttribute('title', [headline, detail, next].join(' ').trim());
    this.root.toggleAttribute('data-problem', Boolean(subject));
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
