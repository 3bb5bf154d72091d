// @ts-check
// Fits a graph into a pane: lays out its connected components, packs them, and folds rows until the text is readable. Pure.
/** @import {Box, Card, Fitted, Graph, Layout, Point, Size} from './types.js' */
import { width as textWidth } from '../draw/letters.js';
import { clamp } from '../words.js';
import { inTwoBands } from './bands.js';
import { boundsOf, frameAround, layOutConnected } from './columns.js';
import { componentsOf, groupBy } from './components.js';
import { FOLD, fold } from './fold.js';
import { layOutGrid } from './grid.js';
import { FRAME, wrap } from './measure.js';
import { layOutColumn } from './one-column.js';
import { withPairs } from './pairs.js';
import { sized } from './workload-card.js';

/** @typedef {Size & {scaleMax?: number}} Pane */

const [MARGIN, GAP, SCALE_MAX] = [12, 24, 1.25];
const MESSAGE = { count: 3, width: 460, widthMin: 240, gap: 6 };
const SHELF_WIDTHS = [1, 0.8, 0.6]; // as parts of the pane's width
const KEEPS_SUBJECTS = 0.85; // if this much is in sight, the pane scrolls and the subjects keep their rows
const WORTH_FOLDING = 1.1; // if the pane scrolls anyway, a step must bring this many times as much into sight
const CARD_WIDTHS = [240, 200, 160, 136]; // the limits that the far distance tries
const RATES_MAX = 12; // with more calls, their rates appear only on hover

/**
 * Returns the most detailed layout that fits, and its scale. The scale is never below 1: the pane scrolls instead.
 * If the layout `before` has the same cards, they keep their widths, scale and place as far as the pane allows.
 * @type {(graph: Graph, pane: Pane, before?: Fitted | null) => Fitted}
 */
export function layOut(graph, pane, before) {
  if (isFar(graph)) return farLayout(graph, pane, before);
  const fresh = brokenIfNeeded(graph, pane);
  const widths = new Map(before?.cards.map(({ card, width }) => [card.id, width]));
  const hasSameCards = widths.size === graph.cards.length && graph.cards.every(({ id }) => widths.has(id));
  if (!before?.fits || before.folding !== fresh.folding || !hasSameCards) return fresh;
  const cards = graph.cards.map((card) => ({ ...card, widthMin: widths.get(card.id) }));
  const steady = fitted({ ...graph, cards }, pane, fresh.folding, before);
  return steady.fits ? steady : fresh;
}

/** @param {Graph} graph */
export const isFar = ({ cards }) => cards.some(({ badges }) => badges);

/**
 * Moves the figures from the lines to the cards, then narrows the cards, and at last gives up the frames and the columns.
 * @type {(graph: Graph, pane: Pane, before?: Fitted | null) => Fitted}
 */
function farLayout(graph, pane, before) {
  const steady = before?.cards.length === graph.cards.length ? before : undefined;
  const labeled = { ...graph, cards: graph.cards.map((card) => sized(card, CARD_WIDTHS[0], [])) };
  let layout = fitted(labeled, pane, FOLD.nothing, steady);
  const isSmall = graph.edges.filter(({ label }) => label).length <= RATES_MAX;
  const hasColumns = graph.edges.length || graph.groups.length > 1; // in rows, a card that grows keeps its place
  if (layout.fits && isSmall && hasColumns) return layout;
  const edges = graph.edges.map((edge) => ({ ...edge, label: '', message: edge.label }));
  const figuresOf = (/** @type {Card} */ { figures = [] }) => (isSmall ? figures : ['', ...figures.slice(1)]);
  const candidates = CARD_WIDTHS.map((width, step) => {
    const cards = graph.cards.map((card) => sized({ ...card, isFolded: step > 0 }, width, figuresOf(card)));
    return { ...graph, cards, edges };
  });
  const unframed = graph.groups.length > 1 && edges.length ? [{ ...candidates[0], groups: [] }] : [];
  for (const candidate of hasColumns ? [...candidates, ...unframed] : []) {
    layout = fitted(candidate, pane, FOLD.nothing, steady);
    if (layout.fits) return layout;
  }
  const columns = layout;
  for (const { cards } of candidates) {
    layout = inPane(layOutGrid(columns, cards, pane.width - 2 * MARGIN), pane, FOLD.nothing, steady);
    if (layout.fits) break;
  }
  return layout;
}

/**
 * Folds first, and breaks a long chain only if that makes everything fit. One namespace then loses its frame.
 * @type {(graph: Graph, pane: Pane) => Fitted}
 */
function brokenIfNeeded(graph, pane) {
  const whole = leastFolded(graph, pane);
  if (whole.width <= pane.width || !graph.mayBreak) return whole;
  const broken = leastFolded({ ...graph, isBroken: true, groups: graph.groups.length > 1 ? graph.groups : [] }, pane);
  return broken.fits ? broken : whole;
}

