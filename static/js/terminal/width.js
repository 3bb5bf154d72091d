// @ts-check
// How many columns text takes in the terminal. xterm.js follows Unicode 6, in which an emoji takes one.

const WIDE =
  /[\u1100-\u115f\u2329\u232a\u2e80-\u303e\u3040-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe10-\ufe19\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}]/u;
const ZERO_WIDTH = /(?!\u00ad)[\p{Mn}\p{Me}\p{Cf}\u1160-\u11ff]/u;
const ESCAPES = /\x1b\[[\d;]*[A-Za-z]/g; // eslint-disable-line no-control-regex

/** @param {string} text */
export const withoutEscapes = (text) => text.replace(ESCAPES, '');

/** @param {string} character */
export function columnsOf(character) {
  if (character < '\x7f') return 1;
  if (ZERO_WIDTH.test(character)) return 0;
  return WIDE.test(character) ? 2 : 1;
}

/**
 * The cells that a line fills. A wide character that does not fit into its row leaves the last cell empty.
 * @param {string} text
 * @param {number} columns
 * @param {number} start the cells before the text
 */
export function cellsOf(text, columns = Infinity, start = 0) {
  let cells = start;
  for (const character of withoutEscapes(text)) {
    const width = columnsOf(character);
    cells += width + Number(width === 2 && cells % columns === columns - 1);
  }
  return cells;
}
