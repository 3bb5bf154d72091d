// Looking closer: wheel, two fingers, dragging, keys and buttons. While a hand moves the picture it is only shifted and stretched as it is;
// it is drawn anew, with more in it, when the hand rests.
import { asked, keepAsked } from './address.js';
import { level, setLevel } from './level.js';
import { chooseLevel, zoomedLevel } from './top-bar/view-switch.js';
import { MOVES, closer, fromTexts, layersToText, moved, next, switched, zoomToText } from './view.js';

const REST = 160; // milliseconds after which a hand rests
const WHEEL = 0.0016; // of a pixel of a wheel's way, in powers of e
const LINE = 16; // pixels of a line, where a wheel counts lines
const PINCH = 5; // two fingers on a touchpad come as a slow wheel
const STILL = 5; // pixels a pointer may move in a click

export class Zoom {
  /** `redraw()` draws all of the picture anew. */
  constructor(picture, redraw) {
    this.picture = picture;
    this.redraw = redraw;
    this.hand = null; // where a hand has the picture now
    this.fingers = new Map();
    this.stop = 0; // of the tour
    this.bar = document.querySelector('.top');
    this.listen(picture.viewport);
    document.addEventListener('levelchange', () => {
      this.stop = 0;
      picture.viewport.scrollTop = 0;
      this.look(MOVES.all(this.view)); // things are elsewhere at another level
    });
    this.look(fromTexts(asked('zoom'), asked('hide')));
  }

  /** How one looks at it, also while it moves. */
  get view() {
    return this.hand ?? this.picture.view;
  }

  listen(room) {
    room.addEventListener('wheel', (event) => this.roll(event), { passive: false });
    room.addEventListener('pointerdown', (event) => this.touch(event));
    room.addEventListener('pointermove', (event) => this.drag(event));
    for (const name of ['pointerup', 'pointercancel']) room.addEventListener(name, (event) => this.fingers.delete(event.pointerId));
    room.addEventListener('click', (event) => this.isDragged && event.detail && event.stopPropagation(), true); // the end of a drag is no click
    room.addEventListener('focusin', ({ target }) => this.reveal(target));
    this.bar.addEventListener('click', ({ target }) => {
      const { move, layer } = target.closest('button')?.dataset ?? {};
      if (move && this.view.zoom === 1 && zoomedLevel(move)) chooseLevel(zoomedLevel(move));
      else if (move) this.move(move);
      if (layer) this.turn(layer);
    });
  }

  /** Where a pointer is, in parts of the picture. */
  pointAt({ clientX, clientY }) {
    const { viewport } = this.picture;
    const { left, top } = viewport.getBoundingClientRect();
    const { clientWidth: width, clientHeight: height } = this.picture.overlay.canvas;
    const { x, y, zoom } = this.view;
    return { x: x + ((clientX - left) / width - 0.5) / zoom, y: y + ((clientY - top + viewport.scrollTop) / height - 0.5) / zoom };
  }

  get isFixed() {
    return !this.picture.isShown || !this.picture.stage.plan || Boolean(this.picture.part || this.picture.byHand);
  }

  roll(event) {
    const isPinch = event.ctrlKey;
    if (this.isFixed || (!isPinch && (this.picture.overflows || document.documentElement.scrollHeight > innerHeight + 1))) return; // it scrolls
    event.preventDefault();
    const way = event.deltaY * (event.deltaMode === WheelEvent.DOM_DELTA_LINE ? LINE : 1) * (isPinch ? PINCH : 1);
    this.shift(closer(this.view, Math.exp(-way * WHEEL), this.pointAt(event)));
  }

  touch(event) {
    this.isDragged = false;
    if (!event.button && !this.isFixed) this.fingers.set(event.pointerId, { at: event, from: event });
  }

  drag(event) {
    const finger = this.fingers.get(event.pointerId);
    if (!finger || (this.fingers.size === 1 && this.view.zoom === 1)) return;
    if (!this.isDragged && apart(event, finger.from) < STILL) return;
    if (!this.isDragged) this.picture.viewport.setPointerCapture(event.pointerId);
    this.isDragged = true;
    const [before, other] = [finger.at, [...this.fingers.values()].find((one) => one !== finger)?.at];
    finger.at = event;
    if (other) return this.shift(closer(this.view, apart(event, other) / (apart(before, other) || 1), this.pointAt(between(event, other))));
    const [here, there] = [before, event].map((one) => this.pointAt(one));
    return this.shift(moved(this.view, here.x - there.x, here.y - there.y));
  }

  /** Stretch what is drawn until the hand rests. */
  shift(view) {
    this.hand = view;
    this.picture.shift(view);
    this.tell();
    clearTimeout(this.resting);
    this.resting = setTimeout(() => this.look(this.hand), REST);
  }

  /** Look at it so, keep that in the address, and say so on the buttons. */
  look(view) {
    clearTimeout(this.resting);
    this.hand = null;
    this.picture.look(view);
    keepAsked('zoom', zoomToText(view));
    keepAsked('hide', layersToText(view.layers));
    if (asked('zoom') !== null || asked('hide') !== null) keepAsked('level', level()); // without it, they would mean Internals
    this.tell();
    this.redraw();
  }

  /** What a key or a button asks for: `in`, `out` or `all`. */
  move(name) {
    if (this.isFixed) return;
    this.stop = 0;
    this.look(MOVES[name](this.view));
  }

  /** From room to room (1, or -1 for back). */
  tour(way) {
    if (this.isFixed) return;
    const [stop, view] = next(this.view, this.stop, way, this.picture.stage.plan);
    this.stop = stop;
    this.look(view);
  }

  /** Show or hide a layer of Internals. */
  turn(layer) {
    setLevel('internals');
    this.look(switched(this.view, layer));
  }

  /** What gets the focus by a key is seen. */
  reveal(target) {
    if (this.isFixed || this.view.zoom === 1 || !target.matches('.hit:focus-visible')) return;
    const [thing, room] = [target, this.picture.viewport].map((one) => one.getBoundingClientRect());
    if (thing.left >= room.left && thing.right <= room.right && thing.top >= room.top && thing.bottom <= room.bottom) return;
    const { x, y } = this.pointAt({ clientX: thing.left + thing.width / 2, clientY: thing.top + thing.height / 2 });
    this.look(moved(this.view, x - this.view.x, y - this.view.y));
  }

  tell() {
    const { zoom, layers } = this.view;
    this.bar.querySelector('[data-move="all"]').textContent = `${Math.round(100 * zoom)} %`;
    this.bar.querySelector('[data-move="all"]').hidden = zoom === 1;
    this.bar.querySelector('[data-move="out"]').ariaDisabled = String(zoom === 1 && !zoomedLevel('out'));
    for (const button of this.bar.querySelectorAll('[data-layer]')) button.setAttribute('aria-pressed', String(layers[button.dataset.layer]));
  }
}

const apart = (a, b) => Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY);
const between = (a, b) => ({ clientX: (a.clientX + b.clientX) / 2, clientY: (a.clientY + b.clientY) / 2 });
