// @ts-check
// The strips below the nodes: Services, volumes, and the Pods that have no node yet. Pure.
/** @import {State} from './types.js' */
import { POWER } from '../cards/power.js';
import { widest, width } from '../draw/letters.js';
import { whereabouts } from '../draw/volumes.js';
import { tr } from '../language.js';
import { storage, unplaced } from '../model/objects.js';
import { shortPodName } from '../model/replicas.js';
import { objectSubject } from '../model/subjects.js';
import { hasStuckPods } from '../model/work.js';
import { poolStrips } from '../nodes/pools.js';
import { workloadParts } from '../parts/names.js';
import { called, clamp } from '../words.js';
import { countedWorkloads } from '../workloads/rows.js';
import { box, inLines } from './rhythm.js';
import { serviceCards } from './service-cards.js';

/**
 * @typedef {object} Card
 * @property {string} subject
 * @property {string} name
 * @property {string} says
 * @property {string} note
 * @property {string[]} [briefNotes] For a card that is too narrow for its note.
 * @property {string[]} [sizedFor] The notes that decide its width, so that a gap does not.
 * @property {string} tone
 * @property {{ workload?: string }} [icon] A Service's icon has the color of its workload.
 * @property {string} [load] A Service's request rate and latency.
 * @property {string} [errors] The share of its requests that fail.
 * @property {string} [trafficTone]
 * @property {{ subject: string, tone: string }[]} [callers]
 * @property {import('./service-cards.js').ServiceFlow} [flow] Only one Service has it.
 * @property {string} [warning] Replaces the note where it fits.
 * @property {import('../marks/types.js').Gauge} [gauge] A pool's size.
 * @property {import('../marks/types.js').Timer} [timer] The start of its next machine.
 * @property {object} [target] The component that the card's power button kills or restarts.
 */
/** @typedef {{ kind: string, subject: string, label: string, cards: Card[], isTransient?: boolean }} Strip */
/** @typedef {ReturnType<typeof fillStrip>} StripBox */

export const CARD_MARGIN = 8;
const CARD = { low: 36, roomy: 46, gap: 5, widest: 260 };
export const ENTRY = { label: 78, flow: 56, icon: 26 }; // the widths of the users, their flow, and a Service's icon
export const GAUGE = 108; // the width of a pool's gauge
const ARROW = 16; // before a Service that has callers
const API_SERVICE = 'service/default/kubernetes';
const INSET = 5;
const LANE = 5; // below the cards, for arrows that pass a card
const BETWEEN = 6; // two strips
const LABEL_ABOVE = 480; // in a narrower diagram, a strip's label is above its cards
const ENTRY_FROM = 560; // a narrower strip has no room for the users
const MORE = 44; // the width of "+12"
const MOST = 24; // cards in a strip; its panel lists the rest

/**
 * A card that looks healthy shows the problem that the server reports for it, such as a closed target port.
 *
 * @param {Card} card
 * @param {import('./types.js').View['problems']} problems
 * @param {import('../incidents/report.js').Tones} tones
 */
function withProblem(card, problems = [], tones = {}) {
  const isQuiet = card.tone === 'mute' && !card.load;
  const problem = isQuiet && problems.find(({ subject, target }) => subject === card.subject && !target);
  if (problem)
    return {
      ...card,
      note: problem.symptom,
      briefNotes: [],
      sizedFor: [problem.symptom, ...(card.sizedFor ?? [])],
      tone: 'bad',
    };
  return card.tone === 'wait' && tones[card.subject] === 'bad' ? { ...card, tone: 'bad' } : card;
}

/**
 * Returns the strips from the top of `area` down. `steadyHeight` leaves out the Pods that are about to be scheduled, so
 * that the nodes do not change their size for them.
 *
 * @param {Strip[]} strips
 * @param {{ x: number, y: number, w: number, isRoomy: boolean }} area
 * @param {import('./types.js').View} view
 */
