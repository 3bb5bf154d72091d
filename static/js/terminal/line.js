// The line editor: takes a state and a key, and returns the next state. Pure.
// A state is {text, at: the cursor, back: the position in the history, own: what was typed before going there}. It can also have
// `killed` for Ctrl-Y, `undo` with the state before the last change, `search` during Ctrl-R, and `last` with the kind of the last key.
// `done` names what else a key asks for: 'run', 'complete', 'suspend', 'clear' or 'eof'.
import { cellsOf } from './width.js';

export const EMPTY = { text: '', at: 0, back: 0, own: '' };
export const CONTINUATION_WIDTH = 2; // of `> `, which starts each further line of a pasted text

const ARGUMENT = /(?:\\.|'[^']*'|"[^"]*"|\S)+/g;
const CONTROL = /[\x00-\x08\x0b-\x1f\x7f-\x9f]/g; // eslint-disable-line no-control-regex

const put = (state, text, at) => ({ ...state, text, at, done: undefined, last: undefined });
const move = (state, at) => put(state, state.text, at);
const finish = (done) => (state) => ({ ...move(state, state.at), done });

/** Replace a part of the line. Keys of the same kind in a row are undone together. */
function replace(state, from, to, text, last) {
  const undo = last && last === state.last ? state.undo : state;
  return { ...put(state, state.text.slice(0, from) + text + state.text.slice(to), from + text.length), undo, last };
}

const insert = (state, text, last) => replace(state, state.at, state.at, text, last);

// Positions, seen from the cursor
const right = ({ text, at }) => at + /^.?\p{M}*/su.exec(text.slice(at))[0].length;
const backOver = (pattern) => ({ text, at }) => [...text.slice(0, at).matchAll(pattern)].at(-1)?.index ?? 0;
const left = backOver(/.\p{M}*/gsu);
const wordStart = backOver(/[\p{L}\p{N}]+/gu);
const argumentStart = backOver(/\S+/g);
const wordEnd = ({ text, at }) => at + /^[^\p{L}\p{N}]*[\p{L}\p{N}]*/u.exec(text.slice(at))[0].length;
const lineStart = () => 0;
const lineEnd = ({ text }) => text.length;

const moveTo = (position) => (state) => move(state, position(state));
const deleteRight = (state) => replace(state, state.at, right(state), '');

/** Delete up to a position, and keep the text for Ctrl-Y. Deletions in a row add up. */
const killTo = (position) => (state) => {
  const [from, to] = [state.at, position(state)].sort((one, other) => one - other);
  if (from === to) return state;
  const [earlier, text] = [state.last === 'kill' ? state.killed : '', state.text.slice(from, to)];
  return { ...replace(state, from, to, '', 'kill'), killed: from < state.at ? text + earlier : earlier + text };
};

const changeWord = (change) => (state) => replace(state, state.at, wordEnd(state), change(state.text.slice(state.at, wordEnd(state))));

function transpose(state) {
  const { text } = state;
  const at = state.at === text.length ? left(state) : state.at;
  const [from, to] = [left({ text, at }), right({ text, at })];
  return at ? replace(state, from, to, text.slice(at, to) + text.slice(from, at)) : state;
}

/** Go to a position in the history. `past` has the newest first. */
function recall(state, past, back) {
  if (back < 0 || back > past.length) return move(state, state.at);
  const own = state.back ? state.own : state.text;
  const text = back ? past[back - 1] : own;
  return { ...put(state, text, text.length), back, own, undo: undefined };
}

/** Insert the last argument of the previous command. Each repetition goes back one more command. */
function lastArgument(state, past) {
  const { age, from } = state.last === 'argument' ? state.argument : { age: 0, from: state.at };
  if (age >= past.length) return state;
  return { ...replace(state, from, state.at, past[age].match(ARGUMENT)?.at(-1) ?? '', 'argument'), argument: { age: age + 1, from } };
}

/** Show the newest command from the index `first` on that contains `query`. */
function search(state, past, query, first, skipped) {
  const index = past.findIndex((command, each) => each >= first && command !== skipped && command.includes(query));
  const found = query && index >= 0 ? move(recall(state, past, index + 1), past[index].lastIndexOf(query)) : state;
  return { ...found, search: { ...state.search, query, hasFailed: Boolean(query) && index < 0 } };
}

/** During Ctrl-R, any key without a meaning for the search ends it, and then acts on the command that was found. */
function pressInSearch(state, key, past) {
  const { query, before } = state.search;
  if (key === '\x12') return search(state, past, query, state.back, state.text);
  if (key === '\x7f') return search(state, past, query.replace(/.$/su, ''), before.back);
  if (key === '\x07') return before;
  if (key >= ' ') return search(state, past, query + key.replace(/\p{Cc}/gu, ''), state.back - 1);
  return press({ ...state, search: undefined }, key, past);
}

