// The wire: first a snapshot by HTTP, then numbered batches over the socket; after a break it resumes where it was.
import { HANG_UP_AFTER, Pulse } from './pulse.js';
import { SERVER_ERROR } from './server-error.js';

const RETRY = [400, 800, 1600, 3000, 5000];
const RETRY_IN_EXAM = 10_000; // a whole class may have a tab of its homework open

export class Feed {
  /** `on`: {snapshot(json), batch(json), report(json), notice(parts), link(state, examUrl)} with state 'live', 'silent', 'lost', 'gone', 'shut', 'exam'. */
  constructor(snapshotUrl, socketPath, on) {
    this.snapshotUrl = snapshotUrl;
    this.socketPath = socketPath;
    this.on = on;
    this.failures = 0;
    this.at = null;
    this.closed = false;
    this.examUrl = null; // of the student's exam, while it closes this cluster
    this.socket = null;
    this.pulse = new Pulse(performance.now());
  }

  async start() {
    const answer = await this.ask();
    if (answer === 404) return this.end();
    if (answer === 403) return this.again(() => (this.at ? this.connect() : this.start())); // the socket names an exam
    if (answer === SERVER_ERROR) return this.again(() => this.start(), 'failed');
    if (!answer) return this.again(() => this.start());
    this.at = answer.at;
    this.pulse.hear(performance.now());
    this.on.snapshot(answer);
    return this.connect();
  }

  /** A snapshot; 404 when the cluster is gone, 403 when it is closed, 500 after an error of the server, null when there is no answer. */
  async ask() {
    try {
      const answer = await fetch(this.snapshotUrl);
      if (answer.ok) return await answer.json();
      return [403, 404, SERVER_ERROR].includes(answer.status) ? answer.status : null;
    } catch {
      return null;
    }
  }

  connect() {
    const scheme = location.protocol === 'https:' ? 'wss' : 'ws';
    this.number = null;
    this.dialled = performance.now();
    const projected = new URLSearchParams(location.search).has('projected') ? '&projected=1' : '';
    const extras = `${this.on.report ? '&reports=1' : ''}${this.on.notice ? '&notices=1' : ''}${projected}`;
    this.socket = new WebSocket(`${scheme}://${location.host}${this.socketPath}?since=${this.at.join('.')}${extras}`);
    this.socket.onmessage = (event) => this.receive(JSON.parse(event.data));
    this.socket.onopen = () => document.hidden && this.tellPresence();
    this.socket.onclose = () => this.again(() => this.connect());
  }

  /** A cluster at whose picture nobody looks may fall asleep; it wakes when somebody does again. */
  tellPresence() {
    this.send(document.hidden ? 'hidden' : 'here');
  }

  send(text) {
    if (this.socket?.readyState === WebSocket.OPEN) this.socket.send(text);
  }

  receive(message) {
    this.examUrl = message.exam ?? null;
    if (this.examUrl) return this.on.link('exam', this.examUrl); // the server closes the socket next
    if (message.t === 'gone') return this.end();
    if (message.t === 'shut') return this.end('shut'); // whoever looks on may not any more
    if (message.t === 'reset') return this.restart();
    this.pulse.hear(performance.now());
    if (message.t === 'tick') return this.on.link('live');
    if (message.t === 'report') return this.on.report(message.report);
    if (message.t === 'notice') return this.on.notice(message.parts);
    if (this.number !== null && message.n > this.number + 1) return this.restart(); // something was lost on the way
    this.number = message.n;
    this.at = [Math.max(this.at[0], message.at[0]), Math.max(this.at[1], message.at[1])];
    this.failures = 0;
    this.on.link('live');
    this.on.batch(message);
  }

  /** Look whether anything was heard lately; called often. A line that has been silent for long is given up. */
  check(now) {
    if (this.closed || this.examUrl || !this.socket) return;
    const state = this.pulse.state(now);
    if (state === 'silent') this.on.link('silent');
    if (state === 'dead' && now - this.dialled > HANG_UP_AFTER) {
      this.hangUp();
      this.again(() => this.connect());
    }
  }

  /** Begin anew with a snapshot: at once, for nothing is lost, as when a cluster was put back. Only who is told so again has to wait. */
  restart() {
    this.hangUp();
    if (this.failures) return this.again(() => this.start());
    this.failures = 1;
    return this.start();
  }

  end(how = 'gone') {
    this.hangUp();
    this.closed = true;
    this.on.link(how);
  }

  hangUp() {
    if (!this.socket) return;
    this.socket.onclose = null;
    this.socket.onmessage = null;
    this.socket.close();
    this.socket = null;
  }

  again(what, link = 'lost') {
    if (this.closed) return;
    if (!this.examUrl) this.on.link(link);
    const wait = this.examUrl ? RETRY_IN_EXAM : RETRY[Math.min(this.failures, RETRY.length - 1)];
    this.failures += 1;
    setTimeout(what, wait);
  }
}
