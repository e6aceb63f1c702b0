//! The sound devices of Windows (WASAPI) and macOS (Core Audio). Both mix in 32-bit floats
//! at the device's own rate and channel count, so samples are converted here.

use std::collections::VecDeque;
use std::path::Path;
use std::sync::mpsc::{self, Receiver};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use cpal::traits::{DeviceTrait as _, HostTrait as _, StreamTrait as _};
use cpal::{ErrorKind, OutputCallbackInfo, Sample as _, Stream, StreamConfig};
use resampler::{Attenuation, Latency, ResamplerFir};

use super::VoiceError::{self, NoMicrophone, NoSpeaker, SoundServerLost};
use super::call::{self, Device, Devices};
use super::{PLAYBACK_RATE, RECORDING_RATE, parse_samples, to_duration, to_samples};
use crate::worker::lock;

const DEVICE_TIMEOUT: Duration = Duration::from_secs(5);
/// The sound that is queued for playback.
const PLAYBACK_BUFFER: Duration = Duration::from_millis(300);
/// The interval at which a call looks for room in the queue.
const POLL_INTERVAL: Duration = Duration::from_millis(2);

pub(super) fn devices(_server: Option<&Path>) -> Result<Devices, VoiceError> {
    let host = cpal::default_host();
    let inputs = host.input_devices().map_err(|_| SoundServerLost)?;
    let outputs = host.output_devices().map_err(|_| SoundServerLost)?;
    let microphones = describe(inputs, host.default_input_device());
    Ok(Devices { microphones, speakers: describe(outputs, host.default_output_device()) })
}

fn describe(all: impl Iterator<Item = cpal::Device>, default: Option<cpal::Device>) -> Vec<Device> {
    let default = default.and_then(|device| device.id().ok());
    let convert = |device: cpal::Device| {
        let (id, name) = (device.id().ok()?, device.description().ok()?.name().to_owned());
        Some(Device { is_default: default.as_ref() == Some(&id), id: id.to_string(), name })
    };
    all.filter_map(convert).collect()
}

fn find_device(id: &str) -> Option<cpal::Device> {
    cpal::default_host().device_by_id(&id.parse::<cpal::DeviceId>().ok()?)
}

/// A stream from an input device.
pub(super) struct Microphone {
    _stream: Stream,
    /// Mono fragments, or `None` once the device is lost.
    fragments: Receiver<Option<Vec<f32>>>,
    converter: RateConverter,
}

impl Microphone {
    pub(super) fn open(_server: Option<&Path>) -> Result<Self, VoiceError> {
        Self::connect(&cpal::default_host().default_input_device().ok_or(NoMicrophone)?)
    }

    pub(super) fn open_for_call(_server: Option<&Path>, id: &str) -> Result<Self, VoiceError> {
        Self::connect(&find_device(id).ok_or(NoMicrophone)?)
    }

    fn connect(device: &cpal::Device) -> Result<Self, VoiceError> {
        let config: StreamConfig = device.default_input_config().map_err(|_| NoMicrophone)?.into();
        let converter =
            RateConverter::new(config.sample_rate, RECORDING_RATE).ok_or(NoMicrophone)?;
        let channels = usize::from(config.channels.max(1));
        let (sender, fragments) = mpsc::channel();
        let error_sender = sender.clone();
        let on_data = move |data: &[f32], _: &_| {
            let mix = |frame: &[f32]| frame.iter().sum::<f32>() / channels as f32;
            sender.send(Some(data.chunks(channels).map(mix).collect())).ok();
        };
        let on_error = move |error| {
            if is_fatal(&error) {
                error_sender.send(None).ok();
            }
        };
        let stream = device.build_input_stream(config, on_data, on_error, Some(DEVICE_TIMEOUT));
        let stream = stream.and_then(|stream| stream.play().map(|()| stream));
        Ok(Self { _stream: stream.map_err(|_| NoMicrophone)?, fragments, converter })
    }

