// @ts-check
// A recording has its icons in the page.
import { kindIcon as inSprite } from '../../icons.js';

export * from '../../icons.js';

/** @param {string} kind */
export const kindIcon = (kind) => inSprite(kind).replace(/.*#/, '#icon-');
