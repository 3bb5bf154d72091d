// Words are measured as they are drawn: by the fonts' own widths, in the styles of the stylesheet.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { SIZES, fit, width } from '../../../../static/js/draw/letters.js';

const css = readFileSync(new URL('../../../../static/css/diagram.css', import.meta.url), 'utf8');

test('styles are as large as the stylesheet has them', () => {
  const sizes = [...css.matchAll(/svg \.(\w+) \{ font-size: ([\d.]+)px/g)].map(([, name, size]) => [name, Number(size)]);
  assert.deepEqual(Object.fromEntries(sizes), SIZES);
});

test('a wide letter takes more than a narrow one', () => assert.ok(width('mmm') > 3 * width('iii')));

test('what fits is left as it is', () => assert.equal(fit('redis-follower', 92, 'small strong'), 'redis-follower'));

test('what does not fit is cut, and then it does', () => {
  for (let room = 20; room < 120; room += 7) {
    const cut = fit('generic-garbage-collector', room, 'small');
    assert.ok(cut.endsWith('…') && width(cut, 'small') <= room, `${room}: ${cut}`);
  }
});

test('shorter words are taken before any are cut', () => {
  assert.equal(fit(['CrashLoopBackOff', 'CrashLoop'], 64, 'small'), 'CrashLoop');
  assert.equal(fit(['CrashLoopBackOff', 'CrashLoop'], 160, 'small'), 'CrashLoopBackOff');
});
