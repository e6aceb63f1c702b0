// Runs the switchboard between the engine's steps, so that a call's packets wait for no commit.

import type { Bytes, Effects, Engine } from "engine";
import type { Heard } from "../call/sound";
import type { Answer, Failure } from "../protocol";
import type { CallAudio } from "../views";
import { Sockets } from "./sockets";

/** Less than a second of sound. Later packets are dropped, because they would arrive too late. */
const UNSENT_BYTES_MAX = 4096;

export class Calls {
  private readonly sockets = new Sockets((id, message) => queueMicrotask(() => this.run(() => this.engine.onCallMessage(id, message))), UNSENT_BYTES_MAX);
  private readonly waiting = new Map<number, (answer: Omit<Answer, "id">) => void>();
  private lastId = 0;
  private timer: number | undefined;
  private isHalted = false;
  private readonly effects: Pick<Effects, "connect" | "send" | "close" | "line"> = {
    connect: (id, url) => this.sockets.connect(id, url),
    send: (id, message) => this.sockets.send(id, message),
    close: (id) => this.sockets.close(id),
    line: (json) => {
      const answer = JSON.parse(json) as Answer;
      this.waiting.get(answer.id)?.(answer);
      this.waiting.delete(answer.id);
    },
  };

  /** `onWork` is called when the engine needs a step, and `onCrash` with its exception. */
  constructor(
    private readonly engine: Engine,
    private readonly onWork: () => void,
    private readonly onCrash: (error: unknown) => void,
  ) {}

  /** Passes on a request of the class `Call`. */
  request(request: object): Promise<Omit<Answer, "id">> {
    return new Promise((resolve) => {
      this.waiting.set(++this.lastId, resolve);
      this.run(() => this.engine.callRequest(JSON.stringify({ ...request, id: this.lastId })));
    });
  }

  /** Exchanges the sound of a call with the worklet at `port`, until the call ends. */
  async connectSound(call: number, port: MessagePort): Promise<void> {
    port.addEventListener("message", ({ data }: MessageEvent<Bytes>) => void this.request({ do: "send_audio", call, data: btoa(String.fromCharCode(...data)) }));
    port.start();
    for (let audio; (audio = (await this.request({ do: "receive_audio", call })).ok as CallAudio | undefined); ) {
      const heard: Heard = { path: audio.path, frames: audio.frames.map(({ number, data }) => [number, Uint8Array.from(atob(data), (byte) => byte.charCodeAt(0))]) };
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a port has no target
      port.postMessage(heard);
    }
    port.close();
  }

  /** Gives the switchboard an input, if there is one, and performs what is due. */
  run(input?: () => void): void {
    if (this.isHalted) return;
    try {
      input?.();
      this.sockets.markTaken();
      const delay = this.engine.stepCalls(this.effects);
      clearTimeout(this.timer);
      if (delay !== undefined) this.timer = setTimeout(() => this.run(), delay);
      if (this.engine.hasCallInputs()) this.onWork();
    } catch (error) {
      this.onCrash(error);
    }
  }

  /** Forgets the calls of an engine that is about to restart. */
  reset(error: Failure): void {
    this.sockets.closeAll();
    for (const resolve of this.waiting.values()) resolve({ error });
    this.waiting.clear();
  }

  halt(error: Failure): void {
    this.isHalted = true;
    this.reset(error);
  }
}
