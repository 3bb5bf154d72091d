// Everything that is drawn, in one place. Given a state and the time, it draws what looks different; it keeps nothing of the cluster.
import { bindPowerButtons } from './cards/power.js';
import { DiagramFocus } from './diagram-focus.js';
import { setText } from './dom.js';
import { isCrowd } from './draw/crowd.js';
import { Stage } from './draw/stage.js';
import { LastingGaps } from './gaps/lasting.js';
import { report, withTones } from './incidents/report.js';
import { rove } from './keys.js';
import { decimal, tr } from './language.js';
import { level } from './level.js';
import { growth, scale, typeFor } from './layout/scale.js';
import { WHOLE } from './layout.js';
import { GAP_REGIONS, changed } from './model/regions.js';
import { shownTunnels } from './model/tunnels.js';
import { hidesOutlook } from './outlook.js';
import { Overlay } from './overlay.js';
import { openControlParts, openDetail } from './parts/open.js';
import { leavesControlPlane } from './places.js';
import { heldPartsIn, onLeavingParts } from './nodes/holding.js';
import { aimsAtDiagram, onLeavingDiagram } from './pointer.js';
import { LEAST_WIDTH } from './reconciliations/layout.js';
import { sceneReconciliation } from './reconciliations/scene.js';
import { Bar } from './top-bar/overflow.js';
import { offerFirstCommand } from './first-command.js';
import { veil } from './fog.js';
import { follow } from './spotlight.js';
import { Story } from './story.js';
import { TopBar } from './topbar.js';
import { drawUnreadable } from './unreadable.js';
import { HeldRows } from './workloads/holding.js';
import { bindSteppers } from './workloads/scaling.js';

const PRINT = matchMedia('print');

export class Picture {
  constructor(page) {
    this.page = page;
    this.room = document.getElementById('stage');
    this.viewport = document.getElementById('drawing');
    this.viewport.addEventListener('scroll', () => follow());
    this.stage = new Stage(document.getElementById('picture'));
    for (const type of ['pointermove', 'pointerdown']) this.stage.svg.addEventListener(type, (event) => this.stage.point(event));
    this.stage.svg.addEventListener('mouseleave', () => this.stage.point(null));
    this.overlay = new Overlay(document.getElementById('overlay'));
    this.story = new Story(document.getElementById('story-list'));
    this.topbar = new TopBar(document, page.dataset.fault);
    this.bar = new Bar(document.querySelector('.top'));
    this.late = document.getElementById('late');
    this.drawn = null; // the state that is seen
    this.stale = new Set(); // regions to draw although the state is the same
    this.postponed = []; // regions outside the diagram that wait for the next frame
    this.size = null; // [width, height, pixels of the screen for each of the picture's]
    this.open = []; // the open parts of the control plane
    this.part = ''; // the open workload, node or Pod
    this.card = null; // the card of your roles (by-hand/card.js), which loads with the first one
    this.isLoadingCard = false;
    this.byHand = undefined; // its layout, while the diagram has the card
    this.played = null; // the reconciliation of a step or a replay (reconciliations/player.js)
    this.past = null; // the state to draw with it, if that is not the page's
    this.view = WHOLE; // how one looks at it (see view.js)
    this.traffic = undefined; // the recent requests (see model/traffic-summary.js)
    this.requestRedraw = () => {}; // play.js, which owns the frames, replaces it
    this.focus = new DiagramFocus(this.room, () => this.requestRedraw());
    this.lastingGaps = new LastingGaps();
    this.heldRows = new HeldRows(this.stage.svg, () => this.stage.plan?.rows?.order ?? [], () => this.requestRedraw('workloads'));
    const scaler = document.getElementById('send-scale'); // absent for a read-only visitor
    if (scaler) bindSteppers(scaler, this.stage.svg, () => this.requestRedraw('workloads'));
    this.isKept = false; // the scale and the nodes' boxes stay as they are, because the user aims at them
    onLeavingDiagram(() => this.requestRedraw());
    onLeavingParts(this.stage.svg, () => this.requestRedraw('nodes'));
    const sender = document.getElementById('send-fault'); // absent for a read-only visitor
    if (sender) bindPowerButtons(sender, this.viewport, () => this.requestRedraw('etcd'));
  }

  get scale() {
    return this.size[2];
  }

  /** Which messages the level draws (see director.js), or null for all of them. */
  get isDrawn() {
    if (this.part || this.reconciliation) return () => false; // they would delay the cards, which must agree with the part
    return { overview: this.open.length || this.byHand ? null : leavesControlPlane, traffic: () => false, application: () => false }[level()] ?? null;
  }

