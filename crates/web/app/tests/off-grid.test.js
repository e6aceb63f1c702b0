// A phone that carries for everyone, and the program that its page offers.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { Network, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

test("a phone exchanges wrappers, and its page offers the program that the host shows", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  await ann.tap("Back", "Settings", "Carry for everyone");
  await ann.sees("Carried:");
  const carried = async (node) => (await node.call("routes")).pool;
  await hana.cli("carry", "on");
  await until("the cards of both", async () => (await carried(hana)).wrappers === 4, 120_000);
  assert.equal((await carried(hana)).neighbours, 1);
  await ann.expect("the same on the phone", async () => /Carried: \W?4/.test(await ann.screen()));

  await ann.sees("plain http");
  const { packages: [{ name, sha256 }] } = await hana.cli("share");
  await ann.driver.tap((name) => document.querySelector(`a[download="${name}"]`), name);
  await ann.download(/^tortalk-.*\.zip$/, (bytes) => createHash("sha256").update(bytes).digest("hex") === sha256);
});

test("sending through neighbours says what it reveals, and ends with carrying", async (t) => {
  const network = new Network(t);
  const ann = await Phone.join(network, "Ann", await network.node("Hana"));
  await ann.tap("Back", "Settings", "Send through neighbours");
  for (const text of ["which relay you use", "roughly where you are", "cannot share"]) await ann.sees(text);
  const toggle = ann.driver.page.getByRole("switch");
  await toggle.tap();
  await ann.sees("Not in use now");
  await ann.sees("You have no relay");
  await ann.isAccessible();

  await ann.tap("Back");
  await ann.sees("Carried:");
  await ann.tap("Carry for everyone");
  await ann.expect("both to be off", async () => !/Carried:|Not in use now/.test(await ann.screen()));
  await ann.tap("Send through neighbours");
  assert.equal(await toggle.isChecked(), false);
});

test("a chat whose relay is out of reach offers sending through neighbours", async (t) => {
  const network = new Network(t);
  const relay = await network.relay({ isPublic: true });
  const bob = await network.node("Bob", { env: relay.env });
  bob.host.ip("route add default dev wlan0");
  await bob.cli("relays", "add", relay.url);
  const ann = await Phone.start(network, "Ann", await (await network.node("Hana")).letPhonesJoin());
  await ann.openAddContact();
  await ann.type("Their invite", (await bob.cli("address")).address);
  await ann.driver.page.keyboard.press("Enter");
  await ann.tap("Say hello");
  await bob.accept("Ann");
  await ann.sees("Connected");
  await Promise.all([relay.stop(), bob.stop()]);
  await ann.send("we are safe");
  await ann.sees("Send through neighbours");
  await ann.isAccessible();
  await ann.tap("Send through neighbours");
  await ann.sees("which relay you use");
});
