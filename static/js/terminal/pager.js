// @ts-check
// less: shows a text one screen at a time. It takes keys and returns what to draw, and touches no terminal itself.
import { tr } from '../language.js';
import { columnsOf, withoutEscapes } from './width.js';

/** @typedef {{line: number, from: number, to: number}} Row the part of a line that fits into one row */

const TAB_STOP = 8;
const NUMBER_WIDTH = 8;
/** @param {string} text */
const inverse = (text) => `\x1b[7m${text}\x1b[0m`;

/** @type {[string[], (pager: Pager, count: number) => void][]} */
const COMMANDS = [
  [['j', 'e', '\r', '\x0e', '\x05', '\x1b[B'], (pager, count) => pager.scroll(count || 1)],
  [['k', 'y', '\x10', '\x19', '\x1b[A'], (pager, count) => pager.scroll(-count || -1)],
  [[' ', 'f', '\x06', '\x1b[6~'], (pager, count) => pager.scroll(count || pager.height)],
  [['b', '\x02', '\x1b[5~'], (pager, count) => pager.scroll(-count || -pager.height)],
  [['d', '\x04'], (pager) => pager.scroll(Math.ceil(pager.height / 2))],
  [['u', '\x15'], (pager) => pager.scroll(-Math.ceil(pager.height / 2))],
  [['g', '<', '\x1b[H'], (pager, count) => pager.goToLine(Math.max(count - 1, 0))],
  [['G', '>', 'F', '\x1b[F'], (pager, count) => (count ? pager.goToLine(count - 1) : pager.follow())],
  [['\x1b[C'], (pager) => pager.scrollSideways(1)],
  [['\x1b[D'], (pager) => pager.scrollSideways(-1)],
  [['n'], (pager) => pager.find(pager.direction)],
  [['N'], (pager) => pager.find(-pager.direction)],
  [['h', 'H'], (pager) => (pager.message = tr('Space, b: page · g, G: start, end · /, n, N: search · q: quit'))],
  [['q', 'Q'], (pager) => (pager.isDone = true)],
];

export class Pager {
  /** @type {string[]} */ lines = [];
  /** @type {Row[]} */ rows = [];
  /** @type {RegExp | null} */ pattern = null;
  /** @type {number | null} the line at which a search goes on when more text arrives */ searchFrom = null;
  top = 0;
  left = 0;
  direction = 1;
  unfinished = ''; // the text after the last line feed
  typed = ''; // a count, or a command that starts with `/`, `?` or `-`
  message = '';
  isComplete = false;
  isDone = false;

  /**
   * @param {string} name
   * @param {string} options the letters of less's options, and G to start at the end
   * @param {{cols: number, rows: number}} size
   */
  constructor(name, options, size) {
    this.name = name;
    this.options = new Set(options);
    this.size = size;
    this.isFollowing = this.options.has('G');
  }

  get height() {
    return Math.max(this.size.rows - 1, 1);
  }

  get lastTop() {
    return Math.max(this.rows.length - this.height, 0);
  }

  /**
   * @param {string} text
   * @param {boolean} isComplete
   */
  append(text, isComplete) {
    const lines = (this.unfinished + withoutEscapes(text)).split('\n');
    this.unfinished = isComplete && lines.at(-1) ? '' : (lines.pop() ?? '');
    for (const line of lines) this.addRows(this.lines.push(withoutTabs(line)) - 1);
    this.isComplete = isComplete;
    this.isDone ||= isComplete && this.options.has('F') && !this.lastTop;
    if (this.isFollowing) this.follow();
    if (this.searchFrom !== null) this.find(1, this.searchFrom);
  }

  /** Wrap the lines again, after the size or an option has changed. */
  reflow() {
    const line = this.rows[this.top]?.line ?? 0;
    this.rows = [];
    this.lines.forEach((_, index) => this.addRows(index));
    this.goToLine(line);
  }

  /** @param {number} line */
  addRows(line) {
    const width = this.size.cols - (this.options.has('N') ? NUMBER_WIDTH : 0);
    let [from, to, used] = [this.left, this.left, 0];
    for (const character of this.lines[line].slice(this.left)) {
      if (used + columnsOf(character) > width) {
        if (this.left || this.options.has('S')) break;
        this.rows.push({ line, from, to });
        [from, used] = [to, 0];
      }
      to += character.length;
      used += columnsOf(character);
    }
    this.rows.push({ line, from, to });
  }

