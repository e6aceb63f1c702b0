// A released page, and its storage as `released/make.js` recorded it.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { Network } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";
import { importStorage } from "./support/storage.js";

for (const [commit, hasGroup] of [["41e3284e", false], ["5a8ccff2", true]]) {
  test(`a profile of ${commit} has its chats, files and draft, and goes on working`, async (t) => {
    const network = new Network(t);
    const olga = await network.node("Olga");
    const [ann, url] = [await Phone.open(network, "Ann"), await olga.letPhonesJoin()];
    await importStorage(ann, url, String(gunzipSync(readFileSync(join(import.meta.dirname, `released/${commit}.json.gz`)))));
    await ann.driver.goto(url);
    await ann.type("Passphrase", "correct horse");
    await ann.tap("Unlock");
    await ann.sees("Draft: half a thought");
    // This banner moves the list when it appears.
    await ann.sees("Olga shares this page");
    await ann.tap("Hana");
    await ann.seesPicture("a photo", "600x800");
    assert.deepEqual(await ann.texts(), ["grüße, سلام, 你好", "at nine", "a reply", "a photo", "a file"]);
    assert.match(await ann.screen(), /at nine.*👍.*at nine\s+a reply/su);
    await ann.hasState("a reply", /device/);
    await ann.save("a file");
    await ann.download(/^notes\.bin$/, (bytes) => bytes.equals(Buffer.alloc(100_000, "torTalk")));

    await ann.tap("Back");
    if (hasGroup) {
      await ann.tap("Hikers");
      await ann.send("still a member");
      await ann.hasState("still a member", /./);
      assert.deepEqual(await ann.texts(), ["hello, hikers", "welcome", "still a member"]);
      await ann.tap("Back");
    }
    await ann.addHost();
    await olga.accept("Ann");
    await olga.reaches(await olga.call("send", { to: "Ann", text: "still there" }), "delivered", "read");
  });
}

// req: WEB-16
test("the page of 41e3284e, which a phone may have cached, joins this gateway", { skip: process.env.TORTALK_CHECKS !== "full" && "needs `.ci/full browsers`" }, async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana", { env: { TORTALK_WEB: join(process.env.TORTALK_RELEASED, "41e3284e-page/web") } });
  const ann = await Phone.start(network, "Ann", await hana.letPhonesJoin());
  await ann.tap("Hana", "Say hello");
  await hana.accept("Ann");
  await ann.send("from the old page");
  await ann.hasState("from the old page", /device/);
  await ann.sendFile("Picture", PHOTO, "a photo");
  await hana.item("Ann", "the photo", ({ file }) => file?.readable);
});
