// @ts-check
// nano's keys for the editor of a file. Ctrl-C and Ctrl-V stay the clipboard's.
import {
  cursorLineBoundaryForward,
  highlightActiveLine,
  indentUnit,
  indentWithTab,
  keymap,
  lineNumbers,
  openSearchPanel,
  redo,
  undo,
} from '../../vendor/codemirror.js';
import { tr } from '../language.js';
import { usesNano } from './step.js';

export class Keys {
  completesWhileTyping = !usesNano(); // Enter would accept a completion that a beginner has not asked for
  cutText = '';
  query = '';
  /** @type {{doc: unknown, head: number} | null} where the last cut has left the cursor */ afterCut = null;

  /** @param {any} editor a FileEditor */
  constructor(editor) {
    this.editor = editor;
  }

  extensions() {
    /** @type {Record<string, (view: any) => unknown>} */
    const actions = {
      'Ctrl-o': () => this.write('save'),
      'Ctrl-s': () => this.editor.save(),
      'Ctrl-x': () => this.exit(),
      'Ctrl-k': (view) => this.cut(view, true),
      'Alt-6': (view) => this.cut(view, false),
      'Ctrl-u': (view) => view.dispatch(view.state.replaceSelection(this.cutText), { scrollIntoView: true }),
      'Ctrl-w Ctrl-f': () => this.ask('Search:', '', (query) => this.find(query)),
      'Alt-w': () => this.find(''),
      'Ctrl-\\ Alt-r': openSearchPanel,
      'Ctrl-_ Ctrl-/ Alt-g': () => this.ask('Enter line number:', '', (number) => this.goToLine(number)),
      'Ctrl-a': usesNano()
        ? ({ state, dispatch }) => dispatch({ selection: { anchor: 0, head: state.doc.length } })
        : ({ state }) => this.goTo(state.doc.lineAt(state.selection.main.head).from),
      'Ctrl-e': cursorLineBoundaryForward,
      'Alt-\\': () => this.goTo(0),
      'Alt-/': ({ state }) => this.goTo(state.doc.length),
      'Alt-u': undo,
      'Alt-e': redo,
    };
    const bindings = Object.entries(actions).flatMap(([keys, action]) => {
      const run = (/** @type {any} */ view) => {
        action(view);
        return true;
      };
      return keys.split(' ').map((key) => ({ key, run }));
    });
    return [keymap.of([...bindings, indentWithTab]), lineNumbers(), highlightActiveLine(), indentUnit.of('  ')];
  }

  /** @param {string[]} commands the `+` arguments */
  start(commands) {
    this.editor.part('keys').textContent = tr(
      'nano · Ctrl+O: save · Ctrl+X: close · Ctrl+K, Ctrl+U: cut and paste a line · Ctrl+F: search · Esc, then Tab: leave the editor',
    );
    for (const number of commands) this.goToLine(number);
  }

  /**
   * Ask below the text. Enter or one of `letters` responds, and Ctrl-C or Esc cancels.
   * @param {string} question
   * @param {string} value
   * @param {(response: string) => unknown} respond
   * @param {string[]} [letters]
   */
  ask(question, value, respond, letters) {
    const label = this.editor.part('question');
    const field = Object.assign(document.createElement('input'), { value, spellcheck: false });
    label.replaceChildren(question, field);
    field.addEventListener('keydown', (event) => {
      const key = event.key.toLowerCase();
      const cancels = key === 'escape' || (event.ctrlKey && key === 'c');
      if (letters && key !== 'tab') event.preventDefault();
      if (!cancels && !(letters ?? ['enter']).includes(key)) return;
      event.preventDefault();
      this.editor.view.focus();
      label.replaceChildren();
      if (!cancels) respond(letters ? key : field.value);
    });
    field.focus();
  }

  /** @param {'save' | 'finish'} action */
  write(action) {
    const { editor } = this;
    const own = editor.name.replace(/^[^/~].*?:(?=\/)/, ''); // without the node or the Pod
    this.ask('File Name to Write:', own, (name) => editor[action](name === own ? undefined : { name }));
  }

  exit() {
    const respond = (/** @type {string} */ letter) => (letter === 'y' ? this.write('finish') : this.editor.discard());
    if (this.editor.isChanged) this.ask('Save modified buffer?  Y Yes  N No  ^C Cancel', '', respond, ['y', 'n']);
    else this.editor.quit();
  }

  /**
   * Cut or copy the selection, or else the line. Lines in a row add up.
   * @param {any} view
   * @param {boolean} removes
   */
  cut(view, removes) {
    const { doc, selection } = view.state;
    const { empty, head } = selection.main;
    const line = doc.lineAt(head);
    const { from, to } = empty ? { from: line.from, to: Math.min(line.to + 1, doc.length) } : selection.main;
    if (from === to) return;
    const earlier = this.afterCut?.doc === doc && this.afterCut?.head === head ? this.cutText : '';
    this.cutText = earlier + (empty ? `${line.text}\n` : doc.sliceString(from, to));
    view.dispatch(removes ? { changes: { from, to } } : { selection: { anchor: to } });
    this.afterCut = { doc: view.state.doc, head: view.state.selection.main.head };
  }

  /** @param {string} query empty to repeat the last search */
  find(query) {
    this.query = query || this.query;
    const [text, wanted] = [this.editor.text.toLowerCase(), this.query.toLowerCase()];
    const next = text.indexOf(wanted, this.editor.view.state.selection.main.head + 1);
    if (text.includes(wanted)) this.goTo(next < 0 ? text.indexOf(wanted) : next);
    else this.editor.render(`"${this.query}" not found`, true);
  }

  /** @param {string} number */
  goToLine(number) {
    const { doc } = this.editor.view.state;
    if (parseInt(number, 10) > 0) this.goTo(doc.line(Math.min(parseInt(number, 10), doc.lines)).from);
    else this.editor.render('Invalid line or column number', true);
  }

  /** @param {number} anchor */
  goTo(anchor) {
    this.editor.view.dispatch({ selection: { anchor }, scrollIntoView: true });
  }
}

/** The same keys for a manifest, which has no file name and keeps its draft when you close it. */
export class ManifestKeys extends Keys {
  write() {
    this.editor.save();
  }

  exit() {
    this.editor.quit();
  }
}
