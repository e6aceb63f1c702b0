//! Exposes the parsers to the fuzzer. Absent from other builds.

use std::net::IpAddr;
use std::task::{Context, Poll, Waker};

use crate::socks::handshake::{AUTHENTICATED, Handshake};
use crate::socks::{Command, Credentials, Destination, RequestError};

/// Parses a SOCKS reply as [`crate::socks::connect`] does. Returns the bytes consumed, with the
/// address on success or the code on failure. Returns `None` for a malformed or incomplete reply.
pub fn socks_reply(bytes: &[u8]) -> Option<(usize, Result<Option<IpAddr>, u8>)> {
    let script = [&AUTHENTICATED, bytes].concat();
    let mut unread = &script[..];
    let (handshake, credentials) = (Handshake::default(), Credentials::generate());
    let to = Destination { host: "relay.example".to_owned(), port: 443 };
    let stream = tokio::io::join(&mut unread, tokio::io::sink());
    let polled = Box::pin(handshake.run(stream, &credentials, Command::Connect, &to))
        .as_mut()
        .poll(&mut Context::from_waker(Waker::noop()));
    match polled {
        Poll::Ready(Ok(address)) => Some((bytes.len() - unread.len(), Ok(address))),
        // The connection is closed after a failure, so only the version and the code count.
        Poll::Ready(Err(RequestError::Failed(code))) => Some((2, Err(code))),
        _ => None,
    }
}

/// Returns the code and lines of every control port message, read in chunks of `cut` bytes, or
/// `None` for garbled input.
pub fn control_messages(bytes: &[u8], cut: usize) -> Option<Vec<(u16, Vec<String>)>> {
    let mut reader = crate::control::message::Reader::default();
    let mut messages = Vec::new();
    for piece in bytes.chunks(cut.max(1)) {
        let mut keep = |message: crate::control::message::Message| {
            messages.push((message.code, message.lines));
        };
        reader.read(piece, &mut keep).ok()?;
    }
    Some(messages)
}

/// The words of a line, each with its name if it has one.
pub fn control_words(text: &str) -> Vec<(Option<String>, Vec<u8>)> {
    let words = crate::control::text::words(text).into_iter();
    words.map(|word| (word.name, word.value)).collect()
}

/// Quotes bytes so that [`control_words`] parses them as one word.
pub fn control_quote(bytes: &[u8]) -> String {
    crate::control::text::quote(bytes)
}
