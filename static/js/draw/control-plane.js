// The control plane at Overview and Components.
import { statusStyle } from '../cards/status.js';
import { ROLES, STATES } from '../events.gen.js';
import { tr, trn } from '../language.js';
import { ETCD_CAPTION, ETCD_LABEL } from '../layout/control-plane.js';
import { CORNER } from '../layout/rhythm.js';
import { actingState, cutFrom, failureOf, processes } from '../model/components.js';
import { isLeaderStale, quorum } from '../model/etcd.js';
import { impairmentOf } from '../model/links.js';
import { TOGGLE, drawToggle } from '../parts/buttons.js';
import { worded } from '../words.js';
import { drawBox, drawCaption, drawIcon, faultAttributes } from '../cards/card.js';
import { fit, width } from './letters.js';
import { roleOf } from './member.js';

const TITLE = tr('Control plane');
export const PROCESSES = [
  { kind: 'apiserver', place: 'apiserver', name: tr('API server'), purpose: tr('handles every request') },
  { kind: 'scheduler', place: 'scheduler', name: tr('Scheduler'), purpose: tr('assigns Pods to nodes') },
  { kind: 'controller-manager', place: 'controllers', name: tr('Controller manager'), purpose: tr('runs the controllers') },
];

function stateOf(state, kind) {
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
    drawIcon(inside, 'control-plane', { x: title.x + 14, y, size: 26 }, 'api');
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
export function drawProcesses(pen, state, plan) {
  const { control, title, client } = plan;
  pen.rect('room', control.x, control.y, control.w, control.h, CORNER.card, 'room control-plane');
  pen.text('title', title.x, title.y + title.h / 2 + 4.5, TITLE, 'strong');
  pen.rect('client', client.x, client.y, client.w, client.h, client.h / 2, 'card');
  pen.text('client-word', client.x + client.w / 2, client.y + 12.5, tr('clients'), 'small mute middle');
  for (const process of PROCESSES.filter(({ place }) => !plan.open.includes(place))) drawProcess(pen, state, process, plan[process.place]);
  drawFoldedNodes(pen, state, plan);
}

/** What a process does, or what is wrong with it: {notes, tone}. */
export function processStatus(state, { kind, purpose }) {
  const up = stateOf(state, kind);
  if (up !== STATES.RUNNING) return { notes: [worded(up)], tone: 'bad' };
  const blocked = writeProblem(state);
  if (blocked && kind === 'apiserver') return { notes: blocked, tone: 'bad' };
  if (!state.quorum || stateOf(state, 'apiserver') !== STATES.RUNNING) return { notes: [tr('cannot write'), tr('waiting')], tone: 'wait' };
  const { length: total } = processes(state, kind);
  const { length: running } = processes(state, kind).filter((row) => row.state === STATES.RUNNING);
  if (total === 1) return { notes: [purpose, worded(up)], tone: 'mute' };
  return { notes: [tr('{running} of {total} running', { running, total }), `${running} / ${total}`], tone: running < total ? 'wait' : 'mute' };
}

const TWO_LINES = 36; // the least height of a card with its status below its name

function drawProcess(pen, state, process, card) {
  const { kind, place, name } = process;
  const { x, y, h } = card;
  const hasToggle = card.w >= (h >= TWO_LINES ? 176 : 250); // otherwise, the toolbar's menu opens it
  const w = card.w - (hasToggle ? TOGGLE - 6 : 0);
  const up = stateOf(state, kind);
  const { notes, tone } = processStatus(state, process);
  const all = processes(state, kind);
  const font = w < 230 && kind !== 'apiserver' ? 'small strong' : 'strong';
  const style = statusStyle(tone);
  pen.button(place, `${place}/`, worded(up), `process ${up}`, (inside) => {
    drawBox(inside, card, tone);
    if (h >= TWO_LINES) return drawCaption(inside, { x: x + 9, y: y + h / 2, room: w - 13, font }, name, notes, tone);
    inside.text('name', x + 9, y + h / 2 + 4.5, name, font);
    return inside.text('note', x + w - 8, y + h / 2 + 4.5, fit(notes, w - 21 - width(name, font), style), `${style} end`);
  }, faultAttributes(state, all.length === 1 && all[0]));
  if (hasToggle) drawToggle(pen, place, card, false);
}

/** etcd inside the control plane: its quorum, and its members. */
export function drawEtcdCard(pen, state, plan) {
  const { x, y, w, h } = plan.etcd;
  const gauge = quorum(state);
  const tone = gauge.tone === 'ok' ? 'mute' : gauge.tone;
  const counts = gauge.fog ? [tr('hidden')] : [gauge.say.split(':')[0], `${gauge.together} / ${gauge.total}`];
  const isSmall = plan.level === 'overview';
  pen.rect('room', x, y, w, h, CORNER.card, `room etcd-card${gauge.tone === 'bad' ? ' broken failing' : ''}`);
  pen.button('open', 'etcd/', `${tr('quorum and failure tolerance')}: ${gauge.say}`, 'head', (inside) => {
    const [left, right, middle] = isSmall ? [30, ETCD_LABEL, y + 21] : [10, ETCD_CAPTION, y + h / 2];
    inside.rect('area', x + 2, middle - 19, right - 4, 38, CORNER.chip, 'area');
    if (isSmall) drawIcon(inside, 'etcd', { x: x + 8, y: middle, size: 16 }, 'etcd');
    drawCaption(inside, { x: x + left, y: middle, room: right - left - 2 }, 'etcd', counts, tone);
  });
  for (const spot of gauge.fog ? [] : plan.members) drawMember(pen, state, state.members.find(({ name }) => name === spot.name), spot, isSmall);
  if (!isSmall && plan.members.every(({ cell }) => cell.x + cell.w + TOGGLE <= x + w)) drawToggle(pen, 'etcd', plan.etcd, false);
}

/** A member's role, or what is wrong with it: {words, tone}. Overview does not mention that a member is a follower. */
function memberStatus(state, member, isBrief) {
  const role = roleOf(member);
  if (member.state !== STATES.RUNNING) return { words: [worded(role)], tone: 'bad' };
  if (role === ROLES.LEADER && member.name !== state.leader) return { words: [tr('stale leader'), tr('stale')], tone: 'wait' };
  const peers = state.members.filter(({ name }) => name !== member.name);
  if (peers.length && peers.every(({ name }) => cutFrom(state, member.name).includes(name))) return { words: [tr('cut off')], tone: 'wait' };
  const impairment = impairmentOf(state, member.name);
  if (impairment && role === ROLES.FOLLOWER) return { words: [impairment, tr('impaired')], tone: 'wait' };
  if (impairment && role === ROLES.LEADER) return { words: [worded(role)], tone: 'wait' };
  if (role === ROLES.FOLLOWER) return { words: [isBrief ? '' : worded(role)], tone: 'mute' };
  return { words: [worded(role), ...(role === ROLES.PRE_CANDIDATE ? [worded(ROLES.CANDIDATE)] : [])], tone: role === ROLES.LEADER ? 'etcd' : 'wait' };
}

function drawMember(pen, state, member, { x, y, r, cell }, isSmall) {
  const role = roleOf(member);
  const isUp = member.state === STATES.RUNNING;
  const { words, tone } = memberStatus(state, member, isSmall);
  const style = statusStyle(tone);
  pen.button(member.name, `member/${member.name}`, tr('etcd member, {role}', { role: worded(role) }), `member ${isUp ? role : 'down'} ${member.state}`, (inside) => {
    inside.rect('area', cell.x, cell.y, cell.w, cell.h - 1, CORNER.chip, 'area');
    if (isSmall) inside.circle('disc', x, y, r, 'disc');
    else inside.rect('disc', x - 28, y - r, 56, 2 * r, r, 'disc');
    const [left, align] = isSmall ? [x + r + 5, ''] : [x, ' middle'];
    inside.text('name', left, y + (isSmall && words[0] ? -2 : 4.5), member.name, `small strong${isSmall ? '' : ' sign'}${align}`);
    inside.text('role', left, isSmall ? y + 11.5 : y + r + 13.5, fit(words, isSmall ? cell.x + cell.w + 3 - left : cell.w - 2, style), style + align);
  }, faultAttributes(state, member));
}
