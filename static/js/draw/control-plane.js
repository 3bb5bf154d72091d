// The control plane at Overview and Components.
import { POWER, drawPowerButton } from '../cards/power.js';
import { statusStyle } from '../cards/status.js';
import { STATES } from '../events.gen.js';
import { drawGapText } from '../gaps/draw.js';
import { controlPlaneGaps, controllerName, disabledNotes, gapLine, gapsAt, heldFirst, holdOf } from '../gaps/words.js';
import { tr, trn } from '../language.js';
import { CORNER, box } from '../layout/rhythm.js';
import { drawTimer } from '../marks/timer.js';
import { actingState, failureOf, leaseTimer, processes } from '../model/components.js';
import { isLeaderStale } from '../model/etcd.js';
import { unplaced } from '../model/objects.js';
import { TOGGLE, drawToggle } from '../parts/buttons.js';
import { clamp, worded } from '../words.js';
import { measureMore } from '../workloads/more.js';
import { drawBox, drawCaption, drawHalted, drawIcon, faultAttributes } from '../cards/card.js';
import { fit, width } from './letters.js';
import { drawWaitingPods, widthOfWaitingPods } from './waiting-pods.js';

const TITLE = tr('Control plane');
export const PROCESSES = [
  { kind: 'apiserver', place: 'apiserver', name: tr('API server'), purpose: tr('handles every request') },
  { kind: 'scheduler', place: 'scheduler', name: tr('Scheduler'), purpose: tr('assigns Pods to nodes') },
  { kind: 'controller-manager', place: 'controllers', name: tr('Controller manager'), short: tr('Controllers'), purpose: tr('runs the controllers') },
];

const TAKEN_OVER = 'taken over';

export function stateOf(state, kind) {
  if (state.manualRoles.includes(kind)) return TAKEN_OVER;
  const acting = actingState(state, kind);
  return acting === STATES.RUNNING && kind !== 'apiserver' && failureOf(state, kind) ? 'failed' : acting;
}

const isHidden = (state, kind) => processes(state, kind).some(({ fog }) => fog);

/** What blocks writes, in fewer and fewer words, or null. */
export function writeProblem(state) {
  if (!state.quorum) return [tr('no quorum: writes hang'), tr('no quorum')];
  if (isLeaderStale(state)) return [tr('stale leader: writes wait'), tr('writes wait')];
  return state.leader ? null : [tr('no leader: writes wait'), tr('no leader')];
}

/** The line below the title at Overview: {notes, tone}. It names the worst problem, and never claims that all is well. Pure. */
export function summary(state) {
  const down = PROCESSES.find(({ kind }) => stateOf(state, kind) !== STATES.RUNNING);
  const stopped = down && [`${down.name}: ${worded(stateOf(state, down.kind))}`, worded(stateOf(state, down.kind))];
  const problem = down?.kind === 'apiserver' ? stopped : writeProblem(state) ?? stopped ?? disabledNotes(state);
  if (problem) return { notes: problem, tone: 'bad' };
  if (PROCESSES.some(({ kind }) => isHidden(state, kind))) return { notes: [tr('some components are hidden'), tr('partly hidden')], tone: 'mute' };
  return { notes: [tr('decides what runs on which node'), tr('manages the cluster')], tone: 'mute' };
}

/** Overview: one box, which opens the panel of the API server, and the clients beside it. */
export function drawControlPlane(pen, state, plan) {
  const { control, title, client } = plan;
  const { notes, tone } = summary(state);
  pen.rect('room', control.x, control.y, control.w, control.h, CORNER.card, tone === 'bad' ? 'room broken failing' : 'room control-plane');
  pen.button('open', 'apiserver/', tr('opens the API server'), 'head', (inside) => {
    const y = title.y + title.h / 2;
    inside.rect('area', title.x + 6, title.y + 6, title.w - 12, title.h - 12, CORNER.card, 'area');
    drawIcon(inside, 'control-plane', { x: title.x + 14, y, size: 26 }, tone === 'bad' ? 'bad' : 'etcd');
    drawCaption(inside, { x: title.x + 50, y, room: title.w - 58, font: 'big strong' }, TITLE, notes, tone);
  }, { 'data-contains': 'scheduler/ controllers/' });
  drawFoldedNodes(pen, state, plan);
  drawOverviewGaps(pen, state, plan);
  if (client) drawClientCard(pen, client);
}

