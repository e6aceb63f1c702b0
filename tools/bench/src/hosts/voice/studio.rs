//! The sound devices of both sides, and the measurement of what passes between them.
//!
//! Each direction is one stereo null sink, so that it has one clock: the talker's microphone hears
//! only the left channel, and the listener's speaker plays only into the right one. No microphone
//! hears a speaker.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Instant;

use tortalk_testkit::sound_server::SoundServer;
use tortalk_testkit::speech::{Noise, intelligibility, spoken};

use super::super::ChildGuard;
use super::super::wire::Cable;
use super::median;
use crate::Problem;
use crate::child::{parent_bound_command, spawn_parent_bound};
use crate::system::poll;

const RATE: usize = 16_000;
/// The longest delay that can be measured, and the length of a stretch whose delay is measured.
const STRETCH_MS: usize = 1000;
/// The amplitude of a quiet room, -60 dB. Opus would spend almost no bytes on perfect silence.
const ROOM_NOISE: f32 = 0.0017;
/// The sides take turns. The first two sentences only let buffers and gains settle.
const SENTENCES: [&str; 6] = [
    "Good morning can you hear me well enough",
    "Yes I hear you so please go ahead",
    "Meet me at the old bridge at seven and bring the map with you",
    "The last bus leaves at six so I will have to take my bicycle",
    "Then watch out for the gravel just behind the second farm",
    "Thank you I shall pack a lamp and some cheese for both of us",
];

/// Returns the names of a side's microphone and speaker.
pub(super) fn devices(side: usize) -> [String; 2] {
    [format!("microphone{side}"), format!("speaker{side}")]
}

pub(super) struct Studio {
    server: SoundServer,
    folder: PathBuf,
    warm_up: [Vec<f32>; 2],
    conversation: [Vec<f32>; 2],
}

/// The spoken and the heard sound, for each direction.
pub(super) struct Recording {
    directions: Vec<(Vec<f32>, Vec<f32>)>,
    kbit_per_s: f64,
}

impl Studio {
    pub(super) fn start(folder: &Path) -> Self {
        let server = SoundServer::without_devices();
        let load = |module: &str, options: &str| server.control(&["load-module", module, options]);
        for side in 0..2 {
            let ([microphone, _], [_, speaker]) = (devices(side), devices(1 - side));
            load("module-null-sink", &format!("sink_name=from{side} rate=48000 norewinds=1"));
            for (kind, name, master, channel) in [
                ("sink", format!("before_{microphone}"), "", "left"),
                ("source", microphone, ".monitor", "left"),
                ("sink", speaker, "", "right"),
            ] {
                let options = format!(
                    "{kind}_name={name} {kind}_properties=device.description={name} remix=no \
                     master=from{side}{master} master_channel_map=front-{channel} \
                     channels=1 channel_map=mono"
                );
                load(&format!("module-remap-{kind}"), &options);
            }
        }
        let (warm_up, conversation) = (tracks(&SENTENCES[..2], 0), tracks(&SENTENCES[2..], RATE));
        Self { server, folder: folder.to_owned(), warm_up, conversation }
    }

    pub(super) fn socket(&self) -> PathBuf {
        self.server.socket()
    }

    /// Undoes what Chromium's gain control has done to the microphones.
    pub(super) fn reset_volumes(&self) {
        for side in 0..2 {
            self.server.control(&["set-source-volume", &devices(side)[0], "100%"]);
        }
    }

    /// Holds a conversation over the current call, and counts the traffic on `cable` meanwhile.
    pub(super) fn record_conversation(&self, cable: &Cable) -> Result<Recording, Problem> {
        self.speak(&self.warm_up);
        let path = |side| self.folder.join(format!("from{side}.raw"));
        let failed = |error| format!("a recording: {error}");
        let record = |side| {
            let mut pacat = parent_bound_command(&["pacat", "--record", "--raw", "--channels=2"]);
            pacat.args(["--format=float32le", "--latency-msec=200", &format!("--rate={RATE}")]);
            pacat.arg(format!("--device=from{side}.monitor")).env("PULSE_SERVER", self.socket());
            pacat.env("HOME", &self.folder).stdout(File::create(path(side)).map_err(failed)?);
            spawn_parent_bound(&mut pacat).map(ChildGuard)
        };
        let recorders = [record(0)?, record(1)?];
        let has_begun = |side| fs::metadata(path(side)).is_ok_and(|file| file.len() > 0);
        poll("the recordings", || Ok((0..2).all(has_begun)))?;
        let (started, _before) = (Instant::now(), cable.take_tally());
        self.speak(&self.conversation);
        let kbit_per_s = cable.take_tally().bytes as f64 / 125.0 / started.elapsed().as_secs_f64();
        drop(recorders);
        let channels = |side| {
            let bytes = fs::read(path(side)).map_err(failed)?;
            let frames = bytes.as_chunks().0.as_chunks().0.iter();
            Ok(frames.map(|&[a, b]| (f32::from_le_bytes(a), f32::from_le_bytes(b))).unzip())
        };
        Ok(Recording {
            directions: (0..2).map(channels).collect::<Result<_, Problem>>()?,
            kbit_per_s,
        })
    }