  /** @param {string} key */
  press(key) {
    const { typed } = this;
    Object.assign(this, { typed: '', message: '', isFollowing: false, searchFrom: null });
    if (/^[/?]/.test(typed)) this.editPattern(typed, key);
    else if (typed === '-') this.toggle(key);
    else if (/^[/?-]$/.test(key)) this.typed = key;
    else if (/^\d$/.test(key)) this.typed = typed + key;
    else COMMANDS.find(([keys]) => keys.includes(key))?.[1](this, Number(typed));
  }

  /**
   * @param {string} typed
   * @param {string} key
   */
  editPattern(typed, key) {
    if (key === '\x7f') this.typed = typed.replace(/.$/u, '');
    else if (key >= ' ') this.typed = typed + key.replace(/\p{Cc}/gu, '');
    if (key !== '\r') return;
    const source = typed.slice(1);
    const ignoresCase = this.options.has('I') || (this.options.has('i') && source === source.toLowerCase());
    try {
      if (source) this.pattern = new RegExp(source, ignoresCase ? 'gi' : 'g');
    } catch {
      this.message = 'Invalid pattern';
      return;
    }
    this.direction = typed[0] === '/' ? 1 : -1;
    const edge = this.direction > 0 ? this.top : Math.min(this.top + this.height, this.rows.length) - 1;
    this.find(this.direction, source ? this.rows[edge]?.line : undefined);
  }

  /** @param {string} option */
  toggle(option) {
    if (!/^[INSi]$/.test(option)) this.message = tr('You can switch the options -i, -I, -N and -S.');
    else if (!this.options.delete(option)) this.options.add(option);
    this.reflow();
  }

  /** @param {number} step */
  find(step, first = (this.rows[this.top]?.line ?? 0) + step) {
    Object.assign(this, { message: '', searchFrom: null });
    for (let line = first; this.pattern && line >= 0 && line < this.lines.length; line += step) {
      if (this.lines[line].search(this.pattern) >= 0) return this.goToLine(line);
    }
    if (step > 0) this.searchFrom = this.lines.length;
    this.message = this.pattern ? 'Pattern not found' : 'No previous regular expression';
  }

  /** @param {number} line */
  goToLine(line) {
    const index = this.rows.findIndex((row) => row.line === line);
    this.top = index < 0 ? this.lastTop : index;
  }

  /** @param {number} rows */
  scroll(rows) {
    this.top = Math.max(0, Math.min(this.top + rows, Math.max(this.lastTop, this.top)));
    this.isDone ||= this.options.has('E') && this.isComplete && this.top >= this.lastTop;
  }

  /** @param {number} direction */
  scrollSideways(direction) {
    this.left = Math.max(0, this.left + direction * (this.size.cols >> 1));
    this.reflow();
  }

  follow() {
    Object.assign(this, { top: this.lastTop, isFollowing: true });
  }

  /** The rows of text that are in view. */
  visibleRows() {
    return this.rows.slice(this.top, this.top + this.height).map(({ line, from, to }) => {
      const text = this.lines[line].slice(from, to);
      const number = `${from === this.left ? line + 1 : ''} `.padStart(NUMBER_WIDTH);
      return (this.options.has('N') ? number : '') + (this.pattern ? text.replace(this.pattern, inverse) : text);
    });
  }

  /** The output that draws the whole screen. */
  frame() {
    const rows = this.visibleRows();
    const place = this.isComplete && this.top >= this.lastTop ? '(END)' : this.name.slice(-30) || ':';
    const status = this.message || `${place}  ${tr('q: quit · /: search · h: help')}`;
    const last = this.typed.slice(1 - this.size.cols) || inverse(status.slice(0, this.size.cols - 1));
    const screen = [...rows, ...Array(this.height - rows.length).fill('~'), last];
    return screen.map((row, index) => `\x1b[${index + 1}H\x1b[2K${row}`).join('');
  }
}

/** @param {string} line */
function withoutTabs(line) {
  return line.split('\t').reduce((start, part) => start + ' '.repeat(TAB_STOP - (start.length % TAB_STOP)) + part);
}
