//! SQLite's virtual file system on [`Records`].
//!
//! Syncing and locking do nothing: the worker stores all changed blocks of a step atomically, and
//! only one worker at a time may write.

use sqlite_wasm_rs::WasmOsCallback;
use sqlite_wasm_rs::vfs::{
    AccessMode, LockLevel, OpenOptions, OpenRequest, OpenedFile, SQLiteIoMethods, SQLiteVfs,
    SyncOptions, VfsError, VfsErrorCode, VfsFile, VfsResult, VfsStore, register_vfs,
};

use crate::Records;

/// Makes `records` SQLite's default file system. Call it once, before opening a database.
#[expect(unsafe_code, reason = "registering a VFS gives C pointers to it")]
pub(crate) fn install(records: Records) -> bool {
    // SAFETY: a worker has one thread, so nothing calls SQLite meanwhile. The registration is
    // leaked, so the VFS outlives every connection.
    let registered = unsafe { register_vfs::<Vfs, Vfs>("records", records, true) };
    registered.map(core::mem::forget).is_ok()
}

struct Vfs;

struct File {
    records: Records,
    name: String,
}

impl VfsFile for File {
    fn read(&mut self, buffer: &mut [u8], offset: u64) -> VfsResult<usize> {
        let len = self.size()?.saturating_sub(offset).min(buffer.len() as u64) as usize;
        check(len == 0 || self.records.read_file(&self.name, offset, &mut buffer[..len]))?;
        Ok(len)
    }

    fn write(&mut self, bytes: &[u8], offset: u64) -> VfsResult<()> {
        check(self.records.write_file(&self.name, offset, bytes))
    }

    fn truncate(&mut self, size: u64) -> VfsResult<()> {
        self.records.truncate_file(&self.name, size);
        Ok(())
    }

    fn size(&self) -> VfsResult<u64> {
        Ok(self.records.file_size(&self.name))
    }

    fn sync(&mut self, _: SyncOptions) -> VfsResult<()> {
        Ok(())
    }

    fn lock(&mut self, _: LockLevel) -> VfsResult<()> {
        Ok(())
    }

    fn unlock(&mut self, _: LockLevel) -> VfsResult<()> {
        Ok(())
    }

    fn check_reserved_lock(&self) -> VfsResult<bool> {
        Ok(false)
    }
}

impl VfsStore for Vfs {
    type File = File;
    type AppData = Records;

    fn open_file(records: &Records, request: OpenRequest<'_>) -> VfsResult<OpenedFile<File>> {
        // Temporary tables and journals are in memory, so every file has a name.
        let nameless = || VfsError::new(VfsErrorCode::CantOpen, "no temporary files".into());
        let name = request.filename.ok_or_else(nameless)?.path().to_owned();
        let file = File { records: records.clone(), name };
        Ok(OpenedFile { file, access: request.options.access() })
    }

    fn close_file(_: &Records, _: Option<&str>, _: File, _: OpenOptions) -> VfsResult<()> {
        Ok(())
    }

    fn access(records: &Records, name: &str, _: AccessMode) -> VfsResult<bool> {
        Ok(records.file_size(name) > 0)
    }

    fn full_pathname(_: &Records, name: &str) -> VfsResult<String> {
        Ok(name.to_owned())
    }

    fn delete_file(records: &Records, name: &str, _: bool) -> VfsResult<()> {
        records.truncate_file(name, 0);
        Ok(())
    }
}

impl SQLiteIoMethods for Vfs {
    type Store = Self;
}

impl SQLiteVfs<Self> for Vfs {
    type Os = WasmOsCallback;

    fn os(_: &Records) -> &WasmOsCallback {
        &WasmOsCallback
    }
}

fn check(is_intact: bool) -> VfsResult<()> {
    let damaged = || VfsError::new(VfsErrorCode::Corrupt, "a block does not decrypt".into());
    is_intact.then_some(()).ok_or_else(damaged)
}
