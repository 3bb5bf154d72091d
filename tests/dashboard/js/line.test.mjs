import assert from 'node:assert/strict';
import test from 'node:test';
import { commands, completed, EMPTY, isOpen, press, readsEditor, spread } from '../../../static/js/terminal/line.js';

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

test('enter runs a line, and goes on in a text until its last line', () => {
  assert.equal(typed(['kubectl', '\r']).done, 'run');
  const open = typed(['kubectl apply -f - <<EOF', '\r', 'kind: Pod', '\r']);
  assert.equal(open.done, undefined);
  assert.ok(isOpen(open.text));
  assert.equal(press(press(open, 'EOF'), '\r').done, 'run');
});

test('ctrl-d leaves an empty line only', () => {
  assert.equal(typed(['\x04']).done, 'leave');
  assert.equal(typed(['a', '\x04']).done, undefined);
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
});

test('a text has a command a line, but for what one of them reads', () => {
  const apply = 'kubectl apply -f - <<EOF\nkind: Pod\nEOF';
  assert.deepEqual(commands(`kubectl get pods\n${apply}`), ['kubectl get pods', apply]);
});

test('enter continues a line that ends with a backslash', () => {
  for (const text of ['kubectl get \\', 'kubectl get \\ ', 'kubectl apply \\\n -f - <<EOF # a pod\n# it\'s']) assert.ok(isOpen(text), text);
  for (const text of ['kubectl get \\\n pods', 'kubectl get \\\\', 'kubectl get # \\', 'kubectl get # <<EOF']) assert.ok(!isOpen(text), text);
  assert.deepEqual(commands('$ kubectl exec a -- \\\nkubectl get\n$ kubectl get'), ['$ kubectl exec a -- \\\nkubectl get', '$ kubectl get']);
});

test('only -f - without <<EOF reads the editor', () => {
  for (const flag of ['-f -', '-f-', '-f=-', '-Rf -', '--filename -', '--filename="-"', '-f \\\n - --dry-run']) assert.ok(readsEditor(`kubectl apply ${flag}`), flag);
  for (const rest of ['get nodes', 'logs -f -l a=b', 'get # -f -', 'apply -f - <<EOF\nEOF']) assert.ok(!readsEditor(`kubectl ${rest}`), rest);
});
