// The top bar: quorum, clock and its buttons, what is broken, and the counters that stand for dots that did not fly.
import { announce } from './accessibility/announce.js';
import { EVENT, RAFT_COMMIT, RAFT_MESSAGE, RECONCILE, REQUEST, RUNTIME, WATCH } from './events.gen.js';
import { setText } from './dom.js';
import { HealthMenu } from './health-menu.js';
import { decimal, tr, trn } from './language.js';
import { quorum } from './model/etcd.js';
import { nextAct } from './model/programme.js';
import { untold } from './model/untold.js';
import { clock } from './words.js';

// what may come in such numbers that not all of it is told
const MANY = {
  [RAFT_MESSAGE]: (count) => trn('+{count} Raft message', '+{count} Raft messages', count),
  [RAFT_COMMIT]: (count) => trn('+{count} commit', '+{count} commits', count),
  [REQUEST]: (count) => trn('+{count} request', '+{count} requests', count),
  [WATCH]: (count) => trn('+{count} watch', '+{count} watches', count),
  [RECONCILE]: (count) => trn('+{count} reconcile', '+{count} reconciles', count),
  [RUNTIME]: (count) => trn('+{count} runtime call', '+{count} runtime calls', count),
  [EVENT]: (count) => trn('+{count} Event', '+{count} Events', count),
};

export class TopBar {
  /** `fault`: where what breaks or heals is sent. */
  constructor(root, fault) {
    this.health = new HealthMenu(root, fault);
    this.quorum = root.getElementById('quorum');
    this.clock = root.getElementById('clock');
    this.pace = root.querySelector('.top'); // the speeds may be in its menu
    this.faults = root.getElementById('faults');
    this.counter = root.getElementById('counter');
    this.programme = root.getElementById('programme');
    this.drawn = '';
    this.quorumTexts = [];
    this.counterTexts = [];
    new ResizeObserver(() => this.fitTexts()).observe(this.pace); // in the same frame; the diagram may take longer
    document.fonts.addEventListener('loadingdone', () => this.fitTexts());
  }

  /** Show the longest texts that fit: first the quorum's, and then the counter's in the space that is left. */
  fitTexts() {
    this.counter.textContent = '';
    sayWhole(this.quorum.lastElementChild, this.quorumTexts);
    sayWhole(this.counter, this.counterTexts);
  }

  /** Edit the text node. A new node would make Chromium check the bar's `:has()` selectors, and restyle every pane. */
  showTime(text) {
    const node = this.clock.firstChild;
    if (node.data !== text) node.data = text;
  }

  /** What time alone changes. `now` is {time, hops}: the cluster's time, and the director's. */
  tick(state, now) {
    this.showTime(clock(now.time - state.started));
    setText(this.programme.firstElementChild, nextAct(state, now.time));
    this.programme.toggleAttribute('hidden', !state.programme);
    const left = untold(state, now.hops).map(([kind, count]) => MANY[kind]?.(count) ?? `+${count} ${kind}`);
    if (left.join() === this.left) return;
    this.left = left.join();
    this.counter.title = left.join(' · ');
    const all = untold(state, now.hops).reduce((sum, [, count]) => sum + count, 0);
    this.counterTexts = [left.join(' · '), tr('+{all} not shown', { all }), ''];
    sayWhole(this.counter, this.counterTexts);
  }

  draw(state) {
    this.drawHealth(state);
    const signature = JSON.stringify([quorum(state), state.paused, state.speed, this.faults.textContent.length]);
    if (signature === this.drawn) return;
    this.drawn = signature;
    const gauge = quorum(state);
    this.quorum.dataset.tone = gauge.tone;
    const counts = [`etcd ${gauge.say}`, `etcd ${gauge.say.split(':')[0]}`, tr('etcd {together} of {total}', { together: gauge.together, total: gauge.total })];
    this.quorumTexts = gauge.fog ? [tr('{name}: hidden', { name: 'etcd' }), 'etcd: ?', 'etcd'] : counts;
    const hasChanged = this.quorum.title && this.quorum.title !== gauge.say;
    if (hasChanged && this.quorum.checkVisibility()) announce(this.quorumTexts.slice(0, 1)); // the pill's own text also changes with its room
    this.quorum.title = gauge.say; // where there is no room for all of it
    if (this.pace.querySelector('#speeds')) this.drawClockButtons(state); // a team's page has none
    this.fitTexts();
  }

  drawClockButtons(state) {
    for (const button of this.pace.querySelectorAll('[data-clock]')) {
      const { clock: action, speed } = button.dataset;
      if (action === 'pause' || action === 'resume') button.hidden = (action === 'pause') === state.paused;
      if (speed) button.setAttribute('aria-pressed', String(Number(speed) === state.speed));
    }
    const other = this.pace.querySelector('[data-other]'); // a speed set from elsewhere
    other.hidden = this.pace.querySelector(`[data-clock][data-speed="${state.speed}"]`) !== null;
    other.textContent = `${decimal(state.speed)}×`;
    setText(this.pace.querySelector('#speed > summary'), other.textContent);
    const { dataset } = this.pace.querySelector('#speeds');
    const group = state.speed !== 1 && this.pace.closest('.desk') ? '' : 'clock'; // a lab shows the way back to 1×
    if (group !== dataset.controls) {
      dataset.controls = group;
      document.dispatchEvent(new Event('controls:changed'));
    }
  }

  /** Returns whether the health menu's label changed in length. */
  drawHealth(state) {
    return this.health.draw(state);
  }
}

/** The first of `texts` that is not cut where it stands, the longest first. */
function sayWhole(element, texts) {
  for (const text of texts) {
    element.textContent = text;
    if (element.scrollWidth <= element.clientWidth) return;
  }
}
