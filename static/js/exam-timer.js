// Shows the time that is left in an exam, and opens the results when it has ended. The server keeps and enforces the deadline.
import { freshness, needsPoll } from './notices/page.js';

const SYNC = 20_000; // milliseconds between two requests, unless the feed delivers notices
const RETRY = 2000; // the same, during a pause, and once the time is up or the page has dropped the timer
const SHORT = 300; // seconds from which the timer is red

let timer = null;
let deadline = 0;
let asked = 0;
let pausedAt = null; // the seconds that are left while the class is paused

/** The page of an ended exam gets its timer when an instructor reopens the exam. */
function findTimer() {
  const shown = document.getElementById('exam-timer');
  if (!shown || shown === timer) return;
  timer = shown;
  asked = Date.now();
  deadline = asked + 1000 * timer.dataset.seconds;
}

async function sync() {
  const { timer: url, results } = timer.dataset;
  asked = Date.now();
  const succeed = freshness.begin('timer', performance.now());
  try {
    const response = await fetch(url);
    if (!response.ok) return;
    const { seconds: left, paused } = await response.json();
    deadline = Date.now() + 1000 * left;
    pausedAt = paused ? left : null;
    succeed();
    if (!left) location.assign(results);
  } catch {
    // The server is restarting. The timer runs on, and the next request corrects it.
  }
}

findTimer();
setInterval(() => {
  findTimer();
  if (!timer) return;
  const left = Math.max(0, Math.ceil(pausedAt ?? (deadline - Date.now()) / 1000));
  timer.textContent = new Date(1000 * left).toISOString().slice(11, 19);
  timer.classList.toggle('tone-bad', left <= SHORT);
  if (left && timer.isConnected && !needsPoll('timer')) return;
  if (Date.now() - asked > (left && !pausedAt && timer.isConnected ? SYNC : RETRY)) sync();
}, 500);
document.addEventListener('feed:notice', ({ detail }) => detail.includes('timer') && timer && sync());
addEventListener('pageshow', ({ persisted }) => persisted && timer && sync());