  get fitsReconciliation() {
    return this.room.offsetWidth >= LEAST_WIDTH;
  }

  /** What replaces the level and the parts, or null. */
  get reconciliation() {
    const scripted = sceneReconciliation();
    return this.played ?? (scripted && this.fitsReconciliation ? scripted : null);
  }

  /** Draw a reconciliation, on the state `past` if there is one. Null returns to the level and the open parts. */
  showReconciliation(reconciliation, past) {
    Object.assign(this, { played: reconciliation, past });
    if (reconciliation) this.room.dataset.reconciliation = past ? 'past' : 'live';
    else delete this.room.dataset.reconciliation;
  }

  /** Draw these regions anew the next time, because time went by; none named: everything. */
  forget(...regions) {
    if (!regions.length) this.drawn = null;
    for (const region of regions) this.stale.add(region);
  }

  /** `now` is {time, hops}: the cluster's time, and the director's. True if anything looks different. */
  draw(state, now) {
    if (PRINT.matches) return false; // on paper it stays as it is
    if (this.isLoadingCard) return false; // without the card, the scheduler that you replace would look broken
    this.byHand = this.card?.prepare(state);
    this.open = openControlParts();
    this.part = openDetail();
    this.fit(state);
    const regions = this.drawn && new Set([...changed(this.drawn, state), ...this.stale]);
    this.drawn = state;
    this.stale.clear();
    if (regions?.size === 0) return false;
    drawUnreadable(state);
    this.stage.svg.classList.toggle('crowded', isCrowd(state)); // nothing fades: each frame of a fade paints everything
    this.postponed = ['health', 'top', 'story'].filter((name) => !regions || regions.has(name));
    if (!regions || !isCrowd(state)) this.drawSurroundings(); // first: it measures, and would wait for all that was changed before
    if (this.isShown) {
      const isSecret = hidesOutlook(state);
      const { past, reconciliation } = this;
      const { open, isChanged } = this.lastingGaps.select(past ?? state, performance.now(), isSecret);
      if (isChanged) for (const region of GAP_REGIONS) regions?.add(region);
      const keptGrid = this.isKept ? this.stage.plan?.grid : undefined;
      const shown = { ...(past ?? withTones(state)), isSecret, heldParts: heldPartsIn(this.stage.svg), gaps: { ...(past ?? state).gaps, open } };
      const live = past ? {} : { heldRows: this.heldRows.view, traffic: this.traffic, tunnels: this.tunnels(state, now.time), problems: report()?.problems };
      const view = { ...this.view, ...this.focus.view, ...live, level: level(), open: this.open, part: this.part, keptGrid, reconciliation, byHand: this.byHand };
      this.stage.draw(shown, this.size, past ? { ...now, time: past.now } : now, regions, view);
      this.focus.keepStep(this.stage.plan.bestStep);
      this.heldRows.keepOrder();
      this.cover();
      this.card?.place(this.stage.plan);
      rove(this.stage.svg);
      veil(state);
    }
    offerFirstCommand(state);
    follow(state);
    return true;
  }

  /** The tunnels of `kubectl port-forward` that both views draw. */
  tunnels(state, time) {
    return shownTunnels(state, time, this.focus.view);
  }

  /** Draw the top bar and the event log, if they wait for it. In a crowd they get a frame of their own, after the diagram's. */
  drawSurroundings() {
    const wanted = this.postponed.splice(0);
    if (!this.drawn) return; // everything is about to be drawn
    const isResized = wanted.includes('health') && this.topbar.drawHealth(this.drawn);
    if (wanted.includes('top') || isResized) this.drawTop(this.drawn);
    if (wanted.includes('story')) this.story.draw(this.drawn);
  }

  /** The words on the bar and the room for them depend on one another: first what is there, then as much of it as fits. */
  drawTop(state) {
    this.topbar.draw(state);
    if (this.isBarFitted && !this.bar.isTight) return;
    this.isBarFitted = true;
    this.bar.fit();
    this.topbar.drawn = '';
    this.topbar.draw(state);
  }

  /** Paint what moves. */
  move(dots, flows, isPlayback) {
    if (!this.stage.plan || !this.isShown) return;
    if (this.reconciliation) return this.overlay.paint([], [], this.stage.plan); // its messages stand still
    const isTold = this.view.layers.messages || level() !== 'internals'; // only Internals has layers
    const hasRates = isTold && !this.stage.plan.isControlFolded; // their labels would cover the open part
    const hasDots = isTold && (!this.part || isPlayback);
    this.overlay.paint(hasDots ? dots : [], hasRates ? flows : [], this.stage.plan);
  }

