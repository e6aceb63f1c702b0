// The worker: it opens the profile in one tab only, and dispatches the page's requests.

import init, { type Blobs, type Bytes, Engine, VoiceEncoder, deliverySteps, exportChat, stripPicture } from "engine";
import type { ProfileState, WorkerRequests } from "../protocol";
import { Database } from "./database";
import { Runner, post, toFailure } from "./runner";

/** The time for another tab to say that it runs the profile. A frozen one is replaced. */
const TAB_REPLY_MS = 150;
const VOICE_PART_SAMPLES = 32_000;

type Own = { [Name in keyof WorkerRequests]: { id: number; do: Name } & WorkerRequests[Name][0] }[keyof WorkerRequests] | { id: number; do: "answer" | "hang_up" | "mute" };

const database = new Database();
const tabs = new BroadcastChannel("tortalk");
const loading = init({ module_or_path: WASM_FILE });
let peeking: Promise<boolean> | undefined;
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

async function openProfile({ takeOver, takesCalls }: WorkerRequests["open"][0]): Promise<ProfileState> {
  if (!takeOver && (await runsElsewhere())) throw JSON.stringify({ kind: "elsewhere", message: "" });
  await loading;
  // A second connection would block the deletion of the database.
  await peeking?.catch(() => {});
  const engine = new Engine();
  if (takesCalls) engine.enableCalls();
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

async function strip(file: Blob): Promise<Blob | undefined> {
  const bytes = stripPicture(new Uint8Array(await file.arrayBuffer()));
  return bytes && new Blob([bytes], { type: bytes[0] === 0xff ? "image/jpeg" : "image/png" });
}

async function encodeVoice(samples: Int16Array): Promise<{ content: Blob; waveform: Blob } | undefined> {
  const encoder = new VoiceEncoder();
  for (let at = 0; at < samples.length; at += VOICE_PART_SAMPLES) {
    encoder.append(samples.subarray(at, at + VOICE_PART_SAMPLES));
    // Messages keep arriving while a long recording is encoded.
    await new Promise((done) => setTimeout(done));
  }
  const [waveform, content] = [encoder.waveform(), encoder.finish()];
  return content && { content: new Blob([content]), waveform: new Blob([waveform]) };
}

function answer(id: number, work: Promise<unknown>): void {
  work.then((ok) => post({ id, ok }), (error: unknown) => post({ id, error: toFailure(error) }));
}

addEventListener("message", ({ data: request }: MessageEvent<Own>) => {
  const { id } = request;
  if (request.do === "is_empty") return answer(id, (peeking = database.isEmpty()));
  if (request.do === "open") return answer(id, openProfile(request));
  if (!open) return;
  const { engine, runner } = open;
  switch (request.do) {
    case "gateway":
      return runner.perform(id, () => engine.setGateway(request.url, request.secret));
    case "preview":
      return runner.perform(id, () => JSON.parse(engine.preview(request.link, request.origin)));
    case "link_code_owner":
      return runner.perform(id, () => engine.linkCodeOwner(request.code));
    case "move":
      return post({ id, ok: database.move });
    case "set_move":
      return runner.setMove(id, request.move);
    case "discard_profile":
      return runner.discardProfile(id);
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
    case "restart":
      return runner.restart(id);
    case "free_file":
      return runner.perform(id, () => database.erasePieces(engine.storageName(request.message_id) ?? ""));
    case "strip_picture":
      return answer(id, strip(request.file));
    case "voice_format":
      return post({ id, ok: JSON.parse(VoiceEncoder.format()) });
    case "encode_voice":
      return answer(id, encodeVoice(request.samples));
    case "delivery_steps":
      return post({ id, ok: JSON.parse(deliverySteps(JSON.stringify(request.message), request.isAccepted)) });
    case "export":
      return post({ id, ok: JSON.parse(exportChat(JSON.stringify(request.chat))) });
    case "set_push":
      return runner.perform(id, () => engine.setPush(request.setting ? JSON.stringify(request.setting) : undefined));
    case "push_state":
      return runner.perform(id, () => JSON.parse(engine.pushState()));
    case "test_push":
      return runner.perform(id, () => engine.testPush());
    case "has_recovery":
      return runner.perform(id, () => engine.hasRecovery());
    case "draft_recovery":
      return runner.perform(id, () => JSON.parse(engine.draftRecovery()));
    case "set_recovery":
      return runner.perform(id, () => engine.setRecovery(request.code));
    case "claim_identity":
      return runner.perform(id, () => engine.claimIdentity(request.address, request.code));
    case "answer":
    case "hang_up":
    case "mute":
      return void runner.calls.request(request).then((result) => post({ ...result, id }));
    case "connect_sound":
      return answer(id, runner.calls.connectSound(request.call, request.port));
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
