//! Video4Linux camera capture.

use std::fs;
use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use rscam::{Config, IntervalInfo, ResolutionInfo};

use super::{CameraError, CaptureControl, Device, Format, Frame};

const DEVICES: &str = "/dev";
const NAMES: &str = "/sys/class/video4linux";

/// A resolution high enough to scan an invite's QR code at arm's length, and low enough for a
/// laptop to process every frame.
const SIZE: (u32, u32) = (1280, 720);
/// A frame rate that is sufficient for aiming.
const RATE: u32 = 30;

const FORMATS: [(Format, &[u8; 4]); 2] = [(Format::Jpeg, b"MJPG"), (Format::Yuyv, b"YUYV")];

/// Returns the devices that deliver frames. A camera also has other device nodes for its metadata.
pub(super) fn devices() -> Vec<Device> {
    in_folders(Path::new(DEVICES), Path::new(NAMES))
        .into_iter()
        .filter(|device| rscam::new(&device.path).is_ok_and(|camera| !modes(&camera).is_empty()))
        .collect()
}

/// Returns the candidate devices without opening them. The ctime also reveals permission changes,
/// which happen shortly after a device appears.
pub(super) fn connected_devices() -> Vec<(String, i64, i64)> {
    let devices = in_folders(Path::new(DEVICES), Path::new(NAMES));
    let with_time = |device: Device| {
        let metadata = fs::metadata(&device.path).ok()?;
        Some((device.path, metadata.ctime(), metadata.ctime_nsec()))
    };
    devices.into_iter().filter_map(with_time).collect()
}

fn in_folders(devices: &Path, names: &Path) -> Vec<Device> {
    let entries = fs::read_dir(devices).into_iter().flatten().flatten();
    let mut numbers: Vec<u32> = entries
        .filter_map(|entry| entry.file_name().to_str()?.strip_prefix("video")?.parse().ok())
        .collect();
    numbers.sort_unstable();
    let device = |number| {
        let file = format!("video{number}");
        let name = fs::read_to_string(names.join(&file).join("name"));
        let name = name.map_or_else(|_| file.clone(), |name| name.trim().to_owned());
        Some(Device { name, path: devices.join(file).to_str()?.to_owned() })
    };
    numbers.into_iter().filter_map(device).collect()
}

