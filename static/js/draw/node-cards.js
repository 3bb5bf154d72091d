// @ts-check
// A node: its name and status, its components with their open gaps, and the cards of its Pods.
/** @import {Gap} from '../gaps/words.js' */
/** @import {Pen} from '../layout/types.js' */
import { STATES } from '../events.gen.js';
import { GAP_LINE, drawGapLines, drawGapText } from '../gaps/draw.js';
import { describeGaps, gapLine, gapTone } from '../gaps/words.js';
import { tr } from '../language.js';
import { CORNER } from '../layout/rhythm.js';
import { gapsOnNode, nodeGapLine, partNameOfGap, partOfGap } from '../nodes/gaps.js';
import { drawThinUsage, drawUsage } from '../nodes/usage.js';
import { statusStyle } from '../cards/status.js';
import { drawBox, drawIcon } from '../cards/card.js';
import { drawPowerButton } from '../cards/power.js';
import { MARGIN, SIGN } from '../layout/node-head.js';
import { drawTimer } from '../marks/timer.js';
import { span } from '../words.js';
import { width } from './letters.js';
import { beliefOf, drawNodeBox, partOn, partState } from './nodes.js';
import { drawPodCard } from './pod-cards.js';

/** @typedef {ReturnType<typeof import('../layout/node-grid.js').placeGrid>['boxes'][number]} NodeBox */
/** @typedef {NodeBox['parts'][number] & { gaps?: Gap[] }} Part With `gaps`, it is widened and writes them out. */

const ICON_ONLY = 20;

/**
 * @param {Pen} pen
 * @param {import('../layout/types.js').State} state
 * @param {import('../layout/types.js').Plan} plan
 * @param {NodeBox} node
 * @param {number} now
 */
export function drawNodeCard(pen, state, plan, node, now) {
  const { name, x, y, w, h } = node;
  const belief = beliefOf(state, name);
  const subject = `node/${name}`;
  drawNodeBox(pen, state, node, belief, (/** @type {Pen} */ inside) => drawHead(inside, node, belief, now));
  drawPowerButton(pen, state, state.components.get(subject), { x: x + w - 17, y: y + node.head.middle, r: 10 });
  const gaps = plan.omitted.has('node-components') ? [] : gapsOnNode(state, name);
  const parts = belief.machine === 'absent' ? [] : drawnParts(state, node);
  const isInParts = parts.some((part) => part.gaps?.length);
  for (const part of parts) {
    const status = belief.machine === STATES.RUNNING ? partState(state, part.kind, name) : belief.machine;
    const own = gaps.filter((gap) => partOfGap(gap) === part.kind);
    drawPart(pen, name, part, status, own);
  }
  const usage = node.usage && drawGapsOverUsage(pen, gaps, node.usage);
  if (gaps.length && !node.usage && !isInParts) drawGapText(pen, gaps, nodeGapLine(gaps), spareInHead(node));
  if (usage && belief.node)
    drawUsage(pen.inside('usage', { 'data-opens': subject }), state, name, usage, plan.level === 'internals');
  else if (!plan.omitted.has('node-usage')) drawThinUsage(pen, state, name, node);
  const inside = pen.inside('pods');
  for (const card of node.pods) drawPodCard(inside, subject, card, now);
  if (node.pods.length || !plan.layers.objects) return;
  const hasOmittedPods = plan.omitted.has('system-pods') && state.placed.get(name)?.length;
  const note = hasOmittedPods ? tr('no application Pods') : tr('no Pods');
  pen.text('empty', x + w / 2, (node.top + y + h) / 2 + 2, note, 'small mute middle');
}

/**
 * Without a gauge, the component with the first gap has the text of the gaps. In the node of `state.heldParts`, each
 * component keeps its box.
 * @type {(state: import('../layout/types.js').State, node: NodeBox) => Part[]}
 */
export function drawnParts(state, { name, parts, usage }) {
  if (usage) return parts;
  const gaps = gapsOnNode(state, name);
  const waiting = gaps.length ? partOfGap(gaps[0]) : '';
  const wide = state.heldParts?.node === name ? state.heldParts.wide : waiting;
  const main = parts.find(({ kind }) => kind === wide);
  return main ? widened(parts, main, wide === waiting ? gaps : []) : parts;
}

/**
 * Gaps take their lines from the gauge, so that nothing else moves. Returns the box that is left for it, if any.
 * @type {(pen: Pen, gaps: Gap[], usage: import('../layout/types.js').Box) => import('../layout/types.js').Box | null}
 */
