// @ts-check
// Keeps the journal's latest counts of requests (kind `traffic`), from which the diagram computes its flows.

/** @typedef {import('./model/service-traffic.js').Entry & {s: number}} Entry */
/** @typedef {[source: string, via: string, target: string, time: number]} EndedOutage See core/journal/recovery.py. */

const KEPT = 40;

export class Traffic {
  seq = 0;
  /** @type {Entry[]} */
  entries = [];

  /** @param {{at: number[], traffic?: Entry[]}} snapshot */
  begin({ at, traffic = [] }) {
    this.seq = at[1];
    this.entries = traffic;
  }

  /** @param {{traffic?: Entry[]}} batch */
  hear({ traffic = [] }) {
    const news = traffic.filter(({ s }) => s > this.seq);
    this.seq = news.at(-1)?.s ?? this.seq;
    this.entries = [...this.entries, ...news].slice(-KEPT);
  }

  /**
   * Removes the failures of the outages that the server reports as ended. A view of an earlier time keeps them.
   * @param {EndedOutage[]} outages
   */
  forget(outages = []) {
    for (const outage of outages) {
      const hasEnded = this.entries.some(({ end }) => end >= outage[3]);
      if (hasEnded) this.entries = this.entries.map((entry) => withoutFailures(entry, outage));
    }
  }
}

/** @type {(entry: Entry, outage: EndedOutage) => Entry} The requests still count for the rate, but not for the latency. */
function withoutFailures(entry, [source, via, target, time]) {
  const { end, edges = [], edge_details: details = [], paths = [] } = entry;
  const index = edges.findIndex((row) => row[0] === source && row[1] === via && row[2] === target && row[4] > 0);
  if (index < 0 || end >= time) return entry;
  const requests = edges[index][3];
  const current = edges.with(index, [source, via, target, requests, 0, 0, 0, '']);
  const stillFails = current.some((row) => row[2] === target && row[4] > 0);
  return {
    ...entry,
    edges: current,
    edge_details: current.map((_, each) => (each === index ? [requests, ''] : details[each])),
    paths: paths.filter(
      ([, service, , outcome]) => stillFails || outcome === 'success' || `Service/${service}` !== target,
    ),
  };
}
