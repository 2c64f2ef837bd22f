// The live page in Chromium. Arguments: the test scenario and the page's URL.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Browser } from './browser.mjs';

/** Waits until all images, the charts and the run's state have loaded, so that screenshots show the complete page. */
async function shown(page) {
  await charted(page);
  await browser.widths(page, 'main img');
  await page.evaluate(() => scrollTo(0, 0));
  await browser.until(page, () => /last event/.test(document.querySelector('#age').textContent));
}

/** Waits for both charts, whose data the page requests after the run's state. */
function charted(page) {
  return browser.until(page, () => document.querySelector('#chart canvas') && document.querySelector('#unet-chart canvas'));
}

const [, , kind, url] = process.argv;
const browser = await Browser.launch(url);

async function showsARun() {
  const page = await browser.open();
  await browser.until(page, () => document.querySelector('#big-step').textContent.startsWith('400'));
  assert.equal(await browser.text(page, '#big-step'), '400 / 1,000');
  assert.ok(await page.locator('#sites').evaluate((table) => table.offsetWidth <= table.parentElement.clientWidth), 'all columns fit');
  assert.match(await browser.text(page, '#badge'), /^(training|no step)$/);
  assert.equal(await page.locator('#sites tbody tr').count(), 4);
  assert.match(await browser.text(page, '#sites'), /charite\s+active/);

  assert.equal(await page.locator('#strip .probe').count(), 4);
  await charted(page);
  assert.equal(await page.locator('#chart canvas').count(), 1);
  assert.equal(await browser.text(page, '#legend'), 'label 255');
  assert.equal(await page.locator('#legend span').evaluate((swatch) => swatch.style.background), 'rgb(230, 159, 0)');

  // HTML in an event is displayed as text.
  await browser.until(page, () => /onerror/.test(document.querySelector('#feed').textContent));
  assert.equal(await page.locator('#feed img').count(), 0);
  assert.match(await page.title(), /^nuclei: step 400/);

  // The slider moves images and marker, arrow keys and a typed step too, and the URL stores the step.
  await page.locator('#slider').fill('2');
  await browser.until(page, () => document.querySelector('#step').value === '150');
  assert.match(await page.locator('.probe img').nth(1).getAttribute('src'), /previews\/150\/0\/image/);
  await page.locator('#strip').focus();
  await page.keyboard.press('ArrowRight');
  await browser.until(page, () => document.querySelector('#step').value === '200');
  await page.locator('#step').fill('260');
  await page.locator('#step').press('Enter');
  await browser.until(page, () => document.querySelector('#slider').getAttribute('aria-valuetext') === 'step 250');
  assert.match(page.url(), /step=250/);
  await page.locator('#compare').selectOption('50');
  await browser.until(page, () => document.querySelector('.cell.swipe .after'));
  await page.locator('#zoom').selectOption('4');
  await page.reload();
  await charted(page);
  await browser.until(page, () => document.querySelector('#step')?.value === '250');
  assert.equal(await page.locator('.cell.swipe').count(), 4);
  assert.deepEqual(await browser.widths(page, '#strip img'), [64]);
  assert.equal(await page.locator('#strip .cell').first().evaluate((place) => place.clientWidth), 256);
  assert.equal(await page.locator('#strip img').first().evaluate((image) => getComputedStyle(image).imageRendering), 'pixelated');

  // Before and after by keyboard and by pointer, brightness and overlay of all images.
  const border = () => page.locator('.after').first().evaluate((after) => after.style.left);
  await page.locator('#swipe').focus();
  await page.keyboard.press('Home');
  assert.equal(await border(), '0%');
  await page.locator('.cell.swipe').first().scrollIntoViewIfNeeded();
  const swipe = await page.locator('.cell.swipe').first().boundingBox();
  await page.mouse.move(swipe.x + swipe.width * 0.75, swipe.y + 10);
  assert.equal(await border(), '75%');
  await page.locator('#brightness').fill('200');
  await page.locator('#opacity').fill('70');
  assert.equal(await page.locator('#strip img:not(.over)').nth(1).evaluate((image) => image.style.filter), 'brightness(200%)');
  assert.equal(await page.locator('#strip .over').first().evaluate((image) => image.style.opacity), '0.7');
  assert.match(page.url(), /opacity=70&brightness=200&zoom=4/);
  await page.locator('#brightness').fill('100');
  await page.locator('#opacity').fill('40');

  // CSV and PNG downloads.
  for (const [button, name, begin] of [['#csv', 'nuclei-adversarialLoss.csv', 'step,time,'], ['#sites-csv', 'nuclei-sites.csv', '"Site","State"'],
    ['#unet-csv', 'nuclei-segmentation.csv', 'step,time,'], ['#png', 'nuclei-adversarialLoss.png', '\u0089PNG']]) {
    const coming = page.waitForEvent('download');
    await page.locator(button).click();
    const download = await coming;
    assert.equal(download.suggestedFilename(), name);
    const content = readFileSync(await download.path(), 'latin1');
    assert.ok(content.startsWith(begin), `${name} begins with ${content.slice(0, 40)}`);
  }

  // New activity arrives by itself.
  await browser.turn('ready for activity');
  await browser.until(page, () => /published at step 401/.test(document.querySelector('#feed').textContent));

  // A disconnect is shown. After reconnecting, even to a new process, nothing is lost or duplicated.
  await browser.turn('ready to be cut off');
  await browser.until(page, () => document.querySelector('#badge').textContent === 'disconnected');
  await browser.turn('ready to be connected');
  await browser.until(page, () => document.querySelector('#big-step').textContent.startsWith('450'));
  await browser.until(page, () => /status left/.test(document.querySelector('#feed').textContent));
  await browser.until(page, () => /st-mary\s*left/.test(document.querySelector('#sites').textContent));
  assert.equal(await browser.text(page, '#big-sites'), '3 of 4');
  assert.equal(await page.locator('#feed li', { hasText: 'refused at step 400' }).count(), 1);

  await browser.checkAccessibility(page);
  await page.locator('#zoom').selectOption('fit');
  await shown(page);
  await page.screenshot({ path: `${browser.screenshots}/live-light.png`, fullPage: true, clip: { x: 0, y: 0, width: 1280, height: 1330 } });
  const dark = await browser.open({ colorScheme: 'dark' });
  await browser.until(dark, () => document.querySelectorAll('#strip .probe').length === 4);
  await shown(dark);
  await browser.checkAccessibility(dark);
  await dark.screenshot({ path: `${browser.screenshots}/live-dark.png`, fullPage: true, clip: { x: 0, y: 0, width: 1280, height: 1750 } });
  const phone = await browser.open({ viewport: { width: 390, height: 844 }, deviceScaleFactor: 2 });
  await browser.until(phone, () => document.querySelectorAll('#strip .probe').length === 4);
  await shown(phone);
  await browser.checkWidth(phone);
  await phone.screenshot({ path: `${browser.screenshots}/live-phone.png` });
}

