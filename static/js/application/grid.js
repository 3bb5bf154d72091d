// @ts-check
// The last resort of the far distance: cards in rows, callers first, with the lines in the gaps between them. Pure.
/** @import {Card, CardBox, Edge, Layout, Line} from './types.js' */
import { boundsOf } from './columns.js';
import { TITLE, cardSize } from './measure.js';

const GAP = { x: 22, y: 14 };

/** @type {(columns: Layout, unordered: Card[], width: number) => Layout} `columns` has the order and the lines. */
export function layOutGrid(columns, unordered, width) {
  const edges = columns.lines.map(({ edge }) => edge);
  const linked = new Set(edges.flatMap(({ source, target }) => [source, target]));
  const ranks = new Map(columns.cards.map(({ card, x }) => [card.id, linked.has(card.id) ? x : columns.width]));
  const cards = unordered.toSorted((one, other) => Number(ranks.get(one.id)) - Number(ranks.get(other.id)));
  const step = Math.max(...cards.map((card) => cardSize(card).width)) + GAP.x;
  const count = Math.max(1, Math.floor((width + GAP.x) / step));
  /** @type {CardBox[]} */
  const boxes = [];
  for (const [index, card] of cards.entries()) {
    const above = boxes.slice(0, index - (index % count));
    const y = Math.max(0, ...above.map((box) => box.y + box.height + GAP.y));
    boxes.push({ ...cardSize(card), card, x: (index % count) * step, y, width: step - GAP.x });
  }
  return { ...boundsOf(boxes), cards: boxes, lines: edges.map((edge) => lineOf(edge, boxes)), labels: [], frames: [] };
}

/** @type {(edge: Edge, boxes: CardBox[]) => Line} */
function lineOf(edge, boxes) {
  const [from, to] = [edge.source, edge.target].flatMap((id) => boxes.filter(({ card }) => card.id === id));
  const start = { x: from.x + from.width, y: from.y + TITLE / 2 };
  const end = { x: to.x, y: to.y + TITLE / 2 };
  const [left, right, y] = [start.x + GAP.x / 4, end.x - GAP.x / 2, to.y - GAP.y / 2];
  const detour = [
    { ...start, x: left },
    { x: left, y },
    { x: right, y },
    { ...end, x: right },
  ];
  return { edge, points: [start, ...(end.x - start.x === GAP.x ? [] : detour), end], mark: detour[3] };
}
