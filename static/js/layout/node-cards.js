// @ts-check
// The nodes as cards: the first of STEPS at which the whole cluster fits its pane. Pure.
/** @import {State, View} from './types.js' */
import { beliefOf, partState } from '../draw/nodes.js';
import { STATES } from '../events.gen.js';
import { nodeNames, unplaced } from '../model/objects.js';
import { nodeTimer } from '../nodes/timers.js';
import { worded } from '../words.js';
import { NODE_GAP, STYLES, cardWidth, columnCounts, measureGrid, placeGrid, rowHeights } from './node-grid.js';
import { LINE, PARTS } from './node-head.js';
import { FOLD, foldPods, forBeginners, podCard, unfoldPods } from './pod-groups.js';

/** @typedef {ReturnType<typeof describeNode>} Node */
/** @typedef {{ style: keyof typeof STYLES, fold: number, shortensNames?: boolean, pitch?: number }} Step */

/**
 * The places of the nodes, their power buttons and their components.
 * @typedef {object} KeptGrid
 * @property {string} key What the user has chosen. Another choice ends the grid.
 * @property {string[]} names
 * @property {number} columns
 * @property {number[]} rowHeights
 * @property {boolean} scrolls
 * @property {import('./node-grid.js').Style} headStyle
 * @property {Record<string, number>} headHeights
 */

/** A cluster within neither limit has tiles instead of cards (nodes.js). */
const LIMITS = [
  { nodes: 24, pods: 140 },
  { nodes: 9, pods: 1000 },
];
const NAMED_MAX = 12; // a step's Pods that keep their names, even if the pane must scroll
const SCROLLED = { nodes: 9, cards: 60 }; // up to these, the pane scrolls if no step fits

/** @type {Step[]} */
const STEPS = [
  { style: 'large', fold: FOLD.system },
  { style: 'medium', fold: FOLD.system },
  { style: 'medium', fold: FOLD.machines },
  { style: 'compact', fold: FOLD.machines },
  { style: 'small', fold: FOLD.machines },
  { style: 'dense', fold: FOLD.machines },
  { style: 'small', fold: FOLD.replicas, pitch: 22 },
  { style: 'small', fold: FOLD.replicas },
  { style: 'dense', fold: FOLD.replicas },
  { style: 'dense', fold: FOLD.replicas, shortensNames: true },
  { style: 'small', fold: FOLD.healthy, pitch: 22 },
  { style: 'small', fold: FOLD.healthy },
  { style: 'dense', fold: FOLD.healthy, pitch: 9 },
  { style: 'dense', fold: FOLD.healthy, pitch: 0 },
  { style: 'small', fold: FOLD.failing },
  { style: 'dense', fold: FOLD.failing, shortensNames: true, pitch: 9 },
  { style: 'dense', fold: FOLD.failing, shortensNames: true, pitch: 0 },
  { style: 'dense', fold: FOLD.pinned, shortensNames: true, pitch: 0 },
];
/** After the last step, an open part folds the cards into chips (folded/layout.js). */
export const FOLDED_STEP = STEPS.length;
const SCROLLING_STEP = STEPS.findLastIndex(({ style, fold }) => style === 'small' && fold === FOLD.replicas);

/**
 * Returns the first component of a node that does not run, in fewer and fewer words.
 *
 * @param {State} state
 * @param {string} name
 */
export function stoppedComponent(state, name) {
  const down = PARTS.find(([kind]) => ![STATES.RUNNING, 'absent'].includes(partState(state, kind, name)));
  return down ? [`${down[1]} ${worded(partState(state, down[0], name))}`, `✕ ${down[1]}`] : [];
}

/**
 * @param {State} state
 * @param {string} name
 * @param {View} view
 */
function describeNode(state, name, { isPinned = () => false, level, omitted = new Set() }) {
  const belief = beliefOf(state, name);
  /** @type {string[]} */
  const keys = state.placed.get(name) ?? [];
  const cards = keys.map((key) => podCard(state, key, belief, isPinned(`pod/${key}`)));
  const pods = omitted.size ? forBeginners(cards, omitted.has('system-pods')) : cards;
  const stopped = stoppedComponent(state, name);
  const subjects = [`node/${name}`, ...PARTS.map(([kind]) => `component/${kind}/${name}`)];
  const isControlPlane = [...state.components.values()].some(
    ({ kind, machine }) => kind === 'apiserver' && machine === name,
  );
  const isQuiet =
    belief.tone === 'ok' && !stopped.length && pods.every((pod) => pod.isSystem && pod.isHealthy && !pod.isPinned);
  const timer = nodeTimer(state, name, belief);
  const hasUsage = !omitted.has('node-usage') && (level === 'internals' || !state.isSecret);
  const canFold = isControlPlane && isQuiet && !subjects.some(isPinned);
  return { name, belief, stopped, timer, hasUsage, pods, canFold };
}

