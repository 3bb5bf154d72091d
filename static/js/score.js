// The score: what a batch tells, laid out in time so that cause comes before effect. Pure.
//
// A batch tells of milliseconds, and its messages took the cluster no time. Here each entry gets its moment, in *hops*: one hop
// is as long as a dot is under way. The picture learns of a thing when the dot that brings it has arrived:
//
//   client → API server, through its stages → leader → followers → back: committed → watches → component → its next write
//
// What caused what is read: a request names the revision its author was handling, a watch the newest it told, an object its
// own. Writes that have nothing to do with one another overlap; only the order in which etcd stored them is kept.
import { BY_REVISION, CLOCK, DROPPED, FAULT, RAFT_COMMIT, RECONCILE, REQUEST, RUNTIME, SCHEDULE, STAGES, WATCH, WATCH_LOST } from './events.gen.js';
import { trc } from './language.js';
import { Moments } from './moments.js';
import { placeOf, placeOfAuthor, placesTold } from './places.js';
import { Section, isSaid } from './section.js';

const STAGE = 0.12; // hops a request spends in one stage of the API server
const THROUGH = 2; // hops of a request from its client to the store
const TOGETHER = 0.15; // hops within which dots of one way are drawn as one

export class Score {
  /** What is known at its beginning: the `leader` of etcd, and the newest `revision`. */
  constructor(leader = null, revision = 0) {
    this.end = 0; // when all that was written so far has been told
    this.floor = 0; // nothing heard from now on begins earlier: somebody broke or healed something then
    this.leader = leader; // who led last, and since when
    this.led = 0;
    this.spoke = new Map(); // member → when it last took a role or sent entries on
    this.revision = revision;
    this.stored = new Moments(revision);
    this.told = new Map(); // place → Moments: revisions that a watch told there
    this.asked = new Map(); // user → when it last asked for something because of a revision
    this.answered = new Map(); // place and cause → when the last write for it was answered
  }

  /**
   * A batch heard at `now` as {hops, tellings}. A hop is a dot: {at, kind, from, to, words, lost, refused, of}, `of` the numbers
   * of its entries. A telling is a part of the batch with its `moment`: {moment, journal, stages, objects, at, status, status_at}.
   */
  write({ journal = [], objects = [], at, status, status_at }, now) {
    this.begin(now);
    for (const part of sections(journal)) {
      if (part.entry) this.place(part.entry);
      else this.play(part);
    }
    for (const object of objects) this.tell(this.when(object[4]), 'objects', object);
    const tellings = gathered(this.parts);
    if (at) tellings.push({ moment: this.when(at[0]), at });
    const broken = tellings.findLast((telling) => telling.journal?.some(({ k }) => k === FAULT));
    if (broken && status?.faults) tellings.push({ moment: broken.moment, status: { faults: status.faults }, status_at }); // before what comes of it
    if (status) tellings.push({ moment: this.end, status, status_at });
    if (status?.etcd) this.leader = status.etcd.leader;
    return { hops: joined(this.hops), tellings };
  }

  begin(now) {
    this.now = Math.max(now, this.floor);
    this.latest = this.now; // of this batch
    this.end = Math.max(this.end, this.now);
    this.hops = [];
    this.parts = [];
    for (const moments of [this.stored, ...this.told.values()]) moments.forget(now);
    for (const past of [this.asked, this.answered]) for (const [name, at] of past) if (at <= now) past.delete(name);
  }

  tell(moment, part, what) {
    this.parts.push({ moment, part, what });
    this.latest = Math.max(this.latest, moment);
    this.end = Math.max(this.end, moment);
  }

  /** Let a dot leave; answers when it arrives. */
  fly(at, hop) {
    this.hops.push({ at, words: [], ...hop });
    return at + 1;
  }

  // -- what is known of causes ------------------------------------------------------------------------------------------------

  /** When a revision is stored; of one that nobody told of, after all that this batch told so far. */
  when(revision) {
    return Math.max(this.now, this.stored.of(revision) ?? this.latest);
  }

  /** When a place knows of a revision; 0 is none. */
  knows(place, revision) {
    return Math.max(this.now, this.told.get(place)?.of(revision) ?? 0);
  }

  /** When a place knew of all that it was told. */
  knowsAll(place) {
    return Math.max(this.now, this.told.get(place)?.last ?? 0);
  }

  /** When a user asks: when it knows the cause. Who names none, as for an Event, asks after what it last did for one. */
  begins({ actor, cause, refused }, place) {
    // What is stored refuses only who comes after it.
    if (refused === STAGES.REGISTRY) return Math.max(cause ? this.knows(place, cause) : this.now, this.stored.last - THROUGH);
    if (!cause) return Math.max(this.now, this.asked.get(actor) ?? 0);
    const at = this.knows(place, cause);
    this.asked.set(actor, Math.max(at, this.asked.get(actor) ?? 0));
    return at;
  }

  // -- what happens -----------------------------------------------------------------------------------------------------------

