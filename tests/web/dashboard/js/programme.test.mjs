// What the stage says of a chaos programme.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nextAct } from '../../../../static/js/model/programme.js';

const programme = (more) => ({ programme: { title: 'Lesson', next: [[10, 'kill etcd-0'], [30, 'restart etcd-0']], is_blind: false, ...more } });

test('the next act is counted down', () => {
  assert.equal(nextAct(programme(), 7.5), 'kill etcd-0 in 3 s');
  assert.equal(nextAct(programme(), 12), 'restart etcd-0 in 18 s');
  assert.equal(nextAct(programme(), 40), 'Lesson: next action is due');
});

test('an unannounced experiment shows only its title', () => {
  assert.equal(nextAct(programme({ next: [] }), 7.5), 'Lesson');
});

test('a blind drill only asks, and nothing is said where nothing runs', () => {
  assert.equal(nextAct(programme({ is_blind: true, next: [] }), 7.5), 'Blind drill: find the fault');
  assert.equal(nextAct({ programme: null }, 7.5), '');
});
