// @ts-check
// What is in sight in the lesson pane. The goals follow the text until they change, and are then pinned above the buttons.

const NEWS = ['#step-results .predictions > div', '.hints > li, #supplied', '#step-result'];
const MARGIN = 20; // pixels above the footer, in which the text fades

const column = /** @type {HTMLElement} */ (document.getElementById('lab'));
const announcer = /** @type {HTMLElement} */ (document.getElementById('lab-news'));

/** @param {string} selector */
const all = (selector) => /** @type {HTMLElement[]} */ ([...column.querySelectorAll(selector)]);
const goalsNow = () => String(all('#step-results .findings > li').map((goal) => goal.className + goal.textContent));
const footerHeight = () => Math.max(0, ...all('#step-footer, #step-footer .acts').map((each) => each.offsetHeight));

let counts = NEWS.map((selector) => all(selector).length);
let firstGoals = goalsNow();

function markOverflow() {
  const below = all('article')[0].getBoundingClientRect().bottom - column.getBoundingClientRect().bottom;
  column.toggleAttribute('data-has-more', below > MARGIN);
  column.style.setProperty('--covered', `${footerHeight() + MARGIN}px`);
}

/** @param {HTMLElement} element */
function reveal(element) {
  element.scrollIntoView({ block: 'nearest' });
  announcer.textContent = element.textContent;
}

/**
 * Scroll to a prediction's outcome, a hint or a result that has just appeared.
 * @param {boolean} isNewStep
 */
export function showNews(isNewStep) {
  const found = NEWS.map(all);
  const [outcomes, hints, results] = found.map((list, index) =>
    !isNewStep && list.length > counts[index] ? list : [],
  );
  counts = found.map((list) => list.length);
  if (isNewStep) firstGoals = goalsNow();
  if (isNewStep || goalsNow() !== firstGoals) column.toggleAttribute('data-pins-goals', !isNewStep);
  markOverflow();
  if (outcomes.length) all('#step-results')[0].scrollTop = outcomes[0].offsetTop - 10;
  const newest = hints.at(-1) ?? results[0];
  if (newest) reveal(newest);
  else if (isNewStep) announcer.textContent = '';
}

column.addEventListener('scroll', markOverflow);
column.addEventListener('click', ({ target }) => {
  if (target === all('#lab-more')[0]) column.scrollBy(0, column.clientHeight - footerHeight() - 3 * MARGIN);
});
new ResizeObserver(markOverflow).observe(column);
