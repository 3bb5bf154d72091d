// The worker nodes: what runs on each, and its pods by phase, as richly as there is room for.
import { STATES } from '../events.gen.js';
import { tr, trc, trn } from '../language.js';
import { componentState, cutFrom, failureOf } from '../model/components.js';
import { impairmentOf } from '../model/links.js';
import { componentIn, dutyOf, staticPodName } from '../model/machines.js';
import { CORNER, HEAD } from '../layout/rhythm.js';
import { podName, shortPodName, span, worded } from '../words.js';
import { drawSquares, hasSquares } from './crowd.js';
import { fit, width } from './letters.js';

const PARTS = [['kubelet', 'kubelet'], ['runtime', 'containerd'], ['kube-proxy', 'kube-proxy', 'proxy']]; // kind, name, and what is left of it where room is scarce
const LATELY = 20; // virtual seconds a deed is the news of a component
const CALLS = {
  PullImage: (image) => tr('pulling {image}', { image }),
  RunPodSandbox: (pod) => tr('sandbox for {pod}', { pod }),
  CreateContainer: (pod) => tr('creating {pod}', { pod }),
  StartContainer: (pod) => tr('started {pod}', { pod }),
  StopContainer: (pod) => tr('stopping {pod}', { pod }),
  RemoveContainer: (pod) => tr('removed {pod}', { pod }),
  StopPodSandbox: (pod) => tr('terminating {pod}', { pod }),
  RemovePodSandbox: (pod) => tr('removed {pod}', { pod }),
};
export const podCount = (pods) => trn('{count} Pod', '{count} Pods', pods.length);
// what does not fit on a small card, as people say it
const BRIEF = { ContainerCreating: 'Creating', PodInitializing: 'Initializing', CrashLoopBackOff: 'CrashLoop', ImagePullBackOff: 'ImagePull', ErrImagePull: 'PullError', CreateContainerError: 'CreateError', CreateContainerConfigError: 'ConfigError', ContainerStatusUnknown: 'Unknown' };
export const briefly = (word) => BRIEF[word] ?? word;
export const SIGNS = { ok: '●', make: '◐', wait: '○', bad: '✕', gone: '–', done: '✓' };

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
  return { node, machine, beat, cut, impairment, tone, now };
}

