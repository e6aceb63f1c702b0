//! Writes the seed inputs of every target into a directory, from `spec/vectors` and from honest
//! traffic.
//!
//! `cargo xtask fuzz --seeds`

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use data_encoding::HEXLOWER;
use prost::Message as _;
use serde_json::Value;
use tortalk_fuzz::{TARGETS, backup_seeds, conversations, frame_types};
use tortalk_keys::IdentitySecret;
use tortalk_model::envelope::purge_hash;
use tortalk_model::{Envelope, EnvelopeHeader, MailboxKey, PurgeKey, UnixMillis};
use tortalk_rpc::v1;
use tortalk_seal::SealingSecret;
use tortalk_seal::fuzzing::seal_plaintext;
use tortalk_settings::TEMPLATE;
use tortalk_wire::FrameType;

/// Larger inputs slow the fuzzer down and add nothing.
const BYTES_MAX: usize = 8 * 1024;

/// Output of a real Tor.
const TOR: &[&str] = &[
    "250-PROTOCOLINFO 1\r\n250-AUTH METHODS=SAFECOOKIE COOKIEFILE=\"/a b\\\"c/\\303\\251\"\r\n\
     250-VERSION Tor=\"0.4.9.11\"\r\n250 OK\r\n",
    "650 STATUS_CLIENT NOTICE BOOTSTRAP PROGRESS=5 TAG=conn SUMMARY=\"Connecting\"\r\n\
     650 ORCONN $EBACC46F07B0C9F755CD7CCBF4386F869E95E8C0 FAILED REASON=DONE ID=6\r\n",
    "250+orconn-status=\r\n$69F94917D9C1EE963331FD2DBEE01CAE0D2751FA CONNECTED\r\n..\r\n.\r\n\
     250 OK\r\n552 Unrecognized event \"X\"\r\n",
];

fn main() -> io::Result<()> {
    let folder = env::args_os().nth(1).expect("the folder of the corpora").into();
    let mut seeds = Seeds { folder, written: 0 };
    seeds.wire()?;
    seeds.calls()?;
    seeds.errands()?;
    seeds.messages()?;
    seeds.devices()?;
    seeds.files()?;
    seeds.people()?;
    seeds.relays()?;
    seeds.local()?;
    seeds.machines()?;
    println!("{} seeds for {} targets", seeds.written, TARGETS.len());
    Ok(())
}

struct Seeds {
    folder: PathBuf,
    written: usize,
}

impl Seeds {
    fn add(&mut self, target: &str, parts: &[&[u8]]) -> io::Result<()> {
        assert!(TARGETS.iter().any(|(name, _)| *name == target), "{target} is no target");
        let bytes = parts.concat();
        if bytes.len() > BYTES_MAX {
            return Ok(());
        }
        let name = HEXLOWER.encode(&Envelope::id_of(&bytes).as_bytes()[..10]);
        let folder = self.folder.join(target);
        fs::create_dir_all(&folder)?;
        self.written += 1;
        fs::write(folder.join(name), bytes)
    }

    fn devices(&mut self) -> io::Result<()> {
        for body in inputs("devices", "bytes") {
            self.add("device_message", &[&body])?;
        }
        for items in ["item", "items"].into_iter().flat_map(|field| inputs("devices", field)) {
            self.add("device_message", &[&[0, 0], &items])?;
        }
        for text in vectors("devices").iter().filter_map(|vector| vector["text"].as_str()) {
            self.add("device_text", &[text.as_bytes()])?;
        }
        Ok(())
    }

