// npm run screenshots: pictures of the main screens in target/web-screenshots, to be looked at.

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Hikers, group, to } from "./support/hikers.js";
import { Network, ROOT } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";
import { twoCallers } from "./support/sound.js";

const OUT = join(ROOT, "target/web-screenshots");
const SIZES = [{ width: 360, height: 640 }, { width: 412, height: 915 }];

test("screenshots", async (t) => {
  mkdirSync(OUT, { recursive: true });
  const network = new Network(t);
  const hana = await network.node("Hana");
  for (const name of ["Dana", "Tomás"]) await network.node(name);
  const shoot = async ({ driver: { page } }, name) => {
    for (const size of SIZES) {
      for (const colorScheme of ["light", "dark"]) {
        await page.setViewportSize(size);
        await page.emulateMedia({ colorScheme });
        await page.screenshot({ path: join(OUT, `${name}-${size.width}-${colorScheme}.png`) });
      }
    }
  };
  for (const locale of ["en", "fa"]) {
    const visitor = await Phone.open(network, `visitor-${locale}`, { locale });
    await visitor.driver.goto(await hana.letPhonesJoin());
    await visitor.sees("torTalk");
    await shoot(visitor, `${locale}-start`);
  }

  const ann = await Phone.join(network, "Ann", hana, { deviceScaleFactor: 2 });
  const question = await hana.call("send", { to: "Ann", text: "The footbridge is open again. Can you bring the spare radio?" });
  await ann.sees("spare radio");
  await ann.send("Yes, I am on my way");
  await hana.cli("send", "Ann", "This is the path", "--file", PHOTO);
  await ann.seesPicture("This is the path", "600x800");
  await ann.actOn("This is the path", "👍");
  await hana.call("reply", { message_id: question.message_id, text: "ساعت هفت می‌بینمت" });
  await ann.send("See you at seven");
  await ann.hasState("See you at seven", /device/);
  const press = (selector) => ann.driver.page.locator(selector).last().tap();
  await hana.cli("send", "Ann", "From the **hut**", ...Array.from({ length: 5 }, () => ["--file", PHOTO]).flat());
  await ann.driver.page.locator(".album img").first().waitFor();
  await ann.tap("Attach files");
  await ann.choose("Picture or video", PHOTO);
  await shoot(ann, "attached");
  await ann.tap("Crop or cover: photo.jpg", "Cover");
  await press("dialog canvas");
  await shoot(ann, "editor");
  await ann.tap("Done", "Remove photo.jpg");
  await shoot(ann, "album");
  await ann.tap("Contact details", "Media, files and links", "Media");
  await shoot(ann, "grid");
  await ann.driver.run(() => history.go(-2));
  await ann.driver.page.locator(".album img").first().waitFor();
  for (const language of ["en", "fa"]) {
    await shoot(ann, `${language}-chat`);
    await press(".meta");
    await shoot(ann, `${language}-actions`);
    await press("dialog .wide");
    await press(".bar > .round:last-child");
    await shoot(ann, `${language}-contact`);
    await ann.driver.run(() => history.go(-2));
    await ann.sees("Dana");
    await shoot(ann, `${language}-home`);
    await press(".bar > .new");
    await shoot(ann, `${language}-new`);
    await press(".entries > :first-child");
    await shoot(ann, `${language}-add`);
    await press(".bar > .round:first-child");
    await press(".home .bar > .round:first-child");
    await shoot(ann, `${language}-settings`);
    await ann.driver.page.locator("select").last().selectOption("fa");
    await press(".bar > .round:first-child");
    await ann.tap("Hana");
  }
});

