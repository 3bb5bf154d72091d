// @ts-check
// The scrolling area of the History view: one axis and one cursor for the markers, charts and lanes.
/** @import {Group, History, Lane, Range, Selection} from './types.js' */
import { button, html, svg } from '../dom.js';
import { tr, trn } from '../language.js';
import { chartRows } from './charts.js';
import { arrows, axisLabels, laneRow, markerRows } from './lanes.js';
import { percentOf, timeText } from './markup.js';
import { changeNear, isWithin } from './model.js';

const CLICK_TOLERANCE = 6; // pixels
/** @type {Record<string, number[]>} */
const ARROW_KEYS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

export class Plot {
  /** @type {Range} */ range = [0, 1];
  /** @type {Map<Lane, HTMLElement>} */ rows = new Map();
  /** @type {ReturnType<typeof chartRows>} */ charts = [];

  /**
   * @param {HTMLElement} corner the control beside the axis
   * @param {{seek: (at: number) => void, select: (selection: Selection) => void, move: (step: number[]) => void, unfold: (title: string) => void}} on
   */
  constructor(corner, on) {
    this.on = on;
    this.slider = html('input', { type: 'range', step: 'any', 'aria-label': tr('Time shown') });
    this.ticks = html('div', { 'aria-hidden': 'true' });
    this.axis = html('div', { class: 'track' }, this.ticks, this.slider);
    this.markers = html('div');
    this.content = html('div');
    this.cursor = html('div', { class: 'cursor' });
    this.overlay = svg('svg', { class: 'arrows', 'aria-hidden': 'true' });
    const head = html(
      'div',
      { class: 'head' },
      html('div', { class: 'row axis' }, html('div', { class: 'label' }, corner), this.axis),
      this.markers,
    );
    const attributes = {
      class: 'plot',
      tabindex: '0',
      role: 'group',
      'aria-label': tr('History. Use the arrow keys to select a change.'),
    };
    this.element = html(
      'div',
      attributes,
      head,
      html('div', { class: 'rows' }, this.cursor, this.content, this.overlay),
    );
    this.slider.addEventListener('input', () => on.seek(this.slider.valueAsNumber));
    this.element.addEventListener('click', (event) => {
      const target = /** @type {HTMLElement} */ (event.target);
      if (target.dataset.at) on.seek(Number(target.dataset.at));
      else if (target.closest('.chart .track')) on.seek(this.timeAt(event));
    });
    this.element.addEventListener('keydown', (event) => {
      if (event.target !== this.element || !ARROW_KEYS[event.key] || !this.rows.size) return;
      event.preventDefault();
      on.move(ARROW_KEYS[event.key]);
    });
  }

  /** @param {MouseEvent} event */
  timeAt({ clientX }) {
    const { left, width } = this.axis.getBoundingClientRect();
    return this.range[0] + ((clientX - left) / width) * (this.range[1] - this.range[0]);
  }

  /**
   * Show an axis with `content` below it.
   * @type {(range: Range, content: (Node | string)[]) => void}
   */
  reset(range, content) {
    Object.assign(this, { range, rows: new Map(), charts: [] });
    Object.assign(this.slider, { min: range[0], max: range[1] });
    this.content.replaceChildren(...content);
    this.ticks.replaceChildren(...axisLabels(range, this.axis.clientWidth || 1));
    this.markers.replaceChildren();
  }

  /** @type {(histories: History[], groups: Group[], range: Range, owner: string) => void} */
  draw(histories, groups, range, owner) {
    const { scrollTop } = this.element;
    this.reset(range, []);
    const width = this.axis.clientWidth || 1;
    const tolerance = (CLICK_TOLERANCE * (range[1] - range[0])) / width;
    this.markers.append(...markerRows(histories, range, width));
    this.charts = chartRows(histories, range, owner);
    this.content.append(...this.charts.map(({ row }) => row));
    for (const { title, rows, folded } of groups) {
      this.content.append(html('div', { class: 'group' }, title));
      for (const row of rows) {
        const element = this.content.appendChild(laneRow(histories, row, range, width));
        // The first click can open the details and narrow the axis, so the second of a double click would hit another time.
        element.onclick = (event) =>
          event.detail > 1 || this.on.select({ ...row, change: changeNear(row.lane, this.timeAt(event), tolerance) });
        this.rows.set(row.lane, element);
      }
      if (folded)
        this.content.append(
          button(trn('Show {count} more lane', 'Show {count} more lanes', folded), () => this.on.unfold(title)),
        );
    }
    if (scrollTop) this.element.scrollTop = scrollTop;
  }

  /** @type {(selection: Selection | null, relatives: {causes: Selection[], effects: Selection[]}) => void} */
  showSelection(selection, relatives) {
    this.overlay.replaceChildren(...(selection ? arrows(selection, relatives, this.rows, this.range) : []));
    if (selection) this.rows.get(selection.lane)?.classList.add('selected');
  }

  /** @param {number | null} at null for the present */
  showCursor(at) {
    this.slider.value = String(at ?? this.range[1]);
    this.slider.setAttribute('aria-valuetext', timeText(at ?? this.range[1]));
    this.cursor.hidden = at === null || !isWithin(at, this.range) || !this.rows.size;
    this.cursor.style.setProperty('--at', String(percentOf(at ?? 0, this.range) / 100));
    for (const { showValue } of this.charts) showValue(at);
  }
}
