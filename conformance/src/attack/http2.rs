//! Raw HTTP/2 (RFC 9113) for attackers: frames and request headers, without flow control or
//! protocol compliance.

use std::io;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use super::Attacker;

/// The client connection preface (RFC 9113, section 3.4).
const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

/// Frame types (RFC 9113, section 6).
pub mod kind {
    /// `DATA`.
    pub const DATA: u8 = 0;
    /// `HEADERS`.
    pub const HEADERS: u8 = 1;
    /// `RST_STREAM`.
    pub const RST_STREAM: u8 = 3;
    /// `SETTINGS`.
    pub const SETTINGS: u8 = 4;
    /// `PING`.
    pub const PING: u8 = 6;
    /// `CONTINUATION`.
    pub const CONTINUATION: u8 = 9;
}

/// `END_STREAM` on `DATA` and `HEADERS`.
pub const END_STREAM: u8 = 1;
/// `ACK` on `SETTINGS` and `PING`.
pub const ACK: u8 = 1;
/// `END_HEADERS` on `HEADERS` and `CONTINUATION`.
pub const END_HEADERS: u8 = 4;
/// `SETTINGS_INITIAL_WINDOW_SIZE`.
const INITIAL_WINDOW_SIZE: u16 = 4;

/// Encodes one frame.
#[must_use]
pub fn frame(kind: u8, flags: u8, stream: u32, payload: &[u8]) -> Vec<u8> {
    let length = (payload.len() as u32).to_be_bytes();
    let mut bytes = vec![length[1], length[2], length[3], kind, flags];
    bytes.extend_from_slice(&stream.to_be_bytes());
    bytes.extend_from_slice(payload);
    bytes
}

/// Encodes a literal header without indexing and with a new name (RFC 7541, section 6.2.2).
#[must_use]
pub fn header(name: &str, value: &str) -> Vec<u8> {
    let mut bytes = vec![0];
    for text in [name, value] {
        integer(&mut bytes, text.len());
        bytes.extend_from_slice(text.as_bytes());
    }
    bytes
}

/// Appends an integer with a 7-bit prefix (RFC 7541, section 5.1).
fn integer(bytes: &mut Vec<u8>, value: usize) {
    const PREFIX: usize = 127;
    if value < PREFIX {
        return bytes.push(value as u8);
    }
    bytes.push(PREFIX as u8);
    let mut rest = value - PREFIX;
    while rest >= 128 {
        bytes.push((rest % 128) as u8 | 0x80);
        rest /= 128;
    }
    bytes.push(rest as u8);
}

/// Encodes the headers of a gRPC call, with `:method` and `:scheme` indexed.
#[must_use]
pub fn call(method: &str) -> Vec<u8> {
    let path = format!("/tortalk.v1.RelayService/{method}");
    [
        vec![0x83, 0x86],
        header(":path", &path),
        header(":authority", "127.0.0.1"),
        header("content-type", "application/grpc"),
        header("te", "trailers"),
    ]
    .concat()
}

/// A connection that has sent its preface.
#[derive(Debug)]
pub struct Connection {
    next_stream_id: TcpStream,
    next_stream: u32,
}

impl Connection {
    /// Connects and sends the preface, advertising `window` as the receive window.
    ///
    /// # Errors
    ///
    /// If the target does not accept the connection.
    pub async fn open(attacker: &Attacker, window: u32) -> io::Result<Self> {
        let mut stream = attacker.connect().await?;
        let setting =
            [INITIAL_WINDOW_SIZE.to_be_bytes().as_slice(), &window.to_be_bytes()].concat();
        let first = [PREFACE, &frame(kind::SETTINGS, 0, 0, &setting)].concat();
        stream.write_all(&first).await?;
        Ok(Self { next_stream_id: stream, next_stream: 1 })
    }

    /// Allocates a new stream id.
    pub fn next_stream_id(&mut self) -> u32 {
        let stream = self.next_stream;
        self.next_stream += 2;
        stream
    }

    /// Discards pending input without blocking, then writes.
    ///
    /// # Errors
    ///
    /// If the target has closed the connection.
    pub async fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.drain()?;
        self.next_stream_id.write_all(bytes).await
    }

    /// Writes without reading, so that the target's output backs up on its side.
    ///
    /// # Errors
    ///
    /// If the target has closed the connection.
    pub async fn write_without_reading(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.next_stream_id.write_all(bytes).await
    }

    fn drain(&mut self) -> io::Result<()> {
        let mut buffer = [0; 16_384];
        loop {
            match self.next_stream_id.try_read(&mut buffer) {
                Ok(0) => return Err(io::ErrorKind::ConnectionReset.into()),
                Ok(_) => {}
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => return Ok(()),
                Err(error) => return Err(error),
            }
        }
    }

    /// Reads the next frame and returns its type and stream.
    ///
    /// # Errors
    ///
    /// If the target has closed the connection.
    pub async fn read_frame(&mut self) -> io::Result<(u8, u32)> {
        self.read_head().await.map(|(kind, _, stream)| (kind, stream))
    }

    /// Reads the next frame and returns its type, flags and stream.
    ///
    /// # Errors
    ///
    /// If the target has closed the connection.
    pub async fn read_head(&mut self) -> io::Result<(u8, u8, u32)> {
        let mut head = [0; 9];
        self.next_stream_id.read_exact(&mut head).await?;
        let length = u32::from_be_bytes([0, head[0], head[1], head[2]]);
        let mut payload = vec![0; length as usize];
        self.next_stream_id.read_exact(&mut payload).await?;
        let stream = u32::from_be_bytes([head[5], head[6], head[7], head[8]]);
        Ok((head[3], head[4], stream & 0x7fff_ffff))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn integers_are_those_of_rfc_7541() {
        let of = |value| {
            let mut bytes = Vec::new();
            integer(&mut bytes, value);
            bytes
        };
        assert_eq!(of(10), [10]);
        assert_eq!(of(127), [127, 0]);
        assert_eq!(of(1337), [127, 0xba, 0x09]);
    }
}
