//! The media crate's own parsers: a worker's replies, and the containers of pictures and sound.

use tortalk_media::{
    CALL_FRAME_BYTES, PREVIEW_BYTES_MAX, SENT_SIDE_MAX, SNIFF_BYTES, fuzzing, sniff,
};

/// Plays a call's frames. Each follows a byte for its path and the samples to pull, and one for the
/// step of its number.
pub fn call_sound(bytes: &[u8]) {
    let (mut buffer, mut number) = (fuzzing::JitterBuffer::new().expect("the codec"), 0_u32);
    for [pace, step, frame @ ..] in bytes.as_chunks::<{ 2 + CALL_FRAME_BYTES }>().0 {
        number = number.wrapping_add_signed(i32::from(step.cast_signed()).pow(3));
        buffer.push(u32::from(pace >> 7), number, frame);
        let mut samples = vec![0.0; usize::from(pace & 0x7f) * 16];
        buffer.pull(&mut samples);
        assert!(samples.iter().all(|sample| sample.abs() <= 1.0));
    }
}

/// Parses the input as a worker's reply and as each kind of file.
pub fn media(bytes: &[u8]) {
    const REPLY_BYTES_MAX: usize = 64 << 10;
    if let Some(picture) = fuzzing::picture_reply(bytes, REPLY_BYTES_MAX) {
        assert!(picture.width.max(picture.height) <= SENT_SIDE_MAX);
        assert!(picture.preview.len() <= PREVIEW_BYTES_MAX);
        assert_eq!(sniff(&picture.bytes), Some(picture.format));
    }
    if let Some(animation) = fuzzing::frames_reply(bytes, REPLY_BYTES_MAX, 16, 3) {
        assert!((1..=3).contains(&animation.frames.len()));
        for image in animation.frames.iter().map(|frame| &frame.image) {
            assert!((1..=16).contains(&image.width) && (1..=16).contains(&image.height));
            assert_eq!(image.pixels.len(), (image.width * image.height * 4) as usize);
        }
    }

    assert_eq!(sniff(bytes), sniff(&bytes[..bytes.len().min(SNIFF_BYTES)]));
    if let Some(stripped) = fuzzing::strip_metadata(bytes) {
        assert_eq!(sniff(&stripped), sniff(bytes));
        let with_trailer = [&stripped[..], b"trailer"].concat();
        assert!(fuzzing::strip_metadata(&with_trailer).is_none_or(|again| again == stripped));
    }
    if fuzzing::is_complete_jpeg(bytes) {
        assert!(bytes.windows(2).any(|pair| pair == b"\xff\xd9"));
    }
    let found = tortalk_media::LocationFindings::of(bytes);
    let (mut whole, mut parts) = (bytes.to_vec(), bytes.to_vec());
    found.remove(0, &mut whole);
    (0..).step_by(1000).zip(parts.chunks_mut(1000)).for_each(|(at, part)| found.remove(at, part));
    assert!(whole == parts && (found.has_location() || whole == bytes));
    let mut hidden = bytes.to_vec();
    fuzzing::keep_primary(&mut hidden);
    assert!(hidden.iter().zip(bytes).all(|(new, old)| new | 1 == old | 1));
    if let Some(samples) = fuzzing::voice_samples(bytes) {
        assert!((1..=15 * 60 * 48_000).contains(&samples));
    }
}
