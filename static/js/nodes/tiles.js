// @ts-check
// The nodes of a cluster that is too large for cards: a name, a status if there is room, and a shape for each Pod.
/** @import {Box, Pen, Plan, State} from '../layout/types.js' */
/** @import {Gap} from '../gaps/words.js' */
/** @import {Belief} from '../layout/node-head.js' */
/** @typedef {{name: string, room: Box, head: number, pods: (Box & {key: string})[]}} Tile */
import { POWER, drawPowerButton } from '../cards/power.js';
import { drawCaption } from '../cards/card.js';
import { SIGNS, statusStyle } from '../cards/status.js';
import { drawShapes, isCrowd } from '../draw/crowd.js';
import { fit, width } from '../draw/letters.js';
import { beliefOf, describeStatus, drawNodeBox, partOn, partState, podCount, podStatus } from '../draw/nodes.js';
import { STATES } from '../events.gen.js';
import { describeGaps, gapAttributes, gapCount, gapTone } from '../gaps/words.js';
import { tr } from '../language.js';
import { stoppedComponent } from '../layout/node-cards.js';
import { MARGIN, PARTS } from '../layout/node-head.js';
import { NAME_HEIGHT } from '../layout/nodes.js';
import { replicaOf } from '../layout/pod-groups.js';
import { CORNER } from '../layout/rhythm.js';
import { drawPod } from '../marks/pod.js';
import { drawTimer } from '../marks/timer.js';
import { gapsOnNode, nodeGapLine } from './gaps.js';
import { nodeTimer } from './timers.js';
import { drawThinUsage } from './usage.js';

const MARK = 17; // the width of a component's dot, or of the timer
const WIDTHS = { power: 116, timer: 134, components: 176 }; // from which a tile has them

/** @param {Box} place */
const circleIn = ({ x, y, w }) => ({ x: x + w / 2, y: y + w / 2, r: 0.42 * w });

/**
 * The Pods of all small tiles share their paths.
 * @type {(pen: Pen, state: State, tiles: Tile[]) => void}
 */
export function drawSmallTiles(pen, state, tiles) {
  const replicas = tiles.flatMap((tile) => {
    const belief = beliefOf(state, tile.name);
    const own = tile.pods.map(({ key }) => replicaOf(state, key, belief));
    const gaps = gapsOnNode(state, tile.name);
    pen.group('tiles', {}, (/** @type {Pen} */ inside) => drawSmallTile(inside, tile, belief, own, gaps));
    return own;
  });
  drawShapes(pen, tiles.flatMap(({ pods }) => pods).map(circleIn), replicas);
}

/**
 * The button is one element, because there can be thousands.
 * @type {(pen: Pen, tile: Tile, belief: Belief, pods: import('../marks/types.js').Replica[], gaps: Gap[]) => void}
 */
function drawSmallTile(pen, { name, head, room: { x, y, w, h } }, belief, pods, gaps) {
  const count = pods.filter(({ state }) => state !== 'ready' && state !== 'ended').length;
  const unhealthy = count ? [tr('{count} unhealthy', { count })] : [];
  const undone = gaps.length ? [describeGaps(gaps)] : [];
  const says = [
    tr('node {node}', { node: name }),
    describeStatus(belief)[0],
    podCount(pods),
    ...unhealthy,
    ...undone,
  ].join(', ');
  const ownTone = belief.isBroken ? 'bad' : belief.tone;
  const tone = gaps.length && ownTone !== 'bad' ? gapTone(gaps) : ownTone;
  const data = { 'data-inspect': `node/${name}`, 'data-says': says, 'data-tone': tone, ...gapAttributes(gaps) };
  const button = { role: 'button', tabindex: -1, 'aria-label': says, ...data };
  pen.rect(name, x, y, w, h, Math.min(CORNER.chip, h / 4), 'hit tile card', button);
  if (head < NAME_HEIGHT) return;
  const notes =
    tone === 'ok' ? [podCount(pods), String(pods.length)] : [...(gaps.length ? gapCount(gaps) : []), SIGNS[tone]];
  const title = fit([name, name.split('-').at(-1), ''], w - MARGIN, 'small');
  const note = fit([...notes, ''], Math.max(0, w - MARGIN - width(`${title} `, 'small')), statusStyle(tone));
  pen.text(`${name} name`, x + MARGIN / 2, y + 13, title, 'small');
  if (note) pen.text(`${name} note`, x + w - MARGIN / 2, y + 13, note, `${statusStyle(tone)} end`);
}

