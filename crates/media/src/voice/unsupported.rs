//! Stands in for the sound server on platforms without support. No value of its types can exist.

use std::path::Path;
use std::time::Duration;

use super::VoiceError;
use super::call::Devices;

pub(super) fn devices(_server: Option<&Path>) -> Result<Devices, VoiceError> {
    Err(VoiceError::UnsupportedPlatform)
}

pub(super) enum Microphone {}

impl Microphone {
    pub(super) fn open(_server: Option<&Path>) -> Result<Self, VoiceError> {
        Err(VoiceError::UnsupportedPlatform)
    }

    pub(super) fn open_for_call(server: Option<&Path>, _id: &str) -> Result<Self, VoiceError> {
        Self::open(server)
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

    pub(super) fn open_for_call(server: Option<&Path>, _id: &str) -> Result<Self, VoiceError> {
        Self::open(server)
    }

    pub(super) fn wait_for_room(&mut self, _bytes: usize) -> Result<(), VoiceError> {
        match *self {}
    }

    pub(super) fn take_underrun(&mut self) -> bool {
        match *self {}
    }

    pub(super) fn set_buffer(&mut self, _buffer: Duration) -> Result<(), VoiceError> {
        match *self {}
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
