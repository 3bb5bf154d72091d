// Where a proof stands in an object's YAML.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { lineOf } from '../../../../static/js/proof.js';

const POD = `apiVersion: v1
metadata:
  annotations:
    applied: '{"kind":"Pod"}

      '
  name: web
  labels:
    app: web
spec:
  containers:
  - image: nginx:1.27
    name: side
  - image: nginx:nope
    name: app
    ports:
    - containerPort: 80
  nodeSelector:
    disk: ssd
status:
  conditions:
  - type: Initialized
    status: 'True'
  - status: 'False'
    type: Ready
  phase: Pending`;

const at = (path) => POD.split('\n')[lineOf(POD, path)]?.trim();

test('a field is found by its path, and not by a namesake', () => {
  assert.equal(at('spec.nodeSelector'), 'nodeSelector:');
  assert.equal(at('status.phase'), 'phase: Pending');
  assert.equal(at('metadata.name'), 'name: web');
});

test('an entry of a list goes by its name or type', () => {
  assert.equal(at('spec.containers[app].image'), '- image: nginx:nope');
  assert.equal(at('spec.containers[side].image'), '- image: nginx:1.27');
  assert.equal(at('status.conditions[Ready]'), "- status: 'False'");
});

test('what is not there is not found', () => {
  for (const path of ['spec.volumes', 'spec.containers[other].image', 'its decision', 'metadata.phase']) assert.equal(lineOf(POD, path), -1);
});
