// @ts-check
// The power button of a node, an etcd member or a component. The `x` key does the same for the card that has the focus.
/** @import {Pen, State} from '../layout/types.js' */
/** @import {Circle} from '../marks/types.js' */
import { listenEverywhere } from '../keys.js';
import { trc } from '../language.js';
import { drawIcon, faultAttributes } from './card.js';

export const POWER = 24; // the least size of the pointer's target

/** @type {Record<string, string>} */
const LABELS = {
  kill: trc('a button', 'Kill'),
  restart: trc('a button', 'Restart'),
  resume: trc('a button', 'Resume'),
};

/** Whether the user may inject faults on this page, at the time and the lab step that it shows. */
function isOffered() {
  const { may = '', was, hiddenControls = '' } = globalThis.document?.body?.dataset ?? {};
  return may.split(' ').includes('work') && was !== 'true' && !hiddenControls.split(' ').includes('power');
}

/**
 * Draws nothing where the user may not use the button. `pen` must not be that of another button.
 * @type {(pen: Pen, state: State, row: any, circle: Circle) => void}
 */
export function drawPowerButton(pen, state, row, { x, y, r }) {
  const attributes = faultAttributes(state, row);
  const verb = attributes['data-fault-verb'];
  if (!verb || !isOffered()) return;
  const label = `${LABELS[verb]} ${row.name}`;
  const paint = (/** @type {Pen} */ inside) => {
    inside.el('title', 'title', {}, label);
    inside.rect('target', x - POWER / 2, y - POWER / 2, POWER, POWER, 0, 'power-target');
    inside.circle('face', x, y, r, 'power-face');
    drawIcon(inside, 'power', { x: x - 0.6 * r, y, size: 1.2 * r }, '');
  };
  pen.button(`power-${row.name}`, null, label, 'power', paint, attributes);
}

/**
 * `sender` is the hidden element through which htmx posts the fault.
 * @type {(sender: HTMLElement, svg: SVGElement, redraw: () => void) => void}
 */
export function bindPowerButtons(sender, svg, redraw) {
  const send = (/** @type {SVGElement | null} */ source) => {
    if (!source || document.body.dataset.was === 'true') return;
    Object.assign(sender.dataset, { verb: source.dataset.faultVerb, target: source.dataset.faultTarget });
    sender.click();
  };
  svg.addEventListener('click', ({ target, detail }) => {
    if (detail < 2) send(/** @type {Element} */ (target).closest('.power')); // a double click would undo itself
  });
  listenEverywhere({ x: () => send(svg.querySelector('[data-fault-verb]:focus')) });
  new MutationObserver(redraw).observe(document.body, { attributeFilter: ['data-was', 'data-hidden-controls'] });
}
