// @ts-check
// The reconciliation that a demo's scene or a lab's step draws. Their own text describes it.
/** @import {Reconciliation} from './types.js' */
import { level } from '../level.js';
import { openControlParts, openDetail } from '../parts/open.js';

/** @type {Reconciliation | null} */
let scripted = null;

/** @param {Reconciliation | null} shown */
export function setSceneReconciliation(shown) {
  scripted = shown;
}

/** It gives way to another level or a part that the presenter opens. */
export function sceneReconciliation() {
  const isSceneView = level() === 'components' && !openDetail() && !openControlParts().length;
  return isSceneView ? scripted : null;
}
