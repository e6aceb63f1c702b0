// A user with a phone, who finds things by what they say.

import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import axe from "axe-core";
import { openChromium } from "./browsers.js";
import { ROOT, until } from "./network.js";

export const PHOTO = join(ROOT, "crates/web/app/tests/photo.jpg");

/** Runs in the page: returns the last control that has this label. */
function control(selector, label) {
  const plain = (text) => (text ?? "").replace(/[\u2066-\u2069]/g, "").trim();
  const names = (element) => [element.ariaLabel, element.labels?.[0]?.firstChild?.textContent, ...element.innerText.split("\n")].map(plain);
  const all = [...(document.querySelector("dialog") ?? document).querySelectorAll(selector)];
  return all.findLast((element) => names(element).includes(label));
}

/** Runs in the page: returns the button that opens the actions of the last message with this text. */
function actionsOf(text) {
  return [...document.querySelectorAll(".message")].findLast((message) => message.querySelector(".text")?.textContent === text)?.querySelector(".meta");
}

export class Phone {
  static async open(network, name, { browser = openChromium, ...options } = {}) {
    const phone = Object.assign(new Phone(), { name, folder: join(network.folder, `phone-${name}`) });
    phone.launch = async () => (phone.driver = await browser(network, phone.folder, options));
    await phone.launch();
    return phone;
  }

  /** Opens the page and creates a profile. */
  static async start(network, name, url, options) {
    return (await Phone.open(network, name, options)).begin(url);
  }

  async begin(url) {
    await this.driver.goto(url);
    await this.type("Your name", this.name);
    await this.tap("Start");
    await this.expect("the chat list", () => this.driver.run(() => !!document.querySelector(".home")));
    return this;
  }

  /** Follows the web link of a node with a relay, and is accepted. */
  async follow(node) {
    await this.driver.goto((await node.cli("address", "--web")).address);
    await this.type("Your name", this.name);
    await this.tap("Say hello");
    this.identity = await node.accept(this.name);
    await this.sees("Reachable");
    return this;
  }

