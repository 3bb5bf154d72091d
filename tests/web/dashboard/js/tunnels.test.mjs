// Both views draw the tunnel of `kubectl port-forward`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withTunnels } from '../../../../static/js/application/tunnels.js';
import { REGIONS } from '../../../../static/js/draw/stage.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { tunnelLink } from '../../../../static/js/layout/links.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { drawnSubjects } from '../../../../static/js/model/subjects.js';
import { shownTunnels } from '../../../../static/js/model/tunnels.js';
import { drawn } from './drawn.mjs';
import { pod, snapshot } from './pictures.mjs';

function cluster(state = 'open') {
  const entry = { k: 'portforward', s: 4, at: 1000, tunnels: [['default/web', 8080, 80, state, 1, 999, 990]] };
  const pods = { 'default/db': pod('worker-2'), 'default/web': pod('worker-2') };
  return fromSnapshot(snapshot({ nodes: 2, pods, journal: [entry] }), 0);
}

function picture(state, view, size = [930, 300]) {
  const plan = layout(state, ...size, { ...WHOLE, level: 'components', tunnels: shownTunnels(state, 1000), ...view });
  const { words } = drawn((pen) => REGIONS.forEach(([, draw]) => draw(pen, state, plan, { time: 1000, hops: 0 })));
  return { plan, text: words.map(({ text }) => text).join('|') };
}

test('the Cluster view leads from your terminal through the API server to the Pod', () => {
  const { plan, text } = picture(cluster(), { omit: ['etcd', 'apiserver', 'controllers'] });
  assert.match(text, /API server.*\|80\|Your terminal\|localhost:8080\|1 connection/);
  const [link, card] = [tunnelLink(plan, 'default/web'), plan.nodes[1].pods[1]];
  assert.equal(link[1], plan.apiserver.y + plan.apiserver.h);
  assert.ok(card.x <= link.at(-2) && link.at(-2) < card.x + card.w && link.at(-1) > card.y);
});

test('every level names the local port, and the text changes when the tunnel closes', () => {
  for (const level of ['overview', 'components', 'internals']) {
    assert.match(picture(cluster(), { level }, [1100, 700]).text, /localhost:8080/, level);
    assert.match(picture(cluster('closed'), { level }, [1100, 700]).text, /closed/, level);
  }
});

test('a closed tunnel stays for a while, or for as long as a step points at it', () => {
  const counts = (state, highlights = []) => {
    const view = { highlights, isPinned: (subject) => highlights.includes(subject) };
    return [1020, 1100].map((now) => shownTunnels(cluster(state), now, view).length);
  };
  assert.deepEqual(counts('open'), [1, 1]);
  assert.deepEqual(counts('closed'), [1, 0]);
  assert.deepEqual(counts('closed', ['tunnel/default/web']), [1, 1]);
  assert.deepEqual(counts('closed', ['pod/default/web']), [0, 0]);
  assert.deepEqual(counts('refused', ['pod/default/web']), [1, 0]);
});

test('the Pod stands for a tunnel that is not drawn', () => {
  for (const pattern of ['tunnel/default/web', 'tunnel/default/w*']) {
    assert.deepEqual(drawnSubjects(cluster(), [pattern], new Set(['pod/default/web'])), ['pod/default/web']);
  }
});

test('the Application view joins your terminal to the Pod, and shows a request for a moment', () => {
  const content = {
    cards: [
      { id: 'web', name: 'web', subjects: ['pod/default/web'] },
      { id: 'users', name: 'Users', subjects: [] },
    ],
    edges: [{ source: 'users', target: 'web' }],
  };
  const lines = (now) => {
    const { cards, edges } = withTunnels(content, shownTunnels(cluster(), now));
    const nameOf = (id) => cards.find((card) => card.id === id).name;
    return edges.map(({ source, target, label, rate }) => [nameOf(source), nameOf(target), label, rate > 0]);
  };
  assert.deepEqual(lines(1000), [
    ['localhost:8080', 'API server', '1 connection', true],
    ['API server', 'web', 'port 80', true],
  ]);
  assert.equal(lines(1020)[0][3], false);
  assert.deepEqual(withTunnels({ cards: [], edges: [] }, shownTunnels(cluster(), 1000)).cards, []);
});

test('a tunnel does not lead to a new Pod with the same name', () => {
  const counts = [980, 995].map((created) => {
    const state = cluster();
    state.tables.pods.get('default/web').created = created;
    return shownTunnels(state, 1000).length;
  });
  assert.deepEqual(counts, [1, 0]);
});
