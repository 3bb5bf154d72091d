import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dropped, needed } from '../../../../static/js/resilience/files.js';

const LIMITS = { files: 4, bytes: 100 };
const upload = (path, text = '') => ({ path, file: new File([text], path.split('/').at(-1)) });
const paths = (uploads) => uploads.map(({ path }) => path);

test('a folder gives its manifests, and the files that a kustomization names', async () => {
  const kept = [
    upload('app/kustomization.yaml', 'envs: [.env]'),
    upload('app/.env'),
    upload('app/base/web.yml'),
    upload('chosen.txt'),
  ];
  const skipped = ['app/main.go', 'app/.github/ci.yaml', 'app/node_modules/a/package.json'].map((path) => upload(path));
  assert.deepEqual(paths(await needed([...skipped, ...kept], LIMITS)), paths(kept));
});

test('too much or nothing is refused before the upload', async () => {
  await assert.rejects(needed([upload('a.yaml', 'x'.repeat(101))], LIMITS), /at most 4 files/);
  await assert.rejects(
    needed(
      [...'abcde'].map((name) => upload(name)),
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
