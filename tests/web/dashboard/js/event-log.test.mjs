// The event log during an incident.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EVENT, FAULT, WRITE } from '../../../../static/js/events.gen.js';
import { addLine, chapters } from '../../../../static/js/lines.js';

test('warnings after a fault come after it, and their repeats are counted', () => {
  const warning = { k: EVENT, kind: 'Pod', name: 'web-0', say: 'Readiness probe failed', warn: true, root: 7 };
  const entries = [
    { k: WRITE, at: 0, root: 7, actor: 'ada', name: 'default/web', say: 'ada created StatefulSet web' },
    { k: FAULT, at: 30, target: 'node/worker-2', say: 'node/worker-2 was killed' },
    ...[40, 50, 60].map((at) => ({ ...warning, at, s: at })),
  ];
  const shown = chapters(entries.reduce(addLine, [])).map(({ kind, at, many }) => `${at} ${kind} ${many}`);
  assert.deepEqual(shown, ['60 event 3', '30 fault 1', '0 write 1']);
});
