// What the gateway refuses, seen from a client on its network.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { get } from "node:http";
import { connect, createServer } from "node:net";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { BROWSERS } from "./support/browsers.js";
import { Network, TORTALK, ip, until } from "./support/network.js";
import { Phone } from "./support/phone.js";

const [JOIN, WELCOME, REFUSED, BEACON, HEARD, OPEN, DATA, CLOSE, CREDIT] = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const ANY = -1;
const MIB = 1024 * 1024;
const GROUP = "239.1.2.3";
const UPGRADE = { connection: "Upgrade", upgrade: "websocket", "sec-websocket-version": "13", "sec-websocket-key": randomBytes(16).toString("base64") };

/** Resolves with the status of a request, and the socket if it is upgraded. */
function request(url, headers = {}, options = {}) {
  return new Promise((resolve, reject) => {
    get(url, { headers, agent: false, ...options })
      .on("response", (response) => resolve({ status: response.resume().statusCode }))
      .on("upgrade", (response, socket) => resolve({ status: response.statusCode, socket }))
      .on("error", reject);
  });
}

/** A page that sends and receives only messages of less than 126 bytes. */
async function client(network, link, { secret = new URL(link).hash.slice(1), version = 1 } = {}) {
  const { origin } = new URL(link);
  const { socket } = await request(`${origin}/v1/socket`, { ...UPGRADE, origin });
  network.atEnd(() => socket.destroy());
  const [messages, page] = [[], { socket }];
  let buffer = Buffer.alloc(0);
  socket.on("error", () => {}).on("data", (bytes) => {
    for (buffer = Buffer.concat([buffer, bytes]); buffer.length >= 2 + buffer[1]; buffer = buffer.subarray(2 + buffer[1])) {
      if (buffer[0] === 0x82) messages.push(buffer.subarray(2, 2 + buffer[1]));
    }
  });
  page.send = (...bytes) => socket.write(Buffer.from([0x82, 0x80 | bytes.length, 0, 0, 0, 0, ...bytes]));
  page.receive = (...start) => until(`the message ${start}`, () => messages.find((message) => start.every((byte, at) => byte === ANY || message[at] === byte)));
  page.open = (stream, address, port) => page.send(OPEN, 0, 0, 0, stream, ...address.split(".").map(Number), port >> 8, port & 255);
  page.isClosed = () => until("the WebSocket to close", () => socket.destroyed || socket.readableEnded);
  page.send(JOIN, version, ...Buffer.from(secret, "hex"));
  return page;
}

/** Asks for a beacon, and returns the port that it names on the network. */
async function announce(network, page) {
  const udp = createSocket({ type: "udp4", reuseAddr: true }).bind(54545);
  network.atEnd(() => udp.close());
  await once(udp, "listening");
  udp.addMembership(GROUP, "10.77.0.1");
  const [instance, beacons] = [randomBytes(16), []];
  udp.on("message", (bytes) => bytes.includes(instance) && beacons.push(bytes));
  page.send(BEACON, ...instance);
  const beacon = await until("our beacon", () => beacons[0]);
  return (beacon[3] & 127) | ((beacon[4] & 127) << 7) | (beacon[5] << 14);
}

async function gateway(t) {
  const network = new Network(t);
  const hana = await network.node("Hana");
  return { network, hana, link: await hana.letPhonesJoin() };
}

// req: WEB-02, WEB-03, WEB-04
test("only its own page, at its own address, from its own network", async (t) => {
  const { hana, link } = await gateway(t);
  const { origin } = new URL(link);
  const status = async (path, headers) => {
    const response = await request(origin + path, headers);
    response.socket?.destroy();
    return response.status;
  };
  assert.equal(await status("/"), 200);
  assert.equal(await status("/", { host: "rebound.example:45480" }), 421);
  assert.equal(await status("/%2e%2e/debug/tortalk"), 404);
  assert.equal(await status("/v1/socket", { ...UPGRADE, origin }), 101);
  assert.equal(await status("/v1/socket", { ...UPGRADE, origin: "http://other.example" }), 403);
  assert.equal(await status("/v1/socket", UPGRADE), 403);
  ip("addr add 10.88.0.1/24 dev lan");
  hana.host.ip("route add 10.88.0.0/24 dev wlan0");
  await assert.rejects(request(origin, {}, { localAddress: "10.88.0.1" }), { code: "ECONNRESET" });
  await hana.cli("phones", "--off");
  await assert.rejects(request(origin), { code: "ECONNREFUSED" });
});

