// Reads lab steps from standard input, and prints what is wrong with their pictures. See cluster_picture.py.
import { readFileSync } from 'node:fs';
import * as byHand from '../../../../static/js/by-hand/layout.js';
import { beliefOf } from '../../../../static/js/draw/nodes.js';
import { REGIONS } from '../../../../static/js/draw/stage.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { podCard, statusWord, toneOf } from '../../../../static/js/layout/pod-groups.js';
import { stripsOf } from '../../../../static/js/layout/strips.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';
import { drawnSubjects, matches, objectSubject } from '../../../../static/js/model/subjects.js';
import { CONTROL_PARTS, isDetail } from '../../../../static/js/parts/names.js';

const WIDTH = 930;
const COLORS = { bad: 'red', wait: 'amber', make: 'amber' };
const isMatch = (pattern, subject) => (pattern.includes('*') ? matches(pattern, subject) : pattern === subject);

function subjectsIn(state, plan, regions = REGIONS) {
  const found = [];
  const pen = Object.fromEntries(['el', 'rect', 'circle', 'path', 'text'].map((name) => [name, () => {}]));
  pen.group = (key, attributes, paint) => paint(pen);
  pen.inside = () => pen;
  pen.button = (key, subject, ...rest) => found.push(subject ?? '', ...(rest[3]?.['data-contains'] || '').split(' '));
  for (const [, draw] of regions) draw(pen, state, plan, { time: state.now, hops: 0 });
  return found;
}

/** The card of a role is HTML, which no pen draws. */
function subjectsInCard(state) {
  const waiting = [...state.tables.pods].filter(([key, { node }]) => !node && byHand.isInCard(state, key));
  const tabs = state.manualRoles.flatMap((role) => ['by-hand/', `by-hand/${role}`]);
  return [...tabs, ...waiting.map(([key]) => `pod/${key}`)];
}

function* pictureProblems(state, { height, level, parts, omit, subjects, focus }) {
  const pinned = [...subjects, ...focus];
  const plan = layout(state, WIDTH, height, {
    ...WHOLE,
    level,
    omit,
    byHand: state.manualRoles.length ? byHand : undefined,
    highlights: pinned,
    open: CONTROL_PARTS.filter((name) => parts.includes(name)),
    part: parts.find(isDetail),
    hasFocus: pinned.length > 0,
    isPinned: (subject) => pinned.some((pattern) => isMatch(pattern, subject)),
  });
  if (plan.height > height) yield `the picture is ${plan.height} pixels high`;
  const drawn = [...subjectsIn(state, plan), ...subjectsInCard(state)];
  const withoutRows = REGIONS.filter(([name]) => name !== 'workloads');
  const cards = new Set(subjectsIn(state, plan, withoutRows)); // as in spotlight.js, a row does not replace the Pods
  const objects = Object.entries(state.tables).flatMap(([resource, table]) =>
    [...table.keys()].map((key) => objectSubject(resource, key)),
  );
  for (const pattern of subjects) {
    const isAmong = (list) => list.some((subject) => isMatch(pattern, subject));
    const isAbsent = /^(pod|node|service|claim|volume|object\/\w+\.apps)\//.test(pattern) && !isAmong(objects);
    const hasPods = drawnSubjects(state, [pattern], cards).some((subject) => subject.startsWith('pod/'));
    const isHandedBack = pattern === 'by-hand/' && !state.manualRoles.length;
    if (!isAbsent && !isHandedBack && !hasPods && !isAmong(drawn)) yield `${pattern} is not drawn`;
  }
}

/** A Service's card in the Cluster view names its endpoints. The Application view draws them. */
const withoutEndpoints = (note) =>
  note
    .replace(/^(\d+) endpoints?$/, '$1 of $1 ready')
    .replace(' endpoints ready', ' ready')
    .replace(/^\d+ endpoints?, /, '');

function* disagreements(state, { cards }) {
  const pods = [...state.tables.pods].map(([key, { node }]) => {
    const card = podCard(state, key, beliefOf(state, node, state.now), false);
    return { ...card, subject: `pod/${key}`, note: statusWord(card), tone: toneOf(card) };
  });
  const open = state.gaps.open.filter(({ held_by, stale }) => held_by && stale.length); // the Application view marks only these
  const strips = stripsOf({ ...state, gaps: { ...state.gaps, open } }, { level: 'internals' });
  for (const card of [...pods, ...strips.flatMap((strip) => strip.cards)]) {
    const other = cards[card.subject];
    if (!other) continue;
    const isBound = card.subject.startsWith('claim/') && /^(on |not attached)/.test(card.note); // the Cluster view says where
    if ((isBound ? 'Bound' : withoutEndpoints(card.note)) !== other.status || COLORS[card.tone] !== COLORS[other.tone])
      yield `${card.subject} is ${card.note} (${card.tone}), but ${other.status} (${other.tone}) in Application`;
    if (card.base && !other.name.includes('…') && ![card.name, `${card.base} ${card.suffix}`].includes(other.name))
      yield `${card.subject} is named ${other.name} in Application`;
  }
}

for (const step of JSON.parse(readFileSync(0, 'utf8'))) {
  const state = fromSnapshot(step.snapshot, 0);
  for (const problem of [...pictureProblems(state, step), ...disagreements(state, step)])
    process.stdout.write(`${step.id}: ${problem}\n`);
}
