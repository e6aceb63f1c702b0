//! Control requests about voice calls (spec/calls.md).

use data_encoding::{BASE64, HEXLOWER};
use serde_json::json;
use tortalk_node::control::protocol::{CallState, CallView, Request, Response};

use super::{NodeTarget, hex};
use crate::protocol::{ControlError, ControlResult};

impl NodeTarget {
    pub(super) async fn call_state(&self) -> ControlResult {
        let state = match self.current_call().await?.map(|call| call.state) {
            None | Some(CallState::Ended) => "none",
            Some(CallState::Incoming) => "ringing",
            Some(CallState::Talking | CallState::Reconnecting) => "talking",
            Some(_) => "other",
        };
        Ok(json!({"state": state}))
    }

    /// Executes a request about the call in progress.
    pub(super) async fn in_call(&self, request: impl FnOnce(u64) -> Request) -> ControlResult {
        self.execute(request(self.call_id().await?)).await
    }

    pub(super) async fn record(&self, frame: &str) -> ControlResult {
        let bytes = HEXLOWER.decode(frame.as_bytes());
        let data = BASE64.encode(&bytes.map_err(|error| ControlError::Refused(error.to_string()))?);
        self.in_call(|call| Request::SendAudio { call, data }).await
    }

    pub(super) async fn played(&self) -> ControlResult {
        let call = self.call_id().await?;
        let Response::Audio(audio) = self.request(Request::ReceiveAudio { call }).await? else {
            return Err(ControlError::Unsupported);
        };
        let frames = audio.frames.iter().map(|frame| hex(&frame.data));
        Ok(json!({"frames": frames.collect::<Result<Vec<_>, _>>()?}))
    }

    async fn call_id(&self) -> Result<u64, ControlError> {
        self.current_call().await?.map(|call| call.id).ok_or(ControlError::Unknown)
    }

    async fn current_call(&self) -> Result<Option<Box<CallView>>, ControlError> {
        match self.request(Request::CurrentCall).await? {
            Response::Call { call } => Ok(call),
            _ => Err(ControlError::Unsupported),
        }
    }
}