export function layoutStrips(strips, { x, y, w, isRoomy }, { isPinned = () => false }) {
  /** @type {StripBox[]} */
  const boxes = [];
  const options = { isPinned, isLabelAbove: w < LABEL_ABOVE, high: isRoomy ? CARD.roomy : CARD.low };
  let bottom = y - BETWEEN;
  let steadyHeight = 0;
  for (const strip of strips) {
    const last = boxes.at(-1);
    const left = last ? last.x + last.natural + BETWEEN : x;
    const beside = last?.isOneLine && fillStrip(strip, { x: left, y: last.y, w: x + w - left }, options);
    const fits = beside && beside.isOneLine && beside.natural <= beside.w && (strip.isTransient || !beside.more);
    if (fits) boxes.splice(-1, 1, { ...last, w: last.natural }, beside);
    else boxes.push(fillStrip(strip, { x, y: bottom + BETWEEN, w }, options));
    bottom = Math.max(...boxes.map((one) => one.y + one.h));
    if (!strip.isTransient) steadyHeight = bottom - y;
  }
  return { boxes: boxes.map((strip) => centered(strip, x + w / 2)), bottom, steadyHeight };
}

/**
 * A card with figures has room for the usual ones, so that it keeps its width while they change.
 *
 * @param {Card} card
 */
function cardWidth({ name, note, sizedFor = [note], load, errors = '', icon, warning = '', gauge, target }) {
  const first = width(name, 'small strong') + (load ? Math.max(84, width(load, 'small')) + 6 : 0);
  const notes = widest([warning, ...sizedFor], 'small strong');
  const second = notes + (load ? Math.max(56, width(errors, 'small strong')) + 6 : 0);
  const marks = (icon ? ENTRY.icon : 0) + (gauge ? GAUGE + ENTRY.icon : 0) + (target ? POWER : 0);
  return Math.min(CARD.widest, Math.ceil(Math.max(first, second)) + 2 * CARD_MARGIN) + marks;
}

/**
 * Moves the cards to the right, until the Service that has the flows is below the middle of the nodes.
 * @type {(strip: StripBox, middle: number) => StripBox}
 */
function centered(strip, middle) {
  const main = strip.cards.find(({ flow }) => flow);
  if (!main || !strip.isOneLine || strip.more) return strip;
  const shift = clamp(middle - main.x - main.w / 2, 0, strip.w - strip.natural);
  return { ...strip, cards: strip.cards.map((card) => ({ ...card, x: card.x + shift })) };
}

/**
 * Places the cards that fit into one line. Pinned and failing cards are chosen first, and can take a second line. In a
 * roomy pane, so can the Services that get requests.
 *
 * @param {Strip} strip
 * @param {{ x: number, y: number, w: number }} area
 * @param {{ isPinned: (subject: string) => boolean, isLabelAbove: boolean, high: number }} options
 */
function fillStrip({ cards, ...strip }, { x, y, w }, { isPinned, isLabelAbove, high }) {
  const label = width(strip.label, 'strong') + 20;
  const [left, top] = isLabelAbove ? [INSET, 28] : [label, INSET];
  const hasEntry = (/** @type {Card} */ card) => Boolean(card.flow?.entry) && w > ENTRY_FROM;
  const indentOf = (/** @type {Card} */ card) =>
    hasEntry(card) ? ENTRY.label + ENTRY.flow : ARROW * Math.sign(card.callers?.length ?? 0);
  const rank = (/** @type {Card} */ card) =>
    4 * Number(isPinned(card.subject) || Boolean(card.flow)) +
    2 * Number(Boolean(card.errors || card.trafficTone)) +
    Number(card.tone !== 'mute');
  const ranked = cards.map((card, index) => ({ card, index, rank: rank(card) })).sort((a, b) => b.rank - a.rank);
  const arrange = (/** @type {number} */ count) => {
    const shown = ranked
      .slice(0, count)
      .sort((a, b) => a.index - b.index)
      .map(({ card }) => card);
    const widths = shown.map((card) => indentOf(card) + cardWidth(card));
    if (count < cards.length) widths.push(MORE);
    const places = inLines(widths, w - left - INSET, CARD.gap);
    const { x: lastX = 0, line = 0 } = places.at(-1) ?? {};
    return { shown, places, lines: line + 1, end: lastX + (widths.at(-1) ?? 0) };
  };
  const urgent = strip.isTransient
    ? 0
    : ranked.filter((one) => one.rank || (high === CARD.roomy && one.card.load)).length;
  const allowed = isLabelAbove ? 4 : Math.min(2, arrange(Math.min(MOST, urgent)).lines);
  let count = Math.min(MOST, cards.length);
  while (count && arrange(count).lines > allowed) count -= 1;
  const { shown, places, lines, end } = arrange(count);
  const pitch = high + CARD.gap + (shown.filter(indentOf).length > 2 ? LANE : 0);
  /** @type {(index: number, indent: number, wide: number) => import('./types.js').Box} */
  const at = (index, indent, wide) =>
    box(x + left + places[index].x + indent, y + top + places[index].line * pitch, wide, high);
  const rest = ranked.slice(count).map(({ card }) => card);
  return {
    ...strip,
    ...box(x, y, w, top + lines * pitch),
    total: cards.length,
    isOneLine: lines === 1,
    natural: Math.max(label, left + end + INSET),
    head: box(x + 3, y + (isLabelAbove ? 2 : INSET), label - 6, isLabelAbove ? 24 : high),
    cards: shown.map((card, i) => ({ ...card, hasEntry: hasEntry(card), ...at(i, indentOf(card), cardWidth(card)) })),
    more: rest.length
      ? {
          count: rest.length,
          unhealthy: rest.filter(({ tone, errors }) => errors || tone !== 'mute').length,
          ...at(count, 0, MORE),
        }
      : null,
  };
}

