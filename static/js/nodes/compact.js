// @ts-check
// A node of a cluster that is too large for cards: its name, its status, and a shape for each Pod.
import { drawShapes, hasSquares } from '../draw/crowd.js';
import { fit } from '../draw/letters.js';
import { beliefOf, condition, partOn, partState, podCount, podStatus, podTone } from '../draw/nodes.js';
import { STATES } from '../events.gen.js';
import { tr } from '../language.js';
import { PARTS } from '../layout/node-head.js';
import { replicaOf } from '../layout/pod-groups.js';
import { CORNER } from '../layout/rhythm.js';
import { drawPod } from '../marks/pod.js';

/** @typedef {import('../layout/types.js').Pen} Pen */
/** @typedef {import('../layout/types.js').Box} Box */
/** @typedef {import('../layout/types.js').State} State */
/** @typedef {ReturnType<typeof beliefOf>} Belief */
/** @typedef {{ name: string, room: Box & { side: number }, pods: (Box & { key: string })[] }} Node */

const MARK = 17; // the width of a component's dot

/** @param {Box} place */
const circleIn = ({ x, y, w }) => ({ x: x + w / 2, y: y + w / 2, r: w / 2 });

/** @type {(pen: Pen, state: State, plan: import('../layout/types.js').Plan, node: Node, now: number) => void} */
export function drawCompactNode(pen, state, plan, node, now) {
  const { name, pods } = node;
  const { x, y, w, h, side } = node.room;
  const belief = beliefOf(state, name, now);
  const marks = plan.parts === 'marks' && belief.machine !== 'absent' ? PARTS.length * MARK + 6 : 0;
  const room = w - 2 * side - marks;
  const statuses = [...condition(belief), ...(belief.node ? [belief.node.word] : [])];
  const style = belief.tone === 'ok' ? 'small mute' : `small strong tone-${belief.tone}`;
  const says = `${tr('node {node}', { node: name })}, ${statuses[0]}, ${podCount(state.placed.get(name) ?? [])}`;
  const subject = `node/${name}`;
  pen.rect('room', x, y, w, h, CORNER.card, belief.isBroken ? 'room broken failing' : 'room', {
    'data-opens': subject,
  });
  pen.button('open', subject, says, 'head', (/** @type {Pen} */ inside) => {
    inside.rect('area', x + 6, y + 6, w - 12 - marks, 28, CORNER.chip, 'area');
    inside.text('name', x + side, y + 18, fit(name, room, 'small strong'), 'small strong');
    inside.text(
      'status',
      x + side,
      y + 31.5,
      fit(belief.tone === 'ok' ? statuses.at(-1) : statuses, room, style),
      style,
    );
  });
  if (marks) drawComponents(pen, state, node, belief);
  const replicas = hasSquares(state, plan) && pods.map(({ key }) => replicaOf(state, key, belief));
  if (replicas) drawShapes(pen, pods.map(circleIn), replicas);
  else for (const place of pods) drawSquare(pen, state, place, belief);
}

/** @type {(pen: Pen, state: State, node: Node, belief: Belief) => void} */
function drawComponents(pen, state, { name, room }, { machine }) {
  for (const [index, [kind, label]] of PARTS.entries()) {
    const status = machine === STATES.RUNNING ? partState(state, kind, name) : machine;
    const x = room.x + room.w - room.side - (PARTS.length - index) * MARK;
    const paint = (/** @type {Pen} */ inside) => {
      inside.rect('area', x, room.y + 8, MARK, 24, CORNER.chip, 'area');
      if (status === STATES.RUNNING) inside.circle('mark', x + MARK / 2, room.y + 21, 3.2, 'mark');
      else
        inside.text('sign', x + MARK / 2, room.y + 25, status === STATES.PAUSED ? 'Ⅱ' : '✕', 'small middle tone-bad');
    };
    pen.button(kind, `component/${kind}/${name}`, `${label} ${partOn(name, status)}`, `part ${kind} ${status}`, paint);
  }
}

/** @type {(pen: Pen, state: State, place: Node['pods'][number], belief: Belief) => void} */
function drawSquare(pen, state, { key, x, y, w, h }, belief) {
  const pod = state.tables.pods.get(key);
  if (!pod) return;
  const { tone: ownTone, word } = podStatus(state, key, pod, belief);
  const tone = podTone(state, key, belief) === 'bad' ? 'bad' : ownTone;
  const paint = (/** @type {Pen} */ inside) => {
    inside.rect('card', x, y, w, h, CORNER.mark, 'card', { 'data-tone': tone });
    drawPod(inside, 'shape', { ...replicaOf(state, key, belief), title: key }, circleIn({ x, y, w, h }));
  };
  const says = `${tr('Pod {pod}', { pod: key })}, ${word}`;
  pen.button(`pod-${key}`, `pod/${key}`, says, `pod pod-card ${tone} born`, paint);
}
