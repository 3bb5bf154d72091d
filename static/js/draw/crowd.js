// The Pods of a crowded diagram. An element for each would take longer than a frame to draw, so a node has one path for each color and state.
// Only the Pod under the pointer gets an element, which you can click. Pure.
import { tr } from '../language.js';
import { CORNER } from '../layout/rhythm.js';
import { colorClass, cross, hexagon } from '../marks/pod.js';

const CROWD = 150; // Pods

export const isCrowd = (state) => state.tables.pods?.size >= CROWD;

/** Whether the Pods of this plan are drawn here, and not as elements. */
export const hasSquares = (state, plan) => isCrowd(state) && Boolean(plan.hasSquarePods);

/** Draws `replicas[i]` at `circles[i]`. The Pods that look alike share a path. */
export function drawShapes(pen, circles, replicas) {
  const paths = new Map();
  let crosses = '';
  for (const [index, { x, y, r }] of circles.entries()) {
    const { workload, is_old: isOld, state } = replicas[index];
    const look = `${workload}/${isOld ? 'is-old' : ''}/${state}`;
    const center = { x: Math.round(x), y: Math.round(y), r };
    paths.set(look, (paths.get(look) ?? '') + hexagon(center));
    if (state === 'failed') crosses += cross({ ...center, r: 0.36 * r });
  }
  for (const [look, d] of paths) {
    const [workload, age, state] = look.split('/');
    pen.path(look, d, `pods replica replica-shape ${colorClass(workload)} ${age}`, { 'data-pod-state': state });
  }
  if (crosses) pen.path(`crosses ${[...paths.keys()]}`, crosses, 'pods replica-cross'); // a new key keeps them on top
}

/** The Pod whose square is at a point of the diagram, with its place in the diagram's coordinates. Returns undefined if there is none. */
export function podAt({ nodes, detail }, point) {
  const has = ({ x, y, w, h }, times) => point.x * times >= x && point.x * times <= x + w && point.y * times >= y && point.y * times <= y + h;
  const pod = nodes.find((node) => has(node, 1))?.pods.find((one) => has(one, detail));
  return pod && { key: pod.key, x: pod.x / detail, y: pod.y / detail, w: pod.w / detail, h: pod.h / detail };
}

export function drawPointedPod(pen, state, { key, x, y, w, h }) {
  const says = `${tr('Pod {pod}', { pod: key })}, ${state.tables.pods.get(key)?.word}`;
  pen.button(key, `pod/${key}`, says, 'tile', (inside) => inside.rect('area', x, y, w, h, Math.min(CORNER.mark, h / 4), 'area'));
}
