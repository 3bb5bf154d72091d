// The status of a node and of its Pods, for cards and tiles.
import { faultAttributes } from '../cards/card.js';
import { STATES } from '../events.gen.js';
import { tr, trn } from '../language.js';
import { componentState, cutFrom, failureOf } from '../model/components.js';
import { impairmentOf } from '../model/links.js';
import { componentIn, dutyOf } from '../model/machines.js';
import { statusOf } from '../layout/node-head.js';
import { CORNER } from '../layout/rhythm.js';
import { optionalLabels } from '../nodes/labels.js';
import { worded } from '../words.js';

export const podCount = (pods) => trn('{count} Pod', '{count} Pods', pods.length);
// what does not fit on a small card, as people say it
const BRIEF = { ContainerCreating: 'Creating', PodInitializing: 'Initializing', CrashLoopBackOff: 'CrashLoop', ImagePullBackOff: 'ImagePull', ErrImagePull: 'PullError', CreateContainerError: 'CreateError', CreateContainerConfigError: 'ConfigError', ContainerStatusUnknown: 'Unknown' };
export const briefly = (word) => BRIEF[word] ?? word;

/** What the cluster believes of a node (its object and lease), and how its machine is, which one knows out of band. */
export function beliefOf(state, name) {
  const node = state.tables.nodes?.get(name);
  const machine = componentState(state, `node/${name}`);
  const cut = cutFrom(state, `node/${name}`);
  const impairment = impairmentOf(state, `node/${name}`);
  const isWell = node && machine === STATES.RUNNING && !cut.length && !impairment && !node.cordoned && !node.pressed.length;
  const isUnready = Boolean(node) && node.word !== 'Ready';
  const isStarting = isUnready && state.now < node.warn_at && state.tones?.[`node/${name}`] !== 'bad'; // it has just registered
  const tone = isUnready && !isStarting ? 'bad' : isWell && !isStarting ? 'ok' : 'wait';
  const isBroken = state.tones ? state.tones[`node/${name}`] === 'bad' : tone === 'bad' || machine === STATES.STOPPED; // a drill has no report
  return { node, machine, cut, impairment, tone, isBroken, isStarting, labels: optionalLabels(state, name, node) };
}

/** The labels of a node's card as one text, in fewer and fewer words. */
export function describeStatus(belief, stopped = []) {
  const [[word], ...problems] = statusOf(belief, stopped).map(({ texts }) => texts.toReversed());
  const [full, brief] = [problems.map((texts) => texts.at(-1)), problems.map(([text]) => text)];
  return [[word, ...full].join(', '), [word, ...brief].join(', '), ...(belief.tone === 'bad' ? [] : brief), word];
}

/** The box of a node, and the button that `drawHead(pen)` fills. */
export function drawNodeBox(pen, state, { name, x, y, w, h }, belief, drawHead) {
  const subject = `node/${name}`;
  const says = [tr('node {node}', { node: name }), describeStatus(belief)[0], podCount(state.placed.get(name) ?? [])];
  const attributes = { 'data-opens': subject, 'data-cordoned': belief.node?.cordoned };
  pen.rect('room', x, y, w, h, CORNER.card, belief.isBroken ? 'room broken failing' : 'room', attributes);
  pen.button('open', subject, says.join(', '), 'head', drawHead, faultAttributes(state, state.components.get(subject)));
}

/** What is heard after the name of a part. */
export const partOn = (node, up) => tr('on {node}, {state}', { node, state: worded(up) });

/** A part that runs may have a control loop that does not. */
export function partState(state, kind, node) {
  const up = componentState(state, `${kind}/${node}`);
  return up === STATES.RUNNING && kind !== 'runtime' && failureOf(state, kind, node) ? 'failed' : up;
}

/** What a Pod's card shows: {tone, word, duty}. The API can list a Pod as Running whose machine or component has stopped. */
export function podStatus(state, key, pod, belief) {
  const { tone } = pod;
  if (tone === 'ok' && belief.machine === STATES.STOPPED) return { tone: 'gone', word: tr('no response'), duty: [] };
  const component = componentIn(state, key, pod);
  if (tone === 'ok' && component && component.state !== STATES.RUNNING) return { tone: 'bad', word: worded(component.state), duty: [] };
  return { tone, word: pod.word, duty: component ? dutyOf(state, component) : [] };
}
