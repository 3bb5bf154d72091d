// A shell on the workstation, with its sessions on nodes and in Pods. The page edits each line, so a key echoes at once. The server says
// when a line is wanted.
import { swapStored } from '../editor/reopening.js';
import { tr } from '../language.js';
import { Transfers } from '../transfers/transfers.js';
import { Connection } from './connection.js';
import { completed, EMPTY, inColumns, press, remembered } from './line.js';
import { names } from './names.js';
import { PagerScreen } from './pager-screen.js';
import { Screen } from './screen.js';
import { openTerminal } from './widget.js';

const KILLED = 137; // the exit status of a shell that did not end by itself
const KEYS = { interrupt: '\x03', suspend: '\x1a' };
const WORKSTATION_COMMAND = /^(\$ )?(kubectl|helm|ssh|docker) /;

export class Shell {
  /**
   * `open` opens a panel, `leave` moves the focus out, `exited` closes the tab, `changed` reports a new `status`, and
   * `redirect` runs a command in another tab.
   */
  constructor(room, { address, open, leave, exited, changed, redirect }) {
    Object.assign(this, { exited, changed, redirect, mode: 'busy', isRemote: false, line: EMPTY, past: [], hello: null, problem: '' });
    this.keys = []; // that were pressed while a command ran
    this.commands = []; // from buttons, which wait for the prompt
    this.unconfirmed = ''; // the command that runs on a node or in a Pod if its button is selected again
    this.saves = []; // the callbacks of the editor's saves that are under way
    this.terminal = openTerminal(room, leave, () => this.needsEscape);
    this.screen = new Screen(this.terminal);
    this.terminal.registerLinkProvider(names(this.terminal, open));
    this.terminal.onData((key) => this.press(key));
    this.connection = new Connection(address, (message) => this.receive(message), (problem) => this.disconnected(problem));
    addEventListener('beforeunload', (event) => room.isConnected && !this.hello && this.keys.includes('\r') && event.preventDefault());
    this.transfers = new Transfers(this.connection, (text) => this.note(text));
  }

  /** What the tab's header says. */
  get status() {
    if (this.problem || !this.hello) return this.problem;
    if (this.commands.length && this.editor) return tr('The next command runs when you close the editor.');
    if (this.commands.length) return tr('The next command is waiting. Ctrl-C ends the current one.');
    return this.hello.builtin ? tr('Simulated shell · built-in kubectl') : tr('Simulated shell · real kubectl');
  }

  /** Whether the workstation's own shell waits for a command. */
  get isIdle() {
    return this.mode === 'command' && !this.isRemote;
  }

  /** Whether Esc is meant for a search, or for a Vim that has not opened yet. */
  get needsEscape() {
    const startsVim = this.mode === 'busy' && /\b(vim?|edit|fg)\b/.test(this.past[0] ?? '');
    return Boolean(startsVim || this.keys.length || this.line.search || this.paging?.pager.typed);
  }

  /** Whether keys have to wait. */
  get isBusy() {
    return !this.paging && (this.mode === 'busy' || this.isCompleting);
  }

  /** Run a command from a button at the next prompt. */
  run(command) {
    this.terminal.scrollToBottom();
    this.commands.push(command.trimEnd());
    this.continue();
  }

  /** Put a command at the prompt, in place of the line that is being edited. */
  insert(command) {
    this.terminal.scrollToBottom();
    this.line = EMPTY;
    this.press(command);
  }

  /** Store a file. Resolves to the reason if that fails. */
  save(path, text, target) {
    if (!this.connection.isOpen) return Promise.resolve(tr('there is no connection to the server'));
    this.connection.send({ t: 'save', path, text, ...target });
    return new Promise((resolve) => { this.saves.push(resolve); });
  }

  close() {
    this.connection.close();
    this.transfers.disconnected();
    this.editor?.then((editor) => editor.close());
  }

