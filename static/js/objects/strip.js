// The strip above the object view: the control plane and the nodes, each one click from its panel and so two from Kill.
import { STATES } from '../events.gen.js';
import { tr } from '../language.js';
import { actingState, componentState, processes } from '../model/components.js';
import { nodeNames } from '../model/objects.js';
import { worded } from '../words.js';

const COMPONENTS = [['apiserver', 'apiserver/', tr('API server')], ['scheduler', 'scheduler/', tr('Scheduler')], ['controller-manager', 'controllers/', tr('Controllers')]];
const NODE_COMPONENTS = ['kubelet', 'runtime', 'kube-proxy'];

function chip(subject, name, state, isHidden = false) {
  if (isHidden) return { subject, name, word: tr('hidden'), tone: 'gone' };
  return state === STATES.RUNNING ? { subject, name, word: '', tone: 'ok' } : { subject, name, word: worded(state), tone: 'bad' };
}

/** A node shows what the API reports of it, and then what has been stopped on its machine. */
function nodeChip(state, name) {
  const [node, machine] = [state.tables.nodes?.get(name), componentState(state, `node/${name}`)];
  const isDown = (how) => how !== STATES.RUNNING && how !== 'absent';
  const stopped = NODE_COMPONENTS.find((kind) => isDown(componentState(state, `${kind}/${name}`)));
  const fault = isDown(machine) ? worded(machine) : stopped && `${stopped} ${worded(componentState(state, `${stopped}/${name}`))}`;
  const reported = node ? [node.word !== 'Ready' && node.word, node.cordoned && tr('cordoned'), ...node.pressed] : [tr('not registered yet')];
  const word = [...reported, fault].filter(Boolean).join(', ');
  const isHidden = !word && Boolean(state.components.get(`node/${name}`)?.fog);
  return { subject: `node/${name}`, name, word: isHidden ? tr('hidden') : word, tone: isHidden ? 'gone' : fault || node?.word === 'NotReady' ? 'bad' : word ? 'wait' : 'ok' };
}

/** The strip's buttons: {controlPlane, nodes}, each a list of {subject, name, word, tone}. Pure. */
export function chipsOf(state) {
  const members = state.members.map(({ name, state: how, fog }) => chip(`member/${name}`, name, how, Boolean(fog)));
  const components = COMPONENTS.map(([kind, subject, name]) => chip(subject, name, actingState(state, kind), processes(state, kind).some(({ fog }) => fog)));
  const all = [...members, ...components];
  const isAllHidden = all.every(({ tone }) => tone === 'gone');
  return { controlPlane: isAllHidden ? [{ subject: 'apiserver/', name: tr('hidden'), word: '', tone: 'gone' }] : all, nodes: nodeNames(state).map((name) => nodeChip(state, name)) };
}

const element = (tag, properties) => Object.assign(document.createElement(tag), properties);

export class Strip {
  constructor() {
    this.element = element('div', { id: 'cluster-strip' });
    this.element.dataset.scrolls = '';
    this.groups = [tr('Control plane'), tr('Nodes')].map((title) => {
      const group = element('div', { role: 'group', ariaLabel: title });
      group.dataset.region = title;
      group.append(element('span', { textContent: title }));
      this.element.append(group);
      return { group, buttons: new Map() };
    });
  }

  draw(state) {
    const { controlPlane, nodes } = chipsOf(state);
    const signature = JSON.stringify([controlPlane, nodes]);
    if (signature === this.drawn) return;
    this.drawn = signature;
    [controlPlane, nodes].forEach((chips, i) => fill(this.groups[i], chips));
  }
}

/** A button that stays is not replaced, so it keeps the focus. */
function fill({ group, buttons }, chips) {
  const wanted = new Set(chips.map(({ subject }) => subject));
  for (const [subject, button] of buttons) if (!wanted.has(subject) && buttons.delete(subject)) button.remove();
  chips.forEach(({ subject, name, word, tone }, i) => {
    if (!buttons.has(subject)) buttons.set(subject, group.insertBefore(element('button', { type: 'button', className: 'hit', tabIndex: -1 }), group.children[i + 1] ?? null));
    const button = buttons.get(subject);
    Object.assign(button.dataset, { inspect: subject, tone }, subject.startsWith('member/') && { contains: 'etcd/' });
    button.textContent = word ? `${name} · ${word}` : name;
  });
}