/** @type {(graph: Graph, pane: Pane) => Fitted} */
function leastFolded(graph, pane) {
  const hasSubjects = graph.cards.some((card) => card.is_subject);
  let best = fitted(graph, pane, FOLD.nothing);
  for (const folding of Object.values(FOLD).slice(1)) {
    if (best.fits || (folding > FOLD.statuses && (!hasSubjects || inSight(best, pane) >= KEEPS_SUBJECTS))) break;
    const next = fitted(graph, pane, folding);
    if (next.fits || inSight(next, pane) > inSight(best, pane) * WORTH_FOLDING) best = next;
  }
  if (best.width <= pane.width || !hasSubjects) return best;
  const column = inPane(withMessages(layOutColumn(graph)), pane, FOLD.nothing);
  return column.fits ? column : best;
}

/**
 * Each group has one frame. Only if that is too large for the pane, a chain that returns to a group gets a second one.
 * @type {(graph: Graph, pane: Pane, folding: number, before?: Fitted) => Fitted}
 */
function fitted(graph, pane, folding, before) {
  const whole = inPane(packed(graph, pane, folding), pane, folding, before);
  if (whole.fits || !whole.frames.length) return whole;
  const level = inPane(packed({ ...graph, splitsFrames: true }, pane, folding), pane, folding, before);
  return level.fits || inSight(level, pane) > inSight(whole, pane) * WORTH_FOLDING ? level : whole;
}

/** @type {(size: Size, pane: Size) => number} The part of a layout that a pane shows without scrolling. */
const inSight = ({ width, height }, pane) => Math.min(1, pane.width / width) * Math.min(1, pane.height / height);

/**
 * The groups that a line leaves. All cards of such a group are laid out with that line, so that they share a frame.
 * @type {(graph: Graph) => Set<string>}
 */
function linkedGroups(graph) {
  const cards = componentsOf(graph).flatMap((component) => (soleGroup(component) ? [] : component.cards));
  return new Set(graph.groups.map(({ id }) => id).filter((id) => cards.some(({ group }) => group === id)));
}

/** @type {(graph: Graph, pane: Pane, folding: number) => Layout} */
function packed(graph, pane, folding) {
  const space = { width: pane.width - 2 * MARGIN, height: pane.height - 2 * MARGIN };
  const groups = soleGroup(graph) ? [] : graph.groups;
  const keepsFields = graph.splitsFrames && graph.cards.some((card) => card.is_subject); // they matter more than one frame
  const joined = keepsFields ? undefined : linkedGroups({ ...graph, groups });
  const parts = componentsOf(graph, joined).map((component) => {
    const group = soleGroup({ ...component, groups });
    const folded = fold({ ...component, groups: group ? [] : groups }, folding);
    if (isFar(graph)) return { group, layout: layOutWithin(folded, Infinity) };
    const layout = layOutWithin(folded, space.width);
    const breaks = graph.isBroken && layout.width > space.width;
    return { group, layout: withMessages(breaks ? inTwoBands(layout, space) : layout) };
  });
  const blocks = groupBy(parts, ({ group }) => group).flatMap((members) => {
    const layouts = members.map(({ layout }) => layout);
    return members[0].group ? [framed(layouts, members[0].group.label, space)] : layouts;
  });
  return pack(blocks, space);
}

/** @type {(layout: Layout, pane: Pane, folding: number, before?: Fitted) => Fitted} */
function inPane(layout, pane, folding, before) {
  const size = { width: layout.width + 2 * MARGIN, height: layout.height + 2 * MARGIN };
  const scale = clamp(Math.floor(scaleOf(size, pane, pane.scaleMax) * 20) / 20, 1, before?.scale ?? Infinity);
  const free = { x: Math.max(0, pane.width - size.width * scale), y: Math.max(0, pane.height - size.height * scale) };
  const wanted = before?.offset ?? { x: free.x / 2, y: free.y / 2 };
  const offset = { x: Math.min(free.x, wanted.x), y: Math.min(free.y, wanted.y) };
  return { ...moved(layout, MARGIN, MARGIN), ...size, scale, folding, offset, fits: scaleOf(size, pane) >= 1 };
}

/** @type {(graph: Graph, width: number) => Layout} */
function layOutWithin(graph, width) {
  const atOrigin = (/** @type {Layout & Point} */ layout) => moved(layout, -layout.x, -layout.y);
  const plain = atOrigin(layOutConnected(graph));
  if (plain.width <= width) return plain;
  const [paired, separate] = withPairs(graph);
  return paired.cards.length < graph.cards.length ? separate(atOrigin(layOutConnected(paired))) : plain;
}

/** @param {Graph} graph The cluster's servers are no reason for a frame. At the far distance, neither are the users. */
export function soleGroup(graph) {
  const isAllInside = graph.cards.every(({ id, group }) => id.startsWith('server/') || group === graph.groups[0]?.id);
  if (graph.groups.length === 1 && (isFar(graph) || isAllInside)) return graph.groups[0];
  return graph.groups.find(({ id }) => graph.cards.every(({ group }) => group === id));
}

