// The screens and the storage of the page, in Chromium.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import encodeQR from "qr";
import { Network, until } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";

async function chat(t, options) {
  const network = new Network(t);
  const hana = await network.node("Hana");
  return { network, hana, ann: await Phone.join(network, "Ann", hana, options) };
}

/** Returns the bytes of a profile's IndexedDB files. */
function stored(phone) {
  const folder = join(phone.folder, "Default/IndexedDB");
  return Buffer.concat(readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile()).map((entry) => readFileSync(join(entry.parentPath, entry.name))));
}

test("reply, react, edit, delete, timer, safety number, search and block", async (t) => {
  const { hana, ann } = await chat(t);
  const question = await hana.call("send", { to: "Ann", text: "where is the water?" });
  await ann.actOn("where is the water?", "👍");
  await ann.actOn("where is the water?", "Reply");
  await ann.send("at the north gate");
  await hana.item("Ann", "the reaction", ({ reactions }) => reactions?.[0]?.emoji === "👍");
  await hana.item("Ann", "the reply", ({ reply_to }) => reply_to?.message_id === question.message_id);

  await ann.driver.run(() => {
    const look = () => (window.firstEditText ??= document.querySelector("[aria-label='Send edit']") && document.querySelector(".entry textarea").value);
    new MutationObserver(look).observe(document.body, { childList: true, subtree: true });
  });
  await ann.actOn("at the north gate", "Edit");
  await ann.sees("Edit message");
  assert.equal(await ann.driver.run(() => window.firstEditText), "at the north gate");
  await ann.type("Message Hana", "at the south gate");
  await ann.tap("Send edit");
  await hana.item("Ann", "the edit", ({ edited, message }) => edited && message.text === "at the south gate");
  await ann.actOn("at the south gate", "Delete", "Delete for everyone");
  await hana.item("Ann", "the deletion", ({ kind }) => kind === "deleted");
  await hana.call("edit", { message_id: question.message_id, text: "where is the tea?" });
  await ann.sees("where is the tea?");

  await ann.tap("Contact details", "Disappearing messages", "5 minutes");
  await until("the timer", async () => (await hana.call("conversation", { who: "Ann" })).conversation.timer_s === 300);
  await ann.tap("Safety number");
  const digits = (await hana.call("safety_number", { who: "Ann" })).number.replace(/\s/g, "");
  await ann.expect("the same number", async () => (await ann.screen()).replace(/\s/g, "").includes(digits));
  await ann.tap("They match");
  await ann.sees("Verified");

  await ann.tap("Block…", "Block Hana");
  await ann.sees("Unblock");
  const held = await hana.call("send", { to: "Ann", text: "while blocked" });
  await ann.tap("Back");
  await ann.sees("you do not receive their messages");
  assert.notEqual((await hana.call("message", { message_id: held.message_id })).message.state, "delivered");
  await ann.tap("Back");
  await ann.type("Search", "TEA");
  await ann.tap("where is the tea?");
  await ann.sees("This message was deleted");
});

test("the back gesture closes a sheet before it leaves the chat", async (t) => {
  const { ann } = await chat(t);
  await ann.send("still here");
  await ann.actOn("still here");
  await ann.sees("Reply");
  await ann.driver.run(() => history.back());
  await ann.doesNotSee("Reply");
  await ann.expect("the chat", () => ann.driver.run(() => history.state?.screen === "chat" && !!document.querySelector(".composer")));
  await ann.driver.run(() => history.back());
  await ann.expect("the chat list", () => ann.driver.run(() => !!document.querySelector(".home")));
});

