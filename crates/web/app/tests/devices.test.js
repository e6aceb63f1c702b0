// The page as a linked device of a real node, with one relay at a round trip of 300 ms.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { FULL_ONLY, IS_GATE } from "./support/browsers.js";
import { Network, until } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";
import { PUSH_HOST, PushService } from "./support/push.js";

const REPETITIONS = 20;
/** A push that has not come by then is not coming. */
const PUSH_PROMISED_MS = 15_000;

async function scene(t) {
  const network = Object.assign(new Network(t), { isolatesHosts: true });
  const relay = await network.relay({ roundTripMs: 300, more: `--push-host ${PUSH_HOST}` });
  const [service, rita, phone] = [new PushService(network, relay), await network.nodeAt(relay, "Rita"), await Phone.open(network, "Ann")];
  await service.serveChromium(phone.driver, relay.url);
  /** The gate shares its machine with other work, so it only reports the times. */
  const within = async (limitMs, what, work) => {
    const start = Date.now();
    await work();
    const took = Date.now() - start;
    t.diagnostic(`${what}: ${took} ms`);
    assert.ok(IS_GATE || took <= limitMs, `${what} took ${took} ms`);
  };
  const [close, open] = [() => phone.driver.goto(`${relay.url}/licences.txt`), () => phone.driver.goto(relay.url)];
  return { network, relay, service, rita, phone, within, close, open };
}

/** Adds Ann's computer, which has a chat with Rita. */
async function sceneWithComputer(t) {
  const all = await scene(t);
  const { network, relay, rita } = all;
  const computer = await network.nodeAt(relay, "Ann");
  await computer.call("add", { address: (await rita.cli("address", "--web")).address });
  await rita.accept("Ann");
  await rita.reaches(await rita.call("send", { to: "Ann", text: "before the phone" }), "delivered", "read");
  return { ...all, computer };
}

async function showCode(computer) {
  return (await computer.call("open_device_link")).offer;
}

async function readDigits(phone) {
  await phone.sees("Enter these digits");
  return (await phone.all(".pairing"))[0].replace(" ", "");
}

/** Resolves with the function that types the digits. */
async function awaitRequest(computer, phone) {
  const digits = await readDigits(phone);
  await until("the request", async () => (await computer.call("devices")).offer.asking.length > 0);
  return () => computer.call("confirm_device_link", { digits });
}

async function ask({ computer, phone }) {
  await phone.driver.goto((await showCode(computer)).link);
  await phone.tap("Link device");
  return awaitRequest(computer, phone);
}

async function turnOnNotifications({ phone, rita, computer }) {
  await phone.tap("Turn on notifications", "Settings", "Notifications");
  await phone.sees("This relay sends notifications");
  await phone.tap("Back", "Back", "Rita");
  // The answer has the phone's card, which tells Rita that it has push.
  await phone.send("ring me");
  await Promise.all([has(rita, "Ann", "ring me"), has(computer, "Rita", "ring me")]);
}

async function linked(t) {
  const all = await sceneWithComputer(t);
  await (await ask(all))();
  await turnOnNotifications(all);
  return all;
}

function has(node, chat, text) {
  return node.item(chat, `"${text}"`, ({ message }) => message.text === text);
}

async function readOn(node, chat, text) {
  await node.call("mark_read", { message_id: (await has(node, chat, text)).message.message_id });
}

function unreadOn(node, name) {
  return node.call("chat_list").then(({ chats }) => chats.find(({ conversation }) => conversation.name === name).unread);
}

