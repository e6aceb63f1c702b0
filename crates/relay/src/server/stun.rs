//! The STUN responder (spec/nat.md, section 6). It logs nothing, and keeps nothing but the tokens
//! of its rate limit.

use std::net::SocketAddr;
use std::time::Duration;

use tokio::net::UdpSocket;

use crate::env::Clock;
use crate::rules::config::Rate;
use crate::rules::origin::Origin;
use crate::rules::rate::RateLimiter;

/// Responses per address and port. An attempt needs one, or eight if packets are lost.
const PER_SOURCE: Rate = Rate { burst: 64, refill: 16, per: Duration::from_secs(1) };
/// Responses per port in total, about 3 Mbit/s.
const OVERALL: Rate = Rate { burst: 4_096, refill: 4_096, per: Duration::from_secs(1) };
/// A longer request is truncated, and therefore ignored.
const REQUEST_BYTES_MAX: usize = 576;

pub(crate) async fn bind(addresses: &[SocketAddr]) -> Result<Vec<UdpSocket>, String> {
    let mut sockets = Vec::new();
    for address in addresses {
        let bound = UdpSocket::bind(address).await;
        sockets.push(bound.map_err(|error| format!("cannot listen on UDP {address}: {error}"))?);
    }
    Ok(sockets)
}

/// Answers binding requests until the runtime shuts down.
pub(crate) fn serve(sockets: Vec<UdpSocket>, clock: &Clock) {
    for socket in sockets {
        tokio::spawn(respond(socket, clock.clone()));
    }
}

async fn respond(socket: UdpSocket, clock: Clock) {
    let mut limiter = RateLimiter::new(PER_SOURCE, OVERALL, clock.now().mono);
    let mut buffer = [0; REQUEST_BYTES_MAX];
    loop {
        // Windows reports an ICMP error for an earlier response here.
        let Ok((len, source)) = socket.recv_from(&mut buffer).await else { continue };
        let Some(response) = tortalk_stun::respond(&buffer[..len], source) else { continue };
        // req: NAT-23
        if !limiter.take(Origin::Address(source.ip().into()), 1, clock.now().mono) {
            continue;
        }
        let _lost = socket.try_send_to(&response, source);
    }
}
