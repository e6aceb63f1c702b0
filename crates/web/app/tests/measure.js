// npm run measure: prints the figures in docs/development/benchmarks.md. Set TORTALK_PROGRAMS to a release
// build.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { processTree } from "./support/browsers.js";
import { Network, WEB, slowLine, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

const median = (values) => Math.round(values.toSorted((a, b) => a - b)[values.length >> 1]);

/** Loads the page, and returns the milliseconds until the element is there. */
async function load({ driver: { page } }, url, selector) {
  await page.goto("about:blank");
  await page.goto(url, { waitUntil: "commit" });
  return (await page.waitForFunction((css) => document.querySelector(css) && performance.now(), selector)).jsonValue();
}

/** Lets the whole browser run a quarter of the time. Chromium's own throttle spares workers. */
async function throttled({ driver }, work) {
  let [isOn, tick] = [true, 0];
  const signal = (name) => processTree(driver.pid).forEach((pid) => { try { process.kill(pid, name); } catch { /* It has ended. */ } });
  const timer = setInterval(() => isOn !== (isOn = tick++ % 4 === 0) && signal(isOn ? "SIGCONT" : "SIGSTOP"), 10);
  try {
    return await work();
  } finally {
    clearInterval(timer);
    signal("SIGCONT");
  }
}

test("first visit", async (t) => {
  const network = new Network(t);
  const url = await (await network.node("Hana")).letPhonesJoin();
  for (const [label, slow] of [["usable", (_, work) => work()], ["usable on a quarter of the CPU", throttled]]) {
    const times = [];
    for (let run = 0; run < 5; run += 1) {
      const phone = await Phone.open(network, `${label}${run}`);
      const names = new Set();
      phone.driver.context.on("request", (request) => names.add(new URL(request.url()).pathname.slice(1) || "index.html"));
      times.push(await slow(phone, () => load(phone, url, "input[name=name]")));
      await until("the engine", () => [...names].some((name) => name.endsWith(".wasm")));
      const size = (ending) => [...names].reduce((sum, name) => sum + readFileSync(join(WEB, name.endsWith(".png") ? name : name + ending)).length, 0);
      if (run === 0) console.log(`download: ${size(".gz")} bytes with gzip, ${size(".br")} with Brotli`);
      await phone.driver.kill();
    }
    console.log(`${label}: ${median(times)} ms`);
  }
});

test("from a link to a request", async (t) => {
  const network = new Network(t);
  const relay = await network.relay();
  const rita = await network.nodeAt(relay, "Rita");
  const [{ address }, args, screens, requests] = [await rita.cli("address", "--web"), [slowLine(network, new URL(relay.url))], [], []];
  for (let run = 0; run < 5; run += 1) {
    const phone = await Phone.open(network, `Ann${run}`, { args });
    screens.push(await load(phone, address, "input[name=name]"));
    await phone.type("Your name", phone.name);
    await phone.tap("Say hello");
    await rita.accept(phone.name);
    requests.push(await phone.driver.run(() => performance.now()));
    await phone.driver.kill();
  }
  console.log(`from a link: name screen after ${median(screens)} ms, request received after ${median(requests)} ms`);
});

test("send to delivered, and 20,000 messages", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana");
  const ann = await Phone.join(network, "Ann", hana);
  const times = [];
  for (let number = 0; number < 100; number += 1) {
    await ann.type("Message Hana", `timed ${number}`);
    times.push(await ann.driver.run((text) => new Promise((done) => {
      const start = performance.now();
      const isDelivered = () => [...document.querySelectorAll(".message")].some((item) => item.querySelector(".text").textContent === text && /device/.test(item.querySelector(".meta").ariaLabel));
      const watcher = new MutationObserver(() => isDelivered() && done(performance.now() - start, watcher.disconnect()));
      watcher.observe(document.body, { subtree: true, childList: true, attributes: true });
      document.querySelector(".composer").requestSubmit();
    }), `timed ${number}`));
  }
  console.log(`send to delivered, on screen: p50 ${median(times)} ms`);

  await ann.tap("Back");
  const start = Date.now();
  for (let hundred = 0; hundred < 200; hundred += 1) {
    const sent = await Promise.all(Array.from({ length: 100 }, (_, at) => hana.call("send", { to: "Ann", text: `message ${hundred * 100 + at}, of about the usual length for a chat` })));
    await hana.reaches(sent.at(-1), "delivered");
  }
  console.log(`20,000 messages received in ${Math.round((Date.now() - start) / 1000)} s`);
  await ann.driver.kill();
  await ann.launch();
  const [url, loads] = [await hana.letPhonesJoin(), []];
  loads.push(await load(ann, url, ".row"));
  const renderers = processTree(ann.driver.pid).filter((pid) => readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("--type=renderer"));
  const memory = Math.max(...renderers.map((pid) => Number(/^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, "utf8"))[1])));
  while (loads.length < 5) loads.push(await load(ann, url, ".row"));
  console.log(`with 20,000 messages: reload ${median(loads)} ms, renderer ${Math.round(memory / 1024)} MiB PSS`);
  const opening = Date.now();
  await ann.tap("Hana");
  await ann.expect("the chat", () => ann.driver.run(() => !!document.querySelector(".message")));
  console.log(`opening the chat, all unread: ${Date.now() - opening} ms`);
});

test("twenty phones", async (t) => {
  const network = new Network(t);
  const [hana, olga] = [await network.node("Hana"), await network.node("Olga")];
  const [url, first, phones] = [await hana.letPhonesJoin(), await Phone.open(network, "first"), []];
  while (phones.length < 20) phones.push(await (await first.newProfile(`Phone ${phones.length}`)).begin(url));
  for (const phone of phones) await phone.tap("~Olga", "Say hello");
  await until("twenty requests", async () => (await olga.call("requests")).requests.length === 20);
  for (const phone of phones) await olga.accept(phone.name);
  const start = Date.now();
  await Promise.all(phones.map(async (phone) => olga.reaches(await olga.call("send", { to: phone.name, text: "to all" }), "delivered", "read")));
  console.log(`twenty phones: ${(await olga.call("status")).contacts_linked} linked to another computer; a message to each delivered in ${Date.now() - start} ms`);
});
