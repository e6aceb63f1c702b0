// The actions that the page shares with the desktop app.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { FULL_ONLY } from "./support/browsers.js";
import { Network, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

async function chat(t) {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const [path, content] = [join(network.folder, "map.bin"), randomBytes(300_000)];
  writeFileSync(path, content);
  return { network, hana, path, content, ann: await Phone.join(network, "Ann", hana) };
}

const check = (phone, text) => phone.driver.page.getByLabel(`Select: ${text}`).check();

test("notes are selected, forwarded and deleted, and any emoji is a reaction", async (t) => {
  const { network, hana, ann, path, content } = await chat(t);
  await ann.tap("Back", "Settings", "Note to self");
  for (const text of ["one", "two"]) await ann.send(text);
  await ann.sendFile("File", path, "three");
  await ann.actOn("three", "More", "Select");
  await check(ann, "one");
  await ann.sees("2 selected");
  await ann.isAccessible();
  await ann.tap("Forward", "Hana");
  await ann.isAccessible();
  await ann.tap("Forward");
  const { message_id } = (await hana.item("Ann", "the file", ({ file }) => file?.readable)).message;
  assert.ok(readFileSync((await hana.call("save_file", { message_id, to: network.folder })).path).equals(content));
  assert.deepEqual((await hana.call("timeline", { with: "Ann" })).items.flatMap(({ message }) => message.text || []), ["three", "one"]);
  await ann.actOn("one", "More", "Select");
  await check(ann, "three");
  await ann.tap("Delete", "Delete for me");
  await ann.expect("one note", async () => String(await ann.texts()) === "two");

  await ann.tap("Back", "Back", "Hana");
  await ann.actOn("one");
  await ann.isAccessible();
  await ann.tap("More emoji");
  await ann.type("Emoji", "two words");
  await ann.tap("React");
  await ann.sees("Enter one emoji");
  await ann.isAccessible();
  await ann.type("Emoji", "🦊");
  await ann.tap("React");
  await hana.item("Ann", "the reaction", ({ view }) => view.reactions[0]?.emoji === "🦊");
  await ann.actOn("one", "More", "Delivery details");
  await ann.sees("You wrote it");
  await ann.sees("Encrypted with a key of its own");
  await ann.sees("On Hana's device");
  await ann.isAccessible();
});

test("a text is sent again, downloads wait, and a chat is exported and deleted", FULL_ONLY, async (t) => {
  const { hana, ann, path, content } = await chat(t);
  await hana.stop();
  await ann.send("<b>again</b>");
  await ann.actOn("<b>again</b>", "More", "Cancel sending", "Cancel sending");
  await ann.hasState("<b>again</b>", /stopped|cancel/i);
  await ann.actOn("<b>again</b>", "Send again");
  await (await hana.start()).letPhonesJoin();
  await hana.item("Ann", "the text", ({ message }) => message.text === "<b>again</b>");

  await ann.tap("Back", "Settings", "Storage");
  await ann.driver.page.locator("input:checked").tap();
  await ann.tap("Back", "Back", "Hana");
  await hana.call("send_file", { to: "Ann", path });
  await ann.tap("Download");
  await hana.item("Ann", "the file", ({ file }) => file?.state === "complete");
  await hana.call("set_timer", { who: "Ann", seconds: 3600 });
  const { message_id } = await hana.call("send", { to: "Ann", text: "a **fleeting** word" });
  await hana.call("set_timer", { who: "Ann", seconds: 0 });
  await hana.call("reply", { message_id, text: "an answer" });
  await ann.sees("an answer");
  await ann.tap("Attach files");
  await ann.choose("File", path);
  await ann.sees("Send as file");
  await ann.tap("Contact details");
  for (const [format, ending, text] of [["Web page (HTML)", "html", "&lt;b&gt;again"], ["Data (JSON)", "json", "<b>again"]]) {
    await ann.tap("Export chat…");
    await ann.isAccessible();
    await ann.tap(format);
    const archive = await ann.download(/\.zip$/, (bytes) => bytes.subarray(-400).includes(`chat.${ending}`));
    const [document, file] = [`*.${ending}`, "*map.bin"].map((name) => execFileSync("unzip", ["-p", archive, name]));
    assert.deepEqual([text, "an answer", "fleeting"].map((part) => document.includes(part)), [true, true, false]);
    assert.ok(file.equals(content));
  }
  await ann.tap("Delete chat…", "Delete chat");
  await ann.expect("an empty list", () => ann.driver.run(() => !!document.querySelector(".home:not(:has(.row))")));
  assert.doesNotMatch(await ann.screen(), /No contacts/);
  await hana.call("send", { to: "Ann", text: "back again" });
  await ann.sees("back again");
  await ann.tap("Hana");
  const withdrawn = await hana.call("send", { to: "Ann", text: "withdrawn" });
  await hana.call("send", { to: "Ann", text: "the last" });
  await ann.sees("the last");
  assert.doesNotMatch(await ann.screen(), /map\.bin/);

  await ann.actOn("back again", "More", "Select");
  for (const text of ["withdrawn", "the last"]) await check(ann, text);
  await ann.tap("Forward", "Note to self");
  await hana.call("delete_for_everyone", { message_id: withdrawn.message_id });
  await ann.sees("Forward 2 messages");
  await ann.tap("Forward", "Back", "Note to self");
  await ann.expect("both others", async () => String(await ann.texts()) === "back again,the last");
});

test("a recovery sheet takes a contact to a new phone, and an invite is replaced", FULL_ONLY, async (t) => {
  const { network, hana, ann } = await chat(t);
  const createSheet = async (phone) => {
    await phone.tap("Settings", "Recovery code", "Create");
    await phone.sees("Your recovery sheet");
    await phone.isAccessible();
    const sheet = await phone.driver.page.locator("code").allTextContents();
    await phone.tap("I have stored it safely");
    await phone.sees("Created.");
    return sheet;
  };
  await ann.tap("Back");
  const before = await ann.ownInvite();
  await ann.tap("Back");
  const [code, address] = await createSheet(ann);
  await ann.isAccessible();
  await ann.tap("Back", "Replace your invite", "Replace invite");
  assert.notEqual(await ann.copy("Copy invite"), before);
  await hana.reaches(await hana.call("send", { to: "Ann", text: "with the code" }), "delivered", "read");
  await ann.driver.kill();

  const next = await Phone.start(network, "Anne", await hana.letPhonesJoin());
  await createSheet(next);
  await next.type("Invite on the sheet (mesh:…)", address);
  await next.type("Recovery code", code.toLowerCase());
  await next.tap("Recover identity", "Close", "Back", "Back");
  await next.tap("Contact request", "Accept");
  await until("the new key", async () => (await hana.call("contact", { who: "Ann" })).contact.identity !== ann.identity);
});

test("a recording is Ogg Opus, outlasts Back, and a transfer keeps the screen on", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const rita = await network.nodeAt(await network.relay(), "Rita");
  const ann = await Phone.open(network, "Ann", { args: ["--use-fake-device-for-media-stream"], permissions: ["microphone"] });
  await ann.follow(rita);
  await ann.driver.run(() => void (navigator.wakeLock.request = async (kind) => void (globalThis.locked = kind)));
  const large = join(network.folder, "large.bin");
  writeFileSync(large, randomBytes(8_000_000));
  await rita.call("send_file", { to: "Ann", path: large });
  await ann.tap("Download");
  await ann.expect("the wake lock", () => ann.driver.run(() => globalThis.locked === "screen"));

  const voices = async () => (await rita.call("timeline", { with: "Ann" })).items.filter(({ file }) => file?.kind === "voice");
  for (const ending of [["Discard recording"], ["Back", "Rita", "Send"], ["Send recording"]]) {
    await ann.tap("Record a voice message");
    await ann.sees("Recording 0:02");
    await ann.isAccessible();
    await ann.tap(...ending);
  }
  await until("two recordings", async () => (await voices()).length === 2);
  const [{ message: { message_id }, file }] = await voices();
  const { path } = await rita.call("save_file", { message_id, to: network.folder });
  const sound = new Int16Array(Uint8Array.from(execFileSync("opusdec", ["--quiet", "--rate", "16000", path, "-"])).buffer);
  assert.ok(file.duration_ms > 1500 && Math.abs(sound.length / 16 - file.duration_ms) < 30);
  assert.ok(sound.some((sample) => sample > 500), "it is not silent");
});
