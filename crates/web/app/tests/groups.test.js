// A group of a phone and three computers.

import assert from "node:assert/strict";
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
  const [hana, bob, dave] = [await network.node("Hana"), await network.node("Bob"), await network.node("Dave")];
  const ann = await Phone.join(network, "Ann", hana);
  for (const [node, name] of [[hana, "Hana"], [dave, "Dave"]]) {
    await bob.call("add", { address: node.identity, name });
    await node.accept("Bob");
  }
  await ann.tap("Back", "New group", "Hana");
  await ann.type("Group name", group);
  await ann.tap("Create group");
  await join(hana);
  await ann.sees("Hana joined");
  await ann.tap("Group details", "Hana", "Make Hana the owner");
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
  await hana.call("group_change", { group, action: "promote", who: "Ann" });
  await ann.send("from the valley");
  await ann.hasState("from the valley", /1.* of .*2/);
  assert.ok(!(await hana.texts(to)).includes("from the hut"));

  move("lan");
  await ann.sees("from the hut");
  await receives(bob, "from the valley");
  await ann.sees("Members: 4");
  await ann.send("together again");
  for (const node of [hana, bob, dave]) {
    await receives(node, "together again");
    const { members } = await node.call("group", { group });
    assert.deepEqual(Object.fromEntries(members.map(({ identity, role }) => [identity, role])), { [hana.identity]: "owner", [ann.identity]: "admin", [bob.identity]: "admin", [dave.identity]: "member" });
  }
  assert.ok(!(await dave.texts(to)).includes("from the valley"), "its author had not admitted him");
});
