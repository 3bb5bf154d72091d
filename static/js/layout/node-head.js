// @ts-check
// The top of a node's card: its name, what the API reports beside what is true, and its three components. Pure.
import { statusStyle } from '../cards/status.js';
import { fit, width } from '../draw/letters.js';
import { STATES } from '../events.gen.js';
import { tr } from '../language.js';
import { span, worded } from '../words.js';
import { box, inLines } from './rhythm.js';

/** @typedef {ReturnType<typeof import('../draw/nodes.js').beliefOf>} Belief */
/** @typedef {import('../nodes/timers.js').NodeTimer} Timer */
/** @typedef {{ key: string, texts: string[], tone: string, icon?: string, timer?: Timer | null, expired?: string }} Status */
/** @typedef {{ left: number, right: number }} Span */

export const PARTS = [
  ['kubelet', 'kubelet'],
  ['runtime', 'containerd'],
  ['kube-proxy', 'kube-proxy'],
];
export const LINE = 15;
export const MARGIN = 8;
export const SIGN = 19; // the width of an icon or a ring, with its gap
const STARTING = tr('starting');
const BUTTON = 24;
const ICON_FROM = 190; // a narrower node has no icon
const SPACE = 7;
const TWO_LINES = 28; // the least height of a head with two lines beside the name

/**
 * Returns what is wrong with a node's machine or network, in fewer and fewer words. The API does not know it.
 *
 * @param {Belief} belief
 * @returns {string[]}
 */
export function machineProblem({ machine, cut, impairment }) {
  if (machine === 'absent') return [tr('no machine')];
  if (machine === STATES.STOPPED) return [tr('powered off')];
  if (machine !== STATES.RUNNING) return [tr('machine {state}', { state: worded(machine) }), worded(machine)];
  if (cut.length) return [tr('cut off from {peer}', { peer: cut.join(', ').replaceAll('node/', '') }), tr('cut off')];
  return impairment ? [impairment] : [];
}

/**
 * Returns the labels after a node's name, each with its alternatives.
 *
 * @param {Belief} belief
 * @param {string[]} stopped What is wrong with its components.
 * @returns {Status[]}
 */
export function statusOf(belief, stopped) {
  const { node, labels = [] } = belief;
  const problem = machineProblem(belief);
  const truth = problem.length ? problem : stopped;
  const word = node?.word ?? (labels[0]?.texts.length ? '' : tr('not registered')); // a pool's machine says more
  const readyTone = truth.length ? 'mute' : 'ok';
  const tone = belief.tone === 'bad' ? 'bad' : readyTone;
  const reported = truth.length && node && !node.unreadable ? [`API: ${word}`, word] : [word];
  const isStarting = belief.isStarting && !truth.length;
  const isRepeated = (/** @type {Status} */ { texts }) => isStarting && texts[0] === STARTING;
  return [
    { key: 'status', texts: isStarting ? [STARTING] : reported, tone: node && !isStarting ? tone : 'wait' },
    { key: 'truth', texts: truth, tone: belief.isBroken || !problem.length ? 'bad' : 'wait' },
    { key: 'cordon', texts: node?.cordoned ? [tr('cordoned')] : [], tone: 'wait', icon: 'cordoned' },
    { key: 'pressure', texts: node?.pressed.slice(0, 1) ?? [], tone: 'wait', icon: 'incident' },
    ...labels.filter((label) => label.tone !== 'mute' && !isRepeated(label)).map((label) => ({ ...label })),
  ].filter(({ texts }) => texts[0]);
}

/**
 * Adds a node's timer to its labels. `expired` replaces the text when the time is up.
 * @type {(labels: Status[], timer: Timer | null) => Status[]}
 */
function withTimer([status, ...rest], timer) {
  const time = '{time}';
  if (!timer?.tone) return [{ ...status, timer }, ...rest];
  if (timer.evicts) {
    const texts = [tr('eviction in {time}', { time }), time];
    return [status, ...rest, { key: 'eviction', texts, tone: 'bad', timer, expired: '' }];
  }
  const texts = [tr('API: Ready for {time} more', { time }), `API: Ready, ${time}`, ...status.texts];
  return [{ ...status, texts, tone: 'wait', timer, expired: status.texts[0] }, ...rest];
}

/**
 * Returns the line and the right edge for each width. `first` are the free spans of the first lines, and `further` is
 * that of every other.
 * @type {(widths: number[], first: Span[], further: Span) => {line: number, right: number}[]}
 */
