// @ts-check
// Runs the server's worker and the job workers, and relays the messages of sw.js and socket.js.
import { button, notify, withdraw } from './messages.js';
import { Saving } from './saving.js';
import { language, tr } from './static/js/language.js';
import { SITE } from './storage.js';

/** @typedef {{ head: Record<string, any>, body?: Uint8Array<ArrayBuffer> }} Message */
/** The address of the server that has the visitor's saved work. */
export const SAVED_ROOT = `${SITE}app`;
/** Returns an address for a server that saves nothing. sw.js and socket.js recognize both kinds. */
export const temporaryRoot = () => `${SITE}app-${crypto.randomUUID()}`;

const BUSY_SECONDS = 15;
const HUNG_SECONDS = 120;
const BUSY = tr('The simulator is busy. You can wait, or restart it from the last save.');
const BUSY_UNSAVED = tr('The simulator is busy. You can wait, or start again from the beginning.');

export class Server {
  clients = /** @type {Map<string, BroadcastChannel>} */ (new Map());
  unread = /** @type {(Message & { number: number })[]} */ ([]);
  sent = 0;
  unansweredPosts = new Set();
  pollId = '';
  silentSeconds = -Infinity; // until the worker has downloaded Pyodide
  onAction = () => {};
  saving = new Saving(
    (message) => this.reply(message),
    () => this.send({ head: { kind: 'save' } }),
  );

  /**
   * @param {string} root
   * @param {import('./download.js').Program} program
   * @param {Uint8Array | undefined} save
   * @param {(type: string, detail: string) => void} onFailure
   */
  constructor(root, program, save, onFailure) {
    this.root = root;
    this.isSaved = root === SAVED_ROOT;
    this.name = this.isSaved ? SITE : root; // of its channel and its lock
    this.busyMessage = this.isSaved ? BUSY : BUSY_UNSAVED;
    this.requests = new BroadcastChannel(this.name);
    this.program = program;
    this.onFailure = onFailure;
    this.worker = this.spawn();
    this.worker.onerror = (event) => onFailure(this.silentSeconds < 0 ? 'LoadError' : '', event.message ?? 'worker.js');
    this.worker.onmessage = ({ data }) => this.receive(data);
    this.worker.postMessage({ head: { kind: 'serve', root: new URL(root).pathname }, body: save });
    this.requests.onmessage = ({ data }) => this.accept(data);
    this.watchdog = setInterval(() => this.countSilence(), 1000);
    // This lock tells sw.js and socket.js that their requests will be answered.
    this.isListening = new Promise((granted) => {
      navigator.locks.request(`${this.name} server`, { steal: true }, () => {
        granted(null);
        return new Promise((resolve) => (this.unlock = resolve));
      });
    });
  }

  spawn() {
    const worker = new Worker('worker.js', { type: 'module', name: this.name });
    worker.postMessage(this.program);
    return worker;
  }

  /** Counts ticks instead of reading a clock, so that time in a hidden tab or on a sleeping device does not count. */
  countSilence() {
    if (document.hidden) return;
    const restart = () => this.onFailure('Timeout', `no response for ${this.silentSeconds} seconds`);
    this.silentSeconds += 1;
    if (this.silentSeconds === BUSY_SECONDS) notify(this.busyMessage, button(tr('Restart'), restart));
    if (this.silentSeconds === HUNG_SECONDS) restart();
  }

  /** @param {Message} message From sw.js or socket.js, which listen on a channel that is named after the ID. */
  accept({ head, body }) {
    if (!this.clients.has(head.id)) this.clients.set(head.id, new BroadcastChannel(head.id));
    if (head.method === 'POST' && !head.url.endsWith('/do/follow')) this.unansweredPosts.add(head.id);
    if (head.kind === 'poll') {
      this.acknowledge(head.seen);
      this.pollId = head.id;
      if (head.isDue || this.unread.length) this.answerPoll();
    } else this.send({ head: { ...head, headers: { ...head.headers, 'accept-language': language } }, body });
  }

  /** @param {Message} message Stays in `unread`, because a worker that blocks gets no events, and polls instead. */
  send(message) {
    this.unread.push({ ...message, number: ++this.sent });
    this.worker.postMessage(this.unread.at(-1));
    this.answerPoll();
  }

  answerPoll() {
    this.reply({ head: { id: this.pollId, unread: this.unread } });
  }

  /** @param {Message} message */
  reply(message) {
    const { id, kind, type } = message.head;
    this.clients.get(id)?.postMessage(message);
    if (kind === 'ws' && type !== 'websocket.close') return;
    this.clients.get(id)?.close();
    this.clients.delete(id);
    this.unansweredPosts.delete(id);
  }

  /** @param {number} seen The number of the last message that the worker has read. */
  acknowledge(seen) {
    this.unread = this.unread.filter(({ number }) => number > seen);
    this.silentSeconds = 0;
    withdraw(this.busyMessage);
  }

  /** @param {Message & { seen: number }} message From the worker. */
  receive({ head, body, seen }) {
    this.acknowledge(seen);
    if (head.kind === 'failed') this.onFailure(head.type, head.detail);
    else if (head.kind === 'action') this.onAction();
    else if (head.kind === 'job') this.startJob({ head, body });
    else if (head.kind === 'job-end') {
      this.jobWorker?.terminate();
      this.jobWorker = this.spawn(); // each job needs a new one
    } else if (head.kind !== 'heartbeat') this.saving.receive({ head, body });
  }

  /** @param {Message} job */
  startJob({ head, body }) {
    const end = () => this.send({ head: { ...head, kind: 'job-end' } });
    this.jobWorker ??= this.spawn();
    this.jobWorker.onerror = end;
    this.jobWorker.onmessage = ({ data }) => (data.body ? this.send({ head, body: data.body }) : end());
    this.jobWorker.postMessage({ head: { kind: 'run' }, body });
  }

  stop() {
    clearInterval(this.watchdog);
    withdraw(this.busyMessage);
    this.unlock?.(null);
    this.requests.close();
    this.worker.terminate();
    this.jobWorker?.terminate();
    for (const id of this.clients.keys()) this.reply({ head: { id, status: 503, type: 'websocket.close' } });
  }
}
