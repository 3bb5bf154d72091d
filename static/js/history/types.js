// @ts-check
// The document of core/web/dashboard/history. Times are seconds on the cluster's clock.

/**
 * @typedef {[start: number, end: number]} Range
 * @typedef {[start: number, end: number, value: number, failing: number]} Point
 * @typedef {[path: string, before: string | null, after: string | null][]} Diff
 * @typedef {{at: number, state: string, tone: string, is_initial: boolean, actor: string, revision: number, cause: number}} Change
 * @typedef {{id: string, kind: string, name: string, subject: string, owner: string, node: string, changes: Change[]}} Lane
 * @typedef {{owner: string, metric: string, points: Point[]}} Chart
 * @typedef {{at: number, text: string, tone: string}} Marker
 * @typedef {{at: number, text: string, start: number, end: number}} Incident
 *
 * @typedef {object} History
 * @property {string} name
 * @property {number} start
 * @property {number} end
 * @property {number} [now]
 * @property {number} omitted
 * @property {Lane[]} lanes
 * @property {Chart[]} charts
 * @property {Marker[]} markers
 * @property {Incident[]} incidents
 * @property {Record<string, Diff>} [diffs] by revision
 *
 * @typedef {{side: number, lane: Lane}} Row `side` is the index of its history, when two are compared
 * @typedef {Row & {change: Change}} Selection
 * @typedef {{title: string, rows: Row[], folded: number}} Group
 */

export {};
