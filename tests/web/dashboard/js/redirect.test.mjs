import assert from 'node:assert/strict';
import { test } from 'node:test';

const document = new EventTarget();
const window = new EventTarget();
Object.assign(globalThis, { document, window });
await import('../../../../static/js/notices/redirect.js');

const respond = (hx) => document.dispatchEvent(new CustomEvent('htmx:after:request', { detail: { ctx: { hx } } }));

function isPollStopped() {
  let isStopped = false;
  const poll = Object.assign(new Event('every'), { stopPropagation: () => (isStopped = true) });
  document.dispatchEvent(poll);
  return isStopped;
}

test('a page does not poll from a redirect until it is shown again', () => {
  respond({});
  assert.ok(!isPollStopped());
  respond({ redirect: '/clusters/team/lab/' });
  respond({});
  assert.ok(isPollStopped());
  window.dispatchEvent(new Event('pageshow'));
  assert.ok(!isPollStopped());
});
