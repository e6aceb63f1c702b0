// What a chat says while something waits: a request, an upload, or a message without a route.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Network } from "./support/network.js";
import { Phone } from "./support/phone.js";

async function start(t) {
  const network = new Network(t);
  const relay = await network.relay();
  const rita = await network.nodeAt(relay, "Rita");
  return { network, relay, rita, ann: await (await Phone.open(network, "Ann")).follow(rita) };
}

/** Returns true if the browser would ask before leaving the page. */
function wouldAsk(phone) {
  return phone.driver.run(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
}

test("a lost route is one sentence and one button, with details on a tap", async (t) => {
  const { relay, rita, ann } = await start(t);
  await relay.stop();
  await ann.send("Are you there?");
  await ann.shows(".notice .button", ["Try again"]);
  assert.equal((await ann.all(".warning")).length, 1);
  assert.equal((await ann.all(".notice p")).length, 1);
  await ann.shows("header small", ["Not connected"]);
  assert.match((await ann.all(".meta")).at(-1), /^Waiting/);
  await ann.isAccessible();
  await ann.driver.page.locator(".notice p").tap();
  await ann.expect("the details", async () => (await ann.all(".notice p")).length > 1);
  await ann.isAccessible();

  await ann.driver.run(() => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function note(request) {
      globalThis.hasTried ||= request.do === "try_again";
      post.call(this, request);
    };
  });
  await ann.tap("Try again");
  assert.ok(await ann.driver.run(() => globalThis.hasTried));
  await relay.start();
  await rita.item("Ann", "the text", ({ message }) => message.text === "Are you there?");
  await ann.shows(".warning", []);
});

test("a remedy that a page lacks gives way to the next, which opens the details", async (t) => {
  const network = new Network(t);
  const ann = await Phone.join(network, "Ann", await network.node("Hana"));
  // A test cannot set the browser's clock, so the notice is added to the worker's answers.
  await ann.driver.page.workers()[0].evaluate(() => {
    const [post, text] = [globalThis.postMessage, (id) => ({ id, args: {} })];
    const actions = [["set_clock", "set-clock"], ["how_to_fix", "how-to-fix"], ["show_relays", "show-relays"]].map(([action, id]) => ({ action, label: text(`view-action-${id}`) }));
    globalThis.postMessage = (answer) => {
      answer.ok?.notices?.push({ severity: "warning", topic: "clock", text: text("view-keeps-trying"), details: [text("view-check-clock")], actions });
      post(answer);
    };
  });
  await ann.tap("Back", "Hana");
  await ann.shows(".notice button:not(.disclose)", ["How to fix"]);
  await ann.tap("How to fix");
  await ann.sees("Check this device's clock first");
  await ann.tap("Relay status");
  await ann.shows("h1", ["Relays"]);
});

test("a request shows where it is until it is accepted, and the header stays short", async (t) => {
  const network = new Network(t);
  const relay = await network.relay();
  const dana = await Phone.start(network, "Dana", relay.url);
  const ann = await (await dana.newProfile("Ann")).begin(relay.url);
  const invite = await dana.ownInvite();
  await ann.openAddContact();
  await ann.type("Their invite", invite);
  await ann.tap("Say hello");
  await ann.sees("You can close this page");
  assert.match((await ann.all(".waiting > div > h2")).join(), /^Waiting for .* to accept$/);
  await ann.shows("header small", ["Request sent"]);
  await ann.isAccessible();
  await ann.send("from the choir");
  await ann.hasState("from the choir", /At the relay/);
  await dana.tap("Back", "Contact request");
  await dana.sees("from the choir");
  await dana.tap("Accept");
  await ann.shows(".waiting", []);
  await ann.shows("header small", ["Reachable when they open torTalk"]);
});

test("an upload says to keep the page open, and is at the relay only when it is there", async (t) => {
  const { network, rita, ann } = await start(t);
  const path = join(network.folder, "large.bin");
  writeFileSync(path, randomBytes(4_000_000));
  await rita.stop();
  assert.equal(await wouldAsk(ann), false);
  execFileSync("tc", "qdisc add dev lan root tbf rate 400kbit burst 16kb latency 200ms".split(" "));
  await ann.sendFile("File", path, "the map");
  await ann.sees("Keep this page open");
  await ann.hasState("the map", /Sending/);
  await ann.isAccessible();
  await ann.tap("Back");
  assert.equal(await wouldAsk(ann), true);
  await ann.tap("Rita");
  execFileSync("tc", "qdisc del dev lan root".split(" "));
  await ann.hasState("the map", /At the relay/);
  await ann.doesNotSee("Keep this page open");
  assert.equal(await wouldAsk(ann), false);
});
