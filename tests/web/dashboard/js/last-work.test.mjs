// The open controller manager and API server show the last stored writes until the journal has newer work.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawApiserver, drawControllers } from '../../../../static/js/draw/control.js';
import { RECONCILE } from '../../../../static/js/events.gen.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { fromSnapshot, reduce } from '../../../../static/js/model/state.js';
import { drawn } from './drawn.mjs';
import { look } from './looking.mjs';
import { snapshot } from './pictures.mjs';

const base = snapshot();
const write = (text, age, revision, account = '') => ({ text, at: base.now - age, revision, account });
const firstVisit = fromSnapshot(
  {
    ...base,
    journal: [],
    last_writes: {
      replicaset: write('created Pod web-1', 40, 8),
      deployment: write('updated the status of Deployment web', 40, 9),
      node: write('changed Node worker-1', 5, 12, 'node-controller'),
      apiserver: write('node-controller: changed Node worker-1', 5, 12),
    },
  },
  0,
);
const view = { ...WHOLE, level: 'components', open: ['apiserver', 'controllers'] };

function wordsOf(draw, state) {
  return drawn((pen) => draw(pen, state, layout(state, 1300, 700, view), { time: base.now, hops: 0 })).words;
}

const linesOf = (state) =>
  wordsOf(drawControllers, state)
    .filter(({ says }) => !says)
    .map(({ text }) => text);

test('the newest write of a single controller comes first, with its age', () => {
  assert.deepEqual(
    linesOf(firstVisit)
      .filter((text) => !text.startsWith('+'))
      .slice(0, 3),
    ['deployment', 'updated the status of Deployment web', '40 s ago'],
  );
  const replicaSet = wordsOf(drawControllers, firstVisit).find(({ subject }) => subject === 'controller/replicaset');
  assert.equal(replicaSet.says, 'replicaset controller, created Pod web-1 · 40 s ago');
});

test('a later reconcile replaces the stored write, and an earlier one does not', () => {
  const after = (age) => {
    const entry = {
      k: RECONCILE,
      s: 1,
      at: base.now - age,
      target: 'controller-manager',
      loop: 'deployment',
      key: 'default/web',
      note: 'scaled up',
    };
    return linesOf(reduce(firstVisit, { journal: [entry] }));
  };
  assert.ok(after(1).includes('default/web: scaled up'));
  assert.ok(after(100).includes('updated the status of Deployment web'));
});

test('the API server shows its last write', () => {
  assert.ok(wordsOf(drawApiserver, firstVisit).some(({ text }) => text === 'node-controller: changed Node worker-1'));
});

test('the lines cover nothing at any width', () => {
  for (const width of [390, 760, 1010, 1900]) assert.deepEqual(look(firstVisit, [width, 430], view), [], String(width));
});

test('an action that does not fit gives way to its object', () => {
  const subject = 'Deployment payment-gateway';
  const deployment = { ...write(`updated the status of ${subject} `.repeat(4), 1, 20), subject };
  assert.equal(linesOf({ ...firstVisit, lastWrites: { deployment } })[1], subject);
});
