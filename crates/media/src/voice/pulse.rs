//! A blocking client for the PulseAudio protocol, which PipeWire also speaks. Each stream has its
//! own connection, and dropping it releases the device.

use std::ffi::{CString, OsString};
use std::io::{BufReader, Read};
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use std::{env, fs};

use pulseaudio::protocol::stream::{BufferAttr, StreamFlags};
use pulseaudio::protocol::{
    self, AuthParams, AuthReply, ChannelMap, Command, CommandReply, CreatePlaybackStreamReply,
    CreateRecordStreamReply, LatencyParams, PlaybackLatency, PlaybackStreamParams, Prop, Props,
    RecordStreamParams, SampleFormat, SampleSpec, ServerInfo, SetClientNameReply,
    SetPlaybackStreamBufferAttrParams, SinkInfoList, SourceInfoList, TagStructReader,
};

use super::VoiceError::{self, NoMicrophone, NoSoundServer, NoSpeaker, SoundServerLost};
use super::call::{self, Device, Devices};
use super::{PLAYBACK_RATE, RECORDING_RATE, to_samples};

const SERVER_TIMEOUT: Duration = Duration::from_secs(5);
/// The interval at which recorded sound arrives, and so the level changes.
const FRAGMENT: Duration = Duration::from_millis(40);
/// The sound that the server buffers for playback.
const PLAYBACK_BUFFER: Duration = Duration::from_millis(300);
/// The recorded sound that the server keeps for a call that has stalled: 300 ms.
const CALL_BACKLOG_BYTES: u32 = 30 * call::PIECE_BYTES as u32;
const COOKIE_BYTES: usize = 256;
/// The channel of commands and replies; all others carry samples.
const CONTROL_CHANNEL: u32 = u32::MAX;

pub(super) fn devices(server: Option<&Path>) -> Result<Devices, VoiceError> {
    let mut connection = Connection::open(server)?;
    let info: ServerInfo = connection.call(&Command::GetServerInfo, SoundServerLost)?;
    let sources: SourceInfoList = connection.call(&Command::GetSourceInfoList, SoundServerLost)?;
    let sinks: SinkInfoList = connection.call(&Command::GetSinkInfoList, SoundServerLost)?;
    let device = |id: CString, name: Option<CString>, default: &Option<CString>| Device {
        is_default: default.as_ref() == Some(&id),
        name: name.as_ref().unwrap_or(&id).to_string_lossy().into_owned(),
        id: id.to_string_lossy().into_owned(),
    };
    let sources = sources.into_iter().filter(|source| source.monitor_of_sink_index.is_none());
    let microphones = sources.map(|it| device(it.name, it.description, &info.default_source_name));
    let speakers =
        sinks.into_iter().map(|it| device(it.name, it.description, &info.default_sink_name));
    Ok(Devices { microphones: microphones.collect(), speakers: speakers.collect() })
}

/// A stream from a source.
pub(super) struct Microphone(Connection);

impl Microphone {
    pub(super) fn open(server: Option<&Path>) -> Result<Self, VoiceError> {
        let fragment_size = to_samples(FRAGMENT, RECORDING_RATE) * 2;
        Self::connect(server, None, BufferAttr { fragment_size, ..BufferAttr::default() })
    }

    pub(super) fn open_for_call(server: Option<&Path>, id: &str) -> Result<Self, VoiceError> {
        let (fragment_size, max_length) = (call::PIECE_BYTES as u32, CALL_BACKLOG_BYTES);
        let buffer = BufferAttr { fragment_size, max_length, ..BufferAttr::default() };
        Self::connect(server, Some(CString::new(id).map_err(|_| NoMicrophone)?), buffer)
    }

    fn connect(
        server: Option<&Path>,
        call_device: Option<CString>,
        buffer_attr: BufferAttr,
    ) -> Result<Self, VoiceError> {
        let mut connection = Connection::open(server)?;
        let (flags, props) = stream_options(call_device.as_ref());
        let command = Command::CreateRecordStream(RecordStreamParams {
            sample_spec: sample_spec(RECORDING_RATE),
            channel_map: ChannelMap::mono(),
            source_name: call_device,
            buffer_attr,
            flags,
            props,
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

/// A stream to a sink.
pub(super) struct Speaker {
    connection: Connection,
    channel: u32,
    /// The sequence number of the drain command, once it has been sent.
    drain: Option<u32>,
}

impl Speaker {
    pub(super) fn open(server: Option<&Path>) -> Result<Self, VoiceError> {
        let target_length = to_samples(PLAYBACK_BUFFER, PLAYBACK_RATE) * 2;
        let buffer = BufferAttr { target_length, ..BufferAttr::default() };
        Self::connect(server, None, PLAYBACK_RATE, buffer)
    }

    /// A call is played at the rate at which it is recorded.
    pub(super) fn open_for_call(server: Option<&Path>, id: &str) -> Result<Self, VoiceError> {
        let buffer = call_buffer(call::PLAYBACK_BUFFER);
        Self::connect(
            server,
            Some(CString::new(id).map_err(|_| NoSpeaker)?),
            RECORDING_RATE,
            buffer,
        )
    }

    fn connect(
        server: Option<&Path>,
        call_device: Option<CString>,
        rate: u32,
        buffer_attr: BufferAttr,
    ) -> Result<Self, VoiceError> {
        let mut connection = Connection::open(server)?;
        let (flags, props) = stream_options(call_device.as_ref());
        let command = Command::CreatePlaybackStream(PlaybackStreamParams {
            sample_spec: sample_spec(rate),
            channel_map: ChannelMap::mono(),
            sink_name: call_device,
            buffer_attr,
            flags,
            props,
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

    pub(super) fn wait_for_room(&mut self, bytes: usize) -> Result<(), VoiceError> {
        while self.requested_bytes() < bytes {
            self.connection.receive()?;
        }
        Ok(())
    }

    /// Returns true if the server has lacked samples since the last call.
    pub(super) fn take_underrun(&mut self) -> bool {
        std::mem::take(&mut self.connection.has_run_dry)
    }

    /// Changes the length of a call's queue.
    pub(super) fn set_buffer(&mut self, buffer: Duration) -> Result<(), VoiceError> {
        // Early requests keep the pieces small, however long the queue is.
        let command = Command::SetPlaybackStreamBufferAttr(SetPlaybackStreamBufferAttrParams {
            index: self.channel,
            buffer_attr: call_buffer(buffer),
            adjust_latency: false,
            early_requests: true,
        });
        self.connection.send(&command).map(drop)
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
    has_run_dry: bool,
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
            has_run_dry: false,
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
            Ok((_, Command::Underflow(_))) => {
                self.has_run_dry = true;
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

fn call_buffer(length: Duration) -> BufferAttr {
    let target_length = to_samples(length, RECORDING_RATE) * 2;
    let minimum_request_length = call::PIECE_BYTES as u32;
    BufferAttr { target_length, minimum_request_length, ..BufferAttr::default() }
}

fn sample_spec(sample_rate: u32) -> SampleSpec {
    SampleSpec { format: SampleFormat::S16Le, channels: 1, sample_rate }
}

/// A call replaces a lost device itself, because the server might move it to a speaker's monitor.
fn stream_options(call_device: Option<&CString>) -> (StreamFlags, Props) {
    let (is_call, mut properties) = (call_device.is_some(), Props::new());
    properties.set(Prop::MediaName, if is_call { c"Call" } else { c"Voice message" });
    (StreamFlags { adjust_latency: true, no_move: is_call, ..StreamFlags::default() }, properties)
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
