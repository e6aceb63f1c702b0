/** The WebAssembly module. `crates/web/src/bindings.rs` defines and documents it. */
declare module "engine" {
  export type Bytes = Uint8Array<ArrayBuffer>;

  export interface Effects {
    record(name: string, sealed: Bytes | undefined): void;
    piece(name: string, index: number, sealed: Bytes): void;
    erase(name: string): void;
    eraseOthers(names: string): void;
    connect(socket: number, url: string): void;
    send(socket: number, message: Bytes): void;
    close(socket: number): void;
    line(json: string): void;
    load(token: number, name: string, first: number, end: number): void;
  }

  export interface Blobs {
    size(name: string): number | undefined;
    read(name: string, offset: number, length: number): Bytes;
    append(bytes: Bytes): void;
  }

  export class Engine {
    load(name: string, sealed: Bytes): void;
    profileState(): "Empty" | "Unprotected" | "Protected";
    setGateway(url: string, secret: string): void;
    preview(text: string, origin: string): string;
    linkCodeOwner(text: string): string;
    create(name: string): void;
    unlock(passphrase: string): void;
    setPassphrase(passphrase: string): void;
    backUp(passphrase: string, blobs: Blobs): string;
    fileBytesMax(): number;
    pictureSide(width: number, height: number): number;
    planPicture(type: string, isOpaque: boolean): string;
    isPhoto(pngBytes: number, jpegBytes: number): boolean;
    packFolder(paths: string[], withHidden: boolean, blobs: Blobs): string | undefined;
    lostFiles(blobs: Blobs): string;
    betterPassphrase(typed: string): string | undefined;
    restore(passphrase: string, withoutTor: boolean, send: string[] | undefined, blobs: Blobs): void;
    storageName(messageId: string): string | undefined;
    setPush(setting: string | undefined): void;
    pushState(): string;
    testPush(): void;
    hasRecovery(): boolean;
    draftRecovery(): string;
    setRecovery(code: string): void;
    claimIdentity(address: string, code: string): void;
    request(line: string): void;
    onMessage(socket: number, message: Bytes | undefined): void;
    enableCalls(): void;
    callRequest(line: string): void;
    onCallMessage(socket: number, message: Bytes | undefined): void;
    stepCalls(effects: Pick<Effects, "connect" | "send" | "close" | "line">): number | undefined;
    hasCallInputs(): boolean;
    onPieces(token: number, sealed: Bytes): void;
    wake(): void;
    step(effects: Effects): number;
    markStored(): void;
    recover(isFailing: boolean, lacksRoomForFiles: boolean): void;
  }

  export class VoiceEncoder {
    static format(): string;
    append(samples: Int16Array): void;
    waveform(): Bytes;
    finish(): Bytes | undefined;
  }

  export function stripPicture(bytes: Bytes): Bytes | undefined;
  export function deliverySteps(message: string, isAccepted: boolean): string;
  export function exportChat(chat: string): string;

  export default function init(options: { module_or_path: string }): Promise<unknown>;
}