  receive(message) {
    const handlers = {
      hello: () => this.greet(message),
      out: () => this.show(message.text, () => this.connection.send({ t: 'shown' })),
      mode: () => this.setMode(message.mode === 'raw' ? 'busy' : message.mode, message.mode === 'raw', message.prompt),
      remote: () => this.setMode(message.mode, true),
      history: () => { this.past = message.history.toReversed(); },
      words: () => this.complete(message),
      edit: () => this.edit(message),
      page: () => this.page(message),
      unedit: () => this.closeViewer(),
      saved: () => {
        this.saves.shift()?.(message.error);
        document.dispatchEvent(new Event('terminal:stored'));
      },
      exit: () => message.status !== KILLED && this.exited(),
    };
    handlers[message.t]?.();
    this.transfers.receive(message);
  }

  greet(hello) {
    const greeting = this.hello ? tr('Reconnected to a new shell. Your files are unchanged.') : tr('This is a simulated bash. kubectl runs as {user}. Enter help to learn more.', hello);
    if (this.screen.drawn) this.screen.erase();
    this.screen.note(greeting);
    Object.assign(this, { hello, problem: '', mode: 'busy', past: hello.history.toReversed() });
    this.changed();
    this.reopenEditor();
  }

  /** After a reload or a lost connection, no command waits for the editor. */
  async reopenEditor() {
    const editor = await this.editor;
    this.interrupted = editor ? editor.snapshot : swapStored(this.hello.home, null);
    if (!this.interrupted) return;
    editor?.close();
    this.run(this.interrupted.reopen);
  }

  /** The line stays, and you can go on editing it. */
  disconnected(problem) {
    this.transfers.disconnected();
    for (const resolve of this.saves.splice(0)) resolve(tr('there is no connection to the server'));
    this.paging?.close();
    this.isCompleting = false;
    if (this.hello) Object.assign(this, { keys: [], commands: [] });
    this.problem = problem;
    this.changed();
  }

  /** A program and a remote shell have written their own prompt. */
  setMode(mode, isRemote, prompt) {
    if (this.screen.drawn) this.screen.finish('');
    Object.assign(this, { mode, isRemote, unconfirmed: '' });
    if (mode === 'command' && !this.commands.length) Object.assign(this, { firstEdit: null, interrupted: null });
    if (mode !== 'busy' && !this.paging) this.screen.ask(mode === 'input' ? undefined : prompt, this.line);
    if (mode === 'command') document.dispatchEvent(new Event('terminal:stored')); // a prompt waits for the home directory
    this.continue();
  }

  /** Take up the keys and commands that have waited. */
  continue() {
    while (this.mode === 'command' && !this.isBusy && this.commands.length && this.connection.isOpen) this.start(this.commands.shift());
    while (this.keys.length && !this.isBusy) this.press(this.keys.shift());
    this.changed();
  }

  /** A button does not say which machine its command is for, so a node or a Pod gets it only after a confirmation. */
  start(command) {
    if (this.isRemote && WORKSTATION_COMMAND.test(command)) {
      this.redirect(command);
    } else if (this.isRemote && command !== 'exit' && command !== this.unconfirmed) {
      this.unconfirmed = command;
      this.note(tr('This shell is in a container or on a node. To run the command here, select its button again. To run it on the workstation, enter exit first.'));
    } else {
      const typed = this.line;
      this.line = EMPTY;
      this.press(command);
      this.press('\r');
      this.line = typed;
    }
  }

  note(text) {
    this.above(() => this.screen.note(text));
  }

  /** Write output, and then call `shown`. */
  show(text, shown) {
    if (!this.paging) return this.above(() => this.screen.write(text, shown));
    this.paging.hold(text);
    return shown();
  }

  /** Let `write` put output above the line that is being edited. */
  above(write) {
    const prompt = this.screen.drawn && this.screen.erase();
    if (prompt && this.mode === 'input') this.screen.write(prompt);
    write();
    if (prompt !== null) this.screen.ask(this.mode === 'input' ? undefined : prompt, this.line);
  }

  press(key) {
    if (key === '\r' && !this.connection.isOpen && this.problem) return this.connection.connect();
    if (this.paging && (key !== KEYS.interrupt || this.paging.pager.typed)) return this.paging.update((pager) => pager.press(key));
    if (key === KEYS.interrupt) return this.signal('interrupt', '^C');
    if (this.isBusy) return key === KEYS.suspend && !this.editor ? this.signal('suspend', '^Z') : this.keys.push(key);
    const { done, ...line } = press(this.line, key, this.hasHistory ? this.past : []);
    this.line = line;
    this.screen.draw(line);
    const actions = {
      run: () => this.enter(),
      suspend: () => this.mode === 'input' && this.signal('suspend', '^Z'),
      eof: () => this.submit({ t: 'eof' }, ''),
      clear: () => this.above(() => this.screen.clear()),
      complete: () => (this.mode === 'input' ? this.press('  ') : this.requestWords()),
    };
    return actions[done]?.();
  }

