// A relay changes its name by the steps of docs/relay/backup.md, and a phone follows it.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Network, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

test("a page is told of its relay's new name, moves there, and still gets messages", async (t) => {
  const network = new Network(t);
  const relay = await network.relay({ more: "--authority old.example:8443" });
  const rita = await network.nodeAt(relay, "Rita");
  const args = [`--host-resolver-rules=MAP old.example ${new URL(relay.url).hostname}`];
  const ann = await Phone.start(network, "Ann", "https://old.example:8443", { args });
  await ann.openAddContact();
  await ann.type("Their invite", (await rita.cli("address")).address);
  await ann.tap("Say hello");
  await rita.accept("Ann");
  await ann.tap("Back");
  const cardNames = (host) => until(`a card with ${host}`, async () => (await rita.call("contact_relays", { who: "Ann" })).relays.map(({ address }) => address).join() === host);
  await cardNames("old.example:8443");

  await relay.stop();
  writeFileSync(join(relay.folder, "data/relay.toml"), `moved_to = "${relay.url}"`);
  await relay.start();
  await ann.sees("old.example:8443 is moving", 90_000);
  await ann.tap("Move", "Back up…");
  await ann.type("Backup passphrase", "moving day");
  await ann.type("Confirm passphrase", "moving day");
  await ann.tap("Save backup");
  const backup = await ann.download(/\.tortalk$/, (bytes) => bytes.length > 10_000);

  await ann.driver.goto(relay.url);
  await ann.chooseBackup(backup);
  await ann.type("Backup passphrase", "moving day");
  await ann.tap("Restore", "Move", "Use the new address");
  await ann.doesNotSee("is moving");
  await cardNames(new URL(relay.url).host);

  // From here on the browser cannot resolve the old name.
  await ann.driver.kill();
  args.pop();
  await ann.launch();
  await ann.driver.goto(relay.url);
  await ann.tap("Rita");
  await rita.call("send", { to: "Ann", text: "found you" });
  await ann.sees("found you");
});
