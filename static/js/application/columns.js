// @ts-check
// Lays out connected cards. dagre gives each a column and an order. It knows nothing of rows, so this module aligns them.
// A line has a slot in each column that it passes, and bends only between columns, so it crosses no card or label. Pure.
/** @import {Grid} from './components.js' */
/** @import {Box, Card, Edge, Graph, Layout, Line, Point} from './types.js' */
import { Graph as DagreGraph, layout } from '../../vendor/dagre.js';
import { width as textWidth } from '../draw/letters.js';
import { compareNames, componentsOf, groupBy, sharedGrid, spansGroups } from './components.js';
import { FRAME, cardSize, portOffset, wrap } from './measure.js';

/**
 * @typedef {Box & {column: number, group: string, links: [Port, Port][], card?: Card, lines?: string[]}} Slot
 * @typedef {{slot: Slot, offset: number}} Port
 * @typedef {{edge: Edge, ports: Port[]}} Route
 */

const GAP = { cards: 16, workloads: 10, lines: 5, columns: 44, label: 14, steep: 36, tight: 22, empty: 64 };
const [LABEL_MAX, LOOP, SWEEPS, CELL] = [150, 16, 8, 100];
const CALL_LABEL = 64; // has room for the share of failures, so that a failure moves nothing

const GRIDS_MAX = 200;
/** @type {Map<string, Grid>} dagre is slow, and most documents differ from the last one only in their text. */
const grids = new Map();

/** @type {(graph: Graph) => Grid} */
function gridOf(graph) {
  const key = JSON.stringify([
    graph.cards.map(({ id }) => id),
    ...new Set(graph.edges.map((edge) => `${edge.source}\n${edge.target}`)),
  ]);
  const grid = grids.get(key) ?? computeGrid(graph);
  if (grids.size > GRIDS_MAX) grids.clear();
  grids.set(key, grid);
  return grid;
}

/** @type {(graph: Graph) => Grid} */
function computeGrid({ cards, edges }) {
  if (cards.length === 1) return new Map([[cards[0].id, { x: 0, y: 0 }]]);
  /** @type {any} */
  const graph = new DagreGraph().setGraph({ rankdir: 'LR', ranksep: CELL });
  const names = new Map(cards.map(({ id }, index) => [id, `card${index}`]));
  for (const name of names.values()) graph.setNode(name, { width: CELL, height: CELL });
  for (const { source, target } of edges)
    if (source !== target) graph.setEdge(names.get(source), names.get(target), {});
  layout(graph);
  const nodes = cards.map(({ id }) => graph.node(names.get(id)));
  const ranks = ascending(nodes.map(({ x }) => x));
  const sign = isReversed(nodes.map((node, index) => ({ ...node, name: cards[index].name }))) ? -1 : 1;
  return new Map(nodes.map(({ x, y }, index) => [cards[index].id, { x: 2 * ranks.indexOf(x), y: sign * y }]));
}

/**
 * Returns whether the names in the columns mostly descend. The mirror image of a layout has as few crossings.
 * @type {(nodes: (Point & {name: string})[]) => boolean}
 */
function isReversed(nodes) {
  const columns = groupBy(nodes, ({ x }) => x).map((column) => column.sort((one, other) => one.y - other.y));
  const steps = columns.flatMap((column) =>
    column.slice(1).map(({ name }, index) => compareNames(name, column[index].name)),
  );
  return mean(steps) < 0;
}

/** @type {(numbers: number[]) => number[]} */
const ascending = (numbers) => [...new Set(numbers)].sort((one, other) => one - other);

/** @type {(numbers: number[]) => number} */
const mean = (numbers) => numbers.reduce((sum, each) => sum + each, 0) / numbers.length;

/** @type {(port: Port) => number} */
const yOf = ({ slot, offset }) => slot.y + offset;

/** @type {(boxes: Box[]) => Box} */
export function boundsOf(boxes) {
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))];
  const width = Math.max(...boxes.map((box) => box.x + box.width)) - x;
  return { x, y, width, height: Math.max(...boxes.map((box) => box.y + box.height)) - y };
}

/** @type {(boxes: Box[]) => Box} */
export function frameAround(boxes) {
  const { x, y, width, height } = boundsOf(boxes);
  const { top, side } = FRAME;
  return { x: x - side, y: y - top, width: width + 2 * side, height: height + top + side };
}

/**
 * Lines or shared groups must connect the cards.
 * @type {(graph: Graph) => Layout & Point}
 */
