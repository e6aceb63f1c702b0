// From a link or the plain address to the first reply.

import assert from "node:assert/strict";
import { test } from "node:test";
import { FULL_ONLY } from "./support/browsers.js";
import { Network, slowLine, until } from "./support/network.js";
import { Phone } from "./support/phone.js";
import { PUSH_HOST, PushService } from "./support/push.js";

const WORDS_MAX = 50;

async function isShort(t, phone, what) {
  const words = (await phone.screen()).split(/\s+/).filter((word) => /\p{L}/u.test(word)).length;
  t.diagnostic(`${what}: ${words} words`);
  assert.ok(words <= WORDS_MAX, await phone.screen());
  await phone.isAccessible();
}

// req: WEB-19, WEB-20, WEB-21, PSH-12
test("a greeting reaches the inviter's closed page, and the acceptance the newcomer's", async (t) => {
  const network = new Network(t);
  const relay = await network.relay({ more: `--push-host ${PUSH_HOST}` });
  const [service, args] = [new PushService(network, relay), [slowLine(network, new URL(relay.url))]];
  const [dana, alice] = [await Phone.open(network, "Dana", { args }), await Phone.open(network, "Alice", { args })];
  for (const phone of [dana, alice]) await service.serveChromium(phone.driver, relay.url);
  const close = (phone) => phone.driver.goto(`${relay.url}/licences.txt`);

  await dana.begin(relay.url);
  await dana.openAddContact();
  await dana.expect("a web link", () => dana.driver.run(() => !!document.querySelector(".sharing + details")));
  const link = await dana.copy("Copy invite");
  assert.ok(link.startsWith(`${relay.url}/#mesh:`));
  await dana.sees("Know when somebody uses your link");
  await dana.isAccessible();
  await dana.tap("Turn on notifications");
  await dana.sees("Notifications are on");
  await close(dana);

  await alice.driver.context.addInitScript(() => addEventListener("click", ({ detail }) => (globalThis.taps = (globalThis.taps ?? 0) + Number(detail > 0))));
  await alice.driver.goto(link);
  await alice.sees("Dana invites you to chat");
  await isShort(t, alice, "from an invite");
  assert.equal(await alice.driver.run(() => location.hash), "");
  for (const [field, text] of [["name", "Alice"], ["greeting", "Hi, it's Alice from the choir"]]) {
    await alice.driver.page.tap(`input[name=${field}]`);
    await alice.driver.page.keyboard.type(text);
  }
  await alice.tap("Say hello");
  await alice.sees("Know when Dana answers");
  assert.equal(await alice.driver.run(() => globalThis.taps), 3);
  await alice.tap("Turn on notifications");
  await alice.sees("Notifications are on");
  await alice.hasState("Hi, it's Alice from the choir", /relay/);
  await close(alice);

  await until("the first push", () => service.handled >= 1);
  await dana.isNotified("New request");
  await dana.driver.goto(relay.url);
  await dana.tap("Contact request");
  await dana.sees("Hi, it's Alice from the choir");
  assert.doesNotMatch(await dana.screen(), /[0-9a-f]{4} ?[0-9a-f]{4}/);
  await dana.isAccessible();
  await dana.tap("Accept");
  await dana.shows(".message .text", ["Hi, it's Alice from the choir"]);

  await until("the second push", () => service.handled >= 2);
  await alice.isNotified("New message");
  await alice.driver.goto(relay.url);
  await alice.tap("Dana");
  await alice.send("See you on Tuesday");
  await dana.sees("See you on Tuesday");
});

// req: WEB-20, WEB-21
test("a link works before the engine has loaded, and an existing profile is asked first", async (t) => {
  const network = new Network(t);
  const relay = await network.relay();
  const [rita, olga] = [await network.nodeAt(relay, "Rita"), await network.nodeAt(relay, "Olga")];
  await rita.stop();
  const { address: link } = await rita.cli("address", "--web");
  assert.equal(link, `${relay.url}/#${(await rita.cli("address")).address}`);
  await rita.start();

  const ann = await Phone.open(network, "Ann");
  const engine = new Promise((held) => ann.driver.context.route("**/*.wasm", held, { times: 1 }));
  await ann.driver.context.addInitScript(() => Object.assign(navigator, { canShare: () => true, share: async (data) => (globalThis.shared = data) }));
  await ann.driver.goto(link);
  await ann.sees("You are invited to chat");
  await ann.sees("could change it to read your chats");
  await ann.tap("Limits of a web page");
  await ann.sees("could read the invite");
  await ann.isAccessible();
  await ann.tap("Close");
  await ann.type("Your name", "Ann");
  await ann.type("Greeting (optional)", "early");
  await ann.tap("Say hello");
  await (await engine).continue();
  await until("the greeting", async () => (await rita.call("requests")).requests[0]?.text === "early");
  await rita.accept("Ann");
  await rita.call("send", { to: "Ann", text: "welcome" });
  await ann.expect("the answer in the chat", async () => (await ann.texts()).includes("welcome"));

  await ann.driver.goto(`${relay.url}/#${(await olga.cli("address")).address}`);
  await ann.sees("Add this person?");
  await ann.isAccessible();
  assert.deepEqual(await ann.all(".qr"), []);
  await ann.tap("Cancel", "Back");
  await ann.openAddContact();
  await ann.tap("Share");
  await ann.driver.page.tap(".sharing + details summary");
  await ann.sees("It trusts the relay's operator");
  await ann.isAccessible();
  assert.deepEqual((await olga.call("requests")).requests, []);
  const { url } = await ann.driver.run(() => globalThis.shared);
  await ann.tap("More");
  assert.equal(`${relay.url}/#${await ann.copy("Copy without the web address")}`, url);
  await ann.tap("More", "Save image");
  await ann.download(/^tortalk-invite\.png$/, (bytes) => bytes.includes("IEND"));
  await ann.type("Their invite", url);
  await ann.sees("This is your own invite");
  await olga.cli("add", url);
  await ann.tap("Back", "Contact request", "Accept");
});

