// The home page. Deleting a cluster is asked about first. The cards are renewed under the hand, so the question stands apart from them.
import './commands.js';

const question = document.getElementById('question');
let asked = null;

document.addEventListener('submit', (event) => {
  const form = event.target.closest('form[data-delete]');
  if (!form) return;
  event.preventDefault();
  asked = form.action;
  question.querySelector('[data-name]').textContent = form.dataset.delete;
  question.showModal();
});

question.addEventListener('submit', (event) => {
  event.preventDefault();
  question.close();
  window.htmx.ajax('POST', asked, { source: question.querySelector('form'), target: '#clusters', swap: 'innerMorph' });
});

question.addEventListener('click', (event) => {
  if (event.target.closest('[data-keep]')) question.close();
});

// The browser cannot point at an invalid field while it is folded away.
const expertSettings = document.getElementById('expert-settings');
expertSettings.addEventListener('invalid', () => expertSettings.toggleAttribute('open', true), true);

// The browser can scroll to a refused form before the rest of it has arrived, and then leaves its fields below the window.
document.querySelector('.form-card [autofocus]')?.scrollIntoView({ block: 'center' });

// Over the live cluster, the wheel scrolls the page. It zooms the diagram only with Ctrl.
const keepScrolling = (event) => event.ctrlKey || event.stopPropagation();
const releaseWheel = () => document.querySelector('#live iframe')?.contentWindow.addEventListener('wheel', keepScrolling, { capture: true, passive: true });
document.addEventListener('load', releaseWheel, true);
releaseWheel();
