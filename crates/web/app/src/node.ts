// The page's connection to its worker.

import type { Answer, Failure, NodeEvent, Requests } from "./protocol";

export class RequestError extends Error {
  readonly kind: string;

  constructor({ kind, message }: Failure) {
    super(message);
    this.kind = kind;
  }
}

const worker = new Worker(WORKER_FILE);
const waiting = new Map<number, (answer: Answer) => void>();
const listeners = new Set<(event: NodeEvent) => void>();
let lastId = 0;

function emit(event: NodeEvent): void {
  for (const listener of listeners) listener(event);
}

worker.addEventListener("message", ({ data }: MessageEvent<Answer | NodeEvent>) => {
  if ("event" in data) return emit(data);
  waiting.get(data.id)?.(data);
  waiting.delete(data.id);
});
worker.addEventListener("error", (event) => emit({ event: "halted", error: { kind: "crashed", message: event.message ?? "" } }));

/** Sends a request, and resolves with its result or rejects with a `RequestError`. */
export function call<Name extends keyof Requests>(name: Name, fields: Requests[Name][0] = {}, transfer: Transferable[] = []): Promise<Requests[Name][1]> {
  return new Promise((resolve, reject) => {
    lastId += 1;
    waiting.set(lastId, ({ ok, error }) => (error ? reject(new RequestError(error)) : resolve(ok as Requests[Name][1])));
    worker.postMessage({ id: lastId, do: name, ...fields }, transfer);
  });
}

/** Ends the worker at once, whatever it is doing. No request is answered afterwards. */
export function stopWorker(): void {
  worker.terminate();
}

/** Subscribes to events, and returns the function that unsubscribes. */
export function onEvent(listener: (event: NodeEvent) => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
