// The switch for the level of detail. The browser remembers a level that you choose, but not one that a link, lab or demo sets.
import { asked, keepAsked } from './address.js';
import { LEVELS, MATRICES, initialLevel, isMatrix, level, setLevel } from './level.js';
import { keep, kept } from './memory.js';
import { setParts } from './parts/open.js';

const MEMORY = 'cluster-viz.level';

/** A recording has no matrices, because the server computes them. */
const offered = () => LEVELS.filter((name) => !MATRICES.includes(name) || document.getElementById('matrix'));

export function chooseLevel(name) {
  keep(MEMORY, name);
  keepAsked('level', name);
  setLevel(name);
  setParts([]);
}

/** Choose the next level (1) or the previous one (-1). */
export const cycleLevel = (step) => chooseLevel(offered().at((offered().indexOf(level()) + step) % offered().length));

/** Follow a link to a level. The link disappears, so the keyboard focus moves to the diagram. */
function followLink({ target }) {
  const link = target.closest('[data-show-level]');
  if (!link) return;
  link.closest('[popover]')?.hidePopover();
  chooseLevel(link.dataset.showLevel);
  document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'diagram' } }));
  document.getElementById('diagram').focus();
}

/** Bind the buttons, and show the level at which this page opens. */
export function bindLevelSwitch() {
  const buttons = document.querySelectorAll('#levels button');
  for (const button of buttons) button.addEventListener('click', () => chooseLevel(button.value));
  document.addEventListener('click', followLink);
  document.addEventListener('levelchange', () => {
    const pressed = isMatrix() ? MATRICES[0] : level(); // the matrices share a button
    for (const button of buttons) button.setAttribute('aria-pressed', String(button.value === pressed));
    if (asked('level') !== null) keepAsked('level', level());
  });
  const initial = initialLevel(new URL(location).searchParams, kept(MEMORY), Boolean(document.querySelector('#lab, #caption')));
  setLevel(offered().includes(initial) ? initial : 'components');
}
