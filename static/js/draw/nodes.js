// The status of a node and of its Pods, for cards, squares and tiles.
import { STATES } from '../events.gen.js';
import { tr, trn } from '../language.js';
import { componentState, cutFrom, failureOf } from '../model/components.js';
import { impairmentOf } from '../model/links.js';
import { componentIn, dutyOf } from '../model/machines.js';
import { CORNER } from '../layout/rhythm.js';
import { span, worded } from '../words.js';

export const podCount = (pods) => trn('{count} Pod', '{count} Pods', pods.length);
// what does not fit on a small card, as people say it
const BRIEF = { ContainerCreating: 'Creating', PodInitializing: 'Initializing', CrashLoopBackOff: 'CrashLoop', ImagePullBackOff: 'ImagePull', ErrImagePull: 'PullError', CreateContainerError: 'CreateError', CreateContainerConfigError: 'ConfigError', ContainerStatusUnknown: 'Unknown' };
export const briefly = (word) => BRIEF[word] ?? word;

/** What the cluster believes of a node (its object and lease), and how its machine is, which one knows out of band. */
export function beliefOf(state, name, now) {
  const node = state.tables.nodes?.get(name);
  const machine = componentState(state, `node/${name}`);
  const renewed = state.tables['leases.coordination.k8s.io']?.get(`kube-node-lease/${name}`)?.renewed;
  const beat = renewed ? Math.max(0, now - renewed) : null;
  const cut = cutFrom(state, `node/${name}`);
  const impairment = impairmentOf(state, `node/${name}`);
  const isWell = node && machine === STATES.RUNNING && !cut.length && !impairment && !node.cordoned && !node.pressed.length;
  const tone = node && node.word !== 'Ready' ? 'bad' : isWell ? 'ok' : 'wait';
  const isBroken = state.tones ? state.tones[`node/${name}`] === 'bad' : tone === 'bad' || machine === STATES.STOPPED; // a drill has no report
  return { node, machine, beat, cut, impairment, tone, isBroken, now };
}

/** What is believed of a node, in fewer and fewer words. Pure. */
export function condition({ node, machine, beat, cut, impairment, tone, now }) {
  if (!node) return [machine === STATES.RUNNING ? tr('not registered yet') : worded(machine)];
  const { word, since, cordoned, pressed } = node;
  if (tone === 'ok') return beat === null ? [word] : [...beats({ time: span(beat) }).map((said) => `${word} · ${said}`), word];
  const [off, brief = off] = impairment && machine === STATES.RUNNING && !cut.length ? [` · ${impairment}`] : outOfBand(machine, cut);
  if (word === 'Ready') {
    const ready = [word, cordoned ? tr('cordoned') : pressed.join(', ')].filter(Boolean).join(' · ');
    return [ready + off, ready + brief];
  }
  const lasting = since ? tr('{condition} for {time}', { condition: word, time: span(now - since) }) : word;
  return [lasting + off, lasting + brief, word + brief];
}

const beats = (age) => [tr('heartbeat {time} ago', age), tr('seen {time} ago', age), tr('{time} ago', age)];

/** What follows a condition when its machine is not well; and the same more briefly, where that can be. */
function outOfBand(machine, cut) {
  if (machine === 'absent') return [` · ${tr('no machine')}`];
  if (machine !== STATES.RUNNING) return [` · ${tr('machine {state}', { state: worded(machine) })}`, `, ${worded(machine)}`];
  return [cut.length ? ` · ${tr('partitioned from {peer}', { peer: cut.map((one) => one.replace('node/', '')).join(', ') })}` : ''];
}

/** What is heard after the name of a part. */
export const partOn = (node, up) => tr('on {node}, {state}', { node, state: worded(up) });

/** A part that runs may have a control loop that does not. */
export function partState(state, kind, node) {
  const up = componentState(state, `${kind}/${node}`);
  return up === STATES.RUNNING && kind !== 'runtime' && failureOf(state, kind, node) ? 'failed' : up;
}

/** A pod's phase; one that is said to run on a machine that does not is gone, whatever the cluster believes. */
export const toneOf = (pod, facts) => (pod?.tone === 'ok' && facts.machine === STATES.STOPPED ? 'gone' : pod?.tone ?? 'wait');

/** A Pod is red if the server reports it as broken, and otherwise has the tone of its status. */
export const podTone = (state, key, belief) => (state.tones?.[`pod/${key}`] === 'bad' ? 'bad' : toneOf(state.tables.pods.get(key), belief));

/** What a Pod's card shows: {tone, word, duty}. The API can list a static Pod as Running whose component has stopped. */
export function podStatus(state, key, pod, belief) {
  const tone = toneOf(pod, belief);
  if (tone !== pod.tone) return { tone, word: tr('no response'), duty: [] };
  const component = componentIn(state, key, pod);
  if (tone === 'ok' && component && component.state !== STATES.RUNNING) return { tone: 'bad', word: worded(component.state), duty: [] };
  return { tone, word: pod.word, duty: component ? dutyOf(state, component) : [] };
}

/** The button that lies over a node's tile on the canvas (far.js). It is one element, because there can be thousands. */
export function drawTile(pen, state, { name, room: { x, y, w, h }, keys }, now) {
  const belief = beliefOf(state, name, now);
  const ill = keys.filter((key) => !WELL.has(podTone(state, key, belief))).length;
  const says = [tr('node {node}', { node: name }), condition(belief).at(-1), podCount(keys), ill && tr('{count} unhealthy', { count: ill })].filter(Boolean).join(', ');
  const button = { role: 'button', tabindex: '-1', 'data-inspect': `node/${name}`, 'aria-label': says, 'data-says': says };
  pen.rect(name, x, y, w, h, Math.min(CORNER.chip, h / 4), 'hit tile area', button);
}

const WELL = new Set(['ok', 'done']);
