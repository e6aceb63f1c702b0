// The names of built files, which `build.js` substitutes.
declare const WASM_FILE: string;
declare const WORKER_FILE: string;
declare const SOUND_FILE: string;
declare const WORKLET_FILE: string;
declare const LOCALE_FILES: Record<string, string>;
declare const CACHED_FILES: string[];
declare const BUILD_ID: string;
/** The commit of the build, as `tortalk --version` describes it. */
declare const COMMIT: string;

// TypeScript cannot load its libraries for pages and for workers together.
declare class FileReaderSync {
  readAsArrayBuffer(blob: Blob): ArrayBuffer;
}
interface ServiceWorkerEvent {
  request: Request;
  data: { text(): string } | null;
  notification: Notification;
  ports: MessagePort[];
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}
interface ServiceWorkerScope {
  registration: ServiceWorkerRegistration;
  skipWaiting(): Promise<void>;
  clients: {
    claim(): Promise<void>;
    matchAll(options: { type: "window" }): Promise<{ url: string; focus(): Promise<unknown>; postMessage(word: string): void }[]>;
    openWindow(url: string): Promise<unknown>;
  };
}
