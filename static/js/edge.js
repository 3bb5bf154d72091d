// The edge between the picture and its panel: dragged, or moved by keys. How wide the panel is, this browser remembers.
import { keep, kept } from './memory.js';

const NAME = 'cluster-viz.side';
const LEAST = 280; // pixels, before everything grows with the window
const MOST = 0.7; // of the window
export const STEP = 60;

/** A width that leaves room for both, in a window of `room` pixels. Pure. */
export const bounded = (width, room) => Math.round(Math.max(LEAST, Math.min(width, room * MOST)));

/** Bind the edge; answers how to move it by so many pixels to the left. */
export function bindEdge(page = document.body) {
  const edge = document.querySelector('#edge > div');
  const side = document.getElementById('side');
  const grow = () => Number(getComputedStyle(page).getPropertyValue('--grow')) || 1;
  const room = () => innerWidth / grow();

  const set = (width) => {
    const wide = bounded(width, room());
    page.style.setProperty('--kept', `${wide}px`);
    edge.setAttribute('aria-valuenow', String(wide));
    edge.setAttribute('aria-valuemax', String(bounded(Infinity, room())));
    return wide;
  };
  const save = (width) => keep(NAME, String(set(width)));
  const reset = () => {
    page.style.removeProperty('--kept');
    keep(NAME, '');
  };
  const now = () => side.getBoundingClientRect().width / grow();
  const move = (by) => save(now() + by);
  const at = (event) => (innerWidth - event.clientX) / grow();

  edge.addEventListener('pointerdown', (event) => {
    event.preventDefault(); // no text is selected meanwhile
    edge.setPointerCapture(event.pointerId);
  });
  edge.addEventListener('pointermove', (event) => edge.hasPointerCapture(event.pointerId) && set(at(event)));
  edge.addEventListener('pointerup', (event) => edge.hasPointerCapture(event.pointerId) && save(at(event)));
  edge.addEventListener('dblclick', reset);
  edge.addEventListener('keydown', (event) => {
    const by = { ArrowLeft: STEP, ArrowRight: -STEP }[event.key];
    if (by) move(by);
    else if (event.key === 'Home') reset();
    else return;
    event.preventDefault();
    event.stopPropagation();
  });
  if (Number(kept(NAME))) set(Number(kept(NAME)));
  return move;
}
