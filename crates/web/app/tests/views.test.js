// The page and the CLI show the same warnings for the same history.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Network, ROOT, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

function printed({ command: [program, ...args] }, ...words) {
  return String(execFileSync(program, [...args.filter((word) => word !== "--json"), ...words], { input: "" }));
}

// req: DLV-34
test("a look-alike name and a copied key warn on a phone and in the CLI, also after a restart", async (t) => {
  const network = new Network(t);
  const [hana, alice] = [await network.node("Hana"), await network.node("Alice")];
  const ann = await Phone.start(network, "Ann", await hana.letPhonesJoin());
  await ann.tap("~Alice", "Say hello");
  const identity = await alice.accept("Ann");
  await hana.call("add", { address: alice.identity, name: "Alice" });
  await alice.accept("Hana");
  const [backup, passphrase] = ["backup", "passphrase"].map((name) => join(network.folder, name));
  writeFileSync(passphrase, "tin kettle moon ferry\n");
  await alice.cli("--passphrase-file", passphrase, "backup", backup);
  await ann.send("a secret");
  await ann.hasState("a secret", /device/);
  await hana.reaches(await hana.call("send", { to: "Alice", text: "a secret" }), "delivered");
  await ann.tap("Back");
  await alice.stop();

  const thief = await network.node("Thief", { prepare: (node) => node.cli("--passphrase-file", passphrase, "restore", backup) });
  for (const who of ["Ann", "Hana"]) await thief.item(who, "the resent text", ({ message }) => message.text === "a secret");
  await thief.stop();
  const impostor = await network.node("\u0410lice");
  for (const address of [identity, hana.identity]) await impostor.call("add", { address, text: "hello" });
  await until("the request", async () => (await hana.call("requests")).requests.length > 0);
  await ann.tap("~\u0410lice");
  await ann.sees("hello");
  await hana.stop();
  await hana.start();
  await hana.letPhonesJoin();
  await ann.driver.reload();

  const [alike, resent] = ["This may not be your contact Alice", "someone else may have their key"];
  assert.match(printed(hana, "requests"), new RegExp(alike));
  assert.match(printed(hana, "chat", "Alice"), new RegExp(resent));
  await ann.sees(alike);
  await ann.tap("Back", "Alice");
  await ann.sees(resent);
  await ann.tap("Close");
  await ann.doesNotSee(resent);

  await impostor.stop();
  assert.match(printed(hana, "chat", impostor.identity), new RegExp(alike));
  assert.match(printed(hana, "conversations"), /\u0410lice \(2\)/);
  await ann.tap("Back", "~\u0410lice", "Accept");
  await ann.sees("so this one is shown as \u0410lice (2)");
});

test("a message that took days shows when it was written", async (t) => {
  const network = new Network(t);
  const [hana, alice] = [await network.node("Hana"), await network.node("Alice")];
  const ann = await Phone.start(network, "Ann", await hana.letPhonesJoin());
  await ann.tap("~Alice", "Say hello");
  await alice.accept("Ann");
  await ann.sees("Connected");
  await alice.stop();
  execFileSync("faketime", ["-f", "-3d", ...alice.command, "send", "Ann", "Dinner tomorrow at 7?", "--wait", "0"]);
  await alice.start();
  await ann.sees("Dinner tomorrow at 7?");
  const { message } = await alice.item("Ann", "the text", (item) => item.message.text?.startsWith("Dinner"));
  const day = new Date(message.sent_at).toLocaleDateString("en", { dateStyle: "medium" });
  assert.ok(Date.now() - message.sent_at > 2 * 86_400_000);
  await ann.sees(", received ");
  await ann.sees(day);
  await ann.tap("Back");
  await ann.type("Search", "Dinner");
  await ann.sees(day);
});

