// @ts-check
// The state of one History view: its histories, its period and the selected change.
/** @import {History, Range, Row, Selection} from './types.js' */
import { button, html, setText } from '../dom.js';
import { tr } from '../language.js';
import { describe, diffList, EFFECTS_MAX } from './details.js';
import { groupsOf, moved, rangeOf, relativesOf, zoomed } from './model.js';
import { Plot } from './plot.js';
import { loadDiff, loadHistories } from './source.js';
import { tables } from './table.js';
import { Toolbar } from './toolbar.js';

const REFRESH = 2000; // milliseconds, at least
const BACKOFF = 10; // a refresh waits this many times as long as the last one took
/** @type {Range} */
const EVERYTHING = [0, Infinity];

/** @param {HTMLElement} host */
export async function mountHistory(host) {
  const root = host.attachShadow({ mode: 'open' });
  const sheet = html('link', { rel: 'stylesheet', href: String(new URL('../../css/history.css', import.meta.url)) });
  await new Promise((resolve) => root.append(Object.assign(sheet, { onload: resolve, onerror: resolve })));
  return new HistoryView(host, root);
}

export class HistoryView {
  /** @type {History[]} */ histories = [];
  /** @type {Row[]} */ rows = [];
  /** @type {Range | null} */ customRange = null;
  /** @type {Selection | null} */ selection = null;
  /** @type {number | null} */ at = null;
  /** @type {Set<string>} */ unfolded = new Set();
  requests = 0;
  timer = 0;

  /**
   * @param {HTMLElement} host
   * @param {ShadowRoot} root
   */
  constructor(host, root) {
    this.host = host;
    /** @param {number} factor */
    const zoom = (factor) => this.show(zoomed(this.plot.range, this.at ?? this.plot.range[1], factor));
    /** @type {Toolbar} */
    this.toolbar = new Toolbar(
      { period: () => this.show(null), zoom, draw: () => this.draw() },
      'table' in host.dataset,
    );
    /** @type {Plot} */
    this.plot = new Plot(this.toolbar.owner, {
      seek: (at) => this.seek(at),
      select: (selection) => this.select(selection),
      move: (step) => this.select(moved(this.rows, this.plot.range, this.selection, step)),
      unfold: (title) => {
        this.unfolded.add(title);
        this.draw();
        this.plot.element.focus({ preventScroll: true });
      },
    });
    if ('compact' in host.dataset) this.plot.element.inert = true; // a prediction's times are not the cluster's
    this.status = html('p', { role: 'status' }, tr('Loading the history…'));
    this.details = html('div', { class: 'details', 'aria-live': 'polite', tabindex: '-1' });
    root.append(this.toolbar.element, this.status, html('div', { class: 'body' }, this.plot.element, this.details));
    root.addEventListener('keydown', (event) => this.press(/** @type {KeyboardEvent} */ (event)));
    let width = host.clientWidth;
    new ResizeObserver(() => {
      if (host.clientWidth && host.clientWidth !== width) requestAnimationFrame(() => this.draw());
      width = host.clientWidth;
    }).observe(host);
    this.load();
  }

  /**
   * The page's shortcuts cannot see into a shadow root, so they must not get the keys that its controls use.
   * @param {KeyboardEvent} event
   */
  press(event) {
    const closesDetails = event.key === 'Escape' && this.selection;
    if (closesDetails) this.select(null);
    const isOnControl = event.target !== this.plot.element && event.target !== this.plot.slider;
    if (closesDetails || isOnControl || /^(Arrow|Page)/.test(event.key)) event.stopPropagation();
  }

  /** @param {Range | null} range null for the period that the toolbar names */
  show(range) {
    this.customRange = range;
    return this.load();
  }

  /** @returns {Range | null} */
  get wanted() {
    const { period, incidents } = this.toolbar;
    const incident = incidents.find(({ at }) => String(at) === period.value);
    return this.customRange ?? (incident ? [incident.start, incident.end] : period.value === 'all' ? EVERYTHING : null);
  }

  async load() {
    const [request, began] = [++this.requests, performance.now()];
    const result = await loadHistories(this.host, this.wanted).catch((/** @type {Error} */ error) => error);
    if (request !== this.requests) return;
    if (result instanceof Error) this.status.textContent = result.message;
    else this.receive(result);
    if ('live' in this.host.dataset) this.refreshAfter(Math.max(REFRESH, BACKOFF * (performance.now() - began)));
  }

