// What a shell's terminal shows: the output, and below it the prompt with the line that is being typed.
import { promptOf, spread } from './line.js';
import { cellsOf as widthOf } from './width.js';

const CLEAR = '\x1b[H\x1b[J';
const RESET = '\x1b[0m';
const PROMPT_MAX = 1000; // characters of an unfinished line of output that can serve as a program's prompt
const up = (rows) => (rows > 0 ? `\x1b[${rows}A` : '');

export class Screen {
  /** `terminal` is an xterm.js terminal. */
  constructor(terminal) {
    this.terminal = terminal;
    this.tail = ''; // the output since the last line feed
    this.drawn = null; // {prompt, line}, while a line is being edited
  }

  /** Write output. `shown` is called when it is on the screen. Call `erase` first if a line is being edited. */
  write(text, shown) {
    this.tail = (this.tail + text).split('\n').at(-1).split(CLEAR).at(-1).slice(-PROMPT_MAX);
    this.terminal.write(text, shown);
  }

  /** Start a new line, unless the cursor is at the start of one. */
  endLine() {
    this.write(widthOf(this.tail) ? `${RESET}\n` : RESET);
    this.tail = '';
  }

  /** Write a message of the page's own, wrapped between words. */
  note(text) {
    this.endLine();
    const rows = text.match(new RegExp(`\\S.{0,${this.terminal.cols - 1}}(?= |$)|\\S+`, 'g'));
    this.write(`\x1b[37m${rows.join('\n')}${RESET}\n`);
  }

  /** Start to edit a line after a shell's prompt, or without one after what a program has written last. */
  ask(prompt, line) {
    if (prompt !== undefined || this.tail.length >= PROMPT_MAX || this.tail.includes('\t')) this.endLine();
    this.write(prompt ?? '');
    this.drawn = { prompt: this.tail, line: { text: '', at: 0 } };
    if (widthOf(this.tail) && this.place().end[1] === 0) this.terminal.write('\r\n');
    this.draw(line);
  }

  /** Show the line in place of the one before. */
  draw(line) {
    const { prompt, line: before } = this.drawn;
    const shown = promptOf(line, prompt);
    const hasSamePrompt = shown === promptOf(before, prompt);
    if (hasSamePrompt && line.text === before.text && line.at === before.at) return;
    const isAppended = before.at === before.text.length && line.at === line.text.length && line.text.startsWith(before.text);
    const added = line.text.slice(before.text.length);
    const isShort = hasSamePrompt && isAppended && !added.startsWith('\n');
    const start = isShort ? '' : `${up(this.place().cursor[0])}\r\x1b[J${shown}`;
    this.drawn = { prompt, line };
    const { cursor, end } = this.place();
    const text = (isShort ? added : line.text).replaceAll('\t', ' ').replaceAll('\n', '\r\n\x1b[34m>\x1b[0m ');
    const wrap = end[1] === 0 && widthOf(shown + line.text) ? '\r\n' : ''; // a full row wraps only with the next character
    const back = line.at === line.text.length ? '' : `${up(end[0] - cursor[0])}\x1b[${cursor[1] + 1}G`;
    this.terminal.write(start + text + wrap + back);
  }

  /** Leave the line on the screen, followed by `ending`. */
  finish(ending) {
    const { line } = this.drawn;
    this.draw({ ...line, at: line.text.length, search: undefined });
    this.tail += line.text;
    this.drawn = null;
    this.write(ending);
  }

  /** Remove the prompt and the line. Return the prompt. */
  erase() {
    const { prompt } = this.drawn;
    this.terminal.write(`${up(this.place().cursor[0])}\r\x1b[J`);
    Object.assign(this, { drawn: null, tail: '' });
    return prompt;
  }

  clear() {
    this.drawn = null;
    this.write(CLEAR);
  }

  place() {
    const { prompt, line } = this.drawn;
    return spread(widthOf(promptOf(line, prompt), this.terminal.cols), line.text, line.at, this.terminal.cols);
  }
}
