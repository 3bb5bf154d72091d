// @ts-check
// Builds the snapshot of any time from the first one and the batches since. Pure.

const [LOG_MAX, DETAILS_MAX, TRAFFIC_MAX] = [300, 200, 30]; // the newest events that a snapshot keeps

/** @typedef {Record<string, any[]>} Columns */

/** @type {(columns: Columns) => Map<string, any>} */
const rowsOf = ({ key: keys, ...columns }) =>
  new Map(
    keys.map((key, i) => [key, Object.fromEntries(Object.entries(columns).map(([name, values]) => [name, values[i]]))]),
  );

/** @type {(rows: Map<string, any>) => Columns} */
function columnsOf(rows) {
  const values = [...rows.values()];
  const names = [...new Set(values.flatMap(Object.keys))];
  return {
    key: [...rows.keys()],
    ...Object.fromEntries(names.map((name) => [name, values.map((row) => row[name] ?? null)])),
  };
}

/** @type {(first: any, batches: any[], now: number) => any} */
export function snapshotAt(first, batches, now) {
  const since = batches.filter((batch) => batch.now <= now);
  const parts = [first, ...since];
  /** @type {Record<string, Map<string, any>>} */
  const changed = {};
  for (const [resource, key, row] of since.flatMap((batch) => batch.objects)) {
    changed[resource] ??= rowsOf(first.objects[resource] ?? { key: [] });
    if (row) changed[resource].set(key, row);
    else changed[resource].delete(key);
  }
  const journal = parts.flatMap((part) => part.journal);
  const { at } = parts.at(-1);
  return {
    ...first,
    now,
    at,
    status_at: at,
    status: Object.assign({}, ...parts.map((part) => part.status)),
    objects: {
      ...first.objects,
      ...Object.fromEntries(Object.entries(changed).map(([name, rows]) => [name, columnsOf(rows)])),
    },
    journal: [
      ...journal.filter(({ say }) => say).slice(-LOG_MAX),
      ...journal.filter(({ say }) => !say).slice(-DETAILS_MAX),
    ],
    traffic: parts.flatMap((part) => part.traffic ?? []).slice(-TRAFFIC_MAX),
  };
}
