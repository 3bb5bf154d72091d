// @ts-check
// What a role changes in the layout of the diagram. layout.js gets this module as `view.byHand`, so that a cluster
// without a role does not load it. Pure.
/** @import {Plan, State, View} from '../layout/types.js' */
import { QUEUES } from '../events.gen.js';
import { clusterGroups } from '../folded/groups.js';
import { layoutRows } from '../folded/rows.js';
import { box } from '../layout/rhythm.js';
import { CONTROL_PARTS } from '../parts/names.js';
import { layoutControl } from './control-plane.js';

export { layoutControl };

/**
 * Whether a Pod without a node is your work. One with a scheduling gate, or for another scheduler, is not.
 * @type {(state: State, key: string) => boolean}
 */
export const isInCard = ({ manualRoles, tables }, key) =>
  manualRoles.includes('scheduler') && !['', QUEUES.GATED].includes(tables.pods.get(key).queue);

/** The parts that Internals opens, from this height of the pane. The card has the room of the others. */
const INTERNALS = [
  { from: 760, parts: CONTROL_PARTS },
  { from: 560, parts: ['etcd'] },
  { from: 0, parts: [] },
];
const LOW = 420; // in a lower pane, the gauges and the Pods get the room of the nodes' healthy components
const [EDGE, LINK, BUS] = [3, 6, 12];
const PART_LEAST = 150;

/**
 * Returns the level, the layers, the open parts and what is omitted. The card does not zoom, and Overview has no room
 * for it, so it has the control plane of Components.
 * @type {(state: State, view: View, height: number) => Partial<View> & { x: number, y: number, zoom: number }}
 */
export function contentsOf({ manualRoles }, { level, open = [], part, omit = [] }, height) {
  const isInternals = level === 'internals' && !part;
  const byLevel = isInternals ? INTERNALS.find(({ from }) => height >= from)?.parts : [];
  const isScheduler = manualRoles.includes('scheduler');
  const opened = CONTROL_PARTS.filter((name) => !part && (open.includes(name) || byLevel?.includes(name)));
  const needed = ['apiserver', ...(isScheduler ? ['scheduler', 'node-usage'] : [])];
  return {
    ...{ x: 0.5, y: 0.5, zoom: 1 },
    level: isInternals ? level : 'components',
    layers: { objects: true, components: level !== 'overview' || opened.length > 0, messages: true },
    open: opened.filter((name) => name !== 'scheduler' || !isScheduler),
    omit: [...omit.filter((name) => !needed.includes(name)), ...(height < LOW ? ['node-components'] : [])],
  };
}

/**
 * The control plane keeps its cards, and the nodes and the Services fold into chips above and below an open detail.
 * @type {(state: State, view: View, pane: { x: number, w: number, height: number }) => Plan}
 */
export function layoutFolded(state, view, pane) {
  const { open = [], omitted = new Set(), part } = view;
  const plan = layoutControl(state, { open, omitted, part }, pane);
  const [nodes, ...others] = clusterGroups(state, view);
  const upper = layoutRows([nodes], { ...pane, y: plan.control.y + plan.control.h + BUS });
  const top = upper.bottom + LINK;
  const rest = pane.height - top - LINK - layoutRows(others, { ...pane, y: 0 }).bottom - EDGE;
  const partBox = part ? box(pane.x, top, pane.w, Math.max(PART_LEAST, rest)) : undefined;
  const lower = layoutRows(others, { ...pane, y: partBox ? top + partBox.h + LINK : top });
  return { ...plan, partBox, groups: [...upper.boxes, ...lower.boxes], bottom: lower.bottom };
}
