//! The messages: what libp2p nodes ask and answer.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use hickory_proto::op::{Message, MessageType, Query};
use hickory_proto::rr::rdata::{PTR, TXT};
use hickory_proto::rr::{Name, RData, Record, RecordType};

use crate::random;

const SERVICE: &str = "_p2p._udp.local.";
/// Answers that are read in one message, and addresses behind each; a node has one and a few.
const ANSWERS_MAX: usize = 8;
const ADDRESSES_MAX: usize = 16;
/// What an address begins with in its record.
const ADDRESS: &str = "dnsaddr=";
/// What says that a PeerId is its own hash, and has 32 bytes.
const PEER_ID_HEAD: [u8; 2] = [0, 32];

/// One start of a node, as it is known by mDNS alone.
pub(super) struct Speaker {
    /// Its own questions come back to it with this.
    id: u16,
    service: Name,
    name: Name,
    peer: String,
    ttl: u32,
}

/// What somebody has said.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Heard {
    /// Who is there?
    Question,
    /// Where they are.
    Answer(Vec<Named>),
}

/// An address that somebody says to be reached at over TCP.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Named {
    pub(super) peer: String,
    pub(super) address: SocketAddr,
    /// How long that holds; not at all any more with zero.
    pub(super) ttl: Duration,
}

impl Speaker {
    pub(super) fn new(ttl: Duration) -> Self {
        // req: DSC-33
        let id: [u8; 32] = random::bytes();
        let peer = bs58::encode([&PEER_ID_HEAD[..], &id].concat()).into_string();
        let label: [u8; 16] = random::bytes();
        let label = data_encoding::HEXLOWER.encode(&label);
        Self {
            id: u16::from_be_bytes(random::bytes()),
            service: name(SERVICE),
            name: name(&format!("{label}.{SERVICE}")),
            peer,
            ttl: u32::try_from(ttl.as_secs()).unwrap_or(u32::MAX),
        }
    }

    /// Asks who is there.
    pub(super) fn question(&self) -> Vec<u8> {
        let mut message = Message::new();
        message.set_id(self.id);
        message.add_query(Query::query(self.service.clone(), RecordType::PTR));
        message.to_vec().expect("a short message")
    }

    /// Says where this node is.
    pub(super) fn answer(&self, addresses: &[SocketAddr]) -> Vec<u8> {
        let mut message = Message::new();
        message.set_message_type(MessageType::Response).set_authoritative(true);
        let pointer = RData::PTR(PTR(self.name.clone()));
        message.add_answer(Record::from_rdata(self.service.clone(), self.ttl, pointer));
        for address in addresses {
            let family = if address.is_ipv4() { "ip4" } else { "ip6" };
            let (ip, port, peer) = (address.ip(), address.port(), &self.peer);
            let text = format!("{ADDRESS}/{family}/{ip}/tcp/{port}/p2p/{peer}");
            let text = RData::TXT(TXT::new(vec![text]));
            message.add_additional(Record::from_rdata(self.name.clone(), self.ttl, text));
        }
        message.to_vec().expect("a short message")
    }

    /// Reads what came. `None` for what is not about this, is no message, or is one's own.
    pub(super) fn hear(&self, bytes: &[u8]) -> Option<Heard> {
        let message = Message::from_vec(bytes).ok()?;
        if message.message_type() == MessageType::Query {
            let asks = message.queries().iter().any(|query| *query.name() == self.service);
            return (asks && message.id() != self.id).then_some(Heard::Question);
        }
        let mut named = Vec::new();
        let answers = message.answers().iter().filter(|answer| *answer.name() == self.service);
        for answer in answers.take(ANSWERS_MAX) {
            let RData::PTR(PTR(name)) = answer.data() else { continue };
            let ttl = Duration::from_secs(answer.ttl().into());
            let records = message.additionals().iter().filter(|record| record.name() == name);
            let texts = records.filter_map(|record| match record.data() {
                RData::TXT(text) => Some(text.iter()),
                _ => None,
            });
            for (peer, address) in
                texts.flatten().filter_map(|text| parse(text)).take(ADDRESSES_MAX)
            {
                if peer != self.peer {
                    named.push(Named { peer: peer.to_owned(), address, ttl });
                }
            }
        }
        (!named.is_empty()).then_some(Heard::Answer(named))
    }
}

fn name(text: &str) -> Name {
    Name::from_ascii(text).expect("labels of letters, digits and underscores")
}