    fn wire(&mut self) -> io::Result<()> {
        for beacon in inputs("beacon", "datagram") {
            self.add("beacon", &[&beacon])?;
        }
        for bytes in inputs("groups", "bytes") {
            let length = (bytes.len() as u16).to_be_bytes();
            match bytes[0] {
                7 => self.add("group_packet", &[&bytes])?,
                4 => self.add("group_packet", &[&bytes[..bytes.len() - 4]])?,
                _ if bytes.len() > 1600 => {
                    self.add("group_packet", &[&[7; 32], &[85], &length, &bytes])?
                }
                _ => self.add(
                    "group_packet",
                    &[&[7; 32], &[80 + u8::from(bytes.len() > 1216)], &length, &bytes],
                )?,
            }
        }
        for vector in vectors("wrapper") {
            if vector["op"] == "open" {
                self.add("wrapper", &[&hex(&vector["wrapper"])])?;
            } else if vector["op"] == "pack" {
                self.add("bundle", &[&[9], &hex(&vector["file"])])?;
                self.add("pool_file", &[&[9], &hex(&vector["file"])])?;
            }
        }
        for envelope in inputs("envelope", "envelope").into_iter().filter(|one| one.len() < 300) {
            self.add("wrapper", &[&[1], &(envelope.len() as u32).to_be_bytes(), &envelope])?;
        }
        for datagram in inputs("stun", "datagram") {
            self.add("stun", &[&datagram])?;
        }
        for stream in
            ["frame", "fragment-frame"].into_iter().flat_map(|name| inputs(name, "stream"))
        {
            for cut in [0, 6, 255] {
                self.add("frame", &[&[cut], &stream])?;
            }
            self.add("records", &[&[255], &stream])?;
            let Some((head, body)) = stream.split_first_chunk::<6>() else { continue };
            let kind = FrameType(u16::from_be_bytes([head[4], head[5]]));
            if let Some(at) = frame_types().iter().position(|known| *known == kind) {
                self.add("frame_body", &[&[at as u8], body])?;
            }
        }
        for versions in [&[1, 0, 1][..], &[2, 0, 1, 0, 9], &[1, 0, 1, 7, 7], &[16, 0], &[0]] {
            self.add("versions", &[versions])?;
        }
        for said in conversations() {
            self.add("link", &[&said])?;
        }
        self.add("fragments", &[&[0, 0, 0, 0, 1, 0, 1, 0, 0, 1, 1, 1], &[3, 255, 255].repeat(5)])?;
        self.add("fragments", &[&[4, 0, 0].repeat(4), &[6, 1, 0, 5, 0, 0].repeat(12), &[5, 0, 1]])?;
        Ok(())
    }

    fn calls(&mut self) -> io::Result<()> {
        for join in inputs("call", "join").into_iter().take(1) {
            self.add("call_packet", &[&join])?;
        }
        for offer in inputs("call", "body").into_iter().take(1) {
            self.add("body", &[&23_u16.to_be_bytes(), &offer])?;
        }
        self.add("call_packet", &[&[3, 4, 0, 0, 0, 17], &[0x5a; 60]])?;
        // Ring, answer, talk, mute, talk and hang up.
        self.add("call_states", &[&[0, 1, 1, 0, 0, 3, 3, 1, 2, 1, 3, 1, 5, 9, 0, 16]])
    }

    fn errands(&mut self) -> io::Result<()> {
        for errand in inputs("errand", "errand") {
            self.add("errand", &[&errand])?;
        }
        for vector in vectors("errand").iter().filter(|it| it["output"]["request"].is_string()) {
            self.add("errand", &[&hex(&vector["output"]["request"])])?;
        }
        for payload in inputs("errand", "payload") {
            self.add("answer", &[&payload])?;
        }
        Ok(())
    }

