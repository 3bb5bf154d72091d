// The layout of the diagram, from top to bottom: the control plane, the nodes, and the Services. Pure.
//
// The plan is higher than the pane if folding (node-cards.js, folded/layout.js) does not save enough, and the pane then scrolls.
import { layoutFolded } from './folded/layout.js';
import { processes } from './model/components.js';
import { nodeNames } from './model/objects.js';
import { layoutOpenParts } from './parts/layout.js';
import { subjectsOfPart } from './parts/links.js';
import { CONTROL_PARTS } from './parts/names.js';
import { NODE_LANES, layoutReconciliation, pinnedBy } from './reconciliations/layout.js';
import { clamp } from './words.js';
import { layoutWorkloadRows } from './workloads/layout.js';
import { cardSizes, layoutComponents, layoutControlPlane } from './layout/control-plane.js';
import { FOLDED_STEP, layoutNodeCards } from './layout/node-cards.js';
import { NODE_GAP } from './layout/node-grid.js';
import { layoutNodes, leastHeight } from './layout/nodes.js';
import { CONTROL_CARDS, omittedOf, withNeededComponents } from './layout/omitted.js';
import { layoutReducedControlPlane } from './layout/reduced-control-plane.js';
import { GAP, box, seenOf } from './layout/rhythm.js';
import { layoutStrips, stripsOf } from './layout/strips.js';

const BOTTOM = 3;
const ROOMY = 420; // in a lower pane, the control plane and the strips take less height
const OPEN_HEIGHT = 240; // what open parts add to that
const PART = { least: 330, around: 210, aroundCard: 480 }; // the heights of an open workload, node or Pod, and of the cards around it
const LOW = 340; // a lower pane leaves out the Services and volumes that a focus does not need
const FLOWS = 26; // the height in which the requests spread from a Service to the nodes
const PHONE = 480;
const NEARLY = 60; // folding is worth it if no more than this is left to scroll
const LINKS = [12, 36]; // the least and the most height of the links between the control plane and the nodes

/** The view of the whole diagram (see view.js). */
export const WHOLE = { x: 0.5, y: 0.5, zoom: 1, layers: { objects: true, components: true, messages: true } };

const NO_CONTROL = { control: box(0, 0, 0, 0), etcd: null, apiserver: null, scheduler: null, controllers: null };

function layoutControl(state, { level, open, omitted, part, byHand }, { w, height, isRoomy }) {
  if (byHand) return byHand.layoutControl(state, { open, omitted, part }, { x: GAP, w, height });
  if (open.length) return layoutOpenParts(state.members, open, { x: GAP, w, height });
  if (level === 'internals') return NO_CONTROL;
  if (level === 'overview') return layoutControlPlane(state.members, GAP, w, omitted);
  const sizes = cardSizes(height, nodeNames(state).length);
  const isReduced = ['etcd-members', ...CONTROL_CARDS].some((name) => omitted.has(name));
  return isReduced ? layoutReducedControlPlane(state.members, { x: GAP, w }, sizes, omitted) : layoutComponents(state.members, GAP, w, isRoomy, sizes);
}

/** The level, its layers and the open parts. Overview has no parts, so an open one shows Components. */
function contentsOf({ level = 'internals', open = [], part, layers, reconciliation }) {
  const whole = { level: 'components', layers: WHOLE.layers, open: [], x: 0.5, y: 0.5, zoom: 1 };
  if (reconciliation) return { ...whole, part: '' };
  if (part) return whole;
  if (level === 'internals') return { level, layers, open: layers.components ? CONTROL_PARTS : [] };
  const components = level === 'components' || open.length > 0;
  return { level: components ? 'components' : 'overview', layers: { objects: true, components }, open };
}

/** A tunnel needs its Pod's own card, and the API server. */
function pinnedByTunnels({ isPinned }, tunnels) {
  const subjects = tunnels.flatMap(({ pod }) => [`pod/${pod}`, 'apiserver/']);
  return subjects.length ? { isPinned: (subject) => subjects.includes(subject) || Boolean(isPinned?.(subject)) } : {};
}

const heightOf = (bottom, pane) => Math.max(pane, Math.ceil(bottom + BOTTOM - 0.01));

