// The paths of wires and messages between two places (see places.js). Pure.
//
// A curve is [x0, y0] and then, for each cubic Bézier segment, its two control points and its end.
import { memberOf, messagePath } from './layout/links.js';

const NODE_DOOR = 66; // pixels below its top at which a node is reached

/** The way from one place to another; null when one of them is not in the picture. */
export function route(plan, from, to) {
  if (plan.apiserver === null) return null; // what controls is not shown
  const members = [from, to].map((place) => plan.ring?.spots.find(({ name }) => name === place) ?? memberOf(plan, place));
  if (members.every(Boolean)) return ringRoute(...members);
  if (![from, to].every(isOnNode)) return messagePath(plan, from, to);
  const [a, b] = [from, to].map((place) => insideOf(plan, place));
  if (!a || !b) return null;
  const [x, y] = [(a.x + b.x) / 2, (a.y + b.y) / 2];
  return Math.abs(a.x - b.x) > Math.abs(a.y - b.y) ? [a.x, a.y, x, a.y, x, b.y, b.x, b.y] : [a.x, a.y, a.x, y, b.x, y, b.x, b.y];
}

const isOnNode = (place) => Object.hasOwn(INSIDE, place.split('/')[0]);

/** Where a packet stands within a node: bridge and rules are the kernel's, below all processes. It meets kube-proxy in userspace mode only. */
const INSIDE = {
  node: ({ x, y, h }) => ({ x, y: y + Math.min(h / 2, NODE_DOOR) }),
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

/** Between members: from rim to rim, bent a little to the right, so that there and back are two ways. */
export function ringRoute(a, b) {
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
export const pathData = (curve) => `M${curve[0]} ${curve[1]}C${curve.slice(2).join(' ')}`;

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