    fn messages(&mut self) -> io::Result<()> {
        for envelope in inputs("envelope", "bytes") {
            self.add("envelope", &[&envelope])?;
        }
        let (me, sender) =
            ([1, 4].map(|seed| IdentitySecret::from_seed([seed; 32]).public())).into();
        let bodies = ["body", "cancellation", "actions", "avatars"].into_iter().flat_map(vectors);
        for vector in bodies.filter(|vector| vector.get("bytes").is_some()) {
            let body = hex(&vector["bytes"]);
            let kind = vector["body_type"].as_u64().unwrap_or(0) as u16;
            self.add("body", &[&kind.to_be_bytes(), &body])?;
            let head = [[1, 0].as_slice(), me_bytes(&me), me_bytes(&sender), &[5; 8], &[6; 16]];
            let tail = [&[0; 8][..], &[0; 8], &[0; 8], &kind.to_be_bytes(), &body];
            let signed = [head.concat(), tail.concat()].concat();
            self.add("stored_message", &[&signed, &[9; 64]])?;
            let length = (signed.len() as u32).to_be_bytes();
            let plain = [&[8; 32][..], &length, &signed, &[9; 64]].concat();
            self.add("opened", &[&plain])?;
            self.add("sealed", &[&sealed(plain)])?;
            for (mode, payload) in
                [(0, [&signed[..], &[9; 64]].concat()), (1, vec![0; 116]), (2, vec![0; 200])]
            {
                let capsule = [&[3, mode][..], me_bytes(&sender), &[7; 40], &payload].concat();
                let length = (capsule.len() as u32).to_be_bytes();
                self.add("opened", &[&[8; 32], &length, &capsule, &[9; 64]])?;
            }
        }
        Ok(())
    }

    fn files(&mut self) -> io::Result<()> {
        let padded = |vector: &Value, name: &str| {
            [hex(&vector[name]), vec![0; vector["zeros"].as_u64().unwrap_or(0) as usize]].concat()
        };
        for vector in vectors("attachments") {
            let bytes = padded(&vector, "bytes");
            match vector["body_type"].as_u64() {
                Some(16) => self.add("manifest", &[&bytes])?,
                Some(9) => self.add("file_report", &[&bytes])?,
                Some(kind) => self.add("body", &[&(kind as u16).to_be_bytes(), &bytes])?,
                None => {}
            }
        }
        for vector in vectors("file-frame").into_iter().chain(vectors("pool-frame")) {
            let stream = padded(&vector, "stream");
            self.add("records", &[&[255], &stream, &stream])?;
            let kind = FrameType(u16::from_be_bytes([stream[4], stream[5]]));
            if let Some(at) = frame_types().iter().position(|known| *known == kind) {
                self.add("frame_body", &[&[at as u8], &stream[6..]])?;
            }
        }
        // Two requests and their answers; then a repeated piece.
        self.add("file_requests", &[&[0, 4, 2, 3, 0, 200, 1, 4, 0, 1, 5, 0, 4, 0, 0, 5, 0, 0]])?;
        self.add("file_requests", &[&[0, 4, 2, 1, 4, 0, 1, 4, 0]])?;
        let long = format!("{} .tar.gz", "ä".repeat(120));
        for name in ["../.a\u{202e}fdp.exe. ", "C:\\nul .txt", "com¹", "a \u{2800}\t.b", &long] {
            self.add("file_name", &[name.as_bytes()])?;
        }
        self.add(
            "avatar",
            &[b"\xff\xd8\xff\xfe\0\x03c\xff\xc0\0\x07\x08\0\x08\0\x08\xff\xda\0\x02\x3f\xff\xd9"],
        )?;
        for start in [
            &b"%PDF-1.7"[..],
            b"\0\0\0\x18ftypisom",
            b"PK\x03\x04",
            b"ID3\x04\0\0\0\0\0\0\xff\xfb",
            b"a text",
        ] {
            self.add("file_type", &[start])?;
        }
        for text in ["**a _b_** ~~c~~ `d`", "```\ncode\n``` *https://a.example/_b_* :smi"] {
            self.add("markup", &[text.as_bytes()])?;
        }
        // An attachment's row with a path, an upload and one report.
        let report = [&[1, 0, 0, 0, 41][..], &[7; 40], &[8]].concat();
        let head = [&[17, 1, 1][..], &100_000_u64.to_be_bytes(), &[0; 49], &[2]].concat();
        self.add("row", &[&head, &[1, 0, 0, 0, 1, b'a'], &[0; 4], &[1; 17], &report, &[0]])
    }

