// The names of built files, which `build.js` substitutes.
declare const WASM_FILE: string;
declare const WORKER_FILE: string;
declare const LOCALE_FILES: Record<string, string>;
declare const CACHED_FILES: string[];
declare const BUILD_ID: string;

// TypeScript cannot load its libraries for pages and for workers together.
declare class FileReaderSync {
  readAsArrayBuffer(blob: Blob): ArrayBuffer;
}
interface ServiceWorkerEvent {
  request: Request;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}
