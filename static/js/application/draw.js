// @ts-check
// Draws a layout as SVG. Strings always become text nodes or attribute values.
/** @import {Card, CardBox, Frame, Label, Layout, Line, Point, Row} from './types.js' */
/** @import {Mark, Replica} from '../marks/types.js' */
import { drawIcon } from '../cards/card.js';
import { withSign } from '../cards/status.js';
import { shownTime } from '../incidents/figures.js';
import { tr } from '../language.js';
import { blockName, drawBlock } from '../marks/block.js';
import { drawFlow } from '../marks/flow.js';
import { colorClass, drawPod } from '../marks/pod.js';
import { painted } from '../scene.js';
import { updateChildren } from '../update-dom.js';
import { isQuiet } from './fold.js';
import {
  FRAME,
  LINE,
  PADDING,
  TITLE,
  TOGGLE,
  hasToggle,
  marksHeight,
  nameOffset,
  nameParts,
  rowHeight,
  rowTop,
  shapeWidth,
  signedTone,
  textHeight,
  valueOffset,
} from './measure.js';
import { drawWorkload } from './workload-card.js';

const RADIUS = 10;
const [ARROW, NAME_MIDDLE] = [9, 31.5];

/** @type {(tag: string, attributes: Record<string, unknown>, ...children: (Node | string)[]) => SVGElement} */
function element(tag, attributes, ...children) {
  const node = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) if (value !== '') node.setAttribute(name, String(value));
  node.append(...children.filter(Boolean));
  return node;
}

/** @type {(content: string, x: number, y: number, classes: string) => SVGElement | string} */
const text = (content, x, y, classes) => content && element('text', { x, y, class: classes }, content);

/** @type {(...parts: string[]) => string} An element with an id keeps the focus when its siblings change. */
const idOf = (...parts) => parts.map(encodeURIComponent).join(':');

/** @type {(classes: string, ...name: string[]) => Record<string, unknown>} */
const button = (classes, ...name) => ({
  class: `hit ${classes}`,
  role: 'button',
  tabindex: -1,
  'aria-label': name.filter(Boolean).join(' '),
});

/**
 * Changes only what differs, so that the keyboard focus stays.
 * @type {(svg: Element, layout: Layout, scale: number, selected?: (card: Card, row?: Row) => boolean) => void}
 */
export function draw(svg, layout, scale, isSelected = () => false) {
  svg.setAttribute('viewBox', `0 0 ${layout.width} ${layout.height}`);
  svg.setAttribute('width', String(Math.floor(layout.width * scale)));
  svg.setAttribute('height', String(Math.floor(layout.height * scale * 10) / 10)); // a whole pixel less would shrink the text of a single row
  const lines = layout.lines.toSorted((one, other) => Number(isQuiet(other.edge)) - Number(isQuiet(one.edge)));
  const cards = new Map(layout.cards.map(({ card }) => [card.id, card]));
  const passOn = new Set(lines.filter(({ edge }) => edge.failed && edge.rate).map(({ edge }) => edge.source));
  const layers = [
    element('g', {}, ...layout.frames.map(drawFrame)),
    element('g', {}, ...layout.cards.map((box) => drawCard(box, isSelected))),
    element('g', {}, ...lines.map((line) => drawLine(line, cards, passOn))),
    element('g', {}, ...layout.labels.map(drawLabel)),
    element('g', {}, ...layout.cards.filter(({ card }) => card.incident).map(drawIncident)),
  ];
  updateChildren(svg, element('g', {}, element('g', { 'data-region': 'application' }, ...layers)));
}

/** @param {CardBox} box */
function drawIncident({ card, x: left, y, width, height }) {
  const x = card.badges ? left + width : left; // a workload has its port on the left
  return element(
    'g',
    { class: 'app-incident', role: 'img', 'data-tone': card.incident },
    element('title', {}, tr('{name} has an incident', { name: card.name })),
    card.badges ? '' : element('rect', { x, y, width, height, rx: RADIUS }),
    element('circle', { cx: x, cy: y, r: 11 }),
    painted((pen) => drawIcon(pen, 'incident', { x: x - 7, y: y - 1, size: 14 }, '')),
  );
}

/** @param {Frame} frame */
function drawFrame({ label, ...box }) {
  const outline = element('rect', { ...box, rx: RADIUS + 4, class: 'app-frame' });
  return element('g', {}, outline, text(label, box.x + FRAME.side, box.y + 20, 'strong'));
}

