// A node at Overview and Components: its name and status, what runs on it, and a card for each Pod.
import { STATES } from '../events.gen.js';
import { tr, trn } from '../language.js';
import { NAME_LINE, POD_MARGIN, POD_STYLES, podNameOf } from '../layout/node-cards.js';
import { CORNER } from '../layout/rhythm.js';
import { staticPodName } from '../model/machines.js';
import { shortPodName, worded } from '../words.js';
import { drawIcon } from './cards.js';
import { fit, width, wrap } from './letters.js';
import { beliefOf, briefly, condition, drawState, partOn, partState, podCount, podStatus, roomOf } from './nodes.js';

export function drawNodeCard(pen, state, plan, node, now) {
  const belief = beliefOf(state, node.name, now);
  const { x, y, w, h } = node;
  pen.rect('room', x, y, w, h, CORNER.room, roomOf(belief), { 'data-opens': `node/${node.name}` });
  const says = `${tr('node {node}', { node: node.name })}, ${condition(belief).at(-1)}, ${podCount(node.pods)}`;
  pen.button('open', `node/${node.name}`, says, 'head', (inside) => drawHead(inside, node, belief));
  if (belief.machine !== 'absent') for (const part of node.parts) drawPart(pen, state, node.name, part, belief);
  for (const place of node.pods) drawPod(pen, state, place, POD_STYLES[plan.podStyle], belief);
  if (!node.pods.length) pen.text('empty', x + w / 2, (node.top + y + h) / 2, tr('no Pods'), 'small mute middle');
}

/** The status that the API reports for a node, and what else is wrong with it, in fewer and fewer words. Pure. */
export function nodeStatus({ node, machine, cut, impairment }) {
  const word = node?.word ?? tr('not registered');
  if (machine === 'absent') return { word, notes: [tr('no machine')] };
  if (machine !== STATES.RUNNING) return { word, notes: [tr('machine {state}', { state: worded(machine) }), worded(machine)] };
  if (cut.length) return { word, notes: [tr('cut off')] };
  if (impairment) return { word, notes: [impairment] };
  return { word, notes: node?.cordoned ? [tr('cordoned')] : node?.pressed.slice(0, 1) ?? [] };
}

function drawHead(pen, { name, x, y, w, head }, belief) {
  const { word, notes } = nodeStatus(belief);
  const tone = !belief.node ? 'wait' : belief.tone === 'bad' ? 'bad' : 'ok';
  const isOneLine = head < 44;
  const [left, right, middle] = [x + 36, x + w - (isOneLine ? 13 : 4), y + head / 2];
  const label = fit(name, right - left, 'strong');
  const status = width(word, 'small strong') + 6;
  const note = fit([...notes, ''], right - left - status - (isOneLine ? width(label, 'strong') + 8 : 0), 'small');
  const noteStyle = `small tone-${belief.machine === STATES.STOPPED ? 'bad' : 'wait'}`;
  pen.rect('area', x + 4, y + 4, w - 8, head - 7, CORNER.card, 'area');
  drawIcon(pen, 'Node', x + 11, middle, 18, tone === 'bad' ? 'bad' : 'node');
  pen.text('name', left, middle + (isOneLine ? 4.5 : -2.5), label, 'strong');
  if (isOneLine) {
    pen.text('status', right, middle + 4.5, word, `small strong end tone-${tone}`);
    pen.text('note', right - status, middle + 4.5, note, `${noteStyle} end`);
  } else {
    pen.text('status', left, middle + 12, word, `small strong tone-${tone}`);
    pen.text('note', left + status, middle + 12, note, noteStyle);
  }
}

function drawPart(pen, state, node, { kind, name, x, y, w, h }, { machine }) {
  const up = machine === STATES.RUNNING ? partState(state, kind, node) : machine;
  const left = x + (w - width(name, 'small') - 12) / 2;
  pen.button(kind, `component/${kind}/${node}`, partOn(node, up), `part ${kind} ${up}`, (inside) => {
    inside.rect('card', x, y, w, h, CORNER.chip, 'card');
    drawState(inside, left + 4, y + h / 2, up);
    inside.text('name', left + 12, y + h / 2 + 4, name, up === STATES.RUNNING ? 'small' : 'small tone-bad');
  });
}

/** What follows a Pod's status, the most important first. */
function podNotes(pod, key, isUnready, duty) {
  const namespace = key.split('/')[0];
  return [isUnready && tr('not ready'), pod.restarts && trn('restarted {count}×', 'restarted {count}×', pod.restarts), pod.stand_in && tr('stand-in'), duty[0] ?? (namespace !== 'default' && namespace)].filter(Boolean);
}

function drawPod(pen, state, { key, x, y, w, h }, style, belief) {
  const pod = state.tables.pods.get(key);
  const { tone, word, duty } = podStatus(state, key, pod, belief);
  const isUnready = tone === 'ok' && /[uwx]/.test(pod.dots);
  const [left, room] = [x + style.left, w - style.left - POD_MARGIN + 0.01];
  const name = podNameOf(key);
  pen.button(`pod-${key}`, `pod/${key}`, tr('Pod {pod}', { pod: key }), `pod ${tone} born${isUnready ? ' unready' : ''}`, (inside) => {
    inside.rect('card', x, y, w, h, style.isOneLine ? CORNER.chip : CORNER.card, 'card');
    if (style.isOneLine) {
      const status = isUnready ? tr('not ready') : word;
      inside.text('name', left, y + h / 2 + 4, fit([name, staticPodName(key, pod) || shortPodName(key, pod.owner)], room - width(status, 'small strong') - 6, style.font), style.font);
      inside.text('word', left + room, y + h / 2 + 4, status, 'small strong word end');
      return;
    }
    const lines = wrap(name, room, style.font);
    const top = y + h / 2 - 2.5 - (NAME_LINE * (lines.length - 1)) / 2;
    const bottom = top + NAME_LINE * lines.length + 0.5;
    const status = fit([word, briefly(word)], room, 'small strong');
    const after = width(status, 'small strong') + 6;
    const notes = podNotes(pod, key, isUnready, duty);
    if (!style.wraps) drawIcon(inside, 'Pod', x + 9, y + h / 2, 21, '');
    lines.forEach((line, i) => inside.text(`name-${i}`, left, top + NAME_LINE * i, line, style.font));
    inside.text('word', left, bottom, status, 'small strong word');
    inside.text('note', left + after, bottom, fit([notes.join(' · '), notes[0] ?? '', ''], Math.max(0, room - after), 'small'), 'small mute');
  });
}
