// Phones on a laptop's network, in every browser.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { BROWSERS, IS_GATE } from "./support/browsers.js";
import { Network, until } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";

for (const [name, browser] of Object.entries(BROWSERS)) {
  // req: WEB-14
  test(`${name}: scan, add the host, and exchange texts, photos and files`, async (t) => {
    const network = new Network(t);
    const hana = await network.node("Hana");
    const ann = await Phone.join(network, "Ann", hana, { browser });
    assert.equal(await ann.driver.run(() => isSecureContext), false);
    assert.equal((await hana.call("conversation", { who: "Ann" })).conversation.web, true);

    await ann.send("hello from the phone");
    await ann.hasState("hello from the phone", /device/);
    assert.deepEqual(await hana.texts("Ann"), ["hello from the phone"]);
    const markup = '<img src=x onerror="document.title=1"> & <b>plain</b>';
    await hana.reaches(await hana.call("send", { to: "Ann", text: markup }), "delivered", "read");
    await ann.sees(markup);

    await hana.cli("send", "Ann", "a photo for you", "--file", PHOTO);
    await ann.seesPicture("a photo for you", "600x800");
    await ann.sendFile("Picture or video", PHOTO, "and one back");
    const { message, file } = await hana.item("Ann", "the photo", (item) => item.message.text === "and one back" && item.file.readable);
    assert.deepEqual([file.kind, file.width, file.height], ["picture", 600, 800], "it is turned upright");
    const { path } = await hana.call("save_file", { message_id: message.message_id, to: network.folder });
    assert.deepEqual([PHOTO, path].map((photo) => readFileSync(photo).includes("Exif")), [true, false]);

    const [source, content] = [join(network.folder, "notes.bin"), randomBytes(3_000_000)];
    writeFileSync(source, content);
    await ann.sendFile("File", source, "my notes");
    const notes = await hana.item("Ann", "the file", (item) => item.file?.name === "notes.bin" && item.file.readable);
    await hana.call("forward", { message_id: notes.message.message_id, to: "Ann" });
    await hana.item("Ann", "its way back", (item) => item.message.direction === "out" && item.file?.name === "notes.bin" && item.file.state === "complete");
    await ann.expect("both copies", async () => (await ann.texts()).filter((text) => text === "my notes").length === 2);
    await ann.save("my notes");
    await ann.download(/^notes\.bin$/, (bytes) => bytes.equals(content));
  });

  // req: WEB-07, WEB-12
  test(`${name}: phones talk, the host carries for a closed page, and a kill loses nothing`, async (t) => {
    const network = new Network(t);
    const hana = await network.node("Hana");
    const ann = await Phone.join(network, "Ann", hana, { browser });
    const bob = await Phone.join(network, "Bob", hana, { browser });
    await ann.tap("Back", "~Bob", "Say hello");
    await bob.tap("Back", "Contact request", "Accept");
    await ann.send("one");
    await bob.sees("one");
    await bob.send("two");
    await ann.sees("two");
    await ann.sendFile("Picture or video", PHOTO, "three");
    await bob.seesPicture("three", "600x800");

    await ann.driver.reload();
    await ann.seesPicture("three", "600x800");
    await bob.send("four");
    // The receipt is the promise: from here on the message must survive.
    await bob.hasState("four", /device|read/);
    await ann.driver.kill();

    await bob.doesNotSee("Connected");
    await bob.send("five");
    await bob.hasState("five", /With .*Hana/);
    await bob.driver.kill();
    await until("both phones to be gone", async () => (await hana.call("phones")).phones === 0);
    await ann.launch();
    await ann.driver.goto(await hana.letPhonesJoin());
    await ann.tap("Bob");
    await ann.sees("five");
    assert.deepEqual(await ann.texts(), ["one", "two", "three", "four", "five"]);
    await ann.seesPicture("three", "600x800");
  });
}

for (const commit of [undefined, "5a8ccff2", ...(IS_GATE ? [] : ["41e3284e", "b7452f4"])]) {
  const skip = commit && !process.env.TORTALK_RELEASED && "needs `.ci/step browser_tests`";
  test(`a node of ${commit ?? "this build"} on another computer talks to a phone`, { skip }, async (t) => {
    const network = new Network(t);
    const hana = await network.node("Hana");
    const olga = await network.node("Olga", { program: commit && join(process.env.TORTALK_RELEASED, commit, "tortalk") });
    const ann = await Phone.start(network, "Ann", await hana.letPhonesJoin());
    await ann.tap("~Olga", "Say hello");
    await olga.accept("Ann");
    await ann.send("across the room");
    await ann.hasState("across the room", /device/);
    assert.deepEqual(await olga.texts("Ann"), ["across the room"]);
    await olga.reaches(await olga.call("send", { to: "Ann", text: "and back" }), "delivered", "read");
    await ann.sees("and back");
  });
}