function drawClientCard(pen, client) {
  pen.group('client', {}, (inside) => {
    inside.rect('room', client.x, client.y, client.w, client.h, CORNER.card, 'room');
    drawIcon(inside, 'client', { x: client.x + 12, y: client.y + client.h / 2, size: 20 }, 'plain');
    drawCaption(inside, { x: client.x + 40, y: client.y + client.h / 2, room: client.w - 44 }, 'kubectl', [tr('and other clients'), tr('and others')]);
  });
}

/** Overview has one line for what the controllers and the scheduler have left undone. It shares that line with the folded nodes. */
function drawOverviewGaps(pen, state, { fold, machines }) {
  const gaps = heldFirst(controlPlaneGaps(state));
  if (!gaps.length) return;
  const left = 6 + (machines?.names.length ? foldedNodesLabel(state, machines.names, fold.w, true).w : 0);
  const name = gaps[0].component === 'scheduler' ? tr('Scheduler') : controllerName(gaps[0]);
  const [both, first, brief] = gapLine(gaps);
  const isOneLoop = gaps.every(({ loop }) => loop === gaps[0].loop);
  const texts = [`${name} · ${isOneLoop ? both : first}`, both, first, brief];
  drawGapText(pen, gaps, texts, { x: fold.x + left, y: fold.y + fold.h / 2 + 4.5, w: fold.w - left });
}

function foldedNodesLabel(state, names, room, isBrief) {
  const nodes = trn('{count} node', '{count} nodes', names.length);
  const pods = trn('{count} system Pod', '{count} system Pods', names.flatMap((name) => state.placed.get(name) ?? []).length);
  const label = fit(isBrief ? nodes : [`${nodes} Ready, ${pods}`, `${nodes} Ready`, nodes], room - 24, 'small');
  return { label, w: width(label, 'small') + 24 };
}

/** The button that stands for the healthy control plane nodes, if the pane has no room for them. */
function drawFoldedNodes(pen, state, { level, machines, fold: { x, y, w: room, h } }) {
  if (!machines?.names.length) return;
  const { names, isExpanded } = machines;
  const { label, w } = foldedNodesLabel(state, names, room, level === 'overview' && controlPlaneGaps(state).length > 0);
  const attributes = { 'data-folds': 'control-plane', 'aria-expanded': String(isExpanded), 'data-contains': isExpanded ? null : names.map((name) => `node/${name}`).join(' ') };
  pen.group('folded', {}, (group) => group.button('nodes', null, names.join(', '), 'folded-nodes', (inside) => {
    inside.rect('area', x, y, w, h, CORNER.chip, 'area');
    inside.path('arrow', isExpanded ? `M${x + 5} ${y + h / 2 + 2}l4 -4l4 4` : `M${x + 7} ${y + h / 2 - 4}l4 4l-4 4`, 'glyph');
    inside.text('label', x + 18, y + h / 2 + 4.5, label, 'small mute');
  }, attributes));
}

/** Components: the box with its title and the clients, and a card for each process but etcd. */
export function drawProcesses(pen, state, plan, now) {
  const { control, title, client } = plan;
  pen.rect('room', control.x, control.y, control.w, control.h, CORNER.card, 'room control-plane');
  pen.text('title', title.x, title.y + title.h / 2 + 4.5, TITLE, 'strong mute');
  if (client) (client.x < control.x ? drawClientCard : drawClientLabel)(pen, client);
  const closed = PROCESSES.filter(({ place }) => plan[place] && !plan.open.includes(place) && !plan.omitted.has(place));
  for (const process of closed) drawProcess(pen, state, process, plan, now.time);
  if (plan.card) drawCardOutline(pen.inside('card', { 'aria-hidden': 'true' }), plan.card);
  drawFoldedNodes(pen, state, plan);
}

