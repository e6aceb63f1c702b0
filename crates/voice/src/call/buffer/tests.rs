//! Calls in virtual time. The sender's frame `n` is complete at `20 n` ms.

use std::sync::LazyLock;

use tortalk_testkit::speech::{Noise, babble, intelligibility, level};

use super::{FRAME, MS};
use crate::call::*;

static SPEECH: LazyLock<Vec<f32>> = LazyLock::new(|| babble(1, 6));
static FRAMES: LazyLock<Vec<[u8; FRAME_BYTES]>> = LazyLock::new(|| encode(&SPEECH));
/// A vowel without a pause, so that only whole periods can be cut.
static VOWEL: LazyLock<Vec<[u8; FRAME_BYTES]>> =
    LazyLock::new(|| encode(&Vec::from_iter((0..RATE).map(|at| (at % 128) as f32 / 256.0 - 0.25))));

fn encode(samples: &[f32]) -> Vec<[u8; FRAME_BYTES]> {
    let mut encoder = Encoder::new().unwrap();
    samples.as_chunks().0.iter().map(|frame| encoder.encode(frame)).collect()
}

struct Heard {
    samples: Vec<f32>,
    /// The offset and the waiting frames after each 10 ms.
    states: Vec<(i64, usize)>,
}

impl Heard {
    fn offset_at(&self, second: usize) -> i64 {
        self.states[second * 100].0
    }

    fn score(&self) -> f32 {
        intelligibility(&SPEECH, &self.samples)
    }
}

/// `route` takes the time of sending, and returns the path and the time of arrival.
fn listen(
    frames: &[[u8; FRAME_BYTES]],
    seconds: i64,
    mut route: impl FnMut(i64) -> Option<(u32, i64)>,
) -> Heard {
    let sent = (1_i64..).filter_map(|number| Some((route(number * 20)?, number as u32)));
    let (mut arrivals, mut buffer) = (sent.peekable(), JitterBuffer::new().unwrap());
    let mut heard = Heard { samples: Vec::new(), states: Vec::new() };
    for now in (0..=seconds * 1000).step_by(10) {
        while let Some(((path, _), number)) = arrivals.next_if(|((_, at), _)| *at <= now) {
            buffer.push(path, number, &frames[(number as usize - 1) % frames.len()]);
        }
        let mut piece = [0.0; 160];
        buffer.pull(&mut piece);
        heard.samples.extend(piece);
        heard.states.push(buffer.measure());
    }
    heard
}

#[test]
fn every_frame_is_opus_of_the_same_size() {
    let mut noise = Noise::new(1);
    let loud = Vec::from_iter((0..RATE).map(|_| noise.sample() * 4.0));
    let frames = [&FRAMES[..], &encode(&loud), &encode(&[0.0; 3200]), &encode(&[f32::NAN; 640])];
    assert!(frames.concat().iter().all(|frame| *frame != SILENCE));
}

#[test]
fn a_steady_route_adds_little_delay() {
    let heard = listen(&FRAMES, 7, |sent| Some((0, sent + 30)));
    assert!((1..7).all(|second| (30..=45).contains(&heard.offset_at(second))));
    assert!(heard.score() > 0.95, "{}", heard.score());
}

#[test]
fn lost_frames_are_concealed_without_adding_delay() {
    let mut noise = Noise::new(2);
    let heard = listen(&FRAMES, 7, |sent| (noise.sample() < 0.9).then_some((0, sent + 30)));
    assert!(heard.score() > 0.88, "{}", heard.score());
    assert!((1..7).all(|second| heard.offset_at(second) <= 80));

    let heard = listen(&VOWEL, 1, |sent| (sent != 600).then_some((0, sent)));
    assert!(heard.samples[4000..].chunks(160).all(|piece| level(piece) > -30.0));
}

#[test]
fn batches_and_jitter_are_played_without_gaps() {
    let mut noise = Noise::new(3);
    let jitter = Vec::from_iter((0..200).map(|_| (noise.sample().abs() * 100.0) as i64));
    let route = |sent: i64| {
        let batch = (sent + 40) / 60;
        Some((0, batch * 60 + 300 + jitter[batch as usize]))
    };
    let heard = listen(&FRAMES, 8, route);
    assert!(heard.score() > 0.9, "{}", heard.score());
    assert!((410..=470).contains(&heard.offset_at(7)), "{}", heard.offset_at(7));
}

#[test]
fn the_delay_recovers_within_three_seconds_of_an_outage() {
    for (frames, length) in [(&FRAMES, 350), (&VOWEL, 350), (&VOWEL, 440), (&FRAMES, 2000)] {
        for is_dropped in [false, true] {
            let outage = 5000 - length..5000;
            let heard = listen(frames, 8, |sent| match outage.contains(&sent) {
                true => (!is_dropped).then_some((0, 5030)),
                false => Some((0, sent + 30)),
            });
            assert!(heard.offset_at(8) <= 55, "{} after {length}", heard.offset_at(8));
        }
    }
}