  /**
   * A refresh replaces the rows, so it waits while you read or use one.
   * @param {number} delay
   */
  refreshAfter(delay) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      const isInUse =
        this.selection ||
        this.toolbar.table.checked ||
        this.plot.content.matches(':focus-within') ||
        this.host.matches(':active');
      if (!isInUse && !document.hidden && this.host.clientWidth) this.load();
      else if (this.host.isConnected) this.refreshAfter(REFRESH);
    }, delay);
  }

  /** @param {History[]} histories */
  receive(histories) {
    const old = this.selection;
    const lane = old && histories[old.side].lanes.find(({ id }) => id === old.lane.id);
    const change = lane?.changes.find(({ at, revision }) => at === old?.change.at && revision === old.change.revision);
    this.histories = histories;
    this.selection = old && lane && change ? { side: old.side, lane, change } : null;
    this.toolbar.update(histories, this.host.dataset.period ?? '', Boolean(this.customRange));
    this.describeSelection();
    this.draw();
  }

  draw() {
    const { histories, toolbar, plot, selection, unfolded } = this;
    if (!histories.length) return;
    const trims = 'live' in this.host.dataset && !['all', 'zoomed'].includes(toolbar.period.value);
    const range = rangeOf(histories, this.wanted ?? EVERYTHING, trims);
    const relatives = selection ? relativesOf(histories, selection) : { causes: [], effects: [] };
    const pinned = new Set(
      selection
        ? [selection, ...relatives.causes, ...relatives.effects.slice(0, EFFECTS_MAX)].map(({ lane }) => lane)
        : [],
    );
    const options = { byNode: toolbar.grouping.value === 'node', filter: toolbar.filter.value.trim(), pinned };
    const groups = groupsOf(histories, range, {
      ...options,
      isUnfolded: (title) => toolbar.table.checked || unfolded.has(title),
    });
    this.rows = groups.flatMap((group) => group.rows);
    const count = histories.reduce((sum, { omitted }) => sum + omitted, 0);
    const notice = count ? tr('Changed objects that are not shown: {count}. Choose a shorter period.', { count }) : '';
    setText(
      this.status,
      groups.length
        ? notice
        : options.filter
          ? tr('No lane matches the filter.')
          : tr('Nothing changed in this period.'),
    );
    if (toolbar.table.checked)
      plot.reset(range, tables(histories, this.rows, range, toolbar.owner.value, this.select.bind(this)));
    else plot.draw(histories, groups, range, toolbar.owner.value);
    plot.showSelection(selection, relatives);
    plot.showCursor(this.at);
  }

  /** @param {Selection | null} selection */
  select(selection) {
    if (this.details.matches(':focus-within')) this.plot.element.focus({ preventScroll: true });
    this.selection = selection;
    this.describeSelection();
    if (!this.toolbar.table.checked) this.draw();
    if (!selection) return;
    this.plot.rows.get(selection.lane)?.scrollIntoView({ block: 'nearest' });
    this.seek(selection.change.at);
  }

  async describeSelection() {
    const { selection, histories, details } = this;
    if (!selection) return details.replaceChildren();
    const close = button('✕', () => this.select(null), { class: 'close', 'aria-label': tr('Close') });
    details.replaceChildren(close, ...describe(selection, relativesOf(histories, selection), this.select.bind(this)));
    if (document.getElementById('inspector'))
      details.append(html('a', { href: `#${encodeURI(selection.lane.subject)}` }, tr('Open in the inspector')));
    const diff = await loadDiff(this.host, histories, selection).then(diffList, (error) =>
      html('p', {}, error.message),
    );
    if (selection === this.selection) details.append(diff);
  }

  /** @param {number} at */
  seek(at) {
    this.showCursor(at);
    this.host.dispatchEvent(new CustomEvent('history:seek', { bubbles: true, detail: at }));
  }

  /** @param {number | null} at null for the present, which also ends the selection */
  showCursor(at) {
    this.at = at;
    if (at === null && this.selection) this.select(null);
    this.plot.showCursor(at);
  }
}
