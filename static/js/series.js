// The request counts of each Service over time, and what the timeline plots from them. Pure.
// A series is a list of [virtual second, requests, failed requests, sum of latencies in milliseconds, refusals].
import { COUNTING, REFUSALS } from './events.gen.js';

const KEPT = 7200; // virtual seconds, as in the journal
const STEPS = [1, 2, 5, 10, 20, 30, 60, 120, 300];
const STEP_WIDE = 3; // pixels, at least
const ENOUGH = 3; // requests that a step should have for its success rate to be more than all or nothing
const SPARSE = 10; // seconds up to which a step grows for that
const RECOVERED = COUNTING.recoveredSeconds; // without a failure, which end an outage

/** Appends the columns that the server sends in a separate field. */
export const withDetails = (rows, details = []) => rows.map((row, index) => row.concat(details[index] ?? []));

/** The series after these `traffic` entries of the journal. */
export function added(series, entries) {
  if (!entries.length) return series;
  const next = new Map([...series].map(([service, rows]) => [service, rows.filter(([second]) => second > entries[0].start - KEPT)]));
  for (const [second, service, outcome, millis, requests] of entries.flatMap((entry) => entry.counts)) {
    if (!next.has(service)) next.set(service, []);
    const rows = next.get(service);
    const before = rows.at(-1)?.[0] === second ? rows.pop() : [second, 0, 0, 0, 0];
    const refused = REFUSALS.includes(outcome) || (outcome === 'error' && millis < COUNTING.refusalMillis) ? requests : 0;
    rows.push([second, before[1] + requests, before[2] + (outcome === 'success' ? 0 : requests), before[3] + millis * (requests - refused), (before[4] ?? 0) + refused]);
  }
  return next;
}

export const within = (rows, from, to) => rows.filter(([second]) => second + 1 > from && second <= to);

/** The sum of rows: {requests, failed, millis}, where `millis` is the mean latency without refusals. */
export function total(rows) {
  const [requests, failed, millis, refused] = [1, 2, 3, 4].map((column) => rows.reduce((sum, row) => sum + (row[column] ?? 0), 0));
  return { requests, failed, millis: millis / Math.max(1, requests - refused) };
}

/**
 * Rows summed into steps that are wide enough at `scale` pixels a second: [{from, to, requests, failed, millis}].
 * A step does not cross the start or end of an outage, so failures are drawn only while there were some.
 */
export function steps(rows, scale, marks = []) {
  if (!rows.length) return [];
  const rate = total(rows).requests / (rows.at(-1)[0] - rows[0][0] + 1);
  const size = STEPS.find((seconds) => seconds * scale >= STEP_WIDE && (seconds * rate >= ENOUGH || seconds >= SPARSE)) ?? STEPS.at(-1);
  const edges = [-Infinity, ...outages(rows, marks).flatMap(({ from, to }) => [from, to]), Infinity];
  const groups = [];
  for (const row of rows) {
    while (edges[1] <= row[0]) edges.shift();
    const start = Math.floor(row[0] / size) * size;
    const from = Math.max(start, edges[0]);
    if (groups.at(-1)?.from !== from) groups.push({ from, to: Math.min(start + size, edges[1]), rows: [] });
    groups.at(-1).rows.push(row);
  }
  return groups.map(({ from, to, rows: some }, i) => {
    const next = groups[i + 1]?.from ?? to;
    return { from, to: next - to < Math.max(size, SPARSE) ? next : to, ...total(some) }; // a short gap between two requests is no lack of traffic
  });
}

/** Whether the timeline's `marks` have a repair during or after an outage, and then a new cause of the failure at `second`. */
function hasNewCause({ from, to }, second, marks) {
  const repair = marks.find(({ at, tone }) => tone === 'ok' && at >= from);
  return Boolean(repair) && marks.some(({ at, tone }) => tone === 'bad' && at >= repair.at && at >= to && at < second + 1);
}

/** The periods with failures: [{from, to, requests, failed}]. A short pause does not end one, unless a new cause follows. */
export function outages(rows, marks = []) {
  const found = [];
  for (const [second, , failed] of rows) {
    if (!failed) continue;
    const last = found.at(-1);
    const pause = last ? second - last.to : Infinity;
    const continues = pause === 0 || (pause < RECOVERED && !hasNewCause(last, second, marks));
    if (continues) last.to = second + 1;
    else found.push({ from: second, to: second + 1 });
  }
  return found.map((outage) => ({ ...outage, ...total(within(rows, outage.from, outage.to - 1)) }));
}

/** Up to `most` Services with requests in a range, by name: [service, rows]. The `wanted` one has priority, then those that fail at the time `at`, then the most failures. */
export function plotted(series, [from, to], most, wanted, at = to) {
  const all = [...series].map(([service, rows]) => [service, within(rows, from, to)]).filter(([, rows]) => rows.length);
  const rank = ([service, rows]) => (service === wanted ? 0 : total(within(rows, at - RECOVERED, at)).failed ? 1 : 2);
  const failed = ([, rows]) => total(rows).failed;
  const byName = ([a], [b]) => a.localeCompare(b);
  return all.sort((a, b) => rank(a) - rank(b) || failed(b) - failed(a) || byName(a, b)).slice(0, most).sort(byName);
}
