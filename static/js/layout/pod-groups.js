// @ts-check
// What the card of a Pod shows, and which Pods of a node share one card. Pure.
import { beliefOf, podStatus } from '../draw/nodes.js';
import { tr, trn } from '../language.js';
import { podFault } from '../model/links.js';
import { staticPodName } from '../model/machines.js';
import { nameOf, revisionOf } from '../model/replicas.js';
import { namespaceOf } from '../model/subjects.js';

/**
 * @typedef {object} PodCard
 * @property {string} key The Pod's key, or the name of a group.
 * @property {string[]} keys The Pods that the card stands for.
 * @property {string} name
 * @property {string} base The name without its generated part.
 * @property {string} suffix What tells the Pod from its replicas, or the number of replicas.
 * @property {string} owner
 * @property {string} tone
 * @property {string} word
 * @property {string[]} notes The most important first.
 * @property {string} status What is written out: a failure, or any status other than Running.
 * @property {import('../marks/types.js').Replica[]} replicas The shape for each key.
 * @property {string} [failure] An injected fault or failing requests, of a Pod that Kubernetes finds healthy.
 * @property {{start: number, due: number}} [backoff]
 * @property {boolean} isHealthy
 * @property {boolean} [isDown] The API lists the Pod as running, but its machine is off.
 * @property {boolean} [isUnready]
 * @property {boolean} [isSystem]
 * @property {boolean} [isPinned]
 * @property {boolean} [isGroup]
 */

/** How much is folded. Each degree includes those before it. */
export const FOLD = { system: 0, machines: 1, replicas: 2, healthy: 3, failing: 4, pinned: 5 };

/** @param {string} key */
export const isSystemObject = (key) => namespaceOf(key) === 'kube-system';

/** @param {string} key */
const podNameOf = (key) => key.slice(key.indexOf('/') + 1);

/** @param {{ word: string, isUnready?: boolean }} card */
export const statusWord = ({ word, isUnready }) => (isUnready ? tr('not ready') : word);

/** @param {{ tone: string, isUnready?: boolean }} card */
export const toneOf = ({ tone, isUnready }) => (isUnready && tone === 'ok' ? 'wait' : tone);

/** @type {Record<string, import('../marks/types.js').PodState>} */
const STATES = { ok: 'ready', make: 'starting', wait: 'starting', bad: 'failed', gone: 'ended', done: 'ended' };

/**
 * Returns the shape of a Pod. On a node that is off, it has failed, whatever the API still reports.
 *
 * @param {import('./types.js').State} state
 * @param {string} key
 * @returns {import('../marks/types.js').Replica}
 */
export function replicaOf(state, key, belief = beliefOf(state, state.tables.pods.get(key).node)) {
  const pod = state.tables.pods.get(key);
  const { tone } = podStatus(state, key, pod, belief);
  const isUnready = tone === 'ok' && (/[uwx]/.test(pod.dots) || Number.isFinite(pod.warn_at));
  const reported = isUnready || pod.word === 'NotReady' ? 'unready' : STATES[tone];
  return { workload: nameOf(key, pod)[0], state: tone === pod.tone ? reported : 'failed', ...revisionOf(state, key) };
}

/**
 * @param {import('./types.js').State} state
 * @param {string} key
 * @param {import('./node-head.js').Belief} belief
 * @param {boolean} isPinned
 * @returns {PodCard}
 */
