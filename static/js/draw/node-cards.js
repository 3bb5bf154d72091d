// @ts-check
// A node: its name and status, its components, and the cards of its Pods.
/** @import {Pen} from '../layout/types.js' */
import { STATES } from '../events.gen.js';
import { tr } from '../language.js';
import { CORNER } from '../layout/rhythm.js';
import { drawThinUsage, drawUsage } from '../nodes/usage.js';
import { drawBox, drawIcon } from '../cards/card.js';
import { drawPowerButton } from '../cards/power.js';
import { MARGIN, SIGN } from '../layout/node-head.js';
import { drawTimer } from '../marks/timer.js';
import { span } from '../words.js';
import { width } from './letters.js';
import { beliefOf, drawNodeBox, partOn, partState } from './nodes.js';
import { drawPodCard } from './pod-cards.js';

/** @typedef {ReturnType<typeof import('../layout/node-grid.js').placeGrid>['boxes'][number]} NodeBox */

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
  for (const part of belief.machine === 'absent' ? [] : node.parts) {
    drawPart(pen, name, part, belief.machine === STATES.RUNNING ? partState(state, part.kind, name) : belief.machine);
  }
  const { usage } = node;
  if (usage && belief.node)
    drawUsage(pen.inside('usage', { 'data-opens': subject }), state, name, usage, plan.level === 'internals');
  else drawThinUsage(pen, state, name, node);
  const inside = pen.inside('pods');
  for (const card of node.pods) drawPodCard(inside, subject, card, now);
  if (!node.pods.length && plan.layers.objects)
    pen.text('empty', x + w / 2, (node.top + y + h) / 2 + 2, tr('no Pods'), 'small mute middle');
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
 * @param {NodeBox['parts'][number]} part
 * @param {string} status
 */
function drawPart(pen, node, { kind, name, x, y, w, h }, status) {
  const [style, color] = status === STATES.RUNNING ? ['mute', 'plain'] : ['tone-bad', 'bad'];
  const spare = w - width(name, 'small');
  const indent = spare > SIGN + 4 ? SIGN : 0;
  pen.button(
    kind,
    `component/${kind}/${node}`,
    partOn(node, status),
    `part node-part ${kind} ${status}`,
    (/** @type {Pen} */ inside) => {
      drawBox(inside, { x, y, w, h }, status === STATES.RUNNING ? 'ok' : 'bad');
      if (indent) drawIcon(inside, name, { x: x + (spare - indent) / 2, y: y + h / 2, size: 14 }, color);
      inside.text('name', x + (w + indent) / 2, y + h / 2 + 4, name, `small middle ${style}`);
    },
  );
}
