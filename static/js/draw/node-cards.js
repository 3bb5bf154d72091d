// @ts-check
// A node: its name and status, its components, and the cards of its Pods.
import { STATES } from '../events.gen.js';
import { tr } from '../language.js';
import { CORNER } from '../layout/rhythm.js';
import { drawUsage } from '../nodes/usage.js';
import { drawBox, faultAttributes } from '../cards/card.js';
import { beliefOf, condition, partOn, partState, podCount } from './nodes.js';
import { drawPodCard } from './pod-cards.js';

/** @typedef {import('../layout/types.js').Pen} Pen */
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
  const belief = beliefOf(state, name, now);
  const subject = `node/${name}`;
  const says = `${tr('node {node}', { node: name })}, ${condition(belief).at(-1)}, ${podCount(state.placed.get(name) ?? [])}`;
  const fault = faultAttributes(state, state.components.get(subject));
  pen.rect('room', x, y, w, h, CORNER.card, belief.isBroken ? 'room broken failing' : 'room', {
    'data-opens': subject,
  });
  pen.button('open', subject, says, 'head', (/** @type {Pen} */ inside) => drawHead(inside, node), fault);
  for (const part of belief.machine === 'absent' ? [] : node.parts) {
    drawPart(pen, name, part, belief.machine === STATES.RUNNING ? partState(state, part.kind, name) : belief.machine);
  }
  const { usage } = node;
  if (usage)
    pen.group('usage', { 'data-opens': subject }, (/** @type {Pen} */ inside) => drawUsage(inside, state, name, usage));
  pen.group('pods', {}, (/** @type {Pen} */ inside) => {
    for (const card of node.pods) drawPodCard(inside, plan, subject, card);
  });
  if (!node.pods.length && plan.layers.objects)
    pen.text('empty', x + w / 2, (node.top + y + h) / 2 + 2, tr('no Pods'), 'small mute middle');
}

/**
 * @param {Pen} pen
 * @param {NodeBox} node
 */
function drawHead(pen, { x, y, w, head }) {
  pen.rect('area', x + 1, y + 1, w - 2, head.height - 2, CORNER.card - 1, 'area');
  for (const label of head.labels) pen.text(label.key, x + label.x, y + label.y, label.text, label.style);
}

/**
 * @param {Pen} pen
 * @param {string} node
 * @param {NodeBox['parts'][number]} part
 * @param {string} status
 */
function drawPart(pen, node, { kind, name, x, y, w, h }, status) {
  const style = status === STATES.RUNNING ? 'mute' : 'tone-bad';
  pen.button(
    kind,
    `component/${kind}/${node}`,
    partOn(node, status),
    `part node-part ${kind} ${status}`,
    (/** @type {Pen} */ inside) => {
      drawBox(inside, { x, y, w, h }, status === STATES.RUNNING ? 'ok' : 'bad');
      inside.text('name', x + w / 2, y + h / 2 + 4, name, `small middle ${style}`);
    },
  );
}
