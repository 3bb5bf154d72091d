// @ts-check
// While a student consents to projecting, sends what the diagram shows, so that the room sees the same view.
import { on } from './dom.js';
import { level } from './level.js';

const diagram = /** @type {HTMLElement} */ (document.getElementById('diagram'));
const currentView = () => (diagram.hidden ? 'closed' : level());
let lastView = currentView();

function sendView() {
  if (lastView === currentView()) return;
  lastView = currentView();
  document.getElementById('projected-view')?.dispatchEvent(new Event('change'));
}

on('levelchange', sendView);
new MutationObserver(sendView).observe(diagram, { attributeFilter: ['hidden'] });

on('htmx:config:request', ({ ctx }) => {
  if (ctx.sourceElement.closest('.consent')) ctx.request.body.set('level', currentView());
});
