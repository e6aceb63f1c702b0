// An album stays one bubble, and each action takes exactly the pictures that it shows.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { Network, ROOT, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

const path = join(ROOT, "crates/media/tests/fixtures/gps.jpg");

/** A text has marks of direction around its arguments. */
function labelled({ driver: { page } }, label) {
  return page.getByLabel(new RegExp(`^\\W*${label.replaceAll(/\W+/g, "\\W+")}\\W*$`));
}

/** Hana sends an album of five. `between` runs after its second picture. */
async function start(t, between) {
  const hana = await new Network(t).node("Hana");
  const ann = await Phone.join(hana.network, "Ann", hana);
  const ids = [];
  for (const caption of ["The walk", "", "", "The hut", ""]) {
    ids.push((await hana.call("send_file", { to: "Ann", path, caption, media: { kind: "picture", album: "0123456789abcdef" } })).message_id);
    if (ids.length === 2) await between?.(hana);
  }
  const hasAlbums = (...sizes) => ann.expect(`albums of ${sizes}`, async () => String(await ann.driver.run(() => [...document.querySelectorAll(".album")].map((album) => album.children.length))) === String(sizes));
  const openMenu = () => ann.driver.page.locator(".message:has(.album) .meta").first().tap();
  const received = async () => (await hana.call("files", { with: "Ann" })).items.filter(({ message }) => message.direction === "in").toReversed();
  await hasAlbums(5);
  return { hana, ann, ids, hasAlbums, openMenu, received };
}

test("a reaction, a caption, a text and a deletion leave an album whole, and all are shown", async (t) => {
  const { hana, ann, ids, hasAlbums, openMenu } = await start(t, (node) => node.call("send", { to: "Ann", text: "More to come" }));
  await hana.call("react", { message_id: ids[2], emoji: "😮" });
  await hana.call("delete_for_everyone", { message_id: ids[1] });
  await hasAlbums(4);
  await ann.shows(".album > :nth-child(2) .reactions", ["😮"]);
  await ann.shows(".message .text", ["The walk", "The hut", "This message was deleted", "More to come"]);
  await ann.isAccessible();

  await openMenu();
  await ann.sees("Album of 4");
  await ann.shows("dialog .option", ["Reply", "Forward", "Copy", "Save all", "Delete", "More"]);
  await ann.isAccessible();
  await ann.tap("More");
  await ann.shows("dialog .option", ["Select"]);
  await ann.isAccessible();
  await ann.tap("Back", "👍");
  await ann.shows(".message > .reactions", ["👍"]);
  await hana.call("delete_for_everyone", { message_id: ids[0] });
  await hasAlbums(3);
});

test("the viewer and a tile act on one picture, and a selection on those that are ticked", async (t) => {
  const { ann, hasAlbums, openMenu, received } = await start(t);
  await ann.tap("Picture, 5 of 5", "Previous picture", "Message actions", "Forward");
  await ann.sees("Forward message");
  await ann.tap("Hana", "Forward");
  await until("one picture", async () => (await received()).length === 1);

  await labelled(ann, "Picture, 2 of 5").click({ button: "right" });
  await ann.tap("Delete");
  await ann.sees("Delete this message?");
  await ann.tap("Delete for me");
  await hasAlbums(4);

  await labelled(ann, "Picture, 2 of 4").click({ button: "right" });
  await ann.tap("More", "Select");
  await ann.sees("1 selected");
  await labelled(ann, "Select: Picture, 4 of 4").check();
  await ann.sees("2 selected");
  await ann.isAccessible();
  await ann.tap("Save all");
  await ann.download(/\.zip$/, (zip) => new Set(zip.toString("latin1").match(/[\d.]+ gps[ ()\d]*\.jpg/g)).size === 2);
  await openMenu();
  await ann.tap("More", "Select");
  await labelled(ann, "Select: Picture, 3 of 4").uncheck();
  await ann.tap("Delete");
  await ann.sees("Delete 3 messages?");
  await ann.tap("Delete for me");
  await ann.shows(".in .text", ["The hut"]);
  assert.equal((await received()).length, 1);
});

test("a forwarded album arrives as one album, with the pictures that were shown", async (t) => {
  const { hana, ann, ids, hasAlbums, openMenu, received } = await start(t);
  await hana.call("delete_for_everyone", { message_id: ids[2] });
  await hasAlbums(4);
  await openMenu();
  await ann.tap("Forward");
  await ann.sees("Forward 4 messages");
  await ann.tap("Hana", "Forward");
  await hasAlbums(4, 4);
  await until("four pictures", async () => (await received()).length === 4);
  assert.deepEqual((await received()).map(({ view }) => !!view.joins_album), [false, true, true, true]);
});

test("pictures that were not sent are marked in their album, and only they are sent again", async (t) => {
  const { hana, ann, hasAlbums, received } = await start(t);
  await hana.stop();
  await ann.tap("Attach files");
  await ann.choose("Picture or video", [path, path, path]);
  await ann.tap("Send");
  await hasAlbums(5, 3);
  await labelled(ann, "Picture, 2 of 3").click({ button: "right" });
  await ann.tap("More", "Cancel sending", "Cancel sending");
  await ann.shows(".out .meta .cut", ["Stopped"]);
  await ann.shows(".album > :nth-child(2) .failed", [""]);
  await hasAlbums(5, 3);
  await ann.driver.page.locator(".out .meta").tap();
  await ann.tap("Send again");
  await (await hana.start()).letPhonesJoin();
  await ann.send("that is all");
  await hana.item("Ann", "the text", ({ message }) => message.text === "that is all");
  assert.equal((await received()).length, 3);
});