export function layOutConnected({ cards, edges, groups, splitsFrames }) {
  const components = componentsOf({ cards, edges, groups });
  components.sort((one, other) => Number(spansGroups(other)) - Number(spansGroups(one)));
  const grid = sharedGrid(components, gridOf);
  const titles = new Map(groups.map(({ id, label }) => [id, label]));
  const cardSlots = cards.map((card) => {
    const { x: column, y } = /** @type {Point} */ (grid.get(card.id));
    const size = cardSize(card);
    const width = Math.max(size.width, textWidth(titles.get(card.group) ?? '', 'strong'));
    return { ...size, width, x: 0, y, column, card, group: titles.has(card.group) ? card.group : '', links: [] };
  });
  if (splitsFrames) splitGroups(cardSlots, titles);
  const routes = routesOf(edges, cardSlots);
  const slots = [...new Set([...cardSlots, ...routes.flatMap(({ ports }) => ports.map(({ slot }) => slot))])];
  slots.sort((one, other) => one.column - other.column || one.y - other.y);
  const parts = components.map((component) => slotsOf(component, slots, routes));
  for (const part of parts) placeVertically(part);
  if (parts.length > 1) stack(parts, slots);
  placeHorizontally(slots);
  const lines = routes.map(lineOf);
  const boxOf = (/** @type {Box} */ { x, y, width, height }) => ({ x, y, width, height });
  const labels = routes.flatMap(({ edge: { state }, ports }) =>
    ports.flatMap(({ slot }) => (slot.lines?.length ? [{ ...boxOf(slot), lines: slot.lines, state }] : [])),
  );
  const framed = groupBy(slots, ({ group }) => group).filter(([{ group }]) => group);
  const frames = framed.map((members) => ({ ...frameAround(members), label: titles.get(members[0].group) ?? '' }));
  const bounds = boundsOf([...slots, ...frames, ...lines.map(({ mark }) => ({ ...mark, width: 0, height: 0 }))]);
  return { ...bounds, cards: cardSlots.map((slot) => ({ ...boxOf(slot), card: slot.card })), lines, labels, frames };
}

/** @type {(component: Graph, slots: Slot[], routes: Route[]) => Slot[]} Those of its cards and of its lines. */
function slotsOf({ cards, edges }, slots, routes) {
  const passed = new Set(
    routes.flatMap(({ edge, ports }) => (edges.includes(edge) ? ports : [])).map(({ slot }) => slot),
  );
  return slots.filter((slot) => passed.has(slot) || (slot.card && cards.includes(slot.card)));
}

/**
 * Moves the slots of each component below those of earlier ones in the same group and column, and the groups apart.
 * @type {(parts: Slot[][], slots: Slot[]) => void}
 */
function stack(parts, slots) {
  /** @type {Slot[]} */
  const placed = [];
  for (const part of parts) {
    for (const block of blocksOf(part)) {
      const isSameFrame = (/** @type {Slot} */ { group }) => group === block[0].group;
      const [first, last] = [block[0].column, block[block.length - 1].column];
      const above = placed.filter((slot) => isSameFrame(slot) && slot.column >= first && slot.column <= last);
      const beside = placed.filter((slot) => slot.group && isSameFrame(slot));
      const top = boundsOf(block).y;
      const free = Math.max(...above.map(({ y, height }) => y + height + GAP.cards));
      const y = above.length ? free : beside.length ? boundsOf(beside).y : top;
      for (const slot of block) slot.y += y - top;
    }
    placed.push(...part);
  }
  separate(blocksOf(slots));
}

/** @type {(slots: Slot[]) => Slot[][]} The slots that move together: those of a frame, and the others of a column. */
const blocksOf = (slots) => groupBy(slots, ({ column, group }) => group || column);

/**
 * Starts another frame for a group after each column that has none of its cards, so that a chain through several groups stays level.
 * @type {(cardSlots: Slot[], titles: Map<string, string>) => void}
 */
function splitGroups(cardSlots, titles) {
  for (const [group, title] of [...titles]) {
    const members = cardSlots.filter((slot) => slot.group === group);
    const columns = ascending(members.map(({ column }) => column));
    for (const slot of members) {
      const skipped = slot.column - 2 * columns.indexOf(slot.column);
      slot.group = `${group}\n${skipped}`;
      titles.set(slot.group, title);
    }
  }
}

/**
 * Returns the ports of each edge from left to right, and links the neighbors among them.
 * @type {(edges: Edge[], cardSlots: (Slot & {card: Card})[]) => Route[]}
 */
