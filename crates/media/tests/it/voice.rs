//! Recording and playing, against a PulseAudio server whose only device is a null sink. What is
//! played to the sink arrives at its monitor, which is the microphone.

use std::fs::{self, File};
use std::io::Cursor;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

use libtest_mimic::Trial;
use ogg::{PacketReader, PacketWriteEndInfo, PacketWriter};
use tempfile::TempDir;
use tortalk_media::{Audio, Player, VOICE_DURATION_MAX, VoiceError, Worker};

use crate::support::{Running, filter, fixture, wait_for, wait_until};

/// The format in which the tests exchange samples with other programs.
const RAW: [&str; 5] =
    ["--raw", "--format=s16le", "--rate=16000", "--channels=1", "--latency-msec=50"];
const NULL_SINK: &str = "module-null-sink norewinds=1";

pub(crate) fn trials() -> Vec<Trial> {
    let mut trials = trials![
        a_missing_sound_server_is_reported,
        damaged_files_are_refused,
        the_length_is_limited_whatever_the_file_claims,
    ];
    // Slow: they run in real time, and need PulseAudio and opusdec.
    let slow = trials![
        a_recording_is_decoded_by_libopus_and_played_back,
        a_file_from_libopus_is_played_paused_and_sought,
        a_higher_speed_keeps_the_pitch,
        cancelling_releases_the_microphone,
        missing_devices_are_reported,
        losing_the_server_keeps_the_recording_and_stops_the_player,
        a_recording_ends_at_the_limit,
    ];
    trials.extend(slow.into_iter().map(|trial| trial.with_ignored_flag(true)));
    trials
}

fn a_missing_sound_server_is_reported() {
    let recorder = without_server().record();
    assert_eq!(wait_for(|| recorder.poll()), Err(VoiceError::NoSoundServer));
    assert_eq!(recorder.poll(), None);

    let player = without_server().open(fixture("tones.opus"));
    player.seek(Duration::MAX);
    assert_eq!(wait_for(|| player.duration()), Duration::from_secs(3));
    assert_eq!((player.position(), player.error()), (Duration::from_secs(3), None));
    player.play();
    assert_eq!(wait_for(|| player.error()), VoiceError::NoSoundServer);
    assert!(!player.is_playing());
}

fn damaged_files_are_refused() {
    let file = fixture("tones.opus");
    let mut flipped = file.clone();
    flipped[file.len() / 2] ^= 1;
    for damaged in [&[], &file[..40], &file[..file.len() - 1], &flipped, &fixture("gps.jpg")] {
        let player = without_server().open(damaged.to_vec());
        assert_eq!(wait_for(|| player.error()), VoiceError::Damaged);
    }
}

fn the_length_is_limited_whatever_the_file_claims() {
    let open = |packets: usize, claimed: u64| {
        let mut writer = PacketWriter::new(Vec::new());
        let mut write = |packet: &'static [u8], end| writer.write_packet(packet, 1, end, claimed);
        write(b"OpusHead\x01\x01\0\0\0\0\0\0\0\0\0", PacketWriteEndInfo::EndPage).unwrap();
        write(b"OpusTags\0\0\0\0\0\0\0\0", PacketWriteEndInfo::EndPage).unwrap();
        // Each is 60 ms of silence.
        for _ in 1..packets {
            write(&[0x18], PacketWriteEndInfo::NormalPacket).unwrap();
        }
        write(&[0x18], PacketWriteEndInfo::EndStream).unwrap();
        let player = without_server().open(writer.into_inner());
        wait_for(|| player.duration().map(Ok).or_else(|| player.error().map(Err)))
    };
    assert_eq!(open(15_000, 1 << 60), Ok(VOICE_DURATION_MAX));
    assert_eq!(open(15_001, 1 << 60), Err(VoiceError::TooLong));
    assert_eq!(open(20_000, 48_000), Err(VoiceError::TooLong));
}