/** The plan for a pane of width × height. For `asked`, see View in layout/types.js. */
export function layout(state, width, height, asked = WHOLE) {
  const tunnels = asked.reconciliation ? [] : asked.tunnels ?? [];
  const contents = asked.byHand?.contentsOf(state, asked, height) ?? contentsOf(asked);
  const view = { ...asked, ...contents, ...pinnedByTunnels(asked, tunnels), ...pinnedBy(asked), hasFocus: asked.hasFocus && height < LOW && !state.isDrill };
  const { level, layers, open, part } = view;
  const partSubjects = part ? subjectsOfPart(state, part) : new Set();
  const omitted = omittedOf(state, view);
  const { stops, ...plan } = choosePlan(state, width, height, { ...view, partSubjects, omitted });
  const high = heightOf(plan.bottom, height);
  const parts = level === 'internals' ? [[plan.etcd], [plan.apiserver], [plan.scheduler, plan.controllers]] : [[plan.etcd]];
  const sizes = cardSizes(height, nodeNames(state).length);
  return {
    ...plan, sizes, rows: layoutRows(state, plan, sizes, view), level, open, part, layers, partSubjects, width, height: high, seen: seenOf(view, width, high),
    tour: [...parts, ...stops].map((rooms) => rooms.filter(Boolean)),
    tunnels, omitted: plan.groups && !plan.card ? new Set() : omitted, selected: view.selected, isPinned: view.isPinned, reconciliation: view.reconciliation,
  };
}

/** The rows of workloads are in the card of the closed controller manager, unless an exercise covers that. */
function layoutRows(state, { controllers: card, isControlFolded }, { head, pitch }, view) {
  const isCovered = processes(state, 'controller-manager').some(({ fog }) => fog);
  if (!card || isControlFolded || isCovered || view.open.includes('controllers')) return undefined;
  return layoutWorkloadRows(state, box(card.x, card.y + head, card.w, card.h - head), pitch, view);
}

/** The cluster folds around its open parts if its cards do not fit. A phone, which scrolls either way, keeps the cards. */
function choosePlan(state, width, height, view) {
  const { part, open, firstStep } = view;
  const cards = part && height < PART.least + (view.byHand ? PART.aroundCard : PART.around) ? null : layoutCards(state, width, height, view);
  if (!part && !open.length) return cards;
  const isEtcdOnly = open.join() === 'etcd' && !nodeNames(state).length; // then it takes the height of the nodes
  if (cards?.fits && firstStep !== FOLDED_STEP && !isEtcdOnly) return cards;
  const folded = { ...layoutFolded(state, width, height, view), bestStep: cards?.fits ? cards.bestStep : FOLDED_STEP };
  return part || (width >= PHONE && folded.bottom < height + NEARLY) ? folded : cards;
}

/** An open workload, node or Pod lies between the nodes and the Services. */
function layoutCards(state, width, height, view) {
  const { layers, open, part, omitted } = view;
  const reserved = part ? Math.round(Math.max(PART.least, 0.52 * height)) : 0;
  const rest = height - reserved;
  const isRoomy = rest >= ROOMY + (open.length ? OPEN_HEIGHT : 0);
  const wide = width - 2 * GAP;
  const control = view.reconciliation ? layoutReconciliation(GAP, wide, height) : layoutControl(state, view, { w: wide, height, isRoomy });
  const hasWaitingPods = control.scheduler && !open.includes('scheduler'); // they need no strip
  const contents = layers.objects ? stripsOf(state, view).filter(({ kind }) => kind !== 'Pod' || !hasWaitingPods) : [];
  const below = layoutStrips(contents, { x: GAP, y: 0, w: wide, isRoomy }, view);
  const links = open.length || view.byHand ? LINKS[0] : Math.round(clamp((rest - 320) / 6, ...LINKS));
  const top = control.control.y + control.control.h + (view.reconciliation ? NODE_LANES : links);
  const gap = isRoomy && view.traffic?.calls.length ? FLOWS : NODE_GAP;
  const free = box(GAP, top, wide, rest - top - gap - below.steadyHeight - BOTTOM);
  const shown = layers.objects ? state : { ...state, placed: new Map() };
  const cards = layoutNodeCards(shown, free, { ...view, hasParts: layers.components && !omitted.has('node-components') });
  if (cards && !view.reconciliation) cards.boxes = withNeededComponents(state, view, cards.boxes);
  const area = { ...free, h: cards?.height ?? Math.max(free.h, leastHeight(shown, wide)) };
  const y = top + area.h + gap;
  const strips = layoutStrips(contents, { x: GAP, y: y + reserved, w: wide, isRoomy }, view);
  const seen = seenOf(view, width, heightOf(strips.bottom, height));
  const { boxes, ...nodes } = cards ?? layoutNodes(shown, area, { zoom: view.zoom ?? 1, seen, hasParts: layers.components });
  return {
    ...control, ...nodes, area, nodes: boxes, isWired: Boolean(cards) && nodeNames(state).length > 0,
    strips: strips.boxes, services: strips.boxes.find(({ kind }) => kind === 'Service'), bottom: strips.bottom, stops: (cards ? boxes : [area]).map((one) => [one]),
    partBox: part ? box(GAP, y, wide, reserved - NODE_GAP) : undefined, fits: cards ? cards.bestStep >= 0 : area.h <= free.h,
  };
}
