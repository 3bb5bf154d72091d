// @ts-check
// The gauge of a node's scarcest resource. Internals adds both usages, and the Services that kube-proxy has rules for.
/** @import {Box, Pen, State} from '../layout/types.js' */
import { statusStyle } from '../cards/status.js';
import { fit, width } from '../draw/letters.js';
import { STATES } from '../events.gen.js';
import { decimal, tr, trn } from '../language.js';
import { LINE } from '../layout/node-head.js';
import { drawGauge } from '../marks/gauge.js';
import { componentState } from '../model/components.js';
import { nameOf } from '../model/replicas.js';
import { percentText } from '../model/service-traffic.js';
import { holdsAddress } from './labels.js';

const RESOURCES = [
  { field: 'cpu', unit: 'CPUs', size: 1000 },
  { field: 'mem', unit: 'GiB', size: 2 ** 30 },
  { field: 'pods', unit: 'Pods', size: 1, counts: (/** @type {any} */ pod) => !pod.finished },
  { field: 'addresses', unit: 'IPs', size: 1, counts: holdsAddress },
];
const NOTABLE = 0.5; // below this share, neither the usage nor the number of Pods makes a resource the scarcest
const FULL = 0.9;
const SEGMENTS_MAX = 16; // with more Pods, each workload has one segment

/**
 * Returns a gauge for each resource. The feed has no usage for the past, or during a drill.
 * @param {State} state
 * @param {string} name
 */
export function gaugesOf({ uses, tables, placed, limitsAddresses }, name) {
  /** @type {string[]} */
  const keys = placed.get(name) ?? [];
  const limited = RESOURCES.filter(({ field }) => field !== 'addresses' || limitsAddresses);
  return limited.map(({ field, unit, size, counts }, index) => {
    const limit = tables.nodes.get(name)[field] / size;
    const parts = new Map();
    for (const key of keys) {
      const pod = tables.pods.get(key);
      const [workload] = nameOf(key, pod);
      const id = keys.length > SEGMENTS_MAX ? workload : key;
      const value = counts ? Number(counts(pod)) : pod[field] / size;
      if (value) parts.set(id, { workload, value: value + (parts.get(id)?.value ?? 0) });
    }
    const segments = [...parts.values()];
    const sum = segments.reduce((total, { value }) => total + value, 0);
    const usage = uses[name]?.[index];
    const notable = [sum / limit, usage].filter((share) => share > NOTABLE);
    const share = Math.max(counts ? 0 : sum / limit || 0, ...notable);
    return { field, size, unit, limit, segments, sum, share, used: usage === undefined ? null : usage * limit };
  });
}

/** @type {(state: State, name: string) => ReturnType<typeof gaugesOf>[number]} */
export const scarcest = (state, name) =>
  gaugesOf(state, name).reduce((most, gauge) => (gauge.share > most.share ? gauge : most));

/**
 * Returns what Internals adds, in fewer and fewer words.
 * @type {(state: State, name: string) => string[]}
 */
function details({ uses, proxies, components }, name) {
  const count = proxies[name];
  const usage = uses[name] ? ['CPU', 'RAM'].map((label, i) => `${label} ${Math.round(100 * uses[name][i])}%`) : [];
  if (count === undefined) return [usage.join(', ')];
  const brief = trn('{count} Service', '{count} Services', count);
  const isUserspace = components.get(`kube-proxy/${name}`)?.mode === 'userspace';
  const rules = isUserspace ? trn('proxies {count} Service', 'proxies {count} Services', count) : brief;
  return [[...usage, rules].join(', '), rules, brief];
}

/**
 * The text is below the bar if the box has two lines, and otherwise beside it.
 * @type {(pen: Pen, state: State, name: string, box: Box, hasDetails: boolean) => void}
 */
export function drawUsage(pen, state, name, { x, y, w, h }, hasDetails) {
  const isOn = componentState(state, `node/${name}`) === STATES.RUNNING;
  const gauge = scarcest(state, name);
  if (!gauge.limit) return;
  const used = isOn ? gauge.used : null;
  const [sum, limit] = [gauge.sum, gauge.limit].map((value) => decimal(Number(value.toFixed(2))));
  const requested = tr('{sum} of {limit} {unit} requested', { sum, limit, unit: gauge.unit });
  const usage = used === null ? [] : [tr('{percent} used', { percent: percentText(used / gauge.limit) })];
  const style = statusStyle(gauge.share >= FULL ? 'wait' : 'mute');
  const isTall = h > LINE;
  const room = isTall ? w : w - 30;
  const text = fit([requested, `${sum}/${limit} ${gauge.unit}`, ''].slice(isTall && !hasDetails ? 0 : 1), room, style);
  const left = Math.max(width(text, style), text ? 70 : 0) + 6;
  const notes = [...(hasDetails && isOn ? details(state, name) : []), ...(isTall ? usage : []), ''];
  const note = fit(notes, Math.max(0, room - left), 'small');
  const bar = isTall ? { x, w } : { x: x + left, w: w - left - width(note && ` ${note}`, 'small') };
  pen.el('title', 'title', {}, [requested, ...usage].join(', '));
  drawGauge(pen, { ...gauge, used }, { ...bar, y: y + 1, h: (isTall ? 11 : 9) + (used === null ? 0 : 5) });
  pen.text('requested', x, y + h - 4, text, style);
  pen.text('note', x + w, y + h - 4, note, 'small mute end');
}

/** @type {(pen: Pen, state: State, name: string, node: Box) => void} The requests alone, in the node's lower margin. */
export function drawThinUsage(pen, state, name, { x, y, w, h }) {
  if (state.isSecret || !state.tables.nodes?.has(name)) return;
  drawGauge(pen, { ...scarcest(state, name), used: null }, { x: x + 9, y: y + h - 5, w: w - 18, h: 3.5 });
}
