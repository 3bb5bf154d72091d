// @ts-check
// The text view of a history: its markers and changes in order, and a summary of each chart.
/** @import {History, Range, Row, Selection} from './types.js' */
import { button, html } from '../dom.js';
import { tr } from '../language.js';
import { METRICS, seriesOf } from './charts.js';
import { timeText } from './markup.js';
import { changesIn, isWithin, stateAt } from './model.js';

const LINES_MAX = 1000;

/** @type {(titles: string[], lines: (Node | string)[][]) => HTMLElement} */
function table(titles, lines) {
  const head = html('tr', {}, ...titles.map((title) => html('th', { scope: 'col' }, title)));
  return html('table', {}, head, ...lines.map((cells) => html('tr', {}, ...cells.map((cell) => html('td', {}, cell)))));
}

/** @type {(histories: History[], rows: Row[], range: Range, owner: string, select: (selection: Selection) => void) => (Node | string)[]} */
export function tables(histories, rows, range, owner, select) {
  /** @type {(side: number, text: string) => string} */
  const named = (side, text) => (histories.length > 1 ? `${histories[side].name}: ${text}` : text);
  const charts = seriesOf(histories, range, owner).map(({ metric, side, points }) => {
    const worst = points.reduce((most, point) => ((point[3] - most[3] || point[2] - most[2]) > 0 ? point : most));
    const values = [points[0], worst, points[points.length - 1]].map(
      ([at, , value, failing]) => `${METRICS[metric].text(value, failing)} (${timeText(at)})`,
    );
    return [named(side, METRICS[metric].title), ...values];
  });
  const markers = histories.flatMap((history, side) =>
    history.markers
      .filter(({ at }) => isWithin(at, range))
      .map(({ at, text }) => ({ at, order: 0, cells: () => ['', html('strong', {}, named(side, text)), ''] })),
  );
  const changes = rows.flatMap(({ side, lane }) => {
    const initial = stateAt(lane, range[0]);
    return [...new Set([...(initial?.tone ? [initial] : []), ...changesIn(lane, range)])].map((change) => ({
      at: Math.max(range[0], change.at),
      order: change.revision,
      cells: () => [
        button(named(side, `${lane.kind} ${lane.name}`), () => select({ side, lane, change })),
        change.state,
        change.actor,
      ],
    }));
  });
  const all = [...markers, ...changes].sort((a, b) => a.at - b.at || a.order - b.order);
  const lines = all.slice(0, LINES_MAX).map(({ at, cells }) => [timeText(at, 2), ...cells()]);
  return [
    charts.length ? table([tr('Chart'), tr('First value'), tr('Worst value'), tr('Last value')], charts) : '',
    table([tr('Time'), tr('Object'), tr('State'), tr('Changed by')], lines),
    all.length > LINES_MAX
      ? html('p', {}, tr('The table ends after {count} rows. Zoom in or use the filter.', { count: LINES_MAX }))
      : '',
  ];
}