    /// Waits for the next samples.
    pub(super) fn read(&mut self) -> Result<Vec<u8>, VoiceError> {
        let fragment = self.fragments.recv_timeout(DEVICE_TIMEOUT).ok().flatten();
        let samples = self.converter.convert(&fragment.ok_or(SoundServerLost)?);
        Ok(samples.into_iter().flat_map(|sample| i16::from_sample(sample).to_le_bytes()).collect())
    }
}

/// A stream to an output device.
pub(super) struct Speaker {
    _stream: Stream,
    queue: Arc<Mutex<Queue>>,
    converter: RateConverter,
    rate: u32,
    /// The rate of the samples that are written, and the sound that is queued.
    source_rate: u32,
    buffer: Duration,
    is_draining: bool,
}

/// The state shared with the device's callback. Samples are mono, at the device's rate.
struct Queue {
    samples: VecDeque<f32>,
    consumed: u32,
    /// The samples that the device asked for last.
    period: u32,
    /// True if it has asked for more than was queued.
    has_run_dry: bool,
    /// The time at which the last consumed sample is heard.
    heard_at: Instant,
    is_lost: bool,
}

impl Speaker {
    pub(super) fn open(_server: Option<&Path>) -> Result<Self, VoiceError> {
        let device = cpal::default_host().default_output_device().ok_or(NoSpeaker)?;
        Self::connect(&device, PLAYBACK_RATE, PLAYBACK_BUFFER)
    }

    /// A call is played at the rate at which it is recorded.
    pub(super) fn open_for_call(_server: Option<&Path>, id: &str) -> Result<Self, VoiceError> {
        Self::connect(&find_device(id).ok_or(NoSpeaker)?, RECORDING_RATE, call::PLAYBACK_BUFFER)
    }

    fn connect(
        device: &cpal::Device,
        source_rate: u32,
        buffer: Duration,
    ) -> Result<Self, VoiceError> {
        let config: StreamConfig = device.default_output_config().map_err(|_| NoSpeaker)?.into();
        let (rate, channels) = (config.sample_rate, usize::from(config.channels.max(1)));
        let converter = RateConverter::new(source_rate, rate).ok_or(NoSpeaker)?;
        let heard_at = Instant::now();
        let queue = Queue {
            samples: VecDeque::new(),
            consumed: 0,
            period: 0,
            has_run_dry: false,
            heard_at,
            is_lost: false,
        };
        let queue = Arc::new(Mutex::new(queue));
        let (data_queue, error_queue) = (Arc::clone(&queue), Arc::clone(&queue));
        let on_data = move |data: &mut [f32], info: &OutputCallbackInfo| {
            let mut queue = lock(&data_queue);
            queue.period = (data.len() / channels) as u32;
            let taken = queue.samples.len().min(data.len() / channels) as u32;
            queue.has_run_dry |= queue.consumed > 0 && taken < queue.period;
            for frame in data.chunks_mut(channels) {
                frame.fill(queue.samples.pop_front().unwrap_or(0.0));
            }
            if taken > 0 {
                let time = info.timestamp();
                let latency = time.playback.saturating_duration_since(time.callback);
                queue.heard_at = Instant::now() + latency + to_duration(taken, rate);
                queue.consumed = queue.consumed.saturating_add(taken);
            }
        };
        let on_error = move |error| lock(&error_queue).is_lost |= is_fatal(&error);
        let stream = device.build_output_stream(config, on_data, on_error, Some(DEVICE_TIMEOUT));
        let stream = stream.and_then(|stream| stream.play().map(|()| stream));
        let _stream = stream.map_err(|_| NoSpeaker)?;
        Ok(Self { _stream, queue, converter, rate, source_rate, buffer, is_draining: false })
    }

    /// The bytes that the queue has room for.
    pub(super) fn requested_bytes(&self) -> usize {
        let queue = lock(&self.queue);
        let queued = to_duration(queue.samples.len() as u32, self.rate);
        // Some devices take more at once than a call would queue.
        let buffer = self.buffer.max(to_duration(queue.period, self.rate) * 2);
        to_samples(buffer.saturating_sub(queued), self.source_rate) as usize * 2
    }