function drawGapsOverUsage(pen, gaps, usage) {
  if (!gaps.length) return usage;
  drawGapLines(pen, gaps, partNameOfGap, usage);
  const top = gaps.length * GAP_LINE + 2;
  return usage.h - top >= GAP_LINE ? { ...usage, y: usage.y + top, h: GAP_LINE } : null;
}

/** @type {(node: NodeBox) => { x: number, y: number, w: number }} */
const spareInHead = ({ x, y, head }) => ({
  x: x + head.spare.left - 1,
  y: y + head.middle + 4.5,
  w: head.spare.right - head.spare.left,
});

/**
 * Gives `main` the width of the other components in its line.
 * @type {(parts: NodeBox['parts'], main: Part, gaps: Gap[]) => Part[]}
 */
function widened(parts, main, gaps) {
  const line = parts.filter(({ y }) => y === main.y);
  const last = line[line.length - 1];
  const wide = last.x + last.w - line[0].x - (line.length - 1) * (ICON_ONLY + 2);
  let x = line[0].x;
  return parts.map((part) => {
    if (!line.includes(part)) return part;
    const place = part === main ? { x, w: wide, gaps } : { x, w: ICON_ONLY };
    x += place.w + 2;
    return { ...part, ...place };
  });
}

/** @type {(pen: Pen, node: NodeBox, belief: ReturnType<typeof beliefOf>, now: number) => void} */
function drawHead(pen, { x, y, w, head }, { machine, isBroken }, now) {
  const kind = machine === STATES.STOPPED ? 'node-off' : 'Node';
  pen.rect('area', x + 1, y + 1, w - 2, head.height - 2, CORNER.card - 1, 'area');
  if (head.indent > MARGIN) drawIcon(pen, kind, { x: x + MARGIN, y: y + head.middle, size: 18 }, isBroken ? 'bad' : '');
  pen.text('name', x + head.indent, y + head.middle + 4.5, head.title, 'strong');
  for (const { key, text, style, icon, timer, expired, ...label } of head.labels) {
    const [end, middle, baseline] = [x + label.x, y + label.y, y + label.y + 4.5];
    const left = timer ? timer.due - Math.max(now, timer.start) : 0;
    const isCounting = left > 0 && text.includes('{time}');
    const clock = { 'data-text': `${text} `, 'data-due': timer?.due }; // incidents/figures.js keeps all countdowns equal
    const inside = pen.inside(key);
    if (isCounting) inside.text('wait', end, baseline, text.replace('{time}', span(left)), `${style} end timer`, clock);
    else inside.text('text', end, baseline, text.includes('{time}') ? expired : text, `${style} end`);
    if (icon) drawIcon(inside, icon, { x: end + 3, y: middle, size: 16 }, 'wait');
    if (timer) drawTimer(inside, timer, { x: end + 11.5, y: middle, r: 6 }, now);
  }
}

/**
 * @param {Pen} pen
 * @param {string} node
 * @param {Part} part
 * @param {string} status
 * @param {Gap[]} own The gaps that wait for it.
 */
function drawPart(pen, node, { kind, name, gaps, x, y, w, h }, status, own) {
  const working = own.length ? gapTone(own) : 'ok';
  const tone = status === STATES.RUNNING ? working : 'bad';
  const [style, color] = tone === 'ok' ? ['mute', 'plain'] : [`tone-${tone}`, tone];
  const spare = w - width(name, 'small');
  const indent = spare > SIGN + 4 ? SIGN : 0;
  const says = [w === ICON_ONLY && name, partOn(node, status), describeGaps(own)].filter(Boolean).join(', ');
  const paint = (/** @type {Pen} */ inside) => {
    drawBox(inside, { x, y, w, h }, tone);
    if (w === ICON_ONLY) drawIcon(inside, name, { x: x + 3, y: y + h / 2, size: 14 }, color);
    else if (gaps?.length) {
      const left = width(`${name} ·`, 'small strong') + 8;
      inside.text('name', x + 4, y + h / 2 + 4, `${name} ·`, statusStyle(tone));
      drawGapText(inside, gaps, gapLine(gaps).slice(1), { x: x + left, y: y + h / 2 + 4, w: w - left - 2 });
    } else {
      if (indent) drawIcon(inside, name, { x: x + (spare - indent) / 2, y: y + h / 2, size: 14 }, color);
      inside.text('name', x + (w + indent) / 2, y + h / 2 + 4, name, `small middle ${style}`);
    }
  };
  const attributes = { 'data-widened': gaps ? kind : null };
  pen.button(kind, `component/${kind}/${node}`, says, `part node-part ${kind} ${status}`, paint, attributes);
}
