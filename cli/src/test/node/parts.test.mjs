// The page's parts that need no browser.
import assert from 'node:assert/strict';
import test from 'node:test';

const { smooth, number, duration } = await import(`file://${process.env.SCRIPTS}/format.js`);

test('smoothing has no bias at its beginning and leaves gaps', () => {
  assert.deepEqual(smooth([1, 1, null, 1], 0.9).map((v) => (v === null ? null : Number(v.toFixed(9)))), [1, 1, null, 1]);
  const two = smooth([0, 1], 0.5);
  assert.equal(two[0], 0);
  assert.ok(Math.abs(two[1] - 2 / 3) < 1e-12);
});

test('no smoothing gives the values themselves', () => {
  const values = [3, null, 5];
  assert.equal(smooth(values, 0), values);
});

test('what is not known is a dash, never 0', () => {
  assert.equal(number(null), '–');
  assert.equal(number(undefined), '–');
  assert.equal(number(0), '0');
  assert.equal(number(0.123456), '0.123');
  assert.equal(number(12345.6), '12,346');
  assert.equal(duration(null), '–');
  assert.equal(duration(250), '250 ms');
  assert.equal(duration(61_000), '1 min 1 s');
});
