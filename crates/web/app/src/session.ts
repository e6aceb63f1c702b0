// Opens, creates and unlocks the profile, and tells the worker about its surroundings.

import { signal } from "@preact/signals";
import { importDrafts } from "./chat/drafts";
import { limits } from "./files";
import { setFragment } from "./fragment";
import { RequestError, call, onEvent, stopWorker } from "./node";
import { CAN_CALL, registerServiceWorker } from "./platform";
import { PREFERENCES, preference, setPreference, setTabValue, tabValue } from "./preferences";
import type { Failure, LinkTarget, ProfileState } from "./protocol";
import { checkPush, closeNotifications, unsubscribe } from "./push/subscription";
import { recordFreedFiles } from "./space";
import { gateway, hasPassphrase, isPersistent, move, refresh } from "./state";
import { Database } from "./worker/database";

/** The status with which a gateway or a relay answers a plain request for its WebSocket. */
const UPGRADE_REQUIRED = 426;
const ADOPTION_WAIT_MS = 3000;
const UNSUBSCRIBE_WAIT_MS = 2000;

let offeredSecret: string | null = null;

export const phase = signal<"opening" | "new" | "locked" | "running" | Failure>("opening");

function halt(error: Failure): void {
  if (typeof phase.value === "object" && phase.value.kind === "no_wasm") return;
  // The stored profile is not the one in memory any more.
  if (error.kind === "erased" || error.kind === "outdated") location.reload();
  else phase.value = error;
}

/** Resolves once the engine has loaded. */
let opening: Promise<unknown> = Promise.resolve();

/** `language` resolves once texts can be translated, which the start of a profile needs. */
export async function open(language: Promise<void>): Promise<void> {
  if (preference("erasing") !== null) return erase();
  // Apple's Lockdown Mode, and the safer levels of Tor Browser.
  if (typeof WebAssembly === "undefined") return halt({ kind: "no_wasm", message: "" });
  // The tab that takes over starts with a new worker, and so with a reload.
  const takeOver = tabValue("take_over") !== null;
  setTabValue("take_over", null);
  // A new user can enter their name while the engine loads.
  call("is_empty").then((isEmpty) => isEmpty && phase.value === "opening" && (phase.value = "new"), () => {});
  try {
    const state = await (opening = call("open", { takeOver, takesCalls: CAN_CALL }));
    joinGateway();
    move.value = await call("move");
    await language;
    if (state === "Unprotected") await unlock("");
    else phase.value = state === "Empty" ? "new" : "locked";
  } catch (error) {
    halt(error instanceof RequestError ? error : { kind: "crashed", message: String(error) });
  }
}

export function takeOver(): void {
  setTabValue("take_over", "");
  location.reload();
}

/** Describes a link before there is a profile. Only the relay that has served this page is asked. */
export async function previewLink(link: string): Promise<LinkTarget> {
  await opening;
  return call("preview", { link, origin: `${location.hostname}:${location.port || (location.protocol === "https:" ? 443 : 80)}` });
}

export async function create(name: string): Promise<void> {
  await opening;
  await call("create", { name });
  // Otherwise the first screen would briefly warn that there is no relay.
  await Promise.race([adoptServingRelay(), new Promise((done) => setTimeout(done, ADOPTION_WAIT_MS))]);
  await start("Unprotected");
}

/** Returns the identity of the person whose main device has shown a code, or rejects if it is incomplete. */
export async function linkCodeOwner(code: string): Promise<string> {
  await opening;
  return call("link_code_owner", { code });
}

/** Creates a profile without relays, because a linked device uses those of its person. */
export async function createForLinking(name: string): Promise<void> {
  await call("create", { name });
  await start("Unprotected");
}

export async function unlock(passphrase: string): Promise<void> {
  // A start writes. If that fails, the engine has restarted for reading, and confirms the second call.
  await call("unlock", { passphrase }).catch((error: unknown) => (error instanceof RequestError && error.kind === "store_failed" ? call("unlock", { passphrase }) : Promise.reject(error)));
  await start(passphrase ? "Protected" : "Unprotected");
}

export async function restore(file: Blob, passphrase: string, withoutTor: boolean, send?: string[]): Promise<void> {
  await opening;
  await start(await call("restore", { file, passphrase, withoutTor, send }));
}

/** Erases the profile without the worker, which may be busy. The next start finishes an interrupted call. */
// req: WEB-26
export async function erase(): Promise<void> {
  document.documentElement.hidden = true;
  setPreference("erasing", "");
  stopWorker();
  try {
    await new Database().erase();
  } catch (error) {
    document.documentElement.hidden = false;
    phase.value = { kind: "store_failed", message: String(error) };
    return;
  }
  setFragment("");
  navigator.clearAppBadge?.().catch(() => {});
  // The push service may not be reachable. A start without a subscription in its profile tries again.
  await Promise.race([Promise.all([closeNotifications(), unsubscribe()]), new Promise((done) => setTimeout(done, UNSUBSCRIBE_WAIT_MS))]);
  for (const key of PREFERENCES) setPreference(key, null);
  history.replaceState(null, "");
  location.reload();
}

async function start(state: ProfileState): Promise<void> {
  hasPassphrase.value = state === "Protected";
  [limits.fileBytes] = await Promise.all([call("file_bytes_max"), refresh()]);
  await importDrafts().catch(() => {});
  phase.value = "running";
  setPreference("had_profile", "");
  void recordFreedFiles();
  checkPush();
  // It exists only on https.
  navigator.storage?.persist?.().then((isGranted) => (isPersistent.value = isGranted), () => {});
  registerServiceWorker();
}

/** A gateway's QR code has its secret after the `#`, which a browser never sends. */
function joinGateway(secret = location.hash.slice(1) || preference("gateway")): void {
  if (location.protocol !== "http:" || !secret) return;
  offeredSecret = secret;
  gateway.value = "connecting";
  call("gateway", { url: `ws://${location.host}/v1/socket`, secret }).catch(() => {});
}

/** Keeps the secret that works, so that an old link or bookmark does not replace it. */
function onGateway(state: string): void {
  const kept = preference("gateway");
  if (state === "up") setPreference("gateway", offeredSecret);
  if (state === "refused" && kept && kept !== offeredSecret) joinGateway(kept);
}

/** A new profile uses the relay that has served the page, if it is one. */
async function adoptServingRelay(): Promise<void> {
  if (gateway.value !== "none") return;
  const response = await fetch("/v1/socket").catch(() => undefined);
  if (response?.status !== UPGRADE_REQUIRED) return;
  // A gateway that was opened without its secret is no relay, and both answer alike on http.
  if (!isSecureContext) return void (gateway.value = "refused");
  await call("add_relay", { url: location.origin, insecure: false }).catch(() => {});
  await refresh();
}

function wake(): void {
  if (phase.value !== "running" || document.hidden) return;
  call("wake").catch(() => {});
  checkPush();
}

onEvent((event) => event.event === "halted" && halt(event.error));
onEvent((event) => event.event === "gateway" && onGateway(event.state));
// Another tab erases the profile, which this one may still show or hold.
addEventListener("storage", ({ key, newValue }) => {
  if (key !== "tortalk.erasing" || newValue === null) return;
  document.documentElement.hidden = true;
  stopWorker();
  location.reload();
});
addEventListener("hashchange", () => joinGateway());
addEventListener("online", wake);
document.addEventListener("visibilitychange", wake);
