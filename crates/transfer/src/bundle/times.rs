//! The constant time of a bundle's files. Real times would show when, and on FAT in which time
//! zone, the drive was used.

use std::fs::{File, FileTimes, Metadata, OpenOptions};
use std::io;
use std::path::Path;
use std::time::{Duration, SystemTime};

/// 2 January 1970 in UTC. Some drivers take zero for "unchanged".
const CONSTANT: Duration = Duration::from_secs(24 * 3600);
/// 1 January 1980, FAT's earliest time, if the time zone is UTC.
const FAT_EPOCH: Duration = Duration::from_secs(315_532_800);

/// Gives a file or folder the constant time. It does nothing to a link, or to another user's file
/// on a drive with owners.
// req: WRP-32
pub(super) fn reset(path: &Path) {
    let is_late = |time: io::Result<SystemTime>| {
        time.is_ok_and(|time| time > SystemTime::UNIX_EPOCH + FAT_EPOCH + CONSTANT)
    };
    let is_due = |found: Metadata| {
        (found.is_dir() || found.is_file() && !has_other_name(&found))
            && (is_late(found.modified()) || is_late(found.accessed()))
    };
    if path.symlink_metadata().is_ok_and(is_due)
        && let Err(error) = open(path).and_then(|file| set_constant(&file))
    {
        tracing::debug!(%error, "a file on a drive keeps its times");
    }
}

/// Gives a folder back the times that it had.
pub(super) fn restore(folder: &Path, before: &Metadata) -> io::Result<()> {
    let times = FileTimes::new().set_modified(before.modified()?).set_accessed(before.accessed()?);
    open(folder)?.set_times(times)
}

/// FAT stores local time, so a constant instant would spell out the time zone. Linux raises an
/// earlier time to FAT's earliest, whatever zone the drive is mounted with. Elsewhere, a drive that
/// cannot keep the constant is given that local time.
fn set_constant(file: &File) -> io::Result<()> {
    let constant = SystemTime::UNIX_EPOCH + CONSTANT;
    let outcome = set(file, constant);
    if cfg!(target_os = "linux") || outcome.is_ok() && file.metadata()?.modified()? == constant {
        return outcome;
    }
    // Drivers convert every date with today's offset.
    set(file, fat_epoch_at(jiff::ZonedDateTime::now().offset().seconds()))
}

/// Returns the instant that FAT stores as its earliest, this many seconds east of UTC.
fn fat_epoch_at(offset_s: i32) -> SystemTime {
    let seconds = FAT_EPOCH.as_secs().saturating_add_signed(-i64::from(offset_s));
    SystemTime::UNIX_EPOCH + Duration::from_secs(seconds)
}

/// Linux has no call that sets the time of creation.
fn set(file: &File, time: SystemTime) -> io::Result<()> {
    let times = FileTimes::new().set_modified(time).set_accessed(time);
    #[cfg(windows)]
    let times = std::os::windows::fs::FileTimesExt::set_created(times, time);
    #[cfg(target_os = "macos")]
    let times = std::os::macos::fs::FileTimesExt::set_created(times, time);
    file.set_times(times)
}

#[cfg(unix)]
fn open(path: &Path) -> io::Result<File> {
    use std::os::unix::fs::OpenOptionsExt as _;
    let flags = rustix::fs::OFlags::NOFOLLOW | rustix::fs::OFlags::NONBLOCK;
    OpenOptions::new().read(true).custom_flags(flags.bits().cast_signed()).open(path)
}

#[cfg(windows)]
fn open(path: &Path) -> io::Result<File> {
    use std::os::windows::fs::OpenOptionsExt as _;
    /// `FILE_READ_ATTRIBUTES` and `FILE_WRITE_ATTRIBUTES`.
    const ATTRIBUTES: u32 = 0x180;
    /// `FILE_FLAG_BACKUP_SEMANTICS`, which opens folders too.
    const ANY_KIND: u32 = 0x0200_0000;
    OpenOptions::new().access_mode(ATTRIBUTES).custom_flags(ANY_KIND).open(path)
}

#[cfg(unix)]
fn has_other_name(found: &Metadata) -> bool {
    std::os::unix::fs::MetadataExt::nlink(found) > 1
}

#[cfg(windows)]
const fn has_other_name(_: &Metadata) -> bool {
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: WRP-32
    #[test]
    fn fat_is_given_the_same_local_time_in_every_zone() {
        for offset_s in [-8 * 3600, 0, 5 * 3600 + 1800, 14 * 3600] {
            let zone = jiff::tz::Offset::from_seconds(offset_s).unwrap();
            let local = zone.to_datetime(fat_epoch_at(offset_s).try_into().unwrap());
            assert_eq!(local, jiff::civil::date(1980, 1, 1).at(0, 0, 0, 0));
        }
    }
}