/**
 * The timer and the gauge appear when you zoom in, because each change of them repaints the Pods.
 * @type {(pen: Pen, state: State, plan: Plan, tile: Tile, now: number) => void}
 */
export function drawTile(pen, state, plan, { name, room, pods }, now) {
  const belief = beliefOf(state, name);
  const stopped = stoppedComponent(state, name);
  const gaps = gapsOnNode(state, name);
  const y = room.y + 20;
  const timer = plan.detail > 1 && room.w >= WIDTHS.timer && nodeTimer(state, name, belief);
  const parts = plan.layers.components && room.w >= WIDTHS.components && belief.machine !== 'absent' ? PARTS : [];
  const right = room.x + room.w - MARGIN - (room.w >= WIDTHS.power ? POWER : 0);
  const end = right - (parts.length + (timer ? 1 : 0)) * MARK;
  drawNodeBox(pen, state, { name, ...room }, belief, (/** @type {Pen} */ inside) => {
    const place = { x: room.x + MARGIN, y, room: end - room.x - MARGIN, font: 'small strong' };
    inside.rect('area', room.x + 4, y - 15, place.room + 4, 30, CORNER.chip, 'area');
    const notes = describeStatus(belief, stopped);
    const tone = stopped.length ? 'bad' : belief.tone;
    if (!gaps.length) return drawCaption(inside, place, name, notes, tone);
    const group = inside.inside('gaps', { ...gapAttributes(gaps), role: 'note', 'aria-label': describeGaps(gaps) });
    return drawCaption(group, place, name, withGaps(notes, tone, gaps), tone === 'bad' ? tone : gapTone(gaps));
  });
  if (room.w >= WIDTHS.power)
    drawPowerButton(pen, state, state.components.get(`node/${name}`), { x: right + 15, y, r: 10 });
  if (timer) drawTimer(pen, timer, { x: right - 7, y, r: 6 }, now);
  if (plan.detail > 1) drawThinUsage(pen, state, name, room);
  for (const [index, [kind, label]] of parts.entries()) {
    const status = belief.machine === STATES.RUNNING ? partState(state, kind, name) : belief.machine;
    const x = end + (index + 0.5) * MARK;
    const paint = (/** @type {Pen} */ inside) => {
      inside.rect('area', x - MARK / 2, y - 12, MARK, 24, CORNER.chip, 'area');
      if (status === STATES.RUNNING) inside.circle('mark', x, y, 3.2, 'mark');
      else inside.text('sign', x, y + 4, status === STATES.PAUSED ? 'Ⅱ' : '✕', 'small middle tone-bad');
    };
    pen.button(kind, `component/${kind}/${name}`, `${label} ${partOn(name, status)}`, `part ${kind} ${status}`, paint);
  }
  const replicas = isCrowd(state) && pods.map(({ key }) => replicaOf(state, key, belief));
  if (replicas) drawShapes(pen, pods.map(circleIn), replicas);
  else for (const place of pods) drawPodButton(pen, state, place, true);
}

/** @type {(notes: string[], tone: string, gaps: Gap[]) => string[]} What is wrong with the node itself comes first. */
function withGaps(notes, tone, gaps) {
  const undone = [...nodeGapLine(gaps), ...gapCount(gaps)];
  if (tone === 'ok') return undone;
  return [
    ...undone.map((text) => `${notes[0]} · ${text}`),
    ...notes.flatMap((note) => [`${note} · ${undone.at(-1)}`, note]),
  ];
}

/** @type {(pen: Pen, state: State, place: Tile['pods'][number], hasShape: boolean) => void} */
export function drawPodButton(pen, state, { key, ...place }, hasShape) {
  const pod = state.tables.pods.get(key);
  if (!pod) return;
  const { tone, word } = podStatus(state, key, pod, beliefOf(state, pod.node));
  const paint = (/** @type {Pen} */ inside) => {
    inside.rect('area', place.x, place.y, place.w, place.h, CORNER.mark, 'area');
    if (hasShape) drawPod(inside, 'shape', { ...replicaOf(state, key), title: key }, circleIn(place));
  };
  pen.button(key, `pod/${key}`, `${tr('Pod {pod}', { pod: key })}, ${word}`, `pod tile ${tone}`, paint);
}
