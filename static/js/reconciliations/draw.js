// @ts-check
// Draws a reconciliation: the stored objects in etcd's card, the numbered messages, and a ring around the actor.
/** @import {Box, Pen, Plan, State} from '../layout/types.js' */
/** @import {Point} from './layout.js' */
/** @import {Reconciliation} from './types.js' */
import { drawIcon } from '../cards/card.js';
import { writeProblem } from '../draw/control-plane.js';
import { fit, width } from '../draw/letters.js';
import { drawnParts } from '../draw/node-cards.js';
import { STATES } from '../events.gen.js';
import { tr, trn } from '../language.js';
import { CORNER } from '../layout/rhythm.js';
import { actorBoxes, idleLinks, layoutMessages, layoutTree, subjectBoxes } from './layout.js';

/** @typedef {ReturnType<typeof layoutTree>['rows'][number]} PlacedRow */

const ARROW = { length: 8, half: 4.5 };
const PADDING = 7;

/** @param {Point[]} points */
const polyline = (points) => `M${points.map((point) => point.join(' ')).join('L')}`;

/** @type {(pen: Pen, state: State, plan: Plan) => void} */
export function drawReconciliation(pen, state, plan) {
  /** @type {Reconciliation | undefined} */
  const shown = plan.reconciliation;
  if (!shown) return;
  pen.path('idle', idleLinks(plan, shown).map(polyline).join(''), 'wire idle-link');
  drawStored(pen.inside('etcd'), state, plan.etcd, shown.stored);
  const rings = pen.inside('actors');
  actorBoxes(plan, shown, (node) => drawnParts(state, node)).forEach(({ x, y, w, h }, index) =>
    rings.rect(String(index), x, y, w, h, CORNER.chip, 'actor-ring'),
  );
  const marks = pen.inside('subjects');
  subjectBoxes(plan, shown).forEach(({ x, y, w, h }, index) =>
    marks.rect(String(index), x, y, w, h, CORNER.chip, 'subject-ring'),
  );
  const id = shown.revisions[0] ?? shown.title; // new elements, so that the messages appear in turn again
  for (const message of layoutMessages(plan, shown)) {
    const attributes = { class: `message ${message.kind}`, 'data-number': message.number };
    drawMessage(pen.inside(`${message.kind} ${id}`, attributes), message);
  }
}

/** @type {(pen: Pen, message: ReturnType<typeof layoutMessages>[number]) => void} */
function drawMessage(pen, { points, label, number, text }) {
  const [[fromX, fromY], [x, y]] = points.slice(-2);
  const [dx, dy] = [Math.sign(x - fromX), Math.sign(y - fromY)];
  const [baseX, baseY] = [x - dx * ARROW.length, y - dy * ARROW.length];
  pen.path('line', polyline([...points.slice(0, -1), [baseX, baseY]]), 'message-line');
  const [acrossX, acrossY] = [dy * ARROW.half, dx * ARROW.half];
  pen.path(
    'arrow',
    `${polyline([
      [x, y],
      [baseX + acrossX, baseY + acrossY],
      [baseX - acrossX, baseY - acrossY],
    ])}z`,
    'message-arrow',
  );
  const indent = label.h + 2;
  const words = fit([text, text.split(/[:,]/)[0], text.split(' ')[0]], label.w - indent - PADDING, 'small strong');
  pen.rect(
    'pill',
    label.x,
    label.y,
    indent + width(words, 'small strong') + PADDING,
    label.h,
    label.h / 2,
    'message-pill',
  );
  pen.circle('badge', label.x + label.h / 2, label.y + label.h / 2, label.h / 2 - 2, 'message-badge');
  pen.text('number', label.x + label.h / 2, label.y + 14.2, String(number), 'small strong middle message-number');
  pen.text('text', label.x + indent, label.y + 14.2, words, 'small strong message-text');
}

