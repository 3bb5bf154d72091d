// @ts-check
// The buttons that scale a workload from its row. They send the same action as those in the workload's panel.
/** @import {Box, Pen, State} from '../layout/types.js' */
/** @import {Workload} from './rows.js' */
import { tr } from '../language.js';
import { CORNER } from '../layout/rhythm.js';
import { isHidden } from '../model/hidden.js';
import { called } from '../words.js';

export const STEPPER = { w: 48, from: 250 }; // the width of both buttons, and of the narrowest row that has them
const SCALABLE = ['deployments.apps', 'statefulsets.apps', 'replicasets.apps', 'replicationcontrollers'];

/** @type {(state: State) => boolean} Whether the user may scale on this page, at the time and the step that it shows. */
export function offersScaling(state) {
  if (!globalThis.document?.getElementById?.('send-scale')) return false; // a viewer, an exam or a recording
  const { was, hiddenControls = '' } = document.body.dataset;
  return was !== 'true' && !hiddenControls.split(' ').includes('scale') && !isHidden(state);
}

/** @type {(pen: Pen, workload: Workload, place: Box) => void} */
export function drawStepper(pen, { resource, key, desired, autoscaler }, { x, y, w, h }) {
  if (!SCALABLE.includes(resource)) return;
  const name = called(key);
  const note = autoscaler ? `, ${tr('scaled by autoscaler {name}', { name: autoscaler })}` : '';
  const buttons = [
    { step: '-1', label: tr('Scale {name} down', { name }), sign: 'm-3.5 0h7' },
    { step: '+1', label: tr('Scale {name} up', { name }), sign: 'm-3.5 0h7m-3.5 -3.5v7' },
  ];
  for (const [index, { step, label, sign }] of buttons.entries()) {
    const left = x + (index * w) / 2;
    const paint = (/** @type {Pen} */ inside) => {
      inside.el('title', 'title', {}, label + note);
      inside.rect('target', left, y, w / 2, h, 0, 'rows-area');
      inside.rect('face', left + 2, y + h / 2 - 8, w / 2 - 4, 16, CORNER.mark + 1, 'step-face');
      inside.path('sign', `M${left + w / 4} ${y + h / 2}${sign}`, 'glyph');
    };
    pen.button(`${step} ${resource}/${key}`, null, label + note, 'row-button', paint, {
      'data-scale-target': `${resource}/${key}`,
      'data-scale-step': step,
      'aria-disabled': step === '-1' && !desired ? 'true' : null,
    });
  }
}

/**
 * `sender` is the hidden element through which htmx posts the action. It queues the steps, so quick clicks add up.
 * @type {(sender: HTMLElement, svg: SVGElement, redraw: () => void) => void}
 */
export function bindSteppers(sender, svg, redraw) {
  svg.addEventListener('click', ({ target }) => {
    const button = /** @type {Element} */ (target).closest('[data-scale-step]:not([aria-disabled])');
    if (!(button instanceof SVGElement) || document.body.dataset.was === 'true') return;
    Object.assign(sender.dataset, { target: button.dataset.scaleTarget, to: button.dataset.scaleStep });
    sender.click();
  });
  new MutationObserver(redraw).observe(document.body, { attributeFilter: ['data-was', 'data-hidden-controls'] });
}