/**
 * Returns the nodes that a step draws, with their cards, and the control plane nodes that it can leave out.
 *
 * @param {Node[]} nodes
 * @param {number} fold
 * @param {Set<string>} expanded
 * @param {KeptGrid} [kept] It decides which nodes are left out.
 */
function foldNodes(nodes, fold, expanded, kept) {
  const hasOthers = nodes.some(({ canFold }) => !canFold);
  const canLeaveOut = (/** @type {string} */ name) =>
    kept && !expanded.has('control-plane') ? !kept.names.includes(name) : fold >= FOLD.machines;
  const foldable = nodes.filter(({ name, canFold }) => canFold && hasOthers && canLeaveOut(name));
  const shown = nodes
    .filter((node) => expanded.has('control-plane') || !foldable.includes(node))
    .map((node) => {
      const cards = foldPods(node.pods, fold);
      const isExpanded = expanded.has(`node/${node.name}`) && cards.some(({ isGroup }) => isGroup);
      return { ...node, cards: isExpanded ? unfoldPods(node.pods) : cards };
    });
  return { shown, foldable };
}

/**
 * Returns the grid with the most columns that fits `area` at a step, or else the lowest one.
 *
 * @param {Node[]} nodes
 * @param {Step} step
 * @param {import('./types.js').Box} area
 * @param {View & { mustFit?: boolean }} view With `mustFit`, the grids that cannot fit are not measured.
 */
function arrange(nodes, step, area, { hasParts = false, expanded = new Set(), mustFit }) {
  const { shown, foldable } = foldNodes(nodes, step.fold, expanded);
  const style = { ...STYLES[step.style], pitch: step.pitch };
  const names = shown.map(({ name }) => name);
  const needed = cardWidth(shown, style);
  const cards = shown.reduce((sum, node) => sum + node.cards.length, 0);
  const podsHeight = (cards * style.least * (2 * style.r + style.lines * LINE)) / area.w;
  const headHeight = style.head + style.side + (hasParts ? style.row : 0) + (shown[0]?.hasUsage ? style.gauge : 0);
  const grids = [];
  for (const columns of columnCounts(names, area.w)) {
    if (mustFit && Math.ceil(names.length / columns) * headHeight + podsHeight > area.h) break;
    for (const isList of style.lines ? [true] : [true, false]) {
      const grid = measureGrid(shown, { style, columns, wide: area.w, hasParts, isList }, needed);
      const isReadable = grid.keepsNames || step.shortensNames;
      if (isReadable && grid.height <= area.h) return { grid, fits: true, foldable, cards };
      if (isReadable || columns === 1) grids.push(grid);
    }
  }
  return { grid: grids.sort((a, b) => a.height - b.height)[0], fits: false, foldable, cards };
}

/**
 * Returns the nodes in the boxes of `kept`, or null if a step's Pods do not fit or other nodes must be shown. The last
 * row may use the rest of `area`, and with `canScroll` any height.
 *
 * @param {Node[]} nodes
 * @param {Step} step
 * @param {import('./types.js').Box} area
 * @param {View & { kept: KeptGrid, canScroll?: boolean }} view
 */
function arrangeInKept(nodes, step, area, { hasParts = false, expanded = new Set(), kept, canScroll }) {
  const { shown, foldable } = foldNodes(nodes, step.fold, expanded, kept);
  if (String(shown.map(({ name }) => name)) !== String(kept.names)) return null;
  const style = { ...STYLES[step.style], pitch: step.pitch };
  const upperRows = kept.rowHeights.slice(0, -1);
  const rest = upperRows.reduce((left, h) => left - h - NODE_GAP, area.h);
  for (const isList of style.lines ? [true] : [true, false]) {
    const grid = measureGrid(shown, { style, columns: kept.columns, wide: area.w, hasParts, isList, kept });
    const last = Math.max(grid.heights[upperRows.length], Math.min(rest, kept.rowHeights[upperRows.length]));
    const fits = upperRows.every((h, row) => grid.heights[row] <= h) && (canScroll || last <= rest);
    if (fits && (grid.keepsNames || step.shortensNames)) return { grid, foldable, heights: [...upperRows, last] };
  }
  return null;
}

