// A group's chat on a phone: names, lines, mentions, pins, and leaving.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Hikers, group, to } from "./support/hikers.js";
import { Network } from "./support/network.js";
import { PHOTO } from "./support/phone.js";

test("authors have names and marks, and arrivals are folded", async (t) => {
  const hikers = await (await Hikers.meet(new Network(t))).foundedByHana();
  const { ann, hana } = hikers;
  const [carol] = [await hikers.add("Carol"), await hikers.add("Dana")];
  await ann.expect("one line", async () => /and \d others? joined · Show/.test(await ann.screen()));
  assert.doesNotMatch(await ann.screen(), /Dana joined/);
  await ann.tap("Show");
  await ann.sees("~Dana joined");

  const impostor = await hikers.add("Hana", "Impostor");
  for (const [node, text] of [[carol, "one"], [carol, "two"], [impostor, "three"], [hana, "four"]]) {
    await node.call("send", { to, text });
    await ann.expect(text, async () => (await ann.texts()).includes(text));
  }
  assert.deepEqual(await ann.all(".author"), ["~Carol", "~Hana Not your contact Hana", "Hana"]);
  assert.equal((await ann.all(".message .face")).length, 3);
  await ann.isAccessible();
  await ann.tap("Not your contact Hana");
  await ann.sees("Anyone can choose any name");
  assert.deepEqual(await ann.all("dialog .option"), ["Message Sends a contact request", "Block…"]);
  await ann.isAccessible();
  await ann.tap("Block…", "Block", "More", "Group details");
  await ann.expect("the name of the blocked member", async () => (await ann.all(".people .option")).some((row) => /~Hana.*Blocked/.test(row)));
  await ann.tap("Back");

  await carol.cli("send", to, "--file", PHOTO);
  await ann.expect("the photo below its author's whole name", () => ann.driver.run(() => {
    const [bubble, name, photo] = ["", " .author bdi", " .picture"].map((part) => document.querySelector(`.bubble:has(.picture)${part}`).getBoundingClientRect());
    return name.width > 20 && name.top >= bubble.top && name.bottom <= photo.top;
  }));
});

test("a mention is completed and highlighted, and other text stays as typed", async (t) => {
  const hikers = await (await Hikers.meet(new Network(t))).foundedByHana();
  const { ann } = hikers;
  const carol = await hikers.add("Carol Meier", "Carol");
  await ann.sees("3 members");
  await ann.type("Message Hikers", "😀 Thanks @Ca");
  await ann.shows(".picker .person", ["~Carol Meier"]);
  await ann.isAccessible();
  await ann.driver.page.keyboard.press("Enter");
  await ann.expect("the highlight", async () => /^@~?Carol Meier$/.test((await ann.all(".highlights mark")).join()));
  await ann.driver.page.keyboard.type("and ");
  await ann.driver.page.keyboard.type("@H");
  await ann.driver.page.locator(".picker button").tap();
  await ann.tap("Send");
  await carol.item(to, "her mention", ({ mentions_me, message }) => mentions_me && /^😀 Thanks @.* and @~?Hana$/.test(message.text));
  await ann.expect("both mentions", async () => (await ann.all(".mention")).length === 2);

  await ann.tap("Back");
  await carol.call("send", { to, text: "@Ann see @ann_bikes and `@Ann/maps`" });
  await ann.expect("the badge", () => ann.driver.run(() => !!document.querySelector("[aria-label='You were mentioned']")));
  await ann.tap(group);
  await ann.sees("see @ann_bikes and @Ann/maps");
  assert.deepEqual(await ann.all(".mention.me"), ["@Ann"]);
});

