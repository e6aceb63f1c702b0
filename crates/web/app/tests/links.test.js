// Links that open the page: invites, groups, and a relay's invite code.

import assert from "node:assert/strict";
import { test } from "node:test";
import { FULL_ONLY } from "./support/browsers.js";
import { Network, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

// req: WEB-19, WEB-20
test("a link and a name start a chat, and an existing profile is asked first", async (t) => {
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
  await ann.sees("You trust the operator");
  await ann.isAccessible();
  assert.equal(await ann.driver.run(() => location.hash), "");
  await ann.type("Your name", "Ann");
  await ann.tap("Start");
  await (await engine).continue();
  await rita.accept("Ann");

  const { address } = await olga.cli("address");
  await rita.call("send", { to: "Ann", text: `Meet Olga: ${address}` });
  await ann.tap(address);
  await ann.sees("Say hello");
  await ann.tap("Back");
  await ann.driver.goto(`${relay.url}/#${address}`);
  await ann.sees("Say hello");
  await ann.tap("Back");
  await ann.sees("Meet Olga");
  await ann.tap("Back");
  await ann.sees("Meet Olga");
  await ann.openAddContact();
  await ann.tap("For a browser", "Share");
  await ann.isAccessible();
  assert.deepEqual((await olga.call("requests")).requests, []);
  await olga.cli("add", await ann.driver.run(() => globalThis.shared.url));
  await ann.tap("Back", "Contact request", "Accept");
});

test("a known person's link says whose it is, and a dismissed one is forgotten", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const rita = await network.nodeAt(await network.relay(), "Rita");
  const [ann, { address }] = [await (await Phone.open(network, "Ann")).follow(rita), await rita.cli("address", "--web")];
  await ann.driver.goto(address);
  await ann.sees("This invite is from Rita");
  await ann.isAccessible();
  await ann.tap("Reconnect", "Contact details", "Block…", "Block Rita");
  await ann.sees("Unblock");
  await ann.driver.goto(address);
  await ann.sees("You have blocked the owner");
  await ann.tap("Back");
  await ann.sees("Safety number");
  assert.deepEqual(await ann.driver.run(() => Object.keys(sessionStorage)), []);
});

test("a group's link and a name lead into the group", FULL_ONLY, async (t) => {
  const network = new Network(t);
  const rita = await network.nodeAt(await network.relay(), "Rita");
  await rita.call("group_create", { name: "Choir" });
  const ann = await Phone.open(network, "Ann");
  await ann.driver.goto((await rita.cli("groups", "link", "Choir", "--open", "--web")).web_address);
  await ann.type("Your name", "Ann");
  await ann.tap("Start");
  await ann.sees("Members learn your name");
  await ann.tap("Ask to join", "Choir");
  await ann.send("hello all");
  await rita.item("group:Choir", "the text", ({ message }) => message.text === "hello all");
});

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