  /** Programs in containers, such as redis-cli, have a history too. */
  get hasHistory() {
    return this.mode !== 'input' || this.isRemote;
  }

  enter() {
    const { text } = this.line;
    if (this.hasHistory) this.past = remembered(this.past, text.replace(/\n$/, ''), this.mode === 'continuation');
    if (this.mode !== 'input') {
      const detail = { text: text.replace(/\n$/, ''), isContinuation: this.mode === 'continuation' };
      document.dispatchEvent(new CustomEvent('terminal:entered', { detail }));
    }
    if (text.trim()) document.dispatchEvent(new CustomEvent('terminal:line'));
    this.submit({ t: 'line', text }, '\n');
  }

  /** Ctrl-C or Ctrl-Z. A remote terminal echoes the key itself. */
  signal(name, echo) {
    this.keys = [];
    if (this.isRemote) this.submit({ t: 'keys', text: KEYS[name] }, '');
    else this.submit({ t: name }, echo);
  }

  /** Hand the terminal to the server until it asks for the next line. */
  submit(message, echo) {
    if (!this.connection.isOpen) return;
    if (this.screen.drawn) {
      this.screen.finish(echo);
      this.line = { ...EMPTY, killed: this.line.killed };
    } else {
      this.screen.write(echo);
    }
    this.mode = 'busy';
    this.connection.send(message);
  }

  /** The keys after Tab wait for the response. */
  requestWords() {
    this.isCompleting = this.connection.isOpen;
    this.connection.send({ t: 'complete', line: this.line.text.slice(0, this.line.at) });
  }

  complete({ line: typed, start, words }) {
    this.isCompleting = false;
    if (this.screen.drawn && typed === this.line.text.slice(0, this.line.at)) {
      const { state, left } = completed(this.line, start, words);
      const { prompt } = this.screen.drawn;
      this.line = state;
      if (left.length) {
        this.screen.finish(`\n${inColumns(left, this.terminal.cols)}`);
        this.screen.ask(prompt, state);
      }
      this.screen.draw(state);
    }
    this.continue();
  }

  /** Text can still arrive after you have quit. */
  page(message) {
    const closed = (output) => {
      this.paging = null;
      this.screen.write(output);
      if (this.mode !== 'busy') this.screen.ask(undefined, this.line);
      this.connection.send({ t: 'closed' });
    };
    if (message.first && this.screen.drawn) this.screen.finish('');
    if (message.first) this.paging = new PagerScreen(this.terminal, message, closed);
    this.paging?.update((pager) => pager.append(message.text, message.complete));
    this.continue();
  }

  /** The editor gets the keys that were typed while it loaded. It can outlive its command, so a late `closed` must not end the next one. */
  edit(message) {
    const closed = (status) => {
      if (this.editor !== editor) return;
      this.editor = null;
      this.connection.send({ t: 'closed', status });
    };
    const save = (text, target) => this.save(message.path, text, target);
    if (this.firstEdit?.path !== message.path) this.firstEdit = message; // kubectl opens a rejected file again
    const history = { original: this.firstEdit.text, interrupted: this.firstEdit === message && this.interrupted };
    const options = { ...message, ...history, home: this.hello.home, save, closed, nextKey: () => this.keys.shift(), focusTerminal: () => this.terminal.focus() };
    const editor = import('../editor/file.js').then(({ openFile }) => openFile(options));
    this.editor = editor;
    editor.catch((error) => {
      this.keys = [];
      this.screen.note(tr('The editor did not load. Reload the page, and try again.'));
      closed(1);
      reportError(error);
    });
  }

  /** The command of the editor or the pager has ended. */
  closeViewer() {
    this.editor?.then((editor) => editor.close());
    this.editor = null;
    this.paging?.close();
  }
}
