// A worklet has no TextDecoder, but the generated bindings create one for their error messages.

Object.assign(globalThis, {
  TextDecoder: class {
    decode(bytes: Uint8Array = new Uint8Array()): string {
      return String.fromCharCode(...bytes);
    }
  },
});