fn a_recording_is_decoded_by_libopus_and_played_back() {
    let server = Server::start(&[NULL_SINK]);
    let recorder = server.audio().record();
    wait_until(|| recorder.elapsed() >= Duration::from_millis(300));
    assert_eq!(recorder.level(), 0.0);
    fs::write(server.path("tone"), tone(1)).unwrap();
    let mut source =
        Running(server.client("pacat").args(RAW).arg(server.path("tone")).spawn().unwrap());
    wait_until(|| recorder.level() > 0.8);
    source.0.wait().unwrap();
    wait_until(|| recorder.level() == 0.0);
    recorder.stop();
    let recording = wait_for(|| recorder.poll()).unwrap();

    assert_eq!((recording.duration, recording.interrupted), (recorder.elapsed(), false));
    assert_eq!((recording.waveform.len(), recording.waveform[0]), (100, 0));
    assert_eq!(recording.waveform.iter().max(), Some(&255));
    let mut reader = PacketReader::new(Cursor::new(&recording.bytes));
    let mut packets = std::iter::from_fn(|| reader.read_packet().unwrap()).skip(2);
    assert!(packets.all(|packet| packet.data.len() == 40), "the bit rate is not constant");

    let mut opusdec = Command::new("opusdec");
    opusdec.args(["--quiet", "--no-dither", "--rate", "16000", "-", "-"]);
    let decoded = filter(&mut opusdec, &recording.bytes);
    let expected = (recording.duration * 16_000).as_secs() as usize;
    assert!((decoded.len() / 2).abs_diff(expected) <= 1, "{} for {expected}", decoded.len() / 2);
    assert!((900..=1100).contains(&tone_millis(&decoded, 400)));

    let player = server.audio().open(recording.bytes);
    assert_eq!(wait_for(|| player.duration()), recording.duration);
    assert!((900..=1100).contains(&tone_millis(&server.play_to_end(&player), 400)));
}

fn a_file_from_libopus_is_played_paused_and_sought() {
    let server = Server::start(&[NULL_SINK]);
    let player = server.audio().open(fixture("tones.opus"));
    // On a busy host, the file may end before this thread runs again.
    wait_until(|| {
        player.play();
        wait_until(|| player.position() >= Duration::from_millis(300));
        player.pause();
        player.position() < Duration::from_secs(2)
    });
    let paused = player.position();
    wait_until(|| server.streams("sink-inputs") == 0);
    assert_eq!(
        (player.position(), player.is_playing(), player.is_finished()),
        (paused, false, false)
    );

    player.seek(Duration::from_millis(1500));
    let heard = server.play_to_end(&player);
    let (low, high) = (tone_millis(&heard, 400), tone_millis(&heard, 1000));
    assert!((400..=550).contains(&low) && (900..=1050).contains(&high), "{low} and {high} ms");
    assert_eq!((player.position(), player.is_playing()), (Duration::from_secs(3), false));

    wait_until(|| {
        wait_until(|| player.is_finished());
        player.play();
        player.position() < Duration::from_secs(1) && !player.is_finished()
    });
    wait_until(|| player.position() > Duration::ZERO);
    // What remains is shorter than the server's buffer.
    player.seek(Duration::from_millis(2990));
    wait_until(|| player.is_finished());
    player.seek(Duration::MAX);
    player.play();
    wait_until(|| player.is_finished());

    player.play();
    wait_until(|| server.streams("sink-inputs") == 1);
    drop(player);
    wait_until(|| server.streams("sink-inputs") == 0);
}

fn a_higher_speed_keeps_the_pitch() {
    let server = Server::start(&[NULL_SINK]);
    let player = server.audio().open(fixture("tones.opus"));
    for (percent, millis) in [(150, 667), (200, 500)] {
        player.set_speed(percent);
        let high = tone_millis(&server.play_to_end(&player), 1000);
        assert!(high.abs_diff(millis) <= 80, "{high} ms at {percent} %");
    }
}

fn cancelling_releases_the_microphone() {
    let server = Server::start(&[NULL_SINK]);
    let recorder = server.audio().record();
    wait_until(|| server.streams("source-outputs") == 1);
    recorder.cancel();
    wait_until(|| server.streams("source-outputs") == 0);
}

fn missing_devices_are_reported() {
    let server = Server::start(&[]);
    assert_eq!(server.audio().record().finish(), Err(VoiceError::NoMicrophone));
    let player = server.audio().open(fixture("tones.opus"));
    player.play();
    assert_eq!(wait_for(|| player.error()), VoiceError::NoSpeaker);

    filter(server.client("pactl").arg("load-module").args(NULL_SINK.split(' ')), &[]);
    player.play();
    wait_until(|| player.position() > Duration::ZERO);
    assert_eq!(player.error(), None);
}

fn losing_the_server_keeps_the_recording_and_stops_the_player() {
    let server = Server::start(&[NULL_SINK]);
    let (recorder, player) = (server.audio().record(), server.audio().open(fixture("tones.opus")));
    player.play();
    wait_until(|| recorder.level() > 0.5 && player.position() > Duration::ZERO);
    drop(server);
    assert_eq!(wait_for(|| player.error()), VoiceError::SoundServerLost);
    let recording = wait_for(|| recorder.poll()).unwrap();
    assert!(recording.interrupted && recording.duration > Duration::ZERO);
}

