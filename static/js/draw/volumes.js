// Where a volume is attached. Pure.
import { trc } from '../language.js';

const TONES = { Pending: 'wait', Released: 'wait', Lost: 'bad', Failed: 'bad' }; // by phase, as in the Application view

const isSilent = (state, { node }) => (state.tables.nodes?.get(node)?.word ?? 'gone') !== 'Ready';

/** Where a volume is, or why it is nowhere: {say, tone}. */
export function whereabouts(state, { phase, places }) {
  const place = places.find(({ attached }) => attached) ?? places[0];
  const unbound = phase === 'Bound' ? null : { say: phase, tone: TONES[phase] ?? 'mute' };
  if (!place) return unbound ?? { say: trc('of a volume', 'not attached'), tone: 'mute' };
  const { node } = place;
  if (isSilent(state, place)) return { say: trc('of a volume', 'stuck on {node}', { node }), tone: 'bad' };
  if (place.going) return { say: trc('of a volume', 'leaving {node}', { node }), tone: 'wait' };
  if (place.attached) return unbound ?? { say: trc('of a volume', 'on {node}', { node }), tone: 'mute' };
  return { say: trc('of a volume', 'to {node}', { node }), tone: 'wait' };
}
