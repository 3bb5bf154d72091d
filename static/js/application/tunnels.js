// @ts-check
// Adds the tunnels of `kubectl port-forward` to a document: your terminal, the API server, and the lines to the Pods. Pure.
/** @import {Card, Document, Edge} from './types.js' */
/** @import {Tunnel} from '../model/tunnels.js' */
import { tr } from '../language.js';
import { connectionsText, stateText } from '../model/tunnels.js';

const API_SERVER = 'tunnel/apiserver';
const USERS = 'users';

/** @type {(fields: Pick<Card, 'id' | 'kind' | 'name'> & Partial<Card>) => Card} */
const cardOf = (fields) => ({
  subject: '',
  subjects: [],
  object: '',
  group: '',
  status: '',
  tone: '',
  count: 1,
  can_open: false,
  is_open: false,
  is_missing: false,
  rows: [],
  ...fields,
});

/** @type {(tunnel: Tunnel, source: string, target: string, label: string) => Edge} */
function edgeOf({ state, isInUse }, source, target, label) {
  const drawn = { open: 'active', closed: 'unknown', refused: target === API_SERVER ? 'unknown' : 'broken' }[state];
  const rate = isInUse && state !== 'refused' ? 2 : 0;
  return { source, target, source_row: '', target_row: '', state: drawn, label, message: '', rate };
}

/** @type {(content: Document, tunnels: Tunnel[]) => Document} A tunnel appears if its Pod has a card. */
export function withTunnels(content, tunnels) {
  /** @type {Card[]} */
  const cards = [];
  /** @type {Edge[]} */
  const edges = [];
  const used = new Set();
  for (const [index, tunnel] of tunnels.entries()) {
    const pod = content.cards.find(({ subjects, badges }) => !badges && subjects.includes(`pod/${tunnel.pod}`));
    if (!pod) continue;
    if (tunnel.connections) used.add(pod.id);
    const id = `tunnel/${index}`;
    const tone = { open: '', closed: 'gone', refused: 'bad' }[tunnel.state];
    const [kind, name, status] = [tr('Your terminal'), tunnel.address, stateText(tunnel)];
    cards.push(cardOf({ id, kind, name, status, tone, icon: 'client', subjects: [tunnel.subject] }));
    edges.push(edgeOf(tunnel, id, API_SERVER, connectionsText(tunnel) || 'port-forward'));
    edges.push(edgeOf(tunnel, API_SERVER, pod.id, tunnel.port ? tr('port {port}', { port: tunnel.port }) : ''));
  }
  if (!cards.length) return content;
  const server = cardOf({ id: API_SERVER, kind: tr('Control plane'), name: tr('API server'), icon: 'apiserver' });
  // The server counts a tunnel's requests as those of users from outside, so they would appear twice.
  const others = content.edges.filter(({ source, target }) => source !== USERS || !used.has(target));
  const kept = content.cards.filter(({ id }) => id !== USERS || others.some(({ source }) => source === USERS));
  return { ...content, cards: [...kept, ...cards, server], edges: [...others, ...edges] };
}