async function everydayUse(t) {
  const all = await sceneWithComputer(t);
  const { service, rita, computer, phone, within, close, open } = all;
  const typeDigits = await ask(all);
  assert.doesNotMatch(await phone.driver.run(() => location.href + JSON.stringify([sessionStorage, localStorage])), /mesh-link/);
  await within(10_000, "from the digits to the chats", () => typeDigits().then(() => phone.sees("before the phone")));

  await phone.tap("Rita");
  const first = ["from Rita", "from the computer", "from the phone"];
  await within(15_000, "first texts on every device", async () => {
    await Promise.all([rita.call("send", { to: "Ann", text: first[0] }), computer.call("send", { to: "Rita", text: first[1] }), phone.send(first[2])]);
    await Promise.all(first.flatMap((text) => [has(rita, "Ann", text), has(computer, "Rita", text), phone.sees(text)]));
  });
  await phone.tap("Back");
  await within(5000, "a later text", () => rita.call("send", { to: "Ann", text: "later" }).then(() => Promise.all([phone.sees("later"), has(computer, "Rita", "later")])));
  await within(5000, "reading", () => phone.tap("Rita").then(() => until("the read mark", async () => (await unreadOn(computer, "Rita")) === 0)));
  const { message_id } = (await has(computer, "Rita", "later")).message;
  await within(5000, "deleting", () => computer.call("delete", { message_id }).then(() => phone.doesNotSee("later")));
  await phone.tap("Back");
  await turnOnNotifications(all);

  await computer.stop();
  await close();
  await within(15_000, "a push without the computer", () => rita.call("send", { to: "Ann", text: "are you there" }).then(() => until("the push", () => service.handled > 0)));
  await within(5000, "the text after opening", () => open().then(() => phone.sees("are you there")));
  await phone.tap("New", "New group");
  await phone.type("Group name", "Choir");
  await within(2000, "the word that it waits", () => phone.tap("Create group").then(() => phone.sees("Your main device will create the group")));
  await phone.tap("Rita");
  await rita.stop();
  await phone.send("on my way");
  await phone.hasState("on my way", /relay/);
  await close();
  await within(15_000, "a text from the closed phone", () => rita.start().then(() => has(rita, "Ann", "on my way")));

  await computer.start();
  await open();
  await phone.tap("Choir", "Back", "Rita");
  const texts = ["before the phone", ...first, "ring me", "are you there", "on my way"].toSorted();
  await Promise.all([has(computer, "Rita", "on my way"), phone.sees("on my way")]);
  assert.deepEqual([(await phone.texts()).toSorted(), (await computer.texts("Rita")).toSorted(), (await rita.texts("Ann")).toSorted()], [texts, texts, [...texts, "later"].toSorted()]);

  await phone.tap("Back", "Settings", "Devices");
  await phone.sees("Last sync");
  const { id } = (await computer.call("devices")).devices.find(({ is_page }) => is_page);
  await within(15_000, "unlinking", () => computer.call("unlink", { device: id }).then(() => phone.sees("This device is not linked")));
  await rita.call("send", { to: "Ann", text: "after the phone" });
  await has(computer, "Rita", "after the phone");
  await phone.tap("Back", "Back", "Rita");
  await phone.sees("on my way");
  assert.deepEqual([(await phone.texts()).toSorted(), await phone.all(".entry textarea")], [texts, []]);
  await phone.tap("Back", "Erase this device…", "Delete everything");
  await phone.sees("Welcome to torTalk");
}

// req: DEV-10, DEV-12, DEV-18, DEV-26, DEV-35
test("a linked page shows the same chats, works without the computer, and ends read-only", everydayUse);

for (let run = 1; run <= REPETITIONS; run++) test(`a linked page keeps the promised times, run ${run}`, FULL_ONLY, everydayUse);

test("a profile moves to a computer, and each step outlasts a reload", FULL_ONLY, async (t) => {
  const { network, relay, service, rita, phone, close, open } = await scene(t);
  const reload = () => phone.driver.reload();
  await phone.follow(rita);
  await phone.send("from the old profile");
  await has(rita, "Ann", "from the old profile");
  await phone.tap("Back", "Settings", "Notifications", "Notify me of messages and requests");
  await phone.sees("This relay sends notifications");
  const [oldEndpoint] = service.subscriptions.keys();
  await phone.tap("Back", "Devices", "Add a computer");
  await phone.sees("Disappearing messages are not moved");
  await phone.tap("Stop torTalk here and continue", "Cancel the move", "Use this phone as before");
  await rita.reaches(await rita.call("send", { to: "Ann", text: "it runs again" }), "delivered", "read");

  await phone.tap("Stop torTalk here and continue");
  await phone.sees("torTalk is stopped");
  const sockets = [];
  phone.driver.page.on("websocket", (socket) => sockets.push(socket.url()));
  await reload();
  await rita.reaches(await rita.call("send", { to: "Ann", text: "during the move" }), "at relay");
  await phone.type("Backup passphrase", "moving day");
  await phone.type("Confirm passphrase", "moving day");
  await phone.tap("Save backup");
  const backup = await phone.download(/\.tortalk$/, (bytes) => bytes.length > 10_000);
  await phone.sees("Restore it on the computer");
  await reload();
  await phone.tap("The computer shows a code");
  await phone.type("Paste the linking code", (await showCode(rita)).code);
  await phone.tap("Link device");
  await phone.sees("This code belongs to another profile");
  await phone.tap("Back");
  await phone.sees("torTalk is stopped");
  assert.deepEqual(sockets, []);
  await phone.tap("The computer shows a code");

  const passphrase = join(network.folder, "passphrase");
  writeFileSync(passphrase, "moving day\n");
  const computer = await network.node("Ann", { env: relay.env, prepare: (node) => node.cli("--passphrase-file", passphrase, "restore", backup) });
  await has(computer, "Rita", "during the move");
  await phone.type("Paste the linking code", (await showCode(computer)).code);
  await phone.tap("Link device");
  const digits = await readDigits(phone);
  await reload();
  assert.equal(await readDigits(phone), digits);
  const storedBesides = () => phone.driver.run(() => new Promise((done) => {
    indexedDB.open("tortalk").addEventListener("success", ({ target: { result: database } }) => {
      database.transaction("meta").objectStore("meta").getAllKeys().addEventListener("success", ({ target }) => (database.close(), done(target.result)));
    });
  }));
  assert.deepEqual(await storedBesides(), ["former", "move", "owner"]);
  await (await awaitRequest(computer, phone))();
  await phone.sees("Your computer is now your main device");
  assert.deepEqual(await storedBesides(), ["owner"]);
  assert.deepEqual([service.subscriptions.size, service.subscriptions.has(oldEndpoint)], [1, false]);

  await close();
  await open();
  await phone.tap("Rita");
  await phone.shows(".message .text", ["from the old profile", "it runs again", "during the move"]);
  await phone.send("from the new profile");
  await has(rita, "Ann", "from the new profile");
  assert.deepEqual((await rita.call("contacts")).contacts.map(({ identity }) => identity), [phone.identity]);
});

