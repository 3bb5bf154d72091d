// The paths of wires and messages between two places (see places.js). Pure.
//
// A curve is [x0, y0] and then, for each cubic Bézier segment, its two control points and its end.
import { messagePath, reversed } from './layout/links.js';
import { GAP } from './layout/rhythm.js';

const NODE_DOOR = 66; // pixels below its top at which a node is reached

/** The way from one place to another; null when one of them is not in the picture. */
export function route(plan, from, to) {
  if (plan.apiserver === null) return null; // what controls is not shown
  if (plan.control && ![from, to].every(isOnNode)) return messagePath(plan, from, to);
  if (plan.isWired && !plan.isColumn && [from, to].includes('apiserver')) {
    const detour = betweenRows(plan, from, to);
    if (detour) return detour;
  }
  const a = endOf(plan, from, to, true);
  const b = endOf(plan, to, from, false);
  if (!a || !b) return null;
  if (a.r && b.r) return ringRoute(a, b);
  if (b.r) return doorRoute(a, b, plan.ring.door);
  if (plan.isColumn && (isNode(from) || isNode(to))) return [a.x, a.y, plan.width - 4, a.y, plan.width - 4, b.y, b.x, b.y]; // round what lies between
  if (isNode(from) || isNode(to) || Math.abs(a.x - b.x) > Math.abs(a.y - b.y)) {
    const middle = (a.x + b.x) / 2;
    return [a.x, a.y, middle, a.y, middle, b.y, b.x, b.y];
  }
  const middle = (a.y + b.y) / 2;
  return [a.x, a.y, a.x, middle, b.x, middle, b.x, b.y];
}

const isNode = (place) => place === 'nodes' || place.startsWith('node/');
const isOnNode = (place) => place.startsWith('node/') || Object.hasOwn(INSIDE, place.split('/')[0]);
const topOf = (room) => ({ x: room.x + room.w / 2, y: room.y });

/** Between the API server and a node that is not in the first column: through the gap above its row. Null for any other place. */
function betweenRows(plan, from, to) {
  const place = from === 'apiserver' ? to : from;
  const node = plan.nodes.find(({ name }) => place === `node/${name}`);
  if (!node || node.x < plan.area.x + 1) return null;
  const door = doorOf(plan, place, from === 'apiserver');
  const [lane, x, y] = [(door.x + plan.area.x) / 2, node.x + 28, node.y - GAP / 2];
  const curve = [door.x, door.y, lane, door.y, lane, y, plan.area.x, y, plan.area.x, y, x - 12, y, x - 12, y, x, y, x, y, x, node.y];
  return from === 'apiserver' ? curve : reversed(curve);
}

/** Where a way ends at `place`, or begins if it `leaves`, when `other` is its other end. */
function endOf(plan, place, other, leaves) {
  if (place === 'apiserver') return doorOf(plan, other, leaves);
  if (place === 'client') return { x: plan.apiserver.x + plan.apiserver.w - 34, y: plan.apiserver.y + 20 };
  if (place === 'controllers' || place === 'scheduler') return topOf(plan[place]);
  if (place === 'etcd') return { x: plan.ring.door.x, y: plan.etcd.y + plan.etcd.h };
  if (place.startsWith('stage/')) return stageOf(plan, place.slice(6));
  if (INSIDE[place.split('/')[0]]) return insideOf(plan, place);
  if (place === 'nodes') return { x: plan.isColumn ? plan.area.x + plan.area.w : plan.area.x - 14, y: plan.area.y + plan.area.h / 2 };
  if (isNode(place)) {
    const node = plan.nodes.find(({ name }) => name === place.slice(5));
    return node ? { x: node.x + (plan.isColumn ? node.w : 0), y: node.y + Math.min(node.h / 2, NODE_DOOR) } : null;
  }
  return plan.ring.spots.find(({ name }) => name === place) ?? null;
}

