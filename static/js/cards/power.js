// @ts-check
// The power button of a node, an etcd member or a component. The `x` key does the same for the card that has the focus.
/** @import {Pen, State} from '../layout/types.js' */
/** @import {Circle} from '../marks/types.js' */
import { listenEverywhere } from '../keys.js';
import { trc } from '../language.js';
import { drawIcon, faultAttributes } from './card.js';
import { PowerPresses } from './power-presses.js';

export const POWER = 24; // the least size of the pointer's target

/** @type {Record<string, string>} */
const LABELS = {
  kill: trc('a button', 'Kill'),
  restart: trc('a button', 'Restart'),
  resume: trc('a button', 'Resume'),
};

/** Whether the user may inject faults on this page, at the time and the lab step that it shows. */
function isOffered() {
  const { may = '', was, team, hiddenControls = '' } = globalThis.document?.body?.dataset ?? {};
  if (team !== undefined) return false;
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
 * Resolves to whether the server accepted the fault.
 * @type {(sender: HTMLElement, verb: string, target: string) => Promise<boolean>}
 */
function post(sender, verb, target) {
  return new Promise((resolve) => {
    const finish = (/** @type {Event} */ event) => {
      const isAccepted = /** @type {CustomEvent} */ (event).detail.ctx.response?.status < 300;
      setTimeout(resolve, 0, isAccepted); // until then, htmx counts the request as running
    };
    sender.addEventListener('htmx:finally:request', finish, { once: true });
    Object.assign(sender.dataset, { verb, target });
    sender.click();
  });
}

/**
 * Calls `listener` once for each target whose verb a drawing has changed. A card and its button both have the verb.
 * @type {(diagram: HTMLElement, listener: (target: string, verb: string) => void) => void}
 */
function onVerbChange(diagram, listener) {
  const observer = new MutationObserver((changes) => {
    const changed = changes.map(({ target }) => /** @type {SVGElement} */ (target).dataset);
    const verbs = new Map(changed.map(({ faultTarget = '', faultVerb = '' }) => [faultTarget, faultVerb]));
    for (const [target, verb] of verbs) listener(target, verb);
  });
  observer.observe(diagram, { subtree: true, attributeFilter: ['data-fault-verb'] });
}

/**
 * `sender` is the hidden element through which htmx posts the fault. `diagram` contains the drawing and the open part.
 * @type {(sender: HTMLElement, diagram: HTMLElement, redraw: () => void) => void}
 */
export function bindPowerButtons(sender, diagram, redraw) {
  const presses = new PowerPresses();
  let sent = Promise.resolve(); // the server must get the presses in their order
  const send = (/** @type {SVGElement | null} */ source) => {
    if (!source || 'team' in document.body.dataset) return;
    if (document.body.dataset.was === 'true' || source.closest('[data-reconciliation="past"]')) return;
    const { faultVerb = '', faultTarget: target = '' } = source.dataset;
    const verb = presses.press(target, faultVerb, performance.now());
    sent = sent.then(async () => {
      if (!(await post(sender, verb, target))) presses.forget(target);
    });
  };
  onVerbChange(diagram, (target, verb) => presses.drawn(target, verb));
  diagram.addEventListener('click', ({ target }) => send(/** @type {Element} */ (target).closest('.power')));
  listenEverywhere({ x: () => send(diagram.querySelector('[data-fault-verb]:focus')) });
  new MutationObserver(redraw).observe(document.body, { attributeFilter: ['data-was', 'data-hidden-controls'] });
}
