// Voice calls between pages, and between a page and a native node.

import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { FULL_ONLY } from "./support/browsers.js";
import { Network, until } from "./support/network.js";
import { Phone } from "./support/phone.js";
import { PUSH_HOST, PushService } from "./support/push.js";
import { Caller, MELODIES, SoundServer, twoCallers } from "./support/sound.js";

/** Runs in the page: returns the files for calls that it has fetched, or that its service worker has stored. */
async function soundFiles() {
  await navigator.serviceWorker.ready;
  const stored = await Promise.all((await caches.keys()).map(async (name) => (await (await caches.open(name)).keys()).map(({ url }) => url)));
  return [...performance.getEntriesByType("resource").map(({ name }) => name), ...stored.flat()].filter((url) => /\/(sound|worklet)-/.test(url));
}

/** Starts a transaction behind which those of the engine queue. */
function blockStorage({ driver }) {
  return driver.run(async () => {
    const [{ name }] = await indexedDB.databases();
    const database = await new Promise((done) => indexedDB.open(name).addEventListener("success", ({ target }) => done(target.result)));
    const store = database.transaction(database.objectStoreNames, "readwrite").objectStore(database.objectStoreNames[0]);
    const hold = (done) => store.count().addEventListener("success", () => (done(), globalThis.isBlocking ? hold(done) : database.close()));
    globalThis.isBlocking = true;
    await new Promise(hold);
  });
}

function unblock({ driver }) {
  return driver.run(() => void (globalThis.isBlocking = false));
}

/** Makes a node's calls ring, and returns a function that waits for a state of its call. */
async function takeCalls(network, node) {
  const socket = connect(join(node.profile, "control.sock"));
  await once(socket, "connect");
  network.atEnd(() => socket.destroy());
  node.attach(socket, socket);
  await node.call("take_calls");
  return (state) => until(`the state ${state}`, async () => {
    const call = (await node.call("current_call")).call ?? { state: "none" };
    return call.state === state ? call : assert.fail(call.state);
  });
}

/** Returns a page in its chat with a native node that takes calls. */
async function withNode(t, { relay: relayOptions, prepare, ...options } = {}) {
  const network = new Network(t);
  const relay = await network.relay(relayOptions);
  const [rita, ann] = await Promise.all([network.nodeAt(relay, "Rita"), Caller.open(network, "Ann", options)]);
  await prepare?.(network, relay, ann);
  await ann.follow(rita);
  const reaches = await takeCalls(network, rita);
  const ring = async () => {
    await reaches("none");
    await rita.call("call", { who: "Ann" });
    return (await reaches("ringing")).id;
  };
  const talk = async () => {
    await reaches("none");
    await ann.tap("Call");
    await rita.call("answer", { call: (await reaches("incoming")).id });
    return (await reaches("talking")).id;
  };
  return { network, relay, rita, ann, reaches, ring, talk };
}

/** The node has no codec, so it records five seconds of the page, and then plays them back to it. */
async function hearsItself(ann, node, call) {
  const frames = [];
  await until("five seconds of sound", async () => frames.push(...(await node.call("receive_audio", { call })).frames) >= 250);
  // The echo canceller must not mistake the microphone's melody for the speaker's.
  await ann.tap("Mute");
  const start = performance.now();
  let sent = 0;
  const timer = setInterval(() => {
    while (sent < (performance.now() - start) / 20) node.call("send_audio", { call, data: frames[sent++ % frames.length].data });
  }, 10);
  await ann.hears(MELODIES.Ann).finally(() => clearInterval(timer));
  await ann.tap("Unmute");
}

// req: CAL-01
test("two pages call through a relay, and hear each other until one mutes or ends", async (t) => {
  const network = new Network(t);
  const [ann, ben] = await twoCallers(network, await network.relay());
  assert.deepEqual(await ben.driver.run(soundFiles), []);
  await ben.driver.page.locator(".entry textarea").focus();
  await ann.tap("Call");
  await ann.sees("Ringing…");
  await ben.shows(".call .person", ["A Ann Incoming call"]);
  await ben.hearsTone();
  assert.equal(await ben.driver.run(() => document.activeElement.localName), "textarea");
  assert.deepEqual(await ben.tracks(), []);

  await ben.tap("Answer");
  await Promise.all([ann.hears(MELODIES.Ben), ben.hears(MELODIES.Ann)]);
  await ann.sees("Through a relay");
  assert.notDeepEqual(await ben.driver.run(soundFiles), []);
  await ann.tap("Mute");
  await ben.sees("Ann is muted");
  await ben.hearsNothing();
  await ben.tap("End");
  await Promise.all([ann.hasReleased(1), ben.hasReleased(1)]);
  await ann.hasRow(/^Outgoing call .* · \d+ s$/);
  await ben.hasRow(/^Incoming call .* · \d+ s$/);
});

