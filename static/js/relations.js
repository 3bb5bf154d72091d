// What belongs together lights up: while a pointer or the focus rests on a thing, and for a moment when it is opened. Its full name
// stands beside it.
import { ownView } from './level.js';
import { hitBy, related } from './model/relations.js';
import { dim, light } from './spotlight.js';

const REST = 380; // milliseconds a pointer rests before anything lights up
const OPENED = 2600; // and that what was opened stays lit

export class Relations {
  /** `state()` is what is seen now. */
  constructor(state) {
    this.state = state;
    this.tip = document.getElementById('tip');
    this.at = null; // the element a pointer or the focus is on
    // A panel that scrolls below a resting pointer causes `pointerover` too. There, only a pointer that moves selects a link.
    const isInPanel = (target) => target.closest?.('#inspector');
    document.addEventListener('pointerover', ({ target, pointerType }) => pointerType !== 'touch' && this.rest(isInPanel(target) ? document : target));
    document.addEventListener('pointermove', ({ target, pointerType }) => pointerType !== 'touch' && isInPanel(target) && this.rest(target));
    document.addEventListener('focusin', ({ target }) => target.matches(':focus-visible') && this.rest(target));
    document.addEventListener('pointerdown', () => { this.tip.hidden = true; });
    addEventListener('hashchange', () => this.flash(decodeURIComponent(location.hash.slice(1))));
  }

  rest(target) {
    const at = target.closest?.('[data-inspect], [data-hit], [data-points]') ?? null;
    if (at === this.at) return;
    this.at = at;
    clearTimeout(this.waiting);
    this.tip.hidden = true;
    this.waiting = setTimeout(() => this.show(at), at ? REST : 0);
  }

  show(at) {
    const state = this.state();
    if (!at?.isConnected || !state || at.closest('#application-graph')) return dim(); // there the lines show what is related
    if (at.dataset.points) return light([at.dataset.points]);
    this.name(at);
    const { inspect, hit } = at.dataset;
    const found = hit ? hitBy(state, hit) : [inspect, ...related(state, inspect)];
    // In the picture a thing alone is seen anyway; from a panel or the story one looks for it.
    return found.length > 1 || !at.closest('#picture') ? light(found) : dim();
  }

  flash(subject) {
    const state = this.state();
    if (!subject || !state || ownView() || this.at?.dataset.inspect === subject) return;
    const found = related(state, subject);
    if (!found.length) return;
    light([subject, ...found], 'opened');
    clearTimeout(this.fading);
    this.fading = setTimeout(() => dim('opened'), OPENED);
  }

  /** What the picture has no room to write. */
  name(at) {
    const says = at.dataset.says ?? '';
    if (!says || (at.matches('.head, [data-fault-verb]') && !at.textContent.includes('…'))) return;
    this.tip.textContent = says;
    this.tip.hidden = false;
    const [thing, own] = [at, this.tip].map((one) => one.getBoundingClientRect());
    const left = Math.min(Math.max(8, thing.left + thing.width / 2 - own.width / 2), innerWidth - own.width - 8);
    const above = thing.top - own.height - 7;
    this.tip.style.translate = `${left}px ${above > 4 ? above : thing.bottom + 7}px`;
  }
}