/// `dnsaddr=/ip4/…/tcp/…/p2p/…`, or the same with `ip6`.
fn parse(text: &[u8]) -> Option<(&str, SocketAddr)> {
    let address = str::from_utf8(text).ok()?.strip_prefix(ADDRESS)?;
    let mut parts = address.split('/');
    let ip: IpAddr = match (parts.next()?, parts.next()?, parts.next()?) {
        ("", "ip4", ip) => ip.parse::<Ipv4Addr>().ok()?.into(),
        ("", "ip6", ip) => ip.parse::<Ipv6Addr>().ok()?.into(),
        _ => return None,
    };
    let ("tcp", port, "p2p", peer) = (parts.next()?, parts.next()?, parts.next()?, parts.next()?)
    else {
        return None;
    };
    let port = port.parse().ok()?;
    (parts.next().is_none() && !peer.is_empty()).then_some((peer, SocketAddr::new(ip, port)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes(hex: &str) -> Vec<u8> {
        let hex: String = hex.split_whitespace().collect();
        data_encoding::HEXLOWER.decode(hex.as_bytes()).expect("hexadecimal digits")
    }

    /// As libp2p-mdns 0.48 sends them, by which the first released nodes speak.
    #[test]
    fn nodes_that_use_libp2p_are_understood() {
        let speaker = Speaker::new(Duration::from_secs(120));
        let service = "04 5f703270 04 5f756470 05 6c6f63616c 00";
        let question = bytes(&format!("f8f8 0000 0001 0000 0000 0000 {service} 000c 0001"));
        assert_eq!(speaker.hear(&question), Some(Heard::Question));

        let name = format!("08 736f6d65626f6479 {}", &service);
        let name_bytes = bytes(&name).len();
        let peer = "12D3KooWJWEKvSFbben74C7H4YtKjhPMTDxd7gP7zxWSUEeF27st";
        let text = format!("dnsaddr=/ip4/192.168.1.7/tcp/45454/p2p/{peer}");
        let hex = data_encoding::HEXLOWER.encode(text.as_bytes());
        let answer = bytes(&format!(
            "f8f8 8400 0000 0001 0000 0001 {service} 000c 0001 00000078 {name_bytes:04x} {name} \
             {name} 0010 8001 00000078 {:04x} {:02x} {hex}",
            text.len() + 1,
            text.len(),
        ));
        let address = "192.168.1.7:45454".parse().expect("an address");
        let (peer, ttl) = (peer.to_owned(), Duration::from_secs(120));
        let named = Named { peer, address, ttl };
        assert_eq!(speaker.hear(&answer), Some(Heard::Answer(vec![named])));
    }

    // req: DSC-33
    #[test]
    fn a_node_is_understood_by_others_and_takes_nothing_from_itself() {
        let [one, other] = [(); 2].map(|()| Speaker::new(Duration::from_secs(120)));
        assert_ne!(one.peer, other.peer);
        assert_eq!(other.hear(&one.question()), Some(Heard::Question));
        assert_eq!(one.hear(&one.question()), None);
        let at = ["10.0.0.1:45454", "[fe80::1]:45454"].map(|at| at.parse().expect("an address"));
        let Some(Heard::Answer(named)) = other.hear(&one.answer(&at)) else { panic!("no answer") };
        assert_eq!(named.iter().map(|named| named.address).collect::<Vec<_>>(), at);
        assert!(named.iter().all(|named| named.peer == one.peer));
        assert_eq!(one.hear(&one.answer(&at)), None);
    }

    #[test]
    fn only_tcp_addresses_are_read() {
        let read = |text: &str| parse(format!("dnsaddr={text}").as_bytes()).map(|read| read.1);
        assert_eq!(read("/ip6/::1/tcp/4/p2p/Q"), Some("[::1]:4".parse().expect("an address")));
        for no in [
            "/ip4/192.168.1.7/udp/4000/p2p/Q",
            "/ip4/192.168.1.7/tcp/4000/ws/p2p/Q",
            "/ip4/192.168.1.7/tcp/4000/p2p/Q/more",
            "/ip4/192.168.1.7/tcp/4000",
            "/ip4/::1/tcp/4000/p2p/Q",
            "/dns4/example.org/tcp/4000/p2p/Q",
            "",
        ] {
            assert_eq!(read(no), None, "{no}");
        }
    }
}