test("a declined, a cancelled and a minimised call each release the microphone", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const [ann, ben] = await twoCallers(network, await network.relay());
  await ann.tap("Call");
  await ann.sees("Ringing…");
  await ann.hearsTone();
  await ben.isAccessible();
  await ben.tap("Decline");
  await ann.shows(".call .progress, .call .actions button", ["Declined", "Message", "Call again"]);
  await ann.isAccessible();
  await Promise.all([ann.hasReleased(1), ben.hasReleased(0)]);
  await ben.hasRow(/^Incoming call .* · Declined$/);

  // A call rings above an open sheet.
  await ben.tap("Attach files");
  await ann.tap("Call again");
  await ben.shows("dialog .call .actions button", ["Decline", "Answer"]);
  await ann.tap("End");
  await ben.hasRow(/^Missed call .* Call back$/);
  await ann.hasRow(/^Outgoing call .* · Cancelled$/);
  await Promise.all([ann.hasReleased(2), ben.hasReleased(0)]);

  await ben.driver.page.keyboard.press("Escape");
  await ben.tap("Call back");
  await ann.tap("Answer");
  await ann.sees("Through a relay");
  await ann.isAccessible();
  await ben.tap("Minimise the call");
  await ben.send("the gate code is 4711");
  await ben.hasState("the gate code is 4711", /device/);
  await ben.isAccessible();
  await ann.tap("Minimise the call");
  await ann.sees("the gate code is 4711");
  await ann.tap("Back");
  await ann.shows(".row .cut", ["Call in progress"]);
  await ann.hears(MELODIES.Ben);
  await ann.tap("End");
  await ben.sees("Call ended");
  await Promise.all([ann.hasReleased(3), ben.hasReleased(1)]);
});

// req: CAL-12
test("two pages that call each other at once get one call", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const both = await twoCallers(network, await network.relay());
  await both[0].send("we are both here");
  await both[0].hasState("we are both here", /device/);
  await Promise.all(both.map((phone) => blockStorage(phone).then(() => phone.tap("Call")).then(() => phone.hearsNothing())));
  await Promise.all(both.map(unblock));
  await Promise.all([both[0].hears(MELODIES.Ben), both[1].hears(MELODIES.Ann)]);
  await both[0].tap("End");
  await Promise.all(both.map((phone) => phone.hasReleased(1)));
});

test("a page and a native node call each other, and a closed tab hangs up", FULL_ONLY, async (t) => {
  const { rita, ann, reaches, ring, talk } = await withNode(t);
  const first = await talk();
  await hearsItself(ann, rita, first);
  await rita.call("hang_up", { call: first });
  await ann.hasReleased(1);

  const second = await ring();
  await ann.tap("Answer");
  await reaches("talking");
  await hearsItself(ann, rita, second);
  await ann.driver.goto("about:blank");
  await reaches("none");
  await rita.item("Ann", "two answered calls", ({ view }, at, all) => at === 0 && all.filter((one) => one.view.call).length === 2 && view.call.result?.outcome === "answered");
});

// req: WEB-12
test("sound passes while a commit is pending, and an offer does not", FULL_ONLY, async (t) => {
  const { rita, ann, reaches, talk } = await withNode(t);
  const call = await talk();
  await blockStorage(ann);
  const text = await rita.call("send", { to: "Ann", text: "while it talks" });
  await rita.reaches(text, "at relay");
  let count = 0;
  await until("five seconds of sound", async () => (count += (await rita.call("receive_audio", { call })).frames.length) > 250);
  assert.equal((await rita.call("message", { message_id: text.message_id })).message.state, "at relay");
  await unblock(ann);
  await rita.reaches(text, "delivered");
  await ann.tap("End");
  await ann.hasRow(/ · \d+ s$/);

  await blockStorage(ann);
  const sockets = [];
  ann.driver.page.on("websocket", (socket) => sockets.push(socket));
  await ann.tap("Call");
  await ann.hearsNothing();
  // Any request of a call runs the switchboard, which must not have the order yet.
  await ann.driver.page.workers()[0].evaluate(() => dispatchEvent(new MessageEvent("message", { data: { id: 0, do: "mute", call: 0, yes: true } })));
  await ann.hearsNothing();
  assert.deepEqual([sockets.length, (await rita.call("current_call")).call ?? null], [0, null]);
  await unblock(ann);
  await reaches("incoming");
  assert.ok(sockets.length > 0);
});

