// A LAN of network namespaces, with real nodes and relays on it. The test's own namespace has the
// bridge, so its browsers are the phones.

import assert from "node:assert/strict";
import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import decodeQR from "qr/decode.js";

export const ROOT = resolve(import.meta.dirname, "../../../../..");
const PROGRAMS = process.env.TORTALK_PROGRAMS ?? join(ROOT, "target/debug");
export const TORTALK = join(PROGRAMS, "tortalk");
export const WEB = process.env.TORTALK_WEB ?? join(ROOT, "target/web");
const PATIENCE_MS = Number(process.env.PATIENCE_MS ?? 45_000);
/** It looks public, and exists only in the test's namespaces. */
const PUBLIC_ADDRESS = "11.0.0.1";

/** Polls until `probe` returns something true, and returns that. */
export async function until(what, probe, patience = PATIENCE_MS) {
  const deadline = Date.now() + patience;
  for (let failure = ""; ; await delay(40)) {
    try {
      const found = await probe();
      if (found) return found;
    } catch (error) {
      failure = ` (${error.message})`;
    }
    assert.ok(Date.now() < deadline, `timed out waiting for ${what}${failure}`);
  }
}

export async function stop(child, signal = "SIGKILL") {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill(signal);
  await once(child, "exit");
}

export function ip(line) {
  execFileSync("ip", line.split(" "));
}

function links() {
  return JSON.parse(execFileSync("ip", ["-json", "link"]));
}

/** Decodes the QR code that a command has drawn in half blocks, light on dark. */
function scan(output) {
  const SCALE = 4;
  const lines = output.split("\n").filter((line) => line.startsWith("█") || line.startsWith("▀"));
  const rows = lines.flatMap((line) => ["▀", "▄"].map((half) => Array.from(line, (block) => block === "█" || block === half)));
  const [width, height] = [rows[0].length * SCALE, rows.length * SCALE];
  const isLight = (pixel) => rows[Math.floor(pixel / width / SCALE)][Math.floor((pixel % width) / SCALE)];
  return decodeQR({ width, height, data: Uint8Array.from({ length: width * height * 4 }, (_, at) => (at % 4 === 3 || isLight(at >> 2) ? 255 : 0)) });
}

/** Forwards connections over one line of 4 Mbit/s each way, with a round trip of 100 ms. Returns Chromium's option for it. */
export function slowLine(network, { hostname, port }) {
  const freeAt = [0, 0];
  const forward = (from, to, way, opensAt) => {
    let turn = Promise.resolve();
    const later = (at, work) => (turn = turn.then(() => delay(at - performance.now())).then(work));
    from.on("error", () => {}).on("close", () => later(0, () => to.destroy()));
    from.on("data", (bytes) => {
      freeAt[way] = Math.max(freeAt[way], performance.now()) + bytes.length / 500;
      later(Math.max(freeAt[way], opensAt) + 50, () => to.write(bytes));
      from.pause();
      setTimeout(() => from.resume(), freeAt[way] - performance.now() - 5);
    });
  };
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ host: hostname, port, noDelay: true });
    forward(near, far, 0, performance.now() + 100);
    forward(far, near, 1, 0);
  }).listen(9000, "127.0.0.1");
  network.atEnd(() => void server.close());
  return `--host-resolver-rules=MAP ${hostname} 127.0.0.1:9000`;
}

/** Forwards the connections to port 8443 of the bridge, and delays each direction by half of `roundTripMs`. */
function distantLine(network, host, roundTripMs) {
  const sockets = [];
  const forward = (from, to, opensAt) => {
    let turn = Promise.resolve();
    const later = (work) => {
      const at = Math.max(performance.now(), opensAt) + roundTripMs / 2;
      turn = turn.then(() => at > performance.now() && delay(at - performance.now())).then(work);
    };
    from.on("error", () => {}).on("close", () => later(() => to.end())).on("data", (bytes) => later(() => to.write(bytes)));
  };
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ host, port: 8443, noDelay: true });
    forward(near, far, performance.now() + roundTripMs);
    forward(far, near, 0);
    sockets.push(near, far);
  }).listen(8443, "10.77.0.1");
  network.atEnd(() => (server.close(), sockets.forEach((socket) => socket.destroy())));
}

export class Network {
  folder = mkdtempSync(join(tmpdir(), "tortalk-web-"));
  #cleanups = [];
  #hosts = 1;
  /** If true, the computers that are added reach the bridge, but not each other. */
  isolatesHosts = false;

