// @ts-check
// Places groups of chips in rows. Healthy chips give way first, and a count stands for them. Pure.
/** @import {Chip, Group} from './groups.js' */
import { statusStyle } from '../cards/status.js';
import { fit, width } from '../draw/letters.js';
import { box, inLines } from '../layout/rhythm.js';
import { isUnhealthy } from './groups.js';

/** @typedef {ReturnType<typeof layoutRows>['boxes'][number]} GroupBox */

export const CHIP = { h: 24, margin: 7, space: 5, gap: 3, shape: 14, longest: 190 };
const BETWEEN = 4; // two groups
const BOLD = 'small strong';

/** How many healthy and other chips a group keeps, and in how many lines, from the first choice to the last. */
const CHOICES = [
  ...[8, 6, 4, 3, 2, 1, 0].map((healthy) => ({ healthy, others: 12, lines: 1 })),
  ...[3, 0].map((healthy) => ({ healthy, others: 12, lines: 2 })),
  ...[12, 8, 5, 3].map((others) => ({ healthy: 0, others, lines: 3 })),
];

/** @param {Chip} chip */
const rank = ({ subject, isPinned, tone }) =>
  2 * Number(tone === 'bad') + Number(tone === 'wait' || subject.startsWith('pod/')) + 2 * Number(Boolean(isPinned));

/** @type {WeakMap<Chip[], { urgent: Chip[], quiet: Chip[] }>} */
const rankings = new WeakMap(); // a layout tries many choices for the same chips

/** @param {Chip[]} chips */
function ranked(chips) {
  const ranking = rankings.get(chips) ?? {
    urgent: chips.filter(rank).sort((a, b) => rank(b) - rank(a)),
    quiet: chips.filter((chip) => !rank(chip)).sort((a, b) => Number(!a.isLinked) - Number(!b.isLinked)),
  };
  rankings.set(chips, ranking);
  return ranking;
}

/**
 * @param {Group} group
 * @param {(typeof CHOICES)[number]} choice
 * @returns {Chip[]}
 */
function chosenChips({ kind, subject, label, chips }, { healthy, others }) {
  if (kind === 'control') return chips;
  const { urgent, quiet } = ranked(chips);
  const kept = [...urgent.slice(0, others), ...quiet.slice(0, healthy)];
  const shown = kept.sort((a, b) => chips.indexOf(a) - chips.indexOf(b));
  if (shown.length === chips.length) return chips;
  const worst = urgent.slice(others).find(isUnhealthy);
  const note = `${shown.length ? '+' : ''}${chips.length - shown.length}${worst ? '!' : ''}`;
  const gaps = urgent.slice(others).flatMap((chip) => chip.gaps ?? []);
  return [...shown, { subject, name: '', note, tone: worst?.tone ?? 'mute', says: label, gaps }];
}

/**
 * Returns the chip with its width, and with words that fit into `room`.
 *
 * @param {Chip} chip
 * @param {number} room
 */
function measureChip(chip, room) {
  const name = fit(chip.name, CHIP.longest, BOLD);
  const start = CHIP.margin + (chip.replica ? CHIP.shape : 0);
  const indent = start + width(name, BOLD) + (name && chip.note ? CHIP.space : 0);
  const notes = [chip.note, ...(chip.briefNotes ?? [])];
  const note = fit(notes, room - indent - CHIP.margin, statusStyle(chip.tone));
  const steady = note.replace(/\d/g, '0'); // a changing figure does not move the next chip
  const w = Math.max(CHIP.h, Math.ceil(indent + width(steady, statusStyle(chip.tone)) + CHIP.margin));
  const shortened = [name !== chip.name && chip.name, note !== chip.note && chip.note];
  return { ...chip, name, note, start, indent, w, says: [...shortened, chip.says].filter(Boolean).join(', ') };
}

/**
 * Returns a group with its chips, relative to its corner.
 *
 * @param {Group} group
 * @param {(typeof CHOICES)[number]} choice
 * @param {number} wide
 */
function measureGroup(group, choice, wide) {
  const room = wide - 2 * CHIP.gap;
  const pitch = CHIP.h + CHIP.gap;
  const head = width(group.label, BOLD) + 2 * CHIP.space;
  const measured = chosenChips(group, choice).map((chip) => measureChip(chip, room));
  /** @type {{ x: number, line: number }[]} */
  const places = inLines([head, ...measured.map(({ w }) => w)], room, CHIP.gap).slice(1);
  const chips = places.map(({ x, line }, i) => ({
    ...measured[i],
    x: x + CHIP.gap,
    y: CHIP.gap + line * pitch,
    h: CHIP.h,
  }));
  const lines = (places.at(-1)?.line ?? 0) + 1;
  const w = lines > 1 ? wide : Math.max(head, ...chips.map((chip) => chip.x + chip.w)) + CHIP.gap;
  return { ...group, chips, head, lines, w, h: lines * pitch + CHIP.gap };
}

/**
 * @param {Group[]} groups
 * @param {number} wide
 */
function chooseRows(groups, wide) {
  /** @type {ReturnType<typeof measureGroup>[][]} */
  let rows = [];
  for (const choice of CHOICES) {
    const measured = groups.filter(({ chips }) => chips.length).map((group) => measureGroup(group, choice, wide));
    const widths = measured.map(({ w }) => w);
    rows = [];
    for (const [i, { line }] of inLines(widths, wide, BETWEEN).entries())
      rows[line] = [...(rows[line] ?? []), measured[i]];
    if (rows.reduce((sum, [first]) => sum + first.lines, 0) <= choice.lines) break;
  }
  return rows;
}

/**
 * Returns the boxes of the groups from the top of `area` down. The last group of a row fills it.
 *
 * @param {Group[]} groups
 * @param {{ x: number, y: number, w: number }} area
 */
export function layoutRows(groups, area) {
  const boxes = [];
  let y = area.y;
  for (const row of chooseRows(groups, area.w)) {
    let x = area.x;
    for (const group of row) {
      const w = group === row.at(-1) ? area.x + area.w - x : group.w;
      const chips = group.chips.map((chip) => ({ ...chip, x: x + chip.x, y: y + chip.y }));
      boxes.push({ ...group, ...box(x, y, w, group.h), chips });
      x += w + BETWEEN;
    }
    y += row[0].h + BETWEEN;
  }
  return { boxes, bottom: Math.max(area.y, y - BETWEEN) };
}