test("a move that crashes can be undone, and keeps the passphrase and the files", FULL_ONLY, async (t) => {
  const { rita, phone, open } = await scene(t);
  const crash = () => phone.driver.kill().then(phone.launch).then(open);
  const unlock = () => phone.type("Passphrase", "old secret").then(() => phone.tap("Unlock"));
  const choose = async (label, text, button) => {
    await phone.type(label, text);
    await phone.type("Confirm passphrase", text);
    await phone.tap(button);
  };
  await phone.follow(rita);
  await phone.sendFile("Picture or video", PHOTO, "keep this");
  await phone.tap("Back", "Settings", "Passphrase");
  await choose("New passphrase", "old secret", "Set passphrase");
  await phone.tap("Devices", "Add a computer", "Stop torTalk here and continue");
  await phone.sees("torTalk is stopped");
  await crash();
  await unlock();
  await choose("Backup passphrase", "moving day", "Save backup");
  await phone.tap("The computer shows a code");
  await phone.sees("Your profile had a passphrase");
  await crash();
  await choose("New passphrase", "new secret", "Set passphrase");
  await phone.sees("Paste the linking code");
  await phone.tap("Back");
  await unlock();
  await phone.tap("Cancel the move", "Use this phone as before", "Rita");
  await phone.seesPicture("keep this", "600x800");
  await phone.send("as before");
  await has(rita, "Ann", "as before");
});

test("a code changes no profile that is in use, and a restore first offers linking", FULL_ONLY, async (t) => {
  const { relay, rita, computer, phone } = await sceneWithComputer(t);
  const { code, link } = await showCode(computer);
  await phone.driver.goto(relay.url);
  await phone.tap("Restore from a backup", "Yes, link this device to it");
  await phone.isAccessible();
  await phone.type("Paste the linking code", code.slice(0, -5));
  await phone.tap("Link device");
  await phone.sees("This is not a complete linking code");
  await phone.type("Paste the linking code", code);
  await phone.tap("Link device");
  await readDigits(phone);
  await phone.isAccessible();
  await phone.tap("Start again");
  await phone.sees("Welcome to torTalk");
  assert.doesNotMatch(await phone.screen(), /has erased/);

  await Object.assign(phone, { name: "Bea" }).follow(rita);
  await phone.driver.goto(link);
  await phone.sees("This browser already has a profile");
  await phone.tap("Close");
  await phone.send("still Bea");
  await has(rita, "Bea", "still Bea");
});

// req: WEB-15
test("linking to a computer with Safety on needs consent", FULL_ONLY, async (t) => {
  const { relay, computer, phone } = await sceneWithComputer(t);
  await computer.cli("safety", "on", "--wait", "0");
  assert.equal((await computer.call("settings")).safety_mode, true);
  await phone.driver.goto(`${relay.url}/#${(await showCode(computer)).code}`);
  await phone.tap("Link device");
  await phone.sees("this page cannot use Tor");
  await phone.tap("Link without Tor", "Link device");
  await readDigits(phone);
});