/**
 * Returns the first step from `index` at which the nodes fit the boxes of `view.keptGrid`, with its grid, or else null.
 * Without an `index`, the search starts at the step of a pane that scrolls.
 *
 * @param {Node[]} nodes
 * @param {number} index
 * @param {import('./types.js').Box} area
 * @param {View & { canScroll: boolean }} view
 */
function keepGrid(nodes, index, area, view) {
  const kept = view.keptGrid;
  if (!kept?.names.length || kept.key !== choicesOf(area, view)) return null;
  for (const step of STEPS.slice(index < 0 ? SCROLLING_STEP : index)) {
    const arranged = arrangeInKept(nodes, step, area, { ...view, kept });
    if (arranged) return { step, ...arranged };
  }
  return null;
}

/** @type {(area: import('./types.js').Box, view: View) => string} */
const choicesOf = ({ x, y, w }, { hasParts, expanded = new Set() }) => String([x, y, w, hasParts, ...expanded]);

/**
 * Returns the cards for `area`, or null if the cluster is too large for cards. `height` exceeds the area if the pane
 * must scroll. What the user has unfolded does not change the step, so nothing else folds in response.
 *
 * @param {State} state
 * @param {import('./types.js').Box} area
 * @param {View} view
 */
export function layoutNodeCards(state, area, view) {
  const names = nodeNames(state);
  const pods = state.tables.pods.size - unplaced(state).length;
  if (!LIMITS.some((limit) => names.length <= limit.nodes && pods <= limit.pods)) return null;
  const nodes = names.map((name) => describeNode(state, name, view));
  /** @type {Map<Step, ReturnType<typeof arrange>>} */
  const tried = new Map();
  const pinned = nodes.flatMap((node) => node.pods).filter(({ isPinned }) => isPinned).length;
  const keepsPinned = Boolean(view.highlights?.length) && pinned > 0 && pinned <= NAMED_MAX;
  const fits = (/** @type {Step} */ step) => {
    if (keepsPinned && step.fold === FOLD.pinned) return false;
    tried.set(step, arrange(nodes, step, area, { level: view.level, hasParts: view.hasParts, mustFit: true }));
    return tried.get(step)?.fits;
  };
  const { firstStep = 0, expanded } = view;
  const bestStep = STEPS.findIndex(fits);
  const index = firstStep > bestStep && firstStep < FOLDED_STEP && fits(STEPS[firstStep]) ? firstStep : bestStep;
  const freeStep = STEPS[index] ?? STEPS[SCROLLING_STEP];
  const free = (!expanded?.size && tried.get(STEPS[index])) || arrange(nodes, freeStep, area, view);
  if (index < 0 && (names.length > SCROLLED.nodes || (free.cards > SCROLLED.cards && !expanded?.size))) return null;
  const canScroll = !free.fits || Boolean(view.keptGrid?.scrolls);
  const kept = keepGrid(nodes, index, area, { ...view, canScroll });
  const { step, grid, foldable, heights } = kept ?? { ...free, step: freeStep, heights: rowHeights(free.grid, area) };
  const { boxes, height } = placeGrid(grid, area, heights);
  return {
    mode: 'named',
    podStyle: step.style,
    folding: step.fold,
    bestStep,
    detail: 1,
    machines: { names: foldable.map(({ name }) => name), isExpanded: Boolean(expanded?.has('control-plane')) },
    boxes,
    height,
    /** @type {KeptGrid} */
    grid: {
      key: choicesOf(area, view),
      names: boxes.map(({ name }) => name),
      columns: grid.columns,
      rowHeights: heights,
      scrolls: height > area.h + 1,
      headStyle: grid.headStyle,
      headHeights: Object.fromEntries(boxes.map(({ name, head }) => [name, head.height])),
    },
  };
}

/**
 * Returns the card of one node of a large cluster, or null if `room` is too small for the names of its Pods.
 *
 * @param {State} state
 * @param {string} name
 * @param {import('./types.js').Box} room
 * @param {boolean} hasParts
 */
export function layoutOneCard(state, name, room, hasParts) {
  const node = describeNode(state, name, { level: '' });
  const options = { style: STYLES.small, columns: 1, wide: room.w, hasParts, isList: false };
  const grid = measureGrid([{ ...node, cards: node.pods }], options);
  return grid.keepsNames && grid.height <= room.h ? placeGrid(grid, room).boxes[0] : null;
}
