// Running a group from a phone: its settings, its members, and its end.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Hikers, group, to } from "./support/hikers.js";
import { Network, until } from "./support/network.js";
import { PHOTO } from "./support/phone.js";

function has(node, what, check) {
  return until(what, async () => check(await node.call("group", { group })));
}

test("a new group gets its picture, people, description and switches", async (t) => {
  const { ann, hana } = await Hikers.meet(new Network(t));
  await ann.tap("New");
  await ann.isAccessible();
  await ann.tap("New group");
  await ann.choose("Choose a picture", PHOTO);
  await ann.tap("Save");
  await ann.type("Add people", "nobody");
  await ann.doesNotSee("Hana");
  await ann.type("Add people", "han");
  await ann.tap("Hana");
  await ann.shows(".chips .person", ["Hana"]);
  await ann.expect("the picture", async () => (await ann.all(".naming img")).length > 0);
  await ann.isAccessible();
  await ann.type("Group name", "Walkers");
  await ann.tap("Create group", "More", "Group details", "Edit");
  await ann.type("Group name", group);
  await ann.type("Description", "Day walks.\nAll welcome.");
  await ann.tap("Save");
  await ann.shows(".hero .text", ["Day walks. All welcome."]);
  await until("the invitation", () => hana.call("group_change", { group: "Walkers", action: "accept" }));
  await until("the picture", async () => (await hana.call("avatar", { who: to })).data);
  await ann.tap("Only admins can write", "History for newcomers", "Disappearing messages", "1 week");
  await has(hana, "the settings", (line) => line.description === "Day walks.\nAll welcome." && line.announcements && line.shares_history && line.conversation.timer_s === 604_800);
  await ann.isAccessible();
  await ann.tap("History for newcomers");
  await has(hana, "no history", (line) => !line.shares_history);
});

test("one request is admitted with one tap, and several are reviewed", async (t) => {
  const network = new Network(t);
  const hikers = await (await Hikers.meet(network)).foundedByAnn();
  const { ann } = hikers;
  await ann.tap("More", "Group details", "Group link", "Use a link with approval");
  await ann.sees("Approve new members");
  await ann.isAccessible();
  const link = await ann.copy("Copy link");
  await ann.tap("Back");
  const [noor, omar] = [await network.node("Noor"), await network.node("Omar")];
  for (const node of [noor, omar]) await node.call("group_join", { link });
  await ann.sees("2 requests to join");
  await ann.tap("Review");
  await ann.driver.page.locator(".applicant", { hasText: "Omar" }).getByText("Decline").tap();
  await ann.doesNotSee("Omar");
  await ann.tap("Back");
  await ann.sees("Asks to join");
  assert.deepEqual(await ann.all(".notices"), []);
  await ann.isAccessible();
  await ann.tap("Admit");
  await hikers.hasRole(noor, "member");

  await ann.tap("More", "Group details", "Group link", "Approve new members");
  await ann.sees("is let in when");
  await ann.tap("Revoke link");
  await ann.asks("Revoke link and its requests");
  await ann.tap("Revoke link");
  await ann.doesNotSee("Until");
});

test("a member's sheet sends a contact request, and removes a spammer after asking", async (t) => {
  const hikers = await (await Hikers.meet(new Network(t))).foundedByAnn();
  const { ann } = hikers;
  const [carol, spammer] = [await hikers.add("Carol"), await hikers.add("Spammer")];
  await spammer.call("send", { to, text: "buy now" });
  await ann.sees("buy now");
  await ann.tap("~Spammer");
  await ann.sees("Admitted by Hana");
  await ann.tap("Remove as spammer…");
  await ann.asks("Remove ~Spammer as a spammer?");
  await ann.tap("Cancel", "~Spammer", "Remove as spammer…", "Remove and delete");
  await ann.doesNotSee("buy now");
  await hikers.hasRole(spammer, undefined);

  await ann.tap("More", "Group details", "~Carol", "Make owner…");
  await ann.asks("Make ~Carol the owner?");
  await ann.tap("Cancel", "~Carol", "Remove from group…");
  await ann.asks("Remove ~Carol?");
  await ann.tap("Cancel", "~Carol", "Message");
  await ann.expect("her chat", async () => /Carol/.test(await ann.all("h1")));
  await carol.accept("Ann");
  await ann.send("only for you");
  await carol.item("Ann", "the private text", ({ message }) => message.text === "only for you");

  await ann.tap("Back", "Carol", "Remove from group…", "Remove");
  await hikers.hasRole(carol, undefined);
  await ann.tap("Add people", "Carol", "Invite");
  await hikers.hasRole(carol, "invited");
});