test("a refused microphone is reported before the offer or the answer, and a late one is stopped", FULL_ONLY, async (t) => {
  const { rita, ann, reaches, ring } = await withNode(t, { permissions: [], args: ["--deny-permission-prompts"] });
  await ann.tap("Call");
  await ann.sees("The microphone is not allowed");
  await ann.hasReleased(0);
  const call = await ring();
  assert.equal((await rita.call("timeline", { with: "Ann" })).items.filter(({ view }) => view.call).length, 1);
  await ann.tap("Answer");
  await ann.shows(".call .bad", ["The microphone is not allowed for this page. Allow it in the browser's settings."]);
  await reaches("ringing");

  await ann.driver.context.grantPermissions(["microphone"]);
  await ann.driver.run(() => void (globalThis.probe.prompt = new Promise((done) => (globalThis.allow = done))));
  await ann.tap("Answer");
  await rita.call("hang_up", { call });
  await ann.hasRow(/^Missed call/);
  await ann.driver.run(() => globalThis.allow());
  await ann.hasReleased(1);

  // The host no longer has the module of this build.
  await ann.driver.run(() => void (globalThis.fetch = async () => new Response("", { status: 404 })));
  await ann.tap("Call back");
  await ann.sees("A part of this page could not be loaded");
  await ann.hasReleased(2);
  assert.equal((await ann.all(".callrow")).length, 1);
});

test("a microphone that is lost in the background returns with the page, and can be exchanged", FULL_ONLY, async (t) => {
  const { rita, ann, talk } = await withNode(t);
  await ann.driver.run(() => void (navigator.wakeLock.request = async (kind) => void (globalThis.locked = kind)));
  const call = await talk();
  await ann.expect("the wake lock", () => ann.driver.run(() => globalThis.locked === "screen"));
  const losses = {
    ended: (track) => track.stop(),
    mute: (track) => Object.defineProperty(track, "muted", { value: true }),
  };
  for (const [event, lose] of Object.entries(losses)) {
    await ann.doesNotSee("Your microphone is not working");
    await ann.setHidden(true);
    await ann.driver.run(`(name, track = probe.tracks.at(-1)) => ((${lose})(track), track.dispatchEvent(new Event(name)))`, event);
    await ann.sees("Your microphone is not working");
    await ann.setHidden(false);
  }
  await ann.doesNotSee("Your microphone is not working");
  assert.deepEqual(await ann.tracks(), ["ended", "ended", "live"]);

  await ann.tap("Microphone and speaker");
  await ann.driver.page.getByLabel("Microphone", { exact: false }).and(ann.driver.page.locator("select")).selectOption({ label: "Fake Audio Input 2" });
  await ann.expect("the other microphone", () => ann.driver.run(() => globalThis.probe.tracks[3]?.label === "Fake Audio Input 2"));
  await ann.driver.page.locator("dialog select").last().selectOption({ label: "Fake Audio Output 1" });
  await ann.expect("the other speaker", () => ann.driver.run(() => globalThis.probe.contexts[0].sinkId !== ""));
  await ann.tap("Close");
  await hearsItself(ann, rita, call);
  await ann.tap("End");
  await ann.hasReleased(4);
});

test("speech crosses between the sound servers of a page and of `tortalk answer`", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const [relay, phone, computer] = await Promise.all([network.relay(), SoundServer.start(network, "phone"), SoundServer.start(network, "computer")]);
  const [rita, ann] = await Promise.all([network.nodeAt(relay, "Rita"), Caller.open(network, "Ann", { melody: null, env: phone.env, ignoreDefaultArgs: ["--mute-audio"] })]);
  await ann.follow(rita);
  // It first says that it waits.
  await once(network.spawn([...rita.command, "answer", "Ann"], { env: { ...rita.env, ...computer.env } }).stdout, "data");
  await ann.tap("Call");
  await ann.expect("the answer", async () => (await ann.all("[role=timer]")).length > 0);
  await until("the page's speech", () => phone.isHeardAt(computer, "the footbridge is open again so bring the spare radio to the hut"));
  await until("the computer's speech", () => computer.isHeardAt(phone, "we will leave at seven and wait for you by the old mill"));
  await ann.tap("End");
  await until("the browser's release of the microphone", async () => (await phone.control("list", "short", "source-outputs")).trim().split("\n").length === 1);
});