/**
 * The place that a pane which scrolls must show: where a chain of broken lines ends, the first broken card, or else the first that waits.
 * @type {(layout: Layout) => (Point & {id: string}) | undefined}
 */
export function firstProblem({ cards, lines }) {
  const broken = lines.filter(({ edge }) => edge.state === 'broken');
  const line = broken.find(({ edge }) => !broken.some((next) => next.edge.source === edge.target)) ?? broken[0];
  if (line) return { ...line.mark, id: `${line.edge.source} ${line.edge.target}` };
  const [box] = ['bad', 'wait'].flatMap((tone) =>
    cards.filter(({ card }) => [card, ...card.rows].some((each) => each.tone === tone)),
  );
  return box && { x: box.x + box.width / 2, y: box.y + box.height / 2, id: box.card.id };
}

/** @type {(size: Size, space: Size, most?: number) => number} */
const scaleOf = (size, space, most = SCALE_MAX) => Math.min(most, space.width / size.width, space.height / size.height);

/**
 * Adds the messages of the first broken lines below a component, each as near to its line as possible.
 * @type {(layout: Layout) => Layout}
 */
function withMessages(layout) {
  const broken = layout.lines.filter(({ edge }) => edge.state === 'broken' && edge.message);
  const result = { ...layout, labels: [...layout.labels] };
  const distinct = groupBy(broken, (line) => line.edge.message);
  for (const [{ edge, mark }] of distinct.slice(0, MESSAGE.count)) {
    const source = layout.cards.find(({ card }) => card.id === edge.source)?.card.name;
    const message = distinct.length > 1 ? `${source}: ${edge.message}` : edge.message;
    const text = wrap(message, Math.min(MESSAGE.width, Math.max(MESSAGE.widthMin, layout.width)));
    const x = Math.max(0, Math.min(mark.x - text.width / 2, layout.width - text.width));
    const y = Math.max(result.height, layout.height + MESSAGE.gap) + MESSAGE.gap;
    result.labels.push({ ...text, x, y, state: edge.state });
    Object.assign(result, { width: Math.max(result.width, text.width), height: y + text.height });
  }
  return result;
}

/** @type {(layouts: Layout[], label: string, space: Size) => Layout} */
function framed(layouts, label, space) {
  const content = pack(layouts, { width: space.width - 2 * FRAME.side, height: 1 }); // as low as possible
  const width = Math.max(content.width, textWidth(label, 'strong'));
  const frame = { ...frameAround([{ x: 0, y: 0, width, height: content.height }]), label };
  return moved({ ...content, frames: [frame], width: frame.width, height: frame.height }, -frame.x, -frame.y);
}

/**
 * Puts each layout at the highest free place, in the width that fills the space best.
 * @type {(layouts: Layout[], space: Size) => Layout}
 */
function pack(layouts, space) {
  const candidates = SHELF_WIDTHS.map((part) => {
    const limit = Math.max(part * space.width, ...layouts.map(({ width }) => width));
    /** @type {(Layout & Box)[]} */
    const placed = [];
    for (const layout of layouts) {
      const starts = [0, ...placed.map(({ x, width }) => x + width + GAP)].filter((x) => x + layout.width <= limit);
      const places = [...new Set(starts)].map((x) => {
        const inTheWay = placed.filter((box) => box.x < x + layout.width + GAP && x < box.x + box.width + GAP);
        let y = 0;
        for (const box of inTheWay.sort((one, other) => one.y - other.y)) {
          if (box.y < y + layout.height + GAP) y = Math.max(y, box.y + box.height + GAP);
        }
        return { x, y };
      });
      placed.push({ ...layout, ...places.sort((one, other) => one.y - other.y || one.x - other.x)[0] });
    }
    return merged(placed);
  });
  return candidates.reduce((best, each) => (scaleOf(each, space) > scaleOf(best, space) ? each : best));
}

/** @type {(placed: (Layout & Box)[]) => Layout} */
function merged(placed) {
  const parts = placed.map((layout) => moved(layout, layout.x, layout.y));
  return {
    ...boundsOf([{ x: 0, y: 0, width: 1, height: 1 }, ...placed]),
    cards: parts.flatMap(({ cards }) => cards),
    lines: parts.flatMap(({ lines }) => lines),
    labels: parts.flatMap(({ labels }) => labels),
    frames: parts.flatMap(({ frames }) => frames),
  };
}

/** @type {(layout: Layout, dx: number, dy: number) => Layout} */
function moved({ width, height, cards, lines, labels, frames }, dx, dy) {
  /** @type {<Item extends Point>(item: Item) => Item} */
  const move = (item) => ({ ...item, x: item.x + dx, y: item.y + dy });
  const movedLines = lines.map(({ points, mark, ...line }) => ({
    ...line,
    points: points.map(move),
    mark: move(mark),
  }));
  return {
    width,
    height,
    cards: cards.map(move),
    lines: movedLines,
    labels: labels.map(move),
    frames: frames.map(move),
  };
}
