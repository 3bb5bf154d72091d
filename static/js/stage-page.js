// The stage: joins the feed, the play, the picture, the time bar and the inspector. Here is wiring only.
import { clearAnnouncements } from './accessibility/announce.js';
import { announceFailures } from './accessibility/failures.js';
import { say } from './commands.js';
import { serverErrorText } from './server-error.js';
import { bind } from './controls.js';
import { isDeed } from './director.js';
import { Guide } from './guide.js';
import { bindHistory } from './history/dashboard.js';
import { drawFigures } from './incidents/figures.js';
import { ViewChooser } from './incidents/focus.js';
import { IncidentPane } from './incidents/pane.js';
import { report } from './incidents/report.js';
import { IncidentScroller } from './incidents/scrolling.js';
import { bindSearches } from './incidents/searches.js';
import { ReportSource } from './incidents/source.js';
import { bindTypedCall, offerTypedCall } from './incidents/typed-call.js';
import { Inspector } from './inspector.js';
import { bindLevelSwitch } from './top-bar/view-switch.js';
import { isApplication, isMatrix } from './level.js';
import { hidesOutlook, OutlookLine } from './outlook.js';
import { bindParts } from './parts/controls.js';
import { Past } from './past.js';
import { Picture } from './picture.js';
import { Play } from './play.js';
import { Player } from './reconciliations/player.js';
import { recordedState } from './recorded-state.js';
import { Relations } from './relations.js';
import { Feed } from './socket.js';
import { TimeRoom } from './timeroom.js';
import { Zoom } from './zoom.js';

const TICK = 100; // milliseconds

const page = document.body;
const { snapshot, socket, panels, replay, timeline } = page.dataset;
bindLevelSwitch();
const inspector = new Inspector(document.getElementById('side'), panels);
const picture = new Picture(page);
let card = null;
const isLive = () => page.dataset.link === 'live';
const known = (wall) => feed.pulse.known(wall, isLive()); // while nothing is heard no time passes in the picture
const told = () => {
  if (play.state.manualRoles.length) card ??= loadCard();
  if (!past.isOn) inspector.refresh();
  document.dispatchEvent(new CustomEvent('told', { detail: play.seen }));
};
export const play = new Play(picture, { isLive, known }, told);
play.guide = new Guide(document, () => play.go());
play.player = new Player(play, () => inspector.at);
document.addEventListener('scene:held', ({ detail: isHeld }) => {
  play.director.playsToEnd = isHeld;
  if (isHeld) play.director.allowAll(performance.now());
  play.go();
});
document.addEventListener('scene:late', () => play.catchUp()); // the caption waits no longer

const showsPresent = () => !past.isOn && !recordedState();
let missed = null; // what is told while the picture of the present is on its way

export const past = new Past({ snapshot, replay }, {
  show(json) {
    play.begin(still(json));
    room.tellDetail(json.noted);
    inspector.refresh(0);
  },
  hear: (batch) => play.hear(withoutClock(batch)),
  moved: () => room.moved(),
  fail: () => say(serverErrorText(), 'bad'),
  async live() {
    missed = [];
    const json = await feed.ask();
    if (!showsPresent()) return;
    if (json?.objects) play.begin(json);
    else feed.restart();
    for (const batch of missed) play.hear(batch);
    missed = null;
    inspector.refresh(0);
  },
});
export const room = new TimeRoom(page, { past, play, inspector, isLive, say }, timeline);

async function loadCard() {
  picture.isLoadingCard = true;
  try {
    const { mountCard } = await import('./by-hand/page.js');
    await mountCard(play, () => inspector.at);
  } finally {
    picture.isLoadingCard = false;
    play.redraw();
  }
}

function onNotice(parts) {
  page.toggleAttribute('data-notices', true);
  document.dispatchEvent(new CustomEvent('feed:notice', { detail: parts }));
}

