// @ts-check
// The levels `application` and `traffic`. The server decides what the cards and lines say. stage-page.js loads this on first use.
/** @import {Card, Document, Row} from './types.js' */
import { asked, keepAsked } from '../address.js';
import { on, setText } from '../dom.js';
import { SMALLEST } from '../draw/letters.js';
import { withFailures, withIncident, withNotice } from '../incidents/figures.js';
import { incidentFocus } from '../incidents/focus.js';
import { report } from '../incidents/report.js';
import { CALL } from '../incidents/typed-call.js';
import { listenInPicture, rove } from '../keys.js';
import { tr } from '../language.js';
import { typeFor } from '../layout/scale.js';
import { CLUSTER_SUBJECT, level } from '../level.js';
import { presented } from '../presentation.js';
import { trackView } from '../requested-views.js';
import { follow } from '../spotlight.js';
import { isNearChosen } from '../top-bar/view-switch.js';
import { Bar } from './bar.js';
import { Distance } from './distance.js';
import { draw } from './draw.js';
import { rowsAt } from './fields.js';
import { withoutFields, withoutMarks } from './fold.js';
import { firstProblem, layOut } from './layout.js';
import { PanZoom } from './pan-zoom.js';
import { withPodNames } from './pod-names.js';
import { Schedule } from './schedule.js';
import { loadDocument } from './source.js';
import { withTunnels } from './tunnels.js';
import { failureText } from '../server-error.js';

const ALL_NAMESPACES = '*';
const OBJECT_SUBJECT = /^(object|pod|service|claim|volume)\//;
const IS_DEMO = document.body.classList.contains('showing');
const SCALE_MAX = IS_DEMO ? 1.6 : undefined; // a demo's cards can match its caption

export class ApplicationView {
  root = /** @type {HTMLElement} */ (document.getElementById('application'));
  svg = /** @type {SVGElement} */ (this.root.querySelector('svg'));
  scroller = /** @type {HTMLElement} */ (this.svg.parentElement);
  schedule = new Schedule();
  tracked = trackView(
    () => this.isShown,
    () => this.schedule.hurry(),
  );
  bar = new Bar((scope) => {
    if ((this.detail || this.distance.overflow) && (scope?.focus || scope?.request)) return this.show(scope);
    this.distance.overflow = null;
    this.chosen = scope;
    keepAsked('namespace', scope && !scope.focus && !scope.request ? scope.namespace || ALL_NAMESPACES : null);
    return this.show(null);
  });
  distance = new Distance();
  /** @type {PanZoom} */
  panZoom = new PanZoom(this);
  /** @type {import('./bar.js').Scope | null} What the user has opened from the far distance. */
  detail = null;
  /** @type {import('./bar.js').Scope | null} What the user has chosen. It outlasts steps and scenes. */
  chosen = asked('namespace') ? { namespace: asked('namespace')?.replace(ALL_NAMESPACES, '') } : null;
  /** @type {Set<string>} The ids of the cards that the user has opened. */
  opened = new Set();
  /** @type {Document | null} */
  content = null;
  /** @type {ReturnType<typeof layOut> | null} */
  layout = null;
  /** @type {import('./fields.js').Cursor | null} */
  cursor = null;
  /** The size of the pane and the user's choices. While they stay the same, the cards keep their places. */
  setting = '';
  /** @type {import('../model/tunnels.js').Tunnel[]} */
  tunnels = [];
  scale = 1;
  problem = '';
  reported = '';
  call = '';
  isShown = false;

  /** @param {{at: string | null, subject: string, open: (subject: string, opener: any) => void}} inspector */
  constructor(inspector) {
    this.inspector = inspector;
    listenInPicture(this.svg, (/** @type {string} */ _, /** @type {SVGElement} */ hit) => this.activate(hit));
    this.scroller.addEventListener('scroll', () => follow());
    this.root.addEventListener('keydown', ({ key }) => {
      if (key === 'Escape' && !inspector.subject && this.detail) this.show(null);
    });
    for (const button of [this.bar.back, ...this.bar.levels]) button.addEventListener('click', () => this.show(null));
    on('levelchange', () => this.show(null));
    on('feed:batch', (batch) => inspector.at === null && this.schedule.onBatch(batch));
    for (const type of ['feed:snapshot', 'step:changed', 'step:standing'])
      on(type, () => this.schedule.invalidate('change'));
    on('time:recorded', () => this.schedule.invalidate('query'));
    on('diagram:select', () => this.draw());
    for (const type of ['incidents', 'diagram:highlight']) on(type, () => this.onReport());
    on('editor:cursor', (cursor) => this.setCursor(cursor));
    on('pane:closed', ({ name }) => name === 'editor' && this.setCursor(null));
    new ResizeObserver(() => requestAnimationFrame(() => this.fit())).observe(this.scroller, { box: 'border-box' });
  }

