//! Encodes a voice message as Ogg Opus (RFC 7845), and has the sound of a [`call`], for the native
//! programs and the web app.
//!
//! This crate never opens a microphone or a speaker, and never reads a clock.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod call;

use core::time::Duration;

use ogg::{PacketWriteEndInfo, PacketWriter};
use opus_rs::{Application, OpusEncoder};

/// Samples per second of a recording.
pub const RECORDING_RATE: u32 = 16_000;
/// Samples per second of Opus's positions, and of its decoder.
pub const PLAYBACK_RATE: u32 = 48_000;
/// The longest voice message.
pub const DURATION_MAX: Duration = Duration::from_secs(15 * 60);
/// The most bars of a waveform.
pub const BARS_MAX: usize = 100;

/// The samples of 10 ms, of which a waveform keeps the peak.
const WINDOW_SAMPLES: usize = RECORDING_RATE as usize / 100;
/// The rate is constant because packet sizes would otherwise reveal what is said.
const BITS_PER_SECOND: i32 = 16_000;
/// One packet of 20 ms, at the recording rate.
const FRAME_SAMPLES: usize = 320;
/// The encoder's delay of 6.5 ms, at the playback rate.
const PRE_SKIP_SAMPLES: u16 = 312;
const PACKETS_PER_PAGE: usize = 50;
/// The serial number is fixed, so that it identifies nothing.
const STREAM_SERIAL: u32 = 1;

/// A recording in progress.
pub struct Encoder {
    opus: OpusEncoder,
    /// Samples that do not fill a frame yet.
    pending: Vec<i16>,
    packets: Vec<Vec<u8>>,
}

impl Encoder {
    /// Starts a recording. Like the other methods, it returns `None` if the codec fails.
    pub fn new() -> Option<Self> {
        let opus = OpusEncoder::new(RECORDING_RATE as i32, 1, Application::Voip);
        let mut opus = opus.ok()?;
        (opus.bitrate_bps, opus.use_cbr) = (BITS_PER_SECOND, true);
        Some(Self { opus, pending: Vec::new(), packets: Vec::new() })
    }

    /// Encodes samples of one channel at [`RECORDING_RATE`].
    pub fn append(&mut self, samples: impl IntoIterator<Item = i16>) -> Option<()> {
        self.pending.extend(samples);
        let (frames, rest) = self.pending.as_chunks::<FRAME_SAMPLES>();
        for frame in frames {
            let mut packet = [0; 256];
            let length = self.opus.encode_i16(frame, FRAME_SAMPLES, &mut packet);
            self.packets.push(packet[..length.ok()?].to_vec());
        }
        self.pending = rest.to_vec();
        Some(())
    }

    /// Returns the file.
    pub fn finish(mut self) -> Option<Vec<u8>> {
        const RATIO: usize = (PLAYBACK_RATE / RECORDING_RATE) as usize;
        let recorded = self.packets.len() * FRAME_SAMPLES + self.pending.len();
        let end = recorded * RATIO + usize::from(PRE_SKIP_SAMPLES);
        // Silence flushes the encoder's delay and fills the last frame. Players stop at `end`.
        let padding = (end / RATIO).next_multiple_of(FRAME_SAMPLES) - recorded;
        self.append(vec![0; padding])?;

        // Version 1, one channel; then no gain and the simplest channel mapping.
        let (pre_skip, rate) = (PRE_SKIP_SAMPLES.to_le_bytes(), RECORDING_RATE.to_le_bytes());
        let head = [&b"OpusHead\x01\x01"[..], &pre_skip, &rate, &[0; 3]].concat();
        let tags = [&b"OpusTags"[..], &[0; 8]].concat();
        let mut writer = PacketWriter::new(Vec::new());
        let mut write = |packet: Vec<u8>, boundary, position: usize| {
            let written = writer.write_packet(packet, STREAM_SERIAL, boundary, position as u64);
            written.ok()
        };
        write(head, PacketWriteEndInfo::EndPage, 0)?;
        write(tags, PacketWriteEndInfo::EndPage, 0)?;
        let count = self.packets.len();
        for (packet, number) in self.packets.into_iter().zip(1..) {
            let boundary = if number == count {
                PacketWriteEndInfo::EndStream
            } else if number.is_multiple_of(PACKETS_PER_PAGE) {
                PacketWriteEndInfo::EndPage
            } else {
                PacketWriteEndInfo::NormalPacket
            };
            write(packet, boundary, end.min(number * FRAME_SAMPLES * RATIO))?;
        }
        Some(writer.into_inner())
    }
}

/// The loudness of a recording over time.
#[derive(Default)]
pub struct Waveform {
    peaks: Vec<u16>,
    samples: usize,
}

impl Waveform {
    /// Adds the next sample.
    pub fn push(&mut self, sample: i16) {
        let window = self.samples / WINDOW_SAMPLES;
        self.peaks.resize(window + 1, 0);
        self.peaks[window] = sample.unsigned_abs().max(self.peaks[window]);
        self.samples += 1;
    }

    /// Returns one byte per bar, scaled to the loudest.
    pub fn bars(&self) -> Vec<u8> {
        let peak_of = |peaks: &[u16]| u32::from(peaks.iter().copied().max().unwrap_or(0));
        let (bars, loudest) = (self.peaks.len().min(BARS_MAX), peak_of(&self.peaks).max(1));
        let edge = |bar: usize| bar * self.peaks.len() / bars;
        (0..bars)
            .map(|bar| (peak_of(&self.peaks[edge(bar)..edge(bar + 1)]) * 255 / loudest) as u8)
            .collect()
    }
}
