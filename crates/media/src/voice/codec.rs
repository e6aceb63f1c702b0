//! Encodes and decodes Ogg Opus (RFC 7845). This module runs in the worker.

use std::io::Cursor;

use ogg::{PacketReader, PacketWriteEndInfo, PacketWriter};
use opus_rs::{Application, OpusDecoder, OpusEncoder};

use super::{PLAYBACK_RATE, RECORDING_RATE, VOICE_DURATION_MAX, parse_samples, to_samples};
use crate::worker::message::Refusal;

/// The rate is constant because packet sizes would otherwise reveal what is said.
const BITS_PER_SECOND: i32 = 16_000;
/// One packet of 20 ms, at the recording rate.
const FRAME_SAMPLES: usize = 320;
/// The encoder's delay of 6.5 ms, at the playback rate.
const PRE_SKIP_SAMPLES: u16 = 312;
const PACKETS_PER_PAGE: usize = 50;
/// The serial number is fixed, so that it identifies nothing.
const STREAM_SERIAL: u32 = 1;
/// The longest packet, 120 ms.
const PACKET_SAMPLES_MAX: u32 = 5760;
/// The sound that is decoded and discarded before a seek's target, so that the decoder converges.
const PRE_ROLL_SAMPLES: u32 = 9600;

/// A recording in progress.
pub(crate) struct Encoder {
    opus: OpusEncoder,
    /// Samples that do not fill a frame yet.
    pending: Vec<i16>,
    packets: Vec<Vec<u8>>,
}

impl Encoder {
    pub(crate) fn new() -> Result<Self, Refusal> {
        let opus = OpusEncoder::new(RECORDING_RATE as i32, 1, Application::Voip);
        let mut opus = opus.map_err(|_| Refusal::Unsupported)?;
        (opus.bitrate_bps, opus.use_cbr) = (BITS_PER_SECOND, true);
        Ok(Self { opus, pending: Vec::new(), packets: Vec::new() })
    }

    pub(crate) fn append(&mut self, samples: &[u8]) -> Result<(), Refusal> {
        self.pending.extend(parse_samples(samples));
        let (frames, rest) = self.pending.as_chunks::<FRAME_SAMPLES>();
        for frame in frames {
            let mut packet = [0; 256];
            let length = self.opus.encode_i16(frame, FRAME_SAMPLES, &mut packet);
            self.packets.push(packet[..length.map_err(|_| Refusal::Damaged)?].to_vec());
        }
        self.pending = rest.to_vec();
        Ok(())
    }

    /// Returns the file. Its comment header is empty.
    pub(crate) fn finish(mut self) -> Result<Vec<u8>, Refusal> {
        const RATIO: usize = (PLAYBACK_RATE / RECORDING_RATE) as usize;
        let recorded = self.packets.len() * FRAME_SAMPLES + self.pending.len();
        let end = recorded * RATIO + usize::from(PRE_SKIP_SAMPLES);
        // Silence flushes the encoder's delay and fills the last frame. Players stop at `end`.
        let padding = (end / RATIO).next_multiple_of(FRAME_SAMPLES) - recorded;
        self.append(&vec![0; padding * 2])?;

        // Version 1, one channel; then no gain and the simplest channel mapping.
        let (pre_skip, rate) = (PRE_SKIP_SAMPLES.to_le_bytes(), RECORDING_RATE.to_le_bytes());
        let head = [&b"OpusHead\x01\x01"[..], &pre_skip, &rate, &[0; 3]].concat();
        let tags = [&b"OpusTags"[..], &[0; 8]].concat();
        let mut writer = PacketWriter::new(Vec::new());
        let mut write = |packet: Vec<u8>, boundary, position: usize| {
            let written = writer.write_packet(packet, STREAM_SERIAL, boundary, position as u64);
            written.map_err(|_| Refusal::Damaged)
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
        Ok(writer.into_inner())
    }
}

/// A voice message with random access to its samples.
pub(crate) struct Decoder {
    stream: Stream,
    /// The codec, and the index of the packet that it expects.
    state: Option<(OpusDecoder, usize)>,
    /// The decoded samples that end where that packet starts, and the position of the first.
    decoded: Vec<f32>,
    decoded_start: u32,
}

impl Decoder {
    pub(crate) fn open(bytes: &[u8]) -> Result<Self, Refusal> {
        let stream = Stream::parse(bytes)?;
        Ok(Self { stream, state: None, decoded: Vec::new(), decoded_start: 0 })
    }

    pub(crate) fn samples(&self) -> u32 {
        self.stream.samples
    }