test("a deleted message leaves the viewer and the reply bar", async (t) => {
  const { hana, ann } = await chat(t);
  await hana.cli("send", "Ann", "the bridge", "--file", PHOTO);
  await ann.seesPicture("the bridge", "600x800");
  await ann.tap("View picture");
  const viewedWidth = () => ann.driver.run(() => document.querySelector("dialog img")?.naturalWidth);
  await ann.expect("the viewer", async () => (await viewedWidth()) === 600);
  const { message } = await hana.item("Ann", "the photo", ({ file }) => file);
  await hana.call("delete_for_everyone", { message_id: message.message_id });
  await ann.expect("the viewer to close", async () => (await viewedWidth()) === undefined);

  const { message_id } = await hana.call("send", { to: "Ann", text: "a secret" });
  await ann.actOn("a secret", "Reply");
  await ann.sees("Replying to");
  await hana.call("delete_for_everyone", { message_id });
  await ann.doesNotSee("a secret");
  await ann.send("what was that?");
  await ann.hasState("what was that?", /device/);
});

test("an old link does not replace the code that works", async (t) => {
  const { hana, ann } = await chat(t);
  const old = await hana.letPhonesJoin();
  const { url } = await hana.cli("phones", "--new");
  await ann.sees("no longer valid");
  for (const link of [url, old, new URL(url).origin]) {
    await ann.driver.goto("about:blank");
    await ann.driver.goto(link);
    await ann.tap("Hana");
    await ann.sees("Connected");
  }
});

test("a long chat pages both ways, and a draft survives a reload", async (t) => {
  const { hana, ann } = await chat(t);
  await ann.tap("Back");
  for (let number = 1; number <= 400; number += 1) await hana.call("send", { to: "Ann", text: `line ${number} end` });
  await ann.sees("line 400 end");
  await ann.type("Search", "line 7 end");
  await ann.tap("line 7 end");
  const scroll = (top) => ann.driver.run((to) => document.querySelector(".messages .scroll").scrollTo(0, to), top);
  const isInOrder = (texts) => texts.every((text, at) => at === 0 || Number(text.split(" ")[1]) === Number(texts[at - 1].split(" ")[1]) + 1);
  for (const [top, goal] of [[1e6, "line 400 end"], [0, "line 1 end"]]) {
    await ann.expect(`${goal}, with all read`, async () => (await scroll(top), (await ann.texts()).includes(goal) && (await ann.driver.page.title()) === "torTalk"));
    const texts = await ann.texts();
    assert.ok(isInOrder(texts) && texts.length <= 201, texts.join());
  }
  await ann.type("Message Hana", "half a thought");
  await ann.tap("Back");
  await ann.type("Search", "");
  await ann.sees("Draft: half a thought");
  // Hiding the page saves the draft, and the new name is stored after it.
  await ann.driver.run(() => document.dispatchEvent(new Event("visibilitychange")));
  await ann.tap("Settings", "Your name");
  await ann.type("Your name", "Annie");
  await ann.tap("Save");
  await ann.sees("Annie");
  await ann.driver.reload();
  await ann.tap("Back");
  await ann.sees("Draft: half a thought");
});

test("a voice message plays on outside its chat, and more unread messages than fit are all marked as read", async (t) => {
  const { network, hana, ann } = await chat(t);
  await ann.tap("Back");
  for (let number = 1; number <= 350; number += 1) await hana.call("send", { to: "Ann", text: `line ${number}` });
  const path = join(network.folder, "voice.ogg");
  execFileSync("opusenc", ["--quiet", "--raw", "--raw-chan", "1", "-", path], { input: randomBytes(60 * 2 * 48_000) });
  const sent = await hana.call("send_file", { to: "Ann", path, media: { kind: "voice", media_type: "audio/ogg", duration_ms: 60_000 } });
  await hana.reaches(sent, "delivered");
  await ann.tap("Hana");
  await ann.expect("all to be read", async () => {
    await ann.driver.run(() => document.querySelector(".messages .scroll").scrollTo(0, 1e6));
    return (await ann.driver.page.title()) === "torTalk" && ann.driver.run(() => !!document.querySelector(".voice[aria-busy=false]"));
  });
  await ann.tap("Play", "Back", "Speed: 1×");
  await ann.sees("1.5×");
  const position = () => ann.driver.run(() => document.querySelector(".playback input")?.valueAsNumber);
  const left = await position();
  await ann.expect("the playback to go on", async () => (await position()) > left + 1);
  await hana.call("delete_for_everyone", { message_id: sent.message_id });
  await ann.expect("its end with the message", async () => (await position()) === undefined, 20_000);
});

