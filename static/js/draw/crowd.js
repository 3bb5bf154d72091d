// The Pods of a crowded diagram. An element for each would take longer than a frame to draw, so there is one path for each color and state.
// Only the Pod under the pointer gets an element, which you can click. Pure.
import { colorClass, cross, hexagon } from '../marks/pod.js';

const CROWD = 150; // Pods
const SPECK = 3.5; // below this radius, a Pod is a square without an outline, which is faster to paint

export const isCrowd = (state) => state.tables.pods?.size >= CROWD;

/** Whether the Pods are large enough to point at, and too many for an element each. */
export const hasSharedPaths = (state, plan) => plan.mode === 'compact' && isCrowd(state);

const tenths = (value) => Math.round(10 * value) / 10;
const square = (x, y, side) => `M${tenths(x)} ${tenths(y)}h${side}v${side}h${-side}z`;

/** Draws `replicas[i]` at `circles[i]`. The Pods that look alike share a path. */
export function drawShapes(pen, circles, replicas) {
  const paths = new Map();
  let crosses = '';
  for (const [index, { x, y, r }] of circles.entries()) {
    const { workload, is_old: isOld, state } = replicas[index];
    const look = `${state} ${colorClass(workload)}${isOld ? ' is-old' : ''}${r < SPECK ? ' speck' : ''}`;
    const center = { x: Math.round(x), y: Math.round(y), r: tenths(r) };
    paths.set(look, (paths.get(look) ?? '') + (r < SPECK ? square(x - r, y - r, tenths(2 * r)) : hexagon(center)));
    if (state === 'failed' && r >= SPECK) crosses += cross({ ...center, r: 0.36 * r });
  }
  for (const [look, d] of paths) {
    const [state, ...classes] = look.split(' ');
    pen.path(look, d, `pods replica replica-shape ${classes.join(' ')}`, { 'data-pod-state': state });
  }
  if (crosses) pen.path(`crosses ${[...paths.keys()]}`, crosses, 'pods replica-cross'); // a new key keeps them on top
}

/** The Pod whose shape is at a point of the diagram, with its place in the diagram's coordinates. Returns undefined if there is none. */
export function podAt({ nodes, detail }, point) {
  const has = ({ x, y, w, h }, times) => point.x * times >= x && point.x * times <= x + w && point.y * times >= y && point.y * times <= y + h;
  const pod = nodes.find((node) => has(node, 1))?.pods.find((one) => has(one, detail));
  return pod && { key: pod.key, x: pod.x / detail, y: pod.y / detail, w: pod.w / detail, h: pod.h / detail };
}
