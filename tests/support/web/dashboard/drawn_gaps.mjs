// Finds out what the Cluster view draws of the open gaps. Run as a script, it serves drawn_gaps.py.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { REGIONS } from '../../../../static/js/draw/stage.js';
import { gapId, openGaps } from '../../../../static/js/gaps/words.js';
import { WHOLE, layout } from '../../../../static/js/layout.js';
import { fromSnapshot } from '../../../../static/js/model/state.js';

/** A pen that adds {ids, text, region} to `found` for each element that names gaps. */
function recordingPen(found, region, inherited) {
  const note = (attributes, text = '') => {
    const ids = attributes?.['data-gaps'] ?? inherited;
    if (ids) found.push({ ids: ids.split(' '), text, region });
  };
  const inside = (key, attributes) => recordingPen(found, region, attributes?.['data-gaps'] ?? inherited);
  return {
    el() {},
    circle() {},
    path() {},
    rect: (...args) => args[7]?.['data-gaps'] && note(args[7], args[7]['data-tone']),
    text: (key, x, y, words, style, attributes) => words && note(attributes, words),
    inside,
    group: (key, attributes, paint) => paint(inside(key, attributes)),
    button: (key, subject, says, style, paint) => paint(inside(key)),
  };
}

/** Returns each open gap with `drawn`, which is `written`, `counted` or `missing`, and with the `words` and the `region` that draw it. */
export function drawnGaps(state, plan) {
  const found = [];
  for (const [region, draw] of REGIONS) draw(recordingPen(found, region), state, plan, { time: state.now, hops: 0 });
  return openGaps(state).map((gap) => {
    const own = found.filter(({ ids }) => ids.includes(gapId(gap)));
    const written = own.find(({ text }) => text.includes(gap.text));
    const { text: words = '', region = '' } = written ?? own.at(-1) ?? {};
    const counted = own.length ? 'counted' : 'missing';
    return { ...gap, drawn: written ? 'written' : counted, words, region };
  });
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const { snapshots, width, height, level } = JSON.parse(readFileSync(0, 'utf8'));
  const states = snapshots.map((snapshot) => fromSnapshot(snapshot, 0));
  const results = states.map((state) => drawnGaps(state, layout(state, width, height, { ...WHOLE, level })));
  process.stdout.write(JSON.stringify(results));
}
