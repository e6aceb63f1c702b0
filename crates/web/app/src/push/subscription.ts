// Keeps the browser's push subscription and the one that the engine gives to its relays the same.

import { signal } from "@preact/signals";
import { Refusal } from "../errors";
import { fromBase64 } from "../files";
import { t } from "../i18n";
import { call } from "../node";
import { push, refresh } from "../state";
import { encryptNotification } from "./payload";

/** A browser that cannot reach its push service may never answer. */
const SUBSCRIBE_MS = 30_000;

export const HAS_PUSH: boolean = location.protocol === "https:" && "serviceWorker" in navigator && "PushManager" in window && "Notification" in window;

/** True if notifications are switched on, but the browser has no subscription for them. */
export const isPushLost = signal(false);

let turn: Promise<unknown> = Promise.resolve();

function inTurn(work: () => Promise<void>): Promise<void> {
  return (turn = turn.then(work, work));
}

async function current(): Promise<PushSubscription | null | undefined> {
  return HAS_PUSH ? (await navigator.serviceWorker.getRegistration())?.pushManager.getSubscription() : null;
}

export async function unsubscribe(): Promise<void> {
  await current().then((subscription) => subscription?.unsubscribe()).catch(() => {});
}

export async function closeNotifications(tag?: string): Promise<void> {
  if (!HAS_PUSH) return;
  await navigator.serviceWorker.getRegistration().then(async (registration) => (await registration?.getNotifications({ tag }))?.forEach((shown) => shown.close())).catch(() => {});
}

/** The service worker of an earlier release would show nothing, so wait for its successor. */
async function newestWorker(): Promise<ServiceWorkerRegistration> {
  const registration = await navigator.serviceWorker.register("service-worker.js");
  await registration.update().catch(() => {});
  const coming = registration.installing ?? registration.waiting;
  if (!coming) return navigator.serviceWorker.ready;
  return new Promise((resolve, reject) =>
    coming.addEventListener("statechange", () => (coming.state === "activated" ? resolve(registration) : coming.state === "redundant" && reject(new Error("not installed")))),
  );
}

/** Replaces the key and the subscription, so that every copy of the former ones is useless. */
async function subscribe(withRequests: boolean): Promise<void> {
  await unsubscribe();
  const pair = await crypto.subtle.generateKey({ name: "ECDSA", namedCurve: "P-256" }, true, ["sign"]);
  const applicationServerKey = new Uint8Array(await crypto.subtle.exportKey("raw", pair.publicKey));
  const subscribing = newestWorker().then(({ pushManager }) => pushManager.subscribe({ userVisibleOnly: true, applicationServerKey }));
  const subscription = await Promise.race([subscribing.catch(() => undefined), new Promise<undefined>((done) => setTimeout(done, SUBSCRIBE_MS))]);
  isPushLost.value = !subscription;
  if (!subscription) throw new Refusal(t("web-push-no-service"));
  const { d } = await crypto.subtle.exportKey("jwk", pair.privateKey);
  const setting = {
    endpoint: subscription.endpoint,
    language: document.documentElement.lang,
    private_key: [...fromBase64(d!.replaceAll("-", "+").replaceAll("_", "/"))],
    public_key: [...applicationServerKey],
    message: await encryptNotification(subscription, t("notify-new"), "message"),
    request: withRequests ? await encryptNotification(subscription, t("web-notify-request"), "request") : null,
  };
  await call("set_push", { setting });
  await refresh();
}

/** Call it directly from a tap, as iOS requires for the permission. */
export async function enablePush(withRequests = true): Promise<void> {
  if ((await Notification.requestPermission()) !== "granted") throw new Refusal(t("web-push-denied"));
  return inTurn(() => subscribe(withRequests));
}

export function disablePush(): Promise<void> {
  return inTurn(async () => {
    await call("set_push", { setting: null });
    await unsubscribe();
  });
}

/** Clears the notifications, and replaces a subscription that the browser has dropped or a relay should not have. */
export function checkPush(): void {
  if (!HAS_PUSH) return;
  if (!document.hidden) void closeNotifications();
  inTurn(async () => {
    const state = await call("push_state");
    if (!state) return unsubscribe();
    isPushLost.value = Notification.permission !== "granted";
    const isValid = !state.is_exposed && state.endpoint === (await current())?.endpoint && state.language === document.documentElement.lang;
    if (!isValid && !isPushLost.value) await subscribe(state.requests);
  }).catch(() => {});
}

let wasExposed = false;
push.subscribe((state) => {
  if (state?.is_exposed && !wasExposed) checkPush();
  wasExposed = !!state?.is_exposed;
});