test("a folder is one zip, its caption is edited, and a PNG photo becomes a JPEG", async (t) => {
  const { network, hana, ann } = await chat(t);
  const at = (path) => join(network.folder, path);
  mkdirSync(at("trip/deep"), { recursive: true });
  for (const name of [".env", "deep/map.pdf"]) writeFileSync(at(`trip/${name}`), randomBytes(100_000));
  await ann.sendFile("Folder", at("trip"), "teh way");
  await ann.driver.page.press(".entry textarea", "ArrowUp");
  await ann.sees("Edit message");
  await ann.type("Message Hana", "the way");
  await ann.tap("Send edit");
  const item = await hana.item("Ann", "the zip", ({ file, message }) => file?.readable && message.text === "the way");
  await hana.call("save_file", { message_id: item.message.message_id, to: network.folder });
  execFileSync("python3", ["-m", "zipfile", "-e", at("trip.zip"), at("out")]);
  assert.deepEqual(readdirSync(at("out/trip")), ["deep"]);
  assert.deepEqual(readFileSync(at("out/trip/deep/map.pdf")), readFileSync(at("trip/deep/map.pdf")));

  const png = await ann.driver.run(() => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 640, height: 480 });
    const grain = new Uint8ClampedArray(640 * 480 * 4).map((_, index) => (index % 4 === 3 ? 255 : 100 + Math.random() * 16));
    canvas.getContext("2d").putImageData(new ImageData(grain, 640), 0, 0);
    return canvas.toDataURL().split(",")[1];
  });
  writeFileSync(at("pasted.png"), png, "base64");
  await ann.sendFile("Picture or video", at("pasted.png"), "fog");
  await hana.item("Ann", "a JPEG", ({ file }) => file?.name === "picture.jpg");
});

test("an invite from a photo of its code, and the own one on the clipboard", async (t) => {
  const network = new Network(t);
  const [hana, olga] = [await network.node("Hana"), await network.node("Olga")];
  const ann = await Phone.start(network, "Ann", await hana.letPhonesJoin());
  await ann.openAddContact();
  await ann.type("Their invite", "hello");
  await ann.driver.page.keyboard.press("Enter");
  await ann.sees("No invite found in this text");
  await ann.choose("Open image", PHOTO);
  await ann.sees("No invite found in this image");

  await ann.tap("Copy invite");
  await ann.type("Their invite", "");
  await ann.driver.page.keyboard.press("Control+V");
  const invite = await ann.driver.run(() => document.activeElement.value);
  assert.equal((await hana.call("add", { address: invite, name: "By invite" })).contact.name, "By invite");

  const code = join(network.folder, "code.gif");
  writeFileSync(code, encodeQR((await olga.call("address")).address.toUpperCase(), "gif", { scale: 6, border: 4 }));
  await ann.choose("Scan QR code", code);
  await ann.sees("Invite found");
  await ann.tap("Say hello");
  await olga.accept("Ann");
  await ann.sees("Connected");
});

