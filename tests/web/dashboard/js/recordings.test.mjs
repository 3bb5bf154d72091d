// Real clusters, recorded by tests/web/dashboard/test_telling.py --rewrite: what must hold of all that moves holds of each.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { leavesControlPlane } from '../../../../static/js/places.js';
import { CLAIMS, broken, play, truth } from './playing.mjs';

const folder = new URL('recordings/', import.meta.url);

for (const file of readdirSync(folder)) {
  const name = file.replace('.json', '');
  const recording = JSON.parse(readFileSync(new URL(file, folder), 'utf8'));
  const played = play(recording);
  const failed = new Map(broken(recording, played));
  for (const claim of Object.keys(CLAIMS)) test(`${name}: ${claim}`, () => assert.deepEqual(failed.get(claim) ?? [], []));

  test(`${name}: it ends in the true picture`, () => {
    const [seen, true_] = [played.states.at(-1), truth(recording)];
    for (const part of ['members', 'leader', 'quorum', 'verdict', 'components', 'faults', 'tables', 'revision', 'decision', 'paused']) assert.deepEqual(seen[part], true_[part], part);
  });

  test(`${name}: something moves, and it is never far behind`, () => {
    assert.ok(played.dots.length > 5);
    assert.ok(played.behind < 9000, `${played.behind} ms`);
  });
}

test('Overview does not wait for the messages that it leaves out, and keeps the order of the others', () => {
  const recording = JSON.parse(readFileSync(new URL('rollout.json', folder), 'utf8'));
  const [all, overview] = [play(recording), play(recording, leavesControlPlane)];
  assert.ok(overview.behind < all.behind, `${overview.behind} ms, and ${all.behind} ms with all messages`);
  const entries = ({ dots }) => dots.filter(leavesControlPlane).flatMap(({ kind, to, of }) => of.map((s) => `${kind} ${to} ${s}`)).sort();
  assert.deepEqual(entries(overview), entries(all));
  assert.deepEqual(broken(recording, overview), []);
  assert.deepEqual(overview.states.at(-1).tables, truth(recording).tables);
});
