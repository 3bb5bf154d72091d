// The health menu in the top bar: injected faults first, each with the button that ends it, then the problems and notices that the server reports.
import { html, inspectButton, setText } from './dom.js';
import { report } from './incidents/report.js';
import { tr, trc } from './language.js';
import { isHidden } from './model/hidden.js';

const LISTED = 8; // objects

export class HealthMenu {
  /** `fault` is the URL that the buttons post to. */
  constructor(root, fault) {
    this.fault = fault;
    this.canWork = root.body?.dataset.may?.includes('work') ?? true;
    this.button = root.getElementById('faults');
    this.list = root.getElementById('fault-list');
    this.items = new Map();
  }

  /** Returns whether the label changed in length. */
  draw(state) {
    const [faults, hidden] = [[...(report()?.faults ?? []), ...state.failures.map(failedThing)], isHidden(state)];
    if (!report() && !faults.length && !hidden) return false;
    const { incidents = 0, problems = [], expected = [], progressing = [], notices = [], isUnknown } = report() ?? {};
    const unlisted = problems.filter(({ target }) => !faults.some((fault) => fault.target === target));
    const warnings = [...new Map(unlisted.map((problem) => [problem.subject, problem])).values()];
    const { text, tone } = healthLabel(faults.length, incidents, hidden || isUnknown, progressing.length, expected.length);
    const objects = warnings.length ? warnings : progressing;
    const notes = [
      objects.length > LISTED && tr('and {count} more', { count: objects.length - LISTED }),
      objects === progressing && objects.length && tr('These objects are still starting. If they take too long, they become incidents.'),
      expected.length && tr('A failure that is part of the lab is not an incident.'),
      state.isDrill && tr('During a drill, this list does not name failing objects. Use kubectl to find them.'),
      hidden && !state.isDrill && tr('An exercise hides the state of some components. This list shows only what you are allowed to see.'),
      tone === 'ok' && (this.canWork ? tr('No active faults. To inject one, click an etcd member, a node or a component.') : tr('No active faults.')),
    ].filter(Boolean);
    const hasNewItems = this.showItems([
      ...faults.map((fault) => [JSON.stringify(fault), () => faultItem(fault, this.fault)]),
      ...objects.slice(0, LISTED).map((object) => [object.subject, () => objectItem(object)]),
      ...notes.map((note) => [note, () => html('li', {}, note)]),
      ...noticeItems(notices),
    ]);
    if (hasNewItems) window.htmx?.process(this.list);
    for (const { subject, symptom } of objects.slice(0, LISTED)) setText(this.items.get(subject).lastChild, symptom);
    const isResized = text.length !== this.button.firstElementChild.textContent.length;
    setText(this.button.firstElementChild, text);
    if (this.button.dataset.tone !== tone) this.button.dataset.tone = tone;
    return isResized;
  }

  /** Show these [key, make] in order. An item that stays is not replaced, so it keeps its click and focus. Returns whether any is new. */
  showItems(wanted) {
    const before = this.items;
    this.items = new Map(wanted.map(([key, make]) => [key, before.get(key) ?? make()]));
    for (const [key, item] of before) if (!this.items.has(key)) item.remove();
    if (!before.size) this.list.replaceChildren();
    [...this.items.values()].forEach((item, i) => this.list.children[i] === item || this.list.insertBefore(item, this.list.children[i] ?? null));
    return wanted.some(([key]) => !before.has(key));
  }
}

/** The text and tone of the menu's button. It claims health only when nothing is broken, failing, hidden or starting. Pure. */
export function healthLabel(faultCount, incidentCount, hidden, progressingCount, expectedCount = 0) {
  if (incidentCount) return { text: tr('Incidents · {count}', { count: incidentCount }), tone: 'bad' };
  if (faultCount) return { text: tr('Faults · {count}', { count: faultCount }), tone: 'bad' }; // a drill has no incidents
  if (hidden) return { text: tr('Health unknown'), tone: 'wait' };
  if (expectedCount) return { text: tr('Expected failure'), tone: 'wait' };
  return progressingCount ? { text: trc('health', 'Progressing'), tone: 'make' } : { text: tr('Healthy'), tone: 'ok' };
}

function objectItem({ subject, name }) {
  return html('li', { class: 'health-object' }, inspectButton(subject, name, { class: 'link' }), html('span', { class: 'mute' }));
}

/** The [key, make] of the notices' heading and of each notice. They come last, so that they move no other item. */
function noticeItems(notices) {
  if (!notices.length) return [];
  const heading = tr('Notices · {count}', { count: notices.length });
  const more = notices.length > LISTED ? [tr('and {count} more', { count: notices.length - LISTED })] : [];
  const line = (text, tag) => [`notices ${text}`, () => html('li', { class: 'health-notice' }, html(tag, {}, text))];
  const item = (notice) => [JSON.stringify(notice), () => noticeItem(notice)];
  return [line(heading, 'strong'), ...notices.slice(0, LISTED).map(item), ...more.map((text) => line(text, 'span'))];
}

function noticeItem({ subject, name, text }) {
  const link = inspectButton(subject, name, { class: 'link' });
  return html('li', { class: 'health-object health-notice' }, link, html('span', { class: 'mute' }, text));
}

// verb → its button
const CURES = {
  resume: trc('a button', 'Resume'), restart: trc('a button', 'Restart'), heal: trc('a button', 'Reconnect'),
  relieve: trc('a button', 'Free'), relist: trc('a button', 'Relist'), clear: tr('Clear'), reclaim: tr('Reclaim space'), prevote: tr('Enable PreVote'),
};

/** A control loop of ours that fails: nothing heals it but itself, so it has no button. */
function failedThing({ component, node, loop, key, error }) {
  const target = [component, node, loop].filter(Boolean).join('/');
  return { target, symptom: key ? tr('failed on {key}: {error}', { key, error }) : tr('failed: {error}', { error }), verb: '', peer: '' };
}

function faultItem({ target, symptom, verb, peer }, fault) {
  const text = `${target} · ${symptom}`;
  const hit = { 'data-hit': target }; // relations.js highlights it
  if (!verb) return html('li', hit, html('span', {}, text));
  const link = inspectButton(`fault/${target}`, text, { class: 'link', title: tr('Show the impact report') });
  const button = html('button', { type: 'button', class: 'button small', 'hx-post': fault, 'hx-swap': 'none' }, CURES[verb]);
  Object.assign(button.dataset, { verb, target, peer });
  return html('li', hit, link, button);
}
