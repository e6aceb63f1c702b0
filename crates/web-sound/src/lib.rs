//! The sound of a call in a web page: `tortalk_voice::call` at the browser's sample rate.
//!
//! It is a WebAssembly module of its own, so that a page fetches it only for a call and runs it in
//! an AudioWorklet (`crates/web/app/src/call/worklet.ts`). It never sees a key or opens a device.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

#[cfg(target_arch = "wasm32")]
mod bindings;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "only the bindings use it"))]
mod resampler;
