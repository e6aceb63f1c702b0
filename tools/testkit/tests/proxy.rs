//! The proxy's lower bounds on time. An upper bound would depend on the machine's load.

use std::io::{self, Read as _, Write as _};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::thread;
use std::time::{Duration, Instant};

use tortalk_testkit::proxy::NetworkPath;

/// Returns the time in which concurrent clients each send `bytes` and then receive them back.
fn time_echo(path: NetworkPath, clients: usize, bytes: usize) -> Duration {
    let server = TcpListener::bind("127.0.0.1:0").expect("a port");
    let address = path.proxy(server.local_addr().expect("it is bound"));
    let sent: Vec<u8> = (0..=250).cycle().take(bytes).collect();
    let started = Instant::now();
    thread::scope(|scope| {
        for _ in 0..clients {
            scope.spawn(|| -> io::Result<()> {
                let (mut stream, mut all) = (server.accept()?.0, Vec::new());
                stream.read_to_end(&mut all)?;
                stream.write_all(&all)
            });
            scope.spawn(|| {
                let mut client = TcpStream::connect(address).expect("it listens");
                client.write_all(&sent).expect("it reads");
                client.shutdown(Shutdown::Write).expect("it is connected");
                let mut received = Vec::new();
                client.read_to_end(&mut received).expect("it answers");
                assert!(received == sent);
            });
        }
    });
    started.elapsed()
}

#[test]
fn bytes_return_intact_after_a_round_trip() {
    let round_trip = Duration::from_millis(200);
    for bytes in [1, 2_000_000] {
        assert!(time_echo(NetworkPath::with_round_trip(round_trip), 1, bytes) >= round_trip);
    }
}

#[test]
fn connections_share_the_rate() {
    let path = NetworkPath::with_round_trip(Duration::ZERO).limited_to(8_000_000);
    assert!(time_echo(path, 4, 100_000) >= Duration::from_millis(500));
}
