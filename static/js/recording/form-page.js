// @ts-check
// The form that downloads a recording. Choosing a period fills in its start and its end.
import '../demos/export-page.js';

const form = /** @type {HTMLFormElement} */ (document.getElementById('record'));
const [start, end] = form.querySelectorAll('input');
const preset = form.querySelector('select');
preset?.addEventListener('change', () => ([start.value, end.value] = preset.value.split(' ')));