const feed = new Feed(`${snapshot}?compact`, socket, {
  snapshot(json) {
    page.dataset.link = 'live';
    page.dataset.drawn = 'true';
    past.started = json.started;
    document.dispatchEvent(new Event('feed:snapshot'));
    if (showsPresent()) play.begin(json);
    room.start(json);
  },
  batch(batch) {
    room.hear(batch);
    document.dispatchEvent(new CustomEvent('feed:batch', { detail: batch }));
    if (batch.journal?.some(isDeed)) document.dispatchEvent(new Event('deed'));
    if (missed) missed.push(batch);
    else if (showsPresent()) play.hear(batch);
    if (outlook?.endsSkip(batch) && showsPresent()) play.catchUp();
  },
  report: (json) => reports.receive(json),
  notice: document.querySelector('[data-notice="step"], [data-notice="invitation"], [data-notice="team"], #caption') && onNotice,
  link(link, examUrl) {
    if (examUrl) document.querySelector('#closed-book a').href = examUrl;
    if (page.dataset.link === link) return;
    page.dataset.link = link;
    room.draw();
    play.redraw('nodes', 'apiserver', 'controllers', 'top');
  },
});
document.addEventListener('time:recorded', () => {
  if (recordedState()) play.begin(still(recordedState().snapshot));
  else if (!past.isOn) past.on.live();
});
document.addEventListener('feed:send', ({ detail }) => feed.send(detail));

/** A moment of the past stands still, however fast the cluster's clock ran then. */
const still = (json) => ({ ...json, status: { ...json.status, clock: { speed: 0, paused: false } } });

function withoutClock(batch) {
  const { clock, ...status } = batch.status ?? {};
  return batch.status ? { ...batch, status } : batch;
}

bind(page, play, inspector, new Zoom(picture, () => play.redraw()), room);
bindParts(play, room, () => inspector.at);
inspector.listen();
bindTypedCall(inspector);
bindSearches();
new Relations(() => play.state);
const outlookRoot = document.getElementById('outlook');
const outlook = outlookRoot && new OutlookLine(outlookRoot);
const incidents = new IncidentPane(document.getElementById('incidents'));
if (outlook) incidents.openWith(outlook.why, inspector);
const viewChooser = new ViewChooser();
const scroller = new IncidentScroller(picture.viewport);
const reports = new ReportSource(incidents.root, () => {
  play.redraw('health', 'services', 'nodes');
  room.draw();
  if (!past.isOn && !play.state?.manualRoles.length) viewChooser.update(); // it would take the card out of sight
  document.dispatchEvent(new Event('incidents'));
});
let application = null;
setInterval(() => {
  const wall = performance.now();
  feed.check(wall);
  past.tick(wall);
  play.tick();
  room.tick();
  if (!play.state || !isLive() || document.hidden) return;
  if (recordedState()) reports.show(recordedState().report, null);
  else reports.tick(inspector.at);
  outlook?.tick(play.state, play.now(wall).time, inspector.at);
  application?.setTunnels(picture.tunnels(play.state, play.now(wall).time));
  application?.tick();
  const isSecret = hidesOutlook(play.state);
  incidents.draw(isSecret);
  scroller.update(isSecret);
  offerTypedCall(inspector, isSecret);
  const wasSecret = page.hasAttribute('data-hides-causes');
  if (outlook && isSecret && !wasSecret) clearAnnouncements();
  if (outlook && !isSecret && showsPresent() && reports.shownAt === null) announceFailures(report());
  if (page.toggleAttribute('data-hides-causes', isSecret) !== wasSecret) application?.fit();
  drawFigures(play.now(wall).time);
}, TICK);

for (const button of document.querySelectorAll('[data-export]')) {
  button.addEventListener('click', async () => (await import('./export/save.js')).saveDiagram(button.dataset.export));
}

const recolour = () => {
  picture.recolour();
  play.redraw();
};
document.addEventListener('themechange', recolour);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', recolour);
document.addEventListener('visibilitychange', () => {
  feed.tellPresence();
  if (document.hidden) play.catchUp();
});
new ResizeObserver(() => play.redraw()).observe(picture.viewport);
document.fonts?.ready.then(() => play.redraw());

const loadApplication = async () => {
  if (!isApplication()) return;
  const { ApplicationView } = await import('./application/view.js');
  application ??= new ApplicationView(inspector);
};
document.addEventListener('levelchange', loadApplication);
loadApplication();

let matrixView = null;
const loadMatrixView = () => {
  if (isMatrix()) matrixView ??= import('./matrix/view.js').then(({ MatrixView }) => new MatrixView(() => inspector.at));
};
document.addEventListener('levelchange', loadMatrixView);
loadMatrixView();

let browserPane = null;
document.addEventListener('pane:opened', async ({ detail }) => {
  if (detail.name !== 'browser') return;
  browserPane ??= import('./browser/pane.js').then(({ BrowserPane }) => new BrowserPane(document.getElementById('browser'), () => play.traffic.entries));
  (await browserPane).open(detail);
});

bindHistory(past);
past.follow();
feed.start();
inspector.follow();