/// Passes frames to `take` until it asks to stop.
pub(super) fn capture(
    device: &Device,
    mut take: impl FnMut(&Frame<'_>) -> CaptureControl,
) -> Result<(), CameraError> {
    let mut camera = rscam::new(&device.path).map_err(|error| camera_error(&error))?;
    let (format, resolution) = best_mode(&modes(&camera)).ok_or(CameraError::Unknown)?;
    let code = FORMATS.iter().find(|(known, _)| *known == format).map_or(b"YUYV", |(_, code)| code);
    let interval = match camera.intervals(code, resolution) {
        Ok(IntervalInfo::Discretes(intervals)) => slowest_sufficient_interval(&intervals),
        _ => (1, RATE),
    };
    let config = Config { interval, resolution, format: code, ..Config::default() };
    camera.start(&config).map_err(|error| match error {
        rscam::Error::Io(error) => camera_error(&error),
        _ => CameraError::Unknown,
    })?;
    let size = [resolution.0 as usize, resolution.1 as usize];
    loop {
        let bytes = camera.capture().map_err(|error| camera_error(&error))?;
        if take(&Frame { format, size, bytes: &bytes }) == CaptureControl::Stop {
            return Ok(());
        }
    }
}

/// Returns the formats and resolutions that a camera supports.
fn modes(camera: &rscam::Camera) -> Vec<(Format, (u32, u32))> {
    let sizes = |code: &[u8; 4]| match camera.resolutions(code) {
        Ok(ResolutionInfo::Discretes(sizes)) => sizes,
        Ok(ResolutionInfo::Stepwise { min, max, .. }) => {
            vec![(SIZE.0.clamp(min.0, max.0.max(min.0)), SIZE.1.clamp(min.1, max.1.max(min.1)))]
        }
        Err(_) => Vec::new(),
    };
    let real = |&(width, height): &(u32, u32)| width > 0 && height > 0;
    let mode =
        |&(format, code)| sizes(code).into_iter().filter(real).map(move |size| (format, size));
    FORMATS.iter().flat_map(mode).collect()
}

/// Returns the mode closest to the preferred resolution. On a tie the first format wins, which
/// needs less bandwidth and so delivers more frames.
fn best_mode(modes: &[(Format, (u32, u32))]) -> Option<(Format, (u32, u32))> {
    let far = |(_, (width, height)): &&(Format, (u32, u32))| {
        width.abs_diff(SIZE.0).saturating_add(height.abs_diff(SIZE.1))
    };
    modes.iter().min_by_key(far).copied()
}

/// Returns the slowest sufficient frame interval. Intervals are fractions of a second, as numerator
/// and denominator.
fn slowest_sufficient_interval(intervals: &[(u32, u32)]) -> (u32, u32) {
    let rate = |&&(parts, whole): &&(u32, u32)| whole / parts.max(1);
    let enough = intervals.iter().filter(|interval| rate(interval) >= RATE).min_by_key(rate);
    enough.or_else(|| intervals.iter().max_by_key(rate)).copied().unwrap_or((1, RATE))
}

fn camera_error(error: &io::Error) -> CameraError {
    match error.kind() {
        io::ErrorKind::PermissionDenied => CameraError::Denied,
        io::ErrorKind::ResourceBusy => CameraError::Busy,
        io::ErrorKind::InvalidInput => CameraError::Unknown,
        _ => CameraError::Gone,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn devices_are_named_by_the_system_and_sorted_by_number() {
        let dir = tempfile::tempdir().expect("a folder");
        let (devices, names) = (dir.path().join("dev"), dir.path().join("names"));
        fs::create_dir_all(names.join("video2")).expect("our own folder");
        fs::create_dir(&devices).expect("our own folder");
        fs::write(names.join("video2/name"), "Integrated Camera\n").expect("our own file");
        for file in ["video10", "video2", "video", "sda"] {
            fs::write(devices.join(file), "").expect("our own file");
        }
        let found = in_folders(&devices, &names);
        assert_eq!(
            found.iter().map(|device| &*device.name).collect::<Vec<_>>(),
            ["Integrated Camera", "video10"]
        );
        assert!(found[0].path.ends_with("dev/video2"));
    }

    #[test]
    fn the_mode_is_the_nearest_to_what_reads_well() {
        let (jpeg, yuyv) = (Format::Jpeg, Format::Yuyv);
        let modes =
            [(jpeg, (640, 480)), (jpeg, (1280, 720)), (jpeg, (1920, 1080)), (yuyv, (1280, 720))];
        assert_eq!(best_mode(&modes), Some((jpeg, (1280, 720))));
        assert_eq!(best_mode(&[(yuyv, (320, 240)), (yuyv, (640, 480))]), Some((yuyv, (640, 480))));
        assert_eq!(best_mode(&[]), None);
        assert_eq!(slowest_sufficient_interval(&[(1, 60), (1, 30), (1, 15)]), (1, 30));
        assert_eq!(slowest_sufficient_interval(&[(1, 5), (1, 10)]), (1, 10));
    }

    #[test]
    fn a_file_that_is_not_a_camera_is_refused() {
        let file = tempfile::NamedTempFile::new().expect("a file");
        let path = file.path().to_str().expect("plain letters").to_owned();
        let device = Device { name: "none".into(), path };
        let taken = capture(&device, |_| panic!("it has no frames"));
        assert!(taken.is_err(), "a file gives no pictures");
        let gone = Device { path: "/dev/video-none".into(), ..device };
        assert_eq!(capture(&gone, |_| CaptureControl::Stop), Err(CameraError::Gone));
    }
}