  /** An entry that is no part of a critical section of etcd. What has no moment of its own divides what was from what comes. */
  place(entry) {
    const moment = MOMENTS[entry.k];
    this.tell(moment ? moment(this, entry) : this.end, 'journal', entry);
    if (!moment) this.floor = this.now = this.end;
  }

  /** A critical section: who asked the API server, what the members then said to one another, and the answers. */
  play({ asked, said }) {
    const section = new Section(this, said);
    const through = asked.map((entry) => this.ask(entry, section));
    for (const entry of said) this.tell(section.tell(entry), 'journal', entry);
    asked.forEach((entry, i) => this.answer(entry, isWrite(entry) ? Math.max(through[i], section.stored, this.stored.last) : through[i]));
  }

  /** A request's way through the API server, and on to the leader if it writes; answers when it is through. */
  ask(entry, section) {
    const from = placeOfAuthor(entry);
    const of = [entry.s];
    let at = this.begins(entry, from);
    if (entry.of === undefined) at = this.fly(at, { kind: 'ask', from, to: 'apiserver', of }); // who waited asked long ago
    if (entry.refused) this.fly(at, { kind: 'ask', from: 'apiserver', to: `stage/${entry.refused}`, refused: true, of });
    for (const stage of new Set(entry.stages.map(([name]) => name))) {
      const refuses = stage === entry.refused;
      this.tell(refuses ? at + 1 : at, 'stages', [stage, !refuses]);
      at += refuses ? 1 : STAGE;
    }
    if (isWrite(entry) && section.leader) section.hear(section.leader, this.fly(Math.max(at, this.led), { kind: 'store', from: 'apiserver', to: section.leader, of }));
    return at;
  }

  answer(entry, at) {
    this.tell(at, 'journal', entry);
    if (entry.revision) this.stored.note(entry.revision, at);
    this.answered.set(`${placeOfAuthor(entry)} ${entry.cause}`, at);
  }

  /** Watches tell a revision where somebody watches, and nowhere else. */
  spread(entry) {
    const { s, revision } = entry;
    const at = this.when(revision);
    for (const [place, words] of placesTold(entry)) {
      if (!this.told.has(place)) this.told.set(place, new Moments(this.revision));
      this.told.get(place).note(revision, this.fly(at, { kind: 'watch', from: 'apiserver', to: place, words, of: [s] }));
    }
    return at + 1;
  }
}

const isWrite = (entry) => entry.stages.some(([stage]) => stage === STAGES.ETCD);

/** Kind → when an entry is told. What is not here is told after everything before it, and before all that follows. */
const MOMENTS = {
  [CLOCK]: (score) => score.now,
  [DROPPED]: (score) => score.latest,
  [WATCH]: (score, entry) => score.spread(entry),
  [WATCH_LOST]: (score, { s, revision, target }) => score.fly(score.when(revision), { kind: 'watch', from: 'apiserver', to: placeOf(target), words: [trc('of a message', 'lost')], lost: true, of: [s] }),
  [RECONCILE](score, { target, cause }) {
    const place = placeOf(target);
    return Math.max(score.knows(place, cause), score.answered.get(`${place} ${cause}`) ?? 0);
  },
  [SCHEDULE]: (score) => score.knowsAll('scheduler'),
  [RUNTIME]: (score, { node }) => score.knowsAll(`node/${node}`),
  ...Object.fromEntries(BY_REVISION.map((kind) => [kind, (score, { s }) => score.when(s)])),
};

/**
 * The journal as critical sections {asked, said} and single entries {entry}. Of a section the journal has first what members
 * said, then who had asked, at last what they learned to be committed.
 */
function sections(journal) {
  const list = [];
  let open = null;
  for (const entry of journal) {
    const part = entry.k === REQUEST ? 'asked' : isSaid(entry) ? 'said' : '';
    const isOver = open?.said.at(-1)?.k === RAFT_COMMIT && entry.k !== RAFT_COMMIT;
    if (!part) list.push({ entry });
    else if (!open || isOver) list.push(open = { asked: [], said: [] });
    if (part) open[part].push(entry);
    else open = null;
  }
  return list;
}

/** Parts by their moment, in order. */
function gathered(parts) {
  const list = [];
  for (const { moment, part, what } of parts.toSorted((a, b) => a.moment - b.moment)) {
    if (list.at(-1)?.moment !== moment) list.push({ moment });
    (list.at(-1)[part] ??= []).push(what);
  }
  return list;
}

/** Dots that fly the same way together as one, in the order they start. What they do not say alike is not said. */
function joined(hops) {
  const open = new Map();
  const list = [];
  for (const hop of hops.toSorted((a, b) => a.at - b.at)) {
    const way = [hop.kind, hop.from, hop.to, hop.lost, hop.refused].join();
    const like = open.get(way);
    if (like && hop.at - like.at < TOGETHER) {
      like.of.push(...hop.of);
      if (String(like.words) !== String(hop.words)) like.words = [];
    } else {
      const first = { ...hop, of: [...hop.of] };
      open.set(way, first);
      list.push(first);
    }
  }
  return list;
}
