// What a lab does not let one look into yet.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { foggy } from '../../../../static/js/fog.js';

test('what lies under fog is found by its panel, and says why as long as there is room', () => {
  const rows = [['scheduler', 'why'], ['controller-manager', 'why'], ['kubelet/worker-1', 'why'], ['apiserver', undefined]];
  const components = new Map(rows.map(([name, fog]) => [name, { name, fog }]));
  const found = foggy({ members: [], components });
  assert.deepEqual(found.map(([subject]) => subject), ['scheduler/', 'controllers/', 'component/kubelet/worker-1']);
  assert.deepEqual(found[2][1], ['kubelet: why', 'kubelet: state hidden', 'kubelet: hidden', 'kubelet', '?']);
});
