//! Shows a file in the file manager. The file itself is never opened.

#[cfg(target_os = "linux")]
mod freedesktop;

use std::path::PathBuf;

#[cfg(target_os = "linux")]
use freedesktop::reveal as select;
#[cfg(not(target_os = "linux"))]
use opener::reveal as select;

use super::{default_app, spawn_named};

/// Selects `file` in the file manager, or else opens its folder. `then` is called on another
/// thread, with true if either worked.
pub fn reveal(file: PathBuf, then: impl FnOnce(bool) + Send + 'static) {
    spawn_named("reveal", move || {
        let folder = file.parent().filter(|folder| folder.is_dir());
        then(folder.is_some_and(|folder| select(&file).is_ok() || default_app::open(folder)));
    });
}
