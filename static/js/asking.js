// When a lab page requests its step again: after a change that can affect the step, and otherwise on a slow timer. A page whose
// requests are slow sends fewer, except right after its student has acted. Pure: the caller passes the time.
const EVERY = 900; // milliseconds between two requests, at least
const RARELY = 8000; // and at most
const FALLBACK = 5000; // milliseconds without news, for changes that the feed does not report
const PROMPT = 150; // milliseconds that a response may take on an idle server
const SHARE = 0.04; // of the time may go into waiting longer than that
const EAGER = 3000; // milliseconds after an action in which that does not count

/** The value of `data-triggers` for a step that any change can affect (core/teaching/labs/views.py). */
export const ANY_CHANGE = '*';

/** Whether a batch of the feed has one of the resources or journal kinds that `triggers` lists, separated by spaces. */
export function affects(batch, triggers) {
  const names = new Set(triggers.split(' '));
  return Boolean(batch.objects?.some(([resource]) => names.has(resource)) || batch.journal?.some(({ k }) => names.has(k)));
}

/** Whether a command or a saved file can affect the step. The feed reports neither. */
export function readsTerminal(triggers) {
  return triggers === ANY_CHANGE || triggers.split(' ').includes('terminal');
}

export class Asking {
  constructor(now) {
    this.hasNews = false;
    this.asked = now;
    this.answered = now; // null while it waits
    this.eagerUntil = 0;
  }

  /** Something that the step reads has changed. */
  hear() {
    this.hasNews = true;
  }

  /** A person wrote an object or injected a fault. */
  hurry(now) {
    this.hasNews = true;
    this.eagerUntil = now + EAGER;
  }

  /** Whether to send a request now; if so, call `end` when it is done. The timer runs only if `needsPoll`. */
  begin(now, needsPoll = false) {
    const isStale = needsPoll && now >= (this.answered ?? this.asked) + FALLBACK;
    if (!(this.hasNews || isStale) || now < this.due) return false;
    Object.assign(this, { hasNews: false, asked: now, answered: null });
    return true;
  }

  end(now) {
    this.answered = now;
  }

  get due() {
    if (this.answered === null) return this.asked + RARELY;
    const polite = this.asked < this.eagerUntil ? 0 : (this.answered - this.asked - PROMPT) / SHARE;
    return this.answered + Math.min(RARELY, Math.max(EVERY, polite));
  }
}
