/** The WebAssembly module for a call's sound. `crates/web-sound/src/bindings.rs` defines and documents it. */
declare module "sound" {
  export class CallSound {
    static create(rate: number): CallSound | undefined;
    record(samples: Float32Array): Uint8Array | undefined;
    receive(path: number, number: number, frame: Uint8Array): void;
    play(samples: Float32Array): void;
    setTone(tone: number | undefined): void;
  }

  export function initSync(options: { module: ArrayBuffer }): unknown;
}

// TypeScript cannot load its libraries for pages and for worklets together.
declare const sampleRate: number;
declare class AudioWorkletProcessor {
  readonly port: MessagePort;
}
declare function registerProcessor(name: string, processor: new (options: AudioWorkletNodeOptions) => AudioWorkletProcessor): void;

interface AudioContext {
  /** Only some browsers can choose the speaker. */
  setSinkId?(id: string): Promise<void>;
}
