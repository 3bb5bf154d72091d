import assert from 'node:assert/strict';
import test from 'node:test';
import { placeAt } from '../../../../static/js/editor/place.js';
import { completions, fieldsAt, told, values } from '../../../../static/js/editor/schema.js';

/** The place of the sign | in a text. */
const at = (text) => placeAt(text.replace('|', ''), text.indexOf('|'));

const HEAD = 'apiVersion: apps/v1\nkind: Deployment\n';
const PATHS = {
  'the top of a document': [`${HEAD}|`, [], ['kind', 'apiVersion']],
  'a field of a field': [`${HEAD}spec:\n  replicas: 2\n  |`, ['spec'], ['replicas']],
  'an item of a list': [`${HEAD}spec:\n  containers:\n    - name: a\n      |`, ['spec', 'containers'], ['name']],
  'an item whose dash stands right below its list': [`${HEAD}spec:\n  containers:\n  - name: a\n    im|`, ['spec', 'containers'], ['name']],
  'the first field of an item': [`${HEAD}spec:\n  containers:\n    - na|`, ['spec', 'containers'], []],
  'what a neighbour has inside does not count': [`${HEAD}spec:\n  selector:\n    matchLabels:\n      app: a\n  |\n  replicas: 1`, ['spec'], ['selector', 'replicas']],
  'another document is another world': [`kind: Pod\nspec:\n  a: 1\n---\n${HEAD}spec:\n  |`, ['spec'], []],
  'remarks and empty lines are nothing': [`${HEAD}spec:\n# here\n\n  |`, ['spec'], []],
};
for (const [claim, [text, path, siblings]] of Object.entries(PATHS)) {
  test(claim, () => {
    const place = at(text);
    assert.deepEqual(place.path, path);
    assert.deepEqual(place.siblings, siblings);
    assert.deepEqual([place.version, place.kind], ['apps/v1', 'Deployment']);
  });
}

test('behind the colon there is a value', () => {
  assert.equal(at('kind: De|').isValue, true);
  assert.equal(at('ki|nd: De').isValue, false);
});

const SCHEMA = {
  root: 'D',
  types: {
    D: { kind: { t: 'string', d: '' }, spec: { t: 'object', d: 'what is wanted', r: 'S' }, status: { t: 'object', d: '', r: 'S' } },
    S: { replicas: { t: 'integer', d: 'how many' }, policy: { t: 'string', d: '', e: ['Always', 'Never'] }, containers: { t: 'array', d: '', r: 'C', q: true }, paused: { t: 'boolean', d: '' } },
    C: { name: { t: 'string', d: '', q: true } },
  },
};

test('the schema is followed through objects and lists', () => {
  assert.deepEqual(Object.keys(fieldsAt(SCHEMA, ['spec', 'containers'])), ['name']);
  assert.equal(fieldsAt(SCHEMA, ['spec', 'replicas']), null);
});

test('required fields come first, those that are there not at all, and nobody writes a status', () => {
  const found = completions(SCHEMA, { path: ['spec'], siblings: ['replicas'] });
  assert.deepEqual(found.map(({ label }) => label), ['policy', 'containers', 'paused']);
  assert.ok(found[1].boost > found[0].boost);
  assert.deepEqual(completions(SCHEMA, { path: [], siblings: ['kind'] }).map(({ label }) => label), ['spec']);
});

test('values are those that the schema names', () => {
  assert.deepEqual(values(SCHEMA, { path: ['spec'], key: 'policy' }), ['Always', 'Never']);
  assert.deepEqual(values(SCHEMA, { path: ['spec'], key: 'paused' }), ['true', 'false']);
  assert.equal(told(SCHEMA, { path: [], key: 'spec' }).prose, 'what is wanted');
  assert.equal(told(SCHEMA, { path: [], key: 'speck' }), null);
});