    fn people(&mut self) -> io::Result<()> {
        for card in inputs("card", "card") {
            self.add("card", &[&card])?;
            let size = [2000, 4000, 6000].iter().filter(|least| card.len() > **least).count();
            let length = (card.len() as u16).to_be_bytes();
            self.add("card_drop", &[&[size as u8, 0], &length, &card])?;
        }
        for invite in inputs("invite", "bytes") {
            self.add("invite", &[&invite])?;
            self.add("invite", &[&invite[..invite.len().saturating_sub(4)]])?;
        }
        for vector in vectors("invite") {
            let texts = [&vector["text"], &vector["output"]["text"]];
            for text in texts.into_iter().filter_map(Value::as_str) {
                self.add("invite_text", &[text.as_bytes()])?;
            }
        }
        for statement in inputs("recovery", "statement") {
            self.add("recovery", &[&statement])?;
        }
        for text in vectors("recovery").iter().filter_map(|vector| vector["text"].as_str()) {
            self.add("recovery", &[text.as_bytes()])?;
        }
        let (token, id) = ([[0x0a, 32].as_slice(), &[7; 32]].concat(), [7; 32]);
        let open: [&[u8]; 9] = [
            &[0, 0x0a, 122],
            &token,
            &[0x12, 32],
            &id,
            &[0x1a, 32],
            &id,
            &[0x20, 9],
            &[0x32, 16],
            &id[..16],
        ];
        self.add("blob_message", &open)?;
        self.add("blob_message", &[&[1, 0x0a, 4, 0x0a, 2, 5, 1]])?;
        self.add("blob_message", &[&[2], &token, &[0x12, 2, 5, 1]])?;
        self.add("blob_message", &[&[3, 0x0a, 4, 0x08, 9, 0x10, 3]])?;
        self.add("blob_message", &[&[4], &token])?;
        self.add("blob_record", &[b"ttblob\0\x01", &id, &id, &[0, 0, 0, 9], &id[..16], &[5, 1]])?;
        let settings = [0, 0, 6, 4, 0, 0, 0, 0, 0, 0, 4, 0, 0x40, 0, 0];
        self.add("preface", &[b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", &settings])?;
        // In Tor's format: the first circuit, and the longest line.
        for line in [
            "PROXY TCP6 fc00:dead:beef:4dad::0:1 ::1 1 8443\r\n",
            "PROXY TCP6 fc00:dead:beef:4dad::ffff:ffff ::1 65535 65535\r\n",
        ] {
            self.add("circuit", &[line.as_bytes()])?;
        }
        self.add("forwarded", &[br#"for="[2001:db8::1]:_a";host="a\",b", For=10.1.1.1"#])?;
        self.add("forwarded", &[b"192.0.2.7\n[2001:db8::1]:443, 10.1.1.1"])?;
        for authority in inputs("relay", "authority") {
            self.add("authority", &[&authority])?;
        }
        for text in ["relay.example:443", "[2001:db8::7]:8443", "192.0.2.7:1"] {
            self.add("authority", &[text.as_bytes()])?;
        }
        Ok(())
    }

    fn relays(&mut self) -> io::Result<()> {
        for envelope in inputs("envelope", "bytes") {
            let sync = v1::SyncRequest { stamp: vec![1; 16], envelope: envelope.clone() };
            self.add("rpc_request", &[&[1], &sync.encode_to_vec()])?;
            let step = v1::PullEnvelope { seq: 7, envelope };
            let step = Some(v1::pull_response::Step::Envelope(step));
            self.add("rpc_response", &[&[2], &v1::PullResponse { step }.encode_to_vec()])?;
        }
        for vector in vectors("relay") {
            let bytes = |name: &str| hex(&vector[name]);
            let (authority, signature) = (bytes("authority"), bytes("signature"));
            let number = |name: &str| vector[name].as_u64().unwrap_or(3);
            match vector["proof"].as_str() {
                Some("info") => {
                    let question = v1::GetInfoRequest { nonce: bytes("nonce"), authority };
                    self.add("rpc_request", &[&[0], &question.encode_to_vec()])?;
                    let info = v1::GetInfoResponse {
                        relay_key: bytes("key"),
                        now: number("now"),
                        epoch: bytes("epoch"),
                        versions: vec![1],
                        onion: bytes("onion"),
                        onion_port: number("onion_port") as u32,
                        signature,
                        authorities: vec![question.authority],
                        limits: Some(v1::RelayLimits::default()),
                    };
                    self.add("rpc_response", &[&[0], &info.encode_to_vec()])?;
                }
                Some("pull") => {
                    let proof = v1::PullProof {
                        mailbox: bytes("key"),
                        client_nonce: bytes("client_nonce"),
                        authority,
                        consumer: bytes("consumer"),
                        deposit_key: bytes("deposit_key"),
                        signature,
                    };
                    let step = Some(v1::pull_request::Step::Proof(proof));
                    self.add("rpc_request", &[&[2], &v1::PullRequest { step }.encode_to_vec()])?;
                }
                Some("receipt") => {
                    let list = v1::ReceiptList {
                        time: number("time"),
                        store_until: number("store_until"),
                        stored: vec![1; 64],
                        duplicates: vec![2; 32],
                        signature,
                    };
                    let form = Some(v1::storage_receipt::Form::List(list));
                    let id = vec![3; 32];
                    let refusal = v1::Refusal { id, reason: 2, retry_after_s: 60 };
                    let answer = v1::SyncResponse {
                        now: number("time"),
                        receipt: Some(v1::StorageReceipt { form }),
                        refusals: vec![refusal],
                    };
                    self.add("rpc_response", &[&[1], &answer.encode_to_vec()])?;
                }
                _ => {}
            }
        }
        for vector in vectors("drop") {
            let (mailbox, blob) = (hex(&vector["mailbox"]), hex(&vector["blob"]));
            let put = v1::PutCardRequest { mailbox, seq: 9, blob, signature: vec![4; 64] };
            self.add("rpc_request", &[&[4], &put.encode_to_vec()])?;
            let found = v1::GetCardResponse { seq: 9, blob: put.blob, signature: put.signature };
            self.add("rpc_response", &[&[4], &found.encode_to_vec()])?;
        }
        let asked = v1::GetCardRequest { mailbox: vec![1; 32] };
        self.add("rpc_request", &[&[5], &asked.encode_to_vec()])?;
        let open: [&[u8]; 6] =
            [b"\x06\x0a\x56\x0a\x20", &[1; 32], b"\x12\x20", &[2; 32], b"\x22\x10", &[3; 16]];
        self.add("rpc_request", &open)?;
        for target in ["rpc_request", "rpc_response"] {
            self.add(target, &[b"\x06\x12\x01\x07"])?;
        }
        let purge = v1::PurgeRequest { keys: vec![vec![1; 32], vec![2; 32]] };
        self.add("rpc_request", &[&[3], &purge.encode_to_vec()])?;
        let step = v1::PullAck { epoch: vec![1; 16], up_to: 5 };
        let step = Some(v1::pull_request::Step::Ack(step));
        self.add("rpc_request", &[&[2], &v1::PullRequest { step }.encode_to_vec()])?;
        let answer = v1::PutCardResponse { result: 1, seq: 9 };
        self.add("rpc_response", &[&[3], &answer.encode_to_vec()])
    }

    fn local(&mut self) -> io::Result<()> {
        for line in LINES {
            self.add("control", &[line.as_bytes()])?;
        }
        for said in TOR {
            self.add("tor_control", &[&[7], said.as_bytes()])?;
        }
        for seed in backup_seeds() {
            self.add("backup", &[&seed])?;
        }
        self.add("code_text", &["Code: OILB-27AA-۰۱۸۲ aaaa\nAAAA-AAAA-AAAA-AAAA.".as_bytes()])?;
        self.add(
            "bridges",
            &[b"> [\"obfs4 [::1]:443 0123ABCD cert=a\\/b iat-mode=0\"] 1.2.3.4:5"],
        )?;
        let switched_on = TEMPLATE.replace("\n# ", "\n").replace("\n#", "\n");
        for text in [TEMPLATE, &switched_on, SETTINGS] {
            self.add("settings", &[text.as_bytes()])?;
        }
        let (port, name) = ([0, 80], b"\x0drelay.example");
        for address in [&[1, 127, 0, 0, 1][..], &[4; 17], &[&[3], &name[..]].concat()] {
            self.add("socks_reply", &[&[5, 0, 0], address, &port, b"then the stream"])?;
        }
        self.add("socks_reply", &[&[5, 0xf4, 0, 0]])?;
        for kind in 0..tortalk_store::fuzzing::ROWS {
            for length in [16, 32, 100, 180, 260] {
                self.add("row", &[&[kind, 1], &vec![0; length]])?;
            }
        }
        for consent in 0..4 {
            self.add("row", &[&[18, 1, consent]])?;
        }
        self.add("row", &[&[19, 1], &[7; 72]])?;
        self.add("row", &[&[20, 1, 0, 0, 1, 0, 0, 0, 7], b"[::1]:7", &[0; 109]])?;
        self.conversation_rows()?;
        for envelope in inputs("envelope", "bytes") {
            let length = (envelope.len() as u32).to_be_bytes();
            self.add("row", &[&[14, 1], &length, &envelope])?;
            self.add("row", &[&[10, 1, 3, 2], &[0, 0, 0, 0, 0], &length, &envelope])?;
        }
        Ok(())
    }

    /// Adds the rows of incoming messages with the bodies of actions, of annotated messages, and of
    /// conversations.
    fn conversation_rows(&mut self) -> io::Result<()> {
        let sized = |bytes: &[u8]| [&(bytes.len() as u32).to_be_bytes(), bytes].concat();
        for vector in vectors("actions").iter().filter(|vector| vector["op"] == "body") {
            let kind = (vector["body_type"].as_u64().unwrap_or(0) as u16).to_be_bytes();
            self.add("row", &[&[7, 1], &[3; 64], &kind, &sized(&hex(&vector["bytes"]))])?;
        }
        let revised = |text: &str| [&[1; 9][..], &sized(text.as_bytes())].concat();
        let changed = [vec![1, 0], revised("edited"), revised("👍"), revised("")].concat();
        // None, a deletion, an edit with reactions, and empty ones, which are malformed.
        for annotations in [&[0][..], &[1, 1, 0, 0, 0], &changed, &[1, 0, 0, 0, 0]] {
            self.add("row", &[&[15, 1], &[3; 32], annotations, &sized(b"fixed")])?;
        }
        for placement in 0..5 {
            self.add("row", &[&[16, 1, placement, 0, 0]])?;
        }
        self.add("row", &[&[16, 1, 0], &[1; 9], &[0, 0, 0, 30], &[1; 17]])
    }

    /// These targets have no natural seeds, so use arbitrary bytes of several lengths.
    fn machines(&mut self) -> io::Result<()> {
        for target in ["relay_rules", "mesh_events", "mesh_actions", "mesh_world"] {
            for seed in 0..24_u8 {
                let row = (0..4 + u32::from(seed % 8)).flat_map(|at| {
                    *Envelope::id_of(&[&[seed][..], &at.to_be_bytes()].concat()).as_bytes()
                });
                self.add(target, &[&row.collect::<Vec<u8>>()])?;
            }
        }
        Ok(())
    }
}

fn me_bytes(key: &tortalk_model::IdentityKey) -> &[u8] {
    key.as_bytes()
}

/// Returns an envelope with this plaintext, sealed to the fuzz target's key.
fn sealed(mut plain: Vec<u8>) -> Vec<u8> {
    let bucket = tortalk_model::limits::bucket_for(plain.len()).expect("a short message");
    plain.resize(bucket, 0);
    let key = SealingSecret::from_seed([2; 32]);
    let header = EnvelopeHeader {
        suite: 1,
        mailbox: MailboxKey::from_bytes([1; 32]),
        key_id: key.key_id(),
        expires_at: UnixMillis(3_600_000),
        purge_hash: purge_hash(&PurgeKey::from_bytes([8; 32])),
        ext: Vec::new(),
    };
    let sealed = seal_plaintext(&key, &header, &plain);
    Envelope::build(&header, &sealed).expect("a bucket").into_bytes()
}

/// Returns the inputs of a file's vectors, each merged with its output.
fn vectors(name: &str) -> Vec<Value> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../spec/vectors");
    let text = fs::read_to_string(root.join(format!("{name}.json"))).expect("a file of vectors");
    let file: Value = serde_json::from_str(&text).expect("JSON");
    let all = file["vectors"].as_array().expect("a list of vectors").iter();
    all.map(|vector| {
        let mut input = vector["input"].clone();
        input["output"] = vector["output"].clone();
        input
    })
    .collect()
}

fn inputs(name: &str, field: &str) -> Vec<Vec<u8>> {
    vectors(name)
        .iter()
        .filter(|one| one.get(field).is_some())
        .map(|one| hex(&one[field]))
        .collect()
}

fn hex(value: &Value) -> Vec<u8> {
    value.as_str().map_or_else(Vec::new, |text| {
        HEXLOWER.decode(text.as_bytes()).expect("bytes in vectors are hexadecimal")
    })
}

const LINES: &[&str] = &[
    r#"{"id":1,"do":"status"}"#,
    r#"{"id":18446744073709551615,"do":"address"}"#,
    r#"{"id":2,"do":"contact","who":"bob"}"#,
    r#"{"id":3,"do":"add","address":"mesh:abc","name":"b","text":"hi"}"#,
    r#"{"id":4,"do":"accept","who":"0123abcd"}"#,
    r#"{"id":5,"do":"import","card":"AAAA","name":""}"#,
    r#"{"id":6,"do":"rename","who":"bob","name":"b\u00e9"}"#,
    r#"{"id":7,"do":"verify","who":"bob","yes":true}"#,
    r#"{"id":8,"do":"send","to":"bob","text":"a\nb"}"#,
    r#"{"id":9,"do":"history","with":"bob","before":3,"limit":5,"search":"x y"}"#,
    r#"{"id":10,"do":"message","message_id":"00ff"}"#,
    r#"{"id":11,"do":"visibility","value":"contacts"}"#,
    r#"{"id":12,"do":"dial","address":"192.0.2.7:45454"}"#,
    r#"{"id":13,"do":"events"}"#,
    r#"{"id":14,"do":"timeline","with":"bob","limit":5}"#,
    r#"{"id":15,"do":"react","message_id":"00ff","emoji":"\ud83d\udc4d"}"#,
    r#"{"id":16,"do":"edit","message_id":"00ff","text":"a\nb"}"#,
    r#"{"id":17,"do":"set_timer","who":"bob","seconds":30}"#,
    r#"{"do":"stop"}"#,
    r#"{"id":-1,"do":"stop","x":[{}]}"#,
    "not json",
];

const SETTINGS: &str = r#"[identity]
path = "a/b"
[network]
tcp_port = 45454
interfaces = ["lo"]
visibility = "nobody"
peers = ["192.168.1.7:45454", "[fe80::1]:1"]
[server]
url = "https://relay.example:8443"
tor_socks = "socks5h://127.0.0.1:9050"
[user]
username = "x"
[[relays]]
url = "http://a.example:80"
insecure = true
"#;
