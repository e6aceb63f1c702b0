//! A TCP proxy that delays both directions, for kernels without netem.
//!
//! The application protocols see the delay, including TLS handshakes and HTTP/2 flow control. TCP's
//! own handshake and slow start do not, for any tool.

use std::io::{Read as _, Write as _};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use super::super::Problem;

/// The size of one read.
const BLOCK_BYTES: usize = 16 * 1024;
/// The bytes in transit in one direction; over twice the most that a scenario's link carries.
const QUEUE_BYTES_MAX: usize = 1536 * 1024;

/// Forwards the connections of `listener` to `server`, until this program ends.
pub(super) fn forward(listener: TcpListener, server: String, one_way: Duration) {
    thread::spawn(move || {
        for client in listener.incoming().map_while(Result::ok) {
            // The client sees a failure as a closed connection.
            let _connected = TcpStream::connect(&server).and_then(|server| {
                delay(client.try_clone()?, server.try_clone()?, one_way)?;
                delay(server, client, one_way)
            });
        }
    });
}

pub(super) fn listen(address: &str) -> Result<TcpListener, Problem> {
    TcpListener::bind(address).map_err(|error| format!("cannot listen on {address}: {error}"))
}

fn delay(mut from: TcpStream, mut to: TcpStream, by: Duration) -> std::io::Result<()> {
    to.set_nodelay(true)?;
    let (queue, queued) = mpsc::channel::<(Instant, Vec<u8>)>();
    let (free, freed) = mpsc::channel();
    thread::spawn(move || {
        let (mut block, mut held) = ([0; BLOCK_BYTES], 0);
        while let Ok(length @ 1..) = from.read(&mut block) {
            if queue.send((Instant::now() + by, block[..length].to_vec())).is_err() {
                return;
            }
            held += length;
            while held > QUEUE_BYTES_MAX {
                let Ok(length): Result<usize, _> = freed.recv() else { return };
                held -= length;
            }
        }
    });
    thread::spawn(move || {
        for (due, block) in queued {
            thread::sleep(due.saturating_duration_since(Instant::now()));
            if to.write_all(&block).is_err() {
                break;
            }
            // The reader is gone after the end of its stream.
            let _sent = free.send(block.len());
        }
        let _closed = to.shutdown(Shutdown::Write);
    });
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn more_than_a_queue_of_bytes_arrives_intact_after_a_round_trip() {
        let [server, proxy] = [(); 2].map(|()| listen("127.0.0.1:0").expect("a port"));
        let mut client = TcpStream::connect(proxy.local_addr().expect("bound")).expect("listening");
        let one_way = Duration::from_millis(50);
        forward(proxy, server.local_addr().expect("bound").to_string(), one_way);
        let echo = thread::spawn(move || {
            let (mut stream, mut all) = (server.accept()?.0, Vec::new());
            stream.read_to_end(&mut all)?;
            stream.write_all(&all)
        });
        let sent: Vec<u8> = (0..=250).cycle().take(QUEUE_BYTES_MAX + 70_000).collect();
        let (started, mut received) = (Instant::now(), Vec::new());
        client.write_all(&sent).and_then(|()| client.shutdown(Shutdown::Write)).expect("sent");
        client.read_to_end(&mut received).expect("received");
        echo.join().expect("no panic").expect("echoed");
        assert!(received == sent);
        assert!(started.elapsed() >= 2 * one_way);
    }
}
