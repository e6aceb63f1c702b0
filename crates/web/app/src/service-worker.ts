// Lets the installed app start offline, shows notifications and takes shares. It never opens the profile.

import type { Shared } from "./protocol";

/** Leaves time to enter a passphrase. Chromium ends an event after five minutes. */
const SHARE_KEPT_MS = 240_000;
const SHARED_FILES_MAX = 100;
const SHARED_TEXT_LENGTH_MAX = 65_536;
const CACHE = `tortalk ${BUILD_ID}`;
const HELP = /\/help\.(html|css)\b/;
const scope = self as unknown as ServiceWorkerScope;

function on(name: string, handle: (event: ServiceWorkerEvent) => void): void {
  addEventListener(name, (event) => handle(event as unknown as ServiceWorkerEvent));
}

/** A new build takes over at once, so that a reload gets it. */
async function store(): Promise<void> {
  const cache = await caches.open(CACHE);
  await cache.addAll(["./", ...CACHED_FILES].map((name) => new Request(name, { cache: name.includes("-") ? "default" : "no-cache" })));
  await scope.skipWaiting();
}

/** Keeps the build before this one, whose open page may still load the scanner or a language. */
async function dropOlder(): Promise<void> {
  const older = (await caches.keys()).filter((name) => name.startsWith("tortalk ") && name !== CACHE);
  await Promise.all(older.slice(0, -1).map((name) => caches.delete(name)));
  await scope.clients.claim();
}

/** The guide is not part of the first download. Once it has been read, it stays available offline. */
async function answerWithHelp(request: Request): Promise<Response> {
  const cache = await caches.open(CACHE);
  const response = await fetch(request).catch(() => undefined);
  if (!response?.ok) return (await caches.match(request, { ignoreSearch: true, ignoreVary: true })) ?? response ?? Response.error();
  await cache.put(request, response.clone()).catch(() => {});
  return response;
}

async function answer(request: Request): Promise<Response> {
  if (HELP.test(request.url)) return answerWithHelp(request);
  const [url, options] = [request.url.replace(/index\.html/, ""), { ignoreSearch: true, ignoreVary: true }];
  return (await caches.match(url, { ...options, cacheName: CACHE })) ?? (await caches.match(url, options)) ?? fetch(request);
}

/** The latest share, which is never written to a cache. */
let held: { shared: Shared; release: () => void } | undefined;

// req: WEB-22
async function holdShare(event: ServiceWorkerEvent): Promise<Response> {
  const form = await event.request.formData().catch(() => new FormData());
  const [title, text, url] = ["title", "text", "url"].map((name) => String(form.get(name) ?? "")) as [string, string, string];
  const files = form.getAll("files").filter((file): file is File => file instanceof File && file.name !== "");
  // Apps repeat the address in the text, and a file's name in the title.
  const parts = [text || (files.length > 0 ? "" : title), text.includes(url) ? "" : url];
  const shared = { text: parts.filter(Boolean).join("\n"), files };
  held?.release();
  if (files.length <= SHARED_FILES_MAX && shared.text.length <= SHARED_TEXT_LENGTH_MAX && (shared.text || files.length > 0)) {
    event.waitUntil(new Promise<void>((done) => {
      const timer = setTimeout(() => held?.release(), SHARE_KEPT_MS);
      held = { shared, release: () => (clearTimeout(timer), (held = undefined), done()) };
    }));
  }
  return Response.redirect("./?shared", 303);
}

function handOverShare({ ports: [port] }: ServiceWorkerEvent): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a port has no target
  port?.postMessage(held?.shared);
  held?.release();
}

/** Every push is shown, even to an open page: iOS revokes a subscription whose pushes are not. */
// req: PSH-10
function notify({ data }: ServiceWorkerEvent): Promise<void> {
  let shown: { title?: string; lang?: string; tag?: string } = {};
  try {
    shown = { ...JSON.parse(data?.text() ?? "").notification };
  } catch {
    // A push without the page's payload gets the app's name.
  }
  // The count is in the profile, so the icon gets only a mark.
  navigator.setAppBadge?.().catch(() => {});
  const options = { lang: shown.lang, tag: shown.tag ?? "message", renotify: true, icon: "icon256.png" };
  return scope.registration.showNotification(shown.title ?? "torTalk", options);
}

async function openPage({ notification }: ServiceWorkerEvent): Promise<unknown> {
  notification.close();
  const page = (await scope.clients.matchAll({ type: "window" })).find(({ url }) => !url.endsWith(".txt") && !HELP.test(url));
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a client has no target
  page?.postMessage("clicked");
  return page ? page.focus() : scope.clients.openWindow("./");
}

on("install", (event) => event.waitUntil(store()));
on("activate", (event) => event.waitUntil(dropOlder()));
on("fetch", (event) => event.respondWith(event.request.method === "POST" ? holdShare(event) : answer(event.request)));
on("message", handOverShare);
on("push", (event) => event.waitUntil(notify(event)));
on("notificationclick", (event) => event.waitUntil(openPage(event)));
