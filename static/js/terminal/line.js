// The line that is being typed: keys in, a new state out. Pure. A state is {text, at: the cursor, back: how far in the past, own: what
// was typed before going there}; `done` says what a key asks for beside that: 'run', 'complete', 'stop', 'clear', 'leave'.

export const EMPTY = { text: '', at: 0, back: 0, own: '' };
const HEREDOC = /<<-?\s*(['"]?)(\w+)\1\s*$/;

// Quoted and escaped text (group 1), a line continuation, or a comment. The server reads a command the same way (terminal/line.py).
const TOKEN = /('[^']*'|"(?:\\[\s\S]|[^"\\])*"|\\(?![ \t]*\n).)|\\[ \t]*\n|(?<!\S)#.*/g;
const STDIN = /\s(?:-[A-Za-z]*f|--filename)[=\s'"]*-(?![^\s'"])/;

/** The text without comments, with continued lines joined. It ends with a line feed unless its last line is continued. */
const joined = (text) => `${text}\n`.replace(TOKEN, '$1');
const firstCommand = (text) => joined(text).trimStart().split('\n')[0];

/** Whether Enter continues the command: after a backslash, and after <<EOF until the line EOF. */
export function isOpen(text) {
  const heredoc = HEREDOC.exec(firstCommand(text));
  return heredoc ? !text.split('\n').slice(1).includes(heredoc[2]) : !joined(text).endsWith('\n');
}

/** Whether the command reads the editor's text: it has `-f -` and no <<EOF. */
export const readsEditor = (text) => STDIN.test(joined(text)) && !HEREDOC.test(firstCommand(text));

/** The commands of a text that has one a line, but for what belongs to a <<EOF. */
export const commands = (text) => text.split(/(?<!\\)\n(?=(?:\$ )?kubectl )/);

const put = (state, text, at) => ({ ...state, text, at, done: undefined });
const insert = (state, text) => put(state, state.text.slice(0, state.at) + text + state.text.slice(state.at), state.at + text.length);
const cut = (state, from, to) => put(state, state.text.slice(0, from) + state.text.slice(to), from);
const move = (state, at) => put(state, state.text, Math.max(0, Math.min(state.text.length, at)));

/** One step into the past (+1) or back. `past` has the newest first. */
function recall(state, past, step) {
  const back = state.back + step;
  if (back < 0 || back > past.length) return put(state, state.text, state.at);
  const own = state.back ? state.own : state.text;
  const text = back ? past[back - 1] : own;
  return { text, at: text.length, back, own };
}

const KEYS = {
  '\x7f': (state) => (state.at ? cut(state, state.at - 1, state.at) : put(state, state.text, 0)),
  '\x1b[3~': (state) => cut(state, state.at, state.at + 1),
  '\x1b[D': (state) => move(state, state.at - 1),
  '\x1b[C': (state) => move(state, state.at + 1),
  '\x01': (state) => move(state, 0),
  '\x1b[H': (state) => move(state, 0),
  '\x05': (state) => move(state, state.text.length),
  '\x1b[F': (state) => move(state, state.text.length),
  '\x15': (state) => cut(state, 0, state.at),
  '\x0b': (state) => cut(state, state.at, state.text.length),
  '\x17': (state) => cut(state, state.text.slice(0, state.at).search(/\S*\s*$/), state.at),
  '\x1b[A': (state, past) => recall(state, past, 1),
  '\x1b[B': (state, past) => recall(state, past, -1),
  '\t': (state) => ({ ...state, done: 'complete' }),
  '\x03': (state) => ({ ...state, done: 'stop' }),
  '\x0c': (state) => ({ ...state, done: 'clear' }),
  '\x04': (state) => (state.text ? { ...state, done: undefined } : { ...state, done: 'leave' }),
  '\r': (state) => (isOpen(state.text) ? insert(move(state, state.text.length), '\n') : { ...state, done: 'run' }),
};

/** What a key, or something pasted, makes of the line. */
export function press(state, key, past = []) {
  if (KEYS[key]) return KEYS[key](state, past);
  const text = key.replace(/\r\n?/g, '\n').replace(/[\x00-\x09\x0b-\x1f\x7f]/g, ''); // eslint-disable-line no-control-regex
  if (key.startsWith('\x1b') || !text) return put(state, state.text, state.at);
  return insert(state, text);
}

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

/** Where the cursor and the end of `prompt + text` are on a screen of so many columns: [row, column] each. */
export function spread(prompt, text, at, columns) {
  const place = (end) => {
    const lines = text.slice(0, end).split('\n');
    const rows = lines.slice(0, -1).reduce((sum, line) => sum + Math.floor((prompt + line.length) / columns) + 1, 0);
    const last = prompt + lines.at(-1).length;
    return [rows + Math.floor(last / columns), last % columns];
  };
  return { cursor: place(at), end: place(text.length) };
}