  /** @param {import('./bar.js').Scope | null} detail */
  show(detail) {
    if (document.activeElement === this.bar.back) this.openerOf(null).focus();
    this.detail = detail;
    this.problem = '';
    this.panZoom.scale = null;
    this.scroller.scrollTo(0, 0);
    this.draw();
  }

  /** Whether neither the user nor a lesson has chosen the distance. */
  get isAutomatic() {
    const { focus, request } = this.chosen ?? { focus: presented.focus };
    return !(isNearChosen || this.detail || focus?.length || request || presented.hidesFields || IS_DEMO);
  }

  get level() {
    if (this.detail) return 'application';
    return this.isAutomatic && this.distance.overflow ? 'traffic' : level();
  }

  /** @type {(content: Document, fits: boolean) => boolean} The distance stays while the user works with a card. */
  movesAway(content, fits) {
    const isInUse = this.selectedCard || this.cursor?.object || this.opened.size || this.panZoom.scale;
    if (!this.isAutomatic || (isInUse && this.layout)) return false;
    const area = this.root.offsetWidth * this.root.offsetHeight;
    const hasIncident = this.incidentSubjects.length > 0;
    if (!content.workloads) this.distance.reconsider(content, area, hasIncident);
    return this.distance.rejects(content, fits, area, hasIncident);
  }

  get incidentSubjects() {
    return (level() === 'application' && incidentFocus()?.subjects.filter((each) => OBJECT_SUBJECT.test(each))) || [];
  }

  onReport() {
    const percents = String(Object.entries(report()?.failures ?? {}).map(([key, { percent }]) => [key, percent]));
    const reported =
      percents +
      presented.highlight +
      JSON.stringify([report()?.marked, report()?.notices, document.body.dataset.prediction]);
    if (reported !== this.reported) this.fit();
    this.reported = reported;
    this.drawClusterIncident();
  }

  /** Nodes and the control plane have no cards, so the bar names the first with an incident. */
  drawClusterIncident() {
    const { problems = [], expected = [], marked } = (!presented.hidesFields && report()) || {};
    const incidents = problems.filter(({ subject }) => marked?.[subject] && !expected.includes(subject));
    const [first, ...rest] = incidents.filter(({ subject }) => CLUSTER_SUBJECT.test(subject));
    const text = first ? `✕ ${first.name}: ${first.symptom}` : '';
    setText(document.getElementById('application-incident'), rest.length ? `${text} (+${rest.length})` : text);
  }

  /** @returns {import('./bar.js').Scope} */
  get scope() {
    if (this.detail) return this.detail;
    const isZoomedOut = this.level === 'traffic';
    const edited = this.cursor?.object ? [`object/${this.cursor.object}`] : [];
    const focus = this.incidentSubjects.length ? [...new Set([...this.incidentSubjects, ...edited])] : presented.focus;
    const scope = this.chosen ?? { focus: isZoomedOut && presented.level !== 'traffic' ? [] : focus };
    return isZoomedOut ? { focus: scope.focus, namespace: scope.namespace } : scope;
  }

  /** The id of the edited object's card. Without a focus, that card must open to have a row for the cursor. */
  get editedCardId() {
    const object = this.cursor?.object;
    if (!object || this.scope.focus?.length) return '';
    return this.content?.cards.find((card) => card.object === object)?.id ?? `object/${object}`;
  }

  get query() {
    const open = [...this.opened, this.editedCardId];
    const fields = Object.entries({ ...this.scope, level: this.level, open, at: this.inspector.at });
    const pairs = fields.flatMap(([name, values]) => [values ?? []].flat().map((value) => [name, String(value)]));
    if (presented.hidesFields) pairs.push(['hide_fields', 'true']);
    return new URLSearchParams(pairs.filter(([, value]) => value));
  }

