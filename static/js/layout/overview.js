// The layout of Overview and Components, from top to bottom: the control plane, the nodes, and the Services. Pure.
//
// The plan is higher than the pane if folding (node-cards.js) does not save enough, and the pane then scrolls.
import { isHidden } from '../model/health.js';
import { nodeNames } from '../model/objects.js';
import { clamp } from '../words.js';
import { layoutComponents, layoutControlPlane } from './control-plane.js';
import { layoutNodeCards } from './node-cards.js';
import { NODE_GAP } from './node-grid.js';
import { layoutNodes, leastHeight } from './nodes.js';
import { GAP, box, seenOf } from './rhythm.js';
import { layoutStrips, stripsOf } from './strips.js';

const BOTTOM = 3;
const ROOMY = 420; // in a lower pane, the control plane and the strips take less height
const LINKS = [12, 36]; // the least and the most height of the links between the control plane and the nodes

/** The plan for a pane of width × height. `view` (see types.js) has the level `overview` or `components`. */
export function layoutOverview(state, width, height, view) {
  const hasParts = view.level === 'components';
  const isRoomy = height >= ROOMY;
  const wide = width - 2 * GAP;
  const control = (hasParts ? layoutComponents : layoutControlPlane)(state.members, GAP, wide, isRoomy);
  const contents = stripsOf(state, view);
  const below = layoutStrips(contents, { x: GAP, y: 0, w: wide, isRoomy }, view);
  const top = control.control.y + control.control.h + Math.round(clamp((height - 320) / 6, ...LINKS));
  const free = box(GAP, top, wide, height - top - NODE_GAP - below.steadyHeight - BOTTOM);
  const layers = { objects: true, components: hasParts };
  const cards = layoutNodeCards(state, free, view);
  const area = { ...free, h: cards?.height ?? Math.max(free.h, leastHeight(state, wide, layers)) };
  const strips = layoutStrips(contents, { x: GAP, y: top + area.h + NODE_GAP, w: wide, isRoomy }, view);
  const high = Math.max(height, Math.ceil(strips.bottom + BOTTOM - 0.01));
  const seen = seenOf(view, width, high);
  const { boxes, ...nodes } = cards ?? layoutNodes(state, area, { zoom: view.zoom, seen, layers });
  return {
    ...control, ...nodes, level: view.level, width, height: high, seen, area, nodes: boxes, isWired: Boolean(cards) && nodeNames(state).length > 0,
    strips: strips.boxes, services: strips.boxes[0], tour: [[control.etcd], ...(cards ? boxes : [area]).map((one) => [one])],
    selected: view.selected, failingPods: isHidden(state) ? undefined : view.traffic?.failingPods, // the marks would point at a drill's cause
  };
}