    /// Decodes a range of samples. Reading on from the previous range keeps the codec's state.
    pub(crate) fn read(&mut self, first: u32, count: u32) -> Result<Vec<u8>, Refusal> {
        let Stream { packets, pre_skip, gain, samples } = &self.stream;
        if first.checked_add(count).is_none_or(|end| end > *samples) {
            return Err(Refusal::Damaged);
        }
        let start = first + pre_skip;
        let (mut opus, mut next) = match self.state.take() {
            Some(state) if self.decoded_start == start => state,
            _ => {
                let warm_up = start.saturating_sub(PRE_ROLL_SAMPLES);
                let index = packets.partition_point(|packet| packet.start <= warm_up) - 1;
                (self.decoded, self.decoded_start) = (Vec::new(), packets[index].start);
                let opus = OpusDecoder::new(PLAYBACK_RATE as i32, 1);
                (opus.map_err(|_| Refusal::Unsupported)?, index)
            }
        };
        let skipped = (start - self.decoded_start) as usize;
        let needed = skipped + count as usize;
        while self.decoded.len() < needed {
            let packet = packets.get(next).ok_or(Refusal::Damaged)?;
            let mut frame = vec![0.0; packet.samples as usize];
            // One bad packet is a gap, and no reason to withhold the rest.
            if opus.decode(&packet.bytes, frame.len(), &mut frame).is_err() {
                frame.fill(0.0);
            }
            self.decoded.extend(frame);
            next += 1;
        }
        (self.state, self.decoded_start) = (Some((opus, next)), start + count);
        let range = self.decoded.drain(..needed).skip(skipped);
        Ok(range.flat_map(|sample| ((sample * gain * 32768.0) as i16).to_le_bytes()).collect())
    }
}

/// The packets of a file with one complete mono or stereo stream.
pub(crate) struct Stream {
    /// At least one; the first starts at 0.
    packets: Vec<Packet>,
    pre_skip: u32,
    gain: f32,
    /// The playable length, at least 1.
    pub(crate) samples: u32,
}

struct Packet {
    start: u32,
    samples: u32,
    bytes: Vec<u8>,
}

impl Stream {
    pub(crate) fn parse(bytes: &[u8]) -> Result<Self, Refusal> {
        let mut reader = PacketReader::new(Cursor::new(bytes));
        let mut read = || reader.read_packet_expected().map_err(|_| Refusal::Damaged);
        let head = read()?;
        // Version, channels, pre-skip, original rate, gain, channel mapping.
        let Some(&[0..=15, 1..=2, skip_0, skip_1, _, _, _, _, gain_0, gain_1, 0, ..]) =
            head.data.strip_prefix(b"OpusHead")
        else {
            return Err(Refusal::Unsupported);
        };
        let pre_skip = u32::from(u16::from_le_bytes([skip_0, skip_1]));
        let decibels = f32::from(i16::from_le_bytes([gain_0, gain_1])) / 256.0;
        if !read()?.data.starts_with(b"OpusTags") {
            return Err(Refusal::Damaged);
        }
        // The length comes from the packets, because the file's positions could claim anything.
        let samples_max = to_samples(VOICE_DURATION_MAX, PLAYBACK_RATE);
        let (mut packets, mut total) = (Vec::new(), 0);
        let end = loop {
            let packet = read()?;
            let own = packet.stream_serial() == head.stream_serial();
            let samples = packet_samples(&packet.data).filter(|_| own).ok_or(Refusal::Damaged)?;
            let end = packet.last_in_stream().then(|| packet.absgp_page());
            packets.push(Packet { start: total, samples, bytes: packet.data });
            total += samples;
            if total > samples_max + pre_skip + PACKET_SAMPLES_MAX {
                return Err(Refusal::TooLarge);
            }
            if let Some(end) = end {
                break end.min(total.into()) as u32;
            }
        };
        match end.saturating_sub(pre_skip) {
            0 => Err(Refusal::Damaged),
            samples if samples > samples_max => Err(Refusal::TooLarge),
            samples => Ok(Self { packets, pre_skip, gain: 10_f32.powf(decibels / 20.0), samples }),
        }
    }
}

/// Returns a packet's length from its table of contents (RFC 6716, section 3.1).
fn packet_samples(packet: &[u8]) -> Option<u32> {
    let toc = *packet.first()?;
    let configuration = usize::from(toc >> 3);
    let frame_samples = match configuration {
        0..12 => [480, 960, 1920, 2880][configuration % 4],
        12..16 => [480, 960][configuration % 2],
        _ => 120 << (configuration % 4),
    };
    let frames = match toc & 3 {
        0 => 1,
        1 | 2 => 2,
        _ => u32::from(packet.get(1)? & 0x3f),
    };
    Some(frame_samples * frames).filter(|samples| (1..=PACKET_SAMPLES_MAX).contains(samples))
}