/** The HTML of your card covers this, except on paper. */
function drawCardOutline(pen, { x, y, w, h }) {
  pen.rect('room', x + 1, y + 1, w - 2, h - 2, 12, 'room by-hand-outline');
  pen.text('title', x + w / 2, y + h / 2 + 4, tr('Your work'), 'strong middle');
}

function drawClientLabel(pen, { x, y, w, h }) {
  pen.rect('client', x, y, w, h, h / 2, 'card');
  pen.text('client-word', x + w / 2, y + 12.5, fit([`kubectl ${tr('and others')}`, 'kubectl'], w - 8, 'small'), 'small mute middle');
}

/** What a process does, or what is wrong with it: {notes, tone}. */
export function processStatus(state, { kind, purpose }) {
  const up = stateOf(state, kind);
  if (up === TAKEN_OVER) return { notes: [tr('taken over')], tone: 'wait' };
  if (up !== STATES.RUNNING) return { notes: [worded(up)], tone: 'bad' };
  const blocked = writeProblem(state);
  if (blocked && kind === 'apiserver') return { notes: blocked, tone: 'bad' };
  if (!state.quorum || stateOf(state, 'apiserver') !== STATES.RUNNING) return { notes: [tr('cannot write'), tr('waiting')], tone: 'wait' };
  const disabled = kind === 'controller-manager' && disabledNotes(state);
  if (disabled) return { notes: disabled, tone: 'bad' };
  const held = gapsAt(state, kind).find(holdOf);
  if (held) return { notes: [holdOf(held)], tone: 'bad' };
  if (leaseTimer(state, kind)?.tone) return { notes: [tr('standby waits for the Lease'), tr('no leader'), tr('waiting')], tone: 'wait' };
  const { length: total } = processes(state, kind);
  const { length: running } = processes(state, kind).filter((row) => row.state === STATES.RUNNING);
  if (total === 1) return { notes: [purpose, worded(up)], tone: 'mute' };
  return { notes: [tr('{running} of {total} running', { running, total }), `${running} / ${total}`], tone: running < total ? 'wait' : 'mute' };
}

/** A sign replaces the icon of a process that does not run. The timer around the icon is that of its Lease. */
export function drawProcessIcon(pen, state, kind, { x, y, r = 11 }, time) {
  if (![STATES.RUNNING, TAKEN_OVER].includes(stateOf(state, kind))) return drawHalted(pen, stateOf(state, kind), { x, y, r });
  const timer = leaseTimer(state, kind);
  const size = timer ? r + 1 : 18;
  if (timer) drawTimer(pen, timer, { x, y, r: r - (r < 11 ? 1 : 0.5) }, time);
  return drawIcon(pen, kind, { x: x - size / 2, y, size }, 'etcd');
}

const MORE = 44; // the room for the count of the folded rows

/** The process that a card's power button kills. Several have none. */
const onlyProcess = (state, kind) => processes(state, kind).length === 1 && processes(state, kind)[0];

/**
 * The first line of a card: its name, its buttons, and the box between them. The API server's card has only this head. The panel
 * and the toolbar have the buttons that do not fit.
 */