/** The same with its pods, and how full it is: what is requested and used; null: nobody knows. */
export function factsOf(state, name, now) {
  const belief = beliefOf(state, name, now);
  const { node, machine } = belief;
  const pods = state.placed.get(name) ?? [];
  let [cpu, mem] = [0, 0];
  for (const key of pods) {
    const pod = state.tables.pods.get(key);
    if (pod) [cpu, mem] = [cpu + pod.cpu, mem + pod.mem];
  }
  const used = (machine === STATES.RUNNING && state.uses[name]) || [null, null];
  return { ...belief, pods, cpu: [node?.cpu ? cpu / node.cpu : 0, used[0]], mem: [node?.mem ? mem / node.mem : 0, used[1]] };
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

export const roomOf = (facts) => (facts.tone === 'bad' || facts.machine !== STATES.RUNNING ? 'room broken' : 'room');

const SPOKEN = 170; // pixels from which a node has room for words beside its name

/** A node's box, with the parts that the plan has space for. */
export function drawNode(pen, state, plan, node, now) {
  const spot = { ...node, ...node.room };
  const facts = factsOf(state, node.name, now);
  const { x, y, w, h, side } = spot;
  const isSpoken = w >= SPOKEN;
  pen.rect('room', x, y, w, h, isSpoken ? CORNER.room : CORNER.card, roomOf(facts), { 'data-opens': `node/${spot.name}` });
  const believed = condition(facts);
  pen.button('open', `node/${spot.name}`, `${tr('node {node}', { node: spot.name })}, ${believed[0]}, ${podCount(facts.pods)}`, 'head', (inside) => {
    inside.rect('area', x + 6, y + 6, w - 12 - (BESIDE[plan.parts] ?? 0), 28, CORNER.chip, 'area');
    const bars = isSpoken && plan.parts === 'boxes' && facts.tone === 'ok' ? drawBars(inside, x + w - side, y, facts, w >= WIDE) + 12 : 0;
    drawHeading(inside, spot, x + w - side - (BESIDE[plan.parts] ?? 0) - bars, facts);
  });
  if (facts.machine !== 'absent') PARTS_DRAWN[plan.parts]?.(pen, state, spot, facts);
  if (hasSquares(state, plan)) drawSquares(pen, spot.pods, (key) => toneOf(state.tables.pods.get(key), facts));
  else for (const place of spot.pods) drawPod(pen, state, place, facts);
  if (!facts.pods.length && plan.parts === 'boxes' && h > 130) pen.text('empty', x + 18, y + 112, tr('no Pods'), 'small mute');
}

/** A node's name and its status, up to `right`. A status that does not fit beside the name goes below it. */
function drawHeading(pen, { name, x, y, w, side }, right, facts) {
  const left = x + side + 2;
  const colour = facts.tone === 'bad' ? 'bad' : 'node';
  const statuses = [...condition(facts), ...(facts.node ? [facts.node.word] : [])];
  const style = facts.tone === 'ok' ? 'small mute' : `small strong tone-${facts.tone}`;
  const after = left + width(name.toUpperCase(), 'label') + 8;
  if (w >= SPOKEN && after + width(condition(facts).at(-1), style) <= right) {
    pen.text('label', left, y + 25, name.toUpperCase(), `label ${colour}`);
    pen.text('words', after, y + 25, fit(statuses, right - after, style), style);
    return;
  }
  pen.text('label', left, y + 18, fit(name, right - left, 'small strong'), `small strong tone-${colour}`);
  pen.text('words', left, y + 31.5, fit(facts.tone === 'ok' ? statuses.at(-1) : statuses, right - left, style), style);
}

const WIDE = 500; // pixels from which a node has room for its shares as numbers too
const TRACK = 34;
const FULL = 0.95; // of what there is; then it is red

const SHARES = [['cpu', 26], ['mem', 30]]; // and what the word takes
const SHARE_WORDS = { cpu: trc('three letters', 'cpu'), mem: trc('three letters', 'mem') };

/** At the right end of the head: what is requested (above) and used (below), of what there is. Answers how wide it is. */
function drawBars(pen, right, y, facts, isWide) {
  const wide = 36 + TRACK + (isWide ? 36 : 0);
  SHARES.forEach(([name, word], i) => drawShare(pen, right - (2 - i) * wide - (1 - i) * 12 + 30 - word, y + 25, wide - 30 + word, name, facts[name], isWide));
  return 2 * wide + 12;
}

/** A word, its two bars, and of what is used the number: in a line `wide` pixels long. */
function drawShare(pen, x, y, wide, name, [asked, used], isNumbered) {
  const left = x + width(SHARE_WORDS[name], 'small') + 6;
  const track = wide - (left - x) - (isNumbered ? 36 : 0);
  pen.text(`${name}-word`, x, y, SHARE_WORDS[name], 'small mute');
  [['asked', asked], ['used', used]].forEach(([what, share], line) => {
    const top = y - 8.5 + 5 * line;
    pen.rect(`${name}-${what}-track`, left, top, track, 4, 2, 'track');
    pen.rect(`${name}-${what}`, left, top, share ? Math.max(3, track * Math.min(1, share)) : 0, 4, 2, `fill ${share > FULL ? 'bad' : what}`);
  });
  if (isNumbered) pen.text(`${name}-share`, x + wide, y, used === null ? '–' : `${Math.round(100 * used)}%`, `small end ${used > FULL ? 'tone-bad' : 'mute'}`);
}

/** What is heard after the name of a part. */
export const partOn = (node, up) => tr('on {node}, {state}', { node, state: worded(up) });

function drawParts(pen, state, spot, facts) {
  const gap = 10;
  const wide = (spot.w - 2 * spot.side - 2 * gap) / 3;
  PARTS.forEach(([kind, word], i) => {
    const target = `${kind}/${spot.name}`;
    const up = facts.machine === STATES.RUNNING ? partState(state, kind, spot.name) : facts.machine;
    const x = spot.x + spot.side + i * (wide + gap);
    const y = spot.y + HEAD + 1;
    const note = up === STATES.RUNNING ? partNote(state, kind, spot.name, facts) : PART_WORDS[up];
    pen.button(kind, `component/${target}`, partOn(spot.name, up) + (up === STATES.RUNNING ? `, ${[note].flat()[0]}` : ''), `part ${kind} ${up}`, (inside) => {
      inside.rect('card', x, y, wide, 42, CORNER.card, 'card');
      inside.rect('mark', x, y + 9, 3, 24, 1.5, 'mark');
      inside.text('name', x + 13, y + 18, word, 'small strong');
      inside.text('note', x + 13, y + 34, fit([note, worded(up)].flat(), wide - 18, 'small'), 'small mute');
    });
  });
}

const DOT = 10; // pixels from a part's dot to its name

const APART = 8; // and from a name to the next dot, at least
const LINE = 24; // pixels of the parts' line, which a finger finds too

const IN_HEAD = 212; // pixels of the parts beside a node's name

/** Where there is no line for them: at the right end of the head. */
function drawPartsInHead(pen, state, spot, facts) {
  drawPartDots(pen, state, { ...spot, x: spot.x + spot.w - 2 * spot.side - IN_HEAD, y: spot.y - HEAD + 12, w: IN_HEAD + 2 * spot.side }, facts);
}

const MARK = 17; // pixels of a part that is a dot only

/** Where there is no room for their names either: three dots at the right end of the head. */
function drawPartMarks(pen, state, spot, facts) {
  PARTS.forEach(([kind, name], i) => {
    const up = facts.machine === STATES.RUNNING ? partState(state, kind, spot.name) : facts.machine;
    const x = spot.x + spot.w - spot.side - (3 - i) * MARK;
    pen.button(kind, `component/${kind}/${spot.name}`, `${name} ${partOn(spot.name, up)}`, `part ${kind} ${up}`, (inside) => {
      inside.rect('area', x, spot.y + 8, MARK, 24, CORNER.chip, 'area');
      drawState(inside, x + MARK / 2, spot.y + 21, up);
    });
  });
}

/** A part's dot, or the sign of what is wrong with it. */
function drawState(pen, x, y, up) {
  if (up === STATES.RUNNING) pen.circle('mark', x, y, 3.2, 'mark');
  else pen.text('sign', x, y + 4, up === STATES.PAUSED ? 'Ⅱ' : '✕', 'small middle tone-bad');
}

/** The parts in one line, each as wide as its name needs. */
function drawPartDots(pen, state, spot, facts) {
  const spareOf = (words) => (spot.w - 2 * spot.side - words.reduce((sum, word) => sum + DOT + width(word, 'small'), 0)) / PARTS.length;
  const whole = PARTS.map(([, name]) => name);
  const words = spareOf(whole) < APART ? PARTS.map((part) => part.at(-1)) : whole;
  const spare = spareOf(words);
  let left = spot.x + spot.side + 2;
  PARTS.forEach(([kind], i) => {
    const word = words[i];
    const up = facts.machine === STATES.RUNNING ? partState(state, kind, spot.name) : facts.machine;
    const x = left;
    const wide = DOT + width(word, 'small') + spare;
    left += wide;
    const said = fit(up === STATES.RUNNING ? word : [`${word} ${worded(up)}`, word], wide - DOT, 'small');
    pen.button(kind, `component/${kind}/${spot.name}`, partOn(spot.name, up), `part ${kind} ${up}`, (inside) => {
      inside.rect('area', x - 4, spot.y + HEAD - 3, wide, LINE, CORNER.chip, 'area');
      drawState(inside, x + 3, spot.y + HEAD + 9, up);
      inside.text('name', x + DOT, spot.y + HEAD + 13, said, `small ${up === STATES.RUNNING ? 'mute' : 'tone-bad'}`);
    });
  });
}

/** The same, and below them how full the machine is. */
function drawPartsAndBars(pen, state, spot, facts) {
  drawPartDots(pen, state, spot, facts);
  const wide = (spot.w - 2 * spot.side - 14) / 2;
  SHARES.forEach(([name], i) => drawShare(pen, spot.x + spot.side + i * (wide + 14), spot.y + HEAD + LINE + 8, wide, name, facts[name], wide > 110));
}

/** What these parts take of the head, which is a button of its own. */
const BESIDE = { head: IN_HEAD + 8, marks: 3 * MARK + 6 };
const PARTS_DRAWN = { boxes: drawParts, bars: drawPartsAndBars, dots: drawPartDots, head: drawPartsInHead, marks: drawPartMarks };
const PART_WORDS = { paused: [tr('paused: no response'), worded(STATES.PAUSED)], stopped: worded(STATES.STOPPED), failed: worded('failed') };

/** A part that runs may have a control loop that does not. */
export function partState(state, kind, node) {
  const up = componentState(state, `${kind}/${node}`);
  return up === STATES.RUNNING && kind !== 'runtime' && failureOf(state, kind, node) ? 'failed' : up;
}

/** What a component did just now, or else what it holds. */
function partNote(state, kind, node, facts) {
  if (kind === 'kubelet') return podCount(facts.pods);
  if (kind === 'runtime') {
    const last = state.runtime.get(node);
    const up = facts.pods.reduce((sum, key) => sum + [...(state.tables.pods.get(key)?.dots ?? '')].filter((dot) => dot === 'r' || dot === 'u').length, 0);
    const containers = trn('{count} container up', '{count} containers up', up);
    return last && facts.now - last.at < LATELY ? [called(last), called(last, true), containers] : containers;
  }
  return proxied(state, node);
}

/** How many services a kube-proxy has written rules for; where that is not known, as of the past, only that it runs. */
export function proxied(state, node) {
  const services = state.proxies[node];
  if (services === undefined) return worded(STATES.RUNNING);
  const relays = state.components.get(`kube-proxy/${node}`)?.mode === 'userspace'; // its first mode
  return relays ? trn('proxies {count} Service', 'proxies {count} Services', services) : trn('{count} Service', '{count} Services', services);
}

/** A call of the runtime as people tell it: "creating web x2k4p" of `default/web-7c9f8d-x2k4p/nginx`, "pulling nginx:1.28". Pure. */
export function called({ call, subject = '' }, isBrief = false) {
  const parts = subject.split('/');
  const whom = call === 'PullImage' ? parts.at(-1) : podName(parts[1] ?? subject).filter(Boolean).slice(isBrief ? -1 : 0).join(' ');
  return CALLS[call]?.(whom) ?? `${call} ${whom}`;
}

/** A pod's phase; one that is said to run on a machine that does not is gone, whatever the cluster believes. */
export const toneOf = (pod, facts) => (pod?.tone === 'ok' && facts.machine === STATES.STOPPED ? 'gone' : pod?.tone ?? 'wait');

/** What a Pod's card shows: {tone, word, duty}. The API can list a static Pod as Running whose component has stopped. */
export function podStatus(state, key, pod, belief) {
  const tone = toneOf(pod, belief);
  if (tone !== pod.tone) return { tone, word: tr('no response'), duty: [] };
  const component = componentIn(state, key, pod);
  if (tone === 'ok' && component && component.state !== STATES.RUNNING) return { tone: 'bad', word: worded(component.state), duty: [] };
  return { tone, word: pod.word, duty: component ? dutyOf(state, component) : [] };
}

function drawPod(pen, state, place, facts) {
  const pod = state.tables.pods.get(place.key);
  if (!pod) return;
  const off = facts.machine === STATES.STOPPED; // nobody can tell how its containers are: there are none
  const { tone, word, duty } = podStatus(state, place.key, pod, facts);
  const { x, y, w, h } = place;
  const shape = SHAPES.find((one) => w >= one.w && h >= one.h);
  pen.button(`pod-${place.key}`, `pod/${place.key}`, `${tr('Pod {pod}', { pod: place.key })}${shape.tells && width(briefly(word), 'small') <= w - 17 ? '' : `, ${word}`}`, `pod ${tone} born${shape.isSpeck ? ' speck' : ''}`, (inside) => {
    inside.rect('card', x, y, w, h, h < 20 ? CORNER.mark : h < 34 ? CORNER.chip : CORNER.card, 'card');
    shape.draw(inside, place, { pod, tone, word, duty, off, ...(shape.isNamed && namesOf(place.key, pod)) });
  });
}

/** The names of a Pod, the longest first, and what tells it from its replicas, or else its namespace. */
function namesOf(key, pod) {
  const { owner } = pod;
  const own = staticPodName(key, pod);
  if (own) return { names: [own, own.replace(/^kube-/, ''), own.replace(/^kube-|-manager$/g, '')], which: '' };
  const [namespace, full] = key.split('/');
  const [base, which] = podName(full, owner);
  if (/^\d{1,4}$/.test(which)) return { names: [full], which: '' };
  return { names: [full, shortPodName(key, owner), base], which: which || (namespace === 'default' ? '' : namespace) };
}

const nameOf = (pen, { x, w }, y, names) => pen.text('name', x + 8, y, fit(names, w - 13, 'small strong'), 'small strong');

/** A pod's containers as dots, from `x` on. */
function drawContainers(pen, x, y, dots, off) {
  dots.forEach((dot, i) => pen.circle(`dot-${i}`, x + 5 + i * 13, y, 4.6, `container c-${off ? 'w' : dot}`));
}

function drawRichPod(pen, place, { pod, word, duty, off, names, which }) {
  const { x, y, w, h } = place;
  const side = w > 100 ? 11 : 8;
  const dots = [...(pod.dots || 'w')].slice(0, w > 100 ? 5 : 3);
  const name = fit(names, w - side - 3, 'small strong');
  pen.text('name', x + side, y + 18, name, 'small strong');
  pen.text('word', x + side, y + 33, fit(withDuty(word, duty), w - side - 6, 'small'), 'small word');
  drawContainers(pen, x + side, y + h - 13, dots, off);
  pen.text('which', x + w - side + 2, y + h - 9, fit([name.endsWith(which) ? '' : which, ''], w - side - 14 - dots.length * 13, 'mono small'), 'mono small mute end');
}

/** With its address, and how often its containers were started again. */
function drawFullPod(pen, place, about) {
  const { x, y, w } = place;
  const { ip, restarts } = about.pod;
  drawRichPod(pen, place, about);
  const again = restarts ? trn('restarted {count}×', 'restarted {count}×', restarts) : '';
  pen.text('address', x + 11, y + 49, fit([[ip, again].filter(Boolean).join(' · '), again || ip, ''], w - 17, 'small'), `small ${restarts ? 'tone-wait' : 'mute'}`);
}

const withDuty = (word, duty) => [...duty.map((what) => `${word} · ${what}`), word, briefly(word)];

function drawCardPod(pen, place, { pod, word, duty, off, names }) {
  const { x, y, w, h } = place;
  const said = fit(withDuty(word, duty), w - 13, 'small');
  const dots = [...(pod.dots || 'w')].slice(0, Math.max(0, Math.min(3, Math.floor((w - 24 - width(said, 'small')) / 10))));
  dots.forEach((dot, i) => pen.circle(`dot-${i}`, x + w - 12 - i * 10, y + h / 2 + 7.5, 3.6, `container c-${off ? 'w' : dot}`));
  nameOf(pen, place, y + h / 2 - 2.5, names);
  pen.text('word', x + 8, y + h / 2 + 11.5, said, 'small word');
}

function drawChipPod(pen, place, { tone, names }) {
  const { x, y, w, h } = place;
  nameOf(pen, { x, w: w - (tone === 'ok' ? 0 : 14) }, y + h / 2 + 4, names);
  if (tone !== 'ok') pen.path('sign', GLYPHS[tone](x + w - 11, y + h / 2, 3.2), 'glyph');
}

function drawSquarePod(pen, { x, y, w, h }, { tone }) {
  if (tone !== 'ok') pen.path('sign', GLYPHS[tone](x + w / 2, y + h / 2, w * 0.2), 'glyph');
}

/** Full when it is well or done, hollow on its way, barred when it fails; so are the squares of tiles (far.js). */
function drawSpeck(pen, { x, y, w, h }, { tone }) {
  if (tone === 'bad') pen.path('sign', `M${x + 2} ${y + h / 2}h${w - 4}`, 'glyph');
}

/** The sign of a phase where there is no room for its word, drawn: letters that small could not be read. */
export const GLYPHS = {
  make: (x, y, r) => `M${x} ${y - r}v${2 * r}M${x - r} ${y}h${2 * r}`,
  wait: (x, y, r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`,
  bad: (x, y, r) => `M${x - r} ${y - r}l${2 * r} ${2 * r}M${x + r} ${y - r}l${-2 * r} ${2 * r}`,
  gone: (x, y, r) => `M${x - r} ${y}h${2 * r}`,
  done: (x, y, r) => `M${x - r} ${y}l${0.8 * r} ${0.8 * r}l${1.2 * r} ${-1.6 * r}`,
};

/** From the richest to the poorest; `tells` says whether the pod's word is written on it. */
const SHAPES = [
  { w: 112, h: 74, isNamed: true, tells: true, draw: drawFullPod },
  { w: 74, h: 56, isNamed: true, tells: true, draw: drawRichPod },
  { w: 62, h: 34, isNamed: true, tells: true, draw: drawCardPod },
  { w: 50, h: 20, isNamed: true, draw: drawChipPod },
  { w: 14, h: 14, draw: drawSquarePod },
  { w: 0, h: 0, isSpeck: true, draw: drawSpeck },
];

/** The button that lies over a node's tile on the canvas (far.js). It is one element, because there can be thousands. */
export function drawTile(pen, state, { name, room: { x, y, w, h }, keys }, now) {
  const belief = beliefOf(state, name, now);
  const ill = keys.filter((key) => !WELL.has(toneOf(state.tables.pods.get(key), belief))).length;
  const says = [tr('node {node}', { node: name }), condition(belief).at(-1), podCount(keys), ill && tr('{count} unhealthy', { count: ill })].filter(Boolean).join(', ');
  const button = { role: 'button', tabindex: '-1', 'data-inspect': `node/${name}`, 'aria-label': says, 'data-says': says };
  pen.rect(name, x, y, w, h, Math.min(CORNER.chip, h / 4), 'hit tile area', button);
}

const WELL = new Set(['ok', 'done']);
