// Runs in a lab page for ticks.py. It compares each tick with the diagram's own state and with the page's requests, and
// uses nothing of the code that delays the tick.
/* global window, document, DOMParser, MutationObserver */
(() => {
  const VIEWS = { '#application': /\/application\b/, '#matrix': /\/matri/, '#part': /\/part\b/ };
  const GOALS = 'article:is([data-kind="act"], [data-kind="make"]) .findings > li';
  const reported = new Map(); // goal → when the server first reported it as met, and its position
  const unmet = new Set(); // the goals that a later response has reported as open
  const answered = []; // the requests that have their response
  let [shown, place, play] = [[], null, null];
  window.ticks = [];

  const placeIn = (root) => root.querySelector('article')?.dataset.place;
  const isVisible = (selector) => Boolean(document.querySelector(selector)?.checkVisibility());
  const metGoals = (root) =>
    [...root.querySelectorAll(GOALS)].flatMap((goal, index) =>
      goal.matches('.passed') ? `step ${Number(placeIn(root)) + 1}, goal ${index + 1}` : [],
    );

  const send = window.fetch.bind(window);
  window.fetch = async (url, options) => {
    const began = performance.now();
    const response = await send(url, options);
    answered.push({ url: String(url), began });
    return response;
  };

  function onResponse({ detail: { ctx } }) {
    if (ctx.target?.id !== 'lab') return;
    const response = new DOMParser().parseFromString(ctx.text, 'text/html');
    const position = response.querySelector('[data-judged]')?.dataset.judged.split('.').map(Number) ?? [];
    const met = metGoals(response);
    for (const goal of reported.keys()) if (!met.includes(goal) && !shown.includes(goal)) unmet.add(goal);
    for (const goal of met)
      if (!reported.has(goal) || unmet.delete(goal)) reported.set(goal, { at: performance.now(), position });
  }

  function lagsBehind({ at, position: [revision = Infinity, seq = Infinity] }) {
    const { link, was } = document.body.dataset;
    if (document.hidden || !isVisible('#stage') || link !== 'live' || was === 'true') return [];
    const isRequested = (view) => answered.some(({ url, began }) => VIEWS[view].test(url) && began >= at);
    const drawn = play.picture.drawn ?? play.state;
    const feed = [drawn.revision < revision && 'objects', play.seen < seq && 'journal'];
    return [...feed.filter(Boolean), ...Object.keys(VIEWS).filter((view) => isVisible(view) && !isRequested(view))];
  }

  /** The visible labels, and what the shapes stand for. */
  function diagramText() {
    const elements = [...document.querySelectorAll('#stage :is(text, [aria-label], .app-line, #part-content, td)')];
    const visible = elements.filter((each) => each.checkVisibility() && !each.closest('#explanation'));
    return visible.map((each) => each.getAttribute('aria-label') ?? each.textContent).join('\n');
  }

  function onChange(column) {
    const met = metGoals(column);
    const isSameStep = placeIn(column) === place;
    for (const goal of isSameStep ? met.filter((each) => !shown.includes(each)) : []) {
      const report = reported.get(goal);
      window.ticks.push({
        goal,
        waited: performance.now() - report.at,
        lags: lagsBehind(report),
        diagram: diagramText(),
      });
    }
    [shown, place] = [met, placeIn(column)];
  }

  document.addEventListener('htmx:after:request', onResponse);
  document.addEventListener('DOMContentLoaded', async () => {
    const column = document.getElementById('lab');
    if (!column) return;
    ({ play } = (await import(document.querySelector('script[src$="/stage-page.js"]').src)).room);
    onChange(column);
    new MutationObserver(() => onChange(column)).observe(column, { subtree: true, childList: true, attributes: true });
  });
})();
