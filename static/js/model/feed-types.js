// @ts-check
// The types of the live feed, which core/web/dashboard/feed produces. A page gets a snapshot over HTTP, then batches over a
// WebSocket. Times are virtual seconds of the cluster.

/** @typedef {[revision: number, journalSequence: number]} Position */

/** @typedef {Record<string, unknown>} CompactObject What the diagram needs of a Kubernetes object. */

/** @typedef {{ key: string[] } & Record<string, unknown[]>} Columns Compact objects, with one array for each field. */

/** @typedef {Record<string, unknown>} Status The state of etcd, the components, the faults, the clock and the gaps, by part. */

/**
 * A top-level workload, counted from its spec and the Pods that exist.
 *
 * @typedef {object} WorkloadCounts
 * @property {string} resource
 * @property {string} key
 * @property {number} desired
 * @property {number} existing Without terminating and failed Pods. A Job includes its succeeded Pods.
 * @property {number} ready For a Job, its succeeded Pods.
 * @property {number} updated With the current template.
 * @property {string} [autoscaler] The name of a HorizontalPodAutoscaler that scales it.
 * @property {number} changed When its spec last changed, as far as known.
 */

/**
 * Work that a control loop has not done yet. core/analysis/gaps/model.py describes the fields.
 *
 * @typedef {object} Gap
 * @property {'replicasets' | 'pods' | 'binding' | 'start' | 'stop' | 'endpoints' | 'rules' | 'condition'} kind
 * @property {string} reason
 * @property {string} loop
 * @property {string} component
 * @property {string} node
 * @property {string} resource
 * @property {string} key The object may have been deleted.
 * @property {string} workload
 * @property {number} desired
 * @property {number} actual
 * @property {number} work Each Pod that waits for the scheduler or a kubelet, or else 1.
 * @property {number} [omitted_work] That of the omitted gaps with the same component and kind.
 * @property {string[]} missing The first few.
 * @property {string[]} stale The first few.
 * @property {string} text A phrase that follows the object's name, such as "wants 7, has 3".
 * @property {{ target: string, subject: string, state: string, text: string } | null} held_by Why the loop cannot work.
 */

/**
 * The part `gaps` of the status.
 *
 * @typedef {object} Gaps
 * @property {WorkloadCounts[]} workloads
 * @property {Gap[]} open
 * @property {{ workloads: number, open: number, work: number }} [omitted] How many entries a large cluster's lists
 *   leave out, and the work of those gaps.
 */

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
 * @property {Record<string, {text: string, subject: string, at: number, revision: number, account: string}>} last_writes The last
 *   stored write of each controller, and that of any user as `apiserver`.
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
