//! The requests of the class `Call`.

use core::time::Duration;

use data_encoding::BASE64;
use tortalk_api::protocol::{AudioFrame, CallAudio, ErrorKind, Request, RequestError, Response};
use tortalk_model::MonoMillis;
use tortalk_model::limits::calls::{CALL_FRAME_BYTES, CALL_FRAMES_MAX};

use super::Switchboard;
use crate::call::{Call, Phase};

/// A request for sound is answered after this long without any.
const LISTEN_MAX: Duration = Duration::from_secs(1);

impl<R> Switchboard<R> {
    /// Handles a request of the class `Call`, from the client with this number.
    pub fn request(&mut self, client: u64, request: &Request, responder: R, now: MonoMillis) {
        self.network.now = now;
        let result = match *request {
            Request::TakeCalls => {
                self.takers.insert(client);
                Ok(())
            }
            Request::Answer { call } => self.answer(call, client),
            Request::HangUp { call: number } => {
                // Hanging up a call that the other side has just ended is no error.
                self.numbered(number).into_iter().for_each(|call| call.hang_up(now));
                return self.hang_ups.push((responder, number));
            }
            Request::Mute { call, yes } => self.numbered(call).map(|call| {
                // Frames that were recorded while muted must not leave after it.
                call.sound.iter_mut().filter(|_| call.is_muted).for_each(|sound| sound.silence());
                call.is_muted = yes;
            }),
            Request::SendAudio { call, ref data } => self.send_audio(call, client, data),
            Request::ReceiveAudio { call } => match self.owned(call, client) {
                Ok(_) => {
                    let replaced = self.listener.replace((responder, call, now + LISTEN_MAX));
                    let nothing = Ok(Response::Audio(CallAudio::default()));
                    return self.responses.extend(replaced.map(|(earlier, ..)| (earlier, nothing)));
                }
                Err(error) => Err(error),
            },
            _ => Err(RequestError::new(ErrorKind::BadRequest, "this request concerns no call")),
        };
        self.responses.push((responder, result.map(|()| Response::Done {})));
    }

    pub(super) fn answer_waiting_requests(&mut self) {
        let is_over = |(_, number): &mut (R, u64)| {
            self.calls.iter().all(|call| !call.is_shown || call.number != *number)
        };
        let done = self.hang_ups.extract_if(.., is_over);
        self.responses.extend(done.map(|(responder, _)| (responder, Ok(Response::Done {}))));
        let Some((responder, number, until)) = self.listener.take() else { return };
        match self.numbered(number).map(take_audio) {
            Ok(audio) if audio.frames.is_empty() && self.network.now < until => {
                self.listener = Some((responder, number, until));
            }
            result => self.responses.push((responder, result.map(Response::Audio))),
        }
    }

    fn answer(&mut self, number: u64, client: u64) -> Result<(), RequestError> {
        let call = self.numbered(number)?;
        if call.phase != Phase::Ringing {
            return Err(RequestError::new(ErrorKind::InCall, "this call is not ringing"));
        }
        (call.phase, call.owner) = (Phase::Answered, Some(client));
        Ok(())
    }

    fn send_audio(&mut self, number: u64, client: u64, data: &str) -> Result<(), RequestError> {
        let (now, bytes) = (self.network.now, BASE64.decode(data.as_bytes()).unwrap_or_default());
        let (frames, rest) = bytes.as_chunks();
        if !rest.is_empty() || !(1..=CALL_FRAMES_MAX).contains(&frames.len()) {
            let message = format!(
                "data must be 1 to {CALL_FRAMES_MAX} frames of {CALL_FRAME_BYTES} bytes, in base64"
            );
            return Err(RequestError::new(ErrorKind::BadRequest, message));
        }
        self.owned(number, client).map(|call| call.record(frames, now))
    }

    fn numbered(&mut self, number: u64) -> Result<&mut Call, RequestError> {
        let call = self.current().filter(|call| call.number == number);
        call.ok_or_else(|| RequestError::new(ErrorKind::NoSuchCall, "the call has ended"))
    }

    fn owned(&mut self, number: u64, client: u64) -> Result<&mut Call, RequestError> {
        let message = "only the connection that has called or answered has the call's sound";
        let call = Some(self.numbered(number)?).filter(|call| call.owner == Some(client));
        call.ok_or_else(|| RequestError::new(ErrorKind::NoSuchCall, message))
    }
}

fn take_audio(call: &mut Call) -> CallAudio {
    let mut audio = CallAudio::default();
    audio.path = call.leg().map_or(0, |leg| leg.paths.changes);
    let frames = call.sound.iter_mut().flat_map(|sound| sound.received.drain(..));
    audio.frames =
        frames.map(|(number, frame)| AudioFrame::new(number, BASE64.encode(&frame))).collect();
    audio
}
