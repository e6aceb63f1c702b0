// Phones whose microphones play a melody, and whose speakers a test can hear.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { stop, until } from "./network.js";
import { Phone } from "./phone.js";

const RATE = 48_000;
/** In hertz. Noise suppression would remove a steady tone. */
export const MELODIES = { Ann: [700, 1100, 1700], Ben: [900, 1400, 2100] };

/** Writes a WAV file in which each note lasts 300 ms, and a pause of 100 ms follows it. */
function writeMelody(path, notes) {
  const sample = (_, at) => 12_000 * Math.sin(Math.PI * Math.min(1, (at % (0.4 * RATE)) / (0.3 * RATE))) * Math.sin((2 * Math.PI * notes[Math.floor(at / (0.4 * RATE))] * at) / RATE);
  const data = Buffer.from(Int16Array.from({ length: notes.length * 0.4 * RATE }, sample).buffer);
  const words = (...values) => Buffer.from(Uint32Array.from(values).buffer);
  writeFileSync(path, Buffer.concat([Buffer.from("RIFF"), words(36 + data.length), Buffer.from("WAVEfmt "), words(16, 0x1_0001, RATE, 2 * RATE, 0x10_0002), Buffer.from("data"), words(data.length), data]));
}

/** Runs in the page: records its tracks and contexts, and the strongest frequency that it plays, or 0 for silence. */
function listen() {
  const probe = (globalThis.probe = { tracks: [], contexts: [], heard: [] });
  const { getUserMedia } = globalThis.MediaDevices?.prototype ?? {};
  if (!getUserMedia) return;
  MediaDevices.prototype.getUserMedia = async function (constraints) {
    const stream = await getUserMedia.call(this, constraints);
    await probe.prompt;
    probe.tracks.push(...stream.getTracks());
    return stream;
  };
  const { connect } = AudioNode.prototype;
  AudioNode.prototype.connect = function (target) {
    if (target instanceof AudioDestinationNode) {
      const [analyser, levels] = [new AnalyserNode(this.context, { smoothingTimeConstant: 0 }), new Float32Array(1024)];
      probe.contexts.push(this.context);
      connect.call(this, analyser);
      setInterval(() => {
        if (this.context.state !== "running") return;
        analyser.getFloatFrequencyData(levels);
        const peak = Math.max(...levels);
        probe.heard.push(peak > -65 ? (levels.indexOf(peak) * this.context.sampleRate) / 2048 : 0);
      }, 40);
    }
    return connect.call(this, target);
  };
}

export class Caller extends Phone {
  /** Without a melody, the browser has the system's microphone and speaker. */
  static async open(network, name, { args = [], melody = MELODIES[name], ...options } = {}) {
    const path = join(network.folder, `${name}.wav`);
    if (melody) writeMelody(path, melody);
    const device = melody ? ["--use-fake-device-for-media-stream", `--use-file-for-fake-audio-capture=${path}`] : [];
    const phone = await Phone.open(network, name, { args: [...device, ...args], permissions: ["microphone"], ...options });
    await phone.driver.context.addInitScript(listen);
    return Object.setPrototypeOf(phone, Caller.prototype);
  }

  /** Waits until the frequencies that the speaker plays from now on pass `test`. */
  async listenFor(what, test) {
    await this.driver.run(() => void (globalThis.probe.heard = []));
    await this.expect(what, async () => {
      const heard = await this.driver.run(() => globalThis.probe.heard);
      return test(heard) || assert.fail(heard.slice(-60).map(Math.round).join(" "));
    });
  }

  /** Waits for these notes in their order, twice over, with few other sounds between. */
  hears(notes) {
    return this.listenFor(`the notes ${notes}`, (heard) => {
      const sounds = heard.filter(Boolean).slice(-80).map((hertz) => notes.findIndex((note) => Math.abs(note - hertz) < 40));
      const played = sounds.filter((note) => note >= 0);
      return played.length >= 0.8 * sounds.length && played.filter((note, at) => note !== played[at - 1]).join("").includes("012012");
    });
  }

  hearsTone() {
    return this.listenFor("a tone", (heard) => heard.filter((hertz) => hertz > 0).length > 5);
  }

  /** Waits for a silence that is longer than a melody. */
  hearsNothing() {
    return this.listenFor("silence", (heard) => heard.length >= 40 && !heard.slice(-40).some(Boolean));
  }

  /** Returns the state of each track that the page has ever had. */
  tracks() {
    return this.driver.run(() => globalThis.probe.tracks.map(({ readyState }) => readyState));
  }