/** @type {(pen: Pen, state: State, card: Box, stored: Reconciliation['stored']) => void} */
function drawStored(pen, state, card, stored) {
  const { rows, more, bottom } = layoutTree(stored, card);
  const problem = writeProblem(state) ?? stoppedMembers(state);
  const name = stored.workload.split('/').at(-1);
  const notes = problem ?? [
    ...(rows.length ? [tr('what it stores about {name}', { name }), tr('stored objects')] : []),
    '',
  ];
  pen.rect(
    'room',
    card.x,
    card.y,
    card.w,
    card.h,
    CORNER.chip,
    `room ${writeProblem(state) ? 'failing' : 'etcd-card'}`,
  );
  pen.button('open', 'etcd/', '', 'head', (/** @type {Pen} */ head) => {
    head.rect('area', card.x + 2, card.y + 2, card.w - 4, 26, CORNER.chip, 'area');
    drawIcon(head, 'etcd', { x: card.x + 8, y: card.y + 15, size: 18 }, 'etcd');
    head.text('name', card.x + 32, card.y + 19.5, 'etcd', 'strong');
    head.text(
      'note',
      card.x + card.w - 9,
      card.y + 19.5,
      fit(notes, card.w - 80, 'small'),
      `small end ${problem ? 'tone-bad' : 'mute'}`,
    );
  });
  const bySubject = new Map(rows.map((row) => [row.subject, row]));
  const branches = rows.flatMap((row) => {
    const owner = bySubject.get(row.parent);
    return owner ? [`M${owner.x + 7} ${owner.y + owner.h}V${row.y + 12}H${row.x}`] : [];
  });
  pen.path('branches', branches.join(''), 'wire owner-link');
  for (const row of rows) drawRow(pen, row);
  const rest = trn('{count} more object', '{count} more objects', more);
  if (more) pen.text('more', card.x + card.w - 9, bottom + 11, rest, 'small mute end');
  if (!stored.total)
    pen.text('none', card.x + card.w / 2, card.y + card.h / 2 + 12, tr('no objects to show'), 'small mute middle');
}

/** @type {(state: State) => string[] | null} The card has no room for the members themselves. */
function stoppedMembers({ members }) {
  const running = members.filter((/** @type {{ state: string }} */ { state }) => state === STATES.RUNNING).length;
  return running < members.length ? [tr('{running} of {total} running', { running, total: members.length })] : null;
}

/** @type {(pen: Pen, row: PlacedRow) => void} A name that is too long loses its owner's. */
function drawRow(pen, { subject, kind, name, owner, fact, fields, is_written: isWritten, is_new: isNew, x, y, w, h }) {
  const repeatsField = fields.some(
    (field) => field.startsWith('nodeName:') || field.split(':')[0] === fact.split(':')[0],
  );
  const left = x + 26 + width(kind, 'small') + 5;
  const suffix = owner && name.startsWith(`${owner}-`) ? name.slice(owner.length + 1) : name;
  const factRoom = x + w - PADDING - left - Math.min(width(suffix, 'small strong'), 70) - 8;
  const facts = [fact, fact.replace('node: ', ''), ''].map((text) =>
    [isNew && tr('created'), text].filter(Boolean).join(', '),
  );
  const shownFact = repeatsField ? '' : fit([...facts, ''], factRoom, 'small');
  const nameRoom = x + w - PADDING - left - width(shownFact, 'small') - 8;
  const paint = (/** @type {Pen} */ inside) => {
    inside.rect('card', x, y, w, h, CORNER.chip, 'card');
    drawIcon(inside, kind, { x: x + 6, y: y + 12, size: 15 }, 'plain');
    inside.text('kind', x + 26, y + 16.2, kind, 'small mute');
    inside.text(
      'name',
      left,
      y + 16.2,
      fit(kind === 'Pod' ? suffix : [name, suffix], nameRoom, 'small strong'),
      'small strong',
    );
    inside.text('fact', x + w - PADDING, y + 16.2, shownFact, `small end${isNew ? ' changed-fields' : ''}`);
    if (!fields.length) return;
    const choices = fields.map((_, index) => fields.slice(0, fields.length - index).join(', '));
    inside.text(
      'fields',
      x + 26,
      y + 32,
      fit(choices, w - 26 - PADDING, 'small strong'),
      'small strong changed-fields',
    );
  };
  const says = owner ? tr('{name}, owned by {owner}', { name, owner }) : '';
  pen.button(subject, subject, says, `stored-object${isWritten ? ' is-written' : ''}`, paint);
}
