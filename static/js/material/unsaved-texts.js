// @ts-check
// The texts that the server has not stored yet. The browser keeps them, so that they outlast the tab and the server.

/**
 * @typedef {object} UnsavedText
 * @property {string} id
 * @property {string} part
 * @property {string} field
 * @property {string} value
 * @property {string[]} known The text that the author began to edit, and those that were sent without a response.
 * @property {string} [refusal] Why the server has refused it. It is sent again only after it changes.
 */

const KNOWN_MAX = 6;

export class UnsavedTexts {
  /** @type {UnsavedText[]} */
  all = [];

  /**
   * Takes over what earlier pages have left. Each text has its own key, so two tabs do not overwrite each other.
   * @param {string} prefix
   * @param {() => Storage} storage It throws if the browser forbids storage.
   */
  constructor(prefix, storage) {
    this.prefix = prefix;
    this.storage = storage;
    this.isKept = this.attempt(() => {
      const keys = Object.keys(storage()).filter((key) => key.startsWith(prefix));
      this.all = keys.sort().map((key) => ({ ...JSON.parse(storage().getItem(key) ?? ''), refusal: undefined }));
    });
  }

  /** @type {(part: string, field: string) => UnsavedText | undefined} */
  find = (part, field) => this.all.findLast((text) => text.part === part && text.field === field);

  /** The next text to send. */
  get next() {
    return this.all.find((text) => !text.refusal);
  }

  /** @type {(part: string, field: string, value: string, stored: string) => void} */
  type(part, field, value, stored) {
    let text = this.find(part, field);
    if (!text) {
      text = { id: `${Date.now()}-${Math.random()}`, part, field, value, known: [stored] };
      this.all.push(text);
    }
    this.keep(Object.assign(text, { value, refusal: undefined }));
  }

  /** Notes that the server may get the current value, and returns what to send. @param {UnsavedText} text */
  send(text) {
    const sent = { ...text };
    const [first, ...later] = text.known;
    const attempts = [...new Set([...later, text.value])];
    // A server that went down has stored the first attempt without a response, or none.
    text.known = [first, ...attempts.filter((_, index) => index === 0 || index >= attempts.length - KNOWN_MAX)];
    this.keep(text);
    return sent;
  }

  /**
   * The server has saved `value` after the text `kept` of another tab, and now has `stored`.
   * @type {(text: UnsavedText, value: string, kept: string, stored: string) => void}
   */
  confirm(text, value, kept, stored) {
    const isComplete = text.value === value;
    Object.assign(text, { value: kept + text.value, known: [stored] });
    if (isComplete) this.discard(text);
    else this.keep(text);
  }

  /** @param {UnsavedText} text */
  discard(text) {
    this.all = this.all.filter((each) => each !== text);
    this.attempt(() => this.storage().removeItem(this.prefix + text.id));
  }

  /** @param {UnsavedText} text */
  keep(text) {
    this.isKept = this.attempt(() => this.storage().setItem(this.prefix + text.id, JSON.stringify(text)));
  }

  /** @param {() => void} use */
  attempt(use) {
    try {
      use();
      return true;
    } catch {
      return false;
    }
  }
}