  /** Waits until the page has had this many tracks, and holds neither a microphone nor a speaker. */
  hasReleased(count) {
    const isReleased = (wanted) => globalThis.probe.tracks.length === wanted && globalThis.probe.tracks.every(({ readyState }) => readyState === "ended") && globalThis.probe.contexts.every(({ state }) => state === "closed");
    return this.expect(`${count} stopped tracks`, () => this.driver.run(isReleased, count));
  }

  /** Waits until the last call in the chat has a row that matches. */
  hasRow(pattern) {
    return this.expect(`the row ${pattern}`, async () => pattern.test((await this.all(".callrow")).at(-1)));
  }
}

/** Returns the loudness of each 20 ms of mono sound with 16 bits at 16 kHz. */
function envelope(bytes) {
  return Array.from({ length: Math.floor(bytes.length / 640) }, (_, frame) => Math.hypot(...Array.from({ length: 320 }, (_, at) => bytes.readInt16LE(frame * 640 + at * 2))));
}

function correlation(one, other) {
  const centre = (values) => values.map((value) => value - values.reduce((sum, each) => sum + each) / values.length);
  const [a, b] = [centre(one), centre(other)];
  return a.reduce((sum, value, at) => sum + value * b[at], 0) / (Math.hypot(...a) * Math.hypot(...b) || 1);
}

/** A private PulseAudio server with one microphone and one speaker. */
export class SoundServer {
  static async start(network, name) {
    const folder = join(network.folder, `pulse-${name}`);
    mkdirSync(folder);
    const env = { PATH: process.env.PATH, HOME: folder, XDG_RUNTIME_DIR: folder, PULSE_SERVER: `unix:${folder}/socket`, DBUS_SESSION_BUS_ADDRESS: `unix:path=${folder}/none`, DBUS_SYSTEM_BUS_ADDRESS: `unix:path=${folder}/none` };
    const modules = ["null-sink sink_name=speaker norewinds=1", "null-sink sink_name=room norewinds=1", "remap-source master=room.monitor source_name=microphone", `native-protocol-unix auth-anonymous=1 socket=${folder}/socket`];
    network.spawn(["pulseaudio", "-n", "--daemonize=no", "--exit-idle-time=-1", "--use-pid-file=no", "--disable-shm", "--realtime=no", "--high-priority=no", ...modules.map((module) => `--load=module-${module}`)], { env, stdio: "ignore" });
    const server = Object.assign(new SoundServer(), { network, folder, env });
    await until("PulseAudio", () => server.control("set-default-source", "microphone").then(() => true));
    await server.control("set-default-sink", "speaker");
    return server;
  }

  async control(...args) {
    return (await promisify(execFile)("pactl", args, { env: this.env })).stdout;
  }

  /** Speaks into this microphone, and asserts that the other's speaker follows the rhythm of the words. */
  async isHeardAt(other, words) {
    const [path, format, pieces] = [join(this.folder, "spoken"), ["--raw", "--format=s16le", "--rate=16000", "--channels=1", "--latency-msec=200"], []];
    const { stdout: spoken } = await promisify(execFile)("ffmpeg", ["-nostdin", "-f", "lavfi", "-i", `flite=voice=slt:text='${words}'`, "-ar", "16000", "-f", "s16le", "-"], { encoding: "buffer" });
    writeFileSync(path, Buffer.concat([Buffer.alloc(16_000), spoken, Buffer.alloc(48_000)]));
    const recorder = this.network.spawn(["pacat", "--record", ...format, "--device=speaker.monitor"], { env: other.env });
    recorder.stdout.on("data", (bytes) => pieces.push(bytes));
    await promisify(execFile)("pacat", [...format, "--device=room", path], { env: this.env });
    await stop(recorder);
    const [wanted, heard] = [envelope(spoken), envelope(Buffer.concat(pieces))];
    const best = Math.max(...heard.slice(wanted.length).map((_, at) => correlation(wanted, heard.slice(at, at + wanted.length))));
    assert.ok(best > 0.8, `a correlation of ${best}`);
    return true;
  }
}

/** Returns two pages at one relay, each in its chat with the other. */
export async function twoCallers(network, relay, options) {
  const [ann, ben] = await Promise.all(["Ann", "Ben"].map((name) => Caller.open(network, name, options)));
  await ann.driver.goto(await (await ben.begin(relay.url)).ownInvite());
  await ann.type("Your name", "Ann");
  await ann.tap("Say hello");
  await ben.tap("Back", "Contact request", "Accept");
  await ann.sees("Reachable");
  return [ann, ben];
}
