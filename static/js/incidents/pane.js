// @ts-check
// The incident pane, and the two buttons that switch between it and the event log. The server renders its content.
import { setText } from '../dom.js';
import { tr } from '../language.js';
import { updateHtml } from '../update-dom.js';
import { report } from './report.js';
import { restoreSearches } from './searches.js';

export class IncidentPane {
  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    this.list = /** @type {HTMLElement} */ (root.querySelector('#incident-list'));
    this.tabs = /** @type {HTMLElement[]} */ ([...root.querySelectorAll('button[data-tab]')]);
    this.html = '';
    this.count = 0;
    // A new visit starts with the event log, unless an incident still lasts.
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
    if (navigation?.type === 'navigate' && !root.closest('.recording')) this.select(this.tabs[1]);
    for (const tab of this.tabs) {
      tab.addEventListener('click', () => {
        this.select(tab);
        this.focusButton();
      });
    }
  }

  /**
   * Makes a link open the pane. It keeps its own target where the page has no pane, as in presentation mode.
   * @param {HTMLElement} link
   * @param {{subject: string, panel: HTMLElement, close: (place: HTMLElement) => unknown}} inspector
   */
  openWith(link, inspector) {
    link.addEventListener('click', (event) => {
      const title = /** @type {HTMLElement | null} */ (this.list.querySelector('.incident:not(.ended) h3 a'));
      if (!title) return;
      if (inspector.subject) inspector.close(inspector.panel);
      this.select(this.tabs[0]);
      document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'inspector', temporary: true } }));
      if (!title.checkVisibility()) return;
      event.preventDefault();
      title.focus();
    });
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
    restoreSearches();
    if (hadFocus && !pane) this.root.parentElement?.focus();
    else if (hadFocus && !this.root.contains(document.activeElement)) this.focusButton();
    Reflect.get(window, 'htmx')?.process(this.list);
  }
}
