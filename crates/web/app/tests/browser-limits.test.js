// Browsers that are full, forget, resist fingerprinting, or lack something.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { FULL_ONLY, openFirefox } from "./support/browsers.js";
import { Network } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";

const debug = async ({ driver: { context, page } }, method, values) => (await context.newCDPSession(page)).send(method, values);

test("over its quota, the page opens, backs up and frees space", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  const [path, url] = [join(network.folder, "large.bin"), await hana.letPhonesJoin()];
  writeFileSync(path, randomBytes(12_000_000));
  await hana.call("send_file", { to: "Ann", path, caption: "the large one" });
  await hana.item("Ann", "the file", ({ file }) => file?.state === "complete");
  await ann.driver.kill();
  await ann.launch();
  await debug(ann, "Storage.overrideQuotaForOrigin", { origin: new URL(url).origin, quotaSize: 9_000_000 });
  await ann.driver.goto(url);
  await ann.sees("The browser cannot store anything");
  await ann.tap("Hana");
  await ann.sees("the large one");
  const sent = await hana.call("send", { to: "Ann", text: "meanwhile" });

  await ann.tap("Back up…");
  for (const field of ["new", "again"]) await ann.driver.page.fill(`input[name=${field}]`, "several unrelated words here");
  await ann.driver.page.tap("button[type=submit]");
  await ann.download(/\.tortalk$/, (bytes) => bytes.length > 12_000_000);
  await ann.tap("Back", "Storage");
  await ann.sees("Files take 1");
  await ann.isAccessible();
  await ann.tap("Hana");
  await ann.sees("large.bin");
  await ann.isAccessible();
  await ann.tap("Remove: large.bin", "Remove");
  await hana.reaches(sent, "delivered", "read");
  await ann.tap("Back");
  await ann.sees("Files take 0 B");
});

test("storage that may be evicted warns at once and weekly, and an eviction offers the restore", async (t) => {
  const network = new Network(t);
  const { url } = await network.relay();
  const ann = await Phone.start(network, "Ann", url);
  await ann.sees("This browser may erase them");
  await ann.isAccessible();
  await ann.tap("Close");
  await ann.doesNotSee("This browser may erase");
  await ann.driver.run(() => (localStorage["tortalk.backup_reminder"] -= 8 * 86_400_000));
  await ann.driver.reload();
  await ann.sees("This browser may erase them");
  for (const [storageTypes, text] of [["indexeddb", "The browser has erased your torTalk profile"], ["all", "may have erased your profile"]]) {
    await ann.driver.goto("about:blank");
    await debug(ann, "Storage.clearDataForOrigin", { origin: url, storageTypes });
    await ann.driver.goto(url);
    await ann.sees("Restore from a backup");
    await ann.tap("Limits of a web page");
    await ann.sees(text);
  }
});

test("Firefox with resistFingerprinting sends a photo's own pixels, without metadata", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana, { browser: openFirefox, preferences: { "privacy.resistFingerprinting": true } });
  const [path, photo] = [join(network.folder, "tagged.jpg"), readFileSync(PHOTO)];
  writeFileSync(path, Buffer.concat([photo.subarray(0, 2), Buffer.from("\xff\xfe\0\x08secret", "latin1"), photo.subarray(2)]));
  await ann.sendFile("Picture or video", path, "no stripes");
  await ann.seesPicture("no stripes", "600x800");
  const { message: { message_id }, file } = await hana.item("Ann", "the photo", (item) => item.file?.readable);
  const bytes = readFileSync((await hana.call("save_file", { message_id, to: network.folder })).path);
  assert.deepEqual([file.kind, file.width, file.height, !!file.has_preview, bytes.includes("secret")], ["picture", 600, 800, false, false]);
  assert.ok(bytes.includes(photo.subarray(-5000)));
  assert.equal(bytes.readUInt16BE(bytes.indexOf("Exif") - 2), 34, "Exif has only the orientation");
  await ann.tap("Attach files");
  await ann.choose("Picture or video", PHOTO);
  await ann.expect("the editor's button", () => ann.driver.tap(() => document.querySelector(".preview")).then(() => true));
  await ann.sees("fingerprinting protection");
});

test("photos outlast Back, Send stays above a keyboard in landscape, and a file name is no link", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  const { page } = ann.driver;
  await ann.send("see readme.md or www.example.org");
  await ann.hasState("see readme.md or www.example.org", /device/);
  assert.deepEqual(await page.locator(".text a").allTextContents(), ["www.example.org"]);
  await ann.tap("Attach files");
  await ann.choose("Picture or video", PHOTO);
  await ann.type("Add a caption", "1\n2\n3\n4\n5");
  await page.goBack();
  await ann.tap("Hana");
  await page.setViewportSize({ width: 800, height: 140 });
  await ann.expect("Send on the screen", () => ann.driver.run(() => {
    const button = document.querySelector(".entry [type=submit]");
    const { x, top, bottom } = button.getBoundingClientRect();
    return innerHeight === 140 && [top + 2, bottom - 2].every((y) => button.contains(document.elementFromPoint(x + 22, y)));
  }));
  await ann.tap("Send");
  await hana.item("Ann", "the photo", ({ message, file }) => file && message.text === "1\n2\n3\n4\n5");
});

test("an iPhone is told to install first, saves through the share sheet, and learns of Lockdown Mode", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const { url } = await network.relay();
  const ann = await Phone.open(network, "Ann", { userAgent: "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X)" });
  await ann.driver.context.addInitScript(() => {
    delete globalThis.PushManager;
    Object.assign(navigator, { canShare: () => true, share: async ({ files }) => (globalThis.shared = files[0].name) });
  });
  await ann.driver.goto(url);
  await ann.sees("Install torTalk first");
  await ann.isAccessible();
  await ann.tap("Continue in the browser");
  await ann.type("Your name", "Ann");
  await ann.tap("Start");
  await ann.tap("Settings", "Notifications");
  await ann.sees("Only the installed app can notify you");
  await ann.tap("Back", "Note to self");
  await ann.sendFile("File", PHOTO, "kept");
  await ann.actOn("kept", "Save to Downloads");
  await ann.expect("the share sheet", () => ann.driver.run(() => globalThis.shared?.endsWith(".jpg")));
  await ann.driver.context.addInitScript(() => delete globalThis.WebAssembly);
  await ann.driver.reload();
  await ann.sees("Lockdown Mode");
  await ann.isAccessible();
});
