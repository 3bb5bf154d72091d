// The control plane at Overview and Components.
import { POWER, drawPowerButton } from '../cards/power.js';
import { statusStyle } from '../cards/status.js';
import { STATES } from '../events.gen.js';
import { tr, trn } from '../language.js';
import { QUEUE } from '../layout/control-plane.js';
import { CORNER, box } from '../layout/rhythm.js';
import { drawTimer } from '../marks/timer.js';
import { actingState, failureOf, leaseTimer, processes } from '../model/components.js';
import { isLeaderStale } from '../model/etcd.js';
import { unplaced } from '../model/objects.js';
import { TOGGLE, drawToggle } from '../parts/buttons.js';
import { clamp, worded } from '../words.js';
import { drawBox, drawCaption, drawHalted, drawIcon, faultAttributes } from '../cards/card.js';
import { fit, width } from './letters.js';
import { drawPodRow, drawWaitingPods } from './waiting-pods.js';

const TITLE = tr('Control plane');
export const PROCESSES = [
  { kind: 'apiserver', place: 'apiserver', name: tr('API server'), purpose: tr('handles every request') },
  { kind: 'scheduler', place: 'scheduler', name: tr('Scheduler'), purpose: tr('assigns Pods to nodes') },
  { kind: 'controller-manager', place: 'controllers', name: tr('Controller manager'), short: tr('Controllers'), purpose: tr('runs the controllers') },
];

export function stateOf(state, kind) {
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
  const problem = down?.kind === 'apiserver' ? stopped : writeProblem(state) ?? stopped;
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
  if (!client) return;
  pen.group('client', {}, (inside) => {
    inside.rect('room', client.x, client.y, client.w, client.h, CORNER.card, 'room');
    drawIcon(inside, 'client', { x: client.x + 12, y: client.y + client.h / 2, size: 20 }, 'plain');
    drawCaption(inside, { x: client.x + 40, y: client.y + client.h / 2, room: client.w - 44 }, 'kubectl', [tr('and other clients'), tr('and others')]);
  });
}

/** The button that stands for the healthy control plane nodes, if the pane has no room for them. */
function drawFoldedNodes(pen, state, { machines, fold: { x, y, w, h } }) {
  if (!machines?.names.length) return;
  const { names, isExpanded } = machines;
  const nodes = trn('{count} node', '{count} nodes', names.length);
  const pods = trn('{count} system Pod', '{count} system Pods', names.flatMap((name) => state.placed.get(name) ?? []).length);
  const label = fit([`${nodes} Ready, ${pods}`, `${nodes} Ready`, nodes], w - 24, 'small');
  const attributes = { 'data-folds': 'control-plane', 'aria-expanded': String(isExpanded), 'data-contains': isExpanded ? null : names.map((name) => `node/${name}`).join(' ') };
  pen.group('folded', {}, (group) => group.button('nodes', null, names.join(', '), 'folded-nodes', (inside) => {
    inside.rect('area', x, y, width(label, 'small') + 24, h, CORNER.chip, 'area');
    inside.path('arrow', isExpanded ? `M${x + 5} ${y + h / 2 + 2}l4 -4l4 4` : `M${x + 7} ${y + h / 2 - 4}l4 4l-4 4`, 'glyph');
    inside.text('label', x + 18, y + h / 2 + 4.5, label, 'small mute');
  }, attributes));
}

/** Components: the box with its title and the clients, and a card for each process but etcd. */
export function drawProcesses(pen, state, plan, now) {
  const { control, title, client } = plan;
  pen.rect('room', control.x, control.y, control.w, control.h, CORNER.card, 'room control-plane');
  pen.text('title', title.x, title.y + title.h / 2 + 4.5, TITLE, 'strong mute');
  pen.rect('client', client.x, client.y, client.w, client.h, client.h / 2, 'card');
  pen.text('client-word', client.x + client.w / 2, client.y + 12.5, tr('clients'), 'small mute middle');
  for (const process of PROCESSES.filter(({ place }) => !plan.open.includes(place))) drawProcess(pen, state, process, plan, now.time);
  drawFoldedNodes(pen, state, plan);
}