function alignRight(widths, first, further) {
  const lines = first.map((span) => ({ ...span }));
  return widths.map((wide) => {
    let line = lines.findIndex(({ left, right }) => wide <= right - left);
    if (line < 0) line = lines.push({ ...further }) - 1;
    const { right } = lines[line];
    lines[line].right -= wide + SPACE;
    return { line, right };
  });
}

/**
 * Returns the right edge and the middle of each label. Two lines beside the name come before a line below it, so that a
 * failure does not move the node's components.
 * @type {(widths: number[], beside: Span, below: Span, height: number) => {right: number, y: number}[]}
 */
function placeLabels(widths, beside, below, height) {
  const stacked = alignRight(widths, [beside, beside], below);
  if (height >= TWO_LINES && Math.max(...stacked.map(({ line }) => line)) === 1) {
    const pitch = Math.min(LINE, height / 2 - 1);
    return stacked.map(({ line, right }) => ({ right, y: height / 2 + (line - 0.5) * pitch + 0.5 }));
  }
  const places = alignRight(widths, [beside], below);
  return places.map(({ line, right }) => ({ right, y: height / 2 + line * LINE + (line ? 4 : 0) }));
}

/**
 * Returns the labels of a node's head, relative to its corner, and its height. They are right-aligned beside the name,
 * and continue on further lines. `x` is the end of a label's text, which its icon or ring follows. `spare` is what
 * they leave beside the name.
 *
 * @param {{ name: string, belief: Belief, stopped: string[], timer: Timer | null }} node
 * @param {number} w
 * @param {number} height Of the first line.
 */
export function layoutHead({ name, belief, stopped, timer }, w, height) {
  const indent = MARGIN + (w < ICON_FROM ? 0 : SIGN + 4);
  const title = fit(name, w - MARGIN - BUTTON - indent, 'strong');
  const beside = { left: indent + width(title, 'strong') + 4, right: w - MARGIN - BUTTON };
  const longest = span(timer?.evicts ? 284 : 44); // so that nothing moves while the time runs
  /** @type {Status[]} */
  const facts = ['zone', 'version'].map((key) => ({ key, texts: [belief.node?.[key]], tone: 'mute' }));
  facts.unshift(...belief.labels.filter(({ tone }) => tone === 'mute').map((label) => ({ ...label })));
  const statuses = [...withTimer(statusOf(belief, stopped), timer), ...facts.filter(({ texts }) => texts[0])];
  const measured = statuses.map((status) => {
    const style = statusStyle(status.tone);
    const sign = status.icon || status.timer ? SIGN : 0;
    const texts = status.texts.map((each) => each.replace('{time}', longest));
    const roomBeside = beside.right - beside.left - sign;
    const hasShortCountdown = Boolean(status.expired) && width(texts[1], style) <= roomBeside;
    const text = fit(texts, hasShortCountdown ? roomBeside : w - 2 * MARGIN - sign, style);
    const wide = width(text, style) + sign;
    return { label: { ...status, text: status.texts[texts.indexOf(text)] ?? text, style }, sign, wide };
  });
  const widths = measured.map(({ wide }) => wide);
  const places = placeLabels(widths, beside, { left: MARGIN, right: w - MARGIN }, height);
  const labels = measured.map(({ label, sign }, i) => ({ ...label, x: places[i].right - sign, y: places[i].y }));
  const bottoms = labels.filter(({ y }) => y >= height).map(({ y }) => y + 9);
  const starts = places.flatMap(({ right, y }, i) => (y < height ? [right - widths[i] - SPACE] : []));
  const spare = { left: beside.left, right: Math.min(beside.right, ...starts) };
  return { title, indent, middle: height / 2, labels, spare, height: Math.max(height, ...bottoms) };
}

/**
 * Returns the boxes of the kubelet, the runtime and kube-proxy. Each line of them fills the width.
 *
 * @param {number} inner
 * @param {{ row: number, gap: number }} style
 */
export function layoutParts(inner, { row, gap }) {
  const h = Math.min(row, 24);
  const widths = PARTS.map(([, name]) => width(name, 'small') + 6);
  /** @type {{ x: number, line: number }[]} */
  const places = inLines(widths, inner, gap);
  return places.map(({ x, line }, i) => {
    const first = places.findIndex((place) => place.line === line);
    const last = places.findLastIndex((place) => place.line === line);
    const extra = (inner - places[last].x - widths[last]) / (last - first + 1);
    const [kind, name] = PARTS[i];
    return { kind, name, ...box(x + (i - first) * extra, line * (h + gap), widths[i] + extra, h) };
  });
}
