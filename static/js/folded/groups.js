// @ts-check
// What the folded cluster shows around an open part: groups of chips, each with a name and a status. Pure.
/** @import {Gap} from '../gaps/words.js' */
/** @import {State, View} from '../layout/types.js' */
import { PROCESSES, processStatus } from '../draw/control-plane.js';
import { beliefOf, podCount } from '../draw/nodes.js';
import { STATES } from '../events.gen.js';
import { controllerName, describeGaps, gapCount, gapLine, gapTone, gapsAt } from '../gaps/words.js';
import { tr } from '../language.js';
import { stoppedComponent } from '../layout/node-cards.js';
import { PARTS, statusOf } from '../layout/node-head.js';
import { FOLD, foldPods, podCard, statusWord, toneOf } from '../layout/pod-groups.js';
import { stripsOf } from '../layout/strips.js';
import { quorum } from '../model/etcd.js';
import { nodeNames } from '../model/objects.js';
import { gapsOnNode, nodeGapLine } from '../nodes/gaps.js';
import { afterWorkload, worded } from '../words.js';

/**
 * @typedef {object} Chip
 * @property {string} subject
 * @property {string} name
 * @property {string} note
 * @property {string[]} [briefNotes] For a row that is too narrow for the note.
 * @property {string} tone
 * @property {string} [says] More words for a screen reader.
 * @property {Gap[]} [gaps] The open gaps that its note names or counts.
 * @property {string[]} [contains] The subjects that the chip stands for.
 * @property {import('../marks/types.js').Replica} [replica]
 * @property {boolean} [isPinned]
 * @property {boolean} [isLinked] Whether the open part belongs to it.
 * @property {object} [target] The member or machine that the `x` key kills or restarts.
 */
/** @typedef {{ kind: string, label: string, subject: string, chips: Chip[] }} Group */
/** @typedef {{ name: string, belief: ReturnType<typeof beliefOf>, pods: string[] }} Node */

/** @param {{ tone: string }} chip */
export const isUnhealthy = ({ tone }) => tone === 'bad' || tone === 'wait';

/** @type {(chip: Chip, gaps: Gap[], text: string) => Chip} The text of the gaps follows what is wrong with the chip itself. */
const withGaps = (chip, gaps, text) => ({
  ...chip,
  gaps,
  note: isUnhealthy(chip) ? `${chip.note} · ${text}` : text,
  briefNotes: gapCount(gaps).map((count) => (isUnhealthy(chip) ? `${chip.note} · ${count}` : count)),
  tone: chip.tone === 'bad' ? chip.tone : gapTone(gaps),
  says: `${chip.says}, ${describeGaps(gaps)}`,
});

/**
 * @param {State} state
 * @param {boolean} hasEtcd False if etcd is the open part.
 * @returns {Group}
 */
export function controlGroup(state, hasEtcd) {
  const processes = PROCESSES.map((process) => {
    const { notes, tone } = processStatus(state, process);
    const note = isUnhealthy({ tone }) ? notes.at(-1) : '';
    const chip = { subject: `${process.place}/`, name: process.name, note, tone, says: notes[0] };
    const gaps = gapsAt(state, process.kind);
    if (!gaps.length) return chip;
    const [, text] = gapLine(gaps);
    return withGaps(chip, gaps, process.kind === 'scheduler' || note ? text : `${controllerName(gaps[0])} · ${text}`);
  });
  const chips = [...(hasEtcd ? etcdChips(state) : []), ...processes].map((chip) => ({ ...chip, isPinned: true }));
  return { kind: 'control', label: tr('Control plane'), subject: 'apiserver/', chips };
}

/**
 * @param {State} state
 * @returns {Chip[]}
 */
function etcdChips(state) {
  const { fog, say, tone } = quorum(state);
  if (fog) return [{ subject: 'etcd/', name: 'etcd', note: tr('hidden'), tone: 'mute' }];
  /** @type {{ name: string, state: string }[]} */
  const members = state.members;
  const stopped = members
    .filter((member) => member.state !== STATES.RUNNING)
    .map((member) => ({
      subject: `member/${member.name}`,
      name: member.name,
      note: worded(member.state),
      tone: 'bad',
      target: member,
    }));
  const note = isUnhealthy({ tone }) ? say.split(':')[0] : '';
  return [{ subject: 'etcd/', name: 'etcd', note, tone, says: say }, ...stopped];
}

/**
 * Returns the nodes, then the strips, and then the Pods that are unhealthy or pinned.
 *
 * @param {State} state
 * @param {View} view
 * @returns {Group[]}
 */
