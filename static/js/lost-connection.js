// @ts-check
// Shows #lost-connection while the server does not respond to the polls of the element with `data-reports-loss`.

/** @type {(event: Event, isLost: boolean) => void} */
function report(event, isLost) {
  const poller = /** @type {HTMLElement} */ (event.target);
  const notice = document.getElementById('lost-connection');
  if (notice && poller.dataset?.reportsLoss !== undefined) notice.hidden = !isLost;
}

document.addEventListener('htmx:error', (event) => report(event, true));
document.addEventListener('htmx:after:request', (event) => report(event, false));
