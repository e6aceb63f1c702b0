//! A blocking client for the PulseAudio protocol, which PipeWire also speaks. Each stream has its
//! own connection, and dropping it releases the device.

use std::ffi::OsString;
use std::io::{BufReader, Read};
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use std::{env, fs};

use pulseaudio::protocol::stream::{BufferAttr, StreamFlags};
use pulseaudio::protocol::{
    self, AuthParams, AuthReply, ChannelMap, Command, CommandReply, CreatePlaybackStreamReply,
    CreateRecordStreamReply, LatencyParams, PlaybackLatency, PlaybackStreamParams, Prop, Props,
    RecordStreamParams, SampleFormat, SampleSpec, SetClientNameReply, TagStructReader,
};

use super::VoiceError::{self, NoMicrophone, NoSoundServer, NoSpeaker, SoundServerLost};
use super::{PLAYBACK_RATE, RECORDING_RATE, to_samples};

const SERVER_TIMEOUT: Duration = Duration::from_secs(5);
/// The interval at which recorded sound arrives, and so the level changes.
const FRAGMENT: Duration = Duration::from_millis(40);
/// The sound that the server buffers for playback.
const PLAYBACK_BUFFER: Duration = Duration::from_millis(300);
const COOKIE_BYTES: usize = 256;
/// The channel of commands and replies; all others carry samples.
const CONTROL_CHANNEL: u32 = u32::MAX;

/// A stream from the default source.
pub(super) struct Microphone(Connection);

impl Microphone {
    pub(super) fn open(server: Option<&Path>) -> Result<Self, VoiceError> {
        let mut connection = Connection::open(server)?;
        let fragment_size = to_samples(FRAGMENT, RECORDING_RATE) * 2;
        let command = Command::CreateRecordStream(RecordStreamParams {
            sample_spec: sample_spec(RECORDING_RATE),
            channel_map: ChannelMap::mono(),
            buffer_attr: BufferAttr { fragment_size, ..BufferAttr::default() },
            flags: StreamFlags { adjust_latency: true, ..StreamFlags::default() },
            props: stream_properties(),
            ..RecordStreamParams::default()
        });
        connection.call::<CreateRecordStreamReply>(&command, NoMicrophone)?;
        Ok(Self(connection))
    }

    /// Waits for the next samples.
    pub(super) fn read(&mut self) -> Result<Vec<u8>, VoiceError> {
        loop {
            if let Event::Samples(samples) = self.0.receive()? {
                return Ok(samples);
            }
        }
    }
}

/// A stream to the default sink.
pub(super) struct Speaker {
    connection: Connection,
    channel: u32,
    /// The sequence number of the drain command, once it has been sent.
    drain: Option<u32>,
}

impl Speaker {
    pub(super) fn open(server: Option<&Path>) -> Result<Self, VoiceError> {
        let mut connection = Connection::open(server)?;
        let target_length = to_samples(PLAYBACK_BUFFER, PLAYBACK_RATE) * 2;
        let command = Command::CreatePlaybackStream(PlaybackStreamParams {
            sample_spec: sample_spec(PLAYBACK_RATE),
            channel_map: ChannelMap::mono(),
            buffer_attr: BufferAttr { target_length, ..BufferAttr::default() },
            flags: StreamFlags { adjust_latency: true, ..StreamFlags::default() },
            props: stream_properties(),
            ..PlaybackStreamParams::default()
        });
        let stream: CreatePlaybackStreamReply = connection.call(&command, NoSpeaker)?;
        connection.requested_bytes += stream.requested_bytes as usize;
        Ok(Self { connection, channel: stream.channel, drain: None })
    }

    /// The bytes that the server has room for.
    pub(super) fn requested_bytes(&self) -> usize {
        self.connection.requested_bytes
    }

    pub(super) fn write(&mut self, samples: &[u8]) -> Result<(), VoiceError> {
        self.connection.requested_bytes = self.requested_bytes().saturating_sub(samples.len());
        let socket = self.connection.socket.get_mut();
        protocol::write_memblock(socket, self.channel, samples, 0).map_err(|_| SoundServerLost)
    }

    /// Tells the server, once, that no more samples follow.
    pub(super) fn drain(&mut self) -> Result<(), VoiceError> {
        if self.drain.is_none() {
            self.drain = Some(self.connection.send(&Command::DrainPlaybackStream(self.channel))?);
        }
        Ok(())
    }

    /// Returns the samples that have been heard, or `None` once the stream has drained.
    pub(super) fn poll_played(&mut self) -> Result<Option<u32>, VoiceError> {
        let query = LatencyParams { channel: self.channel, now: SystemTime::now() };
        let command = Command::GetPlaybackLatency(query);
        let latency: PlaybackLatency = self.connection.call(&command, SoundServerLost)?;
        if self.drain.is_some() && self.drain == self.connection.deferred_reply {
            return Ok(None);
        }
        let consumed = u32::try_from(latency.read_offset / 2).unwrap_or(0);
        let in_device = to_samples(Duration::from_micros(latency.sink_usec), PLAYBACK_RATE);
        Ok(Some(consumed.saturating_sub(in_device)))
    }
}

struct Connection {
    socket: BufReader<UnixStream>,
    version: u16,
    sequence: u32,
    requested_bytes: usize,
    /// The last command whose reply arrived while another was awaited.
    deferred_reply: Option<u32>,
}

enum Event {
    Samples(Vec<u8>),
    /// A command's sequence number and the reply's body, which is `None` for an error.
    Reply(u32, Option<Vec<u8>>),
    Other,
}

