// @ts-check
// The tunnels of `kubectl port-forward`, as the newest journal event lists them, and the words for them. Pure.
import { PORTFORWARD } from '../events.gen.js';
import { tr, trn } from '../language.js';

/**
 * @typedef {object} Tunnel
 * @property {string} pod
 * @property {string} subject
 * @property {string} address Where it begins.
 * @property {number} port Where it ends, or 0 if that is not known yet.
 * @property {'open' | 'closed' | 'refused'} state
 * @property {number} connections
 * @property {boolean} isInUse Whether a connection has just passed.
 */

const CLOSED_SECONDS = 30; // for which a closed tunnel stays in the diagram
const USE_SECONDS = 6;
const SHOWN_MAX = 4;

export const begin = () => ({ portForward: null });

export const told = {
  [PORTFORWARD]: (/** @type {unknown} */ _, /** @type {object} */ entry) => ({ portForward: entry }),
};

/**
 * Returns the tunnels to draw at the virtual time `now`, the open ones first. A closed one stays while a step points at it,
 * and goes at once if the step has other subjects.
 * @type {(state: import('../layout/types.js').State, now: number, view?: Partial<import('../layout/types.js').View>) => Tunnel[]}
 */
export function shownTunnels({ portForward: entry, tables }, now, view) {
  /** @type {[string, number, number, Tunnel['state'], number, number, number][]} */
  const rows = entry?.tunnels ?? [];
  const hasPod = (/** @type {(typeof rows)[number]} */ [key, , , , , , openedAt]) => {
    const pod = tables.pods.get(key);
    const isReplaced = pod?.created > openedAt;
    return pod?.node && !isReplaced;
  };
  const tunnels = rows.filter(hasPod).map(([pod, local, port, state, connections, usedAt]) => ({
    pod,
    subject: `tunnel/${pod}`,
    address: local ? `localhost:${local}` : 'localhost',
    port,
    state,
    connections,
    isInUse: connections > 0 && now - usedAt < USE_SECONDS,
  }));
  const open = tunnels.filter(({ state }) => state === 'open');
  const isRelevant = (/** @type {Tunnel} */ { state, subject }) =>
    view?.isPinned?.(subject) ||
    (now - entry.at < CLOSED_SECONDS && (state === 'refused' || !view?.highlights?.length));
  const closed = tunnels.filter(
    (tunnel) =>
      tunnel.state !== 'open' && isRelevant(tunnel) && !open.some(({ address }) => address === tunnel.address),
  );
  return [...open, ...closed].slice(0, SHOWN_MAX);
}

/** @type {(tunnel: Tunnel) => string} */
export const stateText = ({ state }) => ({ open: '', closed: tr('closed'), refused: tr('connection refused') })[state];

/** @type {(tunnel: Tunnel) => string} */
export const connectionsText = ({ connections, state }) =>
  connections && state !== 'refused' ? trn('{count} connection', '{count} connections', connections) : '';
