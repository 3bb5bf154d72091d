// Reads a snapshot and a report from standard input, and prints what the browser's own code shows for them.
import { readFileSync } from 'node:fs';
import { beliefOf } from '../../../static/js/draw/nodes.js';
import { setReport, withTones } from '../../../static/js/incidents/report.js';
import { podCard } from '../../../static/js/layout/pod-groups.js';
import { stripsOf } from '../../../static/js/layout/strips.js';
import { fromSnapshot } from '../../../static/js/model/state.js';
import { summarizeTraffic } from '../../../static/js/model/traffic-summary.js';
import { outages } from '../../../static/js/series.js';
import { begin } from '../../../static/js/timeline.js';

const { snapshot, report, history } = JSON.parse(readFileSync(0, 'utf8'));
setReport(report);
const state = withTones(fromSnapshot(snapshot, 0));
const belief = (node) => beliefOf(state, node, snapshot.now);
const traffic = summarizeTraffic(snapshot.traffic, snapshot.now);
const red = (cards) =>
  cards.filter(({ tone, trafficTone }) => [tone, trafficTone].includes('bad')).map(({ subject }) => subject);
const pods = [...state.tables.pods].map(([key, { node }]) => ({
  ...podCard(state, key, belief(node), false),
  subject: `pod/${key}`,
}));
const nodes = [...state.tables.nodes.keys()].filter((name) => belief(name).isBroken).map((name) => `node/${name}`);
const timeline = begin(history, 0);
const shown = {
  diagram: [...nodes, ...red(pods), ...red(stripsOf(state, { traffic, problems: report.problems })[0].cards)],
  timeline: Object.fromEntries(
    [...timeline.traffic].map(([name, rows]) => [name, outages(rows, timeline.marks).at(-1)?.failed]),
  ),
};
process.stdout.write(JSON.stringify(shown));
