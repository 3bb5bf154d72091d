// The control plane below etcd: API server with its stages, controllers, scheduler.
import { QUEUES, STAGES, STATES } from '../events.gen.js';
import { GAP_LINE, drawGapLines, drawGapText } from '../gaps/draw.js';
import { gapLine, gapsAt } from '../gaps/words.js';
import { decimal, tr, trc, trn } from '../language.js';
import { actingState, componentState, failureOf, leaderOf, processes } from '../model/components.js';
import { isLeaderStale } from '../model/etcd.js';
import { ageOf, reconcileText } from '../model/last-work.js';
import { unplaced } from '../model/objects.js';
import { isWaiting, requestRate } from '../model/requests.js';
import { CLOUD, queues, refusal } from '../model/work.js';
import { CORNER, MARGIN, box } from '../layout/rhythm.js';
import { drawGauge } from '../marks/gauge.js';
import { PART_NAMES, TOGGLE } from '../parts/buttons.js';
import { drawLastWork, drawLoops } from '../parts/controllers.js';
import { podName, span, who, worded } from '../words.js';
import { drawProcessIcon, stateOf, writeProblem } from './control-plane.js';
import { fit, width } from './letters.js';
import { drawPodRow } from './waiting-pods.js';

const LABELS = { ...PART_NAMES, controllers: tr('Controllers') };
const TURNS = { leads: tr('leader'), waits: tr('waiting') }; // of processes that stand in for one another
const LIT = 2; // hops a stage or a loop stays lit after it worked
const CHIP = 56; // how wide a chip is
const FOOT = 44; // the least height of the lines below the controllers

/** The box of an open part, with its icon and its name. Returns where the name ends. */
function drawHead(pen, state, { kind, place, up, says }, { x, y, w, h }, time) {
  const end = x + 38 + width(LABELS[place], 'strong');
  pen.rect('room', x, y, w, h, CORNER.card, up === STATES.RUNNING ? 'room' : 'room broken failing');
  pen.button('open', `${place}/`, says, 'head', (inside) => {
    inside.rect('area', x + 6, y + 8, end - x - 2, 26, CORNER.chip, 'area');
    drawProcessIcon(inside, state, kind, { x: x + 21, y: y + 21 }, time);
    inside.text('label', x + 38, y + 26, LABELS[place], 'strong');
  });
  return end + 6;
}

export function drawApiserver(pen, state, plan, now) {
  const room = plan.apiserver;
  const up = actingState(state, 'apiserver');
  const after = drawHead(pen, state, { kind: 'apiserver', place: 'apiserver', up, says: worded(up) }, room, now.time);
  const rate = requestRate(state, now.time, state.speed > 1 ? 30 : 10);
  const stuck = up === STATES.RUNNING && (!state.quorum || !state.leader);
  const leaderless = isLeaderStale(state) ? writeProblem(state) : [tr('no leader: writes wait for the election'), tr('no leader: writes wait')];
  const line = up !== STATES.RUNNING ? [tr('{state}: not serving requests', { state: worded(up) }), worded(up)]
    : !state.quorum ? [tr('no quorum: writes hang until they time out'), tr('no quorum: writes hang')]
      : !state.leader ? leaderless
        : state.paused ? [tr('clock paused: still serving requests'), tr('clock paused')]
          : rate ? tr('{rate} requests/s', { rate: decimal(rate, rate >= 10 ? 0 : 1) }) : ''; // none may also mean: none was heard of yet
  const chip = room.x + room.w - TOGGLE;
  const hasCount = !stuck && drawCount(pen, state, 'apiserver', 'apiserver/', after, room.y + 13);
  pen.text('rate', chip - 9, room.y + 26, fit(line, chip - 9 - after - (hasCount ? COUNT + 6 : 0), 'small'), up === STATES.RUNNING && !stuck ? 'small mute end' : 'small end tone-bad');
  const refused = lastRefused(state, now.time);
  plan.stages.forEach((stage, i) => {
    if (i) pen.path(`link-${i}`, `M${stage.x - 6} ${stage.y + 16}h6`, 'wire');
    const lit = stage.names.map((name) => state.stages.get(name)).filter((what) => what && now.hops - what.lit < LIT);
    const isStore = stage.names.includes(STAGES.ETCD);
    const wrong = lit.some((what) => !what.ok) || (stuck && isStore) || stage.names.includes(refused?.refused);
    pen.rect(`stage-${stage.word}`, stage.x, stage.y, stage.w, stage.h, CORNER.card, `stage${isStore ? ' last' : ''}${lit.length ? ' lit' : ''}${wrong ? ' wrong' : ''}`);
    pen.text(`word-${stage.word}`, stage.x + stage.w / 2, stage.y + 20, stage.word, 'small middle');
  });
  const lines = Math.max(0, Math.floor((room.h - 84) / 18));
  const recent = toldRequests(state, now.time, lines);
  recent.forEach((entry, i) => drawRequest(pen, state, entry, plan, i, now.time));
  if (lines && !recent.length) drawLastWrite(pen, state.lastWrites?.apiserver, room, now.time);
}

