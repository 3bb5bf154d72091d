// The WebSocket of a shell. It reconnects by itself, unless the server has refused it.
import { tr } from '../language.js';
import { socketAt } from './widget.js';

const FIRST_DELAY = 500; // milliseconds
const LAST_DELAY = 8000;

const wellFormed = (key, value) => (typeof value === 'string' ? value.toWellFormed() : value); // the server drops other JSON
const refusal = (code) => ({
  4403: tr('You no longer have access to this cluster.'),
  4404: tr('The cluster no longer exists.'),
  4410: tr('The live drill has ended, so its terminals are closed.'),
  4429: tr('Too many terminals are open. Close one, and press Enter.'),
})[code];

export class Connection {
  /** `receive` gets each message. `lost` gets a sentence for the user when the socket closes. */
  constructor(address, receive, lost) {
    Object.assign(this, { address, receive, lost, delay: FIRST_DELAY, socket: null });
    this.connect();
  }

  get isOpen() {
    return this.socket?.readyState === WebSocket.OPEN;
  }

  /** Connect now, unless the socket is open or on its way. */
  connect() {
    if (this.socket) return;
    clearTimeout(this.timer);
    this.socket = socketAt(this.address);
    this.socket.onmessage = ({ data }) => {
      const message = JSON.parse(data);
      if (message.t === 'hello') this.delay = FIRST_DELAY;
      this.receive(message);
    };
    this.socket.onclose = ({ code }) => {
      this.socket = null;
      this.lost(refusal(code) ?? tr('The connection was lost. Reconnecting…'));
      if (refusal(code)) return;
      this.timer = setTimeout(() => this.connect(), this.delay);
      this.delay = Math.min(2 * this.delay, LAST_DELAY);
    };
  }

  /** Send a message. It is dropped while the socket is closed. */
  send(message) {
    if (this.isOpen) this.socket.send(JSON.stringify(message, wellFormed));
  }

  close() {
    clearTimeout(this.timer);
    if (!this.socket) return;
    Object.assign(this.socket, { onmessage: null, onclose: null });
    this.socket.close();
  }
}