/** Where a packet stands within a node: bridge and rules are the kernel's, below all processes. It meets kube-proxy in userspace mode only. */
const INSIDE = {
  bridge: ({ x, y, w, h }) => ({ x: x + w / 2, y: y + h - 9 }),
  rules: ({ x, y, w, h }) => ({ x: x + w * 0.83, y: y + h - 9 }),
  proxy: ({ x, y, w, h }) => ({ x: x + w * 0.83, y: y + Math.min(h / 2, NODE_DOOR) }),
  pod: ({ x, y, w, h, pods }, key) => {
    const pod = pods.find((one) => one.key === key || one.keys?.includes(key));
    return pod ? { x: pod.x + pod.w / 2, y: pod.y + pod.h / 2 } : { x: x + w / 2, y: y + h / 2 };
  },
};

/** `bridge/worker-1`, `rules/worker-1`, `pod/worker-1/default/web`. */
function insideOf(plan, place) {
  const [kind, name, ...key] = place.split('/');
  const node = plan.nodes.find((one) => one.name === name);
  return node ? INSIDE[kind](node, key.join('/')) : null;
}

/** The API server has a door to etcd above, one to each neighbour below, and on the right one in and one out. */
function doorOf(plan, other, leaves) {
  const { x, y, w, h } = plan.apiserver;
  if (other === 'controllers' || other === 'scheduler') return { x: topOf(plan[other]).x, y: y + h };
  if (other.startsWith('stage/')) return { x: plan.stages[0].x, y: plan.stages[0].y + plan.stages[0].h / 2 };
  if (other === 'client' || isNode(other)) return { x: x + w, y: leaves ? y + h - 26 : plan.stages[0].y + plan.stages[0].h / 2 };
  return { x: plan.ring.door.x, y };
}

function stageOf(plan, name) {
  const stage = plan.stages.find(({ names }) => names.includes(name));
  return { x: stage.x + stage.w / 2, y: stage.y + stage.h / 2 };
}

/** From the door below into the ring, up through its middle, to the rim of a member. */
function doorRoute(a, b, door) {
  const bend = { x: a.x, y: Math.min(door.y, b.y + (a.y - b.y) * 0.35) };
  const [dx, dy] = [bend.x - b.x, bend.y - b.y];
  const length = Math.hypot(dx, dy) || 1;
  return [a.x, a.y, bend.x, bend.y, bend.x, bend.y, b.x + (dx / length) * b.r, b.y + (dy / length) * b.r];
}

/** Between members: from rim to rim, bent a little to the right, so that there and back are two ways. */
function ringRoute(a, b) {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const length = Math.hypot(dx, dy) || 1;
  const [ux, uy] = [dx / length, dy / length];
  const bend = Math.min(18, length * 0.1);
  const [nx, ny] = [-uy * bend, ux * bend];
  const [x0, y0] = [a.x + ux * a.r, a.y + uy * a.r];
  const [x3, y3] = [b.x - ux * b.r, b.y - uy * b.r];
  return [x0, y0, x0 + (x3 - x0) / 3 + nx, y0 + (y3 - y0) / 3 + ny, x0 + ((x3 - x0) * 2) / 3 + nx, y0 + ((y3 - y0) * 2) / 3 + ny, x3, y3];
}

/** The `d` attribute of a curve. */
export const pathData = ([x, y, ...rest]) => `M${x} ${y}C${rest.join(' ')}`;

/** The point after the part `t` of a curve. Each segment takes a share of `t` by its length. */
export function along(curve, t) {
  if (curve.length === 8) return onSegment(curve, t);
  const segments = Array.from({ length: (curve.length - 2) / 6 }, (_, i) => curve.slice(6 * i, 6 * i + 8));
  const lengths = segments.map((one) => Math.hypot(one[6] - one[0], one[7] - one[1]) + 0.01);
  let left = t * lengths.reduce((sum, length) => sum + length, 0);
  let i = 0;
  for (; i < segments.length - 1 && left > lengths[i]; i += 1) left -= lengths[i];
  return onSegment(segments[i], left / lengths[i]);
}

/** The part of a curve that a dot's straight trail covers. It is short on a curve with corners, which it would cut. */
export const tailOf = (curve, usual) => (curve.length > 8 ? usual / 4 : usual);

function onSegment([x0, y0, x1, y1, x2, y2, x3, y3], t) {
  const u = 1 - t;
  const [a, b, c, d] = [u * u * u, 3 * u * u * t, 3 * u * t * t, t * t * t];
  return [a * x0 + b * x1 + c * x2 + d * x3, a * y0 + b * y1 + c * y2 + d * y3];
}
