import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dropped, isClusterFile, needed } from '../../../../static/js/uploads/files.js';

const POD = 'kind: Pod\nmetadata:';
const LIMITS = { files: 4, bytes: 100 };
const upload = (path, text = '') => ({ path, file: new File([text], path.split('/').at(-1)) });
const paths = (uploads) => uploads.map(({ path }) => path);

test('a folder gives its manifests, and the files that a kustomization names', async () => {
  const kept = [upload('app/kustomization.yaml', 'envs: [.env]'), upload('app/.env'), upload('app/base/web.yml', POD)];
  const skipped = ['app/main.go', 'app/.github/ci.yaml', 'app/node_modules/a/package.json'].map((path) => upload(path));
  assert.deepEqual(paths(await needed([...skipped, ...kept], LIMITS)), paths(kept));
});

test('a hidden folder counts if its name stands for manifests', async () => {
  const kept = ['.k8s', '.kubernetes', '.helm', '.deploy'].map((name) => upload(`app/${name}/web.yaml`, POD));
  const skipped = ['app/.k8s-old/web.yaml', 'app/.git/.k8s/web.yaml'].map((path) => upload(path, POD));
  assert.deepEqual(paths(await needed([...skipped, ...kept], LIMITS)), paths(kept));
});

test('the other files of a repository count against no limit', async () => {
  const large = 'x'.repeat(200);
  const others = ['logo.png', 'package-lock.json', ...[...'abcdef'].map((name) => `data/${name}.json`)];
  const sent = await needed([...others.map((path) => upload(path, large)), upload('k8s/web.yaml', POD)], LIMITS);
  assert.deepEqual(paths(sent), ['k8s/web.yaml', 'package-lock.json', 'data/a.json', 'data/b.json']);
  assert.deepEqual(
    sent.map(({ file }) => file.size),
    [POD.length, 0, 0, 0],
  );
});

test('a chart gives its templates, and the files that they read', async () => {
  const kept = [
    upload('shop/Chart.yaml', 'name: shop'),
    upload('shop/templates/_helpers.tpl', '.Files.Glob "conf/*"'),
    upload('shop/conf/nginx.conf'),
  ];
  assert.deepEqual(paths(await needed([...kept, upload('shop/src/main.go')], LIMITS)), paths(kept));
});

test('a single file goes as it is, and a cluster file is known also inside a zip', async () => {
  assert.deepEqual(paths(await needed([upload('chosen.txt')], LIMITS)), ['chosen.txt']);
  const files = [new File([], 'a.cvz'), new File(['PK a.cvz'], 'a.zip'), new File(['PK a.yaml'], 'a.zip')];
  assert.deepEqual(await Promise.all(files.map(isClusterFile)), [true, true, false]);
});

test('too much or nothing is refused before the upload', async () => {
  await assert.rejects(needed([upload('a.yaml', 'x'.repeat(101))], LIMITS), /at most 4 files/);
  await assert.rejects(
    needed(
      [...'abcde'].map((name) => upload(`${name}.yaml`, POD)),
      LIMITS,
    ),
    /at most 4 files/,
  );
  await assert.rejects(needed([upload('app/main.go')], LIMITS), /no manifests/);
});

test('a dropped folder is read in batches', async () => {
  const file = (fullPath) => ({ fullPath, isFile: true, file: (resolve) => resolve(new File([], fullPath)) });
  const folder = (fullPath, ...entries) => ({
    fullPath,
    isDirectory: true,
    createReader: () => ({ readEntries: (resolve) => resolve(entries.splice(0, 1)) }),
  });
  const root = folder(
    '/app',
    file('/app/a'),
    folder('/app/.git', file('/app/.git/b')),
    folder('/app/base', file('/app/base/c')),
  );
  assert.deepEqual(paths(await dropped({ items: [{ webkitGetAsEntry: () => root }] })), ['app/a', 'app/base/c']);
});
