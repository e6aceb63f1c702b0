// The engine's WebSockets.

import type { Bytes } from "engine";

/** A socket is closed if this much of its input waits for the engine. Honest servers send less. */
const WAITING_BYTES_MAX = 32 * 1024 * 1024;
/** What a message costs besides its bytes, so that empty ones are bounded too. */
const MESSAGE_COST = 256;

interface Entry {
  socket: WebSocket;
  /** The messages that were sent before the socket opened. */
  unsent: Bytes[];
  waitingBytes: number;
}

export class Sockets {
  private readonly entries = new Map<number, Entry>();

  /** `deliver` receives each message, and `undefined` at the end. A message is dropped while more than `unsentBytesMax` wait to be sent. */
  constructor(
    private readonly deliver: (id: number, message: Bytes | undefined) => void,
    private readonly unsentBytesMax = Infinity,
  ) {}

  connect(id: number, url: string): void {
    let socket: WebSocket;
    try {
      socket = new WebSocket(url);
    } catch {
      // A page on https may not open an unencrypted WebSocket.
      return this.deliver(id, undefined);
    }
    const entry: Entry = { socket, unsent: [], waitingBytes: 0 };
    const end = (): void => {
      if (this.entries.has(id)) this.deliver(id, undefined);
      this.close(id);
    };
    this.entries.set(id, entry);
    socket.binaryType = "arraybuffer";
    socket.addEventListener("open", () => entry.unsent.splice(0).forEach((message) => socket.send(message)));
    socket.addEventListener("close", end);
    socket.addEventListener("message", ({ data }) => {
      if (!(data instanceof ArrayBuffer)) return end();
      entry.waitingBytes += data.byteLength + MESSAGE_COST;
      if (entry.waitingBytes > WAITING_BYTES_MAX) return end();
      if (this.entries.has(id)) this.deliver(id, new Uint8Array(data));
    });
  }

  send(id: number, message: Bytes): void {
    const entry = this.entries.get(id);
    if (entry?.socket.readyState === WebSocket.CONNECTING) entry.unsent.push(message);
    else if (entry?.socket.readyState === WebSocket.OPEN && entry.socket.bufferedAmount <= this.unsentBytesMax) entry.socket.send(message);
  }

  close(id: number): void {
    this.entries.get(id)?.socket.close();
    this.entries.delete(id);
  }

  closeAll(): void {
    for (const id of this.entries.keys()) this.close(id);
  }

  /** Records that the engine has taken all delivered messages. */
  markTaken(): void {
    for (const entry of this.entries.values()) entry.waitingBytes = 0;
  }
}
