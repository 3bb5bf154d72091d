import assert from 'node:assert/strict';
import test from 'node:test';
import { completed, EMPTY, inColumns, press, promptOf, remembered, spread } from '../../../../static/js/terminal/line.js';

const typed = (keys, past) => keys.reduce((state, key) => press(state, key, past), EMPTY);
const [LEFT, UP, DOWN] = ['\x1b[D', '\x1b[A', '\x1b[B'];

const LINES = {
  'letters stand where the cursor is': [['a', 'c', LEFT, 'b'], 'abc', 2],
  'backspace takes the letter before the cursor': [['abc', LEFT, '\x7f'], 'ac', 1],
  'delete takes the one under it': [['abc', LEFT, '\x1b[3~'], 'ab', 2],
  'ctrl-u takes all before it': [['abc', LEFT, '\x15'], 'c', 0],
  'ctrl-k takes all behind it': [['abc', '\x01', '\x0b'], '', 0],
  'ctrl-w takes a word': [['get pods web', '\x17'], 'get pods ', 9],
  'the cursor stays in the line': [[LEFT, 'a', '\x1b[C', 'b'], 'ab', 2],
  'what a terminal would obey is not typed': [['a\x1b', '\x07b'], 'ab', 2],
  'an unknown key does nothing': [['a', '\x1b[15~'], 'a', 1],
  'ctrl-left and ctrl-right move by words': [['get pods web', '\x1b[1;5D', '\x1b[1;5D', '\x1b[1;5C'], 'get pods web', 8],
  'a pasted word is never a key': [['constructor'], 'constructor', 11],
  'ctrl-y brings back deletions in a row': [['a b c', '\x17', '\x17', '\x01', '\x19'], 'b ca ', 3],
  'alt-backspace stops at a slash': [['ls /etc/hosts', '\x1b\x7f'], 'ls /etc/', 8],
  'alt-d deletes the next word': [['get pods', '\x01', '\x1bd'], ' pods', 0],
  'ctrl-t swaps two letters': [['sl', '\x14'], 'ls', 2],
  'ctrl-_ undoes a change': [['a', 'b', '\x15', '\x1f'], 'ab', 2],
  'an emoji is one character': [['a😀😀', LEFT, LEFT, '\x1b[3~'], 'a😀', 1],
  'what is pasted may have lines': [['a\r\nb'], 'a\nb', 3],
};
for (const [claim, [keys, text, at]] of Object.entries(LINES)) {
  test(claim, () => {
    const state = typed(keys);
    assert.deepEqual([state.text, state.at], [text, at]);
  });
}

test('the past comes back, and then what was typed', () => {
  const past = ['newest', 'oldest'];
  assert.equal(typed(['own', UP], past).text, 'newest');
  assert.equal(typed(['own', UP, UP, UP], past).text, 'oldest');
  assert.equal(typed(['own', UP, UP, DOWN, DOWN], past).text, 'own');
});

test('enter runs a line, and ctrl-d ends the input only in an empty one', () => {
  assert.equal(typed(['kubectl apply -f - <<EOF', '\r']).done, 'run');
  assert.equal(typed(['\x04']).done, 'eof');
  assert.deepEqual([typed(['a', '\x04']).done, typed(['ab', LEFT, '\x04']).text], [undefined, 'a']);
});

test('the history holds a continued command as one, and no blank or repeated line', () => {
  assert.deepEqual(remembered(['cat <<EOF', 'ls'], '', true), ['cat <<EOF\n', 'ls']);
  assert.deepEqual(['ls', ' ', 'pwd'].map((text) => remembered(['ls'], text, false)), [['ls'], ['ls'], ['pwd', 'ls']]);
});

test('tab adds what is certain, and lists the rest', () => {
  const state = typed(['get po']);
  assert.equal(completed(state, 2, ['pods']).state.text, 'get pods ');
  assert.equal(completed(state, 2, ['pod/a', 'pod/b']).state.text, 'get pod/');
  assert.deepEqual(completed(typed(['pod']), 3, ['pods', 'podtemplates']).left, ['pods', 'podtemplates']);
  assert.equal(completed(state, 2, []).state.text, 'get po');
});

test('a long line wraps, and the cursor is found in it', () => {
  assert.deepEqual(spread(2, 'abcdefghij', 3, 5), { cursor: [1, 0], end: [2, 2] });
  assert.deepEqual(spread(2, 'ab\ncd', 5, 80), { cursor: [1, 4], end: [1, 4] });
  assert.deepEqual(spread(3, 'ab\nc', 4, 5), { cursor: [1, 3], end: [1, 3] });
});

test('completions are listed in columns', () => {
  assert.equal(inColumns(['a', 'bb', 'c'], 9), 'a   bb\nc\n');
});

test('ctrl-r finds earlier commands, and another key acts on the one it shows', () => {
  const past = ['get pods', 'ls', 'get pods', 'get nodes'];
  const found = typed(['own', '\x12', 'g', 'e', '\x12'], past);
  assert.deepEqual([promptOf(found, '$ '), found.text], ["(reverse-i-search)`ge': ", 'get nodes']);
  assert.match(promptOf(press(found, 'x', past), '$ '), /failed/);
  assert.equal(press(found, '\x07', past).text, 'own');
  assert.equal(press(found, '\r', past).done, 'run');
  assert.equal(typed(['\x12', 'ls', '\x05', ' -l'], past).text, 'ls -l');
});

test('alt-. inserts the last argument of each earlier command in turn', () => {
  const past = ['vi a.yaml', 'echo "b c"'];
  assert.equal(typed(['cat ', '\x1b.'], past).text, 'cat a.yaml');
  assert.equal(typed(['cat ', '\x1b.', '\x1b.', '\x1b.'], past).text, 'cat "b c"');
});

test('a wide character takes two columns of one row, and an accent none', () => {
  assert.deepEqual(spread(2, '漢字e\u0301', 1, 5), { cursor: [0, 4], end: [1, 3] });
});