const KEYS = new Map([
  [['\x02', '\x1b[D'], moveTo(left)], // Ctrl-B
  [['\x06', '\x1b[C'], moveTo(right)], // Ctrl-F
  [['\x1bb', '\x1b[1;5D', '\x1b[1;3D'], moveTo(wordStart)],
  [['\x1bf', '\x1b[1;5C', '\x1b[1;3C'], moveTo(wordEnd)],
  [['\x01', '\x1b[H'], moveTo(lineStart)], // Ctrl-A
  [['\x05', '\x1b[F'], moveTo(lineEnd)], // Ctrl-E
  [['\x7f', '\b'], (state) => replace(state, left(state), state.at, '')],
  [['\x1b[3~'], deleteRight],
  [['\x15'], killTo(lineStart)], // Ctrl-U
  [['\x0b'], killTo(lineEnd)], // Ctrl-K
  [['\x17'], killTo(argumentStart)], // Ctrl-W
  [['\x1b\x7f'], killTo(wordStart)], // Alt-Backspace
  [['\x1bd', '\x1b[3;5~'], killTo(wordEnd)],
  [['\x19'], (state) => insert(state, state.killed ?? '')], // Ctrl-Y
  [['\x14'], transpose], // Ctrl-T
  [['\x1bu'], changeWord((word) => word.toUpperCase())],
  [['\x1bl'], changeWord((word) => word.toLowerCase())],
  [['\x1f'], (state) => (state.undo ? { ...move(state.undo, state.undo.at), killed: state.killed } : state)], // Ctrl-_
  [['\x10', '\x1b[A'], (state, past) => recall(state, past, state.back + 1)], // Ctrl-P
  [['\x0e', '\x1b[B'], (state, past) => recall(state, past, state.back - 1)], // Ctrl-N
  [['\x1b.', '\x1b_'], lastArgument],
  [['\x12'], (state) => ({ ...state, search: { query: '', before: state } })], // Ctrl-R
  [['\t'], finish('complete')],
  [['\x1a'], finish('suspend')],
  [['\x0c'], finish('clear')],
  [['\x04'], (state) => (state.text ? deleteRight : finish('eof'))(state)],
  [['\r', '\n'], finish('run')],
].flatMap(([keys, action]) => keys.map((key) => [key, action])));

/** What a key, or something pasted, makes of the line. */
export function press(state, key, past = []) {
  if (state.search) return pressInSearch(state, key, past);
  if (KEYS.has(key)) return KEYS.get(key)(state, past);
  const text = key.replace(/\r\n?/g, '\n').replace(CONTROL, '');
  if (key.startsWith('\x1b') || !text) return move(state, state.at);
  return insert(state, text, 'text');
}

/** The prompt to show for a line. Ctrl-R has its own. */
export const promptOf = ({ search: found }, prompt) => (found ? `(${found.hasFailed ? 'failed ' : ''}reverse-i-search)\`${found.query}': ` : prompt);

/** What all words begin with. */
const common = (words) => words.reduce((one, other) => {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length += 1;
  return one.slice(0, length);
});

/** The line with as much of a word as is certain; of `start` letters that are typed. `left`: the words it may still be. */
export function completed(state, start, words) {
  if (!words.length) return { state: put(state, state.text, state.at), left: [] };
  const certain = common(words);
  const isWhole = words.length === 1 && !certain.endsWith('/');
  const next = insert(state, certain.slice(start) + (isWhole ? ' ' : ''));
  return { state: next, left: words.length > 1 && certain.length === start ? words : [] };
}

/** The history after a line was entered. A continuation line belongs to the newest command. */
export function remembered(past, text, isContinuation) {
  if (isContinuation && past.length) return [`${past[0]}\n${text}`, ...past.slice(1)];
  return text.trim() && text !== past[0] ? [text, ...past] : past;
}

/** The [row, column] of the cursor and of the end of a text, after a prompt of `prompt` columns. */
export function spread(prompt, text, at, columns) {
  const place = (end) => {
    const widths = text.slice(0, end).split('\n').map((line, row) => cellsOf(line, columns, row ? CONTINUATION_WIDTH : prompt));
    const last = widths.pop();
    const rows = widths.reduce((sum, width) => sum + Math.max(Math.ceil(width / columns), 1), 0);
    return [rows + Math.floor(last / columns), last % columns];
  };
  return { cursor: place(at), end: place(text.length) };
}

/** The words in as many columns as fit, as a shell lists completions. */
export function inColumns(words, columns) {
  const width = Math.max(...words.map((word) => word.length)) + 2;
  const count = Math.max(Math.floor(columns / width), 1);
  return words.map((word, index) => ((index + 1) % count && index + 1 < words.length ? word.padEnd(width) : `${word}\n`)).join('');
}
