// The order of the browser edition's saves. Stubs replace the modules that need a page.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';

const STUBS = `
  export const writes = [];
  const tr = (text) => text;
  const updateSave = (body) => new Promise((finish) => writes.push({ body, finish }));
`;
const source = readFileSync(new URL('../../../../core/browser/web/saving.js', import.meta.url), 'utf8');
const stubbed = STUBS + source.replace(/^import .*$/gm, '');
const { Saving, writes } = await import(`data:text/javascript,${encodeURIComponent(stubbed)}`);

test('a queued or late save is not written after an import has closed the queue', async () => {
  const ignore = () => {};
  const saving = new Saving(ignore, ignore);
  saving.receive({ head: { kind: 'save' }, body: 'running' });
  saving.receive({ head: { kind: 'save' }, body: 'queued' });
  saving.close();
  writes[0].finish();
  await new Promise((resolve) => setTimeout(resolve));
  saving.receive({ head: { kind: 'save' }, body: 'late' });
  const bodies = writes.map(({ body }) => body);
  assert.deepEqual(bodies, ['running']);
});
