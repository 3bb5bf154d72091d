import assert from 'node:assert/strict';
import { test } from 'node:test';
import { python } from '../../../../static/js/editor/python.js';

/** As much of CodeMirror's stream as is asked for. */
class Stream {
  constructor(line) { Object.assign(this, { line, at: 0 }); }
  sol() { return this.at === 0; }
  indentation() { return this.line.search(/\S|$/); }
  peek() { return this.line[this.at]; }
  next() { this.at += 1; }
  eatSpace() {
    const from = this.at;
    while (this.peek() === ' ') this.at += 1;
    return this.at > from;
  }
  match(pattern, consume = true) {
    const found = this.line.slice(this.at).match(pattern);
    if (found && consume) this.at += found[0].length;
    return found;
  }
}

function read(line, state = python.startState()) {
  const stream = new Stream(line);
  const pieces = [];
  while (stream.at < line.length) {
    const from = stream.at;
    const kind = python.token(stream, state);
    assert.ok(stream.at > from, 'each step goes on');
    if (kind) pieces.push([line.slice(from, stream.at), kind]);
  }
  return { pieces, state };
}

test('words, texts, numbers and remarks are told apart', () => {
  assert.deepEqual(read('if notes not in f"{a}-\\"b": x1 = 12 # for').pieces, [
    ['if', 'keyword'], ['not', 'keyword'], ['in', 'keyword'], ['f"{a}-\\"b"', 'string'], ['12', 'number'], ['# for', 'comment'],
  ]);
});

test('what does not exist there is not coloured', () => {
  assert.deepEqual(read('import os').pieces, []);
});

test('a line after a colon stands further in', () => {
  const indent = (line) => python.indent(read(line).state, '', { unit: 4 });
  assert.deepEqual(['    if a:', '    if a:  # so', '    a = {1: 2}', 'return'].map(indent), [8, 8, 4, 0]);
});
