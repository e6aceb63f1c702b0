//! mDNS queries and responses in libp2p's format.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use hickory_proto::op::{Message, MessageType, OpCode, Query, ResponseCode};
use hickory_proto::rr::rdata::{PTR, TXT};
use hickory_proto::rr::{Name, RData, Record, RecordType};

use crate::random;

const SERVICE: &str = "_p2p._udp.local.";
/// Limits on answers read per message and on addresses per answer. A node sends one answer with a
/// few addresses.
const ANSWERS_MAX: usize = 8;
const ADDRESSES_MAX: usize = 16;
/// The prefix of an address in a TXT record.
const ADDRESS_PREFIX: &str = "dnsaddr=";
/// The multihash prefix of a PeerId: identity hash, 32 bytes.
const PEER_ID_HEAD: [u8; 2] = [0, 32];
/// The longest TTL in a legacy unicast reply, in seconds (RFC 6762, section 6.7).
const LEGACY_TTL_MAX: u32 = 10;

/// Generates a random PeerId.
pub(super) fn generate_peer_id() -> String {
    // req: DSC-33
    let id: [u8; 32] = random::bytes();
    bs58::encode([&PEER_ID_HEAD[..], &id].concat()).into_string()
}

/// The records of this node on one socket. Each socket has its own instance name, so no two
/// sockets send the same record.
pub(super) struct MdnsCodec {
    /// The query id, used to recognise our own looped-back queries.
    id: u16,
    service: Name,
    name: Name,
    peer: String,
    ttl: u32,
}

/// A received message.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum MdnsMessage {
    /// A query for peers.
    Query(Question),
    /// A response with peer addresses.
    Response(Vec<AnnouncedAddress>),
}

/// A query that this node has to answer.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Question {
    id: u16,
    query: Query,
}

/// A TCP address announced by a peer.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct AnnouncedAddress {
    pub(super) peer: String,
    pub(super) address: SocketAddr,
    /// The announcement's TTL. Zero withdraws it.
    pub(super) ttl: Duration,
}

