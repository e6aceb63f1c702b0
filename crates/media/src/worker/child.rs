//! The worker's main loop.

use std::process::ExitCode;
use std::{env, io};

use super::message::{self, Job, Part, Refusal, Reply};
use super::{ARGUMENT, limits};
use crate::picture::{codes, display, prepare};
use crate::voice::call::processor::Processor;
use crate::voice::codec::Decoder;
use crate::voice::parse_samples;

/// Serves requests if this process was started as a worker, and then returns its exit code.
/// Otherwise it returns `None` at once.
///
/// `main` must call this first, before it parses arguments, prints or opens anything.
pub fn serve_if_worker() -> Option<ExitCode> {
    if env::args_os().nth(1)? != ARGUMENT {
        return None;
    }
    Some(if serve().is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn serve() -> io::Result<()> {
    limits::limit_resources()?;
    let (mut input, mut output) = (io::stdin().lock(), io::stdout().lock());
    let mut request = message::read_request(&mut input);
    limits::limit_cpu(match request {
        Ok((Job::PlayCall | Job::RecordCall, _)) => limits::CALL_CPU_SECONDS_MAX,
        _ => limits::CPU_SECONDS_MAX,
    })?;
    let is_own = matches!(
        request,
        Ok((Job::Prepare | Job::PrepareUpright | Job::ConvertHeic | Job::Poster | Job::Scan, _))
    );
    limits::limit_memory(if is_own {
        limits::OWN_MEMORY_BYTES_MAX
    } else {
        limits::MEMORY_BYTES_MAX
    })?;
    // The converter is another program, which has to open its libraries.
    #[cfg(target_os = "linux")]
    if let Ok((Job::ConvertHeic, part)) = &mut request {
        return crate::picture::heic::exec_converter(&mut part.bytes);
    }
    #[cfg(target_os = "linux")]
    if let Ok((Job::Poster, part)) = &request {
        return crate::picture::poster::exec_ffmpeg(&part.bytes);
    }
    limits::forbid_new_handles()?;
    #[cfg(target_os = "linux")]
    super::sandbox::confine_decoder()?;
    let mut session = Session::default();
    while let Ok((job, part)) = request {
        message::write_reply(&mut output, &session.execute(job, part))?;
        request = message::read_request(&mut input);
    }
    Ok(())
}

/// The state between requests. A voice message is processed in pieces, so that each piece meets the
/// timeout and playback starts at once.
#[derive(Default)]
struct Session {
    encoder: Option<tortalk_voice::Encoder>,
    decoder: Option<Decoder>,
    call: Option<Processor>,
}

impl Session {
    fn execute(&mut self, job: Job, Part { numbers, bytes }: Part) -> Reply {
        match job {
            Job::Prepare => prepare::prepare_file(&bytes, false),
            Job::PrepareRgba => prepare::prepare_pixels(numbers[0], numbers[1], bytes),
            Job::Decode => display::decode(&bytes, display::Bounds::from_numbers(numbers)),
            Job::PrepareUpright => prepare::prepare_file(&bytes, true),
            Job::ConvertHeic | Job::Poster => Err(Refusal::ConverterMissing),
            Job::Scan => codes::scan(&bytes, numbers[0]),
            Job::EncodeVoice => {
                let encoder = self
                    .encoder
                    .take()
                    .or_else(tortalk_voice::Encoder::new)
                    .ok_or(Refusal::Unsupported)?;
                self.encoder
                    .insert(encoder)
                    .append(parse_samples(&bytes))
                    .ok_or(Refusal::Damaged)?;
                Ok(Vec::new())
            }
            Job::FinishVoice => {
                let encoder = self.encoder.take().ok_or(Refusal::Unsupported)?;
                Ok(vec![Part::from_bytes(encoder.finish().ok_or(Refusal::Damaged)?)])
            }
            Job::PlayCall | Job::RecordCall => {
                if self.call.is_none() {
                    self.call = Processor::new();
                }
                let call = self.call.as_mut().ok_or(Refusal::Unsupported)?;
                let is_playing = job == Job::PlayCall;
                let sound =
                    if is_playing { call.play(numbers[0], &bytes) } else { call.record(&bytes) };
                Ok(vec![Part::from_bytes(sound.ok_or(Refusal::Damaged)?)])
            }
            Job::OpenVoice => {
                let decoder = self.decoder.insert(Decoder::open(&bytes)?);
                Ok(vec![Part::from_number(decoder.samples())])
            }
            Job::ReadVoice => {
                let decoder = self.decoder.as_mut().ok_or(Refusal::Unsupported)?;
                Ok(vec![Part::from_bytes(decoder.read(numbers[0], numbers[1])?)])
            }
        }
    }
}
