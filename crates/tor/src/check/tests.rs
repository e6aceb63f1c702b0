use std::net::SocketAddr;
use std::process::{Child, Command, Stdio};

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, copy_bidirectional};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::time::Instant;
use tortalk_testkit::tor_network::TorNetwork;

use super::*;

const LOCALHOST: Ipv4Addr = Ipv4Addr::LOCALHOST;

/// Binds a port without listening. A dropped listener could live on in a child that another test
/// has just forked, and accept the connection.
pub(crate) fn closed_port() -> (TcpSocket, SocketAddr) {
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.bind((LOCALHOST, 0).into()).expect("a port");
    let address = socket.local_addr().expect("it is bound");
    (socket, address)
}

async fn check(socks: SocketAddr) -> Result<(), NotTor> {
    is_tor(&PortAddress::Tcp(socks)).await
}

/// Starts a server that handles every connection with `answer`.
async fn serve<F>(answer: impl Fn(TcpStream) -> F + Send + 'static) -> SocketAddr
where
    F: Future<Output = io::Result<()>> + Send + 'static,
{
    let listener = TcpListener::bind((LOCALHOST, 0)).await.expect("a port");
    let address = listener.local_addr().expect("it is bound");
    tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            tokio::spawn(answer(client));
        }
    });
    address
}

// req: TOR-25
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn tor_is_tor_on_each_of_its_ports() {
    let network = TorNetwork::shared();
    assert_eq!(check(network.socks()).await, Ok(()));
    assert_eq!(check(network.socks_plain()).await, Ok(()));
    assert_eq!(is_tor(&PortAddress::Unix(network.socks_unix())).await, Ok(()));
    // Its control port is not a SOCKS port.
    assert!(check(network.control()).await.is_err());
}

#[tokio::test]
async fn a_closed_port_is_reported_as_closed() {
    let (_socket, address) = closed_port();
    assert_eq!(check(address).await, Err(NotTor::Closed(io::ErrorKind::ConnectionRefused)));
    let missing = is_tor(&PortAddress::Unix("/no/such/socket".into())).await;
    assert_eq!(missing, Err(NotTor::Closed(io::ErrorKind::NotFound)));
}

// req: TOR-25
#[tokio::test]
async fn a_silent_server_is_not_tor() {
    let silent = serve(|mut client| async move {
        while client.read(&mut [0; 99]).await? > 0 {}
        Ok(())
    });
    let silent = PortAddress::Tcp(silent.await);
    let begin = Instant::now();
    let checked = is_tor_within(Duration::from_millis(100), &silent).await;
    assert_eq!(checked, Err(NotTor::Silent));
    assert!(begin.elapsed() < ANSWER_MAX);
    assert_eq!(ANSWER_MAX, Duration::from_secs(10));

    let hangs_up = serve(|_| async { Ok(()) }).await;
    assert!(matches!(check(hangs_up).await, Err(NotTor::Silent | NotTor::Closed(_))));
}

// req: TOR-24
#[tokio::test]
async fn a_web_server_is_not_tor() {
    let http = serve(|mut client| async move {
        client.read_exact(&mut [0; 4]).await?;
        client.write_all(b"HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n").await
    });
    assert_eq!(check(http.await).await, Err(NotTor::OtherMethod));
}

/// A child process, killed on drop.
struct Program(Child);

impl Drop for Program {
    fn drop(&mut self) {
        let _ended = self.0.kill().and_then(|()| self.0.wait());
    }
}

// req: TOR-24
#[tokio::test]
#[ignore = "needs microsocks"]
async fn a_proxy_without_passwords_is_not_tor() {
    let unused = TcpListener::bind((LOCALHOST, 0)).await.expect("a port");
    let address = unused.local_addr().expect("it is bound");
    drop(unused);
    let mut microsocks = Command::new("microsocks");
    microsocks.args(["-i", "127.0.0.1", "-p", &address.port().to_string()]);
    microsocks.stdout(Stdio::null()).stderr(Stdio::null());
    let started = microsocks.spawn().expect("microsocks is installed");
    let _running = Program(started);
    while TcpStream::connect(address).await.is_err() {
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    assert_eq!(check(address).await, Err(NotTor::OtherMethod));
}

/// A SOCKS proxy that accepts any password. It either supports only `CONNECT` or, like some
/// proxies, treats every command as one.
async fn proxy(mut client: TcpStream, knows_others: bool) -> io::Result<()> {
    let mut skipped = [0; 255];
    client.read_exact(&mut [0; 4]).await?;
    client.write_all(&[5, 2]).await?;
    client.read_u8().await?;
    for _ in ["user name", "password"] {
        let len = client.read_u8().await?;
        client.read_exact(&mut skipped[..len.into()]).await?;
    }
    client.write_all(&[1, 0]).await?;
    let mut head = [0; 5];
    client.read_exact(&mut head).await?;
    let [_, command, _, _, len] = head;
    let mut host = vec![0; len.into()];
    client.read_exact(&mut host).await?;
    let port = client.read_u16().await?;
    if command != 1 && !knows_others {
        return client.write_all(&[5, 7, 0, 1, 0, 0, 0, 0, 0, 0]).await;
    }
    // As usual, the bound address is not reported.
    client.write_all(&[5, 0, 0, 1, 0, 0, 0, 0, 0, 0]).await?;
    if command == 1 {
        let host = String::from_utf8(host).map_err(io::Error::other)?;
        let mut there = TcpStream::connect((host, port)).await?;
        copy_bidirectional(&mut client, &mut there).await?;
    }
    Ok(())
}

// req: TOR-25
#[tokio::test]
async fn a_proxy_that_connects_is_not_tor_by_that() {
    let greets = serve(|mut client| async move { client.write_all(b"hello").await }).await;
    let to = Destination { host: greets.ip().to_string(), port: greets.port() };
    for knows_others in [false, true] {
        let address = serve(move |client| proxy(client, knows_others)).await;
        let socks = PortAddress::Tcp(address);
        let mut stream =
            socks::connect(&socks, &to, &Credentials::generate()).await.expect("a proxy");
        let mut heard = String::new();
        stream.read_to_string(&mut heard).await.expect("it is passed on");
        assert_eq!(heard, "hello");
        assert_eq!(check(address).await, Err(NotTor::OtherProxy));
    }
}