/** Until the journal has a request, the last stored write stands for it. */
function drawLastWrite(pen, write, room, time) {
  const y = room.y + 92;
  if (!write) return pen.text('quiet', room.x + MARGIN, y, tr('no requests recorded yet'), 'mute');
  const age = ageOf(write, time);
  const withoutAuthor = write.text.slice(write.text.indexOf(': ') + 2);
  pen.text('last-write', room.x + MARGIN, y, fit([write.text, withoutAuthor], room.w - 3 * MARGIN - width(age, 'small'), 'small'), 'small');
  return pen.text('last-write-age', room.x + room.w - MARGIN, y, age, 'small mute end');
}

const REFUSAL = 20; // seconds for which a refusal stays marked

/** The client's request that a stage refused a moment ago, if any. */
const lastRefused = ({ refusal, speed }, now) => (refusal && now - refusal.at < REFUSAL * Math.max(1, speed) ? refusal : null);

/** The requests there is room for: what waits, people's first and then the longest, then a refused one, then the newest. Pure. */
export function toldRequests(state, now, lines) {
  const isOwn = (entry) => (entry.actor ?? '').startsWith('system:');
  const waits = state.requests.filter((entry) => isWaiting(state, entry, now)).sort((a, b) => isOwn(a) - isOwn(b));
  return [...new Set([...waits, lastRefused(state, now), ...state.requests.toReversed()])].filter(Boolean).slice(0, lines);
}

/** What the API server's room says of a request. */
export function requestLine(entry) {
  const subject = [entry.resource.split('.')[0], entry.subresource].filter(Boolean).join('/');
  const name = entry.name ? ` ${entry.name}` : '';
  return { verb: entry.verb, subject: `${subject}${name}`, resource: subject, author: who(entry.actor), code: entry.waits ? '…' : entry.code, failed: entry.code >= 400 };
}

const awaited = (what, time) => (what === 'etcd' ? tr('waiting for etcd, {time}', { time }) : tr('waiting for a controller, {time}', { time }));

function drawRequest(pen, state, entry, { apiserver: room, stages }, i, now) {
  const { verb, subject, resource, author, code, failed } = requestLine(entry);
  const y = room.y + 92 + i * 18;
  const waits = isWaiting(state, entry, now);
  const tone = failed ? ' tone-bad' : waits ? ' tone-wait' : '';
  const note = waits ? awaited(entry.waits, span(now - entry.at)) : entry.waited >= 0.1 ? tr('after {time} · {author}', { time: span(entry.waited), author }) : author;
  const [left, right] = [room.x + 74, room.x + room.w - 50];
  const stage = stages.find(({ names }) => names.includes(entry.refused))?.word;
  const whose = fit([stage ? tr('refused at “{stage}”', { stage }) : note, waits ? span(now - entry.at) : author, author.replace(/-controller$/, ''), ''], (right - left) * 0.52, 'small');
  pen.text(`req-verb-${i}`, room.x + MARGIN, y, fit([verb, verb.replace('collection', '')], 50, 'mono small'), `mono small${tone}`);
  pen.text(`req-what-${i}`, left, y, fit([subject, `${resource} ${podName(entry.name ?? '').join(' ')}`, resource, entry.resource.split('.')[0]], right - left - width(whose, 'small') - 12, 'small'), 'small');
  pen.text(`req-who-${i}`, right, y, whose, waits ? 'small end tone-wait' : 'small mute end');
  pen.text(`req-code-${i}`, room.x + room.w - MARGIN, y, entry.waits && !waits ? '–' : String(code), `mono small end${tone}`);
}