test("a shortened list of members includes look-alikes", async (t) => {
  const hikers = await (await Hikers.meet(new Network(t))).foundedByHana();
  for (const name of ["Bea", "Cem", "Dan", "Eva", "Fay", "Gus"]) await hikers.add(name);
  for (const folder of ["Sam1", "Sam2"]) await hikers.add("Sam", folder);
  const { ann } = hikers;
  await ann.tap("More", "Group details");
  await ann.expect("both with digits", async () => (await ann.all(".person")).filter((name) => /^~Sam [\da-f]{4} [\da-f]{4}/.test(name)).length === 2);
  await ann.doesNotSee("Gus");
  await ann.tap("Show all");
  await ann.sees("~Gus");
});

test("an owner is warned before erasing the profile, and hands over before leaving", async (t) => {
  const hikers = await (await Hikers.meet(new Network(t))).foundedByAnn();
  const { ann } = hikers;
  const carol = await hikers.add("Carol");
  await ann.tap("Back", "Settings", "Delete everything");
  await ann.sees("without an owner: Hikers");
  await ann.tap("Cancel", "Back", group, "More", "Leave group");
  await ann.asks("Choose a new owner");
  await ann.isAccessible();
  await ann.tap("~Carol", "Hand over and leave");
  await hikers.hasRole(carol, "owner");
  await hikers.hasRole(ann, undefined);
});

test("an owner ends the group in place of choosing a new owner", async (t) => {
  const { ann, hana } = await (await Hikers.meet(new Network(t))).foundedByAnn();
  await ann.send("thank you all");
  await ann.tap("More", "Leave group", "End group…");
  await ann.asks("End “Hikers” for everybody?");
  await ann.tap("End group");
  await has(hana, "the end", (line) => line.closed);
  await ann.sees("This group has ended");
  assert.deepEqual([await ann.texts(), await ann.all(".composer")], [["thank you all"], []]);
});

test("an admin carries a group on, and its old chat leads to the new one", async (t) => {
  const { ann, hana } = await (await Hikers.meet(new Network(t))).foundedByHana();
  await hana.call("group_change", { group, action: "promote", who: "Ann" });
  await ann.send("in the old one");
  await ann.tap("More", "Group details", "Carry on without the owner…");
  await ann.asks("Carry “Hikers” on in a new group?");
  await ann.tap("Carry on");
  await ann.send("in the new one");
  await ann.shows(".message .text", ["in the new one"]);
  await ann.tap("Back", "Back");
  await ann.sees("in the old one");
  await ann.tap("Open it");
  await ann.shows(".message .text", ["in the new one"]);
});

test("the settings for groups outlast a reload", async (t) => {
  const { ann } = await Hikers.meet(new Network(t));
  const field = (label) => ann.driver.page.getByLabel(label);
  await ann.tap("Settings");
  await ann.expect("the default", () => field("Contact requests from groups").isChecked());
  await ann.tap("Contact requests from groups", "Storage");
  await field("Limit for each group").selectOption("64");
  await field("Limit for all groups").selectOption("256");
  const limits = async () => `${await field("Limit for each group").inputValue()} ${await field("Limit for all groups").inputValue()}`;
  // A query is answered after the changes before it are stored.
  await ann.tap("Back", "Storage");
  await ann.expect("the limits", async () => (await limits()) === "64 256");
  await ann.driver.reload();
  await ann.expect("the limits", async () => (await limits()) === "64 256");
  await ann.tap("Back", "Contact requests from groups");
  await ann.expect("the switch to have been off", () => field("Contact requests from groups").isChecked());
});
