import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isCommand, signOf } from '../../../../static/js/keys.js';

test('brackets and the accent of a German keyboard are keys of the page', () => {
  assert.deepEqual([{ key: '[', altKey: true }, { key: ']', altKey: true, ctrlKey: true }].map(isCommand), [false, false]);
  assert.equal(signOf({ key: 'Dead', code: 'Equal' }), '`');
});

test("what is pressed with Ctrl, Alt or Meta is the browser's", () => {
  assert.ok([{ key: 'a', ctrlKey: true }, { key: '1', altKey: true }, { key: '[', metaKey: true }, { key: '[', ctrlKey: true }].every(isCommand));
});
