// How one looks at the picture: {x, y, zoom, layers}. `x`, `y` is the middle of what is seen, in parts of the picture, so that it is the same
// in a window of any size; the layers are what can be switched off. Pure: each function answers another view.
import { WHOLE } from './layout.js';
import { clamp } from './words.js';

const CLOSEST = 16;
const STEP = 1.4; // from one zoom to the next, with a key or a button

/** The same look, never past the picture's edges. */
function within(view) {
  const zoom = clamp(view.zoom, 1, CLOSEST);
  const edge = 0.5 / zoom;
  return { ...view, zoom, x: clamp(view.x, edge, 1 - edge), y: clamp(view.y, edge, 1 - edge) };
}

/** `times` closer, with the point (x, y) where it was. */
export function closer(view, times, { x, y }) {
  const zoom = clamp(view.zoom * times, 1, CLOSEST);
  const left = view.zoom / zoom;
  return within({ ...view, zoom, x: x + (view.x - x) * left, y: y + (view.y - y) * left });
}

/** What the keys and buttons do. */
export const MOVES = {
  in: (view) => closer(view, STEP, view),
  out: (view) => closer(view, 1 / STEP, view),
  all: (view) => ({ ...view, x: 0.5, y: 0.5, zoom: 1 }),
};

export const moved = (view, dx, dy) => within({ ...view, x: view.x + dx, y: view.y + dy });

const AROUND = 14; // pixels around what is looked at

/** A look at some rooms, as close as they allow. */
function at(view, rooms, { width, height }) {
  const [left, top] = [Math.min(...rooms.map((room) => room.x)) - AROUND, Math.min(...rooms.map((room) => room.y)) - AROUND];
  const w = Math.max(...rooms.map((room) => room.x + room.w)) + AROUND - left;
  const h = Math.max(...rooms.map((room) => room.y + room.h)) + AROUND - top;
  return within({ ...view, zoom: Math.min(width / w, height / h), x: (left + w / 2) / width, y: (top + h / 2) / height });
}

/** The stop after (`way` 1) or before (-1) the `stop`th of the plan's tour: [its number, the view of it]. Stop 0 shows everything. */
export function next(view, stop, way, plan) {
  const stops = plan.tour.length + 1;
  const number = (stop + way + stops) % stops;
  if (!number) return [0, MOVES.all(view)];
  const rooms = plan.tour[number - 1];
  return rooms.length ? [number, at(view, rooms, plan)] : next(view, number, way, plan);
}

// -- in the page's address: `?zoom=2.5,430,120` (how close, and the middle in thousandths) and `?hide=messages` ---------------

export const zoomToText = ({ zoom, x, y }) => (zoom === 1 ? null : [zoom.toFixed(2), (1000 * x).toFixed(), (1000 * y).toFixed()].join());

export const layersToText = (layers) => Object.keys(layers).filter((name) => !layers[name]).join() || null;

/** The look that a link names; what it does not say, or says wrongly, is as it is for everybody. */
export function fromTexts(zoomed, hidden) {
  const [zoom, x, y] = (zoomed ?? '').split(',').map(Number);
  const names = (hidden ?? '').split(',');
  const layers = sensible(Object.fromEntries(Object.keys(WHOLE.layers).map((name) => [name, !names.includes(name)])), 'objects');
  return zoom > 1 && !Number.isNaN(x + y) ? within({ zoom, x: x / 1000, y: y / 1000, layers }) : { ...WHOLE, layers };
}

/** Of objects and components one is always shown; `last` was switched off last. */
function sensible(layers, last) {
  if (layers.objects || layers.components) return layers;
  return { ...layers, [last === 'objects' ? 'components' : 'objects']: true };
}

export const switched = (view, name) => ({ ...view, layers: sensible({ ...view.layers, [name]: !view.layers[name] }, name) });
