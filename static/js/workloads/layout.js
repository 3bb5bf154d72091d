// @ts-check
// Places the rows in the controller manager's card. The card has a fixed number of cells, and the other rows fold. Pure.
/** @import {Box, State, View} from '../layout/types.js' */
/** @import {Row} from './rows.js' */
import { box } from '../layout/rhythm.js';
import { RANKS, workloadRows } from './rows.js';

/** @typedef {ReturnType<typeof layoutWorkloadRows>} RowsPlan */

const CELL = 370; // the least width of a cell beside another one
const INSET = 3;

/** @type {(area: Box, pitch: number) => Box[]} */
function cellsIn({ x, y, w, h }, pitch) {
  const columns = Math.max(1, Math.floor(w / CELL));
  const lines = Math.max(1, Math.floor(h / pitch));
  const wide = (w - INSET) / columns;
  return Array.from({ length: columns * lines }, (_, index) =>
    box(x + INSET + Math.floor(index / lines) * wide, y + (index % lines) * pitch, wide - INSET, pitch),
  );
}

/**
 * Moves the `count` rows to the front that are pinned or have the highest ranks. They keep their order.
 * @type {(rows: Row[], count: number, isPinned: (subject: string) => boolean) => Row[]}
 */
function mostNeededFirst(rows, count, isPinned) {
  const need = (/** @type {Row} */ { workload, subject, rank }) =>
    workload && isPinned(subject) ? RANKS.held + 1 : rank;
  const first = new Set(rows.toSorted((a, b) => need(b) - need(a)).slice(0, count));
  return [...rows.filter((row) => first.has(row)), ...rows.filter((row) => !first.has(row))];
}

/**
 * Returns the rows with their cells, and the folded ones. While `heldRows` is set, each row keeps its place, a row that
 * is gone leaves its place empty, and new rows come last.
 *
 * @param {State} state
 * @param {Box} area
 * @param {number} pitch
 * @param {Pick<View, 'isPinned' | 'heldRows'>} view
 */
export function layoutWorkloadRows(state, area, pitch, { isPinned = () => false, heldRows }) {
  const cells = cellsIn(area, pitch);
  const rows = mostNeededFirst(workloadRows(state, isPinned), cells.length, isPinned);
  const byId = new Map(rows.map((row) => [row.id, row]));
  const order = [...new Set([...(heldRows?.order ?? []), ...byId.keys()])];
  const pages = Math.max(1, Math.ceil(order.length / cells.length));
  const start = ((heldRows?.page ?? 0) % pages) * cells.length;
  const page = order.slice(start, start + cells.length);
  /** @type {(Row & Box & { isChild: boolean })[]} */
  const shown = [];
  for (const [index, id] of page.entries()) {
    const [row, cell, above] = [byId.get(id), cells[index], shown.at(-1)];
    if (!row) continue;
    const family = above?.isChild ? above.parent : above?.id;
    const isChild = Boolean(row.parent) && family === row.parent && above?.x === cell.x;
    shown.push({ ...row, ...cell, isChild });
  }
  return { area, order, shown, folded: rows.filter(({ id }) => !page.includes(id)) };
}
