// Records the storage of a release's page, whose builds TORTALK_WEB and TORTALK_PROGRAMS name:
// unshare --net --map-root-user node tests/released/make.js COMMIT

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { Network } from "../support/network.js";
import { PHOTO, Phone } from "../support/phone.js";
import { exportStorage } from "../support/storage.js";

test("record a profile", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  await ann.send("grüße, سلام, 你好");
  await ann.hasState("grüße, سلام, 你好", /device/);
  const { message_id } = await hana.call("send", { to: "Ann", text: "at eight" });
  await ann.actOn("at eight", "👍");
  await hana.call("edit", { message_id, text: "at nine" });
  await ann.actOn("at nine", "Reply");
  await ann.send("a reply");
  await ann.sendFile("Picture or video", PHOTO, "a photo");
  const path = join(network.folder, "notes.bin");
  writeFileSync(path, Buffer.alloc(100_000, "torTalk"));
  await hana.cli("send", "Ann", "a file", "--file", path);
  await hana.call("group_create", { name: "Hikers", people: ["Ann"] });
  await ann.tap("Back", "Hikers", "Join group");
  await ann.send("hello, hikers");
  await hana.item("group:Hikers", "the greeting", ({ message }) => message.text === "hello, hikers");
  await hana.call("send", { to: "group:Hikers", text: "welcome" });
  await ann.sees("welcome");
  await ann.tap("Back", "Hana");
  await ann.type("Message Hana", "half a thought");
  // Hiding the page saves the draft.
  await ann.driver.run(() => document.dispatchEvent(new Event("visibilitychange")));
  await ann.tap("Back", "Settings", "Passphrase");
  await ann.type("New passphrase", "correct horse");
  await ann.type("Confirm passphrase", "correct horse");
  await ann.tap("Set passphrase", "Lock now");
  await ann.sees("Unlock");
  const storage = await exportStorage(ann, await hana.letPhonesJoin());
  writeFileSync(join(import.meta.dirname, `${process.argv[2]}.json.gz`), gzipSync(storage));
});
