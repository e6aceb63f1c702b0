// @ts-check
// The app's Help, and the manual that `cargo xtask manual` builds for reading from the disk.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { openChromium } from "./support/browsers.js";
import { Network, ROOT, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

const MANUAL = join(ROOT, "target/manual");

/** Taps Help, and expects the guide with its style sheet in a new tab. @type {(phone: any) => Promise<void>} */
async function readHelp(phone) {
  const [guide] = await Promise.all([phone.driver.context.waitForEvent("page"), phone.tap("Help")]);
  await guide.getByRole("navigation").getByRole("link", { name: "Troubleshooting" }).click();
  await guide.waitForURL(/#troubleshooting$/);
  assert.notEqual(await guide.evaluate("getComputedStyle(document.body).maxWidth"), "none");
  assert.ok(await guide.evaluate("document.documentElement.scrollWidth <= innerWidth"), "it fits a phone");
  await guide.close();
}

test("Help is downloaded when it is opened, and then works without the relay", async (t) => {
  const network = new Network(t);
  const relay = await network.relay({ isProxied: true });
  const ann = await Phone.start(network, "Ann", relay.url);
  await until("the service worker", () => ann.driver.run(() => !!navigator.serviceWorker.controller));
  assert.equal(await ann.driver.run(async () => !!(await caches.match("help.html", { ignoreSearch: true, ignoreVary: true }))), false);
  await ann.tap("Settings");
  await readHelp(ann);
  await relay.stop();
  await readHelp(ann);
});

test("Help opens from a gateway", async (t) => {
  const network = new Network(t);
  const ann = await Phone.join(network, "Ann", await network.node("Hana"));
  await ann.tap("Back", "Settings");
  await readHelp(ann);
});

test("the manual searches and draws every diagram from the disk alone", async (t) => {
  const network = new Network(t);
  const { page, errors } = await openChromium(network, join(network.folder, "reader"));
  const book = `${pathToFileURL(MANUAL)}/`;
  page.on("request", (request) => request.url().startsWith(book) || request.url().startsWith("data:") || errors.push(request.url()));
  await page.goto(`${book}index.html`);
  await page.keyboard.press("s");
  await page.getByRole("searchbox").pressSequentially("bridges");
  await page.locator('#mdbook-searchresults a[href*="docs/guide/safety.html"]').first().click();
  await page.waitForURL(/safety\.html/);

  const pages = readdirSync(MANUAL, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".html"));
  const illustrated = pages.filter((path) => /language-mermaid|<img /.test(readFileSync(join(MANUAL, path), "utf8")));
  assert.ok(illustrated.includes("spec/link.html"));
  for (const path of illustrated) {
    await page.goto(book + path);
    await until(`the diagrams of ${path}`, () => page.evaluate(() => !document.querySelector("code.language-mermaid")));
    assert.ok(await page.evaluate(() => [...document.images].every((image) => image.naturalWidth > 0)), path);
  }
  assert.deepEqual(errors, []);
});