  /** Say so if the diagram does not show all that has happened. A demo has no notice, because it catches up by itself. */
  showDelay({ behind, isHolding }) {
    if (!this.late) return;
    this.late.toggleAttribute('hidden', !behind && !isHolding);
    if (isHolding) setText(this.late, tr('Deliver the paused messages'));
    else if (behind) setText(this.late, tr('Diagram is {seconds} s behind · Catch up', { seconds: decimal(behind / 1000, 1) }));
  }

  /** Follow the size of the pane, the level and the size of the cluster. In one pane the scale only shrinks, so a rollout does not pulse. */
  fit(state) {
    const isBig = this.page.dataset.big === 'true';
    const { offsetWidth: pageWidth, offsetHeight: pageHeight } = this.page; // a printed demo does not have the window's size
    const grow = growth(pageWidth, pageHeight, isBig);
    if (grow !== this.grow) this.page.style.setProperty('--grow', grow);
    this.grow = grow;
    const { offsetWidth: width, offsetHeight: height } = this.viewport; // a scroll bar lies in the drawing's margin
    this.isShown = width > 0 && height > 0; // not in a collapsed pane, nor at the level `objects`
    const pane = String([width, height, pageWidth, pageHeight, isBig, level(), this.open, this.part, Boolean(this.reconciliation), this.byHand && state.manualRoles]);
    this.isKept = pane === this.pane && aimsAtDiagram();
    if (this.isKept && !this.overflows) return;
    if (pane === this.pane && state.tables === this.drawn?.tables) return;
    const best = this.isShown ? scale(state, width, height, typeFor(pageHeight, isBig), level(), this.open, this.part || Boolean(this.reconciliation || this.byHand)) : 1;
    if (pane === this.pane && best >= this.scale) return;
    this.pane = pane;
    this.focus.forgetStep();
    this.size = [Math.round(width / best), Math.round(height / best), best];
    this.isBarFitted = false;
    this.forget();
  }

  /** Whether the drawing is higher than its pane. */
  get overflows() {
    return this.stage.plan?.height > this.size[1];
  }

  /** Give the drawing its size, and lay the overlay over exactly what is seen. */
  cover() {
    const { width, height, seen, partBox } = this.stage.plan;
    const covered = JSON.stringify([this.pane, this.size, seen, partBox]);
    if (covered === this.covered) return;
    this.covered = covered;
    this.viewport.style.setProperty('--drawn-width', this.overflows ? `${this.viewport.offsetWidth}px` : '100%');
    this.viewport.style.setProperty('--drawn-height', this.overflows ? `${Math.floor(height * this.scale)}px` : '100%');
    this.viewport.toggleAttribute('data-overflows', this.overflows);
    if (partBox) this.placeOver(document.getElementById('part'), partBox);
    for (const layer of this.layers) layer.style.transform = '';
    this.stage.svg.style.setProperty('--near', String(width / seen.w)); // the ring around what has the focus stays thin
    delete this.room.dataset.moving;
    this.overlay.resize(width, height, this.scale, seen); // last, because it makes the browser compute the styles
  }

  /** Lay HTML over the box that the plan keeps for it. */
  placeOver(element, { x, y, w, h }) {
    Object.assign(element.style, { zoom: this.scale, left: `${x}px`, top: `${y}px`, width: `${w}px`, height: `${h}px` });
  }

  /** The page's colours are others: a canvas has to be told. */
  recolour() {
    this.overlay.readColours();
  }

  get layers() {
    return this.room.querySelectorAll(':scope > svg, #drawing > :is(svg, canvas)');
  }

  /** Shift and stretch what is drawn as if one looked at it so, until it is drawn anew. */
  shift({ x, y, zoom }) {
    const stretch = zoom / this.view.zoom;
    const { clientWidth: width, clientHeight: height } = this.overlay.canvas;
    const way = (from, to, size) => ((from - to) * zoom + (1 - stretch) / 2) * size;
    this.room.dataset.moving = 'true';
    for (const layer of this.layers) layer.style.transform = `translate(${way(this.view.x, x, width)}px, ${way(this.view.y, y, height)}px) scale(${stretch})`;
  }

  /** Draw it the next time as one looks at it so. */
  look(view) {
    this.view = view;
    this.covered = null;
    this.forget();
  }
}
