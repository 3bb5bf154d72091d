// Typing and pasting YAML in a lab's editor, and a draft of `kubectl edit` after a reload.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { indentAfter, pasted } from '../../../../static/js/editor/indentation.js';
import { refreshed } from '../../../../static/js/editor/reopening.js';

test('Enter continues at the same field, or inside a new block', () => {
  const lines = { '  a: b': 2, '  a:': 4, '  - a: b': 4, '  - a:': 6, '  - a': 2, 'a: |': 2, '   ': 3, '': 0 };
  for (const [line, indent] of Object.entries(lines)) assert.equal(indentAfter(line).length, indent, line);
});

test('pasted fields keep their shape, and other text is pasted as it is', () => {
  const cases = [
    ['  x: y', '    a:\n      b: c', '', '  x: y\n    a:\n      b: c'],
    ['  x: y', 'a:\n  b: c', '', '  x: y\n  a:\n    b: c'],
    ['    ', '  a: b', '', '  a: b'],
    ['  ', '- a: b\n  c: d', '', '  - a: b\n    c: d'],
    ['  ', '  a: b', 'x: y', '  a: b\n  x: y'],
    ['  - ', 'a: b\nc: d', '', '  - a: b\n    c: d'],
    ['  ', 'apiVersion: v1\nkind: Pod\n', '', 'apiVersion: v1\nkind: Pod\n'],
    ['  image: ', 'nginx:1.27', '', undefined],
    ['    ', 'a: b\n    c: d\ne: f', '', undefined],
    ['    x: y', 'a:\n    b: c', '', '    x: y\n    a:\n      b: c'],
  ];
  for (const [before, text, after, result] of cases) assert.equal(pasted(before, text, after)?.join(''), result);
});

test('a draft takes the current version and status, and keeps its changes', () => {
  const object = (version, replicas) =>
    `metadata:\n  resourceVersion: "${version}"\nspec:\n  replicas: ${replicas}\nstatus:\n  ready: ${version}\n`;
  assert.equal(refreshed(`# an error\n${object(1, 5)}`, object(2, 3)), object(2, 5));
});
