// The chat screen: cards for links, gestures, voice messages and dialogs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Hikers, group, to } from "./support/hikers.js";
import { Network } from "./support/network.js";
import { Phone } from "./support/phone.js";
import { touch } from "./support/touch.js";

test("a link is a card, a known one opens its chat, and quotes and pins name it", async (t) => {
  const hikers = await (await Hikers.meet(new Network(t))).foundedByHana();
  const { ann, hana, network } = hikers;
  const olga = await network.node("Olga");
  await hana.call("group_create", { name: "Choir" });
  const links = [(await olga.call("address")).address, (await hana.cli("groups", "link", "Choir")).address, (await hana.call("address")).address];
  let message_id;
  for (const text of [`Meet her: ${links[0]}`, ...links.slice(1)]) ({ message_id } = await hana.call("send", { to, text }));
  await hana.call("reply", { message_id, text: "That is mine" });
  await hana.call("group_pin", { message_id, pinned: true });
  await ann.shows(".link-card :is(strong, button)", ["Somebody new", "Add contact", "Choir", "View group", "Hana", "Open chat"]);
  await ann.shows(".pin bdi, .quote", ["Invite of Hana", "Invite of Hana"]);
  assert.doesNotMatch(await ann.screen(), /mesh:/);
  await ann.isAccessible();

  for (const [button, question] of [["Add contact", "Say hello"], ["View group", "Ask to join"]]) {
    await ann.tap(button);
    await ann.sees(question);
    await ann.driver.run(() => history.back());
    await ann.doesNotSee(question);
  }
  assert.deepEqual((await olga.call("requests")).requests, []);
  await ann.tap("Open chat");
  await ann.shows("h1", ["Hana"]);
});

for (const [locale, sign] of [["en-US", 1], ["fa-IR", -1]]) {
  test(`a swipe towards the end of the line starts a reply, in ${locale}`, async (t) => {
    const network = new Network(t);
    const hana = await network.node("Hana");
    const ann = await Phone.join(network, "Ann", hana);
    await ann.driver.page.addInitScript((tag) => Object.defineProperty(navigator, "languages", { value: [tag] }), locale);
    await ann.driver.reload();
    for (const text of ["this one", "not this one"]) await hana.call("send", { to: "Ann", text });
    await ann.sees("not this one");
    const swipe = async (text, right, down) => {
      const { y } = await ann.driver.page.getByText(text, { exact: true }).boundingBox();
      await touch(ann, ...[0, 0.3, 0.6, 1].map((share) => [[206 + share * right, y + 10 + share * down]]));
    };
    // The wrong way, too short, and a scroll.
    for (const [right, down] of [[-90, 0], [40, 0], [70, -120]]) await swipe("not this one", sign * right, down);
    assert.deepEqual(await ann.all(".composer .quote, dialog"), []);
    await swipe("this one", sign * 90, 0);
    await ann.shows(".composer .quote bdi", ["this one"]);
    await ann.shows("textarea:focus", [""]);
    await ann.driver.page.keyboard.type("yes");
    await ann.driver.page.locator(".composer [type=submit]").tap();
    await hana.item("Ann", "the reply", ({ reply_to }) => reply_to?.text === "this one");
  });
}

test("a recording is heard before it is sent, and the next voice message follows", async (t) => {
  const network = new Network(t);
  const rita = await network.nodeAt(await network.relay(), "Rita");
  const ann = await Phone.open(network, "Ann", { args: ["--use-fake-device-for-media-stream"], permissions: ["microphone"] });
  await ann.follow(rita);
  const playing = () => ann.driver.run(() => [...document.querySelectorAll(".voice")].findIndex((one) => one.querySelector("[aria-label='Pause playback']") && one.querySelector("input").valueAsNumber > 0));
  const record = async (...ending) => {
    await ann.tap("Record a voice message");
    await ann.expect("two seconds", async () => /Recording 0:0[2-9]/.test(await ann.screen()));
    await ann.tap(...ending);
  };
  await record("Stop recording", "Play");
  await ann.expect("the recording to play", async () => (await playing()) === 0);
  assert.deepEqual(await ann.all(".message .voice"), []);
  await ann.isAccessible();
  await ann.tap("Send");
  await record("Send recording");
  await ann.expect("two voice messages", async () => (await ann.all(".message .voice[aria-busy=false]")).length === 2);
  await ann.send("not a voice");
  await record("Send recording");
  await ann.expect("three voice messages", async () => (await ann.all(".message .voice[aria-busy=false]")).length === 3);

  await ann.driver.page.getByLabel("Play", { exact: true }).first().tap();
  await ann.expect("the second to play", async () => (await playing()) === 1);
  await ann.expect("the end", async () => (await ann.all(".voice input")).length === 3 && (await ann.driver.run(() => [...document.querySelectorAll(".voice input")].every(({ value }) => value === "0"))));
  assert.deepEqual(await ann.all("[aria-label='Pause playback']"), []);
});

test("the chat screen is fetched after the first screen, and again if that has failed", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  const [other, fetched] = [await ann.newProfile("Bob"), []];
  other.driver.page.on("request", (request) => fetched.push(request.url()));
  await other.driver.goto(await hana.letPhonesJoin());
  await other.sees("Your name");
  assert.doesNotMatch(fetched.join(), /\/screen-/);

  await ann.driver.page.route("**/screen-*.js", (route) => route.abort());
  await ann.driver.reload();
  await ann.sees("could not be loaded");
  await ann.isAccessible();
  await ann.driver.page.unroute("**/screen-*.js");
  await ann.tap("Try again");
  await ann.sees("Connected");
  await ann.send("back again");
});

test("the forwarding list has digits only for chats that read alike, and deleting is asked briefly", async (t) => {
  const hikers = await (await Hikers.meet(new Network(t))).foundedByHana();
  const { ann, hana } = hikers;
  const rows = async () => (await ann.all("dialog .option .lines")).map((row) => row.replace(/[0-9a-f]{4} [0-9a-f]{4}/, "DIGITS")).toSorted();
  await ann.send("pass it on");
  await ann.actOn("pass it on", "Forward");
  assert.deepEqual(await rows(), ["Hana", "Hikers 2 members", "Note to self"]);
  await ann.isAccessible();
  await ann.tap("Cancel", "Back");
  await hana.call("group_create", { name: group.toLowerCase(), people: ["Ann"] });
  await ann.tap(group.toLowerCase(), "Join group");
  await ann.send("and this");
  await ann.actOn("and this", "Forward");
  assert.deepEqual((await rows()).map((row) => row.includes("DIGITS")), [false, true, false, true]);

  await ann.tap("Cancel");
  await ann.actOn("and this", "Delete");
  await ann.sees("Recipients and backups may keep copies");
  assert.doesNotMatch(await ann.screen(), /leaves a marker/);
  await ann.isAccessible();
  await ann.driver.page.getByText("Details", { exact: true }).tap();
  await ann.sees("leaves a marker");
});
