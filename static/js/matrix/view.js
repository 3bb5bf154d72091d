// @ts-check
// Shows an access matrix, keeps it current, and moves the selection with the keys of an ARIA grid.
import { chooseLevel } from '../top-bar/view-switch.js';
import { isMatrix, level } from '../level.js';
import { pauseAfter } from '../parts/detail.js';
import { trackView } from '../requested-views.js';
import { follow } from '../spotlight.js';
import { updateHtml } from '../update-dom.js';
import { clamp } from '../words.js';
import { fitMatrix } from './fit.js';
import { detailsOf, legendOf, tableOf, titleOf } from './table.js';
import { failureText, statusError } from '../server-error.js';

const TYPING_PAUSE = 200; // milliseconds
/** @type {Record<string, [number, number]>} */
const MOVES = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  PageUp: [-10, 0],
  PageDown: [10, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
};
/** @type {import('./table.js').Matrix} */
const EMPTY = { rows: [], columns: [], grid: [], cells: [], note: '' };

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

export class MatrixView {
  root = byId('matrix');
  table = byId('matrix-table');
  details = byId('matrix-details');
  form = /** @type {HTMLFormElement} */ (this.root.querySelector('form'));
  matrix = EMPTY;
  shown = '';
  timer = 0;
  requests = 0;
  tracked = trackView(isMatrix, () => this.schedule(0));
  selected = { row: '', column: '' }; // by title, because rows come and go

  /** @param {() => string | null} time The time in the past that the page shows, or null. */
  constructor(time) {
    this.time = time;
    for (const button of this.form.querySelectorAll('button'))
      button.addEventListener('click', () => chooseLevel(button.value));
    this.form.addEventListener('input', () => this.schedule(TYPING_PAUSE));
    this.table.addEventListener('focusin', (event) => this.select(/** @type {Element} */ (event.target).closest('td')));
    this.table.addEventListener('keydown', (event) => this.press(event));
    document.addEventListener('levelchange', () => this.open());
    this.table.addEventListener('scroll', () => follow());
    new ResizeObserver(() => requestAnimationFrame(() => this.fit())).observe(this.root);
    this.open();
  }

  open() {
    for (const button of this.form.querySelectorAll('button'))
      button.setAttribute('aria-pressed', String(button.value === level()));
    this.form.reset();
    this.shown = '';
    this.draw(EMPTY);
    this.schedule(0);
  }

  /**
   * Discards the response to any earlier request. Another level sends no requests.
   *
   * @param {number} pause
   */
  schedule(pause) {
    this.requests += 1;
    clearTimeout(this.timer);
    if (isMatrix()) this.timer = setTimeout(() => this.refresh(), pause);
  }

  async refresh() {
    const request = this.requests;
    const began = performance.now();
    const isNeeded = !this.shown || (!document.hidden && this.root.checkVisibility());
    const result = isNeeded ? await this.load().catch((error) => error) : this.shown;
    const text = typeof result === 'string' ? result : '';
    if (request !== this.requests) return;
    if (!text) byId('matrix-note').textContent = failureText(result);
    else if (text !== this.shown) this.draw(JSON.parse(text));
    this.shown = text;
    if (text && isNeeded) this.tracked.requestedAt = began;
    this.schedule(pauseAfter(performance.now() - began));
  }

  async load() {
    const query = new URLSearchParams({ name: level() });
    for (const [name, value] of new FormData(this.form)) query.set(name, String(value));
    const at = this.time();
    if (at !== null) query.set('at', at);
    const response = await fetch(`${this.root.dataset.address}?${query}`);
    if (!response.ok || response.redirected) throw statusError(response);
    return response.text();
  }

  /** @param {import('./table.js').Matrix} matrix */
  draw(matrix) {
    const hadFocus = this.table.contains(document.activeElement);
    this.matrix = matrix;
    byId('matrix-note').textContent = matrix.note;
    this.table.replaceChildren(...(matrix.rows.length ? [tableOf(matrix, level())] : []));
    this.details.hidden = !matrix.rows.length;
    const tabStop = this.showSelection();
    this.fit();
    if (hadFocus) tabStop?.focus({ preventScroll: true });
  }

  /** Fits the table into the pane, and moves the highlights with their cells. */
  fit() {
    fitMatrix(this.root, this.table);
    if (isMatrix()) follow();
  }

  /** The row and column of the selected cell. Each is -1 if the matrix lacks it. */
  position() {
    return [
      this.matrix.rows.map(titleOf).indexOf(this.selected.row),
      this.matrix.columns.map(titleOf).indexOf(this.selected.column),
    ];
  }

  /** @type {(row: number, column: number) => HTMLElement | undefined} */
  cellAt(row, column) {
    return this.table.querySelector('tbody')?.rows[row]?.querySelectorAll('td')[column];
  }

  /** @param {HTMLTableCellElement | null} cell */
  select(cell) {
    if (!cell) return;
    const { sectionRowIndex } = /** @type {HTMLTableRowElement} */ (cell.parentElement);
    this.selected = {
      row: titleOf(this.matrix.rows[sectionRowIndex]),
      column: titleOf(this.matrix.columns[cell.cellIndex - 1]),
    };
    this.showSelection();
  }

  /** Returns the table's only tab stop. */
  showSelection() {
    const [row, column] = this.position();
    const cell = this.cellAt(row, column);
    const previous = this.table.querySelector('td[tabindex="0"]');
    previous?.setAttribute('tabindex', '-1');
    previous?.removeAttribute('aria-selected');
    const tabStop = cell ?? this.cellAt(0, 0);
    tabStop?.setAttribute('tabindex', '0');
    cell?.setAttribute('aria-selected', 'true');
    const details = cell ? detailsOf(this.matrix, row, column) : legendOf(level());
    updateHtml(this.details, details.map((each) => each.outerHTML).join(''));
    return tabStop;
  }

  /** @param {KeyboardEvent} event */
  press(event) {
    const move = MOVES[event.key];
    if (event.altKey || event.metaKey || !(move || event.key === 'Enter')) return;
    event.preventDefault();
    event.stopPropagation();
    if (!move) {
      this.details.querySelector('button')?.focus();
      return;
    }
    const [row, column] = this.position();
    const { rows, columns } = this.matrix;
    const cell = this.cellAt(clamp(row + move[0], 0, rows.length - 1), clamp(column + move[1], 0, columns.length - 1));
    cell?.focus({ preventScroll: true });
    const corner = this.table.querySelector('th'); // the headings stay in place, and must not cover the cell
    this.table.style.scrollPadding = `${corner?.offsetHeight}px 0 0 ${corner?.offsetWidth}px`;
    cell?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }
}
