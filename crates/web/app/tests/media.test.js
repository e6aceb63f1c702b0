// Albums, the lists of a chat's media, the editor, avatars and styles on a phone.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Network, ROOT, until } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";
import { touch } from "./support/touch.js";

const FIXTURES = join(ROOT, "crates/media/tests/fixtures");

async function start(t) {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  const count = (selector) => ann.driver.run((query) => document.querySelectorAll(query).length, selector);
  const has = (selector, expected) => ann.expect(`${expected} of ${selector}`, async () => (await count(selector)) === expected);
  return { network, hana, ann, has, page: ann.driver.page };
}

test("an album is one bubble, and the viewer, the grid and the search reach its pictures", async (t) => {
  const { hana, ann, has } = await start(t);
  await hana.cli("send", "Ann", "The bridge", "--file", PHOTO);
  for (let number = 0; number < 55; number += 1) await hana.call("send", { to: "Ann", text: `Text ${number}` });
  await hana.cli("send", "Ann", ...Array.from({ length: 12 }, () => ["--file", PHOTO]).flat());
  await has(".album img", 12);
  await has("[data-unread]", 0);
  assert.doesNotMatch(await ann.screen(), /Save all/);
  await ann.driver.page.locator(".meta").last().tap();
  await ann.tap("Save all");
  const names = (zip) => new Set(zip.toString("latin1").match(/\d{4}-\d\d-\d\d \d\d\.\d\d\.\d\d picture( \(\d+\))?\.jpg/g));
  await ann.download(/\.zip$/, (zip) => names(zip).size === 12);

  await ann.tap("Picture, 1 of 12", "Previous picture");
  await ann.expect("the first picture", () => ann.driver.run(() => document.querySelector("dialog").innerText.includes("The bridge")));
  await ann.tap("Close", "Contact details", "Media, files and links");
  await has(".grid li", 13);
  await ann.tap("Jump to date");
  await ann.type("Jump to date", "2001-02-03");
  await ann.tap("Show in chat");
  await ann.sees("The bridge");
  await ann.driver.run(() => history.go(-4));
  await ann.type("Search", "bridge");
  await has(".row .thumbnail img", 1);
});

// req: ATT-28
test("the page plays a video, and opens nothing that only claims to be one", async (t) => {
  const { network, hana, ann, has } = await start(t);
  const [clip, fake] = ["clip.webm", "fake.mp4"].map((name) => join(network.folder, name));
  execFileSync("ffmpeg", ["-v", "error", "-f", "lavfi", "-i", "testsrc2=d=2:s=320x180:r=5", clip]);
  writeFileSync(fake, "<svg xmlns='http://www.w3.org/2000/svg' onload='alert(1)'/>");
  await ann.sendFile("Picture or video", clip, "Mine");
  assert.match(await ann.driver.run(() => document.querySelector("input[type=file]").accept), /video\/\*/);
  const { file } = await hana.item("Ann", "the video", ({ message }) => message.text === "Mine");
  assert.deepEqual([file.duration_ms, file.has_preview, file.width], [2000, true, 320]);
  await ann.sees("0:02");
  await ann.tap("Play: clip.webm");
  await ann.expect("playback", () => ann.driver.run(() => document.querySelector("video")?.currentTime > 0));
  await ann.tap("Close");
  await hana.cli("send", "Ann", "--file", fake);
  await ann.tap("fake.mp4");
  await ann.sees("torTalk does not open this file");

  for (const path of [join(FIXTURES, "bomb.jpg"), fake]) await hana.call("send_file", { to: "Ann", path, media: { kind: "picture" } });
  await ann.expect("two placeholders", async () => (await ann.screen()).split("This picture cannot be shown").length === 3);
  await has(".picture img", 1);
});

test("what is covered or cropped is not sent, and a picture replaces the initial", async (t) => {
  const { network, hana, ann, has, page } = await start(t);
  const white = join(network.folder, "white.png");
  execFileSync("ffmpeg", ["-v", "error", "-f", "lavfi", "-i", "color=white:s=300x200", "-frames:v", "1", white]);
  await ann.tap("Attach files");
  await ann.choose("Picture or video", white);
  await ann.tap("Send as file", "Crop or cover: white.png");
  const drag = async (...shares) => {
    const { x, y, width, height } = await page.locator("dialog canvas").boundingBox();
    await page.mouse.move(x + shares[0] * width, y + shares[1] * height);
    await page.mouse.down();
    await page.mouse.move(x + shares[2] * width, y + shares[3] * height);
    await page.mouse.up();
  };
  await drag(0.1, 0.25, 0.4, 0.25);
  await ann.tap("Crop");
  await drag(0.5, 1.01, -0.01, -0.01);
  await ann.tap("Done", "Send");
  const { message, file } = await hana.item("Ann", "the picture", (item) => item.file?.readable);
  const { path } = await hana.call("save_file", { message_id: message.message_id, to: network.folder });
  const grey = execFileSync("ffmpeg", ["-v", "error", "-i", path, "-f", "rawvideo", "-pix_fmt", "gray", "-"]);
  assert.deepEqual([file.width, file.height, grey[50 * 150 + 75] < 20, grey[150 * 150 + 75] > 230], [150, 200, true, true]);

  await hana.cli("picture", PHOTO);
  await has("header .avatar img", 1);
  await ann.tap("Back", "Settings");
  await ann.choose("Choose a picture", join(FIXTURES, "gps.jpg"));
  await ann.tap("Save");
  const data = await until("Ann's picture", async () => (await hana.call("avatar", { who: "Ann" })).data);
  assert.ok(readFileSync(join(FIXTURES, "gps.jpg")).includes("Exif") && !Buffer.from(data, "base64").includes("Exif"));
});

