// @ts-check
// The description of a reconciliation, as core/web/dashboard/reconciliations sends it.

/** @typedef {{ text: string, detail: string }} Part */
/** @typedef {{ kind: 'watch' | 'write' | 'stored', text: string }} Message */

/**
 * @typedef {object} Row A stored object.
 * @property {string} subject
 * @property {string} parent The subject of its owner, or ''.
 * @property {string} owner The name of that owner.
 * @property {number} depth
 * @property {number} rank Its place in the order of importance. An owner comes before its dependents.
 * @property {string} kind
 * @property {string} name
 * @property {string} fact
 * @property {boolean} is_written
 * @property {boolean} is_new
 * @property {string[]} fields
 */

/**
 * @typedef {object} Reconciliation
 * @property {string} title
 * @property {string} place Where the actor stands (places.js).
 * @property {string[]} actors
 * @property {Part | null} woken_by
 * @property {Part | null} compared
 * @property {Part} wrote
 * @property {Message[]} messages
 * @property {{ workload: string, rows: Row[], total: number }} stored
 * @property {string[]} written
 * @property {number[]} revisions
 * @property {number} [write] The revision whose trace it belongs to. The remaining fields exist only in a trace.
 * @property {number} [index]
 * @property {number} [count]
 * @property {number} [at] Seconds on the cluster's clock.
 * @property {string[]} [spans] Its rows in the Follow panel.
 * @property {any} [snapshot] The cluster right after it.
 */

/**
 * The query of reconciliation.json: a step's number in the journal, or a write and a place in its trace.
 * @typedef {{ step?: number, follow?: string | number, index?: number, span?: string, snapshot?: string, at?: string }} Query
 */

export {};
