// @ts-check
// Shows the pager on the terminal's alternate screen, so that the shell's output returns afterward.
import { Pager } from './pager.js';

const [ENTER, LEAVE] = ['\x1b[?1049h', '\x1b[?1049l'];
const HELD_MAX = 65536; // characters of other output, such as errors, that wait until the pager closes

export class PagerScreen {
  held = '';

  /**
   * @param {any} terminal
   * @param {{name: string, options: string}} message
   * @param {(output: string) => void} closed gets the output that is left to show
   */
  constructor(terminal, { name, options }, closed) {
    this.terminal = terminal;
    this.closed = closed;
    this.pager = new Pager(name, options, terminal);
    this.resizing = terminal.onResize(() => this.update((pager) => pager.reflow()));
    terminal.write(ENTER);
  }

  /** @param {(pager: Pager) => void} change */
  update(change) {
    change(this.pager);
    if (this.pager.isDone) this.close();
    else this.terminal.write(this.pager.frame());
  }

  /** @param {string} output */
  hold(output) {
    this.held = (this.held + output).slice(-HELD_MAX);
  }

  close() {
    const { options, lastTop } = this.pager;
    const rows = options.has('X') || (options.has('F') && !lastTop) ? this.pager.visibleRows() : [];
    this.resizing.dispose();
    this.terminal.write(LEAVE);
    this.closed(rows.map((row) => `${row}\n`).join('') + this.held);
  }
}
