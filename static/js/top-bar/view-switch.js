// @ts-check
// The switch between the views, and their levels of detail.
// The browser remembers a level that you choose, but not one that a link, lab or demo sets.
import { asked, keepAsked } from '../address.js';
import { LEVELS, MATRICES, initialLevel, isApplication, isMatrix, level, setLevel } from '../level.js';
import { keep, kept } from '../memory.js';
import { setParts } from '../parts/open.js';

const MEMORY = 'cluster-viz.level';
const ZOOMS = ['overview', 'components', 'internals']; // of the Cluster view

/** Whether the user has selected Objects in the Application view. */
export let isNearChosen = asked('distance') === 'near';

export const rememberedLevel = () => kept(MEMORY);

/**
 * The level that zooming `in` or `out` leads to, if the view has one.
 * @param {string} move
 */
export const zoomedLevel = (move) => ZOOMS[ZOOMS.indexOf(level()) + (move === 'in' ? 1 : -1)];

/** A recording has no matrices, because the server computes them. */
const offered = () => LEVELS.filter((name) => !MATRICES.includes(name) || document.getElementById('matrix'));

/** @param {string} name */
export function chooseLevel(name) {
  keep(MEMORY, name);
  keepAsked('level', name);
  setLevel(name);
  setParts([]);
  if (document.getElementById('diagram')?.hidden)
    document.dispatchEvent(new CustomEvent('pane:open', { detail: { name: 'diagram' } }));
}

/** @param {number} step 1 for the next level, or -1 for the previous one */
export const cycleLevel = (step) =>
  chooseLevel(offered().at((offered().indexOf(level()) + step) % offered().length) ?? '');

/**
 * Follow a link to a level. The link disappears, so the keyboard focus moves to the diagram.
 * @param {Event} event
 */
function followLink({ target }) {
  const link = target instanceof Element && target.closest('[data-show-level]');
  if (!link) return;
  chooseLevel(link.getAttribute('data-show-level') ?? '');
  document.getElementById('diagram')?.focus();
}

/** Bind the buttons, and show the level at which this page opens. */
export function bindLevelSwitch() {
  const buttons = document.getElementById('levels')?.querySelectorAll('button') ?? [];
  for (const button of buttons) button.addEventListener('click', () => chooseLevel(button.value));
  // The Application view shows its bar before its script has loaded.
  document.getElementById('application-bar')?.addEventListener('click', ({ target }) => {
    if (!(target instanceof HTMLButtonElement && target.value)) return;
    isNearChosen = target.value === 'application';
    keepAsked('distance', isNearChosen ? 'near' : null);
    chooseLevel(target.value);
  });
  document.addEventListener('click', followLink);
  document.addEventListener('levelchange', () => {
    const pressed = isMatrix() ? MATRICES[0] : isApplication() ? 'application' : 'components';
    for (const button of buttons) button.setAttribute('aria-pressed', String(button.value === pressed));
    if (asked('level') !== null) keepAsked('level', level());
  });
  const initial = initialLevel(
    new URL(location.href).searchParams,
    rememberedLevel(),
    Boolean(document.querySelector('#lab, #caption')),
  );
  setLevel(offered().includes(initial) ? initial : 'components');
}
