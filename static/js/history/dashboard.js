// @ts-check
// Opens History in place of the timeline, and keeps its cursor at the time that the diagram shows.
import { asked, keepAsked } from '../address.js';
import { listenEverywhere } from '../keys.js';
import './element.js';

/** @param {import('../past.js').Past} past */
export function bindHistory(past) {
  const element = /** @type {import('./element.js').HistoryElement} */ (document.getElementById('history'));
  /** @param {{range?: [number, number], asTable?: boolean}} options */
  const open = async ({ range, asTable = false } = {}) => {
    element.hidden = false;
    keepAsked('history', 'yes');
    document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'diagram', passive: true } }));
    const isLoaded = Boolean(element.view);
    const view = await element.mount();
    view.toolbar.table.checked = asTable;
    view.showCursor(past.at);
    view.plot.element.focus({ preventScroll: true });
    if (range || asTable || isLoaded) view.show(range ?? view.customRange);
  };
  const close = () => {
    element.hidden = true;
    keepAsked('history', null);
    document.getElementById('diagram')?.focus();
  };
  document.addEventListener('click', ({ target, detail }) => {
    const action = /** @type {Element} */ (target).closest('[data-history]')?.getAttribute('data-history');
    if (!action || detail > 1) return;
    if (action === 'close') close();
    else if (action === 'enlarge')
      /** @type {Element} */ (target).setAttribute('aria-pressed', String(element.classList.toggle('enlarged')));
    else open(action.startsWith('[') ? { range: JSON.parse(action) } : { asTable: action === 'table' });
  });
  listenEverywhere({ h: () => (element.hidden ? open() : close()) });
  document.addEventListener('history:seek', (event) => past.go(/** @type {CustomEvent} */ (event).detail));
  document.addEventListener('time:moved', () => element.view?.then((view) => view.showCursor(past.at)));
  if (asked('history') !== null) open({ asTable: asked('history') === 'table' });
}
