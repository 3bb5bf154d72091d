// The links of the diagram, as curves (see ways.js). They run in the gaps between cards. Pure.
import { BY_HAND } from '../places.js';
import { NODE_GAP } from './node-grid.js';
import { GAP } from './rhythm.js';

const centreOf = ({ x, y, w, h }) => ({ x: x + w / 2, y: y + h / 2 });

/** Straight lines through these [x, y], as a curve. */
export const polyline = (first, ...rest) => [...first, ...rest.flatMap((point, i) => [...(rest[i - 1] ?? first), ...point, ...point])];
const downwards = (a, b) => polyline([a.x, a.y], [a.x, (a.y + b.y) / 2], [b.x, (a.y + b.y) / 2], [b.x, b.y]);
const sideways = (a, b) => polyline([a.x, a.y], [(a.x + b.x) / 2, a.y], [(a.x + b.x) / 2, b.y], [b.x, b.y]);

/** The same curve from its end to its start. */
export const reversed = (curve) => curve.map((_, i) => curve[curve.length - 2 - i + 2 * (i % 2)]);

/** The path of a message between two places (see places.js). Returns null if this level does not draw both. */
export function messagePath(plan, from, to) {
  if (from === 'apiserver') return linkTo(plan, to);
  const back = to === 'apiserver' && linkTo(plan, from);
  return back ? reversed(back) : null;
}

export const memberOf = (plan, place) => (plan.level !== 'overview' ? plan.members?.find(({ name }) => name === place) : undefined);

/** The link from the API server to a place, or null. At Overview, the control plane stands for the API server. */
export function linkTo(plan, place) {
  if (plan.links && place in plan.links) return plan.links[place];
  if (place === BY_HAND) return linkTo(plan, 'client'); // the diagram does not show the card
  const chip = plan.groups && chipOf(plan, place);
  if (chip) return chipLink(plan, chip);
  if (place === 'nodes' || place.startsWith('node/')) return nodeLink(plan, place);
  if (place === 'client') return plan.client && clientLink(plan);
  if (plan.level === 'overview' || plan.omitted?.has('apiserver') || plan.omitted?.has(place)) return null;
  if (place.startsWith('stage/')) return plan.stages ? toStage(plan.stages, place.slice('stage/'.length)) : refusal(plan.apiserver);
  if (plan.isStacked && ['scheduler', 'controllers'].includes(place)) return alongLane(plan, plan[place]);
  if (['etcd', 'scheduler', 'controllers'].includes(place)) return between(plan.apiserver, plan[place]);
  const spot = plan.ring?.spots.find(({ name }) => name === place);
  if (spot) return intoRing(between(plan.apiserver, plan.etcd), spot, plan.ring.centre, plan.etcd);
  const member = memberOf(plan, place);
  if (!member) return null;
  const link = between(plan.apiserver, plan.etcd);
  const [x, y] = link.slice(-2);
  const above = member.cell.y - 2;
  return [...link, ...polyline([x, y], [x, above], [member.x, above], [member.x, member.y - member.r]).slice(2)];
}

/** The count stands for a node without a chip, and clients enter a folded control plane at its corner. */
function chipOf(plan, place) {
  if (place.startsWith('node/')) return plan.nodes.find(({ subject }) => subject === place) ?? plan.groups.find(({ kind }) => kind === 'Node')?.chips.at(-1);
  if (place === 'client' && plan.isControlFolded) return { ...plan.control, w: 0 };
  const isFolded = plan.isControlFolded && ['etcd', 'scheduler', 'controllers'].includes(place) && !plan.open.includes(place);
  return isFolded ? plan[place] : undefined;
}

/** Below the control plane to a chip of the folded cluster. The link to a lower line of nodes runs around the upper ones. */
function chipLink({ apiserver, control, area, trunk: x = centreOf(apiserver).x }, chip) {
  const bottom = control.y + control.h;
  const bus = Math.max(bottom + 2, (bottom + area.y) / 2);
  const middle = centreOf(chip).x;
  const lane = chip.y - 1.5;
  const path = chip.y > area.y + GAP ? [[area.x, bus], [area.x, lane], [middle, lane]] : [[middle, bus]];
  return polyline([x, apiserver.y + apiserver.h], [x, bus], ...path, [middle, chip.y < bottom ? chip.y + chip.h : chip.y]);
}

/** Continues a link along the right edge of etcd, clear of the logs, and through the middle of the ring to the rim of a member. */
function intoRing(link, spot, centre, etcd) {
  const length = Math.hypot(centre.x - spot.x, centre.y - spot.y) || 1;
  const rim = [spot.x + ((centre.x - spot.x) * spot.r) / length, spot.y + ((centre.y - spot.y) * spot.r) / length];
  const [x, y] = link.slice(-2);
  const right = etcd.x + etcd.w - 3;
  const around = polyline([x, y], [right, y], [right, centre.y]).slice(2);
  return [...link, ...around, centre.x, centre.y, centre.x, centre.y, ...rim];
}

function toStage(stages, name) {
  const { x, y } = centreOf(stages.find(({ names }) => names.includes(name)));
  return polyline([stages[0].x, y], [x, y]);
}

/** A rejected request ends inside the API server. */
const refusal = ({ x, y, w }) => sideways({ x: x + w - 30, y: y + 12 }, { x: x + w - 14, y: y + 12 });

const alongLane = ({ apiserver, trunk }, card) => polyline([trunk, apiserver.y + apiserver.h], [trunk, card.y + 12], [card.x, card.y + 12]);

