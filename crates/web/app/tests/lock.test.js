// The automatic lock and "Erase at once", in Chromium.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Network, until } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";

const LOCKED = "Enter your passphrase";
const SHORTCUT = "Control+Shift+F12";
const THREE = [[100, 300], [180, 280], [260, 300]];

/** Returns a phone with a chat and a passphrase, on the screen "Lock and erase". */
async function protectedPhone(t) {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  await ann.tap("Back", "Settings", "Lock and erase", "Set passphrase");
  await ann.type("New passphrase", "correct horse");
  await ann.type("Confirm passphrase", "correct horse");
  await ann.tap("Set passphrase");
  await ann.sees("Lock when unused for");
  return { hana, ann };
}

async function unlock(phone) {
  await phone.type("Passphrase", "correct horse");
  await phone.tap("Unlock");
  await phone.doesNotSee(LOCKED);
}

/** Moves the wall clock without running a timer, as a sleeping phone does. */
function sleep({ driver }, minutes) {
  return driver.run((ms) => {
    const { now } = Date;
    Date.now = () => now() + ms;
  }, minutes * 60_000);
}

/** Returns a function that sends a touch event with these fingers. */
async function fingers({ driver: { context, page } }) {
  const session = await context.newCDPSession(page);
  return (type, points = []) => session.send("Input.dispatchTouchEvent", { type, touchPoints: points.map(([x, y], id) => ({ x, y, id })) });
}

/** Resolves after a timer of the gesture's length that was started before. */
function outlastHold({ driver }) {
  return driver.run(() => new Promise((done) => setTimeout(done, 2100)));
}

function storedRecords({ driver }) {
  return driver.run(async () => {
    const result = (request) => new Promise((onsuccess, onerror) => Object.assign(request, { onsuccess, onerror })).then(() => request.result);
    if ((await indexedDB.databases()).length === 0) return 0;
    const database = await result(indexedDB.open("tortalk"));
    return result(database.transaction("records").objectStore("records").count()).finally(() => database.close());
  });
}

// req: WEB-25
test("the page locks when it is idle or left, keeps the draft, and then receives nothing", async (t) => {
  const { hana, ann } = await protectedPhone(t);
  await ann.driver.page.getByLabel("Lock when unused for").selectOption({ value: "5" });
  await ann.isAccessible();
  await ann.tap("Back", "Back", "Hana");
  for (const text of ["after four minutes", "after eight"]) {
    await sleep(ann, 4);
    await ann.send(text);
    await ann.hasState(text, /device/);
  }
  await ann.setHidden(true);
  await ann.setHidden(false);
  await ann.driver.page.locator(".entry textarea").fill("half a thought");
  await sleep(ann, 5);
  // The first touch after waking does not count as use.
  await ann.driver.run(() => void dispatchEvent(new Event("pointerdown")));
  await ann.sees(LOCKED);
  await ann.sees("Nothing is sent or received");
  await until("the phone to leave", async () => !(await hana.call("contact", { who: "Ann" })).contact.linked);
  await hana.call("send", { to: "Ann", text: "while it was locked" });
  await unlock(ann);
  await ann.sees("while it was locked");
  assert.equal(await ann.driver.page.locator(".entry textarea").inputValue(), "half a thought");

  await ann.doesNotSee("Locking has discarded");
  await ann.tap("Attach files", "Picture or video");
  await ann.driver.chooseFile(PHOTO);
  await ann.expect("the attachment", () => ann.driver.run(() => !!document.querySelector(".composer :is(img, canvas)")));
  await sleep(ann, 5);
  await ann.sees(LOCKED);
  await unlock(ann);
  await ann.sees("Locking has discarded");

  await ann.tap("Back", "Settings", "Lock and erase", "Lock when I leave the page or turn off the screen", "Back", "Back", "Hana");
  // A phone's chooser hides the page, and must not lose the choice.
  await ann.tap("Attach files", "Picture or video");
  await ann.setHidden(true);
  await ann.setHidden(false);
  await ann.driver.chooseFile(PHOTO);
  await ann.tap("Send");
  await hana.item("Ann", "the photo", ({ file }) => file?.readable);
  await ann.setHidden(true);
  await ann.sees(LOCKED);
});

// req: WEB-26
test("an armed gesture erases without asking, also while locked, and ordinary touches do not", async (t) => {
  const { ann } = await protectedPhone(t);
  const send = await fingers(ann);
  await ann.driver.page.keyboard.press(SHORTCUT);
  await ann.tap("Arm…");
  await ann.sees("Try it once");
  await ann.isAccessible();
  await send("touchStart", THREE);
  await ann.sees("Disarm");
  await send("touchEnd");

  // A wipe, a pause in a pinch, and a tap with three fingers.
  for (const [start, moved] of [[THREE, THREE.map(([x, y]) => [x, y + 60])], [THREE.slice(1)], [THREE, []]]) {
    await send("touchStart", start);
    if (moved) await send(moved.length > 0 ? "touchMove" : "touchEnd", moved);
    await outlastHold(ann);
    if (moved?.length !== 0) await send("touchCancel");
  }
  await ann.driver.reload();
  await ann.sees(LOCKED);
  assert.ok((await storedRecords(ann)) > 0);

  await send("touchStart", THREE);
  await ann.sees("Welcome to torTalk");
  assert.equal(await storedRecords(ann), 0);
  assert.deepEqual(await ann.driver.run(() => Object.keys(localStorage)), []);
});

// req: WEB-26
test("the shortcut erases what another tab shows, and the next start finishes an interrupted erasure", async (t) => {
  const { hana, ann } = await protectedPhone(t);
  await ann.tap("Arm…");
  await ann.sees("Try it once");
  await ann.driver.page.keyboard.press(SHORTCUT);
  await ann.sees("Disarm");
  await ann.tap("Back", "Back", "Hana");
  const [url, other] = [ann.driver.page.url(), await ann.newTab()];
  await other.driver.goto(url);
  await other.sees("another tab");
  await other.driver.page.keyboard.press(SHORTCUT);
  await ann.doesNotSee("Hana");
  await until("the erasure", async () => (await storedRecords(ann)) === 0);
  await other.driver.page.close();

  await ann.begin(await hana.letPhonesJoin());
  await ann.driver.run(() => localStorage.setItem("tortalk.erasing", ""));
  await ann.driver.reload();
  await ann.sees("Welcome to torTalk");
  assert.equal(await storedRecords(ann), 0);
});
