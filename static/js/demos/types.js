// @ts-check
// The content of an exported demo, which core/teaching/demos/export writes.
/** @import {Reconciliation} from '../reconciliations/types.js' */

/**
 * @typedef {object} Diagram What a live page would request from the server.
 * @property {import('../incidents/report.js').Report} report
 * @property {import('../application/types.js').Document} [application]
 * @property {import('../matrix/table.js').Matrix} [matrix]
 * @property {string} [part] HTML
 * @property {Record<string, string>} [by_hand] The HTML of each role's card, by the name of its part.
 *
 * @typedef {object} Frame It has either a snapshot or a batch of the feed.
 * @property {any} [snapshot]
 * @property {any} [batch]
 * @property {Diagram | null} diagram Null until the script has named the scene's subjects.
 * @property {number} wall The seconds that a live audience would have waited so far.
 * @property {number} speed
 *
 * @typedef {{before: Frame[], still: Frame, after: Frame[], caption: string, panel: string, reconciliation: Reconciliation | null}} Scene
 */
export {};
