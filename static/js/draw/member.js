// A member of etcd on the ring: its disc, and round it how long it still waits for a leader, or the votes it has when it stands.
import { ROLES, STATES } from '../events.gen.js';
import { tr } from '../language.js';
import { ballots } from '../layout/ring.js';
import { leftOf } from '../model/etcd.js';
import { impairmentOf } from '../model/links.js';
import { letter, worded } from '../words.js';
import { faultAttributes } from '../cards/card.js';
import { width } from './letters.js';

const LONGEST = 2; // seconds that a time-out can be: the whole rim
const BETWEEN = 0.13; // radians between two votes

/** What it is, in a word: as it runs, or why it does not. */
export const roleOf = ({ state, role }) => (state === STATES.RUNNING ? role ?? 'starting' : state);

export function drawMember(pen, state, member, ring, moment) {
  const { x, y, r } = ring.spots.find(({ name }) => name === member.name);
  const role = roleOf(member);
  const up = member.state === STATES.RUNNING;
  const stands = up && (role === ROLES.CANDIDATE || role === ROLES.PRE_CANDIDATE);
  const says = stands
    ? tr('etcd member, {role}, votes from {voters}', { role: worded(role), voters: Object.keys(member.tally).filter((voter) => member.tally[voter]).join(', ') })
    : tr('etcd member, {role}', { role: worded(role) });
  pen.button(member.name, `member/${member.name}`, says, `member ${up ? role : 'down'} ${member.state} born`, (inside) => {
    if (role === ROLES.LEADER) inside.circle('halo', x, y, ring.rim - 2, 'halo');
    if (up && member.timer && !stands) drawTimeout(inside, member.timer, x, y, ring.rim - 2, moment);
    if (stands) drawTally(inside, state, member, ring);
    inside.circle('disc', x, y, r, up && impairmentOf(state, member.name) ? 'disc impaired' : 'disc');
    drawName(inside, state, member, x, y, r);
  }, faultAttributes(state, member));
}

/** Its letter and its name, as far as they fit; the lanes have both. */
function drawName(pen, state, member, x, y, r) {
  const widest = Math.max(...state.members.map(({ name }) => width(name, 'small strong'))); // so that all members look alike
  const fits = (baseline) => widest <= 2 * Math.sqrt(Math.max(0, (r - 2) ** 2 - baseline ** 2));
  if (fits(15)) {
    pen.text('letter', x, y + 1, letter(member), 'letter middle');
    pen.text('name', x, y + 14.5, member.name, 'small strong sign middle');
  } else pen.text('name', x, y + 4.5, fits(5) ? member.name : member.name.split('-').at(-1), 'small strong sign middle');
}

/** Pale how long its time-out is, strong what is left of it: whose arc is the shortest stands first. */
function drawTimeout(pen, timer, x, y, r, moment) {
  const arc = (key, seconds, name) => pen.circle(key, x, y, r, name, { pathLength: 1, 'stroke-dasharray': `${(seconds / LONGEST).toFixed(3)} 2`, transform: `rotate(-90 ${x} ${y})` });
  arc('timeout', timer.of, 'timeout');
  arc('left', leftOf(timer, moment), timer.ends ? 'timeout left runs' : 'timeout left');
}

/** A part for each vote, turned to who gives it: open until it is in, crossed when it was refused. */
function drawTally(pen, state, { name, tally }, ring) {
  const { x, y } = ring.spots.find((spot) => spot.name === name);
  const voters = state.members.filter(({ role }) => role !== 'learner').map((member) => member.name);
  const r = ring.rim - 2;
  const at = (angle, far) => `${(x + far * Math.cos(angle)).toFixed(1)} ${(y + far * Math.sin(angle)).toFixed(1)}`;
  for (const [voter, from, to] of ballots(ring, name, voters)) {
    const said = tally[voter] === undefined ? 'open' : tally[voter] ? 'yes' : 'no';
    const [start, end] = [from + BETWEEN, to - BETWEEN];
    pen.path(`vote-${voter}`, `M${at(start, r)}A${r} ${r} 0 ${end - start > Math.PI ? 1 : 0} 1 ${at(end, r)}`, `ballot ${said}`);
    if (said === 'no') pen.path(`no-${voter}`, `M${at((from + to) / 2 - 0.12, r - 4)}L${at((from + to) / 2 + 0.12, r + 4)}M${at((from + to) / 2 + 0.12, r - 4)}L${at((from + to) / 2 - 0.12, r + 4)}`, 'ballot cross');
  }
}
