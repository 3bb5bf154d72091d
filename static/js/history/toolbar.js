// @ts-check
// The controls of the History view. They keep their elements between updates, so an open menu stays open.
/** @import {History, Incident} from './types.js' */
import { button, html } from '../dom.js';
import { tr } from '../language.js';
import { timeText } from './markup.js';

/** @type {(select: HTMLSelectElement, options: string[][]) => void} */
function setOptions(select, options) {
  if (select.dataset.options === JSON.stringify(options)) return;
  const { value } = select;
  select.dataset.options = JSON.stringify(options);
  select.replaceChildren(...options.map(([key, text]) => new Option(text, key, false, key === value)));
}

export class Toolbar {
  /**
   * @param {{period: () => void, zoom: (factor: number) => void, draw: () => void}} on
   * @param {boolean} isTable
   */
  constructor(on, isTable) {
    /** @type {Incident[]} */
    this.incidents = [];
    this.period = html('select', { 'aria-label': tr('Period'), class: 'period' });
    this.owner = html('select', { 'aria-label': tr('Service or workload in the charts') });
    this.grouping = html(
      'select',
      { 'aria-label': tr('Group the lanes') },
      new Option(tr('By owner'), 'owner'),
      new Option(tr('By node'), 'node'),
    );
    this.filter = html('input', {
      type: 'search',
      'aria-label': tr('Filter the lanes'),
      placeholder: tr('Filter the lanes'),
    });
    this.table = Object.assign(html('input', { type: 'checkbox' }), { checked: isTable });
    this.period.addEventListener('change', on.period);
    this.owner.addEventListener('input', () => (this.owner.dataset.chosen = 'true'));
    for (const control of [this.owner, this.grouping, this.filter, this.table])
      control.addEventListener('input', on.draw);
    this.element = html(
      'div',
      { class: 'toolbar' },
      this.period,
      button('−', () => on.zoom(3), { 'aria-label': tr('Show a longer period') }),
      button('+', () => on.zoom(1 / 3), { 'aria-label': tr('Show a shorter period') }),
      this.grouping,
      this.filter,
      html('label', {}, this.table, tr('Table')),
      html('slot'),
    );
  }

  /**
   * @param {History[]} histories
   * @param {string} defaultTitle of the period that shows first
   * @param {boolean} isZoomed
   */
  update(histories, defaultTitle, isZoomed) {
    const byTime = new Map(histories.flatMap(({ incidents }) => incidents.map((incident) => [incident.at, incident])));
    this.incidents = [...byTime.values()].sort((a, b) => b.at - a.at);
    setOptions(this.period, [
      ...(defaultTitle ? [['', defaultTitle]] : []),
      ['all', tr('Whole history')],
      ...this.incidents.map(({ at, text }) => [String(at), `${timeText(at)} ${text}`]),
      ...(isZoomed ? [['zoomed', tr('Custom period')]] : []),
    ]);
    if (isZoomed) this.period.value = 'zoomed';
    const owners = [...new Set(histories.flatMap(({ charts }) => charts.map(({ owner }) => owner)))].filter(Boolean);
    setOptions(
      this.owner,
      owners.toSorted().map((owner) => [owner, owner]),
    );
    if (!this.owner.dataset.chosen) this.owner.value = owners[0];
    this.owner.hidden = !owners.length;
  }
}
