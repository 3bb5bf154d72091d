// The commands that a learner entered in each step.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withCommand } from '../../../../static/js/lesson/entered.js';

const after = (lines) =>
  lines.reduce((entered, [text, isContinuation = false]) => withCommand(entered, '3', text, isContinuation), {});

test('a here-document is one command, and a repeated command is listed once', () => {
  const entered = after([['ls'], ['cat <<EOF'], ['  a', true], ['EOF', true], [' '], ['ls']]);
  assert.deepEqual(entered, { 3: ['cat <<EOF\n  a\nEOF', 'ls'] });
});

test('a step keeps its newest commands', () => {
  const commands = after(Array.from({ length: 40 }, (_, number) => [`echo ${number}`]))[3];
  assert.deepEqual([commands.length, commands.at(-1)], [15, 'echo 39']);
});