test("a file that was meant to disappear is not sent after the timer has changed", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  await hana.call("set_timer", { who: "Ann", seconds: 3600 });
  await ann.sees("1 hour");
  // A large file takes this long to prepare.
  await ann.driver.run(() => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function hold(request) {
      if (request.do === "send_file") globalThis.release = () => post.call(this, request);
      else post.call(this, request);
    };
  });
  await ann.tap("Attach files");
  await ann.choose("File", join(ROOT, "LICENSE-MIT"));
  await ann.tap("Send");
  await ann.expect("the request", () => ann.driver.run(() => !!globalThis.release));
  await hana.call("set_timer", { who: "Ann", seconds: 0 });
  await ann.sees("turned off");
  await ann.driver.run(() => globalThis.release());
  await ann.sees("The timer for disappearing messages has changed");
  assert.equal(await ann.driver.run(() => document.querySelectorAll(".message.out").length), 0);
});

test("every text of a view is drawn", async (t) => {
  const network = new Network(t);
  const ann = await Phone.join(network, "Ann", await network.node("Hana"));
  const view = JSON.parse(readFileSync(join(ROOT, "crates/api/tests/every-text.json"), "utf8"));
  await ann.driver.page.workers()[0].evaluate((ok) => {
    const post = globalThis.postMessage;
    globalThis.postMessage = (answer) => post(answer.ok?.notices || answer.ok?.items ? { id: answer.id, ok } : answer);
  }, view);
  await ann.tap("Back", "Hana");
  await ann.sees("Bob requested 3 messages");
  const lines = await ann.driver.run(() => [...document.querySelectorAll(".notice > div > p")].map((line) => line.textContent));
  assert.equal(lines.filter((line) => !/view-|\{/.test(line)).length, view.notices.length);
  await ann.sees("2 of 3 delivered");
  const bubbles = await ann.driver.run(() => [...document.querySelectorAll(".message")].map((one) => [one.classList[1], one.querySelector(".author bdi")?.textContent ?? "", one.querySelector(".text").textContent].join(" ")));
  assert.deepEqual(bubbles, ["in Dara When?", "in Erin At six", "out  From my phone", "out  From here"]);
});

test("a draft and a mute outlast a reload", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  await ann.driver.page.locator("textarea").fill("half a thought");
  await ann.driver.run(() => document.dispatchEvent(new Event("visibilitychange")));
  await ann.tap("Contact details", "Mute");
  await ann.sees("Unmute");
  await ann.driver.reload();
  await ann.tap("Back", "Back");
  await ann.sees("half a thought");
  await hana.call("send", { to: "Ann", text: "quietly" });
  await ann.sees("quietly");
  assert.equal(await ann.driver.run(() => document.title), "torTalk");
});

test("the draft of an earlier release is put in front of a newer one", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  const who = (await hana.call("status")).identity;
  const requests = [{ do: "set_draft", who, draft: { text: "newer" } }, { do: "keep", key: "web.drafts", text: JSON.stringify({ [who]: "older" }) }];
  await ann.driver.page.workers()[0].evaluate((all) => all.forEach((one, id) => dispatchEvent(new MessageEvent("message", { data: { id: 1e6 + id, ...one } }))), requests);
  // The mute is stored after both.
  await ann.tap("Contact details", "Mute");
  await ann.sees("Unmute");
  await ann.driver.reload();
  await ann.tap("Back");
  assert.equal(await ann.driver.page.locator("textarea").inputValue(), "older\nnewer");
});

test("typing goes on through the contact's key change", async (t) => {
  const network = new Network(t);
  const [hana, bob] = [await network.node("Hana"), await network.node("Bob")];
  const ann = await Phone.start(network, "Ann", await hana.letPhonesJoin());
  await ann.tap("~Bob", "Say hello");
  await bob.accept("Ann");
  await ann.sees("Connected");
  const field = await ann.driver.page.$("textarea");
  await field.fill("before, ");
  await bob.stop();
  execFileSync(bob.command[0], [...bob.command.slice(1), "recovery", "stolen"], { input: `${bob.recoveryCode}\n` });
  await bob.start();
  await ann.sees("has a new key");
  assert.ok(await field.evaluate((own) => own === document.activeElement), "the same field has the focus");
  await ann.driver.page.keyboard.type("and after");
  await ann.tap("Send");
  await bob.item("Ann", "the whole text", ({ message }) => message.text === "before, and after");
});
