// @ts-check
// What a controller did last: its newest recorded reconcile, or else the last stored write of its API user. Pure.
/** @import {State} from '../layout/types.js' */
import { tr, trn } from '../language.js';
import { span } from '../words.js';

/**
 * @typedef {object} LastWork
 * @property {string} text
 * @property {number} at
 * @property {number} [revision] Of a write.
 * @property {string} [subject] The object of a write, with its kind.
 * @property {string} [key] The object of a reconcile.
 * @property {string} [account] The ServiceAccount that made a write, if several controllers share it.
 * @property {boolean} [isRetried]
 */

/** @type {(loop: {note?: string, writes?: number}) => string} */
export const reconcileText = ({ note, writes }) =>
  note || (writes ? trn('wrote {count} change', 'wrote {count} changes', writes) : tr('reconciled, no changes'));

/**
 * A write of a shared account can be another controller's, so it never replaces a reconcile.
 * @type {(state: State, name: string) => LastWork | undefined}
 */
export function lastWorkOf(state, name) {
  const loop = state.loops.get(name);
  const write = state.lastWrites?.[name];
  const isReconcileNewest = loop?.key && (!write || write.account || write.at <= loop.at);
  if (!isReconcileNewest) return write;
  return { text: reconcileText(loop), at: loop.at, key: loop.key, isRetried: Boolean(loop.retry) };
}

/**
 * Returns the controllers' last work, the newest first. The write of a shared account names no controller, so it is left out.
 * @type {(state: State) => (LastWork & {name: string})[]}
 */
export function recentWork(state) {
  const all = [...state.loops.keys()].flatMap((name) => {
    const work = lastWorkOf(state, name);
    return work && !work.account ? [{ ...work, name }] : [];
  });
  return all.sort((a, b) => b.at - a.at || (b.revision ?? 0) - (a.revision ?? 0));
}

/** @type {(work: LastWork, time: number) => string} */
export const ageOf = (work, time) => tr('{span} ago', { span: span(time - work.at) });
