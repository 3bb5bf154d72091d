// @ts-check
// The strips below the nodes: Services, volumes, and the Pods that have no node yet.
/** @import {Pen, State} from '../layout/types.js' */
import { drawBox, drawCaption, drawIcon, faultAttributes } from '../cards/card.js';
import { drawPowerButton } from '../cards/power.js';
import { statusStyle } from '../cards/status.js';
import { tr } from '../language.js';
import { CORNER } from '../layout/rhythm.js';
import { CARD_MARGIN, ENTRY, GAUGE } from '../layout/strips.js';
import { drawFlow } from '../marks/flow.js';
import { drawGauge } from '../marks/gauge.js';
import { colorClass } from '../marks/pod.js';
import { drawTimer } from '../marks/timer.js';
import { CLIENTS } from '../model/traffic-summary.js';
import { fit, width } from './letters.js';

/** @typedef {import('../layout/strips.js').StripBox} Strip */
/** @typedef {Strip['cards'][number]} Card */

/** @type {(pen: Pen, state: State, plan: import('../layout/types.js').Plan, now: {time: number}) => void} */
export function drawStrips(pen, state, plan, now) {
  for (const strip of plan.strips) drawStrip(pen.inside(strip.kind), state, strip, now.time);
}

/** @type {(pen: Pen, state: State, strip: Strip, time: number) => void} */
function drawStrip(pen, state, { kind, subject, label, total, head, cards, more, x, y, w, h }, time) {
  const isPod = kind === 'Pod';
  const drawLabel = (/** @type {Pen} */ inside) => {
    inside.rect('area', head.x, head.y, head.w, head.h, CORNER.chip, 'area');
    inside.text('label', head.x + 7, head.y + head.h / 2 + 4.5, label, 'strong');
  };
  const contains = { 'data-contains': isPod && subject }; // the scheduler itself is not here
  pen.rect('room', x, y, w, h, CORNER.card, isPod ? 'room unscheduled' : 'room strip');
  pen.button('open', subject, tr('all {total}', { total }), isPod ? 'caption' : 'head', drawLabel, contains);
  for (const card of cards) {
    const className = isPod ? `pod ${card.tone}` : 'strip-card';
    const paint = (/** @type {Pen} */ inside) => drawCard(inside, card, time);
    pen.button(card.subject, card.subject, card.says, className, paint, faultAttributes(state, card.target));
    drawPowerButton(pen, state, card.target, { x: card.x + card.w - 16, y: card.y + card.h / 2, r: 10 });
    if (card.hasEntry) drawEntry(pen, card);
    else drawCalls(pen, card, cards);
  }
  if (!more) return;
  const style = `small strong middle ${more.unhealthy ? 'tone-wait' : 'mute'}`;
  pen.rect('more-area', more.x, more.y, more.w, more.h, CORNER.chip, 'area', { 'data-opens': subject });
  pen.text('more', more.x + more.w / 2, more.y + more.h / 2 + 4, `+${more.count}${more.unhealthy ? '!' : ''}`, style);
}

/** @type {(pen: Pen, card: Card, time: number) => void} */
function drawCard(pen, card, time) {
  const { name, note, tone, load = '', errors = '', trafficTone = 'mute', icon, warning, gauge, timer } = card;
  const indent = CARD_MARGIN + (icon ? ENTRY.icon : 0);
  const [x, y] = [card.x + indent, card.y + card.h / 2];
  const room = card.w - indent - CARD_MARGIN - (gauge ? GAUGE + ENTRY.icon : 0);
  const font = 'small strong';
  const loadColor = trafficTone === 'wait' && !errors ? 'tone-wait' : 'mute';
  drawBox(pen, card, trafficTone === 'bad' ? 'bad' : tone);
  if (icon) drawIcon(pen, 'Service', { x: x - ENTRY.icon, y, size: 20 }, colorClass(icon.workload));
  const status = warning && width(`${warning} ${errors}`, font) <= room ? warning : note;
  const noteRoom = room - (errors ? width(` ${errors}`, font) : 0);
  const alternatives = [status, ...(card.briefNotes ?? [])];
  const notes = [alternatives.find((each) => width(each, font) <= noteRoom) ?? alternatives[alternatives.length - 1]];
  drawCaption(pen, { x, y, room, font }, fit(name, room - (load ? width(load, 'small') + 5 : 0), font), notes, tone);
  if (timer) drawTimer(pen, { ...timer, tone: 'wait' }, { x: x + room + ENTRY.icon / 2, y, r: 6 }, time);
  if (gauge) drawGauge(pen, gauge, { x: x + room + ENTRY.icon, y: y - 11, w: GAUGE, h: 9 });
  if (load) pen.text('load', x + room, y - 2.5, load, `small end ${loadColor}`);
  if (errors) pen.text('errors', x + room, y + 12, errors, `${statusStyle(trafficTone)} end`);
}

/**
 * Draws who sends the most requests to a Service, and their flow.
 * @type {(pen: Pen, card: Card) => void}
 */
function drawEntry(pen, { flow, x, y, h }) {
  if (!flow?.entry) return;
  const [kind, , name] = flow.entry.source.split('/');
  const label = name ? fit([name, kind, tr('Clients')], ENTRY.label - ENTRY.icon, 'strong') : tr('Users');
  const [start, middle] = [x - ENTRY.flow, y + h / 2];
  const left = start - width(label, 'strong');
  drawIcon(pen, name ? kind : 'users', { x: left - ENTRY.icon, y: middle, size: 20 }, '');
  pen.text('users', left, middle + 4.5, label, 'strong');
  drawFlow(pen, { ...flow.entry, workload: flow.workload }, `M${start + 10} ${middle}H${x - 4}`);
}

/**
 * Draws an arrow from each caller to its left or in the line above. An arrow passes below the cards between them.
 *
 * @param {Pen} pen
 * @param {Card} card
 * @param {Card[]} cards
 */
function drawCalls(pen, card, cards) {
  const before = cards.filter(({ x, y }) => y === card.y && x < card.x);
  const y = card.y + card.h / 2;
  for (const { subject, tone } of card.callers ?? []) {
    const caller = cards
      .slice(0, cards.indexOf(card))
      .find((other) => other.subject === subject && card.y - other.y < 2 * card.h);
    const isNeighbor = caller ? caller === before.at(-1) : subject === CLIENTS && !before.length;
    const below = caller && `M${caller.x + caller.w - 14} ${caller.y + caller.h}v3.5H${card.x - 13}V${y}`;
    const start = isNeighbor ? `M${card.x - 19} ${y}` : below;
    if (start)
      pen.path(
        `${subject} ${card.subject}`,
        `${start}H${card.x - 2}m-5 -4l5 4l-5 4`,
        `wire call ${tone === 'bad' ? 'failing' : ''}`,
      );
  }
}
