// The fragment of a link becomes a request, or an error that keeps what can be read.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import { LinkError, parseFragment, utf8Text, withCheck } from '../../../../static/js/links/fragment.js';

const packed = (text) => deflateSync(text).toString('base64url');
const hashes = (count) => Array.from({ length: count }, (_, n) => createHash('md5').update(`${n}`).digest('hex'));
const TEXT = `workers: 2\nscript: |\n  > kill node/worker-1 # schön\n${hashes(60).join('\n')}`;

async function errorOf(fragment) {
  const error = await parseFragment(fragment).catch((thrown) => thrown);
  assert.ok(error instanceof LinkError, fragment);
  return error;
}

for (const [fragment, form] of [
  ['lab=basics-pods', { kind: 'lab', name: 'basics-pods' }],
  ['#lab=basics-pods==', { kind: 'lab', name: 'basics-pods' }],
  ['drill=dns&seed=8494&view=text', { kind: 'drill', name: 'dns', seed: '8494', view: 'text' }],
  ['demo=node&scene=3&source=mail', { kind: 'demo', name: 'node', scene: '3' }],
  ['start=shop', { kind: 'start', name: 'shop' }],
]) {
  test(`${fragment} opens without a question`, async () => {
    assert.deepEqual(await parseFragment(fragment), { kind: form.kind, name: form.name, path: '/link/exercise', form });
  });
}

test('a path opens a page', async () => {
  assert.deepEqual(await parseFragment(''), { kind: 'page', path: '/' });
  assert.deepEqual(await parseFragment('/labs/?q=a#b'), { kind: 'page', path: '/labs/?q=a#b' });
});

test('manifests and clusters have a text to agree to', async () => {
  const form = { text: TEXT };
  const manifests = await parseFragment(`manifests=${Buffer.from(TEXT).toString('base64url')}==`);
  assert.deepEqual(manifests, { kind: 'manifests', path: '/link/manifests', form, text: TEXT });
  const cluster = await parseFragment(`cluster=1.${packed(TEXT)}`);
  assert.deepEqual(cluster, { kind: 'cluster', path: '/link/cluster', form, text: TEXT });
});

for (const fragment of ['&', 'x', 'lab=', 'lab=a/b', 'drill=a&seed=-1', '/../x', 'cluster=abc', 'manifests=_w']) {
  test(`${fragment} is malformed`, async () => assert.match((await errorOf(fragment)).message, /malformed/));
}

test('a path cannot lead from a figure to the server with the saved work', async () => {
  for (const path of ['/../app/labs/', '/%2e%2e/app/', '/x/..\\../app/', '/../../app/']) await errorOf(path);
});

test('a truncated link keeps the start of its text', async () => {
  for (const missing of [1, 2, 3, 4, 200]) {
    const error = await errorOf(`cluster=1.${packed(TEXT).slice(0, -missing)}`);
    assert.match(error.message, /incomplete/);
    assert.ok(error.text.length > 100 && TEXT.startsWith(error.text));
  }
});

test('a link with one altered character never opens another text', async () => {
  const data = packed('workers: 2\nscript: |\n  > kill node/worker-1\n');
  for (let index = 0; index < data.length - 1; index += 1) {
    const other = data[index] === 'A' ? 'B' : 'A';
    await errorOf(`cluster=1.${data.slice(0, index)}${other}${data.slice(index + 1)}`);
  }
});

test('a link with a name is refused if it is cut or altered anywhere', async () => {
  const numbered = ['drill=service-unreachable&seed=8494', 'demo=node-autoscaling&scene=14'];
  for (const fragment of [...numbered, 'lab=my-lab-2', 'start=node-pool', 'drill=dns', 'demo=node-autoscaling']) {
    const link = withCheck(fragment);
    assert.deepEqual(await parseFragment(`${link}&view=text`), await parseFragment(`${fragment}&view=text`));
    for (let length = 1; length < link.length; length += 1) await errorOf(link.slice(0, length));
    for (let index = 0; index < link.length; index += 1) {
      const other = link[index] === '5' ? '6' : '5';
      await errorOf(`${link.slice(0, index)}${other}${link.slice(index + 1)}`);
    }
  }
});

test('the address bar gets the check that the server writes', () => {
  const variant = 'drill=service-unreachable&seed=8494&view=text';
  assert.equal(withCheck(variant), `check=1c7&${variant}`);
  assert.equal(withCheck('lab=basics-pods&view=text'), 'check=76e2&lab=basics-pods&view=text');
  assert.equal(withCheck('cluster=1.abc'), 'cluster=1.abc');
});

test('a newer link keeps its text', async () => {
  const error = await errorOf(`cluster=2.${packed(TEXT)}`);
  assert.match(error.message, /newer version/);
  assert.equal(error.text, TEXT);
});

test('an oversized link keeps the start of its text', async () => {
  for (const text of ['a'.repeat(20_000_000), hashes(2000).join('\n')]) {
    const error = await errorOf(`cluster=1.${packed(text)}`);
    assert.match(error.message, /too large/);
    assert.ok(error.text.length > 1000 && error.text.length <= 256 * 1024 && text.startsWith(error.text));
  }
});

test('only UTF-8 is text', () => {
  assert.equal(utf8Text(Buffer.from('\ufefftea: Grüner Tee')), 'tea: Grüner Tee');
  assert.equal(utf8Text(Buffer.from('tea: Grüner Tee', 'latin1')), null);
  assert.equal(utf8Text(Buffer.from('\ufeffworkers: 2', 'utf16le')), null);
  assert.equal(utf8Text(Buffer.from('workers: 2', 'utf16le')), null);
});