/** Between the facing edges of two cards. */
function between(a, b) {
  const [from, to] = [a, b].map(centreOf);
  const isAligned = to.x > a.x && to.x < a.x + a.w;
  if (isAligned && b.y >= a.y + a.h) return polyline([to.x, a.y + a.h], [to.x, b.y]);
  if (b.h > 2 * a.h && b.x + b.w <= a.x) return polyline([a.x, from.y], [b.x + b.w, from.y]);
  if (b.y + b.h <= a.y && b.h > 6 * a.h) return polyline([from.x, a.y], [from.x, b.y + b.h]);
  if (b.y + b.h <= a.y) return downwards({ x: from.x, y: a.y }, { x: to.x, y: b.y + b.h });
  return b.x > a.x ? sideways({ x: a.x + a.w, y: from.y }, { x: b.x, y: to.y }) : sideways({ x: a.x, y: from.y }, { x: b.x + b.w, y: to.y });
}

function clientLink({ level, client, control, apiserver, etcd, controllers }) {
  if (level === 'overview') return sideways({ x: control.x, y: centreOf(client).y }, { x: client.x + client.w, y: centreOf(client).y });
  if (!etcd || apiserver.y < etcd.y + etcd.h) return between(apiserver, client);
  const [x, y] = [control.x + control.w - 4, Math.min(apiserver.y, (controllers ?? apiserver).y) - 5]; // around etcd, inside the edge of the control plane
  const start = { x: centreOf(apiserver).x, y: apiserver.y };
  const end = { x: client.x + client.w, y: centreOf(client).y };
  return polyline([start.x, start.y], [start.x, y], [x, y], [x, end.y], [end.x, end.y]);
}

/** Along a bus to the top of a node in the first row. The link to a lower row runs down the gap on the node's left. */
function nodeLink({ apiserver, control, area, nodes, isWired, trunk: x = centreOf(apiserver).x }, place) {
  const bus = isWired ? (2 * (control.y + control.h) + area.y) / 3 : area.y - GAP / 2;
  const trunk = [[x, apiserver.y + apiserver.h], [x, bus]];
  if (place === 'nodes') return polyline(...trunk);
  const node = nodes.find(({ name }) => name === place.slice('node/'.length));
  if (!node) return null;
  const middle = centreOf(node).x;
  if (!isWired || node.y < area.y + 1) return polyline(...trunk, [middle, bus], [middle, node.y]);
  const gap = node.x - NODE_GAP / 2;
  return polyline(...trunk, [gap, bus], [gap, node.y + 14], [node.x, node.y + 14]);
}

/** From the API server, down the gap on a node's left, to the shape of the Pod `key`. Returns null if that has no card. */
export function tunnelLink(plan, key) {
  const hasPod = ({ keys }) => keys.includes(key);
  const node = plan.mode === 'named' && !plan.groups && plan.nodes.find(({ pods }) => pods.some(hasPod));
  if (!node) return null;
  const pod = node.pods.find(hasPod);
  const [x, y, , , , , , bus] = nodeLink(plan, 'nodes');
  const [shape] = pod.shapes;
  const [gap, lane] = [node.x - NODE_GAP / 2, pod.x - 3];
  const isFirst = pod.x < node.x + 2 * node.side;
  const end = [pod.x + shape.x - 0.87 * shape.r, pod.y + shape.y];
  const inside = isFirst ? [[gap, end[1]]] : [[gap, pod.y - 1], [lane, pod.y - 1], [lane, end[1]]];
  return polyline([x, y], [x, bus], [gap, bus], ...inside, end);
}

/** From a Service's card to the shape of the Pod `key`. Returns null if one of them is not drawn. */
export function endpointLink(plan, service, key) {
  const { services, nodes, area, mode, partBox } = plan;
  const card = services?.cards.find(({ subject }) => subject === `service/${service}`);
  if (!card || mode !== 'named' || partBox) return null;
  const hasPod = ({ keys }) => keys.includes(key);
  const node = nodes.find(({ pods }) => pods.some(hasPod));
  if (!node) return null;
  const [x, y] = [centreOf(card).x, card.y < services.y + GAP ? card.y : services.y];
  const inside = pathInNode(node, node.pods.find(hasPod));
  const bottom = area.y + area.h;
  const [gap, below] = [node.x + node.w + NODE_GAP / 2, node.y + node.h + NODE_GAP / 2];
  const points = below < bottom ? [[gap, below], [inside[0][0], below], ...inside] : inside;
  const [[entry]] = points;
  return [x, y, x, bottom + 2, entry, y - 2, ...polyline([entry, bottom], ...points)];
}

/** The points from a node's lower edge to a Pod. The path to a tile above another one runs along the node's side. */
function pathInNode(node, pod) {
  const { x } = centreOf(pod);
  const [left, bottom] = [pod.x - node.side / 2, pod.y + pod.h];
  if (!pod.isTile) return [[left, pod.y + pod.shapes[0].y], [pod.x, pod.y + pod.shapes[0].y]];
  if (!node.pods.some((other) => other.y > pod.y && other.x < x + 4 && x - 4 < other.x + other.w)) return [[x, bottom]];
  const side = x < centreOf(node).x ? node.x + node.side / 2 : node.x + node.w - node.side / 2;
  return [[side, bottom + 1], [x, bottom + 1], [x, bottom - 2]];
}