test("the live camera reads an invite on https", async (t) => {
  const network = new Network(t);
  const relay = await network.relay();
  const rita = await network.node("Rita", { env: relay.env });
  await rita.call("add_relay", { url: relay.url });
  const modules = encodeQR((await rita.cli("address")).address.toUpperCase(), "raw", { border: 8 });
  const side = modules.length * 6;
  const light = Buffer.from(Array.from({ length: side * side }, (_, at) => (modules[Math.floor(at / side / 6)][Math.floor((at % side) / 6)] ? 20 : 230)));
  const video = join(network.folder, "camera.y4m");
  writeFileSync(video, Buffer.concat([Buffer.from(`YUV4MPEG2 W${side} H${side} F10:1 Ip A1:1 C420jpeg\nFRAME\n`), light, Buffer.alloc((side * side) / 2, 128)]));
  const args = ["--use-fake-ui-for-media-stream", "--use-fake-device-for-media-stream", `--use-file-for-fake-video-capture=${video}`];
  const ann = await Phone.start(network, "Ann", relay.url, { args });
  await ann.openAddContact();
  await ann.tap("Scan QR code");
  await ann.sees("Add this person?");
  await ann.tap("Say hello");
  await rita.accept("Ann");
  const { installabilityErrors } = await (await ann.driver.context.newCDPSession(ann.driver.page)).send("Page.getInstallabilityErrors");
  assert.deepEqual(installabilityErrors.filter(({ errorId }) => errorId !== "not-from-secure-origin"), []);
});

// req: WEB-13
test("a second tab is told, and only one tab ever writes", async (t) => {
  const { hana, ann } = await chat(t);
  const second = await ann.newTab();
  await second.driver.goto(await hana.letPhonesJoin());
  await second.sees("torTalk is open in another tab");
  await second.tap("Use it here");
  await ann.sees("torTalk is open in another tab");
  await second.tap("Hana");
  await second.send("from the second tab");
  await second.hasState("from the second tab", /device/);
  await ann.driver.page.close();

  // A tab that was frozen hears of no takeover, and finds it out at its next write.
  await second.driver.run(() => new Promise((done) => {
    indexedDB.open("tortalk").addEventListener("success", ({ target: { result } }) => {
      const transaction = result.transaction("meta", "readwrite");
      transaction.objectStore("meta").put("another tab", "owner");
      transaction.addEventListener("complete", () => done(result.close()));
    });
  }));
  const sent = await hana.call("send", { to: "Ann", text: "to nobody" });
  await second.sees("torTalk is open in another tab");
  assert.notEqual((await hana.call("message", { message_id: sent.message_id })).message.state, "delivered");
  await second.sees("to nobody");
});

// req: WEB-12
test("a full quota is reported, acknowledges nothing and loses nothing", async (t) => {
  const { network, hana, ann } = await chat(t);
  await ann.send("before");
  await ann.hasState("before", /device/);
  const [worker] = ann.driver.page.workers();
  // Chromium checks its quota only now and then, so the refusal is injected where it would occur.
  const refuse = (stores) => worker.evaluate((names) => {
    globalThis.realPut ??= IDBObjectStore.prototype.put;
    IDBObjectStore.prototype.put = function (...values) {
      const request = globalThis.realPut.apply(this, values);
      if (names.includes(this.name)) request.addEventListener("success", () => request.transaction.abort());
      return request;
    };
  }, stores);

  await refuse(["meta", "records", "pieces"]);
  const sent = await hana.call("send", { to: "Ann", text: "during" });
  await ann.sees("The browser cannot store anything");
  await ann.send("kept in the field");
  await ann.expect("the text to return", () => ann.driver.run(() => document.querySelector(".toast") && document.querySelector("textarea").value === "kept in the field"));
  assert.deepEqual(await ann.texts(), ["before"]);
  assert.notEqual((await hana.call("message", { message_id: sent.message_id })).message.state, "delivered");
  await refuse([]);
  await hana.reaches(sent, "delivered", "read");
  await ann.tap("Send");
  await ann.hasState("kept in the field", /device/);

  await refuse(["pieces"]);
  const large = join(network.folder, "large.bin");
  writeFileSync(large, randomBytes(1_000_000));
  await hana.call("send_file", { to: "Ann", path: large });
  await ann.sees("The browser has no room for this file");
  await hana.reaches(await hana.call("send", { to: "Ann", text: "texts still fit" }), "delivered", "read");
  await ann.driver.reload();
  await hana.item("Ann", "the file", ({ file }) => file?.state === "complete");
  await ann.sees("texts still fit");
  assert.deepEqual(await ann.texts(), ["before", "during", "kept in the field", "texts still fit"]);
});

