// @ts-check
// The incident pane, and the two buttons that switch between it and the event log. The server renders its content.
import { setText } from '../dom.js';
import { tr } from '../language.js';
import { updateHtml } from '../update-dom.js';
import { report } from './report.js';

const STORAGE_KEY = `fixes:${location.pathname}`;

/** @returns {Record<string, string>} The HTML of this tab's results before a reload, by the id of their output. */
function storedResults() {
  try {
    return JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '{}');
  } catch {
    return {};
  }
}

/** @param {Record<string, string>} results */
function storeResults(results) {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(results));
  } catch {
    // The browser forbids storage, so a reload loses the results.
  }
}

export class IncidentPane {
  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    this.list = /** @type {HTMLElement} */ (root.querySelector('#incident-list'));
    this.tabs = /** @type {HTMLElement[]} */ ([...root.querySelectorAll('button[data-tab]')]);
    this.html = '';
    this.count = 0;
    /** @type {Map<string, Element>} The results of searches. They outlast a look at the past or a gap in the symptoms. */
    this.results = new Map();
    // A new visit starts with the event log, unless an incident still lasts.
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
    if (navigation?.type === 'navigate' && !root.closest('.recording')) this.select(this.tabs[1]);
    if (navigation?.type === 'navigate') storeResults({}); // the user, the language or the cluster may have changed
    document.addEventListener('htmx:finally:request', (event) => {
      const { target, response, text } = /** @type {CustomEvent} */ (event).detail.ctx;
      if (!(target instanceof HTMLOutputElement && root.contains(target))) return;
      if (response?.status === 200) storeResults({ ...storedResults(), [target.id]: text });
      this.reveal(target);
    });
    for (const tab of this.tabs) {
      tab.addEventListener('click', () => {
        this.select(tab);
        this.focusButton();
      });
    }
  }

  /** @param {HTMLElement} result */
  reveal(result) {
    if (document.activeElement === document.body) result.focus({ preventScroll: true });
    (result.querySelector('.incident-actions') ?? result).scrollIntoView({ block: 'nearest' });
  }

  restoreResults() {
    for (const output of this.list.querySelectorAll('.incident > output')) {
      if (!this.results.has(output.id)) output.innerHTML = storedResults()[output.id] ?? '';
      const known = this.results.get(output.id) ?? output;
      if (known !== output) output.replaceWith(known);
      this.results.set(output.id, known);
    }
  }

  /** Only the button of the other list is visible. */
  focusButton() {
    this.tabs.find((tab) => tab.ariaPressed === 'false')?.focus();
  }

  /** @param {HTMLElement} selected */
  select(selected) {
    this.root.dataset.tab = selected.dataset.tab;
    for (const tab of this.tabs) tab.setAttribute('aria-pressed', String(tab === selected));
  }

  /** @param {boolean} isSecret whether an exercise hides what happens next */
  draw(isSecret) {
    const { pane = '', incidents: all = 0, explained: incidents = all } = (isSecret ? null : report()) ?? {};
    this.root.toggleAttribute('data-pending', !report());
    if (pane === this.html) return;
    const isInLog = document.activeElement?.closest('#story');
    if (isInLog || (incidents && !this.count)) this.select(this.tabs[isInLog ? 1 : 0]);
    this.count = incidents;
    const hadFocus = this.root.contains(document.activeElement);
    this.html = pane;
    this.root.hidden = !pane;
    setText(this.tabs[0], incidents ? tr('Incidents · {count}', { count: incidents }) : tr('Impact report'));
    updateHtml(this.list, pane);
    this.restoreResults();
    if (hadFocus && !pane) this.root.parentElement?.focus();
    else if (hadFocus && !this.root.contains(document.activeElement)) this.focusButton();
    Reflect.get(window, 'htmx')?.process(this.list);
  }
}
