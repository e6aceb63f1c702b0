// A group of a phone, a desktop app and command-line nodes.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { ip, Network, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

const [group, to] = ["Hikers", "group:Hikers"];

async function join(node) {
  await until("the invitation", async () => (await node.call("groups")).groups.length > 0);
  await node.call("group_change", { group, action: "accept" });
}

function receives(node, text) {
  return node.item(to, text, ({ message }) => message.text === text);
}

// req: GRP-07, GRP-13
test("both halves of a split group talk, change its members and agree afterwards", async (t) => {
  const network = new Network(t);
  const [hana, bob, dave] = [await network.node("Hana"), await network.desktop("Bob"), await network.node("Dave")];
  const ann = await Phone.join(network, "Ann", hana);
  for (const [node, name] of [[hana, "Hana"], [dave, "Dave"]]) {
    await bob.call("add", { address: node.identity, name });
    await node.accept("Bob");
  }
  await ann.tap("Back", "New", "New group", "Hana");
  await ann.type("Group name", group);
  await ann.tap("Create group");
  await join(hana);
  await ann.sees("Hana joined");
  await ann.tap("More", "Group details", "Hana", "Make owner…", "Make owner");
  await until("the handover", async () => (await hana.call("group", { group })).role === "owner");
  await ann.tap("Back");
  await hana.call("group_change", { group, action: "add", who: "Bob" });
  await join(bob);
  await bob.call("send", { to, text: "here" });
  await receives(hana, "here");
  await hana.call("group_change", { group, action: "promote", who: "Bob" });
  await until("the promotion", async () => (await bob.call("group", { group })).role === "admin");

  ip("link add far up type bridge mcast_snooping 0");
  network.atEnd(() => ip("link del far"));
  const move = (bridge) => [3, 4].forEach((port) => ip(`link set port${port} master ${bridge}`));
  move("far");
  await bob.call("group_change", { group, action: "add", who: "Dave" });
  await join(dave);
  await dave.call("send", { to, text: "from the hut" });
  await receives(bob, "from the hut");
  await bob.write(group, "typed in the window");
  await receives(dave, "typed in the window");
  await hana.call("group_change", { group, action: "promote", who: "Ann" });
  await ann.send("from the valley");
  await ann.hasState("from the valley", /1.* of .*2/);
  assert.ok(!(await hana.texts(to)).includes("from the hut"));

  move("lan");
  await ann.sees("from the hut");
  await ann.sees("typed in the window");
  await receives(bob, "from the valley");
  await ann.sees("4 members");
  await ann.send("together again");
  for (const node of [hana, bob, dave]) {
    await receives(node, "together again");
    const { members } = await node.call("group", { group });
    assert.deepEqual(Object.fromEntries(members.map(({ identity, role }) => [identity, role])), { [hana.identity]: "owner", [ann.identity]: "admin", [bob.identity]: "admin", [dave.identity]: "member" });
  }
  // He had been invited when it was written, although its author did not know.
  await receives(dave, "from the valley");
  assert.ok(!(await dave.texts(to)).includes("here"), "it was written before his invitation");
});

test("a phone joins by link through a relay, exchanges files, and archives the group", async (t) => {
  const network = new Network(t);
  const relay = await network.relay();
  const hana = await network.node("Hana", { env: relay.env });
  await hana.cli("relays", "add", relay.url);
  await hana.call("group_create", { name: group });
  const { address } = await hana.cli("groups", "link", group);
  const ann = await Phone.start(network, "Ann", relay.url);
  await ann.tap("New");
  await ann.type("Search contacts, or paste an invite", address);
  await ann.sees("Join “Hikers”?");
  await ann.isAccessible();
  await ann.tap("Ask to join");
  await ann.sees("Request sent. You can close this page.");
  await until("the request", () => hana.call("group_change", { group, action: "approve", who: "Ann" }));
  await ann.tap(group);
  const [path, content] = [`${network.folder}/map.bin`, randomBytes(300_000)];
  writeFileSync(path, content);
  await ann.sendFile("File", path, "my map");
  await hana.item(to, "her file", ({ file }) => file?.state === "complete");
  await hana.call("send_file", { to, path, caption: "your map" });
  await ann.save("your map");
  await ann.download(/map/, (bytes) => bytes.equals(content));
  await ann.tap("More", "Archive chat", "Back");
  await ann.sees("Archived (");
});

// req: GRP-68, GRP-72
test("a phone without a relay uses a link's for that group, until it makes it its own", async (t) => {
  const network = new Network(t);
  const relay = await network.relay();
  const hana = await network.nodeAt(relay, "Hana");
  await hana.call("group_create", { name: group });
  const { address } = await hana.cli("groups", "link", group, "--open");
  const ann = await Phone.start(network, "Ann", relay.url);
  await ann.tap("Settings", "Relays", `Remove ${relay.url}`, "Remove relay");
  await ann.doesNotSee(relay.url);
  await ann.tap("Back", "Back", "New");
  await ann.type("Search contacts, or paste an invite", address);
  await ann.tap("Ask to join");
  await until("the admission", async () => (await hana.call("group", { group })).members.some(({ role }) => role === "member"));
  await hana.call("send", { to, text: "welcome" });
  await ann.sees("welcome");
  await ann.tap("Settings", "Relays");
  await ann.sees("Only for Hikers");
  await ann.isAccessible();
  await ann.tap("Make it my relay");
  await ann.doesNotSee("Only for Hikers");
  await ann.sees("invite or link");
});