/** @type {(box: CardBox, isSelected: (card: Card, row?: Row) => boolean) => SVGElement} */
function drawCard({ card, x, y, width, height }, isSelected) {
  const shape = { width, height, rx: RADIUS };
  const { pods = [], marks = [] } = card;
  const [bold, suffix] = nameParts(card);
  const name = [element('tspan', { class: 'strong' }, bold), element('tspan', { class: 'mute' }, suffix)];
  const title = element(
    'g',
    {
      ...button('head', card.kind, bold + suffix, card.status),
      id: idOf('head', card.id),
      'data-inspect': card.subject,
      'data-contains': card.subjects.join(' '),
    },
    element('rect', { ...shape, height: TITLE, class: 'app-area' }),
    element('title', {}, (card.count === 1 && card.object?.split('/').at(-1)) || card.name),
    text(card.kind, PADDING, 16, 'small mute'),
    text(withSign(card.status, card.tone), width - PADDING, 16, 'small end app-note'),
    element('text', { x: PADDING + nameOffset(card), y: 36, class: 'app-name' }, ...name),
    pods.length > 1 ? '' : drawShape(card, pods[0], 0),
  );
  const attributes = {
    id: `card-${encodeURIComponent(card.id)}`,
    class: `app-card${card.is_missing ? ' is-missing' : ''}${isSelected(card) ? ' is-selected' : ''}`,
    transform: `translate(${x} ${y})`,
    'data-card': card.id,
    'data-tone': card.tone,
  };
  const box = { card, x, y, width, height };
  if (card.badges) return element('g', attributes, ...painted((pen) => drawWorkload(pen, box)).children);
  return element(
    'g',
    attributes,
    element('rect', { ...shape, class: 'room' }),
    title,
    ...(pods.length > 1 ? pods.map((pod, index) => drawStackedPod(card, pod, index)) : []),
    ...marks.map((mark, index) => drawMark(mark, TITLE + 2 + marksHeight(marks.slice(0, index)), width)),
    hasToggle(card) ? drawToggle(card, width) : '',
    ...card.rows.map((row) => drawRow(card, row, width, isSelected(card, row))),
  );
}

/** @type {(card: Card, pod: Replica | undefined, index: number) => SVGElement} A Pod's shape, or the kind's icon. */
function drawShape(card, pod, index) {
  const step = shapeWidth(card);
  const circle = { x: PADDING - 1 + (index + 0.5) * step, y: NAME_MIDDLE, r: (step - 1) / 2 };
  const [kind, place] = [card.icon || card.kind, { x: PADDING, y: NAME_MIDDLE, size: 18 }];
  if (!pod) return painted((pen) => drawIcon(pen, kind, place, colorClass(card.workload)));
  return element(
    'g',
    { 'aria-hidden': true },
    painted((pen) => drawPod(pen, 'pod', pod, circle)),
  );
}

/** @type {(card: Card, pod: Replica, index: number) => SVGElement} */
function drawStackedPod(card, pod, index) {
  const { subject = '', title = '' } = pod;
  const attributes = { ...button('app-pod', title), id: idOf('pod', subject), 'data-opens': subject };
  return element('g', attributes, drawShape(card, pod, index));
}

/** @type {(mark: Mark, y: number, width: number) => SVGElement} */
function drawMark(mark, y, width) {
  const block = painted((pen) => drawBlock(pen, mark, { x: PADDING, y, w: width - 2 * PADDING }, shownTime()));
  return element('g', { class: 'app-mark', role: 'img', 'aria-label': blockName(mark, shownTime()) }, block);
}

/** @type {(card: Card, width: number) => SVGElement} */
function drawToggle(card, width) {
  const name = tr('Details of {name}', { name: card.name });
  const place = {
    id: `toggle-${encodeURIComponent(card.id)}`,
    transform: `translate(${width - TOGGLE - 4} ${TITLE - TOGGLE - 1})`,
  };
  return element(
    'g',
    { ...button('app-toggle', name), ...place, 'aria-expanded': card.is_open },
    element('title', {}, name),
    element('rect', { width: TOGGLE, height: TOGGLE, rx: 6, class: 'app-area' }),
    element('path', { d: card.is_open ? 'M8 14l4-4 4 4' : 'M8 10l4 4 4-4' }),
  );
}