/**
 * Returns the strip of Services, and the other strips that have cards. With a focus, a card must be a subject, or have
 * a problem or requests.
 *
 * @param {State} state
 * @param {import('./types.js').View} view
 * @returns {Strip[]}
 */
export function stripsOf(state, view) {
  const { level, problems, hasFocus, hasSubjects, isPinned } = view;
  const hidesApi = hasSubjects && !state.isDrill && !isPinned?.(API_SERVICE) && !isPinned?.('services/');
  const services = {
    kind: 'Service',
    subject: 'services/',
    label: tr('Services'),
    cards: serviceCards(state, view)
      .filter(({ subject }) => !hidesApi || subject !== API_SERVICE)
      .map((card) => withProblem(card, problems, state.tones)),
  };
  const hasWorkloads = level === 'internals' && (!view.byHand || view.open?.includes('controllers')); // or else, rows
  const others = [...(hasWorkloads ? [workloadStrip(state)] : []), volumes(state), waitingPods(state, view)];
  const strips = [services, ...poolStrips(state), ...others.filter(({ cards }) => cards.length)];
  const isNeeded = (/** @type {Card} */ card) => isPinned?.(card.subject) || card.tone !== 'mute' || card.load;
  if (!hasFocus) return strips.filter(({ cards }) => cards.length || !hidesApi);
  return strips
    .map((strip) => (isPinned?.(strip.subject) ? strip : { ...strip, cards: strip.cards.filter(isNeeded) }))
    .filter(({ cards }) => cards.length);
}

/** @param {State} state */
function workloadStrip(state) {
  const counts = new Map(countedWorkloads(state).map((each) => [objectSubject(each.resource, each.key), each]));
  const cards = workloadParts(state).map(({ subject, label, schedule, unreadable, ...reported }) => {
    const card = { subject, name: label, says: label };
    if (unreadable) return { ...card, note: tr('simulator gap'), tone: 'wait' };
    if (schedule) return { ...card, note: schedule, tone: state.tones?.[subject] ?? 'mute' };
    const recorded = { desired: reported.want, existing: reported.have, ready: reported.ready }; // an older recording has no counts
    const { desired, existing, ready } = counts.get(subject) ?? recorded;
    const total = desired && desired <= ready && ready < existing ? existing : desired; // a rollout's extra Pod counts, as in an incident
    const note = total ? tr('{ready} of {total} ready', { ready, total }) : tr('scaled to 0');
    return { ...card, note, tone: state.tones?.[subject] ?? (ready < total ? 'wait' : 'mute') };
  });
  return { kind: 'Deployment', subject: 'workloads/', label: tr('Workloads'), cards };
}

/** @param {State} state */
function volumes(state) {
  const cards = storage({ tables: state.tables }).map((row) => {
    const { say, tone } = whereabouts(state, row);
    return { subject: row.subject, name: called(row.name), note: say, tone, says: `${row.name}, ${row.size}, ${say}` };
  });
  return { kind: 'PersistentVolumeClaim', subject: 'volumes/', label: tr('Volumes'), cards };
}

/** @type {(state: State, view: import('./types.js').View) => Strip} */
function waitingPods(state, { byHand }) {
  /** @type {string[]} */
  const keys = unplaced(state).filter((/** @type {string} */ key) => !byHand?.isInCard(state, key));
  const cards = keys.map((key) => {
    const { word: note, tone } = state.tables.pods.get(key);
    return { subject: `pod/${key}`, name: shortPodName(state, key), note, tone, says: tr('Pod {pod}', { pod: key }) };
  });
  return { kind: 'Pod', subject: 'scheduler/', label: tr('No node yet'), cards, isTransient: !hasStuckPods(state) };
}
