//! A TCP proxy that delays and rate-limits both directions.
//!
//! The application protocols see the delay, including TLS handshakes and HTTP/2 flow control. TCP's
//! own handshake and slow start do not.

use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, mpsc};
use std::thread;
use std::time::{Duration, Instant};

/// The size of one read.
const BLOCK_BYTES: usize = 16 * 1024;
/// The bytes in transit in one direction: over twice what 100 Mbit/s carry in 50 ms.
const QUEUE_BYTES_MAX: usize = 1536 * 1024;

/// The latency and capacity of the network between clients and a server.
#[derive(Debug, Clone, Copy)]
pub struct NetworkPath {
    one_way: Duration,
    bits_per_s: Option<u32>,
}

impl NetworkPath {
    /// Returns a path with this latency and no rate limit.
    pub fn with_round_trip(round_trip: Duration) -> Self {
        Self { one_way: round_trip / 2, bits_per_s: None }
    }

    /// Limits each direction. All connections of one proxy share the rate.
    #[must_use]
    pub fn limited_to(self, bits_per_s: u32) -> Self {
        Self { bits_per_s: Some(bits_per_s), ..self }
    }

    /// Returns an address on loopback that leads to `server` over this path.
    pub fn proxy(self, server: SocketAddr) -> SocketAddr {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a free port");
        let address = listener.local_addr().expect("it is bound");
        self.forward(listener, server);
        address
    }

    /// Forwards the connections of `listener` to `server`, until this process ends.
    pub fn forward(self, listener: TcpListener, server: SocketAddr) {
        let direction = || Arc::new(Direction { path: self, busy_until: Instant::now().into() });
        let (up, down) = (direction(), direction());
        thread::spawn(move || {
            for client in listener.incoming().map_while(Result::ok) {
                // The client sees a failure as a closed connection.
                let _connected = TcpStream::connect(server).and_then(|server| {
                    Arc::clone(&up).copy(client.try_clone()?, server.try_clone()?)?;
                    Arc::clone(&down).copy(server, client)
                });
            }
        });
    }
}

struct Direction {
    path: NetworkPath,
    /// When the bytes accepted so far will have been transmitted.
    busy_until: Mutex<Instant>,
}

impl Direction {
    /// Queues bytes behind all earlier ones, and returns the time at which they arrive.
    fn schedule(&self, bytes: usize) -> Instant {
        let transmission = |rate| Duration::from_secs(8 * bytes as u64) / rate;
        let mut busy_until = self.busy_until.lock().expect("no holder panics");
        *busy_until = busy_until.max(Instant::now());
        *busy_until += self.path.bits_per_s.map_or(Duration::ZERO, transmission);
        *busy_until + self.path.one_way
    }

    fn copy(self: Arc<Self>, mut from: TcpStream, mut to: TcpStream) -> io::Result<()> {
        to.set_nodelay(true)?;
        let (queue, queued) = mpsc::channel::<(Instant, Vec<u8>)>();
        let (free, freed) = mpsc::channel();
        // Like a router, a limited path buffers only about one round trip.
        let buffered =
            |rate| (f64::from(rate / 8) * 3.0 * self.path.one_way.as_secs_f64()) as usize;
        let held_max = self.path.bits_per_s.map_or(QUEUE_BYTES_MAX, buffered).max(BLOCK_BYTES);
        thread::spawn(move || {
            let (mut block, mut held) = ([0; BLOCK_BYTES], 0);
            while let Ok(length @ 1..) = from.read(&mut block) {
                if queue.send((self.schedule(length), block[..length].to_vec())).is_err() {
                    return;
                }
                held += length;
                while held > held_max {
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
}
