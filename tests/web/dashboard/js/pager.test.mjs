import assert from 'node:assert/strict';
import test from 'node:test';
import { Pager } from '../../../../static/js/terminal/pager.js';
import { withoutEscapes } from '../../../../static/js/terminal/width.js';

const TEXT = Array.from({ length: 30 }, (_, index) => `Line ${index + 1}\n`).join('');

function paged(keys, options = '', text = TEXT) {
  const pager = new Pager('', options, { cols: 20, rows: 5 });
  pager.append(text, true);
  for (const key of keys) pager.press(key);
  return pager;
}

const FIRST_LINES = {
  ' j': 6,
  '  bk': 4,
  'G ': 27,
  Gg: 1,
  '12g': 12,
  '/3\rn': 13,
  '/3\rnnN': 13,
  'G?e 1\r': 19,
  '/9x\x7f\r': 9,
  '/line 7\r': 1,
  '-i/line 7\r': 7,
};
for (const [keys, number] of Object.entries(FIRST_LINES)) {
  test(`${JSON.stringify(keys)} shows line ${number} first`, () =>
    assert.equal(withoutEscapes(paged(keys).visibleRows()[0]), `Line ${number}`));
}

test('a failed search says why', () => {
  assert.match(paged('/x\r').frame(), /Pattern not found/);
  assert.match(paged('/(\r').frame(), /Invalid pattern/);
});

test('long lines wrap, unless -S cuts them', () => {
  const text = `a\t${'漢'.repeat(7)}`;
  assert.deepEqual(paged('', '', text).visibleRows(), [`a       ${'漢'.repeat(6)}`, '漢']);
  assert.deepEqual(paged('', 'SN', text).visibleRows(), ['      1 a       漢漢']);
});

test('q quits, but not in a pattern, and -F quits if the text fits', () => {
  assert.deepEqual(
    [paged('q'), paged('/q'), paged('', 'F'), paged('', 'F', 'a\n')].map(({ isDone }) => isDone),
    [true, false, false, true],
  );
});

test('G follows text that arrives later', () => {
  const pager = paged('G', '', '');
  pager.append(`${TEXT}la`, false);
  pager.append('st\n', false);
  assert.equal(pager.visibleRows().at(-1), 'last');
});

test('a search goes on in text that arrives later', () => {
  const pager = paged('/17\r', '', 'first\n');
  pager.append(TEXT, true);
  assert.deepEqual([withoutEscapes(pager.visibleRows()[0]), pager.message], ['Line 17', '']);
});
