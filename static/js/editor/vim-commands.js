// @ts-check
// The Ex commands that the editor adds to the library's.
import { tr } from '../language.js';
import { copy, move, retab, shift } from './vim-lines.js';

/** @typedef {(keys: import('./vim.js').Keys, argument: string, parsed: any) => unknown} Command */

const UNSAVED = 'E37: No write since last change (add ! to override)';

/** @type {Command} */
const refuse = ({ editor }, _, { input }) => editor.render(tr('Not simulated: {what}', { what: `:${input}` }), true);

/**
 * @param {'save' | 'finish'} action
 * @returns {Command}
 */
const write = (action) => (keys, argument, parsed) => {
  const name = argument.replace(/^!\s*/, '');
  if (/^\s+!|>>/.test(parsed.argString ?? '') || parsed.line !== undefined) return refuse(keys, argument, parsed);
  return keys.editor[action](name ? { name, overwrites: name !== argument } : undefined);
};

/** @type {Command} */
const quit = ({ editor }, argument) => (argument === '!' ? editor.discard() : editor.quit(UNSAVED));

/** @type {Command} */
const exit = (keys, argument, parsed) =>
  (keys.editor.isChanged || argument ? write('finish') : quit)(keys, argument, parsed);

/** @type {Command} */
function edit(keys, argument, parsed) {
  return argument === '!' ? keys.editor.replaceText(keys.editor.saved) : refuse(keys, argument, parsed);
}

/**
 * @param {(range: import('./vim-lines.js').Range) => import('./vim-lines.js').Result} change
 * @returns {Command}
 */
const onLines =
  (change, isForAll = false) =>
  ({ editor, cm, options }, argument, parsed) => {
    const lines = editor.text.split('\n');
    const given = [parsed.selectionLine, parsed.selectionLineEnd ?? parsed.selectionLine].sort(
      (one, other) => one - other,
    );
    const [first, last] = isForAll && parsed.line === undefined ? [0, lines.length - 1] : given;
    const result =
      first >= 0 &&
      last < lines.length &&
      change({ lines, first, last, cursor: cm.getCursor().line, argument, options });
    if (!result) return editor.render('E16: Invalid range', true);
    editor.replaceText(result.lines.join('\n'));
    return goToLine(cm, result.cursor);
  };

/**
 * @param {any} cm
 * @param {number} index
 */
function goToLine(cm, index) {
  const line = Math.max(0, Math.min(index, cm.lastLine()));
  cm.setCursor(line, Math.max(cm.getLine(line).search(/\S/), 0));
}

/**
 * The library also runs `move` for a line number alone.
 * @type {Command}
 */
const moveOrGo = (keys, argument, parsed) =>
  parsed.commandName ? onLines(move)(keys, argument, parsed) : goToLine(keys.cm, parsed.lineEnd ?? parsed.line);

/** @type {Record<string, Command>} by their names. As in Vim's manual, you can leave out the letters in brackets. */
export const COMMANDS = {
  'w[rite] wa[ll] up[date]': write('save'),
  'wq wqa[ll]': write('finish'),
  'x[it] xa[ll] exi[t]': exit,
  'q[uit] qa[ll]': quit,
  'cq[uit]': ({ editor }) => editor.discard(1),
  'sus[pend] st[op]': ({ editor }) => editor.suspend(),
  'e[dit]': edit,
  'se[t] setl[ocal] setg[lobal]': (keys, argument) => keys.set(argument),
  'sy[ntax]': (keys, argument, parsed) => ['on', 'enable'].includes(argument) || refuse(keys, argument, parsed),
  '>': onLines(shift(1)),
  '<': onLines(shift(-1)),
  't co[py]': onLines(copy),
  'm[ove]': moveOrGo,
  'ret[ab]': onLines(retab, true),
  '! r[ead] sp[lit] vs[plit] tabnew tabe[dit] ter[minal] sh[ell] h[elp] colo[rscheme] so[urce] let au[tocmd] hi[ghlight] filet[ype]':
    refuse,
};