/// A pipe source delivers sound as fast as it is written, so this takes seconds.
fn a_recording_ends_at_the_limit() {
    let server =
        Server::start(&["module-pipe-source file=pipe format=s16le rate=16000 channels=1"]);
    let recorder = server.audio().record();
    wait_until(|| server.streams("source-outputs") == 1);
    let mut pipe = File::options().write(true).open(server.path("pipe")).unwrap();
    let ten_seconds = tone(10);
    for written in 0..91 {
        // The server drops sound that the recorder does not keep up with.
        wait_until(|| recorder.elapsed().as_secs() + 20 >= written * 10);
        std::io::Write::write_all(&mut pipe, &ten_seconds).unwrap();
    }
    let recording = wait_for(|| recorder.poll()).unwrap();
    assert_eq!((recording.duration, recording.interrupted), (VOICE_DURATION_MAX, false));
    assert!(recording.bytes.len() < 2 << 20);
    let player = without_server().open(recording.bytes);
    assert_eq!(wait_for(|| player.duration()), VOICE_DURATION_MAX);
}

fn without_server() -> Audio {
    Audio::new(Worker::new()).with_server("/nonexistent")
}

/// Samples at 400 Hz.
fn tone(seconds: u32) -> Vec<u8> {
    let sample =
        |index: u32| (12_000.0 * (f64::from(index) * std::f64::consts::TAU / 40.0).sin()) as i16;
    (0..seconds * 16_000).flat_map(|index| sample(index).to_le_bytes()).collect()
}

/// Returns for how long the samples are loud and at a frequency, judged by their zero crossings.
fn tone_millis(bytes: &[u8], hertz: usize) -> usize {
    let samples: Vec<i16> = bytes.as_chunks().0.iter().copied().map(i16::from_le_bytes).collect();
    let windows = samples.as_chunks::<320>().0.iter().filter(|window| {
        let crossings = window.windows(2).filter(|pair| (pair[0] < 0) != (pair[1] < 0)).count();
        window.iter().any(|sample| *sample > 4000) && crossings.abs_diff(hertz / 25) <= 2
    });
    windows.count() * 20
}

/// A private sound server.
struct Server {
    _process: Running,
    directory: TempDir,
}

impl Server {
    fn start(modules: &[&str]) -> Self {
        let directory = tempfile::tempdir().unwrap();
        let root = directory.path();
        let mut command = Command::new("pulseaudio");
        command.args(["-n", "--daemonize=no", "--exit-idle-time=-1", "--use-pid-file=no"]);
        command.args(["--disable-shm", "--realtime=no", "--high-priority=no"]);
        let socket = format!(
            "module-native-protocol-unix auth-anonymous=1 socket={}/socket",
            root.display()
        );
        for module in modules.iter().copied().chain([socket.as_str()]) {
            command.arg("-L").arg(module.replace("file=", &format!("file={}/", root.display())));
        }
        // Without the user's environment, the server cannot find their session.
        command.env_clear().env("PATH", std::env::var_os("PATH").unwrap());
        command.env("HOME", root).env("XDG_RUNTIME_DIR", root).stderr(Stdio::null());
        for bus in ["DBUS_SESSION_BUS_ADDRESS", "DBUS_SYSTEM_BUS_ADDRESS"] {
            command.env(bus, format!("unix:path={}/no-bus", root.display()));
        }
        let server = Self { _process: Running(command.spawn().unwrap()), directory };
        wait_until(|| server.client("pactl").arg("info").output().unwrap().status.success());
        server
    }

    fn path(&self, name: &str) -> PathBuf {
        self.directory.path().join(name)
    }

    fn audio(&self) -> Audio {
        Audio::new(Worker::new()).with_server(self.path("socket"))
    }

    fn client(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        command.env("HOME", self.directory.path()).env("XDG_RUNTIME_DIR", self.directory.path());
        command.arg("--server").arg(self.path("socket"));
        command
    }

    fn streams(&self, kind: &str) -> usize {
        let list = filter(self.client("pactl").args(["list", "short", kind]), &[]);
        String::from_utf8(list).unwrap().lines().count()
    }

    /// Plays, and returns what PulseAudio's own recorder heard.
    fn play_to_end(&self, player: &Player) -> Vec<u8> {
        let path = self.path("heard");
        let mut listener = self.client("pacat");
        listener.arg("--record").args(RAW).stdout(File::create(&path).unwrap());
        let _listener = Running(listener.spawn().unwrap());
        let heard = || fs::metadata(&path).unwrap().len();
        wait_until(|| heard() > 0);
        player.play();
        wait_until(|| player.is_finished());
        let at_end = heard();
        wait_until(|| heard() > at_end + 16_000);
        fs::read(&path).unwrap()
    }
}
