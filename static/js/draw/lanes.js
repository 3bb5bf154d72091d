// The logs of etcd's members as lanes, the same index in the same column: who holds what, and who differs, is seen at a glance.
import { ROLES, STATES } from '../events.gen.js';
import { decimal, tr, trc, trn } from '../language.js';
import { isLeaderStale, leftOf } from '../model/etcd.js';
import { lanes } from '../model/logs.js';
import { grouped, letter, worded } from '../words.js';
import { fit, width } from './letters.js';
import { roleOf } from './member.js';

const GAP = 3; // between two cells
const PADDING = 3; // between a note and the border of its cell
const UNDER_WAY = 5; // entries that may be on their way to whom nothing is wrong with

/** `moment`: the one at which time-outs are shown. */
export function drawLanes(pen, state, { lanes: place }, moment) {
  const { first, newest, rows } = lanes(state, place.columns);
  drawAxis(pen, place, first, newest);
  if (!place.role) pen.text('leads', place.x, place.y - place.axis - 6, fit(leaderTexts(state), place.w, 'small'), `small${state.leader ? '' : ' tone-bad'}`);
  rows.forEach((row, i) => {
    const member = state.members[i];
    const y = place.y + i * place.pitch;
    pen.group(`lane-${row.name}`, { class: `lane ${member.state === STATES.RUNNING ? '' : 'down'}`, 'data-opens': `member/${row.name}` }, (inside) => {
      inside.rect('area', place.x - 6, y, place.w + 12, place.pitch, 5, 'area');
      drawHead(inside, state, member, place, y + place.pitch / 2 + 4.5, moment);
      drawCells(inside, row, place, y + 1.5, place.pitch - GAP);
    });
  });
}

/** The first and the newest index, and between them as many as there is room for. */
function drawAxis(pen, { cells, step, y, columns }, first, newest) {
  const wide = width(grouped(newest), 'small') + 10;
  const every = Math.ceil(wide / step);
  for (let index = Math.min(newest, first + columns - 1); index >= first; index -= every) {
    const x = cells + (index - first + 0.5) * step;
    if (x - wide / 2 + 5 > cells - 4) pen.text(`index-${(newest - index) / every}`, x, y - 3, grouped(index), 'small mute middle');
  }
}

function drawHead(pen, state, member, { x, names, role }, y, moment) {
  if (!role) pen.text('letter', x, y, letter(member), 'small etcd-word');
  pen.text('name', x + (role ? 0 : 18), y, member.name, 'small strong');
  if (role) pen.text('role', x + names, y, fit(wordsOf(state, member, moment), role - 3, 'small'), `small ${member.state === STATES.RUNNING ? 'mute' : 'tone-bad'}`);
}

/** What it is, and what it waits for; in fewer and fewer words. */
function wordsOf(state, member, moment) {
  const role = roleOf(member);
  if (member.state !== STATES.RUNNING) return [worded(role)];
  if (role === 'learner') return member.blank ? [tr('empty, no vote'), trc('of a learner', 'no vote')] : [tr('learner, no vote'), worded(role)];
  if (role === ROLES.LEADER && member.name !== state.leader) return [tr('stale leader')]; // it does not know yet that others moved on
  if (member.timer?.ends) {
    const seconds = decimal(leftOf(member.timer, moment), 1);
    return [tr('timeout in {seconds} s', { seconds }), `${seconds} s`];
  }
  const newest = Math.max(...state.members.map(({ term }) => term));
  return member.term < newest ? [`${worded(role)} · ${tr('term {term}', { term: member.term })}`, tr('in term {term}', { term: member.term })] : [worded(role)];
}

/** The note about missing entries gets one wide cell in place of the last empty ones, so that no border crosses it. */
function drawCells(pen, { cells, behind }, place, y, h) {
  const w = place.step - GAP;
  const note = tr('{entries} behind', { entries: grouped(behind) });
  const empty = cells.length - 1 - cells.findLastIndex(({ kind }) => kind !== 'empty');
  const needed = Math.ceil((width(note, 'small') + 2 * PADDING + GAP) / place.step);
  const merged = behind > UNDER_WAY && needed <= empty ? needed : 0;
  cells.slice(0, cells.length - merged).forEach(({ term, kind }, i) => {
    const x = place.cells + i * place.step;
    pen.rect(`cell-${i}`, x, y, w, h, 3, `cell ${kind}`);
    if (kind === 'other') pen.path(`hatch-${i}`, `M${x + 1} ${y + h - 1}L${x + w - 1} ${y + 1}M${x + 1} ${y + h / 2}L${x + w / 2} ${y + 1}M${x + w / 2} ${y + h - 1}L${x + w - 1} ${y + h / 2}`, 'hatch');
    const isNew = term !== null && term !== cells[i - 1]?.term;
    if (isNew && width(String(term), 'small') < w - 2) pen.text(`term-${i}`, x + w / 2, y + h / 2 + 4.5, String(term), 'small middle term');
  });
  if (!merged) return;
  const [left, wide] = [place.cells + (cells.length - merged) * place.step, merged * place.step - GAP];
  pen.rect('missing', left, y, wide, h, 3, 'cell empty');
  pen.text('behind', left + wide / 2, y + h / 2 + 4.5, note, 'small middle tone-wait');
}

/** Who leads, and after a change of leader with how many votes, in fewer and fewer words. */
export function leaderTexts({ leader: member, election, quorum, members = [] }) {
  if (quorum && isLeaderStale({ leader: member, members })) return [tr('stale leader')];
  if (!member) return [quorum ? tr('no leader') : tr('no quorum')];
  const hasWon = election?.term > 1 && election.member === member;
  return [hasWon && trn('{member} is leader, with {count} vote', '{member} is leader, with {count} votes', election.voters.length, { member }), tr('{member} is leader', { member })].filter(Boolean);
}
