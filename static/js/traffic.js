// @ts-check
// Keeps the journal's latest counts of requests (kind `traffic`), from which the diagram computes its flows.

/** @typedef {import('./model/service-traffic.js').Entry & {s: number}} Entry */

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
}
