// @ts-check
// The Ex commands for ranges of lines that the library lacks: `:>`, `:<`, `:t`, `:m` and `:retab`. Pure.
import { shiftWidth } from './vim-options.js';

/**
 * `first` and `last` are indexes into `lines`, and `cursor` is the index of the current line.
 * @typedef {{lines: string[], first: number, last: number, cursor: number, argument: string, options: import('./vim-options.js').Options}} Range
 * @typedef {{lines: string[], cursor: number} | null} Result null for an invalid address
 */

/**
 * @param {string} line
 * @param {number} width
 */
const expanded = (line, width) =>
  line.split('\t').reduce((start, part) => start + ' '.repeat(width - (start.length % width)) + part);

/**
 * @param {Range} range
 * @param {(line: string) => string} change
 */
const mapped = ({ lines, first, last }, change) =>
  lines.map((line, index) => (index >= first && index <= last ? change(line) : line));

/**
 * Each further `>` or `<` shifts once more.
 * @param {number} direction
 * @returns {(range: Range) => Result}
 */
export const shift = (direction) => (range) => {
  const { options, argument } = range;
  if (/[^<>]/.test(argument)) return null;
  const columns = direction * shiftWidth(options) * (argument.length + 1);
  /** @param {string} indentation */
  const shifted = (indentation) =>
    ' '.repeat(Math.max(expanded(indentation, Number(options.tabstop)).length + columns, 0));
  return { lines: mapped(range, (line) => line && line.replace(/^\s*/, shifted)), cursor: range.last };
};

/** @type {(range: Range) => Result} */
export function retab(range) {
  const { expandtab, tabstop } = range.options;
  return { lines: mapped(range, (line) => (expandtab ? expanded(line, Number(tabstop)) : line)), cursor: range.cursor };
}

/** @type {(range: Range) => Result} */
export function copy(range) {
  const { lines, first, last } = range;
  const target = addressOf(range);
  if (target === null) return null;
  return {
    lines: [...lines.slice(0, target), ...lines.slice(first, last + 1), ...lines.slice(target)],
    cursor: target + last - first,
  };
}

/** @type {(range: Range) => Result} */
export function move(range) {
  const { first, last } = range;
  const [target, copied, count] = [addressOf(range), copy(range), last - first + 1];
  if (target === null || !copied || (target > first && target <= last)) return null;
  const isUpward = target <= first;
  return {
    lines: copied.lines.toSpliced(isUpward ? first + count : first, count),
    cursor: copied.cursor - (isUpward ? 0 : count),
  };
}

/**
 * The number of the line that an argument such as `7`, `$` or `.+2` names.
 * @param {Range} range
 */
function addressOf({ argument, cursor, lines }) {
  const found = /^(\d+|[.$]|(?=[+-]))(?:([+-])(\d*))?$/.exec(argument);
  if (!found) return null;
  const [, base, sign, offset] = found;
  const number =
    ({ $: lines.length, '.': cursor + 1, '': cursor + 1 }[base] ?? Number(base)) +
    (sign ? Number(sign + (offset || 1)) : 0);
  return number >= 0 && number <= lines.length ? number : null;
}
