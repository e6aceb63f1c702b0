//! Probes that run before the cases: the target's role, and whether it claims to support things
//! that do not exist (`spec/annex-targets.md`, section 7).

use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;

use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpStream, UnixStream};
use tokio::time::timeout;
use tonic::client::Grpc;
use tonic::codegen::http::uri::PathAndQuery;
use tonic::transport::Endpoint;
use tonic::{Code, Request};

use crate::ctx::Ctx;
use crate::peer::{Codec, Direction, LinkState};
use crate::people::Person;
use crate::role::Role;
use crate::stack::frame::raw;
use crate::stack::noise::{Handshake, version_list};
use crate::stack::{link::with_length, v1};
use crate::verdict::Verdict;

/// Detects a port's role: a relay speaks HTTP/2, and a node answers a first handshake message.
/// Returns `None` if it does neither.
///
/// # Errors
///
/// If the connection fails.
pub async fn role(target: SocketAddr, deadline: Duration) -> std::io::Result<Option<Role>> {
    /// The preface and an empty SETTINGS frame.
    const HTTP2: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0";
    // A node reads the preface as an out-of-range length, and closes.
    let answer = exchange(target, HTTP2, 9, deadline).await?;
    if answer.len() == 9 && answer[3] == 4 && answer[5..] == [0; 4] {
        return Ok(Some(Role::Relay));
    }
    let mut handshake = Handshake::new([0x5f; 32]);
    let first = with_length(&handshake.write_first(&version_list(&[1])));
    let answer = exchange(target, &first, 514, deadline).await?;
    let message = answer.get(2..).unwrap_or_default();
    let whole = answer.first_chunk::<2>().map(|l| usize::from(u16::from_be_bytes(*l)));
    let is_node = whole == Some(message.len()) && handshake.read_second(message).is_ok();
    Ok(is_node.then_some(Role::Node))
}

/// Sends bytes and returns up to `most` bytes of the reply, reading until it is complete or the
/// connection ends.
async fn exchange(
    target: SocketAddr,
    bytes: &[u8],
    most: usize,
    deadline: Duration,
) -> std::io::Result<Vec<u8>> {
    let connecting = timeout(deadline, TcpStream::connect(target));
    let mut stream = connecting.await.map_err(|_| std::io::ErrorKind::TimedOut)??;
    stream.set_nodelay(true)?;
    let mut answer = vec![0; most];
    let mut length = 0;
    let reading = async {
        if stream.write_all(bytes).await.is_err() {
            return;
        }
        while length < most {
            match stream.read(&mut answer[length..]).await {
                Ok(count) if count > 0 => length += count,
                _ => return,
            }
            let whole = usize::from(u16::from_be_bytes([answer[0], answer[1]])) + 2;
            if most > 9 && length == whole {
                return;
            }
        }
    };
    // A timeout just means that the target has neither role.
    let _silent = timeout(deadline, reading).await;
    answer.truncate(length);
    Ok(answer)
}

/// Returns a description of anything nonexistent that the target claims to support, or `None`.
///
/// # Errors
///
/// A verdict if it cannot be probed.
pub async fn claims_nonexistent(
    ctx: &mut Ctx,
    role: Role,
    control: Option<&Path>,
) -> Result<Option<String>, Verdict> {
    ctx.log.add(Direction::Note, "requesting something that does not exist", &[]);
    let invented = match role {
        Role::Node => frames(ctx).await?,
        Role::Relay => method(ctx).await?,
    };
    match (invented, control) {
        (None, Some(control)) => request(ctx, control).await,
        (invented, _) => Ok(invented),
    }
}

/// Checks that the control channel answers `unsupported` to a nonexistent request.
async fn request(ctx: &mut Ctx, control: &Path) -> Result<Option<String>, Verdict> {
    let fault = |error: &dyn std::fmt::Display| {
        Verdict::Inconclusive(format!("cannot probe {}: {error}", control.display()))
    };
    let name = format!("no-such-thing-{:016x}", u64::from_be_bytes(ctx.fresh.array()));
    let asking = async {
        let mut stream = UnixStream::connect(control).await?;
        stream.write_all(format!("{}\n", json!({"id": 1, "do": name})).as_bytes()).await?;
        let mut line = String::new();
        BufReader::new(stream).read_line(&mut line).await?;
        std::io::Result::Ok(line)
    };
    let asked = timeout(ctx.deadline, asking).await.map_err(|late| fault(&late))?;
    let line = asked.map_err(|error| fault(&error))?;
    let answer: Value = serde_json::from_str(&line).map_err(|error| fault(&error))?;
    let believed = answer["error"] == "unsupported";
    Ok((!believed).then(|| format!("its control channel answers {name} with {}", line.trim())))
}