export function drawControllers(pen, state, plan, now) {
  const room = plan.controllers;
  const up = actingState(state, 'controller-manager');
  const says = tr('controller manager, {state}', { state: worded(up) });
  const left = drawHead(pen, state, { kind: 'controller-manager', place: 'controllers', up, says }, room, now.time);
  const right = room.x + room.w - TOGGLE - 6;
  const status = up === STATES.RUNNING ? '' : fit([worded(up), ''], Math.max(0, right - left - CHIP - 8));
  if (status) pen.text('state', right, room.y + 26, status, 'mute end tone-bad');
  drawCloud(pen, state, room, right - (status ? width(status) + 8 : 0), now);
  drawReplicas(pen, state, 'controller-manager', 'controllers/', { x: left, y: room.y + 13, w: right - CHIP - left });
  const loops = box(room.x + 10, room.y + 36, room.w - 20, room.h - 38 - FOOT);
  const end = drawLoops(pen, state, loops, plan, { time: now.time, isLit: (loop) => now.hops - loop.lit < LIT });
  const gaps = gapsAt(state, 'controller-manager');
  const top = Math.min(end, room.y + room.h - FOOT);
  const foot = box(room.x + MARGIN, top, room.w - 2 * MARGIN, room.y + room.h - top);
  pen.path('rule', `M${foot.x} ${foot.y}h${foot.w}`, 'rule');
  if (gaps.length) drawGapLines(pen, gaps, ({ loop }) => loop, { ...foot, y: foot.y + 6, h: 2 * GAP_LINE });
  else drawLastWork(pen, state, foot, now.time);
}

const COUNT = 34; // the width of the chip that counts replicas

/** A chip with the running and the total number of processes, if there are several and one runs. Returns whether it is drawn. */
function drawCount(pen, state, kind, subject, x, y) {
  const all = processes(state, kind);
  const count = { running: all.filter((row) => row.state === STATES.RUNNING).length, total: all.length };
  if (count.total < 2 || !count.running) return false;
  pen.button('replicas', subject, tr('{running} of {total} running', count), 'instance waits', (inside) => {
    inside.rect('chip', x, y, COUNT, 19, 9.5, 'chip');
    inside.text('number', x + COUNT / 2, y + 13.5, `${count.running}/${count.total}`, `small middle${count.running < count.total ? ' tone-bad' : ''}`);
  });
  return true;
}

const REPLICA = 24; // pixels from one replica's chip to the next

/** Several processes of one kind: a numbered chip for each, lit for the leader and crossed out for a stopped one. If the chips
 * do not fit, one chip counts the running processes. If none runs, the room says so. */
function drawReplicas(pen, state, kind, subject, { x, y, w }) {
  const all = processes(state, kind);
  if (all.length < 2 || actingState(state, kind) !== STATES.RUNNING) return;
  if (all.length * REPLICA - 3 > w) {
    drawCount(pen, state, kind, subject, x, y);
    return;
  }
  const leader = leaderOf(state, kind);
  all.forEach((row, i) => {
    const how = row.state !== STATES.RUNNING ? row.state : row.name === leader ? 'leads' : 'waits';
    pen.button(`replica-${row.name}`, subject, `${row.name}, ${TURNS[how] ?? worded(how)}`, `instance ${how}`, (inside) => {
      inside.rect('chip', x + i * REPLICA, y, 21, 19, 9.5, 'chip');
      inside.text('number', x + i * REPLICA + 10.5, y + 13.5, row.state === STATES.RUNNING ? String(i + 1) : '✕', `small middle${row.state === STATES.RUNNING ? '' : ' tone-bad'}`);
    });
  });
}