  /** Requests the document if it is out of date. The page calls this while it is visible and connected. */
  async tick() {
    const call = this.inspector.subject === CALL ? CALL + (report()?.typed_call?.id ?? '') : '';
    if (call !== this.call) this.show(call ? { focus: [call] } : null);
    this.call = call;
    const began = performance.now();
    const query = this.isShown && String(this.query);
    if (query === false || !this.schedule.begin(query, began)) return;
    let failure;
    const content = await loadDocument(this.root.dataset.url ?? '', this.query).catch(
      (error) => void (failure = error),
    );
    document.getElementById('application-loading')?.remove();
    this.schedule.end(began, performance.now());
    if (content?.is_changing) this.schedule.repeat();
    if (!content) {
      this.schedule.invalidate('failure');
      this.bar.setNotes(failureText(failure));
    } else if (content === this.content && !presented.hidesFields) this.drawBar();
    else {
      this.content = presented.hidesFields ? withoutFields(content) : content;
      this.fit();
    }
    if (content && query === String(this.query)) this.tracked.requestedAt = began;
  }

  /** @param {import('../model/tunnels.js').Tunnel[]} tunnels */
  setTunnels(tunnels) {
    if (JSON.stringify(tunnels) === JSON.stringify(this.tunnels)) return;
    this.tunnels = tunnels;
    this.fit();
  }

  fit() {
    this.drawBar(); // first, because it can wrap
    this.isShown = this.scroller.offsetWidth > 0;
    if (!this.isShown) this.schedule.invalidate('change');
    if (!this.content || !this.isShown) return;
    const zoom = typeFor(document.body.offsetHeight, document.body.dataset.big === 'true') / SMALLEST;
    const [width, height] = [this.scroller.offsetWidth - 1, this.scroller.offsetHeight - 1];
    const named = withPodNames(withFailures(this.content), presented.highlight);
    const content = withTunnels(named, this.tunnels);
    const isPrediction = 'prediction' in document.body.dataset;
    const disclosed = isPrediction ? content.cards.map(withoutMarks) : content.cards;
    const focused = this.svg.querySelector(':focus');
    const focusedCard = focused?.closest('[data-card]')?.getAttribute('data-card');
    const focusedRow = focused?.getAttribute('data-row') ?? undefined;
    const cards = disclosed.map((card) => ({
      ...(presented.hidesFields ? card : withNotice(withIncident(card, isPrediction))),
      is_open: this.opened.has(card.id),
      isEdited: this.rowsAtCursor(card).length > 0,
      focusedRow: card.id === focusedCard ? focusedRow : undefined,
    }));
    const before = this.layout;
    const choices = this.content.cards.map((card) => [card.is_open, card.is_subject]);
    const setting = String([width, height, zoom, choices, ...this.opened]);
    const pane = { width: width / zoom, height: height / zoom, scaleMax: SCALE_MAX };
    const prefersRows = Boolean(this.detail?.workload); // the user has asked for its fields
    const prefersWorkloads = this.isAutomatic && Number(content.workloads) > 1; // if the objects do not fit
    const mayBreak = !prefersWorkloads && !presented.focus.length && !IS_DEMO;
    const graph = { ...content, cards, prefersRows, mayBreak };
    const layout = layOut(graph, pane, setting === this.setting ? before : null);
    if (this.movesAway(this.content, layout.fits)) return;
    this.layout = layout;
    this.setting = setting;
    this.scale = this.layout.scale * zoom;
    this.draw();
    const problem = this.layout.fits || this.panZoom.scale ? undefined : firstProblem(this.layout);
    if (problem && problem.id !== this.problem) {
      this.scroller.scrollTo(problem.x * this.scale - width / 2, problem.y * this.scale - height / 2);
    }
    this.problem = problem?.id ?? '';
    this.revealFocus(this.layout.height !== before?.height);
  }

