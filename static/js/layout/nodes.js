// @ts-check
// The nodes of a cluster that is too large for cards: tiles, until you zoom in. Pure.
//
// A node keeps its place when you zoom. Its contents have their own coordinates, `detail` times as large, so you find
// more in the same place, and the text never gets smaller.
/** @import {Box, State} from './types.js' */
/** @typedef {Box & {name: string}} Cell */
import { nodeNames } from '../model/objects.js';
import { clamp } from '../words.js';
import { layoutOneCard } from './node-cards.js';
import { GAP, HEAD, box } from './rhythm.js';

const FAR = 60; // with more nodes in sight, a tile has no status
const COMPACT = { w: 92, side: 8, pitch: 10 }; // the least sizes of a tile that has one
const LARGEST = { h: 200, pitch: 28 };
const TILE_AREA = 210; // square pixels for each of very many nodes, at least
const HOLES = 1.5; // the cost of empty places in a grid, against that of a tile's proportions
const DETAILS = [1, 1.25, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 12, 16];
export const NAME_HEIGHT = 17;

/** @type {(state: State) => number} Many places come in tens, so that the nodes do not move with each Pod of a rollout. */
function placesInNode(state) {
  const pods = Math.max(1, ...nodeNames(state).map((name) => state.placed.get(name)?.length ?? 0));
  return pods > 20 ? 10 * Math.ceil(pods / 10) : pods;
}

/** @type {(w: number, places: number) => number} The height that a tile needs for its status and its Pods. */
function compactHeight(w, places) {
  const columns = Math.floor((w - 2 * COMPACT.side) / COMPACT.pitch);
  return w < COMPACT.w ? Infinity : HEAD + Math.ceil(places / columns) * COMPACT.pitch + COMPACT.side;
}

/**
 * Returns a grid for each number of columns, the best first.
 * @param {number} count
 * @param {{w: number, h: number}} area
 */
function gridsOf(count, area) {
  const [gap, ratio] = count <= FAR ? [GAP, 2.3] : [count > 300 ? 2 : 6, 1.25];
  const grids = Array.from({ length: count }, (_, index) => {
    const [columns, lines] = [index + 1, Math.ceil(count / (index + 1))];
    const [w, h] = [(area.w + gap) / columns - gap, (area.h + gap) / lines - gap];
    const cost = Math.abs(Math.log(w / h / ratio)) + HOLES * (1 - count / (columns * lines));
    return { columns, lines, gap, w, h, cost: w > 0 && h > 0 ? cost : Infinity };
  });
  return grids.sort((a, b) => a.cost - b.cost);
}

/** @type {(state: State, wide: number) => number} */
export function leastHeight(state, wide) {
  const [count, places] = [nodeNames(state).length, placesInNode(state)];
  if (count > FAR) return Math.max(200, Math.ceil((count * TILE_AREA) / wide));
  const grids = gridsOf(count, { w: wide, h: 0 });
  return Math.min(900, ...grids.map(({ w, lines }) => lines * (compactHeight(w, places) + GAP) - GAP));
}

/** @type {(cell: Box, seen: Box) => boolean} The arrow keys also need the neighbors of the nodes in sight. */
const isNear = ({ x, y, w, h }, seen) =>
  x < seen.x + seen.w + w && x + 2 * w > seen.x && y < seen.y + seen.h + h && y + 2 * h > seen.y;

/** @type {(cell: Box, detail: number) => Box} */
const within = ({ x, y, w, h }, detail) => box(x * detail, y * detail, w * detail, h * detail);

/** @type {(state: State, area: Box, view: {zoom: number, seen: Box, hasParts: boolean}) => import('./types.js').Plan} */
export function layoutNodes(state, area, { zoom, seen, hasParts }) {
  const [names, places] = [nodeNames(state), placesInNode(state)];
  const grids = gridsOf(names.length, area);
  const { columns, gap, w, h: most } = grids.find((grid) => compactHeight(grid.w, places) <= grid.h) ?? grids[0];
  const h = Math.min(most, Math.max(LARGEST.h, compactHeight(w, places)));
  const cells = names.flatMap((name, index) => {
    const cell = box(area.x + (index % columns) * (w + gap), area.y + Math.floor(index / columns) * (h + gap), w, h);
    return isNear(cell, seen) ? [{ name, ...cell }] : [];
  });
  const cards = zoom > 1 && cells.length <= FAR && asCards(state, cells, zoom, hasParts);
  if (cards) return cards;
  const isFar = cells.length > FAR || compactHeight(w * zoom, places) > h * zoom;
  const boxes = cells.map((cell) => ({
    ...cell,
    ...fillTile(within(cell, zoom), state.placed.get(cell.name) ?? [], places, isFar),
  }));
  return { mode: isFar ? 'tile' : 'compact', detail: zoom, isFar, boxes };
}

/**
 * Returns the nodes as cards, with the largest text at which all of them fit.
 * @type {(state: State, cells: Cell[], zoom: number, hasParts: boolean) => import('./types.js').Plan | null}
 */
function asCards(state, cells, zoom, hasParts) {
  for (const detail of DETAILS.filter((one) => one <= zoom && cells.length)) {
    const boxes = [];
    for (const cell of cells) {
      const card = layoutOneCard(state, cell.name, within(cell, detail), hasParts);
      if (!card) break;
      boxes.push({ ...cell, card, pods: card.pods });
    }
    if (boxes.length === cells.length) return { mode: 'zoomed', podStyle: 'small', detail, boxes };
  }
  return null;
}

/**
 * The Pods have one size on all nodes: the largest at which `places` of them fit.
 * @type {(room: Box, keys: string[], places: number, isFar: boolean) => Omit<import('../nodes/tiles.js').Tile, 'name'>}
 */
function fillTile(room, keys, places, isFar) {
  const side = isFar ? clamp(room.w / 10, 1, 5) : COMPACT.side;
  const lowHead = room.h >= NAME_HEIGHT + 11 && room.w > 26 ? NAME_HEIGHT : side;
  const head = isFar ? lowHead : HEAD;
  const [w, h] = [room.w - 2 * side, Math.max(1, room.h - head - side)];
  let columns = Math.max(1, Math.ceil(w / LARGEST.pitch));
  while ((Math.ceil(places / columns) * w) / columns > h) columns += 1;
  const pitch = w / columns;
  const pods = keys.map((key, index) => {
    const x = room.x + side + (index % columns) * pitch;
    const y = room.y + head + Math.floor(index / columns) * pitch;
    return { key, x, y, w: pitch, h: pitch };
  });
  return { room, head, pods };
}
