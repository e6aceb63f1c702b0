// A link with a relay's invite code. `first-contact.test.js` has the other links.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Network, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

test("a relay's code in the address registers, and each refusal has its reason", async (t) => {
  const network = new Network(t);
  const relay = await network.relay({ more: "--registration invite --contact help@relay.example" });
  const [, code] = /^code (.*)/m.exec(relay.admin("invite", "create", "--uses", "1"));
  const ann = await Phone.start(network, "Ann", `${relay.url}/#${code}`);
  await until("her mailboxes", () => relay.admin("status").startsWith("mailboxes 2"));

  const bob = await (await ann.newProfile("Bob")).begin(relay.url);
  await bob.sees("This relay needs an invite code");
  await bob.tap("Relays");
  await bob.sees("help@relay.example");
  await bob.type("Relay address", `${relay.url}#wrong`);
  await bob.tap("Add");
  await bob.sees("mistyped, revoked or used up");
  await bob.driver.goto(`${relay.url}/#${code}`);
  await bob.sees("Use the invite code in this link");
  await bob.tap("Add");
  await bob.sees("Connected");

  const rita = await network.nodeAt({ ...relay, url: `${relay.url}#${code}` }, "Rita");
  await assert.rejects(rita.cli("address", "--web"), ({ stdout, stderr }) => (stdout + stderr).includes("open to new users"));
});
