// @ts-check
// Collects what the feed reports during one step: which subjects have changed, and which period a replay shows. Pure.
import { isDeed } from '../director.js';
import { FAULT, RAFT_ROLE, ROLES, RUNTIME } from '../events.gen.js';
import { objectSubject } from '../model/subjects.js';

const SUBJECTS_MAX = 40;
const PAUSE_BETWEEN_ACTIONS = 5; // virtual seconds; actions that follow each other sooner are one change
const LEAD = 1; // virtual seconds before the change at which a replay starts
const REPLAY_SECONDS = 8; // a longer period is played faster

export class StepChanges {
  /** @type {string[]} Newest first. */
  changed = [];
  /** @type {Set<string>} */
  created = new Set();
  /** @type {Set<string>} The workloads that are scaled to zero, and the Pods that are terminating. */
  ending = new Set();
  /** @type {{first: number, last: number} | null} The cluster times of the learner's last run of actions. */
  actions = null;
  /** @type {{first: number, last: number} | null} The same for any change, such as one that a command on a node causes. */
  changes = null;

  /**
   * @param {import('../model/feed-types.js').Batch} batch
   * @param {(resource: string, key: string) => boolean} exists Whether the diagram has an object already.
   */
  add({ objects = [], journal = [], counts, now }, exists) {
    for (const [resource, key, value] of objects) {
      if (value === null) continue;
      const subject = objectSubject(resource, key);
      if (!exists(resource, key)) this.created.add(subject);
      if (value.want === 0 || value.word === 'Terminating') this.ending.add(subject);
      else this.ending.delete(subject);
      this.note(subject);
    }
    for (const event of journal) {
      if (event.k === FAULT) this.note(subjectOf(String(event.target)));
      if (event.k === RAFT_ROLE && event.role === ROLES.LEADER) this.note(`member/${event.member}`);
      if (isDeed(event)) this.actions = extended(this.actions, event.at);
      if (event.k === RUNTIME || event.k === RAFT_ROLE) this.changes = extended(this.changes, event.at);
    }
    if (counts) this.changes = extended(this.changes, now);
  }

  /** @param {string} subject */
  note(subject) {
    this.changed = [subject, ...this.changed.filter((each) => each !== subject)].slice(0, SUBJECTS_MAX);
  }

  /** The changed subjects: new ones first, then the most recent, and those that are ending last. */
  get subjects() {
    const rank = (/** @type {string} */ subject) => (this.ending.has(subject) ? 2 : Number(!this.created.has(subject)));
    return this.changed.toSorted((a, b) => rank(a) - rank(b));
  }

  /**
   * Returns the period that shows the change, or null if the step has changed nothing.
   * @param {number} end The cluster time of the pass.
   */
  replayUntil(end) {
    const first = (this.actions ?? this.changes)?.first;
    if (first === undefined) return null;
    const speed = Math.max(1, (end - first) / REPLAY_SECONDS);
    return { start: first - LEAD, end, speed };
  }
}

/** @param {string} target Of a fault: `etcd-0`, `node/worker-1` or `kubelet/worker-1`. */
function subjectOf(target) {
  if (target.startsWith('etcd-')) return `member/${target}`;
  return target.startsWith('node/') ? target : `component/${target}`;
}

/** @type {(run: {first: number, last: number} | null, time: number) => {first: number, last: number}} */
function extended(run, time) {
  const continues = run !== null && time - run.last < PAUSE_BETWEEN_ACTIONS;
  return { first: continues ? Math.min(run.first, time) : time, last: time };
}