  /** `test` takes the function that removes everything. */
  constructor(test) {
    assert.ok(links().every(({ operstate, ifname }) => ifname === "lo" || operstate === "DOWN"), "run the tests with `npm test`, which isolates them");
    for (const line of ["link set lo up", "link add lan type bridge mcast_snooping 0", "link set lan addrgenmode none", "addr add 10.77.0.1/24 dev lan", "link set lan up", "route add default dev lan"]) ip(line);
    test.after(() => this.#remove());
  }

  atEnd(cleanup) {
    this.#cleanups.push(cleanup);
  }

  async #remove() {
    for (const cleanup of this.#cleanups.toReversed()) await cleanup();
    ip("link del lan");
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Starts a process that ends with the test. */
  spawn([program, ...args], options = {}) {
    const child = spawn(program, args, { stdio: ["pipe", "pipe", "inherit"], ...options });
    this.atEnd(() => stop(child));
    return child;
  }

  /** Adds a computer, and returns its address and the prefix that runs a command on it. */
  async host() {
    const number = ++this.#hosts;
    const { pid } = this.spawn(["unshare", "--net", "cat"]);
    await until("a namespace", () => readlinkSync(`/proc/${pid}/ns/net`) !== readlinkSync("/proc/self/ns/net"));
    const [address, enter] = [`10.77.0.${number}`, ["nsenter", "-t", String(pid), "-n"]];
    const inside = (line) => execFileSync(enter[0], [...enter.slice(1), "ip", ...line.split(" ")]);
    ip(`link add port${number} type veth peer name wlan0 netns ${pid}`);
    this.atEnd(() => ip(`link del port${number}`));
    ip(`link set port${number} addrgenmode none`);
    ip(`link set port${number} master lan up`);
    if (this.isolatesHosts) ip(`link set port${number} type bridge_slave isolated on`);
    ["link set lo up", `addr add ${address}/24 dev wlan0`, "link set wlan0 up"].forEach(inside);
    // Chromium cancels its requests when an interface changes.
    await until("the carrier", () => links().every(({ ifname, operstate }) => !/^(lan|port)/.test(ifname) || operstate === "UP"));
    return { address, enter, ip: inside };
  }

  async node(name, { program = TORTALK, env = {}, prepare } = {}) {
    const node = new Node(this, await this.host(), join(this.folder, name), program, env);
    if (prepare) await prepare(node);
    else node.recoveryCode = (await node.cli("init", "--name", name)).recovery_code;
    return node.start();
  }

  async nodeAt(relay, name) {
    const node = await this.node(name, { env: relay.env });
    await node.cli("relays", "add", relay.url);
    return node;
  }

  async desktop(name) {
    const node = new Desktop(this, await this.host(), join(this.folder, name), TORTALK, {});
    await node.cli("init", "--name", name);
    return node.start();
  }

  /** Starts nginx on port 443 with the configuration that the manual gives. */
  async #nginx(enter, folder) {
    const [server, location] = ["relay/certificates", "relay/web-app"].map((page) => /```nginx\n([^`]*)/.exec(readFileSync(join(ROOT, `docs/${page}.md`), "utf8"))[1]);
    const site = server.replace(/\S*fullchain.pem/, "chain.pem").replace(/\S*privkey.pem/, "key.pem").replace("    location / {", (rest) => location + rest);
    const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path ${kind};`).join("");
    writeFileSync(join(folder, "nginx.conf"), `daemon off; master_process off; user root; pid nginx.pid; events {} http { access_log off; ${temporary} ${site} }`);
    this.spawn([...enter, "nginx", "-e", "stderr", "-p", folder, "-c", join(folder, "nginx.conf")]);
    await until("nginx", () => existsSync(join(folder, "nginx.pid")));
  }

  /** Starts pebble, the test CA, with a DNS server that gives `address` for every name. */
  async #pebble(enter, folder, address) {
    const certificate = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble -keyout pebble.key -out pebble.pem -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE";
    execFileSync("openssl", certificate.split(" "), { cwd: folder, stdio: "ignore" });
    writeFileSync(join(folder, "pebble.json"), JSON.stringify({ pebble: { listenAddress: "127.0.0.1:14000", certificate: "pebble.pem", privateKey: "pebble.key", tlsPort: 443 } }));
    const options = { cwd: folder, stdio: "ignore", env: { ...process.env, PEBBLE_VA_NOSLEEP: "1", PEBBLE_WFE_NONCEREJECT: "0" } };
    this.spawn([...enter, ..."pebble-challtestsrv -http01= -https01= -tlsalpn01= -defaultIPv6= -dns01=127.0.0.1:8053 -management=127.0.0.1:8055".split(" "), `-defaultIPv4=${address}`], options);
    await until("the DNS server", () => execFileSync(enter[0], [...enter.slice(1), "ss", "-Hlun"]).includes(":8053"));
    this.spawn([...enter, ..."pebble -config pebble.json -dnsserver 127.0.0.1:8053".split(" ")], options);
    return `--acme-directory https://127.0.0.1:14000/dir --acme-ca ${join(folder, "pebble.pem")}`;
  }

  /** Starts a relay as its package does, with the options of the manual's first steps. */
  async packagedRelay() {
    const { address, enter } = await this.host();
    const [folder, packaged] = [join(this.folder, "package"), join(ROOT, "packaging/tortalk-relay")];
    const [program, data] = [join(folder, "bin/tortalk-relay"), join(folder, "state")];
    for (const part of ["bin", "share/tortalk-relay", "state"]) mkdirSync(join(folder, part), { recursive: true });
    copyFileSync(join(PROGRAMS, "tortalk-relay"), program);
    symlinkSync(WEB, join(folder, "share/tortalk-relay/web"));
    writeFileSync(join(folder, "chain.pem"), "none");
    const page = readFileSync(join(ROOT, "docs/relay/quick-start.md"), "utf8");
    const [line, documented] = /OPTIONS="(.*)"/.exec(page);
    assert.ok(readFileSync(join(packaged, "etc/default/tortalk-relay"), "utf8").includes(line));
    const options = `${documented} ${await this.#pebble(enter, folder, address)}`.split(" ");
    const env = { PATH: `${join(folder, "bin")}:${process.env.PATH}`, STATE_DIRECTORY: data, CREDENTIALS_DIRECTORY: folder };
    const child = this.spawn([...enter, "sh", join(packaged, "usr/libexec/tortalk-relay-start"), ...options], { env, stdio: ["ignore", "pipe", "ignore"] });
    let output = "";
    createInterface(child.stdout).on("line", (text) => (output += `${text}\n`));
    await until("the link", () => /^link /m.test(output));
    return { address, link: scan(output), status: () => String(execFileSync(program, ["status", "--data", data])) };
  }

  /** Starts a relay that serves the page over https, with a certificate of its own authority. */
  async relay({ isProxied = false, isPublic = false, more = "", web = WEB, roundTripMs = 0 } = {}) {
    const host = await this.host();
    const { address, enter } = isPublic ? { ...host, address: PUBLIC_ADDRESS } : host;
    if (isPublic) host.ip(`addr add ${address} dev wlan0`);
    const folder = join(this.folder, "relay");
    mkdirSync(folder);
    const openssl = (line) => execFileSync("openssl", `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 ${line}`.split(" "), { cwd: folder, stdio: "ignore" });
    openssl("-subj /CN=authority -keyout ca.key -out ca.pem");
    openssl(`-subj /CN=relay -keyout key.pem -out chain.pem -CA ca.pem -CAkey ca.key -addext subjectAltName=IP:${address},IP:10.77.0.1 -addext basicConstraints=CA:FALSE`);
    const program = join(PROGRAMS, "tortalk-relay");
    execFileSync(program, ["init", "--data", "data"], { cwd: folder });
    const authority = `${roundTripMs ? "10.77.0.1" : address}:${isProxied ? 443 : 8443}`;
    const listen = isProxied ? "127.0.0.1:8443 --shared-source 127.0.0.1" : `${address}:8443 --tls-cert chain.pem --tls-key key.pem${roundTripMs ? " --shared-source 10.77.0.1" : ""}`;
    if (roundTripMs) distantLine(this, address, roundTripMs);
    const options = `run --data data --authority ${authority} --listen ${listen} ${more}`.trim();
    const env = { SSL_CERT_FILE: join(folder, "ca.pem") };
    if (isProxied) await this.#nginx(enter, folder);
    const start = async () => {
      const child = this.spawn([...enter, program, ...options.split(" "), "--web", web], { cwd: folder, env: { ...process.env, ...env }, stdio: ["ignore", "pipe", "ignore"] });
      const lines = [];
      createInterface(child.stdout).on("line", (line) => lines.push(line));
      await until("the relay", () => lines.some((line) => line.startsWith("listening")));
      return child;
    };
    let child = await start();
    return {
      url: `https://${authority}`,
      env,
      folder,
      enter,
      admin: (...args) => String(execFileSync(program, [...args, "--data", "data"], { cwd: folder })),
      stop: () => stop(child),
      start: async () => (child = await start()),
    };
  }
}

