// The health menu claims health only when nothing is broken, failing or hidden. tests/web/dashboard/test_health.py tries whole clusters.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HealthMenu, healthLabel } from '../../../../static/js/health-menu.js';
import { setReport } from '../../../../static/js/incidents/report.js';
import { ReportSource } from '../../../../static/js/incidents/source.js';
import { stripsOf } from '../../../../static/js/layout/strips.js';
import { isHidden } from '../../../../static/js/model/hidden.js';
import { fromSnapshot, reduce } from '../../../../static/js/model/state.js';
import { snapshot } from './pictures.mjs';

const healthy = fromSnapshot(snapshot(), 0);

test('fog and a blind drill hide the health of the cluster', () => {
  const components = new Map(healthy.components).set('scheduler', { ...healthy.components.get('scheduler'), fog: 'under fog' });
  assert.deepEqual([healthy, { ...healthy, components }, { ...healthy, programme: { is_blind: true } }].map(isHidden), [false, true, true]);
});

test('the label names incidents, then faults, then hidden state, then progress', () => {
  const labels = [[1, 2, true, 1], [1, 0, true, 1], [0, 0, true, 1], [0, 0, false, 1], [0, 0, false, 0]].map((counts) => healthLabel(...counts).text);
  assert.deepEqual(labels, ['Incidents · 2', 'Faults · 1', 'Health unknown', 'Progressing', 'Healthy']);
});

test('a failure that the lab expects is neither an incident nor health', () => {
  assert.deepEqual(healthLabel(0, 0, false, 1, 2), { text: 'Expected failure', tone: 'wait' });
  assert.equal(healthLabel(0, 1, false, 0, 2).text, 'Incidents · 1');
});

test('the menu follows a status that brings fog', () => {
  const label = { textContent: '' };
  const faults = { firstElementChild: label, dataset: {} };
  const list = { children: [], replaceChildren() {}, insertBefore: (item) => list.children.push(item) };
  Object.assign(globalThis, { window: {}, document: { createElement: () => ({ setAttribute() {}, append(child) { this.textContent = child.textContent ?? child; }, remove() { list.children = list.children.filter((item) => item !== this); } }) } });
  const menu = new HealthMenu({ getElementById: (id) => ({ faults, 'fault-list': list })[id] }, '');
  menu.draw(healthy);
  assert.equal(label.textContent, '');
  setReport({});
  menu.draw(healthy);
  assert.equal(label.textContent, 'Healthy');
  const components = snapshot().status.components.map((row) => (row.name === 'scheduler' ? { ...row, fog: 'under fog' } : row));
  menu.draw(reduce(healthy, { status: { components }, status_at: [11, 6] }));
  assert.equal(label.textContent, 'Health unknown');
  assert.deepEqual(list.children.map(({ textContent }) => textContent.slice(0, 17)), ['An exercise hides']);
  menu.draw({ ...healthy, failures: [{ component: 'controller-manager', loop: 'deployment', error: 'KeyError' }] });
  assert.deepEqual([label.textContent, list.children[0].textContent], ['Faults · 1', 'controller-manager/deployment · failed: KeyError']);
});

test('the page asks once after a snapshot and for each past time, but does not poll during an incident', async (context) => {
  let wall = 0;
  context.mock.method(performance, 'now', () => wall);
  const { mock } = context.mock.method(globalThis, 'fetch', async () => ({ status: 200, json: () => ({ problems: [] }) }));
  globalThis.document = new EventTarget();
  const source = new ReportSource({ dataset: {}, hasAttribute: () => false, toggleAttribute() {} }, () => {});
  const requestsAfter = async (type, at = null) => {
    mock.resetCalls();
    document.dispatchEvent(new CustomEvent(type, { detail: { troubled: true } }));
    for (const end = wall + 30_000; wall < end; wall += 1000) {
      source.tick(at);
      await new Promise((resolve) => setTimeout(resolve));
    }
    return mock.callCount();
  };
  assert.equal(await requestsAfter('feed:snapshot'), 1);
  assert.equal(await requestsAfter('feed:batch'), 0);
  assert.equal(await requestsAfter('feed:batch', '12'), 1);
  assert.equal(await requestsAfter('feed:batch'), 0);
  assert.equal(await requestsAfter('feed:snapshot'), 1);
});

test('a Service with ready endpoints shows the problem that the server reports', () => {
  const service = ['services', 'default/web', { type: 'ClusterIP' }, '', 11];
  const slice = ['endpointslices.discovery.k8s.io', 'default/web-a', { service: 'web', ready: 1, total: 1, pods: [] }, '', 12];
  const problems = [{ subject: 'service/default/web', symptom: 'target port closed', target: '' }];
  const [{ note, tone }] = stripsOf(reduce(healthy, { objects: [service, slice] }), { problems })[0].cards;
  assert.deepEqual([note, tone], ['target port closed', 'bad']);
});