    pub(super) fn wait_for_room(&mut self, bytes: usize) -> Result<(), VoiceError> {
        let started = Instant::now();
        while self.requested_bytes() < bytes {
            if lock(&self.queue).is_lost || started.elapsed() > DEVICE_TIMEOUT {
                return Err(SoundServerLost);
            }
            std::thread::sleep(POLL_INTERVAL);
        }
        Ok(())
    }

    /// Returns true if the device has lacked samples since the last call.
    pub(super) fn take_underrun(&mut self) -> bool {
        std::mem::take(&mut lock(&self.queue).has_run_dry)
    }

    pub(super) const fn set_buffer(&mut self, buffer: Duration) -> Result<(), VoiceError> {
        self.buffer = buffer;
        Ok(())
    }

    pub(super) fn write(&mut self, samples: &[u8]) -> Result<(), VoiceError> {
        let samples: Vec<f32> = parse_samples(samples).map(f32::from_sample).collect();
        let converted = self.converter.convert(&samples);
        lock(&self.queue).samples.extend(converted);
        Ok(())
    }

    /// Records that no more samples follow.
    pub(super) const fn drain(&mut self) -> Result<(), VoiceError> {
        self.is_draining = true;
        Ok(())
    }

    /// Returns the samples that have been heard, or `None` once the stream has drained.
    pub(super) fn poll_played(&mut self) -> Result<Option<u32>, VoiceError> {
        let queue = lock(&self.queue);
        let in_device = queue.heard_at.saturating_duration_since(Instant::now());
        if self.is_draining && queue.samples.is_empty() && in_device.is_zero() {
            return Ok(None);
        }
        if queue.is_lost || !queue.samples.is_empty() && queue.heard_at.elapsed() > DEVICE_TIMEOUT {
            return Err(SoundServerLost);
        }
        let heard = to_duration(queue.consumed, self.rate).saturating_sub(in_device);
        Ok(Some(to_samples(heard, PLAYBACK_RATE)))
    }
}

/// After the other errors the stream continues.
fn is_fatal(error: &cpal::Error) -> bool {
    !matches!(error.kind(), ErrorKind::Xrun | ErrorKind::DeviceChanged | ErrorKind::RealtimeDenied)
}

/// Converts a mono stream to another sample rate.
struct RateConverter {
    filter: ResamplerFir,
    block: Vec<f32>,
}

impl RateConverter {
    fn new(from: u32, to: u32) -> Option<Self> {
        let filter = (from > 0 && to > 0).then(|| {
            ResamplerFir::new_from_hz(1, from, to, Latency::Sample32, Attenuation::Db90)
        })?;
        Some(Self { block: vec![0.0; filter.buffer_size_output()], filter })
    }

    fn convert(&mut self, mut input: &[f32]) -> Vec<f32> {
        let mut output = Vec::new();
        while let Ok((read, written)) = self.filter.resample(input, &mut self.block)
            && read + written > 0
        {
            output.extend(&self.block[..written]);
            input = &input[read..];
        }
        output
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tone_keeps_its_length_and_pitch_at_another_rate() {
        for (from, to) in [(44_100, 16_000), (48_000, 44_100), (48_000, 48_000), (8_000, 16_000)] {
            let tone = |i| (std::f32::consts::TAU * 440.0 * i as f32 / from as f32).sin();
            let second: Vec<f32> = (0..from).map(tone).collect();
            let mut converter = RateConverter::new(from, to).expect("valid rates");
            let output: Vec<f32> =
                second.chunks(9_000).flat_map(|c| converter.convert(c)).collect();
            let cycles = output.windows(2).filter(|pair| pair[0] < 0.5 && pair[1] >= 0.5).count();
            assert!(output.len().abs_diff(to as usize) < to as usize / 100, "{from} to {to}");
            assert!(cycles.abs_diff(440) < 6, "{cycles} cycles, {from} to {to}");
        }
    }
}