export function clusterGroups(state, view) {
  const { isPinned = () => false, layers, partSubjects } = view;
  const marked = (/** @type {Chip} */ chip) => (partSubjects?.has(chip.subject) ? { ...chip, isLinked: true } : chip);
  const nodes = nodeNames(state).map((name) => ({
    name,
    belief: beliefOf(state, name),
    pods: state.placed.get(name) ?? [],
  }));
  const chips = nodes.flatMap((node) => [nodeChip(state, node, isPinned), ...componentChips(node, isPinned)]);
  const machines = { kind: 'Node', label: tr('Nodes'), subject: 'everything/', chips: chips.map(marked) };
  if (layers?.objects === false) return [machines];
  const strips = stripsOf(state, view)
    .filter(({ isTransient }) => !isTransient)
    .map(({ kind, label, subject, cards }) => ({
      kind,
      label,
      subject,
      chips: cards.map((card) => marked(cardChip(card, isPinned(card.subject)))),
    }));
  const pods = { kind: 'pods', label: tr('Pods'), subject: 'everything/', chips: podChips(state, nodes, isPinned) };
  return [machines, ...strips, pods];
}

/**
 * @param {State} state
 * @param {Node} node
 * @param {(subject: string) => boolean} isPinned
 * @returns {Chip}
 */
function nodeChip(state, { name, belief, pods }, isPinned) {
  const subject = `node/${name}`;
  const labels = statusOf(belief, stoppedComponent(state, name));
  const status = labels.map(({ texts }) => texts[0]).join(', ');
  const tone = ['bad', 'wait'].find((each) => labels.some((label) => label.tone === each));
  const gaps = gapsOnNode(state, name);
  const chip = {
    subject,
    name,
    note: tone ? status : podCount(pods),
    tone: tone ?? 'mute',
    says: tone ? podCount(pods) : status,
    isPinned: isPinned(subject),
    target: state.components.get(subject),
  };
  return gaps.length ? withGaps(chip, gaps, nodeGapLine(gaps)[tone ? 2 : 1]) : chip;
}

/**
 * A lesson that highlights a component of a node gets a chip for it.
 *
 * @param {Node} node
 * @param {(subject: string) => boolean} isPinned
 * @returns {Chip[]}
 */
const componentChips = (node, isPinned) =>
  PARTS.filter(([kind]) => isPinned(`component/${kind}/${node.name}`)).map(([kind, name]) => ({
    subject: `component/${kind}/${node.name}`,
    name,
    note: '',
    tone: 'mute',
    says: node.name,
    isPinned: true,
  }));

/**
 * @param {import('../layout/strips.js').Card} card
 * @param {boolean} isPinned
 * @returns {Chip}
 */
function cardChip({ subject, name, says, note, tone, errors, trafficTone, target, load = '' }, isPinned) {
  const chip = { subject, name, says, note, tone, target, isPinned };
  if (errors) return { ...chip, note: errors, tone: tone === 'bad' ? tone : (trafficTone ?? chip.tone) };
  return trafficTone && !isUnhealthy(chip) ? { ...chip, note: load, tone: 'wait' } : chip;
}

/**
 * Replicas with the same status share a chip, which opens the first of them.
 *
 * @param {State} state
 * @param {Node[]} nodes
 * @param {(subject: string) => boolean} isPinned
 * @returns {Chip[]}
 */
function podChips(state, nodes, isPinned) {
  const cards = nodes.flatMap(({ belief, pods }) =>
    pods
      .filter((key) => belief.tone !== 'ok' || needsCard(state, key) || isPinned(`pod/${key}`))
      .map((key) => podCard(state, key, belief, isPinned(`pod/${key}`))),
  );
  const pods = cards.filter((card) => !card.isHealthy || card.isPinned);
  return foldPods(pods, FOLD.pinned).map((card) => ({
    subject: `pod/${card.keys[0]}`,
    name: card.base + afterWorkload(card.suffix),
    note: statusWord(card),
    tone: toneOf(card),
    replica: card.replicas[0],
    contains: card.keys.map((key) => `pod/${key}`),
    isPinned: card.isPinned,
  }));
}

/**
 * Whether only its card can tell if a Pod on a healthy node is healthy. Cards for thousands of Pods would take too long.
 *
 * @param {State} state
 * @param {string} key
 */
function needsCard({ tables, tones }, key) {
  const { tone, dots } = tables.pods.get(key);
  return tone !== 'ok' || /[uwx]/.test(dots) || key.startsWith('kube-system/') || Boolean(tones?.[`pod/${key}`]);
}