// req: WEB-01, WEB-05, WEB-09
test("a wrong secret, another version, a malformed message and the 33rd phone", async (t) => {
  const { network, hana, link } = await gateway(t);
  await (await client(network, link, { secret: "00".repeat(16) })).receive(REFUSED, 1);
  await (await client(network, link, { version: 2 })).receive(REFUSED, 3);
  const pages = [];
  while (pages.length < 32) await pages[pages.push(await client(network, link)) - 1].receive(WELCOME);
  await (await client(network, link)).receive(REFUSED, 2);
  pages[0].send(CLOSE, 0, 0, 0, 1, 0);
  await pages[0].isClosed();
  await until("its place to be free", async () => (await hana.call("phones")).phones === 31);

  const { url } = await hana.cli("phones", "--new");
  await pages[1].isClosed();
  await (await client(network, link)).receive(REFUSED, 1);
  await (await client(network, url)).receive(WELCOME);
});

// req: WEB-06, WEB-08
test("streams go to discovered nodes and to nothing else", async (t) => {
  const { network, hana, link } = await gateway(t);
  const accepted = [];
  const server = createServer((socket) => accepted.push(socket.on("error", () => {}))).listen(7000, "10.77.0.1");
  network.atEnd(() => (accepted.forEach((socket) => socket.destroy()), server.close()));
  const script = 'require("net").createServer(() => console.log("connection")).listen(7000, () => console.log("up"))';
  const lines = [];
  createInterface(network.spawn([...hana.host.enter, process.execPath, "-e", script]).stdout).on("line", (line) => lines.push(line));
  await until("the laptop's other service", () => lines.length > 0);

  const page = await client(network, link);
  await page.receive(WELCOME);
  const forbidden = [["10.77.0.1", 7000], [hana.host.address, 7000], ["127.0.0.1", 7000], ["127.0.0.1", hana.port], [hana.host.address, 45480]];
  for (const [at, [address, port]] of forbidden.entries()) {
    page.open(2 * at + 1, address, port);
    await page.receive(CLOSE, 0, 0, 0, 2 * at + 1);
  }
  assert.deepEqual([accepted.length, lines], [0, ["up"]]);

  const port = await announce(network, page);
  const inbound = connect(port, hana.host.address).on("error", () => {});
  network.atEnd(() => inbound.destroy());
  inbound.write("in");
  await page.receive(DATA, 0, 0, 0, ANY, ...Buffer.from("in"));

  const udp = createSocket("udp4");
  network.atEnd(() => udp.close());
  udp.send(Buffer.from([0x08, 1, 0x10, (7000 & 127) | 128, 7000 >> 7, 0x1a, 16, ...randomBytes(16)]), 54545, GROUP);
  await page.receive(HEARD, 10, 77, 0, 1, 7000 >> 8, 7000 & 255);
  // The host dials that address too.
  const ours = [];
  server.on("connection", (socket) => socket.on("data", (bytes) => String(bytes) === "page" && ours.push(socket)));
  for (let stream = 21; stream <= 29; stream += 2) {
    page.open(stream, "10.77.0.1", 7000);
    page.send(DATA, 0, 0, 0, stream, ...Buffer.from("page"));
  }
  await until("four connections", () => ours.length >= 4);
  page.open(31, "127.0.0.1", 7000);
  await page.receive(CLOSE, 0, 0, 0, 31);
  assert.equal(ours.length, 4, "the fifth handshake waits for its turn");
  ours[0].destroy();
  await until("the fifth connection", () => ours.length === 5);
});

test("showing the code again keeps the phones, and a wrong interface names the right ones", async (t) => {
  const { network, hana, link } = await gateway(t);
  await (await client(network, link)).receive(WELCOME);
  const { url, phones, reached } = await hana.cli("phones");
  assert.deepEqual([url, phones, reached], [link, 1, true]);
  await assert.rejects(hana.cli("phones", "--interface", "wlan9"), /usable: wlan0/);
});

