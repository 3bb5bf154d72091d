// The room of etcd: where its members stand on their ring, and where the lanes of their logs lie. Members + room → coordinates. Pure.
import { width } from '../draw/letters.js';
import { clamp } from '../words.js';

const SIDE = 18; // from the room's edge
const HEAD = 36; // what the room says of itself, on top
const NOTE = 18; // and of the last election, below
const FOOT = 10;
const AXIS = 14; // the indices over the lanes
const RIM = 7; // round a disc: its time-out, or its votes
const SMALLEST = 13; // radius of a disc
const NAMED = 23; // the smallest radius at which a disc holds its member's name
const TALLEST = 520; // of the box
const AIR = 1.5; // of a radius: what is seen of the wire between two members at least

/**
 * {centre, rx, ry, r, rim, spots, lanes, note, clear, taken}: the words of messages may stand where it is `clear`, but not on
 * what is `taken`. The lanes lie below the ring or, where the room is too low for that, beside it: where they leave the discs
 * larger, and then the wires longer.
 */
export function layoutRing(members, room) {
  const inner = { x: room.x + SIDE, y: room.y + HEAD, w: room.w - 2 * SIDE, h: room.h - HEAD - NOTE - FOOT };
  const largest = Math.round(clamp(Math.min(room.w / 15, room.h / 9), NAMED, 44));
  const [best] = [below, beside].map((split) => {
    const { lanes, free } = split(members, inner);
    return { ...ringIn(members, free, largest), lanes };
  }).sort((a, b) => b.r - a.r || b.wire - a.wire);
  const { x, y, w, pitch } = best.lanes;
  const taken = [{ left: x, right: x + w, top: y - AXIS - (best.lanes.role ? 0 : LEADS), bottom: y + pitch * members.length }];
  return { ...best, note: { x: inner.x, y: room.y + room.h - FOOT - 3, w: inner.w }, clear: inner, taken };
}

/** The height, from `least` up, at which every disc in a box `w` wide holds its member's name. */
export function ringHeight(members, w, least) {
  let h = least;
  while (h < TALLEST && layoutRing(members, { x: 0, y: 0, w, h }).r < NAMED) h += 12;
  return h;
}

// -- the lanes --

const ROLE = 92; // pixels for what a member is, behind its name
const LETTER = 18; // or for its letter, before it
const LEADS = 20; // and over the lanes, for who leads

/** Lanes under the ring, each with the name and the role of its member. */
function below(members, { x, y, w, h }) {
  const pitch = clamp(Math.floor((h * 0.3) / members.length), 15, 22);
  const tall = AXIS + members.length * pitch;
  return { lanes: lanesIn(members, { x, y: y + h - tall, w, h: tall }, ROLE), free: { x, y, w, h: h - tall - 4 } };
}

/** Lanes to the left of it, away from the API server's link, with names and letters only. */
function beside(members, { x, y, w, h }) {
  const wide = Math.round(w * 0.43);
  const tall = Math.min(h - LEADS, AXIS + members.length * 24);
  return { lanes: lanesIn(members, { x, y: y + h - tall - 6, w: wide, h: tall }, 0), free: { x: x + wide + SIDE / 2, y, w: w - wide - SIDE / 2, h } };
}

/** A row every `pitch` pixels from `y` on; in each so many `columns`, `step` wide, from `cells` on; `role` pixels for a word. */
function lanesIn(members, { x, y, w, h }, role) {
  const names = Math.max(0, ...members.map(({ name }) => width(name, 'small strong'))) + 8 + (role ? 0 : LETTER);
  const room = w - names - role;
  const columns = clamp(Math.floor(room / (role ? 19 : 13)), 6, 24);
  return { x, y: y + AXIS, w, axis: AXIS, pitch: (h - AXIS) / members.length, names, role, cells: x + names + role, step: room / columns, columns };
}

// -- the ring --

/** With the largest discs between which the wires can still be seen. */
function ringIn(members, free, largest) {
  for (let r = largest; ; r -= 1) {
    const ring = placed(members, free, r);
    if (r <= SMALLEST || ring.wire >= AIR * r) return ring;
  }
}

/** The members on an ellipse, clockwise, as discs of radius `r`; `wire` is what is seen of the shortest way between two. */
function placed(members, free, r) {
  const count = members.length;
  const rim = r + RIM;
  const first = -Math.PI / 2 - (count % 2 ? 0 : Math.PI / count); // an even number has two on top
  const angles = members.map((_, i) => first + (2 * Math.PI * i) / count);
  const [rows, columns] = [angles.map(Math.sin), angles.map(Math.cos)];
  const [top, bottom] = [Math.min(...rows), Math.max(...rows)];
  const ry = count < 3 ? 0 : Math.max(0, (free.h - 2 * rim) / (bottom - top));
  const rx = count === 1 ? 0 : Math.min((free.w / 2 - rim) / Math.max(...columns), 4.5 * r + ry);
  const centre = { x: free.x + free.w / 2, y: count < 3 ? free.y + free.h / 2 : free.y + rim - top * ry };
  const spots = members.map(({ name }, i) => ({ name, x: centre.x + rx * columns[i], y: centre.y + ry * rows[i], r, rim }));
  return { centre, rx, ry, r, rim, spots, wire: free.h < 2 * rim ? 0 : Math.min(free.w, shortestDistance(spots) - 2 * rim) };
}

function shortestDistance(spots) {
  let shortest = Infinity;
  for (let i = 0; i < spots.length; i += 1) {
    for (let j = i + 1; j < spots.length; j += 1) shortest = Math.min(shortest, Math.hypot(spots[i].x - spots[j].x, spots[i].y - spots[j].y));
  }
  return shortest;
}

/**
 * The parts of a candidate's rim, one for each vote, as [voter, from, to] in radians: each turned to who gives it, as far as
 * equal parts can be; its own looks outwards.
 */
export function ballots({ spots, centre }, candidate, voters) {
  const own = spots.find(({ name }) => name === candidate);
  const aims = spots.filter(({ name }) => voters.includes(name)).map((spot) => [spot.name, spot === own ? towards(centre, own) : towards(own, spot)]);
  const part = (2 * Math.PI) / aims.length;
  const sorted = aims.sort((a, b) => a[1] - b[1]);
  const off = sorted.map(([, aim], i) => aim - i * part);
  const turn = Math.atan2(sum(off.map(Math.sin)), sum(off.map(Math.cos)));
  return sorted.map(([name], i) => [name, turn + (i - 0.5) * part, turn + (i + 0.5) * part]);
}

const towards = (a, b) => Math.atan2(b.y - a.y, b.x - a.x);
const sum = (numbers) => numbers.reduce((total, one) => total + one, 0);