function routesOf(edges, cardSlots) {
  /** @type {(id: string, row: string) => Port} */
  const portOf = (id, row) => {
    const [slot] = cardSlots.filter(({ card }) => card.id === id);
    return { slot, offset: portOffset(slot.card, row) };
  };
  const spans = edges.map((edge) => {
    const [from, to] = [portOf(edge.source, edge.source_row), portOf(edge.target, edge.target_row)];
    if (from.slot.column > to.slot.column) return { edge, from: to, to: from, label: `← ${edge.label}` };
    return { edge, from, to, label: from.slot === to.slot ? '' : edge.label };
  });
  const labelColumns = spans.filter(({ label }) => label).map(({ to }) => to.slot.column - 1);
  const columns = ascending([...cardSlots.map(({ column }) => column), ...labelColumns]);
  return spans.map(({ edge, from, to, label }) => {
    const passed = columns.filter((column) => column > from.slot.column && column < to.slot.column);
    const between = passed.map((column) => {
      const text = wrap(column === to.slot.column - 1 ? label : '', LABEL_MAX);
      if (text.width && typeof edge.rate === 'number') text.width = Math.max(text.width, CALL_LABEL);
      const surrounds = (/** @type {string} */ group) =>
        [-1, 1].every((side) => cardSlots.some((slot) => slot.group === group && side * (slot.column - column) >= 0));
      const group = [from.slot.group, to.slot.group].filter(Boolean).find(surrounds) ?? '';
      const slot = { ...text, x: 0, y: mean([yOf(from), yOf(to)]), column, group, links: [] };
      return { slot, offset: text.height + (text.height && edge.rate ? 5 : 2) };
    });
    /** @type {Port[]} */
    const ports = [from, ...between, to];
    for (let index = 1; index < ports.length && from.slot !== to.slot; index += 1) {
      const [left, right] = ports.slice(index - 1);
      left.slot.links.push([left, right]);
      right.slot.links.push([right, left]);
    }
    return { edge, ports };
  });
}

/**
 * Sweeps to the left and to the right in turn, and moves each slot to where its lines to the previous column are level.
 * @type {(slots: Slot[]) => void}
 */
function placeVertically(slots) {
  const columns = groupBy(slots, ({ column, group }) => `${column}/${group}`);
  const blocks = blocksOf(slots);
  for (let sweep = 0; sweep < SWEEPS; sweep += 1) {
    const direction = sweep % 2 ? -1 : 1;
    for (const column of direction > 0 ? columns : columns.toReversed()) {
      for (const slot of column) slot.y = levelPosition(slot, direction);
      column.sort((one, other) => middleOf(one) - middleOf(other));
      spread(column);
    }
    separate(blocks);
  }
  for (const column of columns.filter(([slot]) => slot.column % 2)) {
    for (const slot of column) slot.y = labelPosition(slot);
    spread(column.sort((one, other) => middleOf(one) - middleOf(other)));
  }
  separate(blocks);
}

/**
 * A label is level with the end of its line that fewer lines share, so that you see which line it belongs to.
 * @type {(slot: Slot) => number}
 */
function labelPosition({ links }) {
  const linesAt = (/** @type {Port} */ { slot, offset }) => slot.links.filter(([own]) => own.offset === offset).length;
  const [own, other] = links[linesAt(links[0][1]) < linesAt(links[1][1]) ? 0 : 1];
  return yOf(other) - own.offset;
}

/**
 * The middle of the points where lines end, so that a card keeps its rank in its column when it gains a row.
 * @type {(slot: Slot) => number}
 */
const middleOf = ({ y, links }) => Math.round(links.length ? mean(links.map(([own]) => yOf(own))) : y);

/** @type {(slot: Slot, direction: number) => number} */
function levelPosition(slot, direction) {
  const inGroup = slot.links.filter(([, other]) => slot.group && other.slot.group === slot.group);
  const links = inGroup.length ? inGroup : slot.links;
  const behind = links.filter(([, other]) => direction * (slot.column - other.slot.column) > 0);
  // Level lines would turn a chain of pairs into a staircase.
  const offsetOf = (/** @type {Port} */ port) => (port.slot.card?.below ? port.slot.height / 2 : port.offset);
  const positions = (behind.length ? behind : links).map(
    ([own, other]) => other.slot.y + offsetOf(other) - offsetOf(own),
  );
  return positions.length ? mean(positions) : slot.y;
}

/**
 * Moves the slots of a column apart by as little as possible, in their order (isotonic regression).
 * @type {(column: Slot[]) => void}
 */
