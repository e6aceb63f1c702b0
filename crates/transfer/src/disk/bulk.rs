//! Hints to the kernel and the allocator that make a large transfer cheaper.

use std::fs::File;

/// The size from which a file gets these hints. A smaller one is likely to be read again soon.
pub(super) const BULK_BYTES: u64 = 256 << 20;

/// Releases the synced pages of a file. The download then reuses the same memory, instead of
/// pushing other programs' files out of the page cache.
#[cfg(target_os = "linux")]
pub(super) fn drop_from_cache(file: &File) {
    let _unsupported = rustix::fs::fadvise(file, 0, None, rustix::fs::Advice::DontNeed);
}

#[cfg(not(target_os = "linux"))]
pub(super) const fn drop_from_cache(_: &File) {}

/// Stops glibc from returning each batch of pieces to the kernel and faulting it in again. Its
/// trim threshold is twice the largest block that was freed (mallopt(3)), and this block is never
/// touched.
pub(super) fn raise_trim_threshold() {
    drop(core::hint::black_box(Vec::<u8>::with_capacity(8 << 20)));
}
