// The two rooms below the nodes: workloads (wanted against there) and services (addresses and who is behind them).
import { tr, trc } from '../language.js';
import { endpointCounts, workloads } from '../model/objects.js';
import { CORNER } from '../layout/rhythm.js';
import { fit, widest, width } from './letters.js';

const KINDS = {
  'deployments.apps': trc('a kind', 'Deployment'), 'statefulsets.apps': trc('a kind', 'StatefulSet'),
  'daemonsets.apps': trc('a kind', 'DaemonSet'), 'replicasets.apps': trc('a kind', 'ReplicaSet'),
  replicationcontrollers: trc('a kind', 'ReplicationController'), 'cronjobs.batch': trc('a kind', 'CronJob'), 'jobs.batch': trc('a kind', 'Job'),
};
const BLOCKS_MAX = 8;
export const ROW = 25;

const GAP = 10; // pixels between what stands in a row
const BLOCK = 13; // and from one block to the next

export const called = (key) => key.replace(/^default\//, ''); // what is elsewhere is told with its namespace

export function drawWorkloads(pen, state, plan) {
  const rows = workloads(state);
  const short = (row) => row.ready < row.want;
  const room = shelfRoom(pen, plan.workloads, tr('WORKLOADS'), 'workloads/', 'ctl', rows.length, tr('no workloads yet'));
  const shown = chosen(rows, room.fits, short).map((row) => ({
    ...row, count: row.schedule ? (row.have ? tr('{jobs} active', { jobs: row.have }) : row.schedule) : `${row.ready} / ${row.want}`,
  }));
  const column = widest(shown.filter((row) => !row.schedule).map((row) => row.count), 'small');
  shown.forEach((row, i) => {
    const y = room.top + i * ROW;
    pen.button(`row-${row.resource}-${row.key}`, `object/${row.resource}/${row.key}`, `${KINDS[row.resource]} ${row.key}${row.schedule ? '' : `, ${tr('ready of desired replicas')}`}`, 'row', (inside) => {
      inside.rect('area', room.x - 8, y - 16, room.w + 16, 24, CORNER.chip, 'area');
      const taken = GAP + Math.max(column, width(row.count, 'small'));
      const name = fit(called(row.key), room.w - taken, 'strong');
      inside.text('name', room.x, y, name, 'strong');
      if (!row.schedule) drawBlocks(inside, room.x + room.w - taken, y, row.ready, row.want, 'ctl', room.w - taken - GAP - width(name, 'strong'));
      inside.text('count', room.x + room.w, y, row.count, `small end tone-${short(row) ? 'wait' : 'mute'}`);
    });
  });
}

/** The rows there is room for, in their order; when there is not for all, those that lack something come first. Pure. */
export function chosen(rows, fits, lacks) {
  if (rows.length <= fits) return rows;
  return [...rows.filter(lacks), ...rows.filter((row) => !lacks(row))].slice(0, fits);
}

export function drawServices(pen, state, plan) {
  const behind = state.isDrill ? new Map() : endpointCounts(state);
  const none = state.isDrill ? '' : trc('of endpoints', 'none');
  const rows = [...(state.tables.services ?? [])];
  const room = shelfRoom(pen, plan.services, tr('SERVICES'), 'services/', 'net', rows.length, tr('no Services yet'));
  const shown = chosen(rows, room.fits, ([key]) => !behind.get(key)?.ready).map(([key, { ip, ports }]) => {
    const { ready, total } = behind.get(key) ?? { ready: 0, total: 0 };
    return { key, ready, total, count: total ? `${ready} / ${total}` : none, address: `${ip}${ports.length ? `:${ports.join(',')}` : ''}` };
  });
  const taken = GAP + widest(shown.map((row) => row.count), 'small');
  const names = widest(shown.map((row) => called(row.key)), 'strong') + 2 * GAP;
  const blocks = Math.max(0, ...shown.map((row) => (row.total > BLOCKS_MAX ? BAR : row.total * BLOCK)));
  const isWide = names + widest(shown.map((row) => row.address), 'mono small') + 2 * GAP + blocks + taken <= room.w;
  shown.forEach(({ key, ready, total, count, address }, i) => {
    const y = room.top + i * ROW;
    pen.button(`row-${key}`, `service/${key}`, tr('Service {service}, {address}, ready endpoints', { service: key, address }), 'row', (inside) => {
      inside.rect('area', room.x - 8, y - 16, room.w + 16, 24, CORNER.chip, 'area');
      const name = fit(called(key), room.w - taken, 'strong');
      inside.text('name', room.x, y, name, 'strong');
      if (isWide) inside.text('ip', room.x + names, y, address, 'mono small mute');
      drawBlocks(inside, room.x + room.w - taken, y, ready, total, 'net', room.w - taken - GAP - width(name, 'strong'));
      inside.text('count', room.x + room.w, y, count, `small end ${ready ? 'tone-mute' : 'tone-wait'}`);
    });
  });
}

/** A room with a label and rows, `abreast` of them in a line: where the first one stands, and how many there is room for. */
export function shelfRoom(pen, box, label, subject, tone, count, empty, abreast = 1) {
  const fits = Math.max(1, Math.floor((box.h - 44) / ROW)) * abreast;
  pen.rect('room', box.x, box.y, box.w, box.h, CORNER.room, 'room');
  pen.button('open', subject, tr('all {total}', { total: count }), 'head', (inside) => {
    inside.rect('area', box.x + 10, box.y + 8, box.w - 20, 26, CORNER.chip, 'area');
    inside.text('label', box.x + 18, box.y + 26, label, `label ${tone}`);
    if (count <= fits) return;
    const shown = fit([tr('{some} of {total}', { some: fits, total: count }), `${fits}/${count}`], box.w - 36 - width(label, 'label'), 'small');
    inside.text('more', box.x + box.w - 18, box.y + 26, shown, 'small mute end');
  });
  if (!count) pen.text('empty', box.x + 18, box.y + 54, fit(empty, box.w - 36, 'small'), 'small mute');
  return { x: box.x + 18, w: box.w - 36, top: box.y + 54, fits };
}

const BAR = 76; // pixels of the longest bar

/** Left of `right`, within `space`: wanted as outlines, there as filled blocks; a bar when there are too many to count at a glance. */
function drawBlocks(pen, right, y, have, want, tone, space) {
  if (want > BLOCKS_MAX || have > want || want * BLOCK > space) {
    if (space < 16) return;
    const wide = Math.min(space, BAR);
    pen.rect('track', right - wide, y - 9, wide, 8, 4, 'track');
    pen.rect('fill', right - wide, y - 9, wide * Math.min(1, have / Math.max(1, want)), 8, 4, `fill ${tone}`);
    return;
  }
  for (let i = 0; i < want; i += 1) pen.rect(`block-${i}`, right - (want - i) * BLOCK + 2.5, y - 10, 10.5, 10.5, 3, i < have ? `fill ${tone}` : 'hollow');
}
