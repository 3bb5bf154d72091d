// The story: what happened, newest first. A redraw replaces only the lines that changed.
import { html, inspectButton } from './dom.js';
import { RAFT_ELECTION, WRITE } from './events.gen.js';
import { tr, trn } from './language.js';
import { chapters, counted, START, withStartFolded } from './lines.js';
import { keep, kept } from './memory.js';
import { clock, shortClock } from './words.js';

const SHOWN = 60; // lines
const MEMORY = 'cluster-viz.log-details';

/** Kind of a chapter → what is folded under it. */
const FOLDED = { [WRITE]: tr('result'), [RAFT_ELECTION]: tr('election steps'), [START]: tr('startup events') };

export class Story {
  constructor(list) {
    this.list = list;
    this.items = new WeakMap(); // list → its items by the id of their line
    this.turned = new Map(); // chapters that somebody folded or unfolded by hand
    this.toggle = document.getElementById('log-details');
    this.toggle.addEventListener('click', () => this.showAll(!this.showsAll));
    this.showAll(kept(MEMORY) === 'true');
  }

  showAll(showsAll) {
    this.showsAll = showsAll;
    keep(MEMORY, String(showsAll));
    this.toggle.ariaPressed = String(showsAll);
    if (this.state) this.draw(this.state);
  }

  draw(state) {
    this.state = state;
    const all = withStartFolded(chapters(state.story.slice(-SHOWN)), state.started);
    const newest = all.find((line) => line.kind === WRITE)?.id;
    this.earlier ??= new Set(all.map(({ id }) => id)); // what happened before the page opened starts folded
    const isNews = this.showsAll || !this.earlier.has(newest) || document.body.dataset.big === 'true';
    const told = this.showsAll ? all : all.map((line) => brief(line, line.id === newest));
    const items = this.update(this.list, told, (line) => (FOLDED[line.kind] ? this.chapter(line, state) : this.item(line, state)));
    for (const line of told.filter(({ kind, after }) => FOLDED[kind] && after.length)) {
      this.update(items.get(line.id).querySelector('ul'), line.after, (one) => this.item(one, state));
      this.unfold(items.get(line.id), line.id, isNews && line.id === newest);
    }
    for (const id of this.turned.keys()) if (!items.has(id)) this.turned.delete(id);
  }

  /** Make `list` show `lines`, and return its items. Only new and changed lines are made, because laying out a line is slow. */
  update(list, lines, make) {
    const before = this.items.get(list) ?? new Map();
    const items = new Map(lines.map((line) => {
      const words = JSON.stringify([line.at, line.text, line.about, line.names, line.tails, line.many, line.isPlain, Boolean(line.after?.length)]);
      const item = before.get(line.id)?.dataset.words === words ? before.get(line.id) : make(line);
      if (!item.dataset.words) item.dataset.words = words;
      return [line.id, item];
    }));
    for (const [id, item] of before) if (items.get(id) !== item) item.remove();
    [...items.values()].forEach((item, i) => list.children[i] === item || list.insertBefore(item, list.children[i] ?? null));
    this.items.set(list, items);
    return items;
  }

  /** What a person wrote or who was elected, and folded under it what belongs to it. */
  chapter(line, state) {
    const item = this.item(line, state);
    item.classList.add('chapter');
    item.dataset.folded = FOLDED[line.kind];
    if (line.kind === WRITE && !line.isPlain) item.append(inspectButton(`follow/${line.root}`, tr('follow'), { class: 'follow' }));
    if (!line.after.length) return item;
    const fold = html('button', { type: 'button', class: 'fold' });
    fold.addEventListener('click', () => {
      const open = fold.getAttribute('aria-expanded') !== 'true';
      this.turned.set(line.id, open);
      this.unfold(item, line.id, open);
    });
    item.append(fold, html('ul'));
    return item;
  }

  /** Open as the hand last turned it, else only what a person wrote last. */
  unfold(item, id, isNewest) {
    const open = this.turned.get(id) ?? isNewest;
    const fold = item.querySelector('.fold');
    const list = item.querySelector('ul');
    const text = open ? item.dataset.folded : `${item.dataset.folded}: ${trn('{count} line', '{count} lines', list.childElementCount)}`;
    if (fold.textContent === text) return;
    fold.setAttribute('aria-expanded', String(open));
    fold.textContent = text;
    list.hidden = !open;
  }

  item(line, state) {
    const words = line.subject ? inspectButton(line.subject) : html('span');
    const [which, often] = counted(line);
    if (line.about) words.append(html('b', {}, line.about), html('span', { class: 'times' }, ` ${which} `));
    const tails = line.tails.length > 3 ? trn('{count} node', '{count} nodes', line.tails.length) : line.tails.join(', ');
    const text = [line.text, tails].filter(Boolean).join(' ');
    words.append(line.isEnglish ? html('span', { lang: 'en' }, text) : text, often);
    const classes = `story-${line.kind.replace('.', '-')}${line.warn ? ' warn' : ''}`;
    return html('li', { class: classes }, html('time', {}, moment(line.at - state.started)), words);
  }
}

/** A line as plain text. Only the newest write keeps its results and its buttons, and the start its lines. */
function brief(line, isNewest = false) {
  return { ...line, subject: '', isPlain: !isNewest, after: isNewest || line.kind === START ? line.after.map((one) => brief(one)) : [] };
}

/** Seconds as the story writes them: tenths in the first hour, then there is no room for them. Pure. */
export const moment = (seconds) => (seconds < 3600 ? shortClock(seconds, 1) : clock(seconds, 0).replace(/^0/, ''));
