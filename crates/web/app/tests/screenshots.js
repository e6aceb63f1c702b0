// npm run screenshots: pictures of the main screens in target/web-screenshots, to be looked at.

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Network, ROOT } from "./support/network.js";
import { PHOTO, Phone } from "./support/phone.js";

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
    await visitor.sees("Safari");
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
  await ann.sees("Save all");
  await ann.tap("Attach files");
  await ann.choose("Picture", PHOTO);
  await shoot(ann, "attached");
  await ann.tap("Crop or cover: photo.jpg", "Cover");
  await press("dialog canvas");
  await shoot(ann, "editor");
  await ann.tap("Done", "Remove photo.jpg");
  await shoot(ann, "album");
  await ann.tap("Contact details", "Media, files and links", "Media");
  await shoot(ann, "grid");
  await ann.driver.run(() => history.go(-2));
  await ann.sees("Save all");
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
    await press(".bar > .round:last-child");
    await shoot(ann, `${language}-add`);
    await press(".bar > .round:first-child");
    await press(".home .bar > .round:first-child");
    await shoot(ann, `${language}-settings`);
    await ann.driver.page.locator("select").last().selectOption("fa");
    await press(".bar > .round:first-child");
    await ann.tap("Hana");
  }
});
