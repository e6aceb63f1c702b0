// Runs the engine: tasks, a step, its writes, and only then its outputs.

import type { Bytes, Effects, Engine } from "engine";
import type { Answer, Failure, Move, NodeEvent, StoreState } from "../protocol";
import { Calls } from "./calls";
import { type Database, NotOwner, type Write, changeMove, forEachAttachment, piecesOf } from "./database";
import { Sockets } from "./sockets";

const PROBE_INTERVAL_MS = 3000;

type Task = () => void | Promise<void>;

export function post(message: Answer | NodeEvent): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has no target
  postMessage(message);
}

/** Converts an exception. The engine throws its failures as JSON text. */
export function toFailure(error: unknown): Failure {
  if (typeof error === "string") return JSON.parse(error) as Failure;
  if (error instanceof NotOwner) return { kind: error.kind, message: "" };
  return { kind: error instanceof DOMException ? "store_failed" : "crashed", message: String(error) };
}

export class Runner {
  private tasks: Task[] = [];
  private isRunning = false;
  private timer: number | undefined;
  private isFailing = false;
  private readonly sockets = new Sockets((id, message) => this.enqueue(() => this.engine.onMessage(id, message)));
  /** The requests that the engine has been given and has not answered. */
  private readonly unanswered = new Set<number>();
  /** The answers that wait for the next commit. */
  private answers: Answer[] = [];
  isHalted = false;
  readonly calls: Calls;

  constructor(
    private readonly engine: Engine,
    private readonly database: Database,
  ) {
    this.calls = new Calls(engine, () => this.enqueue(() => {}), (error) => this.halt(toFailure(error)));
  }

  /** Passes a request of the JSON protocol to the engine. */
  request(id: number, line: string): void {
    this.enqueue(() => {
      this.unanswered.add(id);
      this.engine.request(line);
    });
  }

  /** Runs `work` between two steps, and answers once its changes are stored. */
  perform(id: number, work: () => unknown): void {
    this.enqueue(async () => {
      try {
        const ok = await work();
        this.answers.push({ id, ok });
      } catch (error) {
        if (error instanceof WebAssembly.RuntimeError) throw error;
        post({ id, error: toFailure(error) });
      }
    });
  }

  /** Restarts the engine from what is stored. It waits for a step, so that no request is lost. */
  restart(id: number): void {
    this.enqueue(async () => {
      await this.step();
      if (!this.isFailing) this.recover("works");
      post({ id });
    });
  }

  setMove(id: number, to: Move | null): void {
    this.enqueue(async () => {
      const [from, wasStopped] = [this.database.move, this.isStopped()];
      if (!(await this.commitAlone(id, changeMove(from, to)))) return;
      this.database.move = to;
      if (to && (from?.step === "linking") !== (to.step === "linking")) return this.halt({ kind: "outdated", message: "" });
      if (wasStopped !== this.isStopped() && !this.isFailing) this.recover("works");
      post({ id });
    });
  }

  discardProfile(id: number): void {
    this.enqueue(async () => {
      if (await this.commitAlone(id, ({ records }) => records.clear())) this.halt({ kind: "outdated", message: "" });
    });
  }

  halt(error: Failure): void {
    if (this.isHalted) return;
    this.isHalted = true;
    this.sockets.closeAll();
    this.calls.halt(error);
    post({ event: "halted", error });
  }

  /** A profile that a computer may have restored must not take its messages. */
  private isStopped(): boolean {
    return !!this.database.move && this.database.move.step !== "linking";
  }

  /** Stores a change after what the engine has done so far. If that fails, it answers the request. */
  private async commitAlone(id: number, write: Write): Promise<boolean> {
    await this.step();
    try {
      await this.commit([write]);
      return true;
    } catch (error) {
      if (error instanceof NotOwner) throw error;
      post({ id, error: { kind: "store_failed", message: String(error) } });
      return false;
    }
  }

  private enqueue(task: Task): void {
    this.tasks.push(task);
    // A timer of 0 ms would be stretched to 4 ms.
    if (!this.isRunning) void this.run();
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    clearTimeout(this.timer);
    try {
      let delay = 0;
      do {
        this.sockets.markTaken();
        for (const task of this.tasks.splice(0)) if (!this.isHalted) await task();
        if (this.isHalted) return;
        delay = await this.step();
      } while (this.tasks.length > 0);
      this.timer = setTimeout(() => this.enqueue(() => {}), delay);
    } catch (error) {
      this.halt(toFailure(error));
    } finally {
      this.isRunning = false;
    }
  }