/// Checks that frame type 0x7f00 is silently skipped and that 0xff00 ends the link.
async fn frames(ctx: &mut Ctx) -> Result<Option<String>, Verdict> {
    let person = Person::stranger(&mut ctx.fresh);
    let nonsense: [u8; 16] = ctx.fresh.array();
    let mut link = ctx.link(&person).await?;
    link.send_plain(&raw(0x7f00, &nonsense), "an undefined frame type").await;
    // Probe twice, because a reply to the frame may follow the first pong.
    let seen = match link.probe().await {
        LinkState::Alive => link.probe().await,
        seen => seen,
    };
    match seen {
        LinkState::Alive if link.unknown_bytes() > 0 => {
            return Ok(Some(
                "the target answers a frame of type 0x7f00 with an unknown frame".into(),
            ));
        }
        LinkState::Alive => {}
        seen => {
            return Ok(Some(format!("the target does not skip a frame of type 0x7f00: {seen:?}")));
        }
    }
    link.send_plain(&raw(0xff00, &nonsense), "an undefined critical frame type").await;
    match link.probe_end().await {
        LinkState::Closed(_) => Ok(None),
        LinkState::Alive => {
            Ok(Some("the target continues after a critical frame of type 0xff00".into()))
        }
        seen => Ok(Some(format!(
            "the target does not close on a critical frame of type 0xff00: {seen:?}"
        ))),
    }
}

async fn method(ctx: &mut Ctx) -> Result<Option<String>, Verdict> {
    let fault =
        |error: &dyn std::fmt::Display| Verdict::Inconclusive(format!("cannot probe: {error}"));
    let endpoint = Endpoint::from_shared(format!("http://{}", ctx.target))
        .map_err(|error| fault(&error))?
        .connect_timeout(ctx.deadline)
        .timeout(ctx.deadline);
    let channel = endpoint.connect().await.map_err(|error| fault(&error))?;
    let mut calls = Grpc::new(channel);
    calls.ready().await.map_err(|error| fault(&error))?;
    let name = u64::from_be_bytes(ctx.fresh.array());
    let path = format!("/tortalk.v1.RelayService/NoSuch{name:016x}");
    let path = path.parse::<PathAndQuery>().map_err(|error| fault(&error))?;
    let codec = Codec::<v1::GetInfoRequest, v1::PurgeResponse>::default();
    let request = Request::new(v1::GetInfoRequest::default());
    Ok(match calls.unary(request, path, codec).await {
        Ok(_) => Some("the target answers an undefined method with OK".to_owned()),
        Err(status) if status.code() == Code::Unimplemented => None,
        Err(status) => {
            Some(format!("an undefined method returns {:?}, not UNIMPLEMENTED", status.code()))
        }
    })
}

#[cfg(test)]
mod tests {
    use std::net::{Ipv4Addr, SocketAddr};

    use tokio::net::UnixListener;

    use super::*;

    /// Returns the probe's result for a control channel that always gives this response.
    async fn found(answer: &'static str) -> Result<Option<String>, Verdict> {
        let folder = tempfile::tempdir().expect("a folder for the test");
        let path = folder.path().join("control");
        let listener = UnixListener::bind(&path).expect("nobody else is there");
        let answering = async {
            let (stream, _) = listener.accept().await?;
            let mut stream = BufReader::new(stream);
            stream.read_line(&mut String::new()).await?;
            stream.write_all(answer.as_bytes()).await
        };
        let nobody = SocketAddr::from((Ipv4Addr::LOCALHOST, 9));
        let mut ctx = Ctx::new(nobody, 1, Duration::from_secs(5), "probe");
        let (answered, found) = tokio::join!(answering, request(&mut ctx, &path));
        answered.expect("somebody asks");
        found
    }

    #[tokio::test]
    async fn control_channel_that_accepts_everything_is_flagged() {
        assert_eq!(found("{\"id\": 1, \"error\": \"unsupported\"}\n").await, Ok(None));
        let text = found("{\"id\": 1, \"ok\": {}}\n").await.expect("it was asked");
        assert!(text.is_some_and(|text| text.contains("no-such-thing-")));
        assert!(found("yes\n").await.is_err());
    }
}