/** What a process does, or what is wrong with it: {notes, tone}. */
export function processStatus(state, { kind, purpose }) {
  const up = stateOf(state, kind);
  if (up !== STATES.RUNNING) return { notes: [worded(up)], tone: 'bad' };
  const blocked = writeProblem(state);
  if (blocked && kind === 'apiserver') return { notes: blocked, tone: 'bad' };
  if (!state.quorum || stateOf(state, 'apiserver') !== STATES.RUNNING) return { notes: [tr('cannot write'), tr('waiting')], tone: 'wait' };
  if (leaseTimer(state, kind)?.tone) return { notes: [tr('standby waits for the Lease'), tr('no leader'), tr('waiting')], tone: 'wait' };
  const { length: total } = processes(state, kind);
  const { length: running } = processes(state, kind).filter((row) => row.state === STATES.RUNNING);
  if (total === 1) return { notes: [purpose, worded(up)], tone: 'mute' };
  return { notes: [tr('{running} of {total} running', { running, total }), `${running} / ${total}`], tone: running < total ? 'wait' : 'mute' };
}

const TWO_LINES = 36; // the least height of a card with its status below its name

/** A sign replaces the icon of a process that does not run. The timer around the icon is that of its Lease. */
export function drawProcessIcon(pen, state, kind, { x, y }, time) {
  if (stateOf(state, kind) !== STATES.RUNNING) return drawHalted(pen, stateOf(state, kind), { x, y, r: 11 });
  const timer = leaseTimer(state, kind);
  const size = timer ? 12 : 18;
  if (timer) drawTimer(pen, timer, { x, y, r: 10.5 }, time);
  return drawIcon(pen, kind, { x: x - size / 2, y, size }, 'etcd');
}

function drawProcess(pen, state, process, plan, time) {
  const { kind, place, name } = process;
  const card = plan[place];
  const waiting = kind === 'scheduler' ? unplaced(state) : [];
  const hasQueue = waiting.length > 0 && card.h >= 2 * QUEUE;
  const head = { ...card, h: hasQueue ? card.h - QUEUE - 2 : card.h };
  const [x, y] = [card.x + 32, card.y + head.h / 2];
  const up = stateOf(state, kind);
  const { notes, tone } = processStatus(state, process);
  const row = processes(state, kind).length === 1 && processes(state, kind)[0];
  const [font, style] = [card.w < 230 && kind !== 'apiserver' ? 'small strong' : 'strong', statusStyle(tone)];
  const needed = head.h < TWO_LINES ? 104 + width(name, font) : Math.max(132, 38 + width(name, font));
  const buttons = clamp(Math.floor((card.w - needed) / TOGGLE), 0, row ? 2 : 1); // the panel and the toolbar have the rest
  const room = card.w - 36 - buttons * TOGGLE;
  const beside = Math.max(0, room - width(name, font) - 8);
  const hasRow = waiting.length > 0 && !hasQueue;
  pen.button(place, `${place}/`, worded(up), `process ${up}`, (inside) => {
    drawBox(inside, card, tone);
    drawProcessIcon(inside, state, kind, { x: x - 15, y }, time);
    if (head.h >= TWO_LINES && !hasRow) return drawCaption(inside, { x, y, room, font }, [name, process.short ?? name], notes, tone);
    inside.text('name', x, y + 4.5, name, font);
    return inside.text('note', x + room - 2, y + 4.5, hasRow ? '' : fit([...notes, ''], beside, style), `${style} end`);
  }, faultAttributes(state, row));
  if (buttons) drawToggle(pen, place, head, false);
  if (buttons > 1) drawPowerButton(pen, state, row, { x: card.x + card.w - TOGGLE - POWER / 2, y, r: 10 });
  if (hasRow) drawPodRow(pen, state, waiting, box(x + room - beside, y - 12, beside, 24));
  if (hasQueue) drawWaitingPods(pen, state, plan, box(card.x + 3, card.y + head.h, card.w - 8, QUEUE - 2));
}
