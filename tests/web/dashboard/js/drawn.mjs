// A pen that notes where words and shapes come to stand, so that a whole picture can be looked through without a browser.
import { SIZES, width } from '../../../../static/js/draw/letters.js';

const SHAPES = /\b(gauge|block|hollow|fill|track|disc|dot|container|mark|phase)\b/; // beside which words stand, never on them
const BOXES = /\b(cell|chip|stage)\b/; // a word stands inside one or beside it, never on its border
const LETTER = 16; // pixels of a member's sign
const PLAIN = 13;

const box = (x, y, w, h) => ({ left: x, right: x + w, top: y, bottom: y + h });

/** What `draw(pen)` draws: {words: [{text, says, subject, left, right, top, bottom}], shapes: [{name, …}], rooms: [{…}], boxes: [{name, …}]}. */
export function drawn(draw) {
  const found = { words: [], shapes: [], rooms: [], boxes: [] };
  const pen = (says, subject) => ({
    el() {},
    path() {},
    rect(key, x, y, w, h, rx, name) {
      if (/\b(room|tile)\b/.test(name)) found.rooms.push(box(x, y, w, h));
      else if (SHAPES.test(name) && w > 0) found.shapes.push({ name, ...box(x, y, w, h) });
      else if (BOXES.test(name)) found.boxes.push({ name, ...box(x, y, w, h) });
    },
    circle(key, cx, cy, r, name) {
      if (SHAPES.test(name)) found.shapes.push({ name, isRound: true, ...box(cx - r, cy - r, 2 * r, 2 * r) });
    },
    text(key, x, y, text, name = '') {
      if (!text) return;
      const w = width(String(text), name);
      const size = /\bletter\b/.test(name) ? LETTER : SIZES[name.split(' ').find((one) => SIZES[one])] ?? PLAIN;
      const left = / end\b|^end\b/.test(name) ? x - w : /\bmiddle\b/.test(name) ? x - w / 2 : x;
      found.words.push({ text: String(text), name, size, says, subject, ...box(left, y - size * 0.72, w, size * 0.72) });
    },
    inside: () => pen(says, subject),
    group: (key, attributes, paint) => paint(pen(says, subject)),
    button: (key, opens, told, name, paint) => paint(pen(told, opens)),
  });
  draw(pen());
  return found;
}

const SLACK = 1; // pixels that may touch: the letters are measured without their kerning
const touch = (a, b) => a.left < b.right - SLACK && b.left < a.right - SLACK && a.top < b.bottom - SLACK && b.top < a.bottom - SLACK;

const SQUARE = 64; // pixels of the squares in which neighbours are looked for
const ROWS = 4096; // of squares; a higher picture only gets more candidates

/** A function that names what of `things` stands near a box: they are thousands. */
function neighbours(things) {
  const squares = new Map();
  const squaresOf = ({ left, right, top, bottom }) => {
    const list = [];
    for (let x = Math.floor(left / SQUARE); x <= right / SQUARE; x += 1) for (let y = Math.floor(top / SQUARE); y <= bottom / SQUARE; y += 1) list.push(x * ROWS + y);
    return list;
  };
  for (const thing of things) {
    for (const square of squaresOf(thing)) {
      if (!squares.has(square)) squares.set(square, []);
      squares.get(square).push(thing);
    }
  }
  return (thing) => {
    const near = new Set();
    for (const square of squaresOf(thing)) squares.get(square)?.forEach((other) => near.add(other));
    return near;
  };
}

const said = (text) => text.toLowerCase().replace(/…$/, '').trim();

/** What is wrong with it, as sentences: words on words, words on shapes, words that leave their room, names that are nowhere whole. */
export function collisions({ words, shapes, rooms, boxes = [] }) {
  const wrong = [];
  const order = new Map(words.map((one, i) => [one, i]));
  const [wordsNear, shapesNear, roomsNear, boxesNear] = [words, shapes, rooms, boxes].map(neighbours);
  for (const one of words) {
    for (const other of wordsNear(one)) if (order.get(other) > order.get(one) && touch(one, other)) wrong.push(`“${one.text}” and “${other.text}”`);
    if (!/\b(letter|sign)\b/.test(one.name)) for (const shape of shapesNear(one)) if (touch(one, shape)) wrong.push(`“${one.text}” and a ${shape.name}`);
    for (const near of boxesNear(one)) if (touch(one, near) && (one.left < near.left - SLACK || one.right > near.right + SLACK)) wrong.push(`“${one.text}” crosses the border of a ${near.name}`);
    const room = [...roomsNear(one)].findLast((near) => one.top >= near.top && one.bottom <= near.bottom + 20 && one.left < near.right && one.right > near.left);
    if (!room) wrong.push(`“${one.text}” is in no room`);
    else if (one.left < room.left + 2 || one.right > room.right - 2 || one.bottom > room.bottom) wrong.push(`“${one.text}” leaves its room`);
    if (one.text.endsWith('…') && one.says !== undefined && !one.says.toLowerCase().includes(said(one.text))) wrong.push(`“${one.text}” is told nowhere in full: ${one.says}`);
  }
  return wrong;
}
