// @ts-check
// Vim's keys for the editor of a file. The library has the modes, motions and operators.
import {
  Compartment,
  EditorState,
  EditorView,
  highlightActiveLine,
  highlightWhitespace,
  indentService,
  indentUnit,
  keymap,
  lineNumbers,
} from '../../vendor/codemirror.js';
import * as library from '../../vendor/vim.js';
import { tr } from '../language.js';
import { COMMANDS } from './vim-commands.js';
import { commandsFor, DEFAULTS, set, shiftWidth, tabAt } from './vim-options.js';

const { getCM, Vim, vim } = /** @type {any} */ (library);
const MAPPINGS = { ZZ: ':x<CR>', ZQ: ':q!<CR>', '<C-z>': ':suspend<CR>' };
const CASE_OPTIONS = ['ignorecase', 'smartcase']; // static/vendor/build.mjs makes the library read them
/** @type {WeakMap<object, Keys>} */
const editors = new WeakMap();

Vim.setOption('pcre', false);
for (const name of CASE_OPTIONS) Vim.defineOption(name, false, 'boolean');
for (const [names, command] of Object.entries(COMMANDS)) {
  /** @type {(cm: object, parsed: any) => unknown} */
  const run = (cm, parsed) => command(/** @type {Keys} */ (editors.get(cm)), parsed.argString?.trim() ?? '', parsed);
  for (const name of names.split(' ')) Vim.defineEx(name.replace(/[[\]]/g, ''), name.split('[')[0], run);
}

export class Keys {
  completesWhileTyping = false; // or Enter would accept a suggestion
  options = DEFAULTS;
  settings = new Compartment();
  /** @type {any} */ cm = null;

  /** @param {any} editor a FileEditor */
  constructor(editor) {
    this.editor = editor;
  }

  extensions() {
    return [
      vim({ status: true }),
      /** @type {any} */ (EditorState).allowMultipleSelections.of(true), // for visual blocks
      keymap.of([{ key: 'Tab', run: () => this.insertTab() }]),
      this.settings.of([]),
    ];
  }

  /** @param {string[]} commands the lines of ~/.vimrc, and the `+` arguments */
  start(commands) {
    const { view, path } = this.editor;
    this.cm = getCM(view);
    editors.set(this.cm, this);
    Vim.mapclear();
    for (const [keys, command] of Object.entries(MAPPINGS)) Vim.noremap(keys, command, 'normal');
    this.cm.on('vim-mode-change', (/** @type {{mode: string}} */ { mode }) => this.showMode(mode));
    this.cm.on('dialog', () =>
      view.dom.querySelector('.cm-vim-panel input')?.setAttribute('aria-label', tr('Vim command')),
    );
    this.cm.on('cursorActivity', () => this.options.relativenumber && queueMicrotask(() => this.set('')));
    this.showMode('normal');
    this.set('');
    for (const command of commandsFor(commands, path)) {
      try {
        Vim.handleEx(this.cm, command);
      } catch {
        // The library has shown the error.
      }
    }
  }

  /** @param {string} mode */
  showMode(mode) {
    this.isInserting = mode === 'insert' || mode === 'replace';
    this.editor.part('keys').textContent = this.isInserting
      ? tr('Vim · Esc, then :wq and Enter: save and close')
      : tr('Vim · i: start typing · :wq and Enter: save and close · :q! and Enter: discard · Tab: leave the editor');
  }

  /** @param {string} text the arguments of `:set` */
  set(text) {
    const { options, shown, unknown } = set(this.options, text);
    this.options = options;
    for (const name of CASE_OPTIONS) Vim.setOption(name, options[name]);
    this.editor.view.dispatch({ effects: this.settings.reconfigure(extensionsOf(options)) });
    if (unknown.length) this.editor.render(tr('Not simulated: {what}', { what: `:set ${unknown.join(' ')}` }), true);
    else if (shown.length) this.editor.render(shown.join('  '));
  }

  /** Outside insert mode, Tab moves the focus. */
  insertTab() {
    if (this.isInserting) this.cm.replaceSelection(tabAt(this.options, this.cm.getCursor().ch));
    return this.isInserting;
  }
}

/** @param {import('./vim-options.js').Options} options */
function extensionsOf(options) {
  const [state, view] = /** @type {any[]} */ ([EditorState, EditorView]);
  /** @type {(number: number, current: any) => string} */
  const relative = (number, { doc, selection }) =>
    String(Math.abs(number - doc.lineAt(selection.main.head).number) || (options.number ? number : 0));
  return [
    state.tabSize.of(options.tabstop),
    indentUnit.of(
      options.expandtab || shiftWidth(options) !== options.tabstop ? ' '.repeat(shiftWidth(options)) : '\t',
    ),
    indentService.of(options.autoindent && !options.paste ? nextIndentation : () => 0),
    options.relativenumber ? lineNumbers({ formatNumber: relative }) : options.number && lineNumbers(),
    options.cursorline && highlightActiveLine(),
    options.list && highlightWhitespace(),
    options.wrap && view.lineWrapping,
    !options.hlsearch && view.editorAttributes.of({ class: 'no-matches' }),
  ].filter(Boolean);
}

/**
 * As with Vim's rules for YAML, a new line starts below the key of the line before, and further in after a colon.
 * @param {any} context
 * @param {number} position
 */
function nextIndentation(context, position) {
  if (context.simulatedBreak === null) return null; // `=` keeps the indentation, which has a meaning in YAML
  const { text } = context.lineAt(position, -1);
  const start = /^\s*(?:- +(?=[\w./-]+:(?: |$)))?/.exec(text)?.[0] ?? '';
  return context.countColumn(start) + (/:( +[|>][+-]?)?$/.test(text) ? context.unit : 0);
}