    fn speak(&self, tracks: &[Vec<f32>; 2]) {
        thread::scope(|scope| {
            for (side, track) in tracks.iter().enumerate() {
                scope.spawn(move || self.server.speak(&devices(side)[0], track));
            }
        });
    }
}

impl Recording {
    /// Returns the delay in ms and the STOI-like score, as means of both directions, and the
    /// traffic in kbit/s.
    pub(super) fn measure(&self) -> Result<[f64; 3], Problem> {
        let (mut delay, mut score) = (0.0, 0.0);
        for (spoken, heard) in &self.directions {
            delay += delay_ms(spoken, heard).ok_or("the speech did not arrive")? / 2.0;
            // The measure looks for the delay only as far as `heard` is longer.
            let spoken = &spoken[..spoken.len().saturating_sub(RATE / 2)];
            score += f64::from(intelligibility(spoken, heard)) / 2.0;
        }
        Ok([delay, score, self.kbit_per_s])
    }
}

/// Returns what each microphone hears while the sides take turns, and for `tail` more samples.
fn tracks(sentences: &[&str], tail: usize) -> [Vec<f32>; 2] {
    let sentences = Vec::from_iter(sentences.iter().map(|text| spoken(text)));
    [0, 1].map(|side| {
        let turns = sentences.iter().enumerate().flat_map(|(turn, samples)| {
            samples.iter().map(move |sample| if turn % 2 == side { *sample } else { 0.0 })
        });
        let mut noise = Noise::new(side as u64 + 1);
        turns.chain(vec![0.0; tail]).map(|sample| sample + ROOM_NOISE * noise.sample()).collect()
    })
}

/// Returns the median lag at which the loudness of a stretch of speech is found again. A jitter
/// buffer changes the lag during a call, and a codec does not keep the waveform.
fn delay_ms(spoken: &[f32], heard: &[f32]) -> Option<f64> {
    let [spoken, heard] = [spoken, heard].map(|samples| {
        let energy = |piece: &[f32]| piece.iter().map(|sample| sample * sample).sum::<f32>();
        let energies = Vec::from_iter(samples.chunks(RATE / 1000).map(energy));
        Vec::from_iter(energies.windows(20).map(|piece| piece.iter().sum::<f32>().sqrt()))
    });
    let loudest = spoken.iter().copied().fold(0.0, f32::max);
    let stretches = spoken.as_chunks::<STRETCH_MS>().0.iter().zip((0..).step_by(STRETCH_MS));
    let mut lags = Vec::from_iter(stretches.filter_map(|(stretch, start)| {
        if stretch.iter().filter(|loudness| **loudness > loudest / 10.0).count() < STRETCH_MS / 3 {
            return None;
        }
        let later = heard.get(start..)?.windows(STRETCH_MS).take(STRETCH_MS);
        let fits = later.map(|other| correlation(stretch, other)).zip(0_u32..);
        let (fit, lag) = fits.max_by(|a, b| a.0.total_cmp(&b.0))?;
        (fit > 0.7).then_some(f64::from(lag))
    }));
    (!lags.is_empty()).then(|| median(&mut lags))
}

fn correlation(a: &[f32], b: &[f32]) -> f32 {
    let [mean_a, mean_b] = [a, b].map(|all| all.iter().sum::<f32>() / all.len() as f32);
    let (mut both, mut only_a, mut only_b) = (0.0, 0.0, 0.0_f32);
    for (a, b) in a.iter().zip(b) {
        let (a, b) = (a - mean_a, b - mean_b);
        (both, only_a, only_b) = (both + a * b, only_a + a * a, only_b + b * b);
    }
    both / (only_a * only_b).sqrt().max(1e-9)
}

#[cfg(test)]
mod tests {
    use tortalk_testkit::speech::babble;

    use super::*;

    #[test]
    fn the_delay_is_found_to_the_millisecond_and_silence_has_none() {
        let speech = babble(1, 4);
        let later = Vec::from_iter([0.0; 137 * 16].iter().chain(&speech).map(|it| it / 4.0));
        assert_eq!(delay_ms(&speech, &later), Some(137.0));
        assert_eq!(delay_ms(&speech, &vec![0.0; speech.len()]), None);
    }
}