export function headOf(state, { kind, place, name, short = name }, plan) {
  const card = plan[place];
  const isApi = kind === 'apiserver';
  const h = isApi ? card.h : plan.sizes.head;
  const font = card.w < 260 && !isApi ? 'small strong' : 'strong';
  const title = card.w < 330 ? short : name;
  const needed = isApi ? Math.max(132, 38 + width(title, font)) : 40 + width(title, font) + (kind === 'scheduler' ? 0 : MORE);
  const buttons = clamp(Math.floor((card.w - needed) / TOGGLE), 0, onlyProcess(state, kind) ? 2 : 1);
  const left = card.x + 32 + width(title, font) + 7;
  const right = card.x + card.w - 4 - buttons * TOGGLE;
  return { title, font, buttons, box: { ...card, h }, rest: box(left, card.y, Math.max(0, right - left), h) };
}

function drawProcess(pen, state, process, plan, time) {
  const { kind, place } = process;
  const card = plan[place];
  const head = headOf(state, process, plan);
  const [x, y] = [card.x + 32, card.y + head.box.h / 2];
  const up = stateOf(state, kind);
  const { notes, tone } = processStatus(state, process);
  const row = onlyProcess(state, kind);
  const waiting = kind === 'scheduler' ? unplaced(state) : [];
  const gaps = kind === 'scheduler' ? gapsAt(state, kind) : [];
  const folded = kind === 'controller-manager' ? plan.rows?.folded : undefined;
  const room = head.rest.w - (folded?.length ? measureMore(folded, head.rest.w).w : 0);
  const isNoteBelow = kind === 'scheduler' && !waiting.length && !gaps.length;
  const style = statusStyle(tone);
  const repeatsTitle = head.title !== process.name; // as in "Controllers: runs the controllers"
  const besideNotes = repeatsTitle ? notes.filter((note) => note !== process.purpose) : notes;
  const beside = fit([...(gaps.length && tone === 'mute' ? [] : besideNotes), ''], Math.max(0, room), style);
  const below = box(card.x + 6, card.y + head.box.h, card.w - 12, Math.min(plan.sizes.pitch, 22) - 2);
  pen.button(place, `${place}/`, worded(up), `process ${up}`, (inside) => {
    drawBox(inside, card, tone);
    drawProcessIcon(inside, state, kind, kind === 'apiserver' ? { x: x - 15, y } : { x: x - 16, y: y + 1, r: 9 }, time);
    if (kind === 'apiserver') return drawCaption(inside, { x, y, room: head.rest.x + head.rest.w - x, font: head.font }, head.title, notes, tone);
    inside.text('name', x, y + 5.5, head.title, head.font);
    if (isNoteBelow) return inside.text('note', x, y + 21, fit([...notes, ''], card.w - 38, style), style);
    return inside.text('note', head.rest.x, y + 5.5, beside, style);
  }, faultAttributes(state, row));
  if (head.buttons) drawToggle(pen, place, head.box, false);
  if (head.buttons > 1) drawPowerButton(pen, state, row, { x: card.x + card.w - TOGGLE - POWER / 2, y, r: kind === 'apiserver' ? 10 : 9 });
  const used = beside ? width(beside, style) + 8 : 0;
  if (kind === 'scheduler') drawSchedulerWork(pen, state, plan, box(head.rest.x + used, card.y + 1, room - used - 2, head.box.h), below);
}

/** The gaps are beside the scheduler's name if their words fit there. Otherwise they share the line of the waiting Pods. */
function drawSchedulerWork(pen, state, plan, inHead, below) {
  const gaps = gapsAt(state, 'scheduler');
  const hasPods = unplaced(state).length > 0;
  const texts = gaps.length ? gapLine(gaps) : [];
  const needed = width(texts.at(-1) ?? '', 'small strong') + 6;
  const isBelow = gaps.length > 0 && needed > inHead.w && needed <= below.w - (hasPods ? widthOfWaitingPods(state) : 0);
  const place = isBelow ? { ...below, x: below.x + below.w - needed, w: needed } : inHead;
  if (gaps.length) drawGapText(pen, gaps, texts, { ...place, y: place.y + place.h / 2 + 4 }, 'end');
  if (hasPods) drawWaitingPods(pen, state, plan, { ...below, w: below.w - (isBelow ? needed : 0) });
}