function spread(column) {
  /** @type {number[][]} */
  const runs = [];
  const cardGap = column.some(({ card }) => card?.badges) ? GAP.workloads : GAP.cards;
  let offset = 0;
  for (const [index, slot] of column.entries()) {
    let run = [slot.y - offset];
    while (runs.length && mean(runs[runs.length - 1]) > mean(run)) run = [...(runs.pop() ?? []), ...run];
    runs.push(run);
    slot.y = offset;
    const gap = slot.card || column[index + 1]?.card ? cardGap : GAP.lines;
    offset += slot.height + gap;
  }
  const shifts = runs.flatMap((run) => run.map(() => mean(run)));
  for (const [index, slot] of column.entries()) slot.y += shifts[index];
}

/**
 * Limits the empty height inside a block. Lines to a block above or below it would stretch it with each sweep.
 * @param {Slot[]} block
 */
function closeGaps(block) {
  const slots = block.toSorted((one, other) => one.y - other.y);
  let [bottom, removed] = [slots[0].y, 0];
  for (const slot of slots) {
    removed += Math.max(0, slot.y - removed - bottom - GAP.empty);
    slot.y -= removed;
    bottom = Math.max(bottom, slot.y + slot.height);
  }
}

/**
 * Moves each group below those with which it shares a column, so that a frame contains only its own cards.
 * @type {(blocks: Slot[][]) => void}
 */
function separate(blocks) {
  const boxOf = (/** @type {Slot[]} */ block) => (block[0].group ? frameAround(block) : boundsOf(block));
  /** @type {(one: Slot[], other: Slot[]) => boolean} */
  const isLeftOf = (one, other) => one[one.length - 1].column < other[0].column;
  blocks.sort((one, other) => mean(one.map(middleOf)) - mean(other.map(middleOf)));
  const rivalsOf = (/** @type {Slot[]} */ block) =>
    blocks.filter((other) => !isLeftOf(block, other) && !isLeftOf(other, block));
  const stacked = blocks.filter((block) => rivalsOf(block).length > 1);
  if (!stacked.length) return;
  for (const block of stacked) closeGaps(block);
  const [[anchor]] = stacked.toSorted((one, other) => other.length - one.length); // the largest group stays
  const before = anchor.y;
  for (const [index, block] of stacked.entries()) {
    const above = rivalsOf(block).filter((other) => stacked.indexOf(other) < index);
    if (!above.length) continue;
    const { y, height } = boundsOf(above.map(boxOf));
    const shift = y + height + GAP.cards - boxOf(block).y;
    for (const slot of block) slot.y += shift;
  }
  const drift = anchor.y - before;
  for (const slot of stacked.flat()) slot.y -= drift;
}

/**
 * All slots of a column get its width. Steep lines and frames widen the gap after it.
 * @type {(slots: Slot[]) => void}
 */
function placeHorizontally(slots) {
  let x = 0;
  for (const column of groupBy(slots, (slot) => slot.column)) {
    const width = Math.max(...column.map((slot) => slot.width));
    for (const slot of column) Object.assign(slot, { x, width });
    const links = column.flatMap((slot) => slot.links).filter(([own, other]) => other.slot.column > own.slot.column);
    const rise = Math.max(0, ...links.map(([own, other]) => Math.abs(yOf(own) - yOf(other))));
    const isBeforeLabel = links.some(([, other]) => other.slot.column % 2);
    const gap = column[0].column % 2 ? GAP.label : isBeforeLabel ? 2 * GAP.label : GAP.columns;
    const leavesFrame = links.some(([own, other]) => own.slot.group !== other.slot.group);
    const isTight = column.some(({ card }) => card?.isFolded && card.badges);
    const forSlope = Math.min(GAP.steep, Math.round(rise / (isTight ? 8 : 4)));
    x += width + (isTight ? GAP.tight : gap) + forSlope + (leavesFrame ? FRAME.side : 0);
  }
}

/** @type {(route: Route) => Line} */
function lineOf({ edge, ports }) {
  const sides = ports.flatMap((port) => [0, port.slot.width].map((dx) => ({ x: port.slot.x + dx, y: yOf(port) })));
  const isLoop = edge.source === edge.target;
  const points = isLoop ? [sides[1], sides[3]] : sides.slice(1, -1);
  const [from, to] = points;
  return {
    edge,
    points,
    isReversed: ports[0].slot.card?.id !== edge.source,
    mark: { x: mean([from.x, to.x]) + (isLoop ? LOOP : 0), y: mean([from.y, to.y]) },
  };
}
