// The host replaces the page's files.

import assert from "node:assert/strict";
import { cpSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { FULL_ONLY } from "./support/browsers.js";
import { Network, WEB } from "./support/network.js";
import { Phone } from "./support/phone.js";

/** Fills `folder` with a build. A `mark` makes it another one, with its own script and cache. */
function install(folder, source, mark) {
  rmSync(folder, { recursive: true, force: true });
  cpSync(source, folder, { recursive: true, filter: (path) => !/\.(gz|br)$/.test(path) });
  for (const name of mark ? readdirSync(folder).filter((one) => /\.(js|html)$/.test(one)) : []) {
    const rename = (text) => text.replace(/main-(\w+\.js)/g, `main-${mark}$1`).replace(/tortalk (?=[0-9a-f]{12}|\$\{)/, `tortalk ${mark}`);
    writeFileSync(join(folder, rename(name)), rename(readFileSync(join(folder, name), "utf8")));
  }
  return folder;
}

const script = (phone) => phone.driver.run(() => document.querySelector("script").getAttribute("src"));
const isInstalled = (phone) => phone.expect("the service worker", () => phone.driver.run(async () => (await navigator.serviceWorker.getRegistration())?.active?.state === "activated"));

async function updatesWithDraft(ann, url) {
  await ann.sees("A new version");
  await ann.isAccessible();
  await ann.driver.fill("half a thought", () => document.querySelector(".entry textarea"));
  await ann.tap("Update");
  await ann.expect("the new build", async () => (await script(ann)).startsWith("main-new"));
  await ann.driver.goto("about:blank");
  await ann.driver.goto(url);
  await ann.sees("Draft: half a thought");
  assert.match(await script(ann), /^main-new/);
  assert.doesNotMatch(await ann.screen(), /A new version/);
}

test("a gateway's cached page offers the update, and keeps its draft", async (t) => {
  const network = new Network(t);
  const web = install(join(network.folder, "web"), WEB);
  const hana = await network.node("Hana", { env: { TORTALK_WEB: web } });
  const ann = await Phone.join(network, "Ann", hana);
  await hana.stop();
  install(web, WEB, "new");
  await updatesWithDraft(ann, await (await hana.start()).letPhonesJoin());
});

test("an installed app offers the update, and keeps its draft", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const web = install(join(network.folder, "web"), WEB);
  const relay = await network.relay({ web });
  const rita = await network.nodeAt(relay, "Rita");
  const ann = await (await Phone.open(network, "Ann")).follow(rita);
  await isInstalled(ann);
  await relay.stop();
  install(web, WEB, "new");
  await relay.start();
  await updatesWithDraft(ann, relay.url);
});

test("reloading the installed app of 41e3284e leads to this build, with its draft", { skip: process.env.TORTALK_CHECKS !== "full" && "needs `.ci/full browsers`" }, async (t) => {
  const network = new Network(t);
  const web = install(join(network.folder, "web"), join(process.env.TORTALK_RELEASED, "41e3284e-page/web"));
  const relay = await network.relay({ web });
  const rita = await network.nodeAt(relay, "Rita");
  const ann = await Phone.start(network, "Ann", relay.url);
  await ann.driver.page.locator("header").getByLabel("Add contact").tap();
  await ann.type("Their invite", (await rita.cli("address")).address);
  await ann.tap("Say hello");
  await ann.expect("the chat", () => ann.driver.fill("half a thought", () => document.querySelector(".entry textarea")).then(() => true));
  await rita.accept("Ann");
  await ann.tap("Back");
  await isInstalled(ann);
  await relay.stop();
  await ann.sees("None of your relays");
  install(web, WEB, "new");
  await relay.start();
  await ann.driver.reload();
  await ann.expect("the new service worker", () => ann.driver.run(async () => (await (await fetch("./")).text()).includes("main-new")));
  await ann.driver.reload();
  assert.match(await script(ann), /^main-new/);
  await ann.sees("Draft: half a thought");
  await rita.reaches(await rita.call("send", { to: "Ann", text: "still you" }), "delivered", "read");
});
