// The IndexedDB database. The engine encrypts everything in it but the owner's token and the
// state of a move.

import type { Bytes } from "engine";
import type { Move } from "../protocol";

const NAME = "tortalk";
const STORES = ["meta", "records", "pieces"];
/** More than a step without attachments writes, so that a passed probe means something. */
const PROBE_BYTES = 256 * 1024;

/** A change that is applied inside a transaction. */
export type Write = (stores: { meta: IDBObjectStore; records: IDBObjectStore; pieces: IDBObjectStore }) => void;

/** This worker may not write: another tab has claimed the database, or the browser has erased it. */
export class NotOwner extends Error {
  constructor(readonly kind: "elsewhere" | "erased") {
    super(kind);
  }
}

export class Database {
  private connection: IDBDatabase | undefined;
  private readonly token = crypto.getRandomValues(new Uint32Array(4)).join();

  /** Becomes the only writer, and reads all records in the same transaction. */
  async claim(onRecord: (name: string, sealed: Bytes) => void): Promise<void> {
    const read = async (mode: IDBTransactionMode): Promise<void> => {
      const transaction = await this.begin(mode);
      if (mode === "readwrite") transaction.objectStore("meta").put(this.token, "owner");
      const records = transaction.objectStore("records");
      const [names, values] = [records.getAllKeys(), records.getAll()];
      const move = transaction.objectStore("meta").get("move");
      await finished(transaction);
      this.move = move.result ?? null;
      names.result.forEach((name, at) => onRecord(String(name), values.result[at]));
      this.isClaimed = mode === "readwrite";
    };
    // On a full disk the chats can still be read. `commit` then refuses until the page reloads.
    await read("readwrite").catch(() => read("readonly"));
  }

  /** False if the claim could not be written. */
  isClaimed = false;
  /** As it is stored. */
  move: Move | null = null;

  /** Applies all writes or none, and resolves once they are on disk. */
  async commit(writes: Write[]): Promise<void> {
    if (!this.isClaimed) throw new Error("the database is not claimed");
    const transaction = await this.begin("readwrite");
    let refusal: NotOwner | undefined;
    const owner = transaction.objectStore("meta").get("owner");
    // req: WEB-13
    owner.addEventListener("success", () => {
      if (owner.result === this.token) return;
      refusal = new NotOwner(owner.result === undefined ? "erased" : "elsewhere");
      transaction.abort();
    });
    const stores = { meta: transaction.objectStore("meta"), records: transaction.objectStore("records"), pieces: transaction.objectStore("pieces") };
    try {
      for (const write of writes) write(stores);
    } catch (error) {
      transaction.abort();
      throw error;
    }
    await finished(transaction).catch((error: unknown) => Promise.reject(refusal ?? error));
  }

  async isEmpty(): Promise<boolean> {
    const transaction = await this.begin("readonly");
    const keys = [transaction.objectStore("records").getKey("header"), transaction.objectStore("meta").getKey("move")];
    return (await Promise.all(keys.map(result))).every((key) => key === undefined);
  }

  /** A browser that is over its quota still permits a transaction that only deletes. */
  async erasePieces(name: string): Promise<void> {
    const transaction = await this.begin("readwrite");
    transaction.objectStore("pieces").delete(piecesOf(name));
    await finished(transaction);
  }

  /** Resolves if writing works again. */
  async probe(): Promise<void> {
    const filler = new Uint8Array(PROBE_BYTES);
    // Zeros would be compressed.
    for (let at = 0; at < PROBE_BYTES; at += 65536) crypto.getRandomValues(filler.subarray(at, at + 65536));
    for (const write of [(meta: IDBObjectStore) => meta.put(filler, "probe"), (meta: IDBObjectStore) => meta.delete("probe")]) {
      const transaction = await this.begin("readwrite");
      write(transaction.objectStore("meta"));
      await finished(transaction);
    }
  }

  /** Reads an attachment's pieces up to the first missing one. */
  async pieces(name: string, first: number, end: number): Promise<Bytes[]> {
    const transaction = await this.begin("readonly");
    const range = IDBKeyRange.bound([name, first], [name, end], false, true);
    const store = transaction.objectStore("pieces");
    const [keys, values] = [store.getAllKeys(range), store.getAll(range)];
    await finished(transaction);
    const gap = keys.result.findIndex((key, at) => (key as [string, number])[1] !== first + at);
    return gap < 0 ? values.result : values.result.slice(0, gap);
  }

  async attachmentNames(): Promise<string[]> {
    const transaction = await this.begin("readonly");
    const names: string[] = [];
    forEachAttachment(transaction.objectStore("pieces"), (name) => names.push(name));
    await finished(transaction);
    return names;
  }

  /** Deletes the records, which hold the keys, and then the database, which waits for other connections. */
  async erase(): Promise<void> {
    const clear = async (): Promise<void> => {
      const transaction = await this.begin("readwrite");
      // Without its token, no worker can write the keys again.
      for (const name of ["records", "meta"]) transaction.objectStore(name).clear();
      await finished(transaction);
    };
    // A damaged database may not open, but can be deleted.
    await clear().catch(() => {});
    this.disconnect();
    await result(indexedDB.deleteDatabase(NAME));
  }

  /** Makes the next operation reconnect. Safari loses connections while a page sleeps. */
  disconnect(): void {
    this.connection?.close();
    this.connection = undefined;
  }

  private async begin(mode: IDBTransactionMode): Promise<IDBTransaction> {
    if (!this.connection) {
      const opening = indexedDB.open(NAME, 1);
      opening.addEventListener("upgradeneeded", () => STORES.forEach((name) => opening.result.createObjectStore(name)));
      this.connection = await result(opening);
      for (const event of ["versionchange", "close"]) this.connection.addEventListener(event, () => this.disconnect());
    }
    return this.connection.transaction(STORES, mode, { durability: "strict" });
  }
}

/**
 * Takes a move from one step to another in one transaction, so that a crash leaves one of the two.
 * The files of both profiles share `pieces`, and the first start after the move erases the orphans.
 */
export function changeMove(from: Move | null, to: Move | null): Write {
  const [wasAside, isAside] = [from?.step === "linking", to?.step === "linking"];
  return ({ meta, records }) => {
    if (to) meta.put(to, "move");
    else meta.delete("move");
    if (isAside && !wasAside) {
      const [names, values] = [records.getAllKeys(), records.getAll()];
      values.addEventListener("success", () => meta.put([names.result, values.result], "former"));
      records.clear();
    } else if (wasAside && !isAside) {
      if (to) {
        const former: IDBRequest<[string[], Bytes[]]> = meta.get("former");
        former.addEventListener("success", () => former.result[0].forEach((name, at) => records.put(former.result[1][at], name)));
        records.clear();
      }
      meta.delete("former");
    }
  };
}

export function piecesOf(name: string): IDBKeyRange {
  return IDBKeyRange.bound([name, 0], [name, Infinity]);
}

export function forEachAttachment(pieces: IDBObjectStore, visit: (name: string) => void): void {
  const cursor = pieces.openKeyCursor();
  cursor.addEventListener("success", () => {
    if (!cursor.result) return;
    const [name] = cursor.result.key as [string, number];
    visit(name);
    cursor.result.continue([name, Infinity]);
  });
}

function result<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.addEventListener("success", () => resolve(request.result));
    request.addEventListener("error", () => reject(request.error));
  });
}

function finished(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.addEventListener("complete", () => resolve());
    transaction.addEventListener("abort", () => reject(transaction.error ?? new Error("aborted")));
  });
}
