// The page as a phone's app: alerts, shares, reminders and the list.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { Network, until } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";
import { PUSH_HOST, PushService } from "./support/push.js";

/** Returns a function that waits until the page itself has shown notifications with these titles. */
async function recordNotifications(phone) {
  await phone.driver.context.addInitScript(() => {
    const { showNotification } = ServiceWorkerRegistration.prototype;
    globalThis.shown = [];
    ServiceWorkerRegistration.prototype.showNotification = async function (...values) {
      await showNotification.apply(this, values);
      globalThis.shown.push(values);
    };
    navigator.setAppBadge = async (count) => (globalThis.badge = count);
  });
  return (...titles) => phone.expect(titles.join(), async () => (assert.deepEqual(await phone.driver.run(() => globalThis.shown.map(([title]) => title)), titles), true));
}

// req: WEB-24
test("a hidden page notifies without a name, a visible one shows a banner, and a muted chat or a blocked person does neither", async (t) => {
  const network = new Network(t);
  const relay = await network.relay({ more: `--push-host ${PUSH_HOST}` });
  const [service, rita, olga, ann] = [new PushService(network, relay), await network.nodeAt(relay, "Rita"), await network.nodeAt(relay, "Olga"), await Phone.open(network, "Ann")];
  await service.serveChromium(ann.driver, relay.url);
  const hasShown = await recordNotifications(ann);
  const hasBadge = (count) => ann.expect(`the badge ${count}`, async () => (await ann.driver.run(() => globalThis.badge)) === count);
  await ann.follow(rita);
  await ann.tap("Back");
  const invite = await ann.ownInvite();
  await ann.tap("Turn on notifications");
  await ann.sees("Notifications are on");

  await rita.call("send", { to: "Ann", text: "over here" });
  await ann.shows(".banner", ["R Rita over here"]);
  await ann.isAccessible();
  await rita.call("send", { to: "Ann", text: "tap this" });
  await ann.tap("tap this");
  await ann.shows(".banner", []);
  await hasBadge(0);

  await ann.setHidden(true);
  await rita.reaches(await rita.call("send", { to: "Ann", text: "a secret" }), "delivered");
  await hasShown("New message");
  await hasBadge(1);
  assert.doesNotMatch(JSON.stringify(await ann.driver.run(() => globalThis.shown)), /Rita|secret|[0-9a-f]{8}/);
  await ann.setHidden(false);
  await ann.tap("Contact details", "Mute");
  await ann.sees("Unmute");

  await ann.setHidden(true);
  await rita.reaches(await rita.call("send", { to: "Ann", text: "muted" }), "delivered");
  await olga.call("add", { address: invite });
  await hasShown("New message", "New request");
  await hasBadge(1);

  await ann.setHidden(false);
  const vera = await network.nodeAt(relay, "Vera");
  await ann.driver.goto((await vera.cli("address", "--web")).address);
  await ann.tap("Say hello");
  await ann.shows("h1", ["Vera"]);
  await ann.setHidden(true);
  await vera.accept("Ann");
  await hasShown("New message", "New request", "New message");

  await ann.setHidden(false);
  await ann.tap("Contact details", "Block…", "Block Vera");
  await ann.sees("Unblock");
  await ann.setHidden(true);
  await vera.call("send", { to: "Ann", text: "blocked" });
  await (await network.nodeAt(relay, "Wim")).call("add", { address: invite });
  await hasShown("New message", "New request", "New message", "New request");
});

