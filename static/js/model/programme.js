// The chaos programme that runs, and what it does next; and whether a drill hides its cause. Pure.
import { tr } from '../language.js';

export const status = { programme: (programme) => ({ programme }), is_drill: (isDrill) => ({ isDrill }) };

/** What is said of it on the stage: `kill the next member in 12 s`; nothing while none runs. */
export function nextAct({ programme }, now) {
  if (!programme) return '';
  if (programme.is_blind) return tr('Blind drill: find the fault');
  if (!programme.next.length) return programme.title;
  const step = programme.next.find(([at]) => at > now);
  return step ? tr('{act} in {seconds} s', { act: step[1], seconds: Math.ceil(step[0] - now) }) : tr('{programme}: next action is due', { programme: programme.title });
}