/** The cloud's controllers run in a process of their own. */
function drawCloud(pen, state, room, right, now) {
  const how = componentState(state, CLOUD) === STATES.RUNNING && failureOf(state, CLOUD) ? 'failed' : componentState(state, CLOUD);
  const { cloud } = state;
  const word = state.without.includes('cloud') ? tr('add-ons') : tr('cloud');
  const deed = cloud ? `, ${reconcileText(cloud)} · ${cloud.key}` : '';
  pen.button('cloud', `controllers/${CLOUD}`, tr('controller manager, {state}', { state: worded(how) }) + deed, `cloud ${how}${cloud && now.hops - cloud.lit < LIT ? ' lit' : ''}`, (inside) => {
    inside.rect('chip', right - CHIP, room.y + 13, CHIP, 19, 9.5, 'chip');
    inside.text('word', right - CHIP / 2, room.y + 26.5, how === STATES.RUNNING ? word : fit([`${word} ✕`, '✕'], CHIP - 4, 'small'), `small middle${how === STATES.RUNNING ? '' : ' tone-bad'}`);
  });
}

/** A sentence, and its first clause for where the whole does not fit. */
const clauses = (sentence) => [sentence, sentence.split(/[:;,] /)[0]];

export function drawScheduler(pen, state, plan, now) {
  const room = plan.scheduler;
  const up = stateOf(state, 'scheduler');
  const waiting = unplaced(state);
  const says = tr('{state}, {count} unscheduled', { state: worded(up), count: waiting.length });
  const left = drawHead(pen, state, { kind: 'scheduler', place: 'scheduler', up, says }, room, now.time);
  drawReplicas(pen, state, 'scheduler', 'scheduler/', { x: left, y: room.y + 13, w: room.x + room.w - left - TOGGLE - 4 });
  // What is stopped has no queues: they were in its memory.
  const isUp = up === STATES.RUNNING;
  const down = waiting.length ? [tr('{state}, not scheduling', { state: worded(up) }), worded(up)] : worded(up);
  const idle = isUp ? tr('no pending Pods') : down;
  const lines = isUp && waiting.length ? queues(state, now.time).map(([queue, pods]) => [QUEUE_WORDS[queue] ?? queue, pods]) : [[idle, waiting]];
  const gaps = gapsAt(state, 'scheduler');
  const gapHeight = gaps.length ? LINE : 0;
  const fits = Math.max(1, Math.floor((room.h - 48 - gapHeight) / LINE));
  const told = lines.length <= fits ? lines : [[trn('{count} queue', '{count} queues', lines.length), lines.flatMap(([, pods]) => pods)]];
  told.forEach(([words, pods], i) => pen.group(`queue-${i}`, {}, (inside) => drawQueue(inside, state, room, i, words, pods, isUp)));
  const top = room.y + 44 + told.length * LINE + gapHeight;
  if (gaps.length) drawGapText(pen, gaps, gapLine(gaps), { x: room.x + MARGIN, y: top - 12, w: room.w - MARGIN - 6 });
  const space = room.y + room.h - top;
  if (space < 24) return;
  const draw = (inside) => (space >= DECISION ? drawDecision(inside, state, room, top) : drawOutcome(inside, state, room, top + 14));
  const { pod, winner, nodes = [] } = state.decision ?? {};
  if (!pod) return draw(pen);
  const outcome = winner ? `${pod} → ${winner}` : pod;
  pen.button('decision', null, [tr('Scheduling of a Pod'), outcome, ...nodes.map(([node]) => node)].join(', '), 'part-toggle', (inside) => {
    inside.rect('area', room.x + 10, top, room.w - 20, Math.max(24, space - 4), CORNER.chip, 'area');
    draw(inside);
  }, { 'data-open-part': `scheduler/${pod}` });
}

const DECISION = 70; // pixels of a decision with a node

/** Where there is no room for its scores: what was decided last. */
function drawOutcome(pen, { decision }, room, y) {
  const name = podName((decision?.pod ?? '').split('/').at(-1))[0];
  const say = !decision ? tr('no decision yet') : decision.winner ? [`${name} → ${decision.winner}`, `→ ${decision.winner}`] : [tr('{pod}: no node', { pod: name }), tr('no node')];
  pen.text('outcome', room.x + MARGIN, y, fit(say, room.w - 2 * MARGIN, 'small'), 'small mute');
}

const LINE = 18; // pixels of a queue
const QUEUE_WORDS = {
  [QUEUES.ACTIVE]: trc('a queue', 'active'), [QUEUES.BACKOFF]: trc('a queue', 'back-off'), [QUEUES.UNSCHEDULABLE]: trc('a queue', 'unschedulable'),
  [QUEUES.GATED]: trc('a queue', 'gated'), [QUEUES.IN_FLIGHT]: trc('a queue', 'in flight'), '': tr('another scheduler'),
};

