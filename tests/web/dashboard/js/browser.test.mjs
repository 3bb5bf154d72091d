// What the Browser pane makes of recorded requests, and where the pane goes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shownOf, usersOf } from '../../../../static/js/browser/users.js';
import { columnsOf } from '../../../../static/js/panes/layout.js';

const WEB = 'default/web';
const entry = (start, ...paths) => ({ start, end: start + 5, paths });
const row = (outcome, requests, client = '') => [client, WEB, 'default/web-a', outcome, requests];

test('the page fails when a fifth of the newest requests do', () => {
  const outcome = (...rows) => usersOf([entry(0, row('timeout', 100)), entry(5, ...rows), entry(10)], WEB).outcome;
  assert.equal(outcome(row('refused', 19), row('success', 81)), '');
  assert.equal(outcome(row('refused', 5), row('error', 15), row('success', 80)), 'error');
});

test('requests from Pods count only for a Service without users', () => {
  const fromPod = entry(5, row('error', 9, 'default/client'));
  assert.equal(usersOf([fromPod], WEB).outcome, 'error');
  assert.equal(usersOf([entry(0, row('success', 1)), fromPod], WEB).outcome, '');
  assert.equal(usersOf([fromPod], 'default/other'), null);
});

test('the strip has the last 14 rows, with the failures at its end', () => {
  const { loads } = usersOf(
    Array.from({ length: 9 }, (_, at) => entry(5 * at, row('error', 1), row('success', 1))),
    WEB,
  );
  assert.deepEqual([loads.length, loads.at(-1).outcome], [14, 'error']);
});

test('only requests after your load replace it', () => {
  const users = (start, outcome) => usersOf([entry(start, row(outcome, 1))], WEB);
  const own = (hasFailed, wasOutage) => ({ time: 10, hasFailed, wasOutage });
  assert.equal(shownOf(own(false, true), users(5, 'error')), 'own');
  assert.equal(shownOf(own(false, true), users(10, 'error')), 'failure');
  assert.equal(shownOf(own(true, true), users(10, 'error')), 'own');
  assert.equal(shownOf(own(true, true), users(10, 'success')), 'recovery');
  assert.equal(shownOf(own(true, false), users(10, 'success')), 'own'); // such as a wrong path
});

test('the browser stays in sight when a panel opens, and takes turns with the editor', () => {
  const columns = (...open) => columnsOf(open, 1366, 650).map((column) => column.join('/'));
  assert.deepEqual(columns('inspector', 'diagram', 'browser'), ['diagram', 'browser']);
  assert.deepEqual(columns('diagram', 'browser', 'inspector'), ['diagram', 'browser/inspector']);
  assert.deepEqual(columns('lesson', 'diagram', 'browser', 'inspector'), ['lesson/inspector', 'diagram', 'browser']);
  assert.deepEqual(columns('diagram', 'browser', 'editor'), ['diagram', 'editor']);
  assert.deepEqual(columns('diagram', 'editor', 'browser'), ['diagram', 'browser']);
});

test('a page fails with the status of the nearest path that users request', () => {
  const [home, api] = [
    [WEB, '/', 'success', 200, 5],
    [WEB, '/api', 'error', 502, 5],
  ];
  const outage = (start, ...pages) => ({ ...entry(start, row('error', 5), row('success', 5)), pages });
  const entries = [outage(0, home, api), outage(5, home)];
  const statuses = ['/', '/apiary', '/api', '/api/notes'].map((path) => usersOf(entries, WEB, path).status);
  assert.deepEqual(statuses, [0, 0, 502, 502]);
  assert.equal(usersOf(entries, WEB, '/').outcome, '');
  assert.equal(usersOf([outage(0, api)], WEB, '/').status, 502);
  assert.deepEqual(usersOf([outage(0, home, api)], WEB).failedPaths, ['/api']);
  assert.equal(usersOf([...entries, entry(10, row('success', 10))], WEB, '/api').outcome, '');
});