// req: WEB-21
test("the first screen asks no other relay for a name, and refuses a damaged link", async (t) => {
  const network = new Network(t);
  const relay = await network.relay();
  const [rita, hana, ann] = [await network.nodeAt(relay, "Rita"), await network.node("Hana"), await Phone.open(network, "Ann")];
  const [{ address }, url] = [await rita.cli("address"), await hana.letPhonesJoin()];
  const watchSockets = async () => (await until("the worker", () => ann.driver.page.workers()[0])).evaluate(() => {
    globalThis.opened = [];
    globalThis.WebSocket = new Proxy(WebSocket, { construct: (Socket, [to]) => (globalThis.opened.push(to), new Socket(to)) });
  });
  const asksRelay = async () => (await ann.driver.page.workers()[0].evaluate(() => globalThis.opened)).some((to) => to.includes(new URL(relay.url).host));
  await ann.driver.goto(url);
  await ann.sees("Program for computers");
  await isShort(t, ann, "at a gateway");
  await watchSockets();
  await ann.driver.goto(`${new URL(url).origin}/#${address}`);
  await ann.sees("You are invited to chat");
  // The engine answers in order, so it has dealt with the first link when it refuses this one.
  await ann.driver.goto(`${new URL(url).origin}/#${address.slice(0, -8)}`);
  await ann.sees("This invite contains a typo");
  assert.equal(await asksRelay(), false);

  await ann.driver.goto(relay.url);
  await ann.sees("Welcome to torTalk");
  await isShort(t, ann, "at a relay");
  await ann.driver.goto(`${relay.url}/#some-code`);
  await ann.sees("Your link includes an invite code");
  await isShort(t, ann, "with a relay's code");
  await watchSockets();
  await ann.driver.goto(`${relay.url}/#${address}`);
  await ann.sees("Rita invites you to chat");
  assert.ok(await asksRelay());
});

test("a known person's link says whose it is, and a dismissed one is forgotten", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const rita = await network.nodeAt(await network.relay(), "Rita");
  const [ann, { address }] = [await (await Phone.open(network, "Ann")).follow(rita), await rita.cli("address", "--web")];
  await ann.driver.goto(address);
  await ann.sees("This invite is from Rita");
  await ann.isAccessible();
  await ann.driver.page.tap("dialog summary");
  await ann.tap("Reconnect");
  await ann.doesNotSee("This invite is from Rita");
  await ann.tap("Contact details", "Block…", "Block Rita");
  await ann.sees("Unblock");
  await ann.driver.goto(address);
  await ann.sees("You have blocked the owner");
  await ann.tap("Cancel");
  await ann.sees("Safety number");
  assert.deepEqual(await ann.driver.run(() => Object.keys(sessionStorage)), []);
});

test("a group's link and a name ask to join, and offer notifications", async (t) => {
  const network = new Network(t);
  const rita = await network.nodeAt(await network.relay(), "Rita");
  await rita.call("group_create", { name: "Choir" });
  const ann = await Phone.open(network, "Ann", { permissions: ["notifications"] });
  await ann.driver.goto((await rita.cli("groups", "link", "Choir", "--web")).web_address);
  await ann.sees("Join “Choir”?");
  await ann.sees("can see your IP address");
  assert.doesNotMatch(await ann.screen(), /Safety/);
  await isShort(t, ann, "from a group's link");
  await ann.type("Your name", "Ann");
  await ann.tap("Ask to join");
  await ann.sees("Know when you are let in");
  await ann.isAccessible();
  await until("the request", () => rita.call("group_change", { group: "Choir", action: "approve", who: "Ann" }));
  await ann.tap("Choir");
  await ann.send("hello all");
  await rita.item("group:Choir", "the text", ({ message }) => message.text === "hello all");
});

test("an iPhone's tab offers installation first, and the app takes the copied link", async (t) => {
  const network = new Network(t);
  const relay = await network.relay();
  const { address } = await (await network.nodeAt(relay, "Rita")).cli("address", "--web");
  const ann = await Phone.open(network, "Ann", { userAgent: "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X)" });
  await ann.driver.goto(address);
  await ann.sees("Install torTalk first");
  assert.deepEqual(await ann.all("input"), []);
  await isShort(t, ann, "in an iPhone's tab");
  assert.equal(await ann.copy("Copy link"), address);
  await ann.tap("Continue in the browser", "Ignore invite");
  await isShort(t, ann, "on an iPhone");
  await ann.tap("Paste invite");
  await ann.type("Paste an invite or a group link", address);
  await ann.tap("Open");
  await ann.sees("Rita invites you to chat");
});
