// Where everything stands: state + size of the stage → coordinates. Pure; drawing only reads this.
import { widest } from './draw/letters.js';
import { called } from './draw/shelf.js';
import { abreast } from './draw/volumes.js';
import { layoutNodes, leastHeight } from './layout/nodes.js';
import { layoutOverview } from './layout/overview.js';
import { GAP, LANE, PAD, box, seenOf, share } from './layout/rhythm.js';
import { layoutRing, ringHeight } from './layout/ring.js';
import { layoutStages } from './layout/stages.js';
import { nodeNames, storage, workloads } from './model/objects.js';
import { clamp } from './words.js';

const EDGE = 6; // below the last rooms, where the picture ends
const WIRED = 12; // nodes that get a wire of their own
const ROW = 25; // of a shelf
const SHELF = 52; // a shelf without its rows

/** How one looks at all of it (see view.js). */
export const WHOLE = { x: 0.5, y: 0.5, zoom: 1, layers: { objects: true, components: true, messages: true } };

/** The rooms of the control plane in a column, each with the height it needs, wishes for and can use. */
const etcdOf = (state, w) => ({ least: ringHeight(state.members, w, 222), wish: 260, turn: 3, grow: 3 });
const APISERVER = { least: 84, wish: 120, turn: 2, grow: 1 };
const familiesOf = (state) => new Set([...state.loops.values()].map(({ family }) => family)).size;
const controllersOf = (state) => ({ least: 84, wish: 90 + 16.5 * familiesOf(state), turn: 1, grow: 1 });

/** Whether Internals is one column at this width. */
export const isColumn = (width) => width < 640;

/** The plan for a pane of width × height, at `view.level`. It is higher than the pane if its words need that. */
export function layout(state, width, height, view = WHOLE) {
  if (view.level === 'overview' || view.level === 'components') return layoutOverview(state, width, height, view);
  const rooms = isColumn(width) ? inColumn(state, width, view.layers) : inHalves(state, width, height, view.layers);
  const high = Math.max(height, ...Object.values(rooms).filter((room) => room?.h).map(({ y, h }) => Math.ceil(y + h + EDGE - 0.01)));
  const seen = seenOf(view, width, high);
  const { boxes, ...nodes } = layoutNodes(state, rooms.area, { zoom: view.zoom, seen, layers: view.layers });
  const tour = [['etcd'], ['apiserver'], ['controllers', 'scheduler'], ['area'], ['workloads', 'services', 'volumes']];
  return {
    ...rooms, ...nodes, level: 'internals', selected: view.selected, width, height: high, nodes: boxes, seen, isWired: !nodes.isFar && nodeNames(state).length <= WIRED,
    ring: rooms.etcd && layoutRing(state.members, rooms.etcd), stages: rooms.apiserver && layoutStages(rooms.apiserver),
    tour: tour.map((names) => names.map((name) => rooms[name]).filter(Boolean)),
  };
}

/** On the left what controls, on the right what is controlled; either has all of it when the other is switched off. */
function inHalves(state, width, height, layers) {
  const { objects, components } = layers;
  const inner = box(PAD, PAD, width - 2 * PAD, height - PAD - EDGE);
  if (!components) return { ...noControl, ...objectsIn(state, inner, layers) };
  const isCrowded = nodeNames(state).length > 30;
  const wide = clamp(Math.round(inner.w * (objects ? (isCrowded ? 0.36 : 0.475) : 0.55)), 426, 760);
  const right = box(PAD + wide + LANE, PAD, inner.w - wide - LANE, inner.h);
  return { ...controlIn(state, { ...inner, w: wide }), ...(objects ? objectsIn(state, right, layers) : { ...noObjects, area: nodesIn(state, right, layers) }) };
}

const noControl = { etcd: null, apiserver: null, controllers: null, scheduler: null };
const noObjects = { workloads: null, services: null, volumes: null };

