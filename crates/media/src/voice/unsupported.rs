//! Stands in for the sound server on platforms without support. No value of its types can exist.

use std::path::Path;

use super::VoiceError;

pub(super) enum Microphone {}

impl Microphone {
    pub(super) fn open(_server: Option<&Path>) -> Result<Self, VoiceError> {
        Err(VoiceError::UnsupportedPlatform)
    }

    pub(super) fn read(&mut self) -> Result<Vec<u8>, VoiceError> {
        match *self {}
    }
}

pub(super) enum Speaker {}

impl Speaker {
    pub(super) fn open(_server: Option<&Path>) -> Result<Self, VoiceError> {
        Err(VoiceError::UnsupportedPlatform)
    }

    pub(super) fn requested_bytes(&self) -> usize {
        match *self {}
    }

    pub(super) fn write(&mut self, _samples: &[u8]) -> Result<(), VoiceError> {
        match *self {}
    }

    pub(super) fn drain(&mut self) -> Result<(), VoiceError> {
        match *self {}
    }

    pub(super) fn poll_played(&mut self) -> Result<Option<u32>, VoiceError> {
        match *self {}
    }
}
