// The AudioWorklet of a call. It exchanges frames with the worker, so a busy page delays no sound.

// oxlint-disable-next-line import/no-unassigned-import -- it has to run before the bindings do
import "./text-decoder";
import { CallSound, initSync } from "sound";
import type { Heard, Settings } from "./sound";

class Processor extends AudioWorkletProcessor {
  private readonly sound: CallSound;
  private settings: Settings = { tone: undefined, records: false, isClosed: false };
  private worker: MessagePort | undefined;

  constructor({ processorOptions }: AudioWorkletNodeOptions) {
    super();
    initSync({ module: processorOptions as ArrayBuffer });
    this.sound = CallSound.create(sampleRate)!;
    this.port.addEventListener("message", ({ data, ports: [worker] }: MessageEvent<Settings>) => {
      this.settings = data;
      this.sound.setTone(data.tone);
      if (worker) this.connect(worker);
    });
    this.port.start();
  }

  process([input]: Float32Array[][], [output]: Float32Array[][]): boolean {
    const frames = this.settings.records && input?.[0] && this.worker && this.sound.record(input[0]);
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a port has no target
    if (frames) this.worker?.postMessage(frames);
    if (output?.[0]) this.sound.play(output[0]);
    return !this.settings.isClosed;
  }

  private connect(worker: MessagePort): void {
    this.worker = worker;
    worker.addEventListener("message", ({ data: { path, frames } }: MessageEvent<Heard>) => {
      for (const [number, frame] of frames) this.sound.receive(path, number, frame);
    });
    worker.start();
  }
}

registerProcessor("call", Processor);