test("screenshots of a group", async (t) => {
  mkdirSync(OUT, { recursive: true });
  const network = new Network(t);
  const hikers = await (await Hikers.meet(network, { viewport: { width: 390, height: 780 } })).foundedByAnn();
  const { ann, hana } = hikers;
  const { page } = ann.driver;
  const [dana, , impostor] = [await hikers.add("Dana"), await hikers.add("Jonas"), await hikers.add("Hana", "Impostor")];
  await hana.call("group_describe", { group, description: "Day walks, every second Saturday" });
  await hana.call("set_timer", { who: to, seconds: 604_800 });
  await ann.tap("More", "Group details", "Group link", "Use a link with approval");
  const link = await ann.copy("Copy link");
  await ann.tap("Back");
  await (await network.node("Noor")).call("group_join", { link });
  await ann.sees("Asks to join");
  const pinned = await hana.call("send", { to, text: "Saturday, 7:00 at the north gate. Bring water and a lamp." });
  await hana.call("group_pin", { message_id: pinned.message_id, pinned: true });
  await hana.call("send", { to, text: "The footbridge is open" });
  await ann.sees("footbridge");
  await ann.send("Then we take the short way");
  await dana.call("send", { to, text: "@Ann can you bring the spare radio? @Jonas has the maps." });
  await ann.sees("spare radio");
  await impostor.call("send", { to, text: "Is there room for one more?" });
  await ann.sees("one more");
  await ann.doesNotSee("Copied");

  const press = (selector) => page.locator(selector).last().tap();
  const back = () => press(".bar > .round:first-child");
  for (const language of ["en", "fa"]) {
    const shoot = async (name, selector) => {
      await page.locator(selector).first().waitFor();
      for (const colorScheme of ["light", "dark"]) {
        await page.emulateMedia({ colorScheme });
        await page.screenshot({ path: join(OUT, `group-${language}-${name}-${colorScheme}.png`) });
      }
    };
    await shoot("chat", ".pin");
    await page.locator("textarea").fill("Thanks @Dana and @Ha");
    await shoot("picker", ".picker");
    await page.locator("textarea").fill("");
    await press("header .lines");
    await shoot("details", ".panel");
    await press(".panel button:has(.doubt)");
    await shoot("member", ".member");
    await press(".handle");
    await press(".hero + .panel button:nth-child(3)");
    await shoot("link", ".qr");
    await page.keyboard.press("Escape");
    await page.locator(".panel:last-child:not(.people) button").first().tap();
    await shoot("owner", "dialog");
    await page.keyboard.press("Escape");
    await back();
    await back();
    await shoot("home", ".home");
    await press(".new");
    await shoot("new", ".entries");
    await page.locator("input").fill(link);
    await shoot("join", "dialog");
    await page.keyboard.press("Escape");
    await press(".entries > :last-child");
    await press("label.option");
    await shoot("create", ".chips button");
    await back();
    await press(".home .bar > .round:first-child");
    await page.locator("select").last().selectOption("fa");
    await back();
    await ann.tap(group);
  }
});

test("screenshots of calls", async (t) => {
  mkdirSync(OUT, { recursive: true });
  const network = new Network(t);
  const [ann, ben] = await twoCallers(network, await network.relay(), { viewport: { width: 390, height: 780 } });
  const shoot = ({ driver: { page } }, name) => page.screenshot({ path: join(OUT, `call-${name}.png`) });
  await ben.tap("Call");
  await ann.sees("Incoming call");
  await ann.driver.page.locator(".call").waitFor();
  await shoot(ann, "incoming");
  await ben.tap("End");
  await ann.tap("Call back");
  await ben.tap("Decline");
  await ann.sees("Call again");
  await shoot(ann, "failed");
  await ann.tap("Call again");
  await ben.tap("Answer");
  await ann.sees("Through a relay");
  await ann.tap("Mute");
  await ann.sees("You are muted");
  await shoot(ann, "muted");
  await ann.tap("Microphone and speaker");
  await shoot(ann, "devices");
  await ann.tap("Close", "Unmute", "Minimise the call");
  await shoot(ann, "chat");
  await ann.tap("Back");
  await shoot(ann, "list");
  await ann.tap("End");
  await ben.driver.run(() => localStorage.setItem("tortalk.language", "fa"));
  await ben.driver.reload();
  await ben.driver.page.locator("header [aria-label] + [aria-label]").waitFor();
  await ann.tap("Ben", "Call");
  await ben.driver.page.locator(".pick-up").tap();
  await ben.driver.page.locator("[role=timer]").waitFor();
  await shoot(ben, "fa-talking");
  await ben.driver.page.locator(".call .top button").first().tap();
  await shoot(ben, "fa-chat");
});
