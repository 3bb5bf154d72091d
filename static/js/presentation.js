// Applies the level of detail, the focus and the highlights of a lab step or a demo scene.
//
//   present({ level: 'overview', highlight: ['pod/default/web-*', 'node/worker-1'] });
//
// A highlight is a ring around its subject. Nothing else is dimmed, because the highlight stays for as long as the step does.
import { svg } from './dom.js';
import { canonicalLevel, isApplication, levelFor, setLevel } from './level.js';
import { setParts } from './parts/open.js';
import { elementsFor, shape, spots, spotsOf } from './spotlight.js';

const layer = svg('svg', { id: 'highlights', 'aria-hidden': 'true' });
document.getElementById('spotlight').after(layer);

let patterns = [];
let drawn = '[]';
let isRevealed = true;
let lastNamed = '';

/** What the current step asks for. The Application view fills its pane with the subjects in `focus`. */
export const presented = { level: '', focus: [], highlight: [], hidesFields: false };

/** Whether showing `level` would undo a user's own switch to the Application view, or away from it. */
const undoesChoice = (level) => Boolean(presented.level) && [level, presented.level].every((name) => isApplication(name) !== isApplication());

/**
 * Call this once when a step begins. An empty `level` keeps the current one; `highlight` replaces the previous highlights, and `parts` the
 * open parts. Without `focus`, the highlights are the focus, except on the traffic map.
 */
export function present({ level: named = '', highlight = [], parts = null, focus = [], isDefaultFocus = !focus.length, isPrediction = false }) {
  lastNamed = named || lastNamed;
  const needed = levelFor(lastNamed, highlight);
  const level = named || canonicalLevel(needed) !== presented.level ? needed : '';
  presented.hidesFields = lastNamed === 'objects' && isPrediction && isDefaultFocus;
  document.body.toggleAttribute('data-has-focus', !isDefaultFocus);
  document.body.toggleAttribute('data-shows-ids', highlight.some((subject) => subject.endsWith('#sandbox')));
  patterns = highlight;
  presented.highlight = highlight;
  isRevealed = !highlight.length;
  document.dispatchEvent(new CustomEvent('diagram:highlight', { detail: [...highlight, ...focus].map((subject) => subject.split('#')[0]) }));
  if (!undoesChoice(level)) {
    setLevel(level);
    if (parts) setParts(parts);
  }
  presented.level = canonicalLevel(level) || presented.level;
  presented.focus = focus.length || presented.level === 'traffic' ? focus : highlight;
  document.body.dataset.stepLevel = presented.level;
  document.getElementById('show-cluster').dataset.showLevel = !presented.level || isApplication(presented.level) ? 'components' : presented.level;
  document.getElementById('show-application')?.setAttribute('data-show-level', presented.level);
  draw();
}

function draw() {
  if (!patterns.length && drawn === '[]') return;
  if (!isRevealed) reveal();
  const found = spotsOf(patterns, layer).map((spot) => (isApplication() ? snug(spot) : { ...spot, rx: 6 }));
  layer.style.clipPath = isApplication() ? withoutBadges() : '';
  if (JSON.stringify(found) === drawn) return;
  drawn = JSON.stringify(found);
  layer.replaceChildren(...found.map((spot) => shape(spot, 'halo-ring')), ...found.map((spot) => shape(spot, 'highlight')));
}

/** The Application view's cards stand close together, and lines end at their edges. */
const snug = ({ x, y, width, height }) => ({ x: x + 3, y: y + 3, width: width - 6, height: height - 6, rx: 9 });

/** A clip path that interrupts a ring at the badge and the port on a card's edge. */
function withoutBadges() {
  const badges = [...document.querySelectorAll(':is(.app-incident, .app-notice) > circle, .app-port')].map((badge) => badge.getBoundingClientRect());
  const holes = spots(badges, layer.getBoundingClientRect()).map(({ x, y, width, height }) => `M${x} ${y}h${width}v${height}H${x}z`);
  return `path(evenodd, "M0 0H${innerWidth}V${innerHeight}H0z${holes.join('')}")`;
}

/** Scroll the diagram to the first highlight, once for each step and level. */
function reveal() {
  const [first] = elementsFor(patterns);
  if (!first) return;
  isRevealed = true;
  const scroller = first.closest('[data-scrolls]');
  if (!scroller || scroller.querySelector('.app-card[data-tone="bad"], .app-line[data-state="broken"]')) return; // a failure stays in sight
  const [box, view] = [first, scroller].map((one) => one.getBoundingClientRect());
  if (box.top < view.top || box.bottom > view.bottom) scroller.scrollTop += box.top - view.top - view.height / 4;
}

document.addEventListener('diagram:drawn', draw);
document.addEventListener('levelchange', () => {
  isRevealed = false;
  draw();
});