test("stored data is encrypted, a passphrase locks it, and deleting erases it", async (t) => {
  const { hana, ann } = await chat(t);
  const secret = randomBytes(12).toString("hex");
  await ann.send(secret);
  await ann.hasState(secret, /device/);
  assert.ok(stored(ann).includes("header") || stored(ann).includes(Buffer.from("header", "utf16le").swap16()), "these are the right files");
  for (const text of [secret, "Hana", "SQLite format", "username"]) assert.ok(!stored(ann).includes(text), text);

  await ann.tap("Back", "Settings", "Passphrase");
  await ann.type("New passphrase", "correct horse");
  await ann.type("Confirm passphrase", "correct horse");
  await ann.tap("Set passphrase", "Lock now");
  await ann.type("Passphrase", "wrong");
  await ann.tap("Unlock");
  await ann.sees("Wrong passphrase");
  await ann.type("Passphrase", "correct horse");
  await ann.tap("Unlock", "Delete everything", "Delete everything");
  await ann.sees("Welcome to torTalk");
  await until("the phone to leave", async () => !(await hana.call("contact", { who: "Ann" })).contact.linked);
});

// req: WEB-15
test("a backup moves a profile to a new address, to a desktop, and back", async (t) => {
  const { network, hana, ann } = await chat(t);
  await ann.sendFile("Picture or video", PHOTO, "keep this");
  await hana.item("Ann", "the photo", ({ file }) => file?.readable);
  const old = await hana.letPhonesJoin();
  hana.host.ip("addr flush dev wlan0");
  hana.host.ip("addr add 10.77.0.99/24 dev wlan0");
  const moved = await until("the new address", async () => [await hana.call("phones")].find(({ url }) => url && url !== old));
  assert.equal(moved.previous_address, new URL(old).host);

  // The browser's cache still has the page.
  await ann.driver.goto("about:blank");
  await ann.driver.goto(old);
  await ann.tap("Settings", "Backup");
  await ann.type("Backup passphrase", "moving day");
  await ann.type("Confirm passphrase", "moving day");
  await ann.tap("Save backup");
  const backup = await ann.download(/\.tortalk$/, (bytes) => bytes.length > 100_000);
  const restore = async (phone, file) => {
    await phone.driver.goto(moved.url);
    await phone.chooseBackup(file);
    await phone.type("Backup passphrase", "moving day");
    await phone.tap("Restore");
  };
  await restore(ann, backup);
  await ann.tap("Hana");
  await ann.seesPicture("keep this", "600x800");
  await ann.send("at the new address");
  await ann.hasState("at the new address", /device/);
  await ann.driver.kill();

  const passphrase = join(network.folder, "passphrase");
  writeFileSync(passphrase, "moving day\n");
  const desktop = await network.node("Ann", { prepare: (node) => node.cli("--passphrase-file", passphrase, "restore", backup) });
  assert.equal(desktop.identity, ann.identity);
  const { message } = await desktop.item("Hana", "the photo", ({ file }) => file?.readable);
  assert.ok((await desktop.call("save_file", { message_id: message.message_id, to: network.folder })).path);
  await until("the new card", async () => !(await hana.call("conversation", { who: "Ann" })).conversation.web);
  await desktop.stop();
  await desktop.cli("safety", "on", "--wait", "0");
  const second = join(network.folder, "desktop.tortalk");
  await desktop.cli("--passphrase-file", passphrase, "backup", second);

  const again = await Phone.open(network, "Again");
  await restore(again, second);
  await again.sees("This profile has Safety on");
  await again.tap("Restore anyway", "Hana");
  await again.seesPicture("keep this", "600x800");
});
