// @ts-check
// Describes the selected change: its actor, its cause, its effects and its diff.
/** @import {Diff, Selection} from './types.js' */
import { button, html } from '../dom.js';
import { tr } from '../language.js';
import { timeText } from './markup.js';

export const EFFECTS_MAX = 20;

/** @type {(selection: Selection, relatives: {causes: Selection[], effects: Selection[]}, select: (other: Selection) => void) => (Node | string)[]} */
export function describe({ lane, change }, { causes, effects }, select) {
  /** @type {(title: string, others: Selection[]) => HTMLElement[]} */
  const list = (title, others) => {
    const links = others
      .slice(0, EFFECTS_MAX)
      .map((other) => button(`${other.lane.kind} ${other.lane.name}: ${other.change.state}`, () => select(other)));
    return others.length
      ? [html('p', { class: 'caption' }, title), html('ul', {}, ...links.map((link) => html('li', {}, link)))]
      : [];
  };
  const before =
    lane.changes[lane.changes.indexOf(change) - 1]?.state ?? (change.revision ? tr('created') : change.state);
  const time = change.is_initial ? tr('At the start of this period') : timeText(change.at, 2);
  return [
    html('p', {}, html('strong', {}, `${lane.kind} ${lane.name}`)),
    html('p', {}, `${time} · `, before === change.state ? before : `${before} → ${change.state}`),
    change.actor && html('p', {}, `${tr('Changed by')} `, html('code', {}, change.actor)),
    ...list(tr('Caused by'), causes),
    ...list(tr('Direct effects: {count}', { count: effects.length }), effects),
  ];
}

/** @type {(diff: Diff) => HTMLElement} */
export function diffList(diff) {
  const fields = diff.flatMap(([path, before, after]) => [
    html('dt', {}, ...path.split(/(?=[.[])/).flatMap((step) => [step, html('wbr')])),
    html(
      'dd',
      {},
      before === null ? '' : html('del', {}, `− ${before}`),
      after === null ? '' : html('ins', {}, `+ ${after}`),
    ),
  ]);
  return html('dl', { lang: 'en' }, ...fields);
}