// req: PSH-12, WEB-24
test("sharing a group's link offers notifications, and a request to join causes one", async (t) => {
  const network = new Network(t);
  const relay = await network.relay({ more: `--push-host ${PUSH_HOST}` });
  const [service, rita, olga, ann] = [new PushService(network, relay), await network.nodeAt(relay, "Rita"), await network.nodeAt(relay, "Olga"), await Phone.open(network, "Ann")];
  await service.serveChromium(ann.driver, relay.url);
  const hasShown = await recordNotifications(ann);
  await ann.begin(relay.url);
  await ann.tap("New", "New group");
  await ann.type("Group name", "Choir");
  await ann.tap("Create group", "More", "Group details", "Group link", "Use a link with approval");
  await ann.expect("a web link", () => ann.driver.run(() => !!document.querySelector(".sharing + details")));
  const link = await ann.copy("Copy link");
  await ann.isAccessible();
  await ann.tap("Turn on notifications", "Back", "Back", "Settings", "Notifications");
  await ann.sees("This relay sends notifications");

  await ann.setHidden(true);
  await rita.call("group_join", { link });
  await ann.expect("the request", async () => (await ann.driver.page.title()).includes("1"));
  // Listing the notifications while one is being shown can make Chromium forget it.
  await hasShown("New request");
  await ann.isNotified("New request");
  await ann.setHidden(false);
  await ann.isNotified("");
  await ann.driver.goto(`${relay.url}/licences.txt`);
  await olga.call("group_join", { link });
  await until("the push", () => service.handled > 0);
  await ann.isNotified("New request");
});

// req: WEB-22
test("a share waits for the user's choice, and reaches neither the host nor a cache", async (t) => {
  const network = new Network(t);
  const relay = await network.relay();
  const rita = await network.nodeAt(relay, "Rita");
  const ann = await (await Phone.open(network, "Ann")).follow(rita);
  const { page } = ann.driver;
  await ann.expect("the service worker", () => ann.driver.run(() => !!navigator.serviceWorker.controller));
  const { action, method, enctype, params } = (await ann.driver.run(async () => (await fetch("app.webmanifest")).json())).share_target;
  await page.goto("about:blank");
  await page.setContent(`<form action="${new URL(action, relay.url)}" method="${method}" enctype="${enctype}"><input name="${params.text}" value="a shared secret"><input name="${params.url}" value="https://example.org/"><input type="file" name="${params.files[0].name}"><button>Go</button>`);
  await ann.driver.chooseFile(PHOTO);
  const [response] = await Promise.all([page.waitForResponse((one) => one.url().endsWith("?shared")), page.tap("button")]);
  assert.ok(response.fromServiceWorker());
  await ann.sees("Share with…");
  await ann.isAccessible();
  await ann.tap("Rita");
  await ann.expect("the filled composer", () => ann.driver.run(() => document.querySelector(".entry textarea").value === "a shared secret\nhttps://example.org/" && !!document.querySelector(".preview")));
  assert.deepEqual(await rita.texts("Ann"), []);
  const cached = await ann.driver.run(async () => (await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()))).flat().map(({ url }) => url));
  assert.deepEqual(cached.filter((url) => /\/share$|shared|photo/.test(url)), []);
  await ann.tap("Send");
  await rita.item("Ann", "the photo", ({ file, message }) => file && message.text.startsWith("a shared secret"));
  await ann.driver.goto(`${relay.url}/?shared`);
  await ann.sees("Nothing was received");
});

test("one reminder at a time is above the list, and Install asks the browser", async (t) => {
  const network = new Network(t);
  const ann = await (await Phone.open(network, "Ann")).follow(await network.nodeAt(await network.relay(), "Rita"));
  await ann.driver.run(() => dispatchEvent(Object.assign(new Event("beforeinstallprompt"), { prompt: async () => (globalThis.wasAsked = true) })));
  await ann.tap("Back");
  await ann.shows(".reminder h2, .row .name", ["Keep your chats safe", "Rita"]);
  await ann.isAccessible();
  await ann.tap("Close");
  await ann.shows(".reminder h2", ["Install torTalk"]);
  await ann.tap("Install");
  assert.ok(await ann.driver.run(() => globalThis.wasAsked));
  await ann.doesNotSee("Install torTalk");
});

