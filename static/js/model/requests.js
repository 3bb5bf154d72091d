// What the API server answers: its last requests, how many a second, and the stages that just worked. Pure.
import { REQUEST } from '../events.gen.js';

const ROWS = 12;
const REMEMBERED = 30; // virtual seconds of the rate

export const begin = () => ({ requests: [], refusal: null, rate: [], stages: new Map() });

export const told = {
  /** One that waited is one row: its answer takes the place of the entry that said so, and counts once. */
  [REQUEST](state, entry) {
    const open = entry.of === undefined ? -1 : state.requests.findIndex((one) => one.s === entry.of);
    // The answer to a short wait has a shorter way in the diagram, so it can arrive first.
    const isAnswered = Boolean(entry.waits) && state.requests.some((one) => one.of === entry.s);
    const appended = isAnswered ? state.requests : [...state.requests, entry].slice(-ROWS);
    const requests = open < 0 ? appended : state.requests.with(open, entry);
    const isOfClient = entry.client !== undefined || !entry.actor?.startsWith('system:');
    const refusal = entry.refused && entry.code !== 404 && isOfClient ? entry : state.refusal;
    return { requests, refusal, rate: entry.of === undefined ? counted(state.rate, entry.at, 1) : state.rate };
  },
};

/** The stages that a request went through, each [name, whether it let it pass], seen at `moment`. */
export function pass(state, stages, moment) {
  return { stages: new Map([...state.stages, ...stages.map(([name, ok]) => [name, { ok, lit: moment }])]) };
}

/** `rate`, [second, how many requests] with the newest last, after `count` more. */
export function counted(rate, at, count) {
  const second = Math.floor(at);
  const last = rate.at(-1);
  if (last?.[0] === second) return rate.with(-1, [second, last[1] + count]);
  return [...rate.filter(([then]) => then > second - REMEMBERED), [second, count]];
}

/** Requests a second over the last `window` virtual seconds. */
export function requestRate(state, now, window = 10) {
  return state.rate.reduce((sum, [second, count]) => (second > now - window ? sum + count : sum), 0) / window;
}

/** Whether a request still waits, as far as one can know: nobody tells that a server ended before it answered. */
export function isWaiting(state, entry, now) {
  const most = entry.patience ? (entry.patience + 3) * Math.max(1, state.speed) : state.quorum && state.leader ? 60 : Infinity;
  return Boolean(entry.waits) && now - entry.at <= most;
}