test("the pin bar cycles through three pins, and a pin ends with its message", async (t) => {
  const { ann, hana } = await (await Hikers.meet(new Network(t))).foundedByAnn();
  for (const text of ["north gate", "bring water", "seven sharp"]) {
    await ann.send(text);
    await ann.actOn(text, "More", "Pin for everyone");
    await ann.shows(".pin bdi", [text]);
  }
  for (let count = 0; count < 30; count += 1) await hana.call("send", { to, text: `chatter ${count}` });
  await ann.sees("chatter 29");
  for (const text of ["seven sharp", "bring water", "north gate"]) {
    await ann.shows(".pin bdi", [text]);
    await ann.tap("Pinned by you");
    await ann.shows(".marked .text", [text]);
    await ann.expect("the pinned message on the screen", () => ann.driver.run(() => document.querySelector(".marked").getBoundingClientRect().top > document.querySelector(".pin").getBoundingClientRect().bottom));
  }
  await ann.isAccessible();
  await ann.actOn("seven sharp", "More", "Unpin");
  await ann.shows(".pin bdi", ["bring water"]);
  await ann.actOn("bring water", "Delete", "Delete for everyone");
  await ann.shows(".pin bdi", ["north gate"]);
});

test("an invitation states the timer, and a plain member sees the settings as text", async (t) => {
  const { ann, hana } = await Hikers.meet(new Network(t));
  await hana.call("group_create", { name: group });
  await hana.call("set_timer", { who: to, seconds: 604_800 });
  await hana.call("group_change", { group, action: "share_history" });
  await hana.call("group_change", { group, action: "add", who: "Ann" });
  await ann.tap(group);
  await ann.expect("the facts above the buttons", async () => /disappear 1 week.*last 30 days.*Join group$/.test((await ann.all(".screen > .padded")).join()));
  await ann.tap("Join group");
  await ann.shows("header small", ["2 members · 1 week"]);
  await ann.tap("More", "Group details");
  await ann.sees("Every member can write");
  assert.deepEqual(await ann.all("main :is(button, input)"), ["", "Media, files and links", "H Hana Owner", "Leave group"]);
});

test("deleting a group's chat says that one stays a member, and offers to leave", async (t) => {
  const hikers = await (await Hikers.meet(new Network(t))).foundedByHana();
  const { ann, hana } = hikers;
  await ann.tap("More", "Delete chat…");
  await ann.sees("You stay in the group");
  assert.doesNotMatch((await ann.all("dialog")).join(), /'s device|contact/);
  await ann.tap("Delete chat");
  await ann.shows(".home .name", ["Hana"]);
  await hana.call("send", { to, text: "still here" });
  await ann.tap(group, "More", "Delete chat…", "Leave and delete");
  await hikers.hasRole(ann, undefined);
  await ann.shows(".home .name", ["Hana"]);
});

test("a refusal stays in its chat, and a group that one has left takes no forward", async (t) => {
  const hikers = await (await Hikers.meet(new Network(t))).foundedByHana();
  const { ann, hana } = hikers;
  await ann.send("x".repeat(60_000));
  await ann.expect("the refusal", async () => (await ann.all(".toast")).length > 0);
  await ann.tap("Back", "Hana");
  await ann.sees("Connected");
  assert.deepEqual(await ann.all(".toast"), []);

  await hana.call("send", { to: "Ann", text: "pass it on" });
  await ann.actOn("pass it on", "Forward");
  assert.match((await ann.all("dialog")).join(), /Hikers/);
  await ann.tap("Cancel", "Back", group, "More", "Leave group");
  await ann.asks("Leave “Hikers”?");
  await ann.tap("Leave");
  await hikers.hasRole(ann, undefined);
  await ann.tap("Back", "Hana");
  await ann.actOn("pass it on", "Forward");
  assert.doesNotMatch((await ann.all("dialog")).join(), /Hikers/);
});

test("a gap is marked above its message, and ends its author's run", async (t) => {
  const { ann, hana } = await (await Hikers.meet(new Network(t))).foundedByHana();
  // A LAN loses no messages, so the gap is added to the worker's answers.
  await ann.driver.page.addInitScript(() => {
    globalThis.Worker = class extends Worker {
      constructor(url) {
        super(url);
        this.addEventListener("message", ({ data }) => {
          for (const { message, view } of data.ok?.items ?? []) if (message.text === "after") view.gap = { id: "view-group-missing", args: {} };
        });
      }
    };
  });
  await ann.driver.reload();
  for (const text of ["before", "after"]) await hana.call("send", { to, text });
  await ann.shows(".gap, .author, .message .text", ["Hana", "before", "Messages have not arrived here yet", "Hana", "after"]);
});