/** @type {(card: Card, row: Row, width: number, isSelected: boolean) => SVGElement} */
function drawRow(card, row, width, isSelected) {
  const classes = `app-row${row.is_heading ? ' is-heading' : ''}${isSelected ? ' is-selected' : ''}`;
  const transform = `translate(0 ${rowTop(card, card.rows.indexOf(row))})`;
  const id = idOf('row', card.id, row.id);
  const name = [row.key, row.value, row.note, row.mark ? blockName(row.mark, shownTime()) : ''];
  const content = row.is_heading
    ? [text(`${row.key} ${row.value}`, PADDING, 17, 'small strong app-note')]
    : [
        text(row.key, PADDING, 17, `mono small ${row.value ? 'app-note' : 'app-value'}`),
        text(row.value, PADDING + valueOffset(card, row), 17, 'mono small app-value'),
      ];
  return element(
    'g',
    { ...button(classes, ...name), id, transform, 'data-row': row.id, 'data-tone': row.tone },
    element('rect', { x: 0.75, width: width - 1.5, height: rowHeight(row), class: 'app-area' }),
    element('path', { d: `M1 0H${width - 1}`, class: 'rule' }),
    row.mark ? drawMark(row.mark, textHeight(row), width) : '',
    ...content,
    text(withSign(row.note, signedTone(row)), width - PADDING, 17, 'small end app-note'),
  );
}

/**
 * A failing call has its cross where the requests stop, so not at a card in `passOn`, whose own calls fail.
 * @type {(line: Line, cards: Map<string, Card>, passOn: Set<string>) => SVGElement}
 */
function drawLine({ edge, points: fromLeft, mark, isReversed }, cards, passOn) {
  const points = isReversed ? fromLeft.toReversed() : fromLeft;
  const [source, target] = [cards.get(edge.source), cards.get(edge.target)];
  const curves = points.slice(1).map(({ x, y }, index) => {
    const from = points[index];
    const bend = edge.source === edge.target ? x + ((mark.x - x) * 4) / 3 : (from.x + x) / 2;
    return `C${bend} ${from.y} ${bend} ${y} ${x} ${y}`;
  });
  const cross = [element('circle', { r: 9 }), element('path', { d: 'M-3-3l6 6m0-6l-6 6', class: 'app-cross' })];
  const d = `M${points[0].x} ${points[0].y}${curves.join('')}`;
  const title = `${source?.kind} ${source?.name} → ${target?.kind} ${target?.name}\n${edge.message || edge.label}`;
  const role = edge.subject
    ? { ...button('app-line'), id: idOf('line', edge.source, edge.target), 'data-opens': edge.subject }
    : { class: 'app-line', role: 'img' };
  const [start, end] = [points[0], points[points.length - 1]];
  const back = end.x + (end.x > points[points.length - 2].x ? -ARROW : ARROW);
  const dot = (/** @type {Point} */ { x, y }) => element('circle', { cx: x, cy: y, r: 3.2 });
  const arrow = () => element('polygon', { points: [end.x, end.y, back, end.y - 5, back, end.y + 5] });
  const isBroken = edge.state === 'broken' || (edge.state === 'met' && Boolean(edge.failed));
  const flow = { rate: edge.rate ?? 0, failed: edge.failed ?? Number(isBroken), workload: target?.workload };
  const isCall = typeof edge.rate === 'number';
  const stop = isCall ? !passOn.has(edge.target) && { x: back, y: end.y } : mark;
  return element(
    'g',
    { ...role, 'data-state': isBroken ? 'broken' : edge.state },
    element('title', {}, title.trim()),
    flow.rate ? painted((pen) => drawFlow(pen, flow, d)) : element('path', { d }),
    edge.subject || flow.rate ? element('path', { d, class: 'app-target' }) : '',
    flow.rate ? '' : dot(start),
    isCall && start.x !== end.x ? arrow() : dot(end),
    isBroken && stop ? element('g', { transform: `translate(${stop.x} ${stop.y})` }, ...cross) : '',
  );
}

/** @param {Label} label */
function drawLabel({ lines, state, x, y, width }) {
  const texts = lines.map((line, index) => text(line, x + width / 2, y + 11 + index * LINE, 'small middle app-note'));
  return element('g', { 'data-state': state }, ...texts);
}
