import assert from 'node:assert/strict';
import { test } from 'node:test';

const notice = { hidden: true };
const document = Object.assign(new EventTarget(), { getElementById: () => notice });
Object.assign(globalThis, { document });
await import('../../../../static/js/lost-connection.js');

const send = (type, dataset) =>
  document.dispatchEvent(Object.defineProperty(new Event(type), 'target', { value: { dataset } }));

test('the notice shows from a failed poll until the next response', () => {
  send('htmx:error', {});
  assert.ok(notice.hidden);
  send('htmx:error', { reportsLoss: '' });
  send('htmx:after:request', {});
  assert.ok(!notice.hidden);
  send('htmx:after:request', { reportsLoss: '' });
  assert.ok(notice.hidden);
});
