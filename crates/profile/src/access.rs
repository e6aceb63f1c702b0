//! Keeps the host's other users out of files, folders and pipes.

use std::io;
use std::path::Path;

/// Restricts a folder to its owner. On Windows, everything in it inherits that.
///
/// # Errors
///
/// If the permissions cannot be changed.
pub fn restrict_folder(path: &Path) -> io::Result<()> {
    #[cfg(unix)]
    std::fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(0o700))?;
    #[cfg(windows)]
    windows::restrict_path(path, "OICI")?;
    #[cfg(not(any(unix, windows)))]
    let _no_other_users = path;
    Ok(())
}

#[cfg(windows)]
pub use windows::{restrict_file, restrict_pipe};

#[cfg(windows)]
mod windows {
    use std::io;
    use std::os::windows::io::AsRawHandle;
    use std::path::Path;

    use windows_permissions::constants::{SeObjectType, SecurityInformation};
    use windows_permissions::utilities::current_process_sid;
    use windows_permissions::wrappers::{SetNamedSecurityInfo, SetSecurityInfo};
    use windows_permissions::{LocalBox, SecurityDescriptor};

    /// `ERROR_INVALID_FUNCTION` and `ERROR_NOT_SUPPORTED`: the file system has no access control.
    const UNSUPPORTED: [i32; 2] = [1, 50];

    /// Restricts a file to the current user.
    ///
    /// # Errors
    ///
    /// If its access control list cannot be changed.
    pub fn restrict_file(path: &Path) -> io::Result<()> {
        restrict_path(path, "")
    }

    /// Restricts all instances of a named pipe to the current user. The handle needs `WRITE_DAC`.
    ///
    /// # Errors
    ///
    /// If its access control list cannot be changed.
    pub fn restrict_pipe(pipe: &mut impl AsRawHandle) -> io::Result<()> {
        let (kind, descriptor) = (SeObjectType::SE_KERNEL_OBJECT, user_only("")?);
        SetSecurityInfo(pipe, kind, SecurityInformation::Dacl, None, None, descriptor.dacl(), None)
    }

    pub(super) fn restrict_path(path: &Path, inheritance: &str) -> io::Result<()> {
        let (kind, descriptor) = (SeObjectType::SE_FILE_OBJECT, user_only(inheritance)?);
        // A protected list inherits nothing from the parent folder.
        let parts = SecurityInformation::Dacl | SecurityInformation::ProtectedDacl;
        match SetNamedSecurityInfo(path, kind, parts, None, None, descriptor.dacl(), None) {
            Err(error) if error.raw_os_error().is_some_and(|code| UNSUPPORTED.contains(&code)) => {
                Ok(())
            }
            result => result,
        }
    }

    /// Names the user, because an elevated process creates objects that the administrators own.
    fn user_only(inheritance: &str) -> io::Result<LocalBox<SecurityDescriptor>> {
        format!("D:P(A;{inheritance};FA;;;{})", current_process_sid()?).parse()
    }
}