  draw() {
    if (!this.layout || !this.isShown) return;
    const tabStop = this.svg.querySelector('[tabindex="0"]');
    const refocus = this.svg.contains(document.activeElement) ? this.openerOf(document.activeElement) : null;
    const selected = this.selectedCard?.id;
    const { offset, scale } = this.layout;
    const [top, left] = [offset.y, offset.x].map((length) => Math.floor((length * this.scale) / scale));
    this.svg.style.margin = this.panZoom.scale ? '' : `${top}px 0 0 ${left}px`;
    draw(this.svg, this.layout, this.panZoom.scale ?? this.scale, (card, row) =>
      row ? this.rowsAtCursor(card).includes(row) : card.id === selected,
    );
    tabStop?.setAttribute('tabindex', '0');
    rove(this.svg);
    if (!this.svg.contains(document.activeElement)) refocus?.focus();
    this.drawBar();
    follow();
  }

  /**
   * Returns what gives the focus back to an element. If an update has removed it, its card or the tab stop takes its place.
   * @param {Element | null} hit
   */
  openerOf(hit) {
    const ids = [hit?.id, hit?.closest('.app-card')?.querySelector('.head')?.id];
    const focus = () => {
      const tabStop = /** @type {SVGElement | null} */ (this.svg.querySelector('[tabindex="0"]'));
      const own = ids.map((id) => document.getElementById(id ?? '')).find(Boolean);
      (own ?? tabStop ?? this.bar.root).focus({ preventScroll: !own });
    };
    return { focus };
  }

  drawBar() {
    const { subject } = this.inspector;
    const selected = this.selectedCard ?? (OBJECT_SUBJECT.test(subject) ? { subject } : undefined);
    this.drawClusterIncident();
    if (!this.content) return;
    const hasIncident = this.incidentSubjects.length > 0;
    const isFar = this.level === 'traffic';
    this.bar.setDistance(this.level, Boolean(this.detail));
    const showsIncident = hasIncident && !(this.chosen || this.detail || isFar);
    const notes = [showsIncident ? tr('the objects of this incident') : '', ...this.content.notes];
    this.bar.draw({ ...this.content, notes }, this.scope, selected, Boolean(this.chosen && presented.focus.length));
    this.bar.offer('incident', hasIncident && (this.chosen || isFar), isFar ? { focus: this.incidentSubjects } : null);
  }

  get selectedCard() {
    const { subject } = this.inspector;
    const cards = subject ? this.content?.cards : [];
    return cards?.find((card) => card.subject === subject) ?? cards?.find((card) => card.subjects.includes(subject));
  }

  /** @type {(card: Card) => Row[]} */
  rowsAtCursor(card) {
    return this.cursor ? rowsAt(this.cursor, card) : [];
  }

  /** @param {import('./fields.js').Cursor | null} cursor */
  setCursor(cursor) {
    if (JSON.stringify(cursor) === JSON.stringify(this.cursor)) return;
    this.cursor = cursor;
    requestAnimationFrame(() => this.fit());
  }

  /**
   * Scrolls to the field that the user edits, or to the card that has just opened or closed.
   * @param {boolean} isResized
   */
  revealFocus(isResized) {
    const isEditing = document.activeElement?.closest('#editor');
    if (!isEditing && !isResized) return;
    this.svg
      .querySelector(isEditing ? '.app-row.is-selected' : '.app-toggle:focus')
      ?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }

  /** @param {SVGElement} hit A card's title, its toggle, a row or a line. */
  activate(hit) {
    const opener = this.openerOf(hit);
    if (hit.dataset.opens) this.inspector.open(hit.dataset.opens, opener);
    const card = this.content?.cards.find(({ id }) => id === hit.parentElement?.dataset.card);
    if (!card || hit.dataset.opens) return;
    const row = card.rows.find(({ id }) => id === hit.dataset.row);
    const [object, path] = [row?.object || card.object, row?.path];
    const editor = this.inspector.at === null && document.getElementById('manifest-editor');
    if (card.badges && card.subjects.length) this.show({ workload: card.subject, focus: [card.subject] });
    else if (hit.matches('.app-toggle')) {
      if (!this.opened.delete(card.id)) this.opened.add(card.id);
      this.fit();
    } else if (editor && object && path?.length) {
      editor.dataset.field = JSON.stringify({ object, path });
      if (editor.checkVisibility()) document.dispatchEvent(new Event('diagram:field'));
      this.inspector.open(`edit/${object}`, opener);
    } else if (card.subject) this.inspector.open(card.subject, opener);
  }
}