export function podCard(state, key, belief, isPinned) {
  const pod = state.tables.pods.get(key);
  const { tone, word, duty } = podStatus(state, key, pod, belief);
  const namespace = namespaceOf(key);
  const manifest = staticPodName(key, pod);
  const [base, suffix] = manifest ? [manifest, ''] : nameOf(key, pod);
  const replica = replicaOf(state, key, belief);
  const isUnready = tone === 'ok' && replica.state === 'unready';
  const isDown = tone === 'gone' && pod.tone === 'ok';
  const isBroken = state.tones ? state.tones[`pod/${key}`] === 'bad' : isDown;
  const fault = podFault(state, key);
  const isHealthy = (tone === 'ok' && !isUnready && !isBroken) || tone === 'done';
  const symptom = state.failingPods?.has(`pod/${key}`) ? tr('requests fail') : '';
  const failure = isHealthy ? fault || symptom : '';
  const status = failure || (isHealthy && tone === 'ok' ? '' : statusWord({ word, isUnready }));
  const notes = [
    word !== pod.word && `API: ${pod.word}`,
    fault,
    pod.restarts && trn('restarted {count}×', 'restarted {count}×', pod.restarts),
    !isSystemObject(key) && manifest && tr('static Pod'),
    pod.stand_in && tr('stand-in'),
    duty[0],
    manifest ? tr('mirror Pod') : namespace !== 'default' && namespace,
  ].filter((note) => note && note !== status);
  return {
    key,
    keys: [key],
    name: podNameOf(key),
    base,
    suffix,
    owner: `${namespace}/${pod.owner}/${base}`,
    tone: isBroken ? 'bad' : tone,
    word,
    status,
    notes,
    replicas: [replica],
    failure,
    backoff: belief.isBroken || state.isSecret ? undefined : (pod.backoff ?? state.pulls?.[key]),
    isHealthy,
    isDown,
    isUnready,
    isSystem: isSystemObject(key),
    isPinned: isPinned || Boolean(fault),
  };
}

/**
 * Returns the cards for a lab that has `omit`. They also write out Running, as kubectl does.
 * @type {(pods: PodCard[], omitsSystem: boolean) => PodCard[]}
 */
export function forBeginners(pods, omitsSystem) {
  const isOmitted = (/** @type {PodCard} */ pod) =>
    omitsSystem && pod.isSystem && pod.isHealthy && !pod.isPinned && !pod.failure;
  return pods
    .filter((pod) => !isOmitted(pod))
    .map((pod) => (pod.isSystem ? pod : { ...pod, status: pod.status || pod.word }));
}

/**
 * Returns the kind of group that a Pod joins, or '' if it keeps its own card.
 *
 * @param {PodCard} pod
 * @param {number} fold
 */
function groupKind(pod, fold) {
  if (pod.isPinned && fold < FOLD.pinned) return '';
  if (!pod.isHealthy && fold < FOLD.failing) return '';
  if (pod.isSystem && (pod.isHealthy || pod.isDown)) return 'system';
  if (pod.isDown || (pod.isHealthy && fold >= FOLD.healthy)) return 'all';
  return fold >= FOLD.replicas ? pod.owner : '';
}

/**
 * Returns the cards for the Pods of one node. Only Pods with the same status share a card. System Pods come last.
 *
 * @param {PodCard[]} pods
 * @param {number} fold
 * @returns {PodCard[]}
 */
export function foldPods(pods, fold) {
  const groups = new Map();
  for (const pod of systemLast(pods)) {
    const kind = groupKind(pod, fold);
    const key = kind ? `${kind} ${pod.word} ${pod.status}` : pod.key;
    if (!groups.has(key)) groups.set(key, { key, kind, members: [] });
    groups.get(key).members.push(pod);
  }
  return [...groups.values()].map(groupCard);
}

/** @param {PodCard[]} pods */
const systemLast = (pods) => pods.toSorted((a, b) => Number(a.isSystem) - Number(b.isSystem));

/** @param {{ key: string, kind: string, members: PodCard[] }} group */
function groupCard({ key, kind, members }) {
  const [first] = members;
  const count = members.length;
  if (count === 1 && kind !== 'system') return first;
  const group = {
    ...first,
    key,
    keys: members.map((pod) => pod.key),
    notes: [],
    replicas: members.flatMap((pod) => pod.replicas),
    isGroup: true,
  };
  if (kind !== 'system' && members.every(({ owner }) => owner === first.owner)) {
    return { ...group, name: `${first.base} ×${count}`, suffix: `×${count}` };
  }
  const name =
    kind === 'system'
      ? trn('{count} system Pod', '{count} system Pods', count)
      : trn('{count} Pod', '{count} Pods', count);
  return { ...group, name, base: name, suffix: '' };
}

/**
 * Returns a card for each Pod of a node that the user has unfolded, and one that folds them again.
 *
 * @param {PodCard[]} pods
 * @returns {PodCard[]}
 */
export function unfoldPods(pods) {
  const name = tr('Show fewer');
  const button = { key: 'fold', keys: [], name, base: name, suffix: '', owner: '', tone: '', word: '', notes: [] };
  return [...systemLast(pods), { ...button, status: '', replicas: [], isHealthy: true, isSystem: true, isGroup: true }];
}