// req: BRG-14
test("a call uses the relay's port for calls, and outlasts its restart", FULL_ONLY, async (t) => {
  const { network, relay, rita, ann, reaches, talk } = await withNode(t, { relay: { more: "--call-port 8444" } });
  const { hostname } = new URL(relay.url);
  const forward = `const net = require("net"); net.createServer((near) => require("stream").pipeline(near, net.connect(8443, "${hostname}"), near, () => {})).listen(8444, () => console.log("up"))`;
  await once(network.spawn([...relay.enter, process.execPath, "-e", forward]).stdout, "data");
  const ports = new Set();
  ann.driver.page.on("websocket", (socket) => ports.add(new URL(socket.url()).port));
  const call = await talk();
  assert.ok(ports.has("8444"));
  await relay.stop();
  await ann.sees("Reconnecting…");
  await ann.hearsTone();
  await relay.start();
  await ann.doesNotSee("Reconnecting…");
  await reaches("talking");
  await hearsItself(ann, rita, call);
});

test("a call keeps the page from locking when idle, and locking ends it", FULL_ONLY, async (t) => {
  const { rita, ann, reaches, talk } = await withNode(t);
  await ann.tap("Back", "Settings", "Lock and erase", "Set passphrase");
  await ann.type("New passphrase", "correct horse");
  await ann.type("Confirm passphrase", "correct horse");
  await ann.tap("Set passphrase");
  await ann.sees("Lock when unused for");
  await ann.driver.run(() => [["lock_minutes", "1"], ["lock_on_leaving", ""]].forEach(([key, value]) => localStorage.setItem(`tortalk.${key}`, value)));
  await ann.tap("Back", "Back", "Rita");
  await talk();
  await ann.driver.run(() => {
    const [{ now }, start] = [Date, Date.now()];
    Date.now = () => start + (now() - start) * 10;
  });
  await ann.expect("a call of 80 s", async () => /^1:[2-5]/.test((await ann.all("[role=timer]"))[0]));
  await ann.setHidden(true);
  await ann.sees("Unlock");
  await reaches("none");
  await rita.item("Ann", "the outcome", ({ view }) => view.call?.result?.outcome === "answered");
});

// req: WEB-24
test("a hidden page notifies of a call without a name, and a muted chat rings silently", FULL_ONLY, async (t) => {
  const prepare = (network, relay, { driver }) => new PushService(network, relay).serveChromium(driver, relay.url);
  const { rita, ann, ring } = await withNode(t, { relay: { more: `--push-host ${PUSH_HOST}` }, prepare });
  await ann.tap("Back", "Settings", "Notifications", "Notify me of messages and requests");
  await ann.sees("This relay sends notifications");
  await ann.tap("Back", "Back", "Rita");
  await ann.setHidden(true);
  await ring();
  await ann.hearsTone();
  await ann.isNotified("Incoming call");
  await ann.tap("Decline");
  await ann.isNotified("");

  await ann.tap("Contact details", "Mute", "Back");
  const call = await ring();
  await ann.shows(".call .actions button", ["Decline", "Answer"]);
  await ann.isNotified("");
  await rita.call("hang_up", { call });
  await ann.hasRow(/^Missed call/);
  assert.equal(await ann.driver.run(() => globalThis.probe.contexts.length), 1);
});

// req: CAL-01
test("a page on plain http has no call button, and its contacts are told why", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const lena = await Phone.join(network, "Lena", hana);
  assert.deepEqual(await lena.all("[aria-label=Call]"), []);
  await until("the reason", async () => (await hana.call("chat_view", { who: "Lena" })).call?.obstacle?.id === "view-call-unsupported");
  await assert.rejects(hana.call("call", { who: "Lena" }), /cannot take calls/);

  // A browser that is told to trust the gateway calls on its links.
  const link = await hana.letPhonesJoin();
  const ann = await Caller.open(network, "Ann", { args: [`--unsafely-treat-insecure-origin-as-secure=${new URL(link).origin}`, "--use-fake-ui-for-media-stream"] });
  await (await ann.begin(link)).addHost();
  await hana.accept("Ann");
  const reaches = await takeCalls(network, hana);
  await ann.tap("Hana", "Call");
  const { id } = await reaches("incoming");
  await ann.sees("On this network");
  await hana.call("answer", { call: id });
  await hearsItself(ann, hana, id);
  await ann.tap("End", "Back", "Say hello");
  await ann.shows("form button", ["Say hello"]);
  await ann.tap("Say hello");
  await lena.tap("Back", "Contact request", "Accept");
  await ann.tap("Call");
  await ann.sees("This person's app cannot take calls");
  await ann.hasReleased(1);
});
