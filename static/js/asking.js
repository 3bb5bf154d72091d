// When a desk asks how its step stands. While a whole class works, forty desks that ask every second are more than a server can answer:
// so one that waits long asks rarely, but for the moments after its student did something. Pure: the time is handed in.
const EVERY = 900; // milliseconds between two looks, at least
const RARELY = 8000; // and at most
const PROMPT = 150; // milliseconds that an answer may take where nobody else is there
const SHARE = 0.04; // of the time may go into waiting longer than that
const EAGER = 3000; // milliseconds after a deed in which that does not count

export class Asking {
  constructor(now) {
    this.hasNews = false;
    this.asked = now;
    this.answered = now; // null while it waits
    this.eagerUntil = 0;
  }

  /** The cluster moved on. */
  hear() {
    this.hasNews = true;
  }

  /** Somebody wrote or broke something. */
  hurry(now) {
    this.hasNews = true;
    this.eagerUntil = now + EAGER;
  }

  /** Whether to ask now; if so, `end` is owed. An answer that never comes is not waited for. */
  begin(now) {
    if (!this.hasNews || now < this.due) return false;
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