impl MdnsCodec {
    pub(super) fn new(peer: String, ttl: Duration) -> Self {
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

    /// Encodes a query for peers.
    pub(super) fn encode_query(&self) -> Vec<u8> {
        let mut message = query_with_id(self.id);
        message.add_query(Query::query(self.service.clone(), RecordType::PTR));
        message.to_vec().expect("a short message")
    }

    /// Encodes a response with this node's addresses.
    pub(super) fn encode_response(&self, addresses: &[SocketAddr]) -> Vec<u8> {
        self.response(query_with_id(0), addresses, self.ttl)
    }

    /// Encodes a goodbye packet: the answer with a TTL of 0 (RFC 6762, section 10.1).
    pub(super) fn goodbye(&self, addresses: &[SocketAddr]) -> Vec<u8> {
        self.response(query_with_id(0), addresses, 0)
    }

    /// Encodes the reply for a conventional DNS resolver (RFC 6762, section 6.7). It repeats only
    /// the question that it answers, so the querier cannot inflate it.
    // req: DSC-44
    pub(super) fn legacy_reply(&self, question: Question, addresses: &[SocketAddr]) -> Vec<u8> {
        let mut message = query_with_id(question.id);
        message.add_query(question.query);
        self.response(message, addresses, self.ttl.min(LEGACY_TTL_MAX))
    }

    fn response(&self, mut message: Message, addresses: &[SocketAddr], ttl: u32) -> Vec<u8> {
        message.metadata.message_type = MessageType::Response;
        message.metadata.authoritative = true;
        let pointer = RData::PTR(PTR(self.name.clone()));
        message.add_answer(Record::from_rdata(self.service.clone(), ttl, pointer));
        for address in addresses {
            let family = if address.is_ipv4() { "ip4" } else { "ip6" };
            let (ip, port, peer) = (address.ip(), address.port(), &self.peer);
            let text = format!("{ADDRESS_PREFIX}/{family}/{ip}/tcp/{port}/p2p/{peer}");
            let text = RData::TXT(TXT::try_from(text).expect("a short text"));
            message.add_additional(Record::from_rdata(self.name.clone(), ttl, text));
        }
        message.to_vec().expect("a short message")
    }

    /// Decodes a message. Returns `None` if it is malformed, for another service, or our own.
    pub(super) fn decode(&self, bytes: &[u8]) -> Option<MdnsMessage> {
        let message = Message::from_vec(bytes).ok()?;
        // RFC 6762, sections 18.3 and 18.11.
        if message.op_code != OpCode::Query || message.response_code != ResponseCode::NoError {
            return None;
        }
        if message.message_type == MessageType::Query {
            return self.question_in(&message).map(MdnsMessage::Query);
        }
        let mut named = Vec::new();
        let answers = message.answers.iter().filter(|answer| answer.name == self.service);
        for answer in answers.take(ANSWERS_MAX) {
            let RData::PTR(PTR(name)) = &answer.data else { continue };
            let ttl = Duration::from_secs(answer.ttl.into());
            let records = message.additionals.iter().filter(|record| record.name == *name);
            let texts = records.filter_map(|record| match &record.data {
                RData::TXT(text) => Some(text.txt_data.iter()),
                _ => None,
            });
            for (peer, address) in
                texts.flatten().filter_map(|text| parse(text)).take(ADDRESSES_MAX)
            {
                if peer != self.peer {
                    named.push(AnnouncedAddress { peer: peer.to_owned(), address, ttl });
                }
            }
        }
        (!named.is_empty()).then_some(MdnsMessage::Response(named))
    }

    /// The question to answer in a query, if there is one.
    fn question_in(&self, message: &Message) -> Option<Question> {
        let query = message.queries.iter().find(|query| {
            *query.name() == self.service
                && matches!(query.query_type(), RecordType::PTR | RecordType::ANY)
        })?;
        // req: DSC-43
        if message.answers.iter().any(|known| self.is_suppressed_by(known)) {
            return None;
        }
        (message.id != self.id).then(|| Question { id: message.id, query: query.clone() })
    }

    /// True if a known answer is this node's PTR record with at least half its TTL left
    /// (RFC 6762, section 7.1).
    fn is_suppressed_by(&self, known: &Record) -> bool {
        known.name == self.service
            && matches!(&known.data, RData::PTR(PTR(name)) if *name == self.name)
            && known.ttl >= self.ttl.div_ceil(2)
    }
}

fn query_with_id(id: u16) -> Message {
    Message::new(id, MessageType::Query, OpCode::Query)
}

fn name(text: &str) -> Name {
    Name::from_ascii(text).expect("labels of letters, digits and underscores")
}

/// Parses `dnsaddr=/ip4/…/tcp/…/p2p/…`, or the same with `ip6`.
fn parse(text: &[u8]) -> Option<(&str, SocketAddr)> {
    let address = str::from_utf8(text).ok()?.strip_prefix(ADDRESS_PREFIX)?;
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

    fn speaker() -> MdnsCodec {
        MdnsCodec::new(generate_peer_id(), Duration::from_secs(120))
    }

    /// The question that `speaker` finds in a PTR query after `change` is applied to it.
    fn question(speaker: &MdnsCodec, change: impl FnOnce(&mut Message)) -> Option<Question> {
        let mut message = Message::from_vec(&speaker.encode_query()).expect("a query");
        message.metadata.id = !speaker.id;
        change(&mut message);
        match speaker.decode(&message.to_vec().expect("a short message"))? {
            MdnsMessage::Query(question) => Some(question),
            MdnsMessage::Response(_) => panic!("a query is not an answer"),
        }
    }

    fn bytes(hex: &str) -> Vec<u8> {
        let hex: String = hex.split_whitespace().collect();
        data_encoding::HEXLOWER.decode(hex.as_bytes()).expect("hexadecimal digits")
    }

    /// The messages are those of libp2p-mdns 0.48, which the first releases use.
    #[test]
    fn nodes_that_use_libp2p_are_understood() {
        let speaker = MdnsCodec { id: 1, ..speaker() };
        let service = "04 5f703270 04 5f756470 05 6c6f63616c 00";
        let question = bytes(&format!("f8f8 0000 0001 0000 0000 0000 {service} 000c 0001"));
        assert!(matches!(speaker.decode(&question), Some(MdnsMessage::Query(_))));

        let name = format!("08 736f6d65626f6479 {service}");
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
        let named = AnnouncedAddress { peer, address, ttl };
        assert_eq!(speaker.decode(&answer), Some(MdnsMessage::Response(vec![named])));
    }

    // req: DSC-33
    #[test]
    fn messages_round_trip_and_own_messages_are_ignored() {
        let [one, other] = [1, 2].map(|id| MdnsCodec { id, ..speaker() });
        assert_ne!(one.peer, other.peer);
        assert!(matches!(other.decode(&one.encode_query()), Some(MdnsMessage::Query(_))));
        assert_eq!(one.decode(&one.encode_query()), None);
        let at = ["10.0.0.1:45454", "[fe80::1]:45454"].map(|at| at.parse().expect("an address"));
        let Some(MdnsMessage::Response(named)) = other.decode(&one.encode_response(&at)) else {
            panic!("no answer")
        };
        assert_eq!(named.iter().map(|named| named.address).collect::<Vec<_>>(), at);
        assert!(named.iter().all(|named| named.peer == one.peer));
        assert_eq!(one.decode(&one.encode_response(&at)), None);
    }

    // req: DSC-43
    #[test]
    fn only_our_own_record_with_half_its_ttl_left_suppresses_the_answer() {
        let (ours, other) = (speaker(), speaker());
        for (of, ttl, is_answered) in
            [(&ours, 120, false), (&ours, 60, false), (&ours, 59, true), (&other, 120, true)]
        {
            let pointer = RData::PTR(PTR(of.name.clone()));
            let found = question(&ours, |query| {
                query.add_answer(Record::from_rdata(name(SERVICE), ttl, pointer));
            });
            assert_eq!(found.is_some(), is_answered, "TTL {ttl}");
        }
    }

    #[test]
    fn only_standard_queries_for_the_pointer_are_answered() {
        let ours = speaker();
        for (kind, is_answered) in [(RecordType::ANY, true), (RecordType::A, false)] {
            let found = question(&ours, |query| {
                query.queries[0].set_query_type(kind);
            });
            assert_eq!(found.is_some(), is_answered, "{kind}");
        }
        let update = question(&ours, |query| {
            query.metadata.op_code = OpCode::Update;
        });
        let failure = question(&ours, |query| {
            query.metadata.response_code = ResponseCode::ServFail;
        });
        assert_eq!((update, failure), (None, None));
    }

    // req: DSC-44
    #[test]
    fn a_legacy_reply_repeats_the_id_and_one_question_and_has_a_short_ttl() {
        let ours = speaker();
        let asked = Query::query(name(SERVICE), RecordType::PTR);
        let found = question(&ours, |query| {
            query.add_queries(vec![asked.clone(); 50]);
        });
        let address = "10.0.0.1:45454".parse().expect("an address");
        let reply = ours.legacy_reply(found.expect("a question"), &[address]);
        let reply = Message::from_vec(&reply).expect("a message");
        assert_eq!((reply.id, &reply.queries[..]), (!ours.id, &[asked][..]));
        let records = reply.answers.iter().chain(&reply.additionals);
        let records: Vec<_> = records.map(|one| (one.ttl, one.mdns_cache_flush)).collect();
        assert_eq!(records, [(10, false); 2]);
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