impl Connection {
    fn open(server: Option<&Path>) -> Result<Self, VoiceError> {
        let default = || socket_path(env::var_os("PULSE_SERVER"), env::var_os("XDG_RUNTIME_DIR"));
        let path = server.map(Path::to_owned).or_else(default).ok_or(NoSoundServer)?;
        let socket = UnixStream::connect(path).map_err(|_| NoSoundServer)?;
        socket.set_read_timeout(Some(SERVER_TIMEOUT)).map_err(|_| NoSoundServer)?;
        socket.set_write_timeout(Some(SERVER_TIMEOUT)).map_err(|_| NoSoundServer)?;
        let mut connection = Self {
            socket: BufReader::new(socket),
            version: protocol::MAX_VERSION,
            sequence: 0,
            requested_bytes: 0,
            deferred_reply: None,
        };
        // PipeWire ignores the cookie, but it must have the right length.
        let cookie = pulseaudio::cookie_path_from_env().and_then(|path| fs::read(path).ok());
        let mut cookie = cookie.unwrap_or_default();
        cookie.resize(COOKIE_BYTES, 0);
        let version = connection.version;
        let auth = AuthParams { version, supports_shm: false, supports_memfd: false, cookie };
        let reply: AuthReply = connection.call(&Command::Auth(auth), NoSoundServer)?;
        connection.version = version.min(reply.version);
        let mut properties = Props::new();
        properties.set(Prop::ApplicationName, c"torTalk");
        connection
            .call::<SetClientNameReply>(&Command::SetClientName(properties), NoSoundServer)?;
        Ok(connection)
    }

    /// Sends a command and waits for its reply. An error from the server becomes `refused`.
    fn call<T: CommandReply>(
        &mut self,
        command: &Command,
        refused: VoiceError,
    ) -> Result<T, VoiceError> {
        let sent = self.send(command)?;
        loop {
            match self.receive()? {
                Event::Reply(sequence, body) if sequence == sent => {
                    let body = body.ok_or(refused)?;
                    let mut body = &body[..];
                    let mut reader = TagStructReader::new(&mut body, self.version);
                    return reader.read().map_err(|_| SoundServerLost);
                }
                Event::Reply(sequence, _) => self.deferred_reply = Some(sequence),
                Event::Samples(_) | Event::Other => {}
            }
        }
    }

    /// Sends a command and returns its sequence number.
    fn send(&mut self, command: &Command) -> Result<u32, VoiceError> {
        self.sequence += 1;
        protocol::write_command_message(
            self.socket.get_mut(),
            self.sequence,
            command,
            self.version,
        )
        .map_err(|_| SoundServerLost)?;
        Ok(self.sequence)
    }

    fn receive(&mut self) -> Result<Event, VoiceError> {
        let descriptor =
            protocol::read_descriptor(&mut self.socket).map_err(|_| SoundServerLost)?;
        if descriptor.length as usize > protocol::MAX_MEMBLOCKQ_LENGTH {
            return Err(SoundServerLost);
        }
        let mut payload = vec![0; descriptor.length as usize];
        self.socket.read_exact(&mut payload).map_err(|_| SoundServerLost)?;
        if descriptor.channel != CONTROL_CHANNEL {
            return Ok(Event::Samples(payload));
        }
        let mut body = &payload[..];
        Ok(match Command::read_tag_prefixed(&mut body, self.version) {
            Ok((sequence, Command::Reply)) => Event::Reply(sequence, Some(body.to_vec())),
            Ok((sequence, Command::Error(_))) => Event::Reply(sequence, None),
            Ok((_, Command::Request(request))) => {
                self.requested_bytes = self.requested_bytes.saturating_add(request.length as usize);
                Event::Other
            }
            Ok((_, Command::PlaybackStreamKilled(_) | Command::RecordStreamKilled(_))) => {
                return Err(SoundServerLost);
            }
            // This includes notifications that the library cannot parse.
            _ => Event::Other,
        })
    }
}

/// Finds the server's socket. `PULSE_SERVER` is a list, whose network addresses are ignored.
fn socket_path(servers: Option<OsString>, runtime_directory: Option<OsString>) -> Option<PathBuf> {
    let Some(servers) = servers.filter(|servers| !servers.is_empty()) else {
        return Some(Path::new(&runtime_directory?).join("pulse/native"));
    };
    let addresses = servers.to_str()?.split_whitespace();
    let mut paths = addresses.map(|one| one.split_once("unix:").map_or(one, |(_, path)| path));
    paths.find(|path| path.starts_with('/')).map(PathBuf::from)
}

fn sample_spec(sample_rate: u32) -> SampleSpec {
    SampleSpec { format: SampleFormat::S16Le, channels: 1, sample_rate }
}

fn stream_properties() -> Props {
    let mut properties = Props::new();
    properties.set(Prop::MediaName, c"Voice message");
    properties
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_local_socket_is_chosen() {
        let find = |servers: Option<&str>| socket_path(servers.map(Into::into), Some("/r".into()));
        assert_eq!(find(None), Some("/r/pulse/native".into()));
        assert_eq!(find(Some("")), Some("/r/pulse/native".into()));
        assert_eq!(find(Some("/a")), Some("/a".into()));
        assert_eq!(find(Some("tcp:sound.example {id}unix:/a")), Some("/a".into()));
        assert_eq!(find(Some("tcp:sound.example")), None);
        assert_eq!(socket_path(None, None), None);
    }
}
