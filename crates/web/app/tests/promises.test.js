// Nothing is lost silently, or sent against the user's will.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Network, ROOT } from "./support/network.js";
import { Phone } from "./support/phone.js";

test("a video loses its location", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const [ann, clip] = [await Phone.join(network, "Ann", hana), join(ROOT, "crates/media/tests/fixtures/gps.mov")];
  await ann.sendFile("File", clip, "the square");
  const { message } = await hana.item("Ann", "the clip", ({ file }) => file?.readable);
  const { path } = await hana.call("save_file", { message_id: message.message_id, to: network.folder });
  assert.deepEqual([clip, path].map((file) => readFileSync(file).includes("+48.8")), [true, false]);
});

test("a backup and its restore name a lost file, and the restore sends only what is chosen", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const [ann, path] = [await Phone.join(network, "Ann", hana), join(network.folder, "map.bin")];
  writeFileSync(path, randomBytes(100_000));
  await hana.cli("send", "Ann", "--file", path);
  await hana.stop();
  await ann.driver.run(() => new Promise((done) => {
    indexedDB.open("tortalk").addEventListener("success", ({ target: { result } }) => {
      result.transaction("pieces", "readwrite").objectStore("pieces").clear().addEventListener("success", () => done(result.close()));
    });
  }));
  for (const text of ["withdrawn later", "still wanted"]) {
    await ann.send(text);
    await ann.expect(text, async () => (await ann.texts()).includes(text));
  }
  await ann.tap("Back", "Settings", "Backup");
  await ann.type("Backup passphrase", "a");
  await ann.sees("easy to guess");
  await ann.type("Confirm passphrase", "a");
  await ann.tap("Save backup");
  await ann.sees("map.bin");
  const backup = await ann.download(/\.tortalk$/, (bytes) => bytes.length > 10_000);
  await ann.driver.kill();

  await hana.start();
  const again = await Phone.open(network, "Again");
  await again.driver.goto(await hana.letPhonesJoin());
  await again.chooseBackup(backup);
  await again.type("Backup passphrase", "a");
  await again.tap("Restore", "still wanted", "Restore");
  await again.sees("map.bin");
  await hana.item("Ann", "the chosen text", ({ message }) => message.text === "still wanted");
  assert.ok(!(await hana.texts("Ann")).includes("withdrawn later"));
});
