// @ts-check
// Hands recorded frames to the dashboard's views. It draws synchronously, because a browser does not wait before it prints.
/** @import {Diagram, Frame, Scene} from './types.js' */
import { ApplicationView } from '../application/view.js';
import { Card } from '../by-hand/card.js';
import { drawFigures } from '../incidents/figures.js';
import { setReport } from '../incidents/report.js';
import { level } from '../level.js';
import { legendOf, tableOf } from '../matrix/table.js';
import { showPart } from '../parts/marks.js';
import { chosenRole, openDetail } from '../parts/open.js';
import { Picture } from '../picture.js';
import { Play } from '../play.js';
import { setSceneReconciliation } from '../reconciliations/scene.js';
import { follow } from '../spotlight.js';
import { updateHtml } from '../update-dom.js';
import { presentScene, removeLinks } from './scene.js';

/** @param {string} selector */
export const element = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));
export const scrollingPanes = () => ['.scene-commands', '#side'].map(element).filter(Boolean);

Object.assign(document.body.dataset, { link: 'live', drawn: 'true' });
const picture = new Picture(document.body);
const card = new Card(picture);
picture.card = card;
const application = new ApplicationView({ at: null, subject: '', open() {} });
export const play = new Play(picture, { isLive: () => true, known: Number }, () => {});
play.director.playsToEnd = true;

/**
 * Shows a scene's caption and panel. While the scene `isMoving`, the previous caption stays.
 * @type {(scene: Scene, isMoving?: boolean) => void}
 */
export function showCaption({ caption, panel, reconciliation }, isMoving = false) {
  const [bar, previous] = [element('#caption'), element('#caption .say')?.innerHTML];
  document.body.dataset.big = String(document.body.offsetWidth > document.body.offsetHeight); // not on a phone
  bar.style.minHeight = '';
  updateHtml(bar, caption);
  for (const link of bar.querySelectorAll('a')) link.removeAttribute('href');
  if (isMoving) {
    bar.style.minHeight = `${bar.getBoundingClientRect().height}px`;
    element('#caption .say').innerHTML = previous;
    element('#caption .told').toggleAttribute('data-waits', true);
    element('[data-turn="on"]').removeAttribute('disabled');
  }
  element('#side').toggleAttribute('data-open', Boolean(panel) && !isMoving);
  element('#inspector').toggleAttribute('data-scripted', true);
  element('#inspector').innerHTML = panel;
  removeLinks(element('#inspector'));
  for (const pane of scrollingPanes()) pane.scrollTo(0, 0);
  setSceneReconciliation(isMoving ? null : reconciliation);
  presentScene(element('#caption .told'), true);
  application.inspector.subject = (!isMoving && element('#caption .told').dataset.opens) || '';
  document.dispatchEvent(new CustomEvent('diagram:select', { detail: application.inspector.subject }));
  element('#part').hidden = !openDetail();
  element('#stage').toggleAttribute('data-detail', Boolean(openDetail()));
}

/**
 * Shows a frame. The clock then runs at `speed` up to the cluster time `until`, or else it pauses.
 * @type {(frame: Frame, speed?: number, until?: number) => void}
 */
export function showFrame(frame, speed = frame.speed, until = undefined) {
  const { status, ...message } = frame.snapshot ?? frame.batch;
  message.status = { ...status, clock: { speed, until, paused: until === undefined } };
  if (frame.diagram) setReport(frame.diagram.report);
  if (frame.snapshot) {
    picture.pane = ''; // the scale must not depend on the scenes that you saw before
    play.begin(message);
  } else play.hear(message);
  play.redraw();
  cancelAnimationFrame(play.frame ?? 0);
  play.show();
  picture.drawSurroundings();
  picture.topbar.tick(play.state, play.now(performance.now()));
  if (frame.diagram) drawViews(frame.diagram);
  drawFigures(message.now);
  follow();
}

/** @param {Diagram} diagram */
function drawViews({ application: content, part = '', by_hand: cards = {}, matrix }) {
  application.content = content ?? null;
  application.fit();
  showPart(part);
  card.show(cards[`by-hand/${chosenRole()}`] ?? Object.values(cards)[0] ?? '', play.state ?? {});
  element('#matrix-note').textContent = matrix?.note ?? '';
  element('#matrix-table').replaceChildren(...(matrix?.rows.length ? [tableOf(matrix, level())] : []));
  element('#matrix-details').replaceChildren(...(matrix?.rows.length ? legendOf(level()) : []));
}

/** @param {Scene} scene */
export function showStill(scene) {
  showCaption(scene);
  showFrame(scene.still);
}

export const updateColors = () => picture.recolour();

element('#application-loading').remove();
element('#picture').ariaLabel = element('#application-graph').ariaLabel = element('#diagram').ariaLabel;
document.addEventListener('diagram:drawn', () => {
  for (const control of document.querySelectorAll('#stage .hit, :is(#part-content, #by-hand) :is(a, button)')) {
    control.removeAttribute('href');
    control.setAttribute('tabindex', '-1');
    control.setAttribute('role', 'group');
  }
});
document.addEventListener('levelchange', () => element('#drawing').scrollTo(0, 0));
new ResizeObserver(() => play.redraw()).observe(element('#drawing'));
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', updateColors);
