// Notifications, from a real relay through a local push service.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { FULL_ONLY, openChromium, openFirefox } from "./support/browsers.js";
import { Network, until } from "./support/network.js";
import { Phone } from "./support/phone.js";
import { FIREFOX_PREFERENCES, PUSH_HOST, PushService } from "./support/push.js";

/** A push that has not come by then is not coming. */
const PROMISED_MS = 10_000;

async function subscribed(t, browser, allowed = PUSH_HOST) {
  const network = new Network(t);
  const relay = await network.relay({ more: `--push-host ${allowed}` });
  const [service, rita] = [new PushService(network, relay), await network.nodeAt(relay, "Rita")];
  const ann = await Phone.open(network, "Ann", { browser, preferences: FIREFOX_PREFERENCES });
  if (browser === openChromium) await service.serveChromium(ann.driver, relay.url);
  await ann.follow(rita);
  await ann.tap("Back", "Settings", "Notifications", "Notify me of messages and requests");
  await ann.sees(allowed === PUSH_HOST ? "This relay sends notifications" : `does not allow your push service, ${PUSH_HOST}`);
  let seen = 0;
  const isNotified = async (title) => {
    // Chromium forgets a notification if it is asked for the list while it is still showing it.
    if (title) seen = await until("the push", () => service.handled > seen && service.handled);
    await ann.isNotified(title);
  };
  const [close, open] = [() => ann.driver.goto(`${relay.url}/licences.txt`), () => ann.driver.goto(relay.url)];
  return { network, relay, service, rita, ann, isNotified, close, open };
}

for (const [name, browser, options] of [["Chromium", openChromium, {}], ["Firefox", openFirefox, FULL_ONLY]]) {
  // req: PSH-09, PSH-10, PSH-11
  test(`${name}: texts notify a closed page, and receipts, reactions and an open page do not`, options, async (t) => {
    const { service, rita, ann, isNotified, close, open } = await subscribed(t, browser);
    await ann.tap("Back", "Back", "Rita");
    const first = await rita.call("send", { to: "Ann", text: "while it is open" });
    await rita.reaches(first, "delivered", "read");
    await rita.stop();
    await ann.send("goodbye");
    await ann.hasState("goodbye", /relay/);
    await close();
    await rita.start();
    const { message_id } = (await rita.item("Ann", "the text", ({ message }) => message.text === "goodbye")).message;
    await rita.call("react", { message_id, emoji: "👍" });
    await rita.call("edit", { message_id: first.message_id, text: "edited" });
    await delay(PROMISED_MS);
    assert.equal(service.pushes.length, 0);

    const start = Date.now();
    await Promise.all(Array.from({ length: 100 }, (_, at) => rita.call("send", { to: "Ann", text: `text ${at}` })));
    await isNotified("New message");
    t.diagnostic(`notified after ${Date.now() - start} ms`);
    await open();
    await ann.sees("text 99");
    await isNotified("");
    assert.equal(service.pushes.length, 1);
  });
}

// req: PSH-11, PSH-12
test("a group's text and a request notify, and a group's reaction and a blocked contact do not", FULL_ONLY, async (t) => {
  const { network, relay, service, rita, ann, isNotified, close, open } = await subscribed(t, openChromium);
  await ann.expect("both switches", () => ann.driver.run(() => document.querySelectorAll("input:checked:enabled").length === 2));
  const olga = await network.nodeAt(relay, "Olga");
  await olga.call("group_create", { name: "Choir" });
  await ann.driver.goto((await olga.cli("groups", "link", "Choir", "--open")).web_address);
  await ann.tap("Ask to join");
  await ann.tap("Rita", "Contact details", "Block…", "Block Rita", "Back", "Back", "Choir");
  await ann.send("hello all");
  await ann.hasState("hello all", /device/);
  await ann.tap("Back");
  const invite = await ann.ownInvite();
  await close();
  const { message_id } = (await olga.item("group:Choir", "the text", ({ message }) => message.text === "hello all")).message;
  await olga.call("react", { message_id, emoji: "👍" });
  await rita.reaches(await rita.call("send", { to: "Ann", text: "blocked" }), "at relay");
  await delay(PROMISED_MS);
  assert.equal(service.pushes.length, 0);

  await olga.call("send", { to: "group:Choir", text: "at eight" });
  await isNotified("New message");
  await open();
  await ann.sees("at eight");
  await isNotified("");
  await close();
  await olga.call("add", { address: invite });
  await isNotified("New request");
});

// req: PSH-13
test("a dropped or exposed subscription is replaced, and erasing ends it", FULL_ONLY, async (t) => {
  const { relay, service, ann, isNotified } = await subscribed(t, openChromium);
  await ann.isAccessible();
  service.subscriptions.clear();
  await ann.tap("Send a test notification");
  await ann.sees("The subscription has ended");
  await ann.driver.reload();
  await until("a new subscription", () => service.subscriptions.size === 1);
  await until("the test", async () => (await ann.screen()).includes("has accepted the test") || void (await ann.tap("Send a test notification"), await ann.doesNotSee("No answer")));
  await isNotified("New message");

  const [before] = service.subscriptions.keys();
  await ann.tap("Back", "Relays", `Remove ${relay.url}`, "Remove relay");
  await until("another subscription", () => service.subscriptions.size === 1 && !service.subscriptions.has(before));
  await ann.tap("Back", "Delete everything", "Delete everything");
  await until("its end", () => service.subscriptions.size === 0);
});

test("a relay that refuses the push service names it", FULL_ONLY, async (t) => {
  const { ann } = await subscribed(t, openChromium, "10.77.0.1:9444");
  await ann.tap("Back", "Back");
  await ann.sees("Notifications are switched on, but do not work");
});
