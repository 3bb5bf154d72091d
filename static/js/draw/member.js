// @ts-check
// An etcd member: its disc, and around it the election timer, or the votes that it has as a candidate.
/** @import {Box, Pen, State} from '../layout/types.js' */
/** @import {Circle} from '../marks/types.js' */
import { drawCaption, drawHalted, drawIcon, faultAttributes } from '../cards/card.js';
import { POWER, drawPowerButton } from '../cards/power.js';
import { ROLES, STATES } from '../events.gen.js';
import { tr } from '../language.js';
import { CORNER } from '../layout/rhythm.js';
import { ballots } from '../layout/ring.js';
import { cross } from '../marks/pod.js';
import { drawTimer } from '../marks/timer.js';
import { cutFrom } from '../model/components.js';
import { leftOf } from '../model/etcd.js';
import { isSecret } from '../model/hidden.js';
import { impairmentOf } from '../model/links.js';
import { letter, worded } from '../words.js';
import { widest } from './letters.js';

/** @typedef {Circle & {name: string, rim: number, cell?: Box}} Spot In the closed card, `cell` includes the caption. */
/** @typedef {{spots: Spot[], centre: {x: number, y: number}}} Ring */

const LONGEST = 2; // seconds of a full timer: on one scale, the shortest arc starts the next election
const BETWEEN = 0.13; // radians between two votes

/** @type {(member: any) => string} */
export const roleOf = ({ state, role }) => (state === STATES.RUNNING ? (role ?? 'starting') : state);

/** @type {(pen: Pen, state: State, spot: Spot, ring: Ring, moment: number) => void} */
export function drawMember(pen, state, spot, ring, moment) {
  const { name, x, y, r, rim, cell } = spot;
  const member = state.members.find((/** @type {any} */ each) => each.name === name);
  const role = roleOf(member);
  const isUp = member.state === STATES.RUNNING;
  const isCandidate = role === ROLES.CANDIDATE || role === ROLES.PRE_CANDIDATE;
  const voters = Object.keys(member.tally ?? {}).filter((voter) => member.tally[voter]);
  const says = isCandidate
    ? tr('etcd member, {role}, votes from {voters}', { role: worded(role), voters: voters.join(', ') })
    : tr('etcd member, {role}', { role: worded(role) });
  const side = x < ring.centre.x - 1 ? -1 : 1;
  const paint = (/** @type {Pen} */ inside) => {
    if (cell) inside.rect('area', cell.x, cell.y, cell.w, cell.h, CORNER.chip, 'area');
    const radius = role === ROLES.LEADER || !isUp ? rim - 1 : r;
    inside.circle('disc', x, y, radius, isUp && impairmentOf(state, name) ? 'disc impaired' : 'disc');
    if (isCandidate) drawVotes(inside, state, member.tally, spot, ring);
    else if (isUp && member.timer && !(cell && isSecret(state))) {
      const due = leftOf(member.timer, moment);
      drawTimer(inside, { start: due - LONGEST, due, tone: member.timer.ends ? 'wait' : '' }, { x, y, r: rim - 2 }, 0);
    }
    if (!cell) return drawName(inside, state, member, { x, y, r: radius });
    const { notes, tone } = memberStatus(state, member);
    const place = { x: x + side * (rim + 4), y, room: cell.w - 2 * rim - 2, font: 'small strong', isEnd: side < 0 };
    drawCaption(inside, place, name, notes, tone);
    if (role === ROLES.LEADER) drawIcon(inside, 'leader', { x: x - 9, y, size: 18 }, 'crown');
    if (!isUp) drawHalted(inside, member.state, { x, y, r: rim });
  };
  const classes = `member ${isUp ? role : 'down'} ${member.state}`;
  pen.button(name, `member/${name}`, says, classes, paint, faultAttributes(state, member));
  const corner = side < 0 ? [0.7 * rim, 1.1 * rim] : [rim + 5, 0.7 * rim]; // clear of the logs and of the title
  const [out, up] = cell ? [cell.w - rim + POWER / 2, 0] : corner;
  drawPowerButton(pen, state, member, { x: x + side * out, y: y - up, r: 10 });
}

/** @type {(state: State, member: any) => {notes: string[], tone: string}} Its role, or what is wrong with it. */
function memberStatus(state, member) {
  const role = roleOf(member);
  const notes = [worded(role), ...(role === ROLES.PRE_CANDIDATE ? [worded(ROLES.CANDIDATE)] : [])];
  if (member.state !== STATES.RUNNING) return { notes, tone: 'bad' };
  const isLeader = role === ROLES.LEADER;
  if (isLeader && member.name !== state.leader) return { notes: [tr('stale leader'), tr('stale')], tone: 'wait' };
  const isCut = (/** @type {any} */ { name }) => name === member.name || cutFrom(state, member.name).includes(name);
  if (state.members.length > 1 && state.members.every(isCut)) return { notes: [tr('cut off')], tone: 'wait' };
  const impairment = impairmentOf(state, member.name);
  if (role !== ROLES.FOLLOWER) return { notes, tone: isLeader && !impairment ? 'etcd' : 'wait' };
  return impairment ? { notes: [impairment, tr('impaired')], tone: 'wait' } : { notes, tone: 'mute' };
}

/** @type {(pen: Pen, state: State, member: any, disc: Circle) => void} Its sign and its name, as far as they fit. */
function drawName(pen, state, member, { x, y, r }) {
  const names = state.members.map((/** @type {any} */ { name }) => name); // so that all members look alike
  const fits = (/** @type {number} */ baseline) => Math.hypot(widest(names, 'small strong') / 2, baseline) <= r - 2;
  if (fits(15) && roleOf(member) === ROLES.LEADER) drawIcon(pen, 'leader', { x: x - 10, y: y - 8, size: 20 }, 'crown');
  else if (fits(15)) pen.text('letter', x, y + 1, letter(member), 'letter middle');
  const name = fits(5) ? member.name : member.name.split('-').at(-1);
  pen.text('name', x, y + (fits(15) ? 14.5 : 4.5), name, 'small strong sign middle');
}

/**
 * Each voter has an arc that faces it: pale until the vote arrives, and crossed if it was refused.
 * @type {(pen: Pen, state: State, tally: Record<string, boolean>, spot: Spot, ring: Ring) => void}
 */
function drawVotes(pen, state, tally, { name, x, y, rim }, ring) {
  const voters = state.members.flatMap((/** @type {any} */ each) => (each.role === 'learner' ? [] : [each.name]));
  const r = rim - 2;
  const at = (/** @type {number} */ angle) => ({ x: x + r * Math.cos(angle), y: y + r * Math.sin(angle) });
  for (const [voter, from, to] of ballots(ring, name, voters)) {
    const vote = tally[voter] === undefined ? 'open' : tally[voter] ? 'yes' : 'no';
    const [start, end] = [at(from + BETWEEN), at(to - BETWEEN)];
    const arc = `M${start.x} ${start.y}A${r} ${r} 0 ${Number(voters.length === 1)} 1 ${end.x} ${end.y}`;
    pen.path(`vote-${voter}`, arc, `ballot ${vote}`);
    if (vote === 'no') pen.path(`no-${voter}`, cross({ ...at((from + to) / 2), r: 3.5 }), 'ballot cross');
  }
}
