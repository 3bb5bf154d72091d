// Plays a recording of the feed to the director and the reducer, frame by frame on a clock of its own, and says what was wrong.
import { Director } from '../../../../static/js/director.js';
import { BOUND, BY_REVISION, EVENT, RAFT_MESSAGE, RAFT_VOTE, REQUEST, ROLES, WATCH } from '../../../../static/js/events.gen.js';
import { leftOf, waitedUntil } from '../../../../static/js/model/etcd.js';
import { lanes, termOf } from '../../../../static/js/model/logs.js';
import { fromSnapshot, reduce } from '../../../../static/js/model/state.js';
import { placeOfAuthor, placesTold } from '../../../../static/js/places.js';

const FRAME = 16; // milliseconds
const AFTERWARDS = 60_000;

/** A recording {snapshot, batches: [{ms, batch}]} as {dots, tellings, states, behind}: all that was seen, each with its moment. */
export function play({ snapshot, batches }, isDrawn = null) {
  const director = Object.assign(new Director(), { isDrawn });
  director.begin(snapshot);
  const states = [fromSnapshot(snapshot, 0)];
  const [dots, tellings] = [new Map(), []];
  let [next, behind] = [0, 0];
  for (let now = 0; next < batches.length || now < batches.at(-1).ms + AFTERWARDS; now += FRAME) {
    for (; next < batches.length && batches[next].ms <= now; next += 1) director.hear(batches[next].batch, now);
    for (const telling of director.take(now)) {
      tellings.push(telling);
      states.push(reduce(states.at(-1), telling));
    }
    for (const { progress, ...dot } of director.flying(now)) dots.set(`${dot.kind} ${dot.from} ${dot.to} ${dot.of}`, dot);
    behind = Math.max(behind, director.behind);
  }
  return { dots: [...dots.values()], tellings, states, behind };
}

/** What the picture must show in the end: all batches at once, without any telling. */
export const truth = ({ snapshot, batches }) => batches.map(({ batch }) => batch).reduce((state, batch) => reduce(state, batch), fromSnapshot(snapshot, 0));

const KINDS = { ask: [REQUEST], store: [REQUEST], raft: [RAFT_MESSAGE], watch: [WATCH] };
const EARLY = 1e-6; // hops: what rounding may do

/** What must hold of every recording that is played: claim → the places where it does not. */
export const CLAIMS = {
  'every dot stands for entries'({ dots }, entries) {
    return dots.filter(({ kind, from, to, of }) => !of.length || !of.every((s) => {
      const entry = entries.get(s);
      if (!entry || !KINDS[kind].includes(entry.k)) return false;
      if (kind === 'raft') return entry.from === from && entry.to === to;
      return kind === 'watch' ? placesTold(entry).some(([place]) => place === to) : from === 'apiserver' || from === placeOfAuthor(entry);
    }));
  },
  'an object changes after its write has reached etcd'({ dots, tellings }, entries) {
    const reached = dots.filter(({ kind }) => kind === 'store').flatMap(({ at, of }) => of.map((s) => [entries.get(s).revision, at + 1]));
    return tellings.filter(({ moment, objects = [] }) => objects.some(([, , , , revision]) => reached.some(([wrote, then]) => wrote === revision && moment < then - EARLY)));
  },
  'who is woken writes after the watch that woke it'({ dots, states }, entries) {
    const watches = [...entries.values()].filter(({ k }) => k === WATCH);
    return dots.filter(({ kind, from, at, of }) => kind === 'ask' && of.some((s) => {
      const { cause } = entries.get(s);
      const first = cause > states[0].revision && watches.find((entry) => entry.s < s && entry.revision >= cause && placesTold(entry).some(([place]) => place === from));
      const dot = first && dots.find((watch) => watch.kind === 'watch' && watch.to === from && watch.of.includes(first.s));
      return dot && at < dot.at + 1 - EARLY; // one may have been too quick to be seen
    }));
  },
  'what is told of a pod is told when it is there'({ tellings, states }) {
    const isThere = (pod, i) => states.slice(0, i + 2).some(({ tables }) => tables.pods.has(pod));
    const podOf = ({ k, kind, namespace, name, pod }) => (k === BOUND ? pod : k === EVENT && kind === 'Pod' ? `${namespace}/${name}` : '');
    return tellings.flatMap(({ journal = [] }, i) => journal.filter((entry) => podOf(entry) && !isThere(podOf(entry), i)));
  },
  'nobody answers before being asked'({ dots }, entries) {
    const raft = dots.filter(({ kind }) => kind === 'raft');
    return raft.filter((dot) => entries.get(dot.of[0]).type.endsWith('Resp') && !raft.some((asked) => asked.to === dot.from && asked.from === dot.to && asked.at + 1 <= dot.at + EARLY));
  },
  'a time-out that runs down never goes up, but begins anew'({ states }) {
    const left = (state, timer) => leftOf(timer, waitedUntil(state, state.now));
    return states.slice(1).flatMap((state, i) => state.members.filter(({ timer }, k) => {
      const before = states[i].members[k].timer;
      return timer && before && left(state, timer) > left(states[i], before) + EARLY && timer.left !== timer.of;
    }));
  },
  'a candidate has the votes that were given to it'({ states, tellings }) {
    const votes = [];
    return tellings.flatMap(({ journal = [], status }, i) => {
      votes.push(...journal.filter(({ k, pre }) => k === RAFT_VOTE && !pre));
      return status?.etcd ? [] : states[i + 1].members.filter(({ name, role, term, tally }) => {
        const given = votes.filter((vote) => vote.candidate === name && vote.term === term).map((vote) => [vote.member, vote.granted]);
        return role === ROLES.CANDIDATE && JSON.stringify(Object.entries(tally).sort()) !== JSON.stringify([[name, true], ...given].sort());
      });
    });
  },
  'no lane shows an entry that its member does not hold'({ states, tellings }) {
    const isFalse = (member) => ({ index, term, kind }) => kind !== 'empty' && (index > member.last_index || (termOf(member, index) ?? term) !== term);
    return tellings.flatMap(({ status, journal = [] }, i) => (!status?.etcd || journal.length ? [] : lanes(states[i], 12).rows.filter(({ cells }, k) => cells.some(isFalse(states[i + 1].members[k])))));
  },
  'nothing older is laid over what is newer'({ states }) {
    const numbers = ({ revision, statusAt }) => [revision, ...Object.values(statusAt).flat()];
    return states.filter((state, i) => i && numbers(states[i - 1]).some((before, k) => before > numbers(state)[k]));
  },
};

/** The claims that a recording breaks: [[claim, where]]. */
export function broken(recording, played) {
  const journal = recording.batches.flatMap(({ batch }) => batch.journal).filter(({ k }) => !BY_REVISION.includes(k));
  const entries = new Map(journal.map((entry) => [entry.s, entry]));
  return Object.entries(CLAIMS).map(([claim, find]) => [claim, find(played, entries)]).filter(([, where]) => where.length);
}