/** The `i`th of the scheduler's queues in a line: its name and its Pods. */
function drawQueue(pen, state, room, i, words, pods, isUp) {
  const y = room.y + 50 + i * LINE;
  const said = fit(words, room.w - 2 * MARGIN - (pods.length ? width(`+${pods.length}`, 'strong') + 4 : 0), 'small');
  const left = MARGIN + width(said, 'small') + 4;
  pen.text('name', room.x + MARGIN, y, said, isUp ? 'small mute' : 'small tone-bad');
  drawPodRow(pen, state, pods, box(room.x + left, y - 13, room.w - left - MARGIN, LINE));
}

const SCORE = 44; // pixels of a score, with the winner's sign

/** What is to be said of a decision beside its scores, in fewer and fewer words. */
function outcome({ equals = 0, victims = [], promised }) {
  const evicts = (pods) => tr('preempts {pods} on {node}', { pods, node: promised });
  if (victims.length) return [evicts(victims.map((key) => key.split('/').at(-1)).join(', ')), evicts(victims.length), tr('preempts {count}', { count: victims.length })];
  return equals ? [tr('last decision: {equals} nodes tied', { equals }), tr('{equals} nodes tied', { equals })] : tr('last decision');
}

function drawDecision(pen, state, room, top) {
  const decision = state.decision;
  if (!decision) {
    pen.text('none', room.x + MARGIN, top + 16, tr('no decision yet'), 'small mute');
    return;
  }
  const [base, which] = podName((decision.pod ?? '').split('/').at(-1));
  pen.path('rule', `M${room.x + MARGIN} ${top}h${room.w - 2 * MARGIN}`, 'rule');
  pen.text('last', room.x + MARGIN, top + 18, fit(outcome(decision), room.w - 2 * MARGIN, 'small'), 'small mute');
  pen.text('pod', room.x + MARGIN, top + 36, fit([base, base.split('-')[0]], room.w - 46 - width(which, 'mono small'), 'small strong'), 'small strong');
  pen.text('which', room.x + room.w - MARGIN, top + 36, which, 'mono small mute end');
  const rows = (decision.nodes ?? []).slice(0, Math.max(0, Math.floor((room.y + room.h - top - 46) / 19)));
  const best = Math.max(1, ...rows.map((row) => row[1] ?? 0));
  const names = Math.min((room.w - 2 * MARGIN) * 0.6, Math.max(0, ...rows.map(([node]) => width(node, 'small strong')))); // one column
  rows.forEach(([node, score, why], i) => {
    const y = top + 57 + i * 19;
    const won = node === decision.winner;
    const said = score === null ? (why ? fit([refusal(why), '✕'], room.w - 2 * MARGIN - names - 8, 'mono small') : fit([tr('only fit ◂'), '◂'], room.w - 2 * MARGIN - names - 8, 'mono small')) : `${Math.round(score)}${won ? ' ◂' : ''}`;
    const end = room.x + room.w - MARGIN - width(said, 'mono small') - 8;
    pen.text(`node-${i}`, room.x + MARGIN, y, fit(node, Math.min(names, end - room.x - MARGIN), 'small strong'), `small${won ? ' strong' : score === null ? ' mute' : ''}`);
    pen.text(`score-${i}`, room.x + room.w - MARGIN, y, said, `mono small end${won ? ' strong' : ' mute'}`);
    const x = room.x + MARGIN + names + 8;
    const w = score === null ? 0 : room.x + room.w - MARGIN - SCORE - x;
    if (w < 8) return;
    pen.group(`bar-${i}`, {}, (inside) => drawGauge(inside, { limit: best, segments: [{ value: score, workload: won ? base : '' }] }, box(x, y - 9, w, 8)));
  });
  if (!rows.length) pen.text('message', room.x + MARGIN, top + 56, fit(decision.winner ? [tr('bound to {node}', { node: decision.winner }), `→ ${decision.winner}`] : [...clauses(decision.message ?? ''), tr('no node')], room.w - 2 * MARGIN, 'small'), 'small mute');
}
