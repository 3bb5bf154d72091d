// Presents each lab step once, when it opens. The page reloads the step often, and must not undo a level that the learner chose since.
import { asked } from './address.js';
import { setLevel } from './level.js';
import { setParts } from './parts/open.js';
import { present } from './presentation.js';
import { setSceneReconciliation } from './reconciliations/scene.js';

let current = null;

function presentStep() {
  const article = document.querySelector('#lab article');
  const title = article?.querySelector('.debrief-parts') ? 'debrief' : article?.querySelector('h3')?.textContent; // unique within a lab
  if (!article || title === current) return;
  current = title;
  const { level, highlight = '', parts = '', focus = '', kind, defaultFocus } = article.dataset;
  setSceneReconciliation(JSON.parse(article.dataset.reconciliation || 'null'));
  present({ level, parts: parts.split(' '), highlight: highlight.split(' ').filter(Boolean), focus: focus.split(' ').filter(Boolean),
    isDefaultFocus: !focus || defaultFocus === 'true', isPrediction: kind === 'predict' });
}

document.addEventListener('htmx:after:swap', presentStep);

// After a reload, the address has the learner's choice.
const [askedLevel, askedParts] = ['level', 'parts'].map(asked);
presentStep();
if (askedLevel) setLevel(askedLevel);
if (askedLevel || askedParts) setParts(askedParts?.split(',') ?? []);
