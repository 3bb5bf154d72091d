// @ts-check
// The bar above the panes of an exercise with users. It draws what the feed has delivered, and requests nothing.
// In an exercise that opens without users, it appears when they start, and then stays.
/** @import {Bar, Status} from './status.js' */
import { html, setText, svg } from '../dom.js';
import { tr } from '../language.js';
import { aimsAtDiagram } from '../pointer.js';
import { room } from '../stage-page.js';
import { BAR_SECONDS, BARS, isSteady, userStatuses } from './status.js';

const INTERVAL = 1000; // milliseconds
const FIRST_COUNT_MAX = 10; // virtual seconds by which the users' first counts can follow those of other clients
const SIGNS = { bad: '✕', wait: '▲', ok: '✓' };
const [HEIGHT, FAILED_MIN] = [30, 3]; // of a bar, and of its failed part

const root = /** @type {HTMLElement} */ (document.getElementById('users'));
const [list, note] = ['ul', 'p'].map((tag) => /** @type {HTMLElement} */ (root.querySelector(tag)));
let drawn = '';

/** @type {(bar: Bar, index: number) => SVGElement[]} The failed part is the wider one, so color is not the only sign. */
function drawBar(bar, index) {
  if (!bar) return [];
  const failed = bar.failed && Math.max(FAILED_MIN, HEIGHT * bar.failed);
  /** @type {(tone: string, width: number, height: number) => SVGElement} */
  const part = (tone, width, height) =>
    svg('rect', { class: tone, x: `${index}`, y: `${HEIGHT - height}`, width: `${width}`, height: `${height}` });
  return [part(bar.isSlow ? 'slow' : 'served', 0.7, HEIGHT), ...(failed ? [part('failed', 1, failed)] : [])];
}

/** @param {Status} status */
function drawStatus({ name, figure, tone, bars }) {
  const label = tr('Failed and slow requests in the last {minutes} minutes', { minutes: (BARS * BAR_SECONDS) / 60 });
  const frame = { viewBox: `0 0 ${BARS} ${HEIGHT}`, preserveAspectRatio: 'none', role: 'img' };
  return html(
    'li',
    { 'data-tone': tone },
    html('span', {}, tr('Requests to {service}', { service: name })),
    html('strong', {}, `${SIGNS[tone]} ${figure}`),
    svg('svg', frame, svg('title', {}, label), ...bars.flatMap(drawBar)),
  );
}

function draw() {
  const { play, timeline } = /** @type {any} */ (room);
  const isInDebrief = document.body.dataset.layout === 'debrief';
  if (document.hidden || isInDebrief || !play.state || !timeline) return;
  const { time } = play.now(performance.now());
  const statuses = userStatuses(timeline.traffic, play.traffic.entries, time);
  const canAppear = statuses.some(isSteady) && !aimsAtDiagram(); // the bar moves the diagram down
  if (root.hidden && !canAppear) return;
  root.hidden = false;
  const hasStopped = time - (play.traffic.entries[0]?.start ?? time) > FIRST_COUNT_MAX;
  setText(note, hasStopped ? tr('No requests from users arrive.') : tr('Waiting for the first requests…'));
  note.hidden = statuses.length > 0;
  if (JSON.stringify(statuses) === drawn) return;
  drawn = JSON.stringify(statuses);
  list.replaceChildren(...statuses.map(drawStatus));
}

setInterval(draw, INTERVAL);
