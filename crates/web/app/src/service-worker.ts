// Lets the installed app start offline. A new build takes over once all its tabs are closed.

const CACHE = `tortalk ${BUILD_ID}`;

function on(name: string, handle: (event: ServiceWorkerEvent) => void): void {
  addEventListener(name, (event) => handle(event as unknown as ServiceWorkerEvent));
}

async function store(): Promise<void> {
  const cache = await caches.open(CACHE);
  await cache.addAll(["./", ...CACHED_FILES].map((name) => new Request(name, { cache: "no-cache" })));
}

async function dropOlder(): Promise<void> {
  const older = (await caches.keys()).filter((name) => name.startsWith("tortalk ") && name !== CACHE);
  await Promise.all(older.map((name) => caches.delete(name)));
}

async function answer(request: Request): Promise<Response> {
  const cache = await caches.open(CACHE);
  return (await cache.match(request.url.replace(/index\.html/, ""), { ignoreSearch: true, ignoreVary: true })) ?? fetch(request);
}

on("install", (event) => event.waitUntil(store()));
on("activate", (event) => event.waitUntil(dropOlder()));
on("fetch", (event) => event.respondWith(answer(event.request)));
