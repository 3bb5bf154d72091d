// @ts-check
// Draws the traffic map with a pen of scene.js.
import { fit } from '../draw/letters.js';
import { kindIcon } from '../icons.js';
import { tr } from '../language.js';
import { ICON, LINE_HEIGHT, PADDING, labelLines } from './layout.js';

/** @typedef {import('./layout.js').Point} Point */
/** @typedef {import('./layout.js').Direction} Direction */

const ARROW = 7;

/** @type {(pen: any, graph: import('./graph.js').Graph, layout: import('./layout.js').Layout) => void} */
export function drawMap(pen, { cards, links }, layout) {
  const names = new Map(cards.map(({ id, name }) => [id, name]));
  cards.forEach((card, i) => drawCard(pen, card, layout.cards[i]));
  links.forEach((link, i) => {
    const ends = { source: names.get(link.source), target: names.get(link.target), policy: link.policy };
    const description = link.policy
      ? tr('NetworkPolicy {policy} blocks requests from {source} to {target}', ends)
      : tr('Requests from {source} to {target}', ends);
    drawLine(pen, link, layout.routes[i], layout.direction);
    const lines = labelLines(link, layout.direction);
    if (lines.length) drawLabel(pen, link, layout.routes[i].label, lines, description);
  });
}

/** @type {(pen: any, card: import('./graph.js').Card, box: import('./layout.js').Box) => void} */
function drawCard(pen, { id, kind, name, detail, figures, subject, tone }, { x, y, width, height }) {
  const [left, top, room] = [x - width / 2, y - height / 2, width - 2 * PADDING];
  const description = kind === 'client' ? tr('Clients outside the cluster') : id.replace('/', ' ');
  pen.button(id, subject, description, `traffic-card is-${tone}`, (/** @type {any} */ inner) => {
    inner.rect('card', left, top, width, height, 8, 'card');
    inner.el('icon', 'use', {
      href: kindIcon(kind === 'Gateway' ? 'Ingress' : kind),
      x: left + PADDING,
      y: top + 6,
      width: 14,
      height: 14,
    });
    inner.text('name', left + PADDING + ICON, top + 17, fit(name, room - ICON, 'strong'), 'strong');
    inner.text('detail', left + PADDING, top + 34, fit(figures ?? detail, room, 'small'), 'small mute');
  });
}

/** @type {(pen: any, link: import('./graph.js').Link, box: import('./layout.js').Box, lines: string[], description: string) => void} */
function drawLabel(pen, { source, target, subject, tone, notes, policy }, { x, y, width, height }, lines, description) {
  pen.button(
    `label ${source} ${target}`,
    subject,
    description,
    `traffic-label is-${tone}`,
    (/** @type {any} */ inner) => {
      inner.rect('area', x - width / 2, y - height / 2, width, height, 6, 'area');
      lines.forEach((line, i) => {
        const style = policy || notes.includes(line) ? `small strong tone-${tone}` : 'small';
        inner.text(
          String(i),
          x,
          y + 4 + (i - (lines.length - 1) / 2) * LINE_HEIGHT,
          fit(line, width, style),
          `${style} middle`,
        );
      });
    },
  );
}

/** @type {(pen: any, link: import('./graph.js').Link, route: import('./layout.js').Route, direction: Direction) => void} */
function drawLine(pen, { source, target, tone, rate, policy }, { before, after }, direction) {
  const tip = after[after.length - 1];
  const [dx, dy] =
    direction === 'LR' ? [Math.sign(tip.x - after[0].x) * ARROW, 0] : [0, Math.sign(tip.y - after[0].y) * ARROW];
  const shaft = after.map((point, i) => (i < after.length - 2 ? point : { x: point.x - dx, y: point.y - dy }));
  const thickness = Math.min(3.5, 1.2 + Math.log10(1 + rate) * 0.7).toFixed(1);
  pen.group(
    `line ${source} ${target}`,
    { class: `traffic-line is-${tone}`, 'stroke-width': thickness },
    (/** @type {any} */ inner) => {
      inner.path('before', curve(before, direction), '');
      inner.path('after', curve(shaft, direction), policy ? 'is-blocked' : '');
      inner.path(
        'arrow',
        `M${tip.x} ${tip.y}l${-dx - dy * 0.7} ${-dy - dx * 0.7}l${dy * 1.4} ${dx * 1.4}z`,
        'traffic-arrow',
      );
    },
  );
}

/** @type {(points: Point[], direction: Direction) => string} */
function curve(points, direction) {
  const segments = points.slice(1).map(({ x, y }, i) => {
    const from = points[i];
    const [midX, midY] = [(from.x + x) / 2, (from.y + y) / 2];
    return direction === 'LR'
      ? `C${midX} ${from.y} ${midX} ${y} ${x} ${y}`
      : `C${from.x} ${midY} ${x} ${midY} ${x} ${y}`;
  });
  return `M${points[0].x} ${points[0].y}${segments.join('')}`;
}
