// Who stands where, and what dots say.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MESSAGES } from '../../../../static/js/events.gen.js';
import { wordsOf } from '../../../../static/js/messages.js';
import { placeOf, placeOfAuthor, placesTold } from '../../../../static/js/places.js';
import { message } from './journal.mjs';

const users = [['kubernetes-admin', 'client'], ['system:node:worker-3', 'node/worker-3'], ['system:kube-scheduler', 'scheduler'], ['system:serviceaccount:kube-system:deployment-controller', 'controllers'], ['system:serviceaccount:default:default', 'client'], ['', 'client']];
for (const [actor, place] of users) test(`${actor || 'nobody'} stands at ${place}`, () => assert.equal(placeOfAuthor({ actor }), place));

test('what came in by the door is a client\'s, whoever it acts as', () => assert.equal(placeOfAuthor({ actor: 'system:kube-scheduler', client: 'kubectl' }), 'client'));

const components = [['controller-manager', 'controllers'], ['cloud-controller-manager', 'controllers'], ['scheduler', 'scheduler'], ['kube-proxy/worker-2', 'node/worker-2'], ['etcd-1', 'etcd-1']];
for (const [target, place] of components) test(`${target} is at ${place}`, () => assert.equal(placeOf(target), place));

test('a watch is told to places: once to each, to clients, and to very many nodes as a number', () => {
  const entry = { watchers: ['kubelet/worker-1', 'kube-proxy/worker-1', 'scheduler'], clients: ['alice', 'bob'], on_nodes: 900 };
  assert.deepEqual(placesTold(entry), [['node/worker-1', []], ['scheduler', []], ['client', []], ['nodes', ['900 on nodes']]]);
  assert.deepEqual(placesTold({ watchers: ['scheduler'] }), [['scheduler', []]]);
});

const words = [
  ['VOTE', {}, 'vote request · term 2', 'vote request'],
  ['VOTE_RESP', {}, 'yes'],
  ['VOTE_RESP', { reject: true }, '✕ no'],
  ['APP', { index: 300, entries: 2 }, 'entries 301–302', '301–302'],
  ['APP', { index: 301, entries: 1 }, 'entry 302'],
  ['APP', { index: 302, commit: 302 }, 'committed up to 302', 'commit 302'],
  ['APP_RESP', { index: 302 }],
  ['APP_RESP', { index: 299, reject: true }, '✕ no: entry 299 differs', '✕ no'],
  ['APP_RESP', { term: 5, reject: true }, '✕ no: current term is 5', '✕ no'],
];
const said = (type, more) => wordsOf(message(MESSAGES[type], 'etcd-0', 'etcd-1', more));
for (const [type, more, ...expected] of words) test(`${type} ${JSON.stringify(more)} says “${expected[0] ?? ''}”`, () => assert.deepEqual(said(type, more), expected));

test('every message has its words, the longest first', () => {
  for (const type in MESSAGES) {
    const found = said(type, { index: 30, entries: 2, term: 3 });
    assert.deepEqual(found, [...found].sort((a, b) => b.length - a.length));
  }
});