/** Logs the page load time and the latency of the first slider move, in milliseconds. */
async function visit() {
  const page = await browser.open({ latency: 0 });
  await browser.until(page, () => document.querySelectorAll('#sites tbody tr').length === 300
    && document.querySelector('#chart canvas') && document.querySelectorAll('#strip .probe').length === 8);
  // The page responds to input: no long task blocks it.
  const before = await page.evaluate(() => performance.now());
  await page.locator('#slider').fill('10');
  await browser.until(page, () => document.querySelector('#step').value === '4400');
  const usable = await page.evaluate(() => performance.now());
  console.log(`usable after ${Math.round(usable)} ms, a move of the slider ${Math.round(usable - before)} ms`);
  return page;
}

async function showsALargeRun() {
  // Warm up the server, whose first responses are slow.
  for (let reader = 1; reader < 3; reader++) await (await visit()).close();
  const page = await visit();
  assert.equal(await page.locator('#series-site').inputValue(), '');
  await page.locator('#series-site').selectOption('site-7');
  await browser.until(page, () => /adversarialLoss\.site-7/.test(document.querySelector('#chart').getAttribute('aria-label')));
  const memory = await page.evaluate(() => performance.memory.usedJSHeapSize);
  assert.ok(memory < 200 * 1024 * 1024, `the page uses ${memory} bytes`);
}

await browser.run({ run: showsARun, large: showsALargeRun }[kind]);
