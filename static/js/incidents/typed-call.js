// @ts-check
// The terminal's Why? button. While its panel is open, the Application view draws the failed call's path.
import { setText } from '../dom.js';
import { outdatedCalls } from '../lesson/outdated-calls.js';
import { level, setLevel } from '../level.js';
import { report } from './report.js';

export const CALL = 'call/';
const status = document.querySelector('#typed-call > span'); // absent for a read-only visitor

/** @type {(inspector: {subject: string, close: () => void}, isSecret: boolean) => void} */
export function offerTypedCall(inspector, isSecret) {
  if (isSecret && inspector.subject === CALL) inspector.close();
  const call = report()?.typed_call;
  const isOffered = call && !isSecret && !outdatedCalls.has(call.id);
  if (status) setText(status, isOffered ? call.title : '');
}

/** @param {{subject: string, refresh: (delay: number) => void}} inspector */
export function bindTypedCall(inspector) {
  let levelBefore = '';
  document.addEventListener('incidents', () => inspector.subject === CALL && inspector.refresh(0));
  document.addEventListener('diagram:select', () => {
    if (inspector.subject === CALL) {
      levelBefore ||= level();
      setLevel('application');
    } else if (!inspector.subject) {
      if (level() === 'application') setLevel(levelBefore);
      levelBefore = '';
    }
  });
}
