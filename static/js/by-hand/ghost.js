// @ts-check
// Shows a Pod on the node that you are about to give it: its shape, and its request on the node's gauge. Pure.
/** @import {Box, Pen, Plan, State} from '../layout/types.js' */
import { fit, width } from '../draw/letters.js';
import { decimal, tr } from '../language.js';
import { LINE } from '../layout/node-head.js';
import { SPACE, nameWidth } from '../layout/pod-places.js';
import { box } from '../layout/rhythm.js';
import { drawGauge } from '../marks/gauge.js';
import { drawPod } from '../marks/pod.js';
import { nameOf } from '../model/replicas.js';
import { gaugesOf } from '../nodes/usage.js';

/**
 * @typedef {object} GhostGauge
 * @property {string} unit
 * @property {number} limit
 * @property {number} requested Without the new Pod.
 * @property {number} added
 * @property {string} shortage Such as "0.5 CPUs too few", or empty.
 * @property {{ value: number, workload?: string }[]} segments
 */

const ROUNDING = 1e-6;
const RADII = [21, 14, 9];
const BOLD = 'small strong';

/** @type {Record<string, string>} A resource of a preview, as nodes/usage.js names it. */
const FIELDS = { cpu: 'cpu', memory: 'mem' };

/**
 * Returns the gauge of the resource that would be scarcest, or null if the preview has none. `segments` are the Pods
 * that the node has. One of them stands for those that the diagram does not show yet.
 * @type {(state: State, node: string, preview: import('./requests.js').Preview) => GhostGauge | null}
 */
export function ghostGauge(state, node, { gauges = [], shortage = '' }) {
  const shareOf = (/** @type {(typeof gauges)[number]} */ { requested, added, allocatable }) =>
    added ? (requested + added) / allocatable : 0;
  const [scarcest] = gauges.toSorted((a, b) => shareOf(b) - shareOf(a));
  const drawn = scarcest && gaugesOf(state, node).find(({ field }) => field === FIELDS[scarcest.resource]);
  if (!drawn || !scarcest.allocatable) return null;
  const [requested, added, limit] = [scarcest.requested, scarcest.added, scarcest.allocatable].map(
    (value) => value / drawn.size,
  );
  const known = drawn.sum <= requested + ROUNDING ? drawn.segments : [];
  const segments = [...known, { value: Math.max(0, requested - (known.length ? drawn.sum : 0)) }];
  return { unit: drawn.unit, limit, requested, added, shortage, segments };
}

/** @type {(pod: Plan) => Box} A row is as wide as its column, but its text is usually shorter. */
function occupiedBy(pod) {
  const note = width([pod.status, ...pod.notes].join(' · '), BOLD);
  const used = pod.indent + nameWidth(/** @type {any} */ (pod)) + SPACE + note;
  return box(pod.x, pod.y, pod.isTile || pod.isGroup ? pod.w : Math.min(pod.w, used), pod.h);
}

/**
 * Returns the largest circle that covers no Pod of a node's card, or null if there is no room.
 * @type {(node: Plan, taken?: Box[]) => import('../marks/types.js').Circle | null}
 */
export function freePlace({ x, y, w, h, top, pods }, taken = []) {
  if (top === undefined) return null; // a tile or a chip
  const occupied = [...pods.map(occupiedBy), ...taken];
  for (const r of RADII) {
    const isFree = (/** @type {number} */ cx, /** @type {number} */ cy) =>
      occupied.every(
        (pod) => Math.abs(pod.x + pod.w / 2 - cx) > pod.w / 2 + r || Math.abs(pod.y + pod.h / 2 - cy) > pod.h / 2 + r,
      );
    for (let cy = y + h - r - 7; cy - r >= top; cy -= r) {
      for (let cx = x + w - r - 10; cx - r >= x + 8; cx -= r) if (isFree(cx, cy)) return { x: cx, y: cy, r };
    }
  }
  return null;
}

/** @type {(pen: Pen, state: State, key: string, circle: import('../marks/types.js').Circle) => void} */
export function drawGhostPod(pen, state, key, circle) {
  const [workload] = nameOf(key, state.tables.pods.get(key));
  drawPod(pen, 'ghost', /** @type {any} */ ({ workload, state: 'starting' }), circle);
}

/** @param {number} value */
const amount = (value) => decimal(Number(value.toFixed(value < 0.1 ? 3 : 2)));

/**
 * Covers the node's gauge with one that includes the Pod. A card without a gauge gets it at its lower edge.
 * @type {(pen: Pen, node: Plan, gauge: GhostGauge) => void}
 */
export function drawGhostGauge(pen, node, { unit, limit, requested, added, shortage, segments }) {
  if (node.top === undefined) return;
  const sum = requested + added;
  const isExcess = added > 0 && sum > limit + ROUNDING;
  /** @type {Box} */
  const { x, y, w, h } = node.usage ?? box(node.x + 6, node.y + node.h - LINE - 3, node.w - 12, LINE);
  const values = { sum: amount(sum), limit: amount(limit), unit };
  const figures = `${values.sum}/${values.limit} ${unit}`;
  const sentence = tr('{sum} of {limit} {unit} requested', values);
  const isTall = h > LINE;
  const texts = shortage ? [`${figures} · ${shortage}`, shortage, figures] : [...(isTall ? [sentence] : []), figures];
  const text = fit(texts, isTall ? w : 0.5 * w, BOLD);
  const left = isTall ? 0 : Math.max(70, width(text, BOLD)) + 6;
  const bar = box(x + left, y + 1, w - left, isTall ? 13 : 11);
  const xOf = (/** @type {number} */ value) => bar.x + (value / Math.max(limit, sum)) * bar.w;
  const start = xOf(requested);
  const end = xOf(Math.max(limit, requested));
  pen.rect('cover', x - 2, y - 1, w + 4, h + 1, 3, 'ghost-cover');
  drawGauge(pen, { limit, segments }, { ...bar, w: xOf(limit) - bar.x });
  if (added) pen.rect('added', start, bar.y, Math.max(3, xOf(sum) - start), bar.h, 2, 'ghost-request');
  if (isExcess) pen.rect('excess', end, bar.y, Math.max(3, xOf(sum) - end), bar.h, 2, 'ghost-excess');
  pen.text('text', x, y + h - 4, text, `${BOLD} ${isExcess ? 'tone-bad' : 'ghost-text'}`);
}