// req: WEB-10
test("a page gets no more than it has given credit for", async (t) => {
  const { network, hana, link } = await gateway(t);
  const page = await client(network, link);
  await page.receive(WELCOME);
  const port = await announce(network, page);
  page.socket.removeAllListeners("data");
  const start = page.socket.bytesRead;
  const source = connect(port, hana.host.address).on("error", () => {});
  network.atEnd(() => source.destroy());
  source.write(Buffer.alloc(64 * MIB));
  // Everything before the answer to a refused stream was sent without further credit.
  const received = async (stream, least) => {
    await until("the data", () => page.socket.bytesRead - start >= least);
    const closed = Buffer.from([0x82, 5, CLOSE, 0, 0, 0, stream]);
    const answer = new Promise((done) => page.socket.on("data", (bytes) => bytes.includes(closed) && done()));
    page.open(stream, "127.0.0.1", 1);
    await answer;
    return (page.socket.bytesRead - start) / MIB;
  };
  assert.ok((await received(1, 3.9 * MIB)) < 4.1);
  page.send(CREDIT, 0, 0x20, 0, 0);
  assert.ok((await received(3, 5.9 * MIB)) < 6.1);
});

// req: WEB-11
test("Safety closes the gateway until the network is trusted", async (t) => {
  const { network, hana, link } = await gateway(t);
  const page = await client(network, link);
  await page.receive(WELCOME);
  await hana.call("set_safety", { on: true });
  await page.isClosed();
  await until("the state", async () => (await hana.call("phones")).state === "untrusted");
  await assert.rejects(request(link), { code: "ECONNREFUSED" });
  await assert.rejects(hana.cli("phones"), /Safety is on and this network is not trusted/);
  await hana.call("trust", { interface: "wlan0", yes: true });
  await until("the gateway", async () => (await hana.call("phones")).state === "on");
  await (await client(network, link)).receive(WELCOME);
  await hana.stop();
});

// req: WEB-16, WEB-17
test("the gateway names no identity, and serves only the network that it was switched on for", async (t) => {
  const { network, hana, link } = await gateway(t);
  assert.deepEqual([...(await (await client(network, link)).receive(WELCOME))], [WELCOME, ...Buffer.alloc(32)]);
  const move = async (address, state) => {
    ["addr flush dev wlan0", `addr add ${address}/24 dev wlan0`].forEach(hana.host.ip);
    await until(state, async () => (await hana.call("phones")).state === state);
  };
  ip("addr add 10.78.0.1/24 dev lan");
  await move("10.78.0.2", "other_network");
  await assert.rejects(request("http://10.78.0.2:45480/"), { code: "ECONNREFUSED" });
  await move(new URL(link).hostname, "on");
  await (await client(network, link)).receive(WELCOME);

  await move("10.78.0.2", "other_network");
  const other = await hana.letPhonesJoin();
  await (await client(network, other, { secret: new URL(link).hash.slice(1) })).receive(REFUSED, 1);
  await hana.call("set_phones", { on: false });
  assert.equal(await hana.letPhonesJoin(), other);
});

test("the command runs a node itself, and explains what is missing", async (t) => {
  const network = new Network(t);
  const hana = await network.node("Hana", { env: { TORTALK_WEB: network.folder } });
  await assert.rejects(hana.cli("phones"), /cargo xtask web/);
  await hana.stop();
  const child = network.spawn([...hana.host.enter, TORTALK, "--profile", hana.profile, "--json", "phones"]);
  const [line] = await once(createInterface(child.stdout), "line");
  const doctor = () => hana.output("doctor").catch(({ stdout }) => stdout);
  const advice = /no phone has reached 10\.77\.0\.2:45480 with this code yet.*hotspot/;
  assert.match(await doctor(), advice);
  assert.equal((await request(JSON.parse(line).url)).status, 200);
  await until("the visit", async () => (await doctor()).includes("a phone has reached"));
});

for (const [name, browser] of Object.entries(BROWSERS)) {
  test(`${name}: the page explains each refusal, and joins once it is over`, async (t) => {
    const { network, hana, link } = await gateway(t);
    const others = [];
    while (others.length < 32) await others[others.push(await client(network, link)) - 1].receive(WELCOME);
    const ann = await Phone.start(network, "Ann", link, { browser });
    await ann.sees("no room for another phone");
    others.forEach(({ socket }) => socket.destroy());
    await ann.sees("Hana shares this page");
    const { url } = await hana.cli("phones", "--new");
    await ann.sees("Scan the computer's code again");
    await ann.driver.goto(url);
    await ann.sees("Hana shares this page");
    await hana.cli("phones", "--off");
    await ann.sees("cannot be reached");
    await hana.letPhonesJoin();
    await ann.sees("Hana shares this page");
  });
}
