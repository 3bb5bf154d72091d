// @ts-check
// The card of the far distance: a workload with its Pods, its Service as a port, and icons for what it uses.
/** @import {Badge, Card, CardBox} from './types.js' */
/** @import {Pen} from '../layout/types.js' */
import { drawIcon } from '../cards/card.js';
import { statusStyle } from '../cards/status.js';
import { fit, width as textWidth } from '../draw/letters.js';
import { tr } from '../language.js';
import { blockSize, drawBlock } from '../marks/block.js';
import { colorClass } from '../marks/pod.js';
import { drawSlots, slotCount } from '../marks/slots.js';
import { clamp } from '../words.js';
import { groupBy } from './components.js';
import { LINE, TITLE, marksHeight, wrap } from './measure.js';

const [PORT, LEFT, RIGHT, ICON, SLOT] = [12, 31, 8, 17, 19]; // the port's radius, the margins, and two steps
const [WIDTH_MIN, WIDTH_USERS, ICONS_MAX] = [170, 56, 4];
const TAG = { padding: 5, height: 17, gap: 4 };

/** @type {(card: Card) => Badge[][]} The badges of each kind, broken ones first. */
const kindsOf = ({ badges = [] }) =>
  groupBy(
    badges.toSorted((one, other) => other.tone.length - one.tone.length),
    ({ kind }) => kind.replace(/Claim$/, ''),
  );

/** @param {Card} card */
const iconsOf = (card) => kindsOf(card).filter(([{ kind }]) => kind !== 'Service');

/** @type {(card: Card) => Badge | undefined} A stand-in is named in a tag, if the title has room for it. */
const tagOf = ({ badges = [] }) => badges.find(({ kind }) => kind === 'stand-in');

/** @type {(tag?: Badge) => number} */
const tagWidth = (tag) => (tag ? textWidth(tag.title, 'small') + 2 * TAG.padding + TAG.gap : 0);

/** @type {(card: Card, room: number) => number} */
const slotsWidth = ({ slots }, room) => (slots ? clamp(room, SLOT, slotCount(slots) * SLOT) : 0);

/** @type {(text: string, room: number) => string[]} A status such as CreateContainerConfigError breaks at a capital. */
const linesOf = (text, room) =>
  text.includes(' ')
    ? wrap(text, room).lines
    : wrap(text.replace(/\B[A-Z]/g, ' $&'), room + 3).lines.map((line) => line.replaceAll(' ', ''));

/**
 * Adds the size, the `note` beside the Pods, and the `lines` below them. No status changes the width.
 * @type {(card: Card, widthMax: number, figures: string[]) => Card}
 */
export function sized(card, widthMax, [rate, ...problems]) {
  if (card.icon === 'users') return { ...card, size: { width: WIDTH_USERS, height: TITLE } };
  const icons = Math.min(ICONS_MAX, iconsOf(card).length) * ICON;
  const title = textWidth(card.name, 'strong') + Math.max(icons, tagWidth(tagOf(card)));
  const widthMin = WIDTH_MIN - (card.isFolded ? 2 * ICON : 0);
  const width = Math.min(widthMax, Math.max(widthMin, Math.ceil(LEFT + title + RIGHT + 4)));
  const room = width - LEFT - RIGHT;
  const notes = [...new Set([card.tone ? card.status : '', ...problems, rate])].filter(Boolean);
  const note = notes.find((text) => wrap(text, Infinity).width + slotsWidth(card, 2 * SLOT) <= room);
  const lines = notes.filter((text) => text !== note).flatMap((text) => linesOf(text, room + PORT));
  return { ...card, note, lines, size: { width, height: TITLE + lines.length * LINE + marksHeight(card.marks) } };
}

/** @type {(pen: Pen, box: CardBox, attributes: object) => void} The attributes are those of its button. */
export function drawWorkload(pen, { card, width, height }, attributes) {
  const services = kindsOf(card).find(([{ kind }]) => kind === 'Service');
  const x = services ? PORT : 0;
  const { figures = [], badges = [] } = card;
  const facts = [card.kind, card.group, card.status, ...figures, ...badges.map(({ title }) => title)];
  const says = [...new Set(facts)].filter(Boolean);
  const paint = (/** @type {Pen} */ head) => {
    head.el('title', 'title', {}, [card.workload || card.name, ...says].join('\n'));
    head.rect('area', x, 0, width - x, height, 10, 'app-area');
    if (card.icon === 'users') {
      drawIcon(head, 'users', { x: width - WIDTH_USERS / 2 - 12, y: 16, size: 24 }, '');
      head.text('name', width - WIDTH_USERS / 2, 42, card.name, 'strong middle');
    } else drawContent(head, card, width);
    if (!services && !card.icon) drawIcon(head, card.kind, { x: 8, y: TITLE / 2, size: 16 }, colorClass(card.workload));
  };
  pen.rect('room', x, 0, width - x, height, 10, `room${card.is_affected ? ' is-affected' : ''}`);
  pen.button('head', card.subject, says.join(', '), 'head', paint, attributes);
  if (services) drawPort(pen, card, services);
}

