// @ts-check
// The Pods that wait at the scheduler, and why the first of them fits on no node.
/** @import {Box, Pen, Plan, State} from '../layout/types.js' */
import { QUEUES } from '../events.gen.js';
import { decimal, tr } from '../language.js';
import { replicaOf } from '../layout/pod-groups.js';
import { drawGauge } from '../marks/gauge.js';
import { drawPod } from '../marks/pod.js';
import { isSecret } from '../model/hidden.js';
import { unplaced } from '../model/objects.js';
import { refusal, shortageOf } from '../model/work.js';
import { nameOf, shortPodName } from '../model/replicas.js';
import { fit, width } from './letters.js';

const [CAPTION, GAUGE] = [290, 40]; // the width that further Pods leave to the first, and the least width of its gauge
const SPACE = 6;

/** @type {(pen: Pen, state: State, key: string, box: Box, drawMore?: (pen: Pen) => void) => void} */
function drawWaitingPod(pen, state, key, { x, y, w, h }, drawMore) {
  const { word, tone } = state.tables.pods.get(key);
  const says = tr('Pod {pod}, waiting for a node: {queue}', { pod: key, queue: word });
  const replica = { ...replicaOf(state, key), subject: `pod/${key}`, title: `${shortPodName(state, key)} ${word}` };
  pen.button(`pod-${key}`, `pod/${key}`, says, `pod ${tone} queued`, (/** @type {Pen} */ inside) => {
    inside.rect('area', x, y, w, h, 6, 'area');
    drawPod(inside, 'pod', { ...replica, state: 'starting' }, { x: x + h / 2, y: y + h / 2, r: h / 2 - 1 });
    drawMore?.(inside);
  });
}

/** @type {(pen: Pen, state: State, keys: string[], box: Box) => void} A count stands for the Pods that do not fit. */
export function drawPodRow(pen, state, keys, { x, y, w, h }) {
  const room = keys.length * h <= w ? w : Math.max(0, w - width(`+${keys.length}`, 'small strong') - 2);
  const shown = keys.slice(0, Math.floor(room / h));
  for (const [index, key] of shown.entries()) drawWaitingPod(pen, state, key, { x: x + index * h, y, w: h, h });
  const rest = keys.slice(shown.length).map((key) => `pod/${key}`);
  const more = { 'data-contains': rest.join(' ') };
  if (rest.length)
    pen.text('more', x + shown.length * h + 2, y + h / 2 + 4, `+${rest.length}`, 'small strong pod wait', more);
}

/** @type {(pen: Pen, state: State, plan: Plan, box: Box) => void} */
export function drawWaitingPods(pen, state, { isPinned }, { x, y, w, h }) {
  const rank = (/** @type {string} */ key) => (isPinned?.(`pod/${key}`) ? 2 : Number(isRefused(state, key)));
  const [first, ...others] = /** @type {string[]} */ (unplaced(state)).toSorted((a, b) => rank(b) - rank(a));
  const needed = isRefused(state, first) ? CAPTION + GAUGE : CAPTION / 2 - 12;
  const row = Math.min(others.length * h, Math.max(h, w - h - needed, width(`+${others.length} `, 'strong')));
  const caption = { x: x + h + 3, y, w: w - row - h - 7, h };
  drawWaitingPod(pen, state, first, { x, y, w: w - row, h }, (inside) => drawReason(inside, state, first, caption));
  drawPodRow(pen, state, others, { x: x + w - row, y, w: row, h });
}

/** @type {(state: State) => number} The least width for the first Pod with its status or reason, and a count of the others. */
export function widthOfWaitingPods(state) {
  const keys = /** @type {string[]} */ (unplaced(state));
  return keys.some((key) => isRefused(state, key)) ? CAPTION + GAUGE : CAPTION / 2 + 30;
}

/** @type {(state: State, key: string) => boolean} */
const isRefused = (state, key) => !isSecret(state) && state.tables.pods.get(key).queue === QUEUES.UNSCHEDULABLE;

/** @type {(pen: Pen, state: State, key: string, box: Box) => void} */
function drawReason(pen, state, key, { x, y, w, h }) {
  const { word } = state.tables.pods.get(key);
  const names = [shortPodName(state, key), nameOf(key, state.tables.pods.get(key))[1]].filter(Boolean);
  const name = fit(names, w - width(word, 'small strong') - SPACE, 'small strong');
  const start = width(name, 'small strong') + SPACE;
  const shortage = isRefused(state, key) && shortageOf(state, key);
  const reasons = isRefused(state, key) ? reasonsOf(state, key, shortage) : [];
  const note = fit([...reasons.map((reason) => `${word}: ${reason}`), word], w - start, 'small strong');
  pen.text('name', x, y + h / 2 + 4, name, 'small strong');
  pen.text('note', x + start, y + h / 2 + 4, note, 'small strong tone-wait');
  const left = start + width(note, 'small strong') + SPACE;
  if (!shortage || w - left < GAUGE) return;
  const segments = [{ value: shortage.free, ...replicaOf(state, key) }, { value: shortage.request - shortage.free }];
  const gauge = { limit: shortage.request, segments, bounds: [{ at: shortage.free }], tone: 'wait' };
  drawGauge(pen, gauge, { x: x + left, y: y + h / 2 - 4.5, w: w - left, h: 9 });
}

/** @type {(state: State, key: string, shortage: any) => string[]} The longest first. */
function reasonsOf({ decision, tables: { pods } }, key, shortage) {
  if (shortage) {
    const amount = (/** @type {number} */ value) => decimal(String(Number((value / shortage.scale).toFixed(2))));
    const values = { request: `${amount(shortage.request)} ${shortage.unit}`, free: amount(shortage.free) };
    return [tr('needs {request}, {free} free', values), values.request];
  }
  const isAlike =
    decision?.pod === key || (pods.get(key).owner && pods.get(decision?.pod)?.owner === pods.get(key).owner);
  const refusals =
    isAlike && !decision.winner ? decision.nodes?.map((/** @type {any[]} */ row) => refusal(row[2])) : [];
  return [[...new Set(refusals)].join(', '), tr('no node fits')].filter(Boolean);
}