test("the editor zooms by pinch, wheel and keys, and Ctrl+Z undoes a stroke", async (t) => {
  const { network, hana, ann, page } = await start(t);
  const white = join(network.folder, "white.png");
  execFileSync("ffmpeg", ["-v", "error", "-f", "lavfi", "-i", "color=white:s=300x200", "-frames:v", "1", white]);
  await ann.tap("Attach files");
  await ann.choose("Picture or video", white);
  await ann.tap("Crop or cover: white.png");
  const box = () => page.locator("dialog canvas").boundingBox();
  const whole = await box();
  const isZoomed = (factor) => ann.expect(`a zoom of ${factor}`, async () => Math.abs((await box()).width / whole.width - factor) < 0.05);
  const [x, y] = [whole.x + 75, whole.y + 50];
  await ann.isAccessible();
  await page.keyboard.press("+");
  await isZoomed(1.5);
  await page.keyboard.press("0");
  await isZoomed(1);
  await page.mouse.move(x, y);
  await page.mouse.wheel(0, -600);
  await ann.expect("a zoom", async () => (await box()).width > 1.2 * whole.width);
  await page.keyboard.press("0");
  await isZoomed(1);

  // The stroke that is undone, and the fingers of the pinch, must leave no mark.
  await page.mouse.click(whole.x + 225, whole.y + 150);
  await page.keyboard.press("Control+z");
  await touch(ann, ...[20, 40, 80].map((apart) => [[x - apart, y], [x + apart, y]]));
  await isZoomed(4);
  await page.mouse.click(x, y);
  await ann.tap("Done", "Send");
  const { message } = await hana.item("Ann", "the picture", (item) => item.file?.readable);
  const { path } = await hana.call("save_file", { message_id: message.message_id, to: network.folder });
  const grey = execFileSync("ffmpeg", ["-v", "error", "-i", path, "-f", "rawvideo", "-pix_fmt", "gray", "-"]);
  const dark = [...grey.keys()].filter((at) => grey[at] < 128);
  assert.ok(dark.length > 20 && dark.every((at) => Math.hypot((at % 300) - 75, Math.floor(at / 300) - 50) < 7), "one small spot, where the pinch was");
});

test("styles are sent as typed, no link hides its target, and emoji are completed", async (t) => {
  const { hana, ann, has, page } = await start(t);
  await hana.call("send", { to: "Ann", text: "**a** _b_ ~~c~~ `<i>d` [bank](https://evil.example)" });
  await ann.sees("a b c <i>d [bank](https://evil.example)");
  await has(".text :is(strong, em, s, code, a[href='https://evil.example'])", 5);
  await page.locator(".entry textarea").pressSequentially(":smil");
  await ann.tap(":smile:");
  await page.keyboard.type(" :tada:");
  await ann.expect("the emoji", () => ann.driver.run(() => document.querySelector(".entry textarea").value === "😄 🎉"));
  await ann.tap("Send");
  await has(".text.large", 1);
});

test("an album longer than a page is shown, saved and deleted whole", async (t) => {
  const { hana, ann, has, page } = await start(t);
  await ann.tap("Attach files");
  await ann.choose("Picture or video", Array.from({ length: 60 }, () => join(FIXTURES, "gps.jpg")));
  await ann.tap("Back", "Hana", "Send");
  await until("the album", async () => (await hana.call("files", { with: "Ann", limit: 99 })).items.length === 60);
  await ann.tap("Back", "Hana");
  await has(".album .thumbnail", 60);
  await has(".album", 1);
  await page.locator(".meta").last().tap();
  await ann.tap("Save all");
  await ann.download(/\.zip$/, (zip) => new Set(zip.toString("latin1").match(/[\d.]+ picture[ ()\d]*\.jpg/g)).size === 60);
  await page.locator(".meta").last().tap();
  await ann.tap("Delete");
  await ann.sees("Delete 60 messages?");
  await ann.tap("Delete for everyone");
  await until("the deletion", async () => (await hana.call("files", { with: "Ann" })).items.length === 0);

  await ann.tap("Attach files");
  await ann.choose("Picture or video", ["gif", "webp", "png"].map((ending) => join(FIXTURES, `animated.${ending}`)));
  await ann.sees("3 of the files, starting with animated.gif");
});