function controlIn(state, { x, y, w, h }) {
  const rooms = [etcdOf(state, w), APISERVER, controllersOf(state)];
  const fits = rooms.reduce((sum, { least }) => sum + least, 2 * GAP) <= h;
  const [etcd, apiserver, below] = fits ? share(h - 2 * GAP, rooms) : [rooms[0].least, APISERVER.wish, rooms[2].wish]; // it scrolls anyway
  const scheduler = clamp(Math.round(w * 0.38), 162, 280);
  const low = y + etcd + apiserver + 2 * GAP;
  return {
    etcd: box(x, y, w, etcd), apiserver: box(x, y + etcd + GAP, w, apiserver),
    controllers: box(x, low, w - scheduler - GAP, below), scheduler: box(x + w - scheduler, low, scheduler, below),
  };
}

const shelfOf = (rows) => SHELF + ROW * Math.max(1, rows);
const servicesOf = (state) => state.tables.services?.size ?? 0;
const linesOf = (volumes) => Math.ceil(volumes.length / abreast(volumes));

const FEW_ROWS = 6;
const BESIDE_NAME = 84; // what the margins and the count take of a shelf's width

const nodesIn = (state, area, layers) => ({ ...area, h: Math.max(area.h, leastHeight(state, area.w, layers)) });

/** The nodes, below them the volumes if there are any, and two shelves: what is wanted, and where it is reached. */
function objectsIn(state, { x, y, w, h }, layers) {
  const kept = storage(state);
  const shelf = clamp(shelfOf(Math.max(workloads(state).length, servicesOf(state))), shelfOf(1), Math.max(shelfOf(3), h * 0.26));
  const volumes = kept.length ? clamp(shelfOf(linesOf(kept)), shelfOf(1), Math.max(shelfOf(2), h * 0.16)) : 0;
  const half = (w - GAP) / 2;
  const names = [...workloads(state).map(({ key }) => key), ...(state.tables.services?.keys() ?? [])].map(called);
  const isStacked = names.length <= FEW_ROWS && widest(names, 'strong') + BESIDE_NAME > half;
  const [upper, lower] = [workloads(state).length, servicesOf(state)].map(shelfOf);
  const between = GAP + (volumes ? volumes + GAP : 0);
  const area = nodesIn(state, box(x, y, w, h - (isStacked ? upper + GAP + lower : shelf) - between), layers);
  const low = y + area.h + between;
  return {
    workloads: isStacked ? box(x, low, w, upper) : box(x, low, half, shelf),
    services: isStacked ? box(x, low + upper + GAP, w, lower) : box(x + half + GAP, low, half, shelf),
    volumes: volumes ? box(x, low - GAP - volumes, w, volumes) : null,
    area,
  };
}

const MANY = 8; // rows of a shelf on a phone
const NODE = 172; // height of a node there

/** On a phone all rooms are as wide as it is, and one scrolls. */
function inColumn(state, width, layers) {
  const { objects, components } = layers;
  const nodes = nodeNames(state).length;
  const kept = storage(state);
  const area = nodes > 60 ? 560 : clamp(Math.ceil(nodes / (nodes > 6 ? 2 : 1)) * NODE, NODE, 1700);
  const heights = {
    etcd: ringHeight(state.members, width - PAD, 250), apiserver: 156, area: Math.max(area, leastHeight(state, width - PAD, layers)),
    workloads: shelfOf(Math.min(MANY, workloads(state).length)), services: shelfOf(Math.min(MANY, servicesOf(state))),
    volumes: kept.length ? shelfOf(Math.min(MANY, linesOf(kept))) : 0, controllers: 92 + 25 * familiesOf(state), scheduler: 210,
    ...(objects ? {} : { workloads: 0, services: 0, volumes: 0 }), ...(components ? {} : { etcd: 0, apiserver: 0, controllers: 0, scheduler: 0 }),
  };
  const rooms = { ...noControl, ...noObjects };
  let y = PAD / 2;
  for (const [name, h] of Object.entries(heights).filter(([, high]) => high)) {
    rooms[name] = box(PAD / 2, y, width - PAD, h);
    y += h + GAP;
  }
  return { ...rooms, isColumn: true };
}
