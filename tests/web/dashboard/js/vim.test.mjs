import assert from 'node:assert/strict';
import test from 'node:test';
import { keyOf } from '../../../../static/js/editor/typeahead.js';
import { copy, move, retab, shift } from '../../../../static/js/editor/vim-lines.js';
import { commandsFor, DEFAULTS, set, tabAt } from '../../../../static/js/editor/vim-options.js';

test(':set takes several options, and reports those that it cannot apply', () => {
  const { options, shown, unknown } = set(DEFAULTS, 'ts=4 nonu list! si spell sw=x ts=0 et? " comment');
  assert.deepEqual(options, { ...DEFAULTS, tabstop: 4, number: false, list: true });
  assert.deepEqual(shown, ['E474: Invalid argument: sw=x', 'E474: Invalid argument: ts=0', 'expandtab']);
  assert.deepEqual(unknown, ['spell']);
});

test('Tab fills up to the next stop', () => {
  assert.deepEqual(
    ['ts=4', 'ts=8 sts=2', 'noet'].map((text) => tabAt(set(DEFAULTS, text).options, 1)),
    ['   ', ' ', '\t'],
  );
});

test('~/.vimrc can have comments and settings for one type of file', () => {
  const lines = [
    '" mine',
    'syntax on',
    'filetype plugin indent on',
    '',
    ':set nu | set et',
    'autocmd FileType yaml setlocal sw=4',
  ];
  assert.deepEqual(commandsFor(lines, '/a.yml'), ['set nu', 'set et', 'setlocal sw=4']);
  assert.deepEqual(commandsFor(lines, '/a.sh'), ['set nu', 'set et']);
});

test('commands act on a range of lines', () => {
  const run = (command, argument) =>
    command({
      lines: ['a', ' b', '\tc', 'd'],
      first: 1,
      last: 2,
      cursor: 0,
      argument,
      options: DEFAULTS,
    })?.lines.join();
  assert.equal(run(shift(1), '>'), 'a,     b,      c,d');
  assert.equal(run(shift(-1), ''), 'a,b,c,d');
  assert.equal(run(retab, ''), 'a, b,  c,d');
  assert.equal(run(copy, '$'), 'a, b,\tc,d, b,\tc');
  assert.equal(run(move, '0'), ' b,\tc,a,d');
  assert.equal(run(move, '+3'), 'a,d, b,\tc');
  assert.deepEqual([run(move, '2'), run(copy, '9'), run(copy, '')], [undefined, undefined, undefined]);
});

test('what the terminal has queued becomes keys again', () => {
  assert.deepEqual(['G', '\x18', '\x1bu', 'pasted'].map(keyOf), [
    { key: 'G' },
    { key: 'x', ctrlKey: true },
    { key: 'u', altKey: true },
    null,
  ]);
});
