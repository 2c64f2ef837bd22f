// What a site's page shows after kills, without a broker and after the finish. Arguments: its address and its secret.
import assert from 'node:assert/strict';
import { Browser } from './browser.mjs';

const browser = await Browser.launch(process.argv[2]);
const query = `/?token=${process.argv[3]}`;

function shows(page, selector, pattern, timeout = 180_000) {
  return page.locator(selector, { hasText: pattern }).waitFor({ timeout });
}

async function open(name) {
  const page = await browser.open({ query, latency: 0 });
  await page.locator('#by').fill(name);
  return page;
}

async function begin(page, decision) {
  await page.locator('#runs details.run').evaluate((card) => { card.open = true; });
  await page.locator('#runs button', { hasText: decision }).click();
}

async function restart(page) {
  await shows(page, '#badge', 'no response from the worker');
  assert.match(await page.title(), /no response/);
  assert.equal(await page.locator('#runs button:enabled').count(), 0);
  await browser.turn('ready for a restart');
}

await browser.run(async () => {
  const page = await browser.open({ query, latency: 0 });
  await shows(page, '#badge', 'awaiting approval');
  await page.locator('#pause').click();
  await shows(page, '#answer', 'Enter your name');
  await page.locator('#by').fill('Ada');

  // An approval that was begun before a decline is refused.
  await begin(page, 'Approve');
  const other = await open('Ben');
  await begin(other, 'Decline');
  await shows(other, '#sure-text', "None of the site's data has left");
  await other.locator('#sure-yes').click();
  await shows(other, '#badge', 'declined');
  await other.close();
  await page.locator('#sure-yes').click();
  await shows(page, '#answer', 'ADG-437');
  await shows(page, '#badge', 'declined');
  await begin(page, 'Approve');
  await page.locator('#sure-yes').click();
  await shows(page, '#badge', 'taking part');

  await browser.turn('ready for batches');
  await restart(page);
  await shows(page, '#badge', 'taking part');
  await page.reload();
  await shows(page, '#wire', /Outgoing: gradients\s*2how/);
  const masks = (await browser.text(page, '#wire')).match(/Outgoing: masks\s+(\d+)/)[1];
  await browser.turn(`shows ${masks} masks and 2 gradients`);

  await shows(page, '#badge', 'no connection', 60_000);
  await shows(page, '#alerts', 'ADG-101');
  await browser.turn('ready for the broker');
  await shows(page, '#badge', 'taking part');

  await browser.turn('ready for the finish');
  await shows(page, '#progress-text', 'waiting for the trainer');
  await page.locator('#by').fill('Ada');
  await begin(page, 'Decline');
  await shows(page, '#sure-text', /too late[^]*final model[^]*erase/);
  await page.locator('#sure-no').click();
  await browser.turn('ready for the model');
  await shows(page, '#badge', 'finished');

  await browser.turn('finished');
  await restart(page);
  await shows(page, '#badge', 'finished');
  const phone = await browser.open({ query, latency: 0, viewport: { width: 390, height: 844 } });
  await shows(phone, '#model-text', /model-mercy[^]*Dice on this site[^]*asyndgan segment/);
  assert.equal(await browser.text(phone, '#big-batches'), '2');
  assert.equal(await phone.locator('#next').isVisible(), true);
  assert.equal(await phone.locator('#alerts').isVisible(), false);
  assert.equal(await phone.locator('#reconstructions img').count(), 0);
  for (const table of ['#wire', '#audit']) {
    assert.equal(await phone.locator(table).evaluate((node) => node.scrollWidth <= node.parentElement.clientWidth), true, table);
  }
  await browser.checkWidth(phone);
  await browser.checkAccessibility(phone);
  await phone.screenshot({ path: `${browser.screenshots}/site-finished.png`, fullPage: true });
});
