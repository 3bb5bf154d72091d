// The whole diagram: its regions, and which of them a change draws again.
import { tr } from '../language.js';
import { Scene } from '../scene.js';
import { drawGroups } from '../folded/draw.js';
import { WHOLE, layout } from '../layout.js';
import { nodeNames } from '../model/objects.js';
import { moveBoundPods } from '../nodes/arrivals.js';
import { drawPodButton, drawSmallTiles, drawTile } from '../nodes/tiles.js';
import { drawToggle } from '../parts/buttons.js';
import { drawPartLinks } from '../parts/links.js';
import { drawReconciliation } from '../reconciliations/draw.js';
import { drawWorkloadRows } from '../workloads/draw.js';
import { drawControlPlane, drawProcesses } from './control-plane.js';
import { drawApiserver, drawControllers, drawScheduler } from './control.js';
import { hasSharedPaths, podAt } from './crowd.js';
import { drawEtcd, drawEtcdCard } from './etcd.js';
import { drawNodeCard } from './node-cards.js';
import { drawRequests } from './requests.js';
import { drawStrips } from './strips.js';
import { drawTunnels } from './tunnels.js';
import { drawEndpointLinks, drawWires } from './wires.js';

const CONTROL_PLANE = ['etcd', 'apiserver', 'controllers', 'scheduler'];
const STRIPS = ['services', 'volumes', 'workloads', 'nodes'];
const FAR_INTERVAL = 150; // milliseconds between two drawings of very many nodes; what waits is drawn with the next second

/** The changes that can move something. */
const PLACED_BY = ['etcd', ...STRIPS];

/** A part of the control plane has one region, whether it is open or closed. The two stack their shapes differently, so they share none. */
function part(name, drawOpen, drawClosed = () => {}) {
  const draw = (pen, state, plan, now) => {
    if (!plan[name] || plan.reconciliation) return;
    if (!plan.open.includes(name)) return plan.isControlFolded || pen.group('closed', {}, (inside) => drawClosed(inside, state, plan, now));
    drawOpen(pen, state, plan, now);
    drawToggle(pen, name, plan[name], true);
  };
  return [name, draw, [name]];
}

const drawFrame = (pen, state, plan, now) => plan.apiserver && !plan.isControlFolded && (plan.level === 'overview' ? drawControlPlane : drawProcesses)(pen, state, plan, now);

/** The regions from back to front: [name, draw(pen, state, plan, now), the changes that it shows (see model/regions.js)]. */
export const REGIONS = [
  ['control-plane', drawFrame, CONTROL_PLANE], ['wires', drawWires, ['nodes']], part('etcd', drawEtcd, drawEtcdCard),
  part('apiserver', drawApiserver), part('scheduler', drawScheduler), part('controllers', drawControllers), ['workloads', drawWorkloadRows, ['workloads', 'nodes']],
  ['nodes', drawNodes, ['nodes']], ['services', drawStrips, STRIPS], ['endpoints', drawEndpointLinks, STRIPS], ['requests', drawRequests, STRIPS],
  ['tunnels', drawTunnels, STRIPS], ['folded', drawGroups, PLACED_BY], ['part', drawPartLinks, PLACED_BY], ['reconciliation', drawReconciliation, PLACED_BY],
];

export class Stage {
  constructor(svg) {
    this.svg = svg;
    this.scene = new Scene(svg);
    this.laidOutAt = 0;
    this.plan = null;
    this.state = null; // as it was last drawn
    this.pointer = null; // where it is in the diagram
  }

  /**
   * Draw `state` in a pane of `size`: [width, height, pixels of the screen for each of the diagram's]. `now` is {time, hops}: the
   * cluster's time, and the director's. `changes` is a set of what changed, or null for everything.
   */
  draw(state, size, now, changes = null, view = WHOLE) {
    const movers = view.omit?.length ? [...PLACED_BY, ...CONTROL_PLANE] : PLACED_BY; // an omitted card appears when it fails
    if (this.plan && changes && !movers.some((name) => changes.has(name))) return this.paint(state, now, changes);
    if (this.plan?.isFar && changes && performance.now() - this.laidOutAt < FAR_INTERVAL) return this.paint(state, now, new Set([...changes].filter((name) => name !== 'nodes')));
    const plan = layout(state, size[0], size[1], view);
    const isMoved = !this.plan || signature(plan) !== signature(this.plan);
    if (this.plan && plan.level !== this.plan.level) this.scene.clear();
    if (this.plan && (plan.mode !== this.plan.mode || Boolean(plan.ring) !== Boolean(this.plan.ring))) this.keepFocus();
    this.plan = plan;
    if (isMoved) this.svg.setAttribute('viewBox', [plan.seen.x, plan.seen.y, plan.seen.w, plan.seen.h].map((value) => Math.round(100 * value) / 100).join(' '));
    this.laidOutAt = performance.now();
    return this.paint(state, now, isMoved ? null : changes);
  }

  /** The focus stays on its subject when another element replaces the one that has it. */
  keepFocus() {
    const subject = document.activeElement?.closest('#picture .hit')?.dataset.inspect;
    if (subject) queueMicrotask(() => this.svg.querySelector(`.hit[data-inspect="${CSS.escape(subject)}"]`)?.focus());
  }

  paint(state, now, changes) {
    for (const [name, draw, shown] of REGIONS) {
      if (!changes || shown.some((change) => changes.has(change))) this.scene.region(name, (pen) => draw(pen, state, this.plan, now));
    }
    if (this.state?.floor === state.floor) moveBoundPods(this.svg, this.state, this.plan); // a snapshot has a new floor
    this.state = state;
    this.drawPointed();
  }

  /** The pointer is at this place of the window, or has left the diagram (null). */
  point(event) {
    const isNeeded = event && this.plan && hasSharedPaths(this.state, this.plan);
    if (!isNeeded && !this.pointer) return;
    this.pointer = isNeeded ? new DOMPoint(event.clientX, event.clientY).matrixTransform(this.svg.getScreenCTM().inverse()) : null;
    this.drawPointed();
  }

  drawPointed() {
    const pod = this.pointer && hasSharedPaths(this.state, this.plan) && podAt(this.plan, this.pointer);
    this.scene.region('pointed', (pen) => pod && drawPodButton(pen, this.state, pod, false));
  }
}

const signature = (plan) => JSON.stringify([
  plan.level, [...plan.omitted], plan.podStyle, plan.folding, plan.machines, plan.seen, plan.mode, plan.detail, plan.open, plan.etcd, plan.apiserver, plan.area, plan.partBox, plan.card, plan.scheduler, plan.nodes.length, (plan.members ?? plan.ring?.spots)?.length,
]);

function drawNodes(pen, state, plan, now) {
  if (plan.groups) return;
  const draw = plan.mode === 'compact' ? drawTile : drawNodeCard;
  if (!nodeNames(state).length) pen.text('none', plan.area.x + plan.area.w / 2, plan.area.y + plan.area.h / 2, tr('no worker nodes: all Pods stay Pending'), 'mute middle');
  pen.group(plan.mode, { transform: plan.detail === 1 ? null : `scale(${1 / plan.detail})` }, (all) => {
    if (plan.isFar) return drawSmallTiles(all, state, plan.nodes);
    for (const spot of plan.nodes) {
      all.group(spot.name, { class: 'born', role: 'group', 'aria-label': tr('node {node}', { node: spot.name }) }, (inside) => draw(inside, state, plan, spot.card ?? spot, now.time));
    }
  });
}
