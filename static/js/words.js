// Numbers and times as people read them. Pure, apart from the offset of the page's clock.
import { SIGNS, TERMS } from './events.gen.js';
import { decimal, tr, trc } from './language.js';

export const clamp = (value, low, high) => Math.max(low, Math.min(high, value));

/** 1284 → "1 284", with a thin space that does not break. */
export const grouped = (number) => String(number ?? 0).replace(/\B(?=(\d{3})+(?!\d))/g, '\u202f');

const STATE_WORDS = { ...TERMS, absent: trc('of a process', 'absent'), failed: trc('of a process', 'failed'), starting: trc('of a process', 'starting') };

/** A state or a role, for the reader: in the model and in classes it is English. */
export const worded = (state) => STATE_WORDS[state] ?? state;

/** Seconds as a span, as panels say it: "3 s", "4 min 48 s", "25 min", "2 h 5 min". */
export function span(seconds) {
  const whole = Math.max(0, Math.floor(seconds));
  if (whole < 60) return `${whole} s`;
  if (whole >= 600 && whole < 3600) return `${Math.floor(whole / 60)} min`;
  const [rest, low, high] = whole < 3600 ? [whole % 60, 's', 'min'] : [Math.floor((whole % 3600) / 60), 'min', 'h'];
  const first = whole < 3600 ? Math.floor(whole / 60) : Math.floor(whole / 3600);
  return rest ? `${first} ${high} ${rest} ${low}` : `${first} ${high}`;
}

/** The age of the cluster at which the page's clock shows zero. core/web/dashboard/live_drill_clock.py sets it. */
export const clockOffset = () => Number(globalThis.document?.body?.dataset?.clockOffset ?? 0);

/** Seconds since the cluster began, as the page's clock shows them: "00:04:12.3", or "−00:00:30.0" before zero. */
export function clock(seconds, digits = 1) {
  const shown = Math.max(0, seconds) - clockOffset();
  const sign = shown <= -(10 ** -digits) ? '−' : '';
  const value = Math.abs(shown);
  const whole = Math.floor(value);
  const parts = [Math.floor(whole / 3600), Math.floor(whole / 60) % 60, whole % 60].map((part) => String(part).padStart(2, '0'));
  const tail = digits ? `.${Math.floor((value - whole) * 10 ** digits).toString().padStart(digits, '0')}` : '';
  return sign + decimal(parts.join(':') + tail);
}

/** Like `clock`, but without the hours while they are zero: "04:12.3". */
export const shortClock = (seconds, digits = 1) => clock(seconds, digits).replace(/^(−?)00:/, '$1');

// The letters that names are drawn from (k8s.io/apimachinery/pkg/util/rand): no vowels, so that no words come out.
export const RANDOM = '[bcdfghjklmnpqrstvwxz2456789]';
const DRAWN = new RegExp(`^(.+?)(?:-${RANDOM}{8,10})?-(${RANDOM}{5})$`);

/** The workload and the suffix of a Pod of which only the name is known. For any other, see model/replicas.js. */
export function podName(name) {
  const drawn = DRAWN.exec(name);
  return drawn ? [drawn[1], drawn[2]] : [name, ''];
}

/** Whether a Pod's suffix is its ordinal in a StatefulSet. A generated suffix has five characters. */
export const isOrdinal = (suffix) => /^\d{1,4}$/.test(suffix);

/** What follows the workload in a Pod's short name. `db-0` is a whole name, and `web x2k4p` omits a hash. */
export const afterWorkload = (suffix) => suffix && (isOrdinal(suffix) ? `-${suffix}` : ` ${suffix}`);

/** Who a username is, as a short word: "system:node:worker-1" → "worker-1". */
export function who(actor) {
  if (!actor) return tr('unknown client');
  const last = actor.split(':').at(-1);
  return last.replace(/^kube-/, '') || actor;
}

/** The sign of a member: what it is, or that it is not there. */
export const letter = (member) => SIGNS[member.state] ?? SIGNS[member.role] ?? '?';

/** An object's key without the namespace `default`. */
export const called = (key) => key.replace(/^default\//, '');