  // req: WEB-12
  private async step(): Promise<number> {
    const { writes, outputs, effects, hasPieces } = this.collect();
    const delay = this.engine.step(effects);
    try {
      if (writes.length > 0) await this.commit(writes);
    } catch (error) {
      if (error instanceof NotOwner) throw error;
      this.recover(hasPieces() ? "no_room_for_files" : "fails");
      return 0;
    }
    this.engine.markStored();
    for (const output of outputs) output();
    this.answers.splice(0).forEach(post);
    this.calls.run();
    return delay;
  }

  private async commit(writes: Write[]): Promise<void> {
    try {
      await this.database.commit(writes);
    } catch (error) {
      if (error instanceof NotOwner) throw error;
      this.database.disconnect();
      await this.database.commit(writes);
    }
  }

  /** Discards the last step, and restarts the engine from what is stored. */
  private recover(state: StoreState): void {
    this.sockets.closeAll();
    const error = { kind: state === "no_room_for_files" ? state : "store_failed", message: "" };
    for (const id of [...this.unanswered, ...this.answers.splice(0).map((answer) => answer.id)]) post({ id, error });
    this.unanswered.clear();
    this.calls.reset(error);
    this.isFailing = state === "fails";
    this.engine.recover(this.isFailing, state === "no_room_for_files");
    post({ event: "store", state });
    if (this.isFailing) this.probeLater();
  }

  private probeLater(): void {
    const resume = (): void => {
      // Another tab may have written since the records were read without a claim.
      if (!this.database.isClaimed) return this.halt({ kind: "outdated", message: "" });
      this.enqueue(() => this.recover("works"));
    };
    setTimeout(() => {
      if (!this.isHalted) this.database.probe().then(resume, () => this.probeLater());
    }, PROBE_INTERVAL_MS);
  }

  private collect(): { writes: Write[]; outputs: Task[]; effects: Effects; hasPieces: () => boolean } {
    const [writes, outputs]: [Write[], Task[]] = [[], []];
    const written = new Set<string>();
    const effects: Effects = {
      record: (name, sealed) => writes.push(({ records }) => (sealed ? records.put(sealed, name) : records.delete(name))),
      piece: (name, index, sealed) => {
        written.add(name);
        writes.push(({ pieces }) => pieces.put(sealed, [name, index]));
      },
      erase: (name) => writes.push(({ pieces }) => pieces.delete(piecesOf(name))),
      eraseOthers: (list) => {
        // The others may belong to the profile that is set aside.
        if (this.database.move?.step === "linking") return;
        const kept = new Set(list.split(" "));
        // The cursor runs after the step's other writes, which may belong to a new file.
        const isOrphan = (name: string): boolean => !kept.has(name) && !written.has(name);
        writes.push(({ pieces }) => forEachAttachment(pieces, (name) => isOrphan(name) && pieces.delete(piecesOf(name))));
      },
      connect: (id, url) => outputs.push(() => void (this.isStopped() || this.sockets.connect(id, url))),
      send: (id, message) => outputs.push(() => this.sockets.send(id, message)),
      close: (id) => outputs.push(() => this.sockets.close(id)),
      line: (json) => outputs.push(() => this.emit(JSON.parse(json) as Answer | NodeEvent)),
      load: (token, name, first, end) => outputs.push(() => this.load(token, name, first, end)),
    };
    return { writes, outputs, effects, hasPieces: () => written.size > 0 };
  }

  private emit(line: Answer | NodeEvent): void {
    if ("id" in line) this.unanswered.delete(line.id);
    post(line);
  }

  /** A failed read is repeated, because the engine would take it for a lost file. */
  private load(token: number, name: string, first: number, end: number): void {
    const deliver = (pieces: Bytes[]): void => this.enqueue(() => this.engine.onPieces(token, concatenate(pieces)));
    this.database.pieces(name, first, end).then(deliver, () => {
      this.database.disconnect();
      if (!this.isHalted) setTimeout(() => this.load(token, name, first, end), PROBE_INTERVAL_MS);
    });
  }
}

function concatenate(parts: Bytes[]): Bytes {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  parts.reduce((at, part) => (whole.set(part, at), at + part.length), 0);
  return whole;
}
