// @ts-check
// The types of the live feed, which core/web/dashboard/feed produces. A page gets a snapshot over HTTP, then batches over a
// WebSocket. Times are virtual seconds of the cluster.

/** @typedef {[revision: number, journalSequence: number]} Position */

/** @typedef {Record<string, unknown>} CompactObject What the diagram needs of a Kubernetes object. */

/** @typedef {{ key: string[] } & Record<string, unknown[]>} Columns Compact objects, with one array for each field. */

/** @typedef {Record<string, unknown>} Status The state of etcd, the components, the faults and the clock, by part. */

/** @typedef {{ s: number } & Record<string, unknown>} TrafficEvent A journal event that counts requests. */

/**
 * A journal event, with its kind `k` and sequence number `s`. docs/reference/journal.md lists each kind's other fields.
 *
 * @typedef {{ k: string, s: number, at: number, actor: string } & Record<string, unknown>} JournalEvent
 */

/**
 * A change of an object. `state` is null if the object was deleted.
 *
 * @typedef {[resource: string, key: string, state: CompactObject | null, actor: string, revision: number]} ObjectChange
 */

/**
 * @typedef {object} Snapshot
 * @property {'snapshot'} t
 * @property {Position} at Where the batches continue.
 * @property {number} now
 * @property {number} started When the cluster started.
 * @property {Status} status
 * @property {Position} status_at The status includes everything up to here.
 * @property {Record<string, string[]>} loops The names of the control loops, by family.
 * @property {Record<string, Columns>} objects By resource.
 * @property {JournalEvent[]} journal The recent past.
 * @property {TrafficEvent[]} traffic
 * @property {(number | null)[]} [steps] In a snapshot of the past: when the previous and the next change occur.
 * @property {boolean} [noted] In a snapshot of the past: whether the journal has the requests of that time.
 */

/**
 * @typedef {object} Batch
 * @property {'batch'} t
 * @property {number} n Counts the batches. After a gap, the page needs a new snapshot.
 * @property {Position} at
 * @property {number} now
 * @property {ObjectChange[]} objects
 * @property {JournalEvent[]} journal
 * @property {[second: number, changes: number, changesByUsers: number][]} [counts]
 * @property {boolean} [troubled] Whether some of the requests in `traffic` are slow or failing.
 * @property {TrafficEvent[]} [traffic]
 * @property {boolean} [typed_call] A call that a user typed has ended.
 * @property {string[]} [failed_calls] An opaque ID for each way in which calls or lookups have failed.
 * @property {Status} [status] The parts that changed.
 * @property {Position} [status_at]
 */

/** @typedef {Batch | { t: 'tick' | 'reset' | 'gone' | 'shut', exam?: string }} FeedMessage Anything that the WebSocket delivers. */

export {};