test("a newer code replaces the waiting attempt, and a linked page makes no recovery sheet", FULL_ONLY, async (t) => {
  const all = await sceneWithComputer(t);
  const { computer, phone } = all;
  await ask(all);
  await computer.call("cancel_device_link");
  await (await ask(all))();
  await phone.sees("before the phone");
  await phone.tap("Settings", "Recovery code");
  await phone.sees("Only your main device can do this");
});

// req: DEV-34, DEV-35
test("a linked page's invite works without the computer, and the page can unlink itself", FULL_ONLY, async (t) => {
  const { computer, phone } = await linked(t);
  await phone.tap("Back");
  const [invite, bea] = [await phone.ownInvite(), await phone.newProfile("Bea")];
  await computer.stop();
  await bea.driver.goto(invite);
  await bea.type("Your name", "Bea");
  await bea.tap("Say hello");
  await phone.tap("Back", "Contact request", "Accept");
  await phone.send("hello Bea");
  await bea.sees("hello Bea");

  await computer.start();
  await has(computer, "Bea", "hello Bea");
  await phone.tap("Back", "Settings", "Devices");
  await phone.isAccessible();
  await phone.tap("Unlink", "Unlink");
  await phone.sees("This device is not linked");
  await until("the shorter list", async () => !(await computer.call("devices")).devices.some(({ is_page }) => is_page));
});

// req: DEV-26
test("a hidden page is silent for what the computer reads, and withdraws what it reads later", FULL_ONLY, async (t) => {
  const { rita, computer, phone } = await linked(t);
  await phone.driver.run(() => {
    const { showNotification } = ServiceWorkerRegistration.prototype;
    globalThis.shown = 0;
    ServiceWorkerRegistration.prototype.showNotification = function (...values) {
      return showNotification.apply(this, values).then(() => (globalThis.shown += 1));
    };
  });
  await phone.setHidden(true);
  await rita.call("send", { to: "Ann", text: "read at once" });
  await readOn(computer, "Rita", "read at once");
  await delay(PUSH_PROMISED_MS);
  assert.equal(await phone.driver.run(() => globalThis.shown), 0);
  await rita.call("send", { to: "Ann", text: "read later" });
  await phone.expect("the notification", () => phone.driver.run(() => globalThis.shown === 1));
  await phone.isNotified("New message");
  await readOn(computer, "Rita", "read later");
  await phone.isNotified("");
});

// req: DEV-26, PSH-06
test("a closed page is silent while the computer reads, and rings soon after the user leaves it", FULL_ONLY, async (t) => {
  const { service, rita, computer, within, close } = await linked(t);
  const send = (text) => rita.call("send", { to: "Ann", text });
  const rings = (text, count) => send(text).then(() => until("the push", () => service.pushes.length === count, 90_000));
  await close();
  await send("seen");
  await readOn(computer, "Rita", "seen");
  await delay(PUSH_PROMISED_MS);
  assert.equal(service.pushes.length, 0);
  // After two pushes, the relay would pause for five minutes.
  await rings("one", 1);
  await rings("two", 2);
  for (const text of ["one", "two"]) await readOn(computer, "Rita", text);
  await within(75_000, "the next ring", () => rings("three", 3));
});

// req: DEV-25
test("a disappearing text reaches a closed page without the computer", FULL_ONLY, async (t) => {
  const { service, rita, computer, phone, within, close, open } = await linked(t);
  await rita.call("set_timer", { who: "Ann", seconds: 3600 });
  await phone.sees("1 hour");
  await computer.stop();
  await close();
  await within(15_000, "the push", () => rita.call("send", { to: "Ann", text: "timed" }).then(() => until("the push", () => service.handled > 0)));
  await within(5000, "the text after opening", () => open().then(() => phone.tap("Rita")).then(() => phone.sees("timed")));
});

// req: DEV-13
test("5,000 messages arrive within a minute of the digits", FULL_ONLY, async (t) => {
  const all = await sceneWithComputer(t);
  const { computer, phone, within } = all;
  for (let batch = 0; batch < 50; batch++) await Promise.all(Array.from({ length: 100 }, (_, at) => computer.call("send", { to: "@self", text: `note ${batch * 100 + at}.` })));
  const typeDigits = await ask(all);
  await within(60_000, "the history", async () => {
    await typeDigits();
    await phone.sees("note 4999.");
    await until("the last record", async () => (await computer.call("devices")).devices.every(({ waiting }) => waiting === 0), 120_000);
  });
  await phone.type("Search", "note 500.");
  await phone.shows(".row .cut", ["note 500."]);
});