/** A `tortalk run --json`. */
class Node {
  #waiting = new Map();
  #lastId = 0;
  events = [];

  constructor(network, host, profile, program, env) {
    Object.assign(this, { network, host, profile });
    this.command = [...host.enter, program, "--profile", profile, "--json"];
    this.env = { ...process.env, TORTALK_WEB: WEB, ...env };
  }

  async output(...args) {
    return (await promisify(execFile)(this.command[0], [...this.command.slice(1), ...args], { env: this.env })).stdout;
  }

  /** Runs a command, and returns its last line. */
  async cli(...args) {
    return JSON.parse((await this.output(...args)).trim().split("\n").at(-1) || "{}");
  }

  async start() {
    this.events = [];
    this.child = this.network.spawn([...this.command, "run"], { env: this.env });
    this.attach(this.child.stdout, this.child.stdin);
    ({ identity: this.identity, port: this.port } = await until("a node", () => this.events.find(({ event }) => event === "ready")));
    return this;
  }

  attach(output, input) {
    this.input = input;
    createInterface(output).on("line", (text) => {
      const line = JSON.parse(text);
      if (line.event) this.events.push(line);
      else this.#waiting.get(line.id)?.(line);
    });
  }

  stop() {
    return stop(this.child, "SIGTERM");
  }