  /** Checks the screen with axe-core, in light and dark. */
  async isAccessible() {
    const { page } = this.driver;
    await page.evaluate(`globalThis.axe || void function () { ${axe.source} }()`);
    for (const colorScheme of ["dark", "light"]) {
      await page.emulateMedia({ colorScheme });
      const { violations } = await page.evaluate("axe.run({ preload: false })");
      assert.deepEqual(violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`)), []);
    }
  }

  /** Another phone, which shares this one's browser process but not its storage. */
  async newProfile(name) {
    return Object.assign(new Phone(), { name, driver: await this.driver.newProfile() });
  }

  /** Also adds the gateway's host as a contact, and opens that chat. */
  static async join(network, name, host, options) {
    const phone = await Phone.start(network, name, await host.letPhonesJoin(), options);
    await phone.addHost();
    phone.identity = await host.accept(name);
    await phone.tap((await host.call("status")).name);
    await phone.sees("Connected");
    return phone;
  }

  /** Another tab of the same browser. */
  async newTab() {
    return Object.assign(new Phone(), this, { driver: await this.driver.newTab() });
  }

  /** A browser under test never hides a page. */
  setHidden(isHidden) {
    return this.driver.run((value) => {
      Object.defineProperty(document, "hidden", { value, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }, isHidden);
  }

  async screen() {
    return (await this.driver.run(() => document.body.innerText)).replace(/[\u2066-\u2069]/g, "");
  }

  async expect(what, probe, patience) {
    try {
      const found = await until(what, probe, patience);
      assert.deepEqual(this.driver.errors, []);
      return found;
    } catch (error) {
      throw new Error(`${this.name}: ${error.message}\n${await this.screen().catch(() => "")}\n${this.driver.errors}`, { cause: error });
    }
  }

  sees(text, patience) {
    return this.expect(`"${text}"`, async () => (await this.screen()).includes(text), patience);
  }

  doesNotSee(text) {
    return this.expect(`"${text}" to go`, async () => !(await this.screen()).includes(text));
  }

  async tap(...labels) {
    for (const label of labels) await this.expect(`the button "${label}"`, () => this.driver.tap(control, "button, label, summary", label).then(() => true));
  }

  /** The card is gone for a moment if both sides have dialled. */
  addHost() {
    return this.expect("the host's card", () => this.driver.tap(control, ".card button", "Add contact").then(() => true));
  }

  async openAddContact() {
    await this.tap("New");
    // The chat list can have a button of the same name.
    await this.sees("Share your invite");
    await this.tap("Add contact");
  }

  /** Taps a button that copies, and returns its text. */
  async copy(button) {
    await this.driver.run(() => addEventListener("copy", (event) => (globalThis.copied = event.clipboardData.getData("text/plain"))));
    await this.tap(button);
    return this.driver.run(() => globalThis.copied);
  }

  async ownInvite() {
    await this.openAddContact();
    return this.copy("Copy invite");
  }

  type(label, text) {
    return this.expect(`the field "${label}"`, () => this.driver.fill(text, control, "input, textarea", label).then(() => true));
  }

  async choose(button, path) {
    await this.tap(button);
    await this.driver.chooseFile(path);
  }

  async chooseBackup(path) {
    await this.tap("Restore from a backup");
    await this.choose("No, restore the backup", path);
  }

  async send(text) {
    await this.expect("a chat", () => this.driver.fill(text, () => document.querySelector(".entry textarea")).then(() => true));
    await this.tap("Send");
  }

  async sendFile(kind, path, caption) {
    await this.tap("Attach files");
    await this.choose(kind, path);
    await this.type("Add a caption", caption);
    await this.tap("Send");
    await this.expect("the sent file", async () => (await this.texts()).includes(caption));
  }

  async actOn(text, ...labels) {
    await this.expect(`the message "${text}"`, () => this.driver.tap(actionsOf, text).then(() => true));
    await this.tap(...labels);
  }

  /** Saves the last file with this caption. Its sheet offers that only if it opens after the download. */
  async save(caption) {
    const isReadable = `(text) => !!(${actionsOf})(text).closest(".message").querySelector("[aria-label='Save to Downloads']")`;
    await this.expect(`the file "${caption}"`, () => this.driver.run(isReadable, caption));
    await this.actOn(caption, "Save to Downloads");
  }

  /** Returns the text of each element that matches, on one line. */
  all(selector) {
    return this.driver.run((wanted) => [...document.querySelectorAll(wanted)].map(({ innerText }) => innerText.replace(/[\u2066-\u2069]/g, "").replace(/\s+/g, " ").trim()), selector);
  }

  shows(selector, texts) {
    return this.expect(selector, async () => (assert.deepEqual(await this.all(selector), texts), true));
  }

  /** Waits for a question whose button is red, and whose focus is on "Cancel". */
  async asks(question) {
    await this.shows("dialog h2, dialog :focus", [question, "Cancel"]);
    assert.equal((await this.all("dialog .danger")).length, 1);
  }

  /** Waits until the browser shows exactly this notification. Call it on a page of the app's origin. */
  isNotified(text) {
    const shown = async () => (await (await navigator.serviceWorker.ready).getNotifications()).map(({ title, body }) => title + body).join();
    return this.expect(`the notification "${text}"`, async () => (await this.driver.run(shown)) === text);
  }

  texts() {
    return this.driver.run(() => [...document.querySelectorAll(".message .text")].map((text) => text.textContent));
  }

  /** Waits until a message's delivery state, as a screen reader gets it, matches. */
  hasState(text, state) {
    return this.expect(`"${text}" to be ${state}`, async () => state.test(await this.driver.run(`(text) => (${actionsOf})(text).ariaLabel`, text)));
  }

  /** Waits until the chat shows a picture of this size, which a preview does not have. */
  seesPicture(caption, size) {
    const sizeOf = (text) => {
      const image = [...document.querySelectorAll(".message")].find((message) => message.innerText.includes(text))?.querySelector("img");
      return `${image?.naturalWidth}x${image?.naturalHeight}`;
    };
    return this.expect(`the picture "${caption}"`, async () => (await this.driver.run(sizeOf, caption)) === size);
  }

  /** Waits for a download whose name matches and whose content passes `isWhole`. Returns its path. */
  download(pattern, isWhole) {
    const folder = join(this.folder, "downloads");
    return this.expect("a download", () => existsSync(folder) && readdirSync(folder).filter((name) => pattern.test(name)).map((name) => join(folder, name)).find((path) => isWhole(readFileSync(path))));
  }
}
