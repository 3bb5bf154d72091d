import assert from 'node:assert/strict';
import test from 'node:test';
import { withFailures, withIncident } from '../../../../static/js/incidents/figures.js';
import { report, setReport } from '../../../../static/js/incidents/report.js';

const card = (id) => ({ id, subject: id, rows: [], figures: ['9 % fail'] });
const call = (source, target, rate, percent) => ({ source, target, rate, label: `${percent} % fail` });
const WEB = 'service/default/web';
setReport({ failures: { [WEB]: { percent: 25 } }, marked: { [WEB]: 'bad' } });

test("a Service and its Ingress show the report's share", () => {
  const edges = [call('users', 'ingress', 20, 9), call('ingress', WEB, 20, 9)];
  const content = withFailures({ cards: [card('ingress'), card(WEB)], edges });
  const texts = [...content.cards.flatMap(({ figures }) => figures), ...content.edges.map(({ label }) => label)];
  assert.deepEqual(texts, Array(4).fill('25 % fail'));
});

test("only a caller that sends nearly all requests shows the Service's share", () => {
  const labels = (...edges) => withFailures({ cards: [card(WEB)], edges }).edges.map(({ label }) => label);
  assert.deepEqual(labels(call('users', WEB, 20, 8), call('job', WEB, 1, 50)), ['25 % fail', '50 % fail']);
  assert.deepEqual(labels(call('users', WEB, 20, 8), call('job', WEB, 20, 10)), ['8 % fail', '10 % fail']);
});

test('a prediction hides that a card waits for a stopped component', () => {
  const shown = report();
  setReport({ marked: { [WEB]: 'wait', broken: 'bad' } });
  const marks = (isPrediction) =>
    [WEB, 'broken'].map((subject) => withIncident({ subjects: [subject] }, isPrediction).incident);
  assert.deepEqual(
    [marks(false), marks(true)],
    [
      ['wait', 'bad'],
      [undefined, 'bad'],
    ],
  );
  setReport(shown);
});

test('a Service without endpoints turns red with its incident', () => {
  const toneOf = (subject) => withIncident({ subjects: [subject], tone: 'wait' }).tone;
  assert.deepEqual([WEB, 'service/default/new'].map(toneOf), ['bad', 'wait']);
});
