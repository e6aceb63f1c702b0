// The installable app on https, with a relay as its only route, in every browser.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { BROWSERS } from "./support/browsers.js";
import { Network, until } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";

for (const [name, browser] of Object.entries(BROWSERS)) {
  // req: RLY-85
  test(`${name}: first contact, texts and photos through a relay, and a start without it`, async (t) => {
    const network = new Network(t);
    const relay = await network.relay();
    const rita = await network.node("Rita", { env: relay.env });
    await rita.call("add_relay", { url: relay.url });
    const { address } = await rita.cli("address");

    const ann = await Phone.start(network, "Ann", relay.url, { browser });
    await ann.openAddContact();
    await ann.type("Their invite", `Here is my invite: ${address} (see you)`);
    await ann.tap("Say hello");
    await rita.accept("Ann");
    await ann.send("through the relay");
    await ann.hasState("through the relay", /device/);
    await rita.reaches(await rita.call("send", { to: "Ann", text: "got it" }), "delivered", "read");
    await ann.sees("got it");

    await rita.cli("send", "Ann", "from afar", "--file", PHOTO, "--wait", "0");
    await ann.sendFile("Picture or video", PHOTO, "from the phone");
    await rita.item("Ann", "the photo", ({ message, file }) => message.text === "from the phone" && file.readable);
    await ann.seesPicture("from afar", "600x800");

    // This is too large to travel inside its message, so it goes through the blob service.
    const [source, content] = [join(network.folder, "map.bin"), randomBytes(12_000_000)];
    writeFileSync(source, content);
    await ann.sendFile("File", source, "the map");
    const { message_id } = (await rita.item("Ann", "the offer", ({ file }) => file?.name === "map.bin")).message;
    await rita.call("start_file", { message_id });
    await rita.item("Ann", "the file", ({ file }) => file?.name === "map.bin" && file.readable);
    await rita.call("forward", { message_id, to: "Ann" });
    await ann.tap("Download");
    await rita.item("Ann", "its way back", ({ message, file }) => message.direction === "out" && file?.name === "map.bin" && file.state === "complete");
    await ann.save("the map");
    await ann.download(/^map\.bin$/, (bytes) => bytes.equals(content));

    await ann.expect("the service worker", () => ann.driver.run(async () => (await navigator.serviceWorker.getRegistration())?.active?.state === "activated"));
    await relay.stop();
    await ann.driver.kill();
    await ann.launch();
    await ann.driver.goto(relay.url);
    await ann.sees("None of your relays is connected");
    await ann.tap("Rita");
    await ann.send("written offline");
    await ann.hasState("written offline", /Waiting/);
    await relay.start();
    await until("the waiting message", async () => (await rita.texts("Ann")).includes("written offline"), 90_000);
    assert.equal((await rita.texts("Ann")).length, 7);
  });
}

test("the manual's first steps lead from the package's QR code to the app on https", async (t) => {
  const network = new Network(t);
  const relay = await network.packagedRelay();
  assert.equal(relay.link, "https://relay.example");
  await Phone.start(network, "Ann", relay.link, { args: [`--host-resolver-rules=MAP relay.example ${relay.address}`] });
  await until("both mailboxes", () => relay.status().startsWith("mailboxes 2"));
});

test("behind the documented nginx, a relay serves the page, browsers and gRPC", async (t) => {
  const network = new Network(t);
  const relay = await network.relay({ isProxied: true });
  const rita = await network.node("Rita", { env: relay.env });
  await rita.call("add_relay", { url: relay.url });
  const { address } = await rita.cli("address");
  const ann = await Phone.start(network, "Ann", relay.url);
  await ann.openAddContact();
  await ann.type("Their invite", address);
  await ann.tap("Say hello");
  await rita.accept("Ann");
  await rita.call("send", { to: "Ann", text: "through nginx" });
  await ann.sees("through nginx");
  assert.doesNotMatch(await ann.screen(), /no relay/);

  const lena = await network.node("Lena");
  await ann.tap("Back");
  await ann.openAddContact();
  await ann.type("Their invite", (await lena.cli("address")).address);
  await ann.tap("Say hello");
  await ann.sees("This contact has no relay");

  await ann.tap("Back", "Settings", "Relays");
  await ann.type("Relay address", "not a url");
  await ann.tap("Add");
  await ann.sees("Enter an address like");
  assert.doesNotMatch(await ann.screen(), /settings\.toml/);
});