#[test]
fn a_backlog_that_drains_slowly_leaves_no_delay() {
    let heard = listen(&FRAMES, 10, |sent| {
        Some((0, if (3000..7000).contains(&sent) { 5000 + (sent - 3000) / 2 } else { sent }))
    });
    assert!(heard.offset_at(10) <= 25, "{}", heard.offset_at(10));
}

#[test]
fn a_stalled_speaker_leaves_no_delay() {
    for length in [200, 3000] {
        // The buffer's clock stands still during the stall.
        let heard = listen(&VOWEL, 6, |sent| Some((0, sent - (sent - 3000).clamp(0, length))));
        assert!(heard.offset_at(6) + length <= 25, "{} for {length}", heard.offset_at(6));
    }
}

#[test]
fn clock_drift_leaves_no_delay() {
    for per_mille in [-5, 5] {
        let heard = listen(&FRAMES, 60, |sent| Some((0, sent + sent * per_mille / 1000)));
        let waiting = heard.states.iter().map(|(_, waiting)| *waiting).max();
        assert!(waiting <= Some(2), "{waiting:?} at {per_mille}");
        assert!((heard.offset_at(60) - 60 * per_mille).abs() <= 35, "{}", heard.offset_at(60));
        let score = intelligibility(&SPEECH, &heard.samples[53 * RATE as usize..]);
        assert!(score > 0.9, "{score}");
    }
}

#[test]
fn a_new_path_forgets_the_jitter_of_the_old() {
    let offset = |path| {
        let route =
            |sent| Some(if sent < 4000 { (0, sent / 200 * 200 + 200) } else { (path, sent) });
        listen(&FRAMES, 6, route).offset_at(6)
    };
    assert!(offset(0) >= 180 && offset(1) <= 25, "{} and {}", offset(0), offset(1));
}

#[test]
fn a_route_that_becomes_much_slower_is_still_heard() {
    let route = |sent: i64| Some((0, (sent + 40) / 60 * 60 + if sent < 4000 { 0 } else { 900 }));
    let heard = listen(&FRAMES, 14, route);
    let score = intelligibility(&SPEECH, &heard.samples[6 * RATE as usize..]);
    assert!(score > 0.93 && heard.offset_at(10) <= 970, "{score}, {}", heard.offset_at(10));
}

#[test]
fn zeros_are_silence_at_once() {
    let frames = [&VOWEL[..], &[SILENCE; 100]].concat();
    let heard = listen(&frames, 2, |sent| Some((0, sent)));
    assert!(level(&heard.samples[8000..16_000]) > -30.0);
    assert!(heard.samples[16_800..].iter().all(|sample| *sample == 0.0));
}

#[test]
fn hostile_frames_neither_panic_nor_pile_up() {
    let (mut noise, mut buffer) = (Noise::new(4), JitterBuffer::new().unwrap());
    let (mut number, mut piece) = (0_u32, [0.0; 300]);
    for round in 0..8000 {
        number = match noise.bits() % 64 {
            0 => number.saturating_add(noise.bits() % 100_000),
            1 => number.saturating_sub(3),
            _ if round == 7900 => u32::MAX,
            _ => number.saturating_add(1),
        };
        let frame = [(); FRAME_BYTES].map(|()| noise.bits() as u8);
        buffer.push(round / 500, if round % 97 == 0 { 0 } else { number }, &frame);
        if round % 1000 < 900 {
            buffer.pull(&mut piece);
        }
        assert!(buffer.measure().1 <= 25 && piece.iter().all(|sample| sample.abs() <= 1.0));
    }
}

#[test]
fn a_tone_repeats_without_clicks_until_it_is_stopped() {
    for tone in [Tone::Incoming, Tone::Ringback, Tone::Reconnecting] {
        let (mut player, period) = (TonePlayer::default(), (tone.score().0 * MILLISECOND) as usize);
        let mut samples = vec![0.0; 2 * period];
        for piece in samples.chunks_mut(128) {
            player.set(Some(tone));
            player.mix(piece);
        }
        assert!(samples[..period] == samples[period..] && level(&samples[..1600]) > -30.0);
        assert!(samples.array_windows().all(|[a, b]| (a - b).abs() < 0.13));
        let mut after = [0.0; 1600];
        player.set(None);
        player.mix(&mut after);
        assert_eq!(after, [0.0; 1600]);
    }
}

impl JitterBuffer {
    /// Returns the offset in ms, and the frames that wait.
    fn measure(&self) -> (i64, usize) {
        ((self.now + self.decoded.len() as i64 - self.next * FRAME) / MS, self.waiting.len())
    }
}
