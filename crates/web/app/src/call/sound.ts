// The microphone, the speaker and the worklet of one call.

import { signal } from "@preact/signals";
import { Refusal } from "../errors";
import { t } from "../i18n";
import { call } from "../node";

/** In the order in which the module numbers them. */
const TONES = ["ring", "ringback", "reconnecting"] as const;
const PROCESSING: MediaTrackConstraints = { channelCount: 1, echoCancellation: true, noiseSuppression: true, autoGainControl: true };
const MICROPHONE_ERRORS: Record<string, string> = { NotAllowedError: "web-microphone-denied", SecurityError: "web-microphone-denied", NotFoundError: "files-error-no-microphone" };

export type Tone = (typeof TONES)[number];

/** The page's message to the worklet. */
export interface Settings {
  tone: number | undefined;
  records: boolean;
  isClosed: boolean;
}

/** The worker's message to the worklet. */
export interface Heard {
  path: number;
  frames: [number: number, frame: Uint8Array][];
}

/** The ids of the chosen devices, or empty for the system's default. They last as long as the page. */
export const devices = { audioinput: signal(""), audiooutput: signal("") };

async function requestMicrophone(): Promise<MediaStream> {
  const request = (more?: MediaTrackConstraints): Promise<MediaStream> => navigator.mediaDevices.getUserMedia({ audio: { ...PROCESSING, ...more } });
  const exact = devices.audioinput.value;
  // The chosen one may have been unplugged.
  return exact ? request({ deviceId: { exact } }).catch(() => ((devices.audioinput.value = ""), request())) : request();
}

export class Sound {
  private readonly context = new AudioContext({ latencyHint: "interactive" });
  private readonly listeners = new AbortController();
  private node: Promise<AudioWorkletNode> | undefined;
  private microphone: { track: MediaStreamTrack; source: MediaStreamAudioSourceNode } | undefined;
  /** Counts the openings and closings, so that a microphone that is granted too late is stopped. */
  private generation = 0;
  private isOpening = false;
  private tone: Tone | undefined;
  /** True once the user's call has the sound. */
  isConnected = false;

  /** `onFailure` is called if the worklet has crashed. */
  constructor(private readonly onFailure: () => void) {
    const options = { signal: this.listeners.signal, capture: true };
    // A browser keeps a page silent until its user has touched it.
    for (const event of ["pointerup", "keydown"]) addEventListener(event, () => this.resume(), options);
    document.addEventListener("visibilitychange", () => document.hidden || this.repair(), options);
    navigator.mediaDevices.addEventListener("devicechange", () => this.repair(), options);
    // The speaker has been unplugged.
    this.context.addEventListener("error", () => void this.chooseSpeaker(""), options);
    if (devices.audiooutput.value) void this.chooseSpeaker(devices.audiooutput.value);
  }

  /** Rejects with a `Refusal` that names the cause. */
  async openMicrophone(): Promise<void> {
    // Some systems allow only one track at a time.
    this.closeMicrophone();
    this.resume();
    const [generation, loading] = [this.generation, this.load()];
    this.isOpening = true;
    const stream = await requestMicrophone()
      .catch((error: Error) => Promise.reject(new Refusal(t(MICROPHONE_ERRORS[error.name] ?? "web-microphone-busy"))))
      .finally(() => (this.isOpening = false));
    const track = stream.getAudioTracks()[0]!;
    if (generation !== this.generation) return track.stop();
    const { source } = (this.microphone = { track, source: this.context.createMediaStreamSource(stream) });
    for (const event of ["mute", "unmute", "ended"]) track.addEventListener(event, () => this.update());
    track.addEventListener("ended", () => document.hidden || this.repair());
    const node = await loading;
    if (generation === this.generation) source.connect(node);
    this.resume();
    this.update();
  }

  closeMicrophone(): void {
    this.generation += 1;
    this.microphone?.track.stop();
    this.microphone?.source.disconnect();
    this.microphone = undefined;
    this.update();
  }

  async chooseSpeaker(id: string): Promise<void> {
    await this.context.setSinkId?.(id).then(() => (devices.audiooutput.value = id), () => (devices.audiooutput.value = ""));
  }

  /** Joins the worklet to the call with this id. */
  connect(id: number): void {
    const { port1, port2 } = new MessageChannel();
    this.isConnected = true;
    this.update([port1]);
    call("connect_sound", { call: id, port: port2 }, [port2]).catch(() => {});
  }

  play(tone: Tone | undefined): void {
    this.tone = tone;
    if (tone) void this.load();
    this.update();
  }

  close(): void {
    this.listeners.abort();
    this.isConnected = false;
    this.closeMicrophone();
    this.context.close().catch(() => {});
  }

  private resume(): void {
    this.context.resume().catch(() => {});
  }

  /** Without a working track nothing is sent, and the node tells both sides. */
  private records(): boolean {
    return this.microphone?.track.readyState === "live" && !this.microphone.track.muted;
  }

  /** A phone takes the microphone from a page in the background, and a headset can be unplugged. */
  private repair(): void {
    this.resume();
    if (this.isConnected && !this.records() && !this.isOpening) this.openMicrophone().catch(() => {});
  }

  private update(ports: MessagePort[] = []): void {
    const settings: Settings = { tone: this.tone && TONES.indexOf(this.tone), records: this.records(), isClosed: this.listeners.signal.aborted };
    this.node?.then(({ port }) => port.postMessage(settings, ports), () => {});
  }

  /** Most users never call, so the module is fetched only now. A failed attempt is repeated by the next. */
  private load(): Promise<AudioWorkletNode> {
    if (this.node) return this.node;
    this.node = this.createNode().catch(() => Promise.reject(new Refusal(t("web-chat-missing"))));
    this.node.catch(() => (this.node = undefined));
    return this.node;
  }

  private async createNode(): Promise<AudioWorkletNode> {
    const [response] = await Promise.all([fetch(SOUND_FILE), this.context.audioWorklet.addModule(WORKLET_FILE)]);
    if (!response.ok) throw new Error(`status ${response.status}`);
    const node = new AudioWorkletNode(this.context, "call", { processorOptions: await response.arrayBuffer(), channelCount: 1, channelCountMode: "explicit", outputChannelCount: [1] });
    node.addEventListener("processorerror", this.onFailure, { signal: this.listeners.signal });
    node.connect(this.context.destination);
    return node;
  }
}
