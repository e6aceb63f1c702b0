// The call that the user has, and what they can do with it. The engine decides its states and words.

import { batch, computed, effect, signal } from "@preact/signals";
import { recordActivity } from "../activity";
import { words } from "../chat/view";
import { pausePlayback } from "../chat/voice";
import { describe } from "../errors";
import { t } from "../i18n";
import { onBack } from "../navigation";
import { call, onEvent } from "../node";
import { closeNotifications } from "../push/subscription";
import { phase } from "../session";
import { push, selectorOf } from "../state";
import { closeSheet, showToast } from "../ui/overlays";
import type { CallButton, CallState, CallView } from "../views";
import { stayAwake } from "../wake-lock";
import { Sound, type Tone, devices } from "./sound";

const PULSE_MS = 2000;
const VIBRATION_MS = [400, 200, 400];
const TONES: Partial<Record<CallState, Tone>> = { ringing: "ringback", reconnecting: "reconnecting" };

/** The call in progress, or one that has failed and is still shown. */
export const current = signal<CallView | undefined>(undefined);
export const isMinimised = signal(false);
export const coversScreen = computed(() => !!current.value && !isMinimised.value);
/** The reason that the last attempt to answer or to call again has failed. */
export const problem = signal("");

const rings = computed(() => current.value?.state === "incoming" && !current.value.silent);
const isInCall = computed(() => isLive(current.value) && current.value.state !== "incoming");

let sound: Sound | undefined;
/** The sound for which the user is being asked for the microphone. */
let preparing: Sound | undefined;
/** The id of the call that the user has ended. Its last events are of no interest. */
let endedHere: number | undefined;

export function isLive(view: CallView | undefined): view is CallView {
  return !!view && view.state !== "ended";
}

/** A known obstacle is shown in place of asking for the microphone. */
export async function place(identity: string, known?: CallButton): Promise<void> {
  const who = selectorOf(identity);
  const button = known ?? (await call("chat_view", { who }).catch(() => undefined))?.call;
  if (button?.obstacle) return report(words(button.obstacle));
  await withMicrophone(async () => (await call("call", { who })).call!.id);
}

export function answer({ id }: CallView): Promise<void> {
  return withMicrophone(() => call("answer", { call: id }).then(() => (closeSheet(), id)));
}

/** Resolves once the other side knows, or after 2 s. */
export async function hangUp(): Promise<void> {
  const view = current.value;
  dismiss();
  if (isLive(view)) await call("hang_up", { call: (endedHere = view.id) }).catch(() => {});
}

/** Ends the call because the worker is about to stop. One that only rings is left to the user's other devices. */
export async function leave(): Promise<void> {
  if (isInCall.value) await hangUp();
  else dismiss();
}

export function toggleMute({ id, muted }: CallView): void {
  call("mute", { call: id, yes: !muted }).catch(() => {});
}

export function chooseDevice(kind: keyof typeof devices, id: string): void {
  devices[kind].value = id;
  if (kind === "audiooutput") void sound?.chooseSpeaker(id);
  else if (sound?.isConnected) sound.openMicrophone().catch((error: unknown) => report(describe(error)));
}

/** A call that is over has no bar. */
export function minimise(): void {
  if (isLive(current.value)) isMinimised.value = true;
  else dismiss();
}

function report(text: string): void {
  if (coversScreen.value) problem.value = text;
  else showToast(text);
}

function openSound(): Sound {
  pausePlayback();
  return (sound ??= new Sound(() => (void hangUp(), showToast(t("error-unexpected")))));
}

/** Every ending passes through here, which stops the microphone. */
function closeSound(): void {
  sound?.close();
  sound = undefined;
}

function dismiss(): void {
  closeSound();
  batch(() => ([current.value, isMinimised.value, problem.value] = [undefined, false, ""]));
}

/** Makes a request that yields a call's id, but only once the microphone works. */
async function withMicrophone(request: () => Promise<number>): Promise<void> {
  const own = openSound();
  if (own === preparing || own.isConnected) return;
  [preparing, problem.value] = [own, ""];
  try {
    await own.openMicrophone();
    // The call that rang may have ended while the browser was asking.
    if (own !== sound) return;
    const id = await request();
    if (own === sound) own.connect(id);
    else await call("hang_up", { call: id });
  } catch (error) {
    if (own !== sound) return;
    if (isLive(current.value)) own.closeMicrophone();
    else closeSound();
    report(describe(error));
  } finally {
    if (own === preparing) preparing = undefined;
  }
}

function follow(view: CallView): void {
  const before = current.value;
  if (view.id === endedHere) return;
  if (view.state !== "ended") {
    if (view.id !== before?.id) [isMinimised.value, problem.value] = [false, ""];
    current.value = view;
    return rings.value ? openSound().play("ring") : sound?.play(TONES[view.state]);
  }
  // A call can end before any event has shown it.
  if (isLive(before) ? view.id !== before.id : !sound?.isConnected) return;
  const isSeen = before?.state !== "incoming";
  const stays = isSeen && !isMinimised.value && view.result?.outcome !== "answered";
  dismiss();
  if (stays) current.value = view;
  else if (isSeen && view.status) showToast(words(view.status));
}

/** Like that of a message, the notification has no name, and a muted chat has none. */
// req: WEB-24
async function notify(): Promise<void> {
  if (!document.hidden || !push.peek()) return;
  const options = { tag: "call", renotify: true, requireInteraction: true, icon: "icon256.png", lang: document.documentElement.lang };
  await (await navigator.serviceWorker.ready).showNotification(t("view-call-incoming"), options);
  if (!rings.value) await closeNotifications("call");
}

function vibrate(pattern: VibratePattern): void {
  if (navigator.userActivation?.hasBeenActive) navigator.vibrate?.(pattern);
}

/** Runs `work` now and then regularly, and returns the function that ends this. */
function repeat(work: () => void): () => void {
  const timer = setInterval(work, PULSE_MS);
  work();
  return () => clearInterval(timer);
}

effect(() => {
  if (!rings.value) return undefined;
  const stop = repeat(() => vibrate(VIBRATION_MS));
  notify().catch(() => {});
  return () => (stop(), vibrate(0), void closeNotifications("call"));
});
// A call that only rings is no activity, or a caller could keep the page from locking.
effect(() => (isInCall.value ? repeat(() => (stayAwake(), recordActivity())) : undefined));

onEvent((event) => {
  if (event.event === "call") follow(event.call);
  if (event.event !== "store") return;
  // The engine has restarted without its call, and counts from 1 again.
  if (isInCall.value) showToast(t("view-call-lost"));
  endedHere = undefined;
  dismiss();
});
phase.subscribe((now) => typeof now === "object" && dismiss());
onBack(() => coversScreen.value && current.value?.state !== "incoming" && (minimise(), true));
addEventListener("pagehide", () => void leave());
