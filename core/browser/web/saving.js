// @ts-check
// Stores the worker's saves, and delivers the messages that show an action as done only after that.
import { button, showUnsaved } from './messages.js';
import { tr } from './static/js/language.js';
import { updateSave } from './storage.js';

/** @typedef {import('./server.js').Message} Message */
const FULL = tr('Your work is not being saved: storage is full or blocked. Free some space, or export your work.');
const TOO_LARGE = tr('Your work is too large to save. Export the clusters that you need, and delete some.');
const FAILED = tr(
  'Your work is not being saved: the simulator could not prepare the save. Try again, or export your clusters.',
);

export class Saving {
  /** Saves have numbers. A message waits until the save that it `needs`, or a later one, is stored. */
  held = /** @type {{ message: Message, needs: number }[]} */ ([]);
  received = 0;
  needed = 0;
  stored = 0;
  newest = /** @type {Message | undefined} */ (undefined); // replaces a save whose turn has not come
  isWriting = false;
  isClosed = false;
  problem = '';
  continuesUnsaved = false;
  extraButtons = /** @type {HTMLElement[]} */ ([]);
  waiting = /** @type {((save?: Uint8Array<ArrayBuffer>) => void)[]} */ ([]);

  /**
   * @param {(message: Message) => void} deliver
   * @param {() => void} requestSave
   */
  constructor(deliver, requestSave) {
    this.deliver = deliver;
    this.requestSave = requestSave;
  }

  get hasUnsavedWork() {
    return this.stored < this.needed;
  }

  /** @param {Message} message From the worker. */
  receive(message) {
    if (this.isClosed) return;
    const { kind } = message.head;
    if (kind === 'save' || kind === 'save-failed') {
      this.received += 1;
      this.newest = message;
      if (!this.isWriting) this.writeNewest();
    } else if (kind === 'await-save') this.needed = this.received;
    else this.held.push({ message, needs: this.needed });
    this.release();
  }

  /** Starts no further write, so that none overwrites a save that replaces this work. */
  close() {
    this.isClosed = true;
    this.newest = undefined;
    for (const resolve of this.waiting.splice(0)) resolve(undefined);
  }

  release() {
    while (this.held.length && (this.held[0].needs <= this.stored || this.continuesUnsaved)) {
      this.deliver(this.held[0].message);
      this.held.shift();
    }
  }

  async writeNewest() {
    this.isWriting = true;
    while (this.newest) {
      const [save, number, waiting] = [this.newest, this.received, this.waiting.splice(0)];
      this.newest = undefined;
      const problem = await write(save);
      if (!problem) Object.assign(this, { stored: number, continuesUnsaved: false });
      if (problem !== this.problem) this.show(problem);
      this.release();
      for (const resolve of waiting) resolve(save.head.kind === 'save' ? save.body : undefined);
    }
    this.isWriting = false;
  }

  /** @param {string} problem Stays on the screen until a save succeeds. */
  show(problem) {
    this.problem = problem;
    const retry = button(tr('Try again'), this.requestSave);
    const proceed = button(tr('Continue without saving'), () => {
      this.continuesUnsaved = true;
      this.show(problem);
      this.release();
    });
    showUnsaved(problem, retry, ...this.extraButtons, ...(this.continuesUnsaved ? [] : [proceed]));
  }

  /** @returns {Promise<Uint8Array<ArrayBuffer> | undefined>} The save, even if storage is full, unless there is none. */
  save() {
    this.requestSave();
    return new Promise((resolve) => this.waiting.push(resolve));
  }
}

/** @type {(save: Message) => Promise<string>} Returns the problem, or an empty string. */
async function write({ head, body }) {
  if (head.kind === 'save-failed' || !body) return head.is_too_large ? TOO_LARGE : FAILED;
  return updateSave(body).then(
    () => '',
    () => FULL,
  );
}
