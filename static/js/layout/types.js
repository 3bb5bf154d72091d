// @ts-check
// The types that the layout and the drawing of the diagram share.

/** @typedef {{ x: number, y: number, w: number, h: number }} Box */
/** @typedef {Record<string, any>} State The cluster, as model/state.js keeps it. */
/** @typedef {Record<string, any>} Plan The result of layout.js. */
/** @typedef {Record<string, Function>} Pen The drawing interface of scene.js. */

/**
 * What decides the layout, besides the cluster and the size of the pane.
 *
 * @typedef {object} View
 * @property {string} level
 * @property {string[]} [open] The open parts of the control plane (parts/names.js).
 * @property {string} [part] The open workload, node or scheduling of a Pod.
 * @property {import('../reconciliations/types.js').Reconciliation | null} [reconciliation] It replaces the level and the parts.
 * @property {typeof import('../by-hand/layout.js')} [byHand] Set while you have a role.
 * @property {Set<string>} [partSubjects] What that part belongs to (parts/links.js).
 * @property {Record<string, boolean>} [layers]
 * @property {boolean} [hasParts] Whether a node shows its components.
 * @property {(subject: string) => boolean} [isPinned] Whether a subject is selected, highlighted or found by a filter.
 * @property {string[]} [highlights] The patterns of a step's subjects.
 * @property {string[]} [omit] What a lab has not introduced.
 * @property {Set<string>} [omitted] Those of them that are left out now (omitted.js).
 * @property {import('../model/tunnels.js').Tunnel[]} [tunnels]
 * @property {string} [selected]
 * @property {boolean} [hasFocus] Whether a step or scene sets `focus`.
 * @property {boolean} [hasSubjects] Whether a step names subjects, or a demo is running.
 * @property {Set<string>} [expanded] The groups that the user has unfolded: `node/NAME` and `control-plane`.
 * @property {{order: string[], page: number}} [heldRows] The rows of workloads, while they keep their places (workloads/holding.js).
 * @property {number} [firstStep] The folding step to keep, although an earlier one fits.
 * @property {import('./node-cards.js').KeptGrid} [keptGrid] The nodes' boxes to keep, if their Pods fit into them.
 * @property {import('../model/traffic-summary.js').TrafficSummary} [traffic]
 * @property {import('../incidents/report.js').Problem[]} [problems]
 */

export {};
