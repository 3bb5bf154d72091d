// @ts-check
// Shows that a kit is being uploaded and checked, and keeps a second click from starting over.
const form = document.getElementById('kit-form');

/** @param {boolean} isBusy */
function showBusy(isBusy) {
  form?.querySelector('[role="status"]')?.toggleAttribute('hidden', !isBusy);
  form?.querySelector('button')?.toggleAttribute('disabled', isBusy);
}

form?.addEventListener('submit', () => showBusy(true));
form?.addEventListener('change', () => showBusy(false));
addEventListener('pageshow', () => showBusy(false));
