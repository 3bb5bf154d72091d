// Where a volume is attached. Pure.
import { trc } from '../language.js';

const TONES = { Pending: 'wait', Released: 'wait', Lost: 'bad', Failed: 'bad' }; // by phase, as in the Application view

const isSilent = (state, { node }) => (state.tables.nodes?.get(node)?.word ?? 'gone') !== 'Ready';

/** Where a volume is, or why it is nowhere: what to say of it, its node, in which tone, and the sign beside it. Pure. */
export function whereabouts(state, { phase, places }) {
  const place = places.find(({ attached }) => attached) ?? places[0];
  const unbound = phase === 'Bound' ? null : { say: phase, tone: TONES[phase] ?? 'mute', sign: '' };
  if (!place) return unbound ?? { say: trc('of a volume', 'not attached'), tone: 'mute', sign: '' };
  const { node } = place;
  if (isSilent(state, place)) return { say: trc('of a volume', 'stuck on {node}', { node }), node, tone: 'bad', sign: 'fill run' };
  if (place.going) return { say: trc('of a volume', 'leaving {node}', { node }), node, tone: 'wait', sign: 'hollow' };
  if (place.attached) return unbound ?? { say: trc('of a volume', 'on {node}', { node }), node, tone: 'mute', sign: 'fill run' };
  return { say: trc('of a volume', 'to {node}', { node }), node, tone: 'wait', sign: 'hollow' };
}