/** @type {(pen: Pen, card: Card, width: number) => void} */
function drawContent(pen, card, width) {
  const { slots, note = '', lines = [], marks = [] } = card;
  const [right, room] = [width - RIGHT, width - LEFT - RIGHT];
  const styleOf = (/** @type {string} */ text) =>
    statusStyle((text && text !== card.figures?.[0] && card.tone) || 'mute');
  const names = [card.name, ...(card.short_names ?? [])];
  const hasRoomForTag = names.some((each) => textWidth(each, 'strong') + tagWidth(tagOf(card)) <= room);
  const tag = hasRoomForTag ? tagOf(card) : undefined;
  const name = fit(names, room - tagWidth(tag), 'strong');
  const noteWidth = textWidth(note, styleOf(note));
  const pods = { x: LEFT - 2, y: 24, w: slotsWidth(card, room - noteWidth), h: SLOT - 2 };
  pen.text('name', LEFT, 18, name, 'strong');
  if (slots) drawSlots(pen.inside('pods'), slots, pods);
  for (const [index, line] of lines.entries())
    pen.text(`line-${index}`, right, 54 + index * LINE, fit(line, room + PORT, styleOf(line)), `${styleOf(line)} end`);
  for (const mark of marks) {
    const text = blockSize(mark).width > room ? '' : mark.text;
    const place = { x: LEFT, y: TITLE + lines.length * LINE - 2, w: room };
    drawBlock(pen.inside('queue'), { ...mark, text }, place, 0);
  }
  const above = Math.floor((room - textWidth(name, 'strong') - tagWidth(tag)) / ICON);
  const below = slots && !note ? Math.floor((room - pods.w) / ICON) : 0;
  const icons = iconsOf(card)
    .filter(([{ kind }]) => kind !== card.kind && kind !== tag?.kind)
    .sort(([one], [other]) => Number(other === tagOf(card)) - Number(one === tagOf(card)));
  if (tag) drawTag(pen.inside('tag'), tag, right);
  pen.text('note', right, 37, note || (slots ? '' : fit(card.kind, room, 'small')), `${styleOf(note)} end`);
  for (const [index, [{ kind, tone }]] of icons.slice(0, above + below).entries()) {
    const [offset, y] = index < above ? [index * ICON + tagWidth(tag), 14] : [(index - above) * ICON, 33];
    drawIcon(pen.inside(`icon-${index}`), kind, { x: right - 14 - offset, y, size: 14 }, tone || 'plain');
  }
}

/** @type {(pen: Pen, tag: Badge, right: number) => void} */
function drawTag(pen, tag, right) {
  const width = tagWidth(tag) - TAG.gap;
  pen.rect('area', right - width, 5, width, TAG.height, 6, 'app-tag');
  pen.text('text', right - TAG.padding, 18, tag.title, 'small mute end');
}

/** @type {(pen: Pen, card: Card, services: Badge[]) => void} The port opens the panel of the first Service. */
function drawPort(pen, card, services) {
  const ports = services.flatMap((service) => service.node_ports);
  const says = [...services.map(({ title }) => title), ...ports.map((port) => tr('node port {port}', { port }))];
  const color = colorClass(card.workload);
  const paint = (/** @type {Pen} */ port) => {
    port.el('title', 'title', {}, says.join('\n'));
    port.circle('disc', PORT, TITLE / 2, PORT, 'app-port');
    drawIcon(port, 'Service', { x: PORT - 7, y: TITLE / 2, size: 14 }, color);
    if (!ports.length) return;
    port.rect('tag', -11, -9, ports.length > 1 ? 53 : 45, 15, 5, 'app-port');
    port.text('number', -7.5, 3, `${ports[0]}${ports.length > 1 ? '+' : ''}`, 'small');
  };
  pen.button('port', null, says.join(', '), color, paint, { 'data-opens': services[0].subject });
}
