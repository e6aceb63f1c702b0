// The worker: it opens the profile in one tab only, and dispatches the page's requests.

import init, { type Blobs, type Bytes, Engine } from "engine";
import type { ProfileState, WorkerRequests } from "../protocol";
import { Database } from "./database";
import { Runner, post, toFailure } from "./runner";

/** The time for another tab to say that it runs the profile. A frozen one is replaced. */
const TAB_REPLY_MS = 150;

type Own = { [Name in keyof WorkerRequests]: { id: number; do: Name } & WorkerRequests[Name][0] }[keyof WorkerRequests];

const database = new Database();
const tabs = new BroadcastChannel("tortalk");
const loading = init({ module_or_path: WASM_FILE });
let open: { engine: Engine; runner: Runner } | undefined;

function tell(word: "anyone" | "running" | "claimed"): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no target
  tabs.postMessage(word);
}

tabs.addEventListener("message", ({ data }) => {
  if (!open || open.runner.isHalted) return;
  if (data === "anyone") tell("running");
  if (data === "claimed") open.runner.halt({ kind: "elsewhere", message: "" });
});

function runsElsewhere(): Promise<boolean> {
  return new Promise((resolve) => {
    tabs.addEventListener("message", ({ data }) => data === "running" && resolve(true));
    tell("anyone");
    setTimeout(() => resolve(false), TAB_REPLY_MS);
  });
}

async function openProfile(takeOver: boolean): Promise<ProfileState> {
  if (!takeOver && (await runsElsewhere())) throw JSON.stringify({ kind: "elsewhere", message: "" });
  await loading;
  const engine = new Engine();
  await database.claim((name, sealed) => engine.load(name, sealed));
  tell("claimed");
  open = { engine, runner: new Runner(engine, database) };
  return engine.profileState();
}

/** Gives the engine synchronous access to blobs, and collects its output in `parts`. */
function access(blobs: Map<string, Blob>, parts: Blob[] = []): Blobs {
  const reader = new FileReaderSync();
  return {
    size: (name) => blobs.get(name)?.size,
    read: (name, offset, length) => new Uint8Array(reader.readAsArrayBuffer(blobs.get(name)!.slice(offset, offset + length))),
    // A browser can move a blob to its disk.
    append: (bytes: Bytes) => parts.push(new Blob([bytes])),
  };
}

async function readAttachments(): Promise<Map<string, Blob>> {
  const attachments = new Map<string, Blob>();
  for (const name of await database.attachmentNames()) {
    attachments.set(name, new Blob(await database.pieces(name, 0, Infinity)));
  }
  return attachments;
}

async function backUp(engine: Engine, passphrase: string): Promise<{ content: Blob; lost: string }> {
  const parts: Blob[] = [];
  const lost = engine.backUp(passphrase, access(await readAttachments(), parts));
  return { content: new Blob(parts), lost };
}

addEventListener("message", ({ data: request }: MessageEvent<Own>) => {
  const { id } = request;
  if (request.do === "open") {
    return void openProfile(request.takeOver).then((ok) => post({ id, ok }), (error: unknown) => post({ id, error: toFailure(error) }));
  }
  if (request.do === "erase") {
    open?.runner.halt();
    return void database.erase().then(() => post({ id }), (error: unknown) => post({ id, error: toFailure(error) }));
  }
  if (!open) return;
  const { engine, runner } = open;
  switch (request.do) {
    case "gateway":
      return runner.perform(id, () => engine.setGateway(request.url, request.secret));
    case "create":
      return runner.perform(id, () => engine.create(request.name));
    case "unlock":
      return runner.perform(id, () => engine.unlock(request.passphrase));
    case "set_passphrase":
      return runner.perform(id, () => engine.setPassphrase(request.passphrase));
    case "back_up":
      return runner.perform(id, () => backUp(engine, request.passphrase));
    case "lost_files":
      return runner.perform(id, async () => engine.lostFiles(access(await readAttachments())));
    case "file_bytes_max":
      return post({ id, ok: engine.fileBytesMax() });
    case "picture_side":
      return post({ id, ok: engine.pictureSide(request.width, request.height) });
    case "plan_picture":
      return post({ id, ok: JSON.parse(engine.planPicture(request.type, request.isOpaque)) });
    case "is_photo":
      return post({ id, ok: engine.isPhoto(request.pngBytes, request.jpegBytes) });
    case "pack_folder":
      return post({ id, ok: JSON.parse(engine.packFolder([...request.files.keys()], request.withHidden, access(request.files)) ?? "null") });
    case "better_passphrase":
      return runner.perform(id, () => engine.betterPassphrase(request.typed));
    case "restore":
      return runner.perform(id, () => {
        engine.restore(request.passphrase, request.withoutTor, request.send, access(new Map([["backup", request.file]])));
        return engine.profileState();
      });
    case "wake":
      return runner.perform(id, () => engine.wake());
    default:
      return runner.request(id, JSON.stringify(request, wellFormed));
  }
});

/** Half a surrogate pair, which a keyboard can leave behind, is not valid in the protocol. */
function wellFormed(_: string, value: unknown): unknown {
  return typeof value === "string" ? value.replace(/\p{Surrogate}/gu, "\uFFFD") : value;
}
