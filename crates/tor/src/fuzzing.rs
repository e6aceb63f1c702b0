//! A door to the parsers for the fuzzer, and in no other build.

use std::net::IpAddr;
use std::task::{Context, Poll, Waker};

use crate::socks::handshake::{AUTHENTICATED, Handshake};
use crate::socks::{Command, Credentials, Destination, RequestError};

/// What a SOCKS reply says that is read as [`crate::socks::connect`] does, and how many bytes were
/// taken for it: the address of one that succeeded, or the code of another. `None` for what is no
/// reply, or not all of one.
pub fn socks_reply(bytes: &[u8]) -> Option<(usize, Result<Option<IpAddr>, u8>)> {
    let script = [&AUTHENTICATED, bytes].concat();
    let mut unread = &script[..];
    let (handshake, credentials) = (Handshake::default(), Credentials::draw());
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

/// The code and the lines of every message on a control port, read in pieces of `cut` bytes;
/// `None` where something else speaks.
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

/// What [`control_words`] takes for one word.
pub fn control_quote(bytes: &[u8]) -> String {
    crate::control::text::quote(bytes)
}