test("the list keeps its position, a colour stays, and deleting takes three lines", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.start(network, "Ann", await hana.letPhonesJoin(), { viewport: { width: 360, height: 400 } });
  await ann.sees("shares this page");
  await hana.call("add", { address: (await until("Ann", async () => (await hana.call("nearby")).people[0])).identity });
  const colour = () => ann.driver.run(() => document.querySelector(".row .avatar").style.backgroundImage);
  await ann.sees("Contact request");
  const before = await colour();
  assert.doesNotMatch(await ann.screen(), /[0-9a-f]{4} ?[0-9a-f]{4}/);
  await ann.tap("Contact request", "Accept");
  await ann.shows(".entry textarea", [""]);
  await ann.tap("Back");
  await ann.shows(".row .name", ["Hana"]);
  assert.equal(await colour(), before);

  for (let number = 0; number < 8; number += 1) await hana.call("group_create", { name: `Group ${number}`, people: ["Ann"] });
  await ann.expect("all groups", async () => (await ann.all(".row")).length === 9);
  const top = () => ann.driver.run(() => document.querySelector(".home .scroll").scrollTop);
  await ann.driver.page.locator(".row").last().scrollIntoViewIfNeeded();
  const position = await top();
  await ann.tap("Hana", "Back");
  await ann.expect("the same position", async () => position > 0 && (await top()) === position);

  await ann.tap("Hana", "Contact details", "Delete chat…");
  await ann.asks("Delete the chat “Hana”?");
  assert.equal((await ann.all("dialog li")).length, 3);
  assert.doesNotMatch(await ann.screen(), /backups/);
  await ann.tap("Details");
  await ann.sees("Your backups and the files that you have saved");
  await ann.isAccessible();
});

test("a profile picture is the part that the user has chosen", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const [ann, path] = [await Phone.join(network, "Ann", hana), `${network.folder}/wide.png`];
  execFileSync("ffmpeg", ["-v", "error", "-f", "lavfi", "-i", "color=black:600x200,drawbox=w=200:h=200:color=white:t=fill", "-frames:v", "1", path]);
  await ann.tap("Back", "Settings");
  await ann.choose("Choose a picture", path);
  const { mouse } = ann.driver.page;
  const { x, y, width } = await ann.driver.page.locator(".positioner").boundingBox();
  await ann.isAccessible();
  for (let drag = 0; drag < 2; drag += 1) {
    await mouse.move(x + 20, y + width / 2);
    await mouse.down();
    await mouse.move(x + width - 20, y + width / 2, { steps: 3 });
    await mouse.up();
  }
  await ann.tap("Save");
  const data = await until("Ann's picture", async () => (await hana.call("avatar", { who: "Ann" })).data);
  const [grey] = execFileSync("ffmpeg", ["-v", "error", "-i", "-", "-vf", "scale=1:1", "-f", "rawvideo", "-pix_fmt", "gray", "-"], { input: Buffer.from(data, "base64") });
  assert.ok(grey > 230, `the picture's mean is ${grey}`);
});

test("a displaced tab resumes when the other closes", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  const second = await ann.newTab();
  await second.driver.goto(await hana.letPhonesJoin());
  await second.tap("Use it here");
  await ann.sees("This tab continues when the other one closes");
  await ann.isAccessible();
  await ann.driver.run(() => new Promise((done) => {
    let questions = 0;
    new BroadcastChannel("tortalk").addEventListener("message", ({ data }) => data === "anyone" && (questions += 1) > 5 && done());
  }));
  await second.driver.page.close();
  await hana.call("send", { to: "Ann", text: "back again" });
  await ann.sees("back again");
});

// req: WEB-23
test("only the page's own relay can say where to restore a backup", async (t) => {
  const network = new Network(t);
  const relay = await network.relay({ more: "--authority new.example:8443 --moved-to https://new.example:8443" });
  const ann = await Phone.start(network, "Ann", relay.url);
  await ann.sees("Its new address is new.example:8443");
  await ann.tap("Move");
  await ann.sees("restore it at the new address");
  await ann.isAccessible();
  assert.equal(await ann.driver.run(() => document.querySelector("dialog a").href), "https://new.example:8443/");

  const bob = await (await ann.newProfile("Bob")).begin(await (await network.node("Hana")).letPhonesJoin());
  await bob.tap("Settings", "Relays");
  await bob.type("Relay address", relay.url);
  await bob.tap("Add", "Back", "Back", "Move");
  await bob.sees("Use the new address");
  assert.doesNotMatch(await bob.screen(), /backup/);
  await bob.tap("Use the new address", "Settings", "Relays");
  await bob.shows(".switch bdi", ["https://new.example:8443"]);
});