  async call(name, fields = {}) {
    const id = ++this.#lastId;
    this.input.write(`${JSON.stringify({ id, do: name, ...fields })}\n`);
    const { ok, error } = await new Promise((done) => this.#waiting.set(id, done));
    assert.ifError(error?.message);
    return ok;
  }

  /** Switches the gateway on, and returns the link in its QR code. */
  async letPhonesJoin() {
    const [program, ...args] = this.command.filter((word) => word !== "--json");
    return scan((await promisify(execFile)(program, [...args, "phones"], { env: this.env })).stdout);
  }

  /** Waits for the request of the person with this name, and accepts it. */
  async accept(name) {
    const { identity } = await until(`the request of ${name}`, async () => (await this.call("requests")).requests.find(({ own_name }) => own_name === name));
    await this.call("accept", { who: identity });
    return identity;
  }

  async texts(who) {
    return (await this.call("history", { with: who, limit: 500 })).messages.filter(({ request }) => !request).map(({ text }) => text).toReversed();
  }

  /** Waits for an item of the conversation that passes `test`. */
  item(who, what, test) {
    return until(what, async () => {
      const { items } = await this.call("timeline", { with: who });
      return items.find(test) ?? assert.fail(JSON.stringify(items.slice(0, 3).map(({ message, file }) => [message.text, message.state, file?.state, file?.waiting_for])));
    });
  }

  /** Waits until a message is in one of these states. */
  reaches({ message_id }, ...states) {
    return until(`the state ${states}`, async () => states.includes((await this.call("message", { message_id })).message.state));
  }
}

/** The desktop app on a screen of its own. Requests go to its control socket. */
class Desktop extends Node {
  async start() {
    const screen = this.network.spawn([...this.host.enter, "Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-nolisten", "unix", "-noreset"]);
    const [display] = await once(createInterface(screen.stdout), "line");
    this.env = { PATH: process.env.PATH, HOME: this.network.folder, LANG: "C.UTF-8", DISPLAY: `:${display}`, LIBGL_ALWAYS_SOFTWARE: "1" };
    this.child = this.network.spawn([...this.host.enter, join(PROGRAMS, "tortalk-desktop"), "--profile", this.profile], { env: this.env });
    const socket = await until("the desktop app", () => {
      const attempt = connect(join(this.profile, "control.sock"));
      return once(attempt, "connect").then(() => attempt);
    });
    this.network.atEnd(() => socket.destroy());
    this.attach(socket, socket);
    ({ identity: this.identity, port: this.port } = await this.call("status"));
    return this;
  }

  /** Opens a chat with the keyboard, and types a message. */
  async write(chat, text) {
    const [program, ...enter] = this.host.enter;
    const xdotool = (...args) => promisify(execFile)(program, [...enter, "xdotool", ...args], { env: this.env });
    await until("the window", () => xdotool("search", "--onlyvisible", "--name", "torTalk", "windowfocus", "--sync"));
    await xdotool("key", "ctrl+k", "type", `${chat}\r${text}\r`);
  }
}
