//! Test vectors for manifests, reports and pieces (spec/vectors/attachments.json).

use orion::hazardous::aead::chacha20poly1305::{ChaCha20Poly1305, Nonce, SecretKey};
use tortalk_files::{Contents, FileKey, Layout, Manifest, Report, ReportState};
use tortalk_model::RelayKey;
use tortalk_model::bytes::Writer;
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_testkit::hex;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};

use super::body::{run_body, trailing};
use super::forge::RawSigned;
use super::sealed::run_sealed;

const ABOUT: &str = "attachments.md, for nodes that set feature bit 0. op `body` has the format of \
    body.json; the body is `bytes` followed by `zeros` zero bytes, if that is given. `count` is \
    the number of page hashes or ranges, and `unknown` is the data of a report with an unknown \
    code. op `layout` gives the numbers of pages and chunks for `size`. op `hashes` hashes a file \
    of `size` bytes that has one page, and op `blob` encrypts one piece and gives the first 32 and \
    the last 16 bytes of the entry; in both, byte i of the content is i mod 251. op `open` has the \
    format of sealed.json.";

const REPORT: u16 = 9;
const MANIFEST: u16 = 16;
const TIMED: u16 = 0x8007;
const MIB: u64 = 1 << 20;
const SIZE_MAX: u64 = 64 << 30;

/// The id, requirement and comment of a vector, its body type and its body.
type Row = (&'static str, &'static str, &'static str, u16, Vec<u8>);

/// These are in a file of their own, because only nodes that set the feature bit have to pass them.
// req: ATT-31
#[test]
fn attachments() {
    let tables =
        [(valid(), Verdict::Ok), (malformed(), Verdict::Decode), (forbidden(), Verdict::Rule)];
    let bodies = tables
        .into_iter()
        .flat_map(|(rows, expect)| rows.into_iter().map(move |row| body_vector(row, expect)));
    let vectors = bodies.chain(layouts()).chain(pieces()).map(with_output);
    check("attachments.json", ABOUT, vectors.chain(chain_positions()).collect(), run);
}

pub(crate) fn manifest_fields(outcome: Outcome, manifest: &Manifest) -> Outcome {
    outcome
        .value("kind", manifest.kind.0)
        .hex("reply_to", manifest.reply_to.map_or([0; 32], |id| *id.as_bytes()))
        .value("width", manifest.width)
        .value("height", manifest.height)
        .value("duration_ms", manifest.duration_ms)
        .value("name", manifest.name.as_str())
        .value("media_type", manifest.media_type.as_str())
        .value("caption", manifest.caption.as_str())
        .value("preview_len", manifest.preview.len())
        .value("size", manifest.contents.layout().size())
        .value("count", manifest.contents.page_hashes().len())
        .hex("file_id", manifest.contents.file_id().as_bytes())
}

pub(crate) fn report_fields(outcome: Outcome, report: &Report) -> Outcome {
    let outcome = outcome
        .hex("file_id", report.file_id.as_bytes())
        .value("revision", report.revision)
        .value("code", report.state.code());
    match &report.state {
        ReportState::AtRelay { relay, blob_id } => {
            outcome.hex("relay_key", relay.as_bytes()).hex("blob_id", blob_id)
        }
        ReportState::Want(ranges) => {
            let last = ranges.last().expect("at least one");
            outcome.value("count", ranges.len()).value("last_range", vec![last.start, last.end])
        }
        ReportState::Unknown { data, .. } => outcome.hex("unknown", data),
        _ => outcome,
    }
}

fn run(vector: &Vector) -> Outcome {
    match vector.str("op") {
        "body" => run_body(vector),
        "layout" => Layout::new(vector.u64("size")).map_or_else(
            |_| Verdict::Rule.into(),
            |layout| Outcome::ok().value("pages", layout.pages()).value("chunks", layout.chunks()),
        ),
        "hashes" => run_hashes(FileKey::from_bytes(vector.array("file_key")), vector.u64("size")),
        "blob" => run_blob(vector),
        _ => run_sealed(vector),
    }
}

fn run_hashes(key: FileKey, size: u64) -> Outcome {
    let (hasher, layout) = (key.hasher(), Layout::new(size).expect("a small file"));
    let mut content = pattern(size as usize);
    content.resize(layout.chunks() as usize * PIECE_BYTES, 0);
    let hashes: Vec<_> = content.chunks(PIECE_BYTES).map(|chunk| hasher.chunk(chunk)).collect();
    let mut page = hashes.concat();
    page.resize(PIECE_BYTES, 0);
    let page_hash = hasher.page(&page);
    let contents = Contents::with_pages(key, size, vec![page_hash]).expect("one page");
    Outcome::ok()
        .value("chunk_hashes", hashes.iter().map(hex::encode).collect::<Vec<_>>())
        .hex("page_hash", page_hash)
        .hex("file_id", contents.file_id().as_bytes())
}

/// A test of `tortalk-transfer` compares its cipher, which is another library's, with this result.
fn run_blob(vector: &Vector) -> Outcome {
    let key = FileKey::from_bytes(vector.array("file_key"));
    let relay = RelayKey::from_bytes(vector.array("relay_key"));
    let (blob_key, mut nonce) = (*key.blob_key(&relay), [0; 12]);
    nonce[4..].copy_from_slice(&vector.u64("index").to_be_bytes());
    let (piece, mut entry) = (pattern(PIECE_BYTES), vec![0; PIECE_BYTES + 16]);
    ChaCha20Poly1305::seal(
        &SecretKey::from(blob_key),
        &Nonce::from(nonce),
        &piece,
        None,
        &mut entry,
    )
    .expect("it fits");
    Outcome::ok()
        .hex("blob_key", blob_key)
        .hex("drop_token", *key.drop_token(&relay))
        .hex("entry_start", &entry[..32])
        .hex("entry_tag", &entry[PIECE_BYTES..])
}

fn pattern(len: usize) -> Vec<u8> {
    (0..len).map(|at| (at % 251) as u8).collect()
}

fn with_output(vector: Vector) -> Vector {
    let output = run(&vector).output;
    output.into_iter().fold(vector, |vector, (name, value)| vector.gives(&name, value))
}

/// Long runs of zeros at the end are only counted, which keeps the file small.
fn body_vector((id, req, comment, body_type, bytes): Row, expect: Verdict) -> Vector {
    let vector = Vector { expect, ..Vector::ok(id, &[req], comment) };
    let vector = vector.text("op", "body").number("body_type", body_type.into());
    match bytes.iter().rev().take_while(|byte| **byte == 0).count() {
        zeros @ 1000.. => {
            vector.hex("bytes", &bytes[..bytes.len() - zeros]).number("zeros", zeros as u64)
        }
        _ => vector.hex("bytes", bytes),
    }
}

/// The fields of a manifest, which need not be valid.
#[derive(Default)]
struct RawManifest {
    kind: u8,
    reply_to: [u8; 32],
    hints: [u32; 3],
    name: Vec<u8>,
    media_type: Vec<u8>,
    caption: Vec<u8>,
    preview: Vec<u8>,
    size: u64,
    key: [u8; 32],
    pages: Vec<[u8; 32]>,
    inline: Vec<u8>,
}

/// Encodes the manifest of an empty file after applying `change`.
fn manifest(change: impl FnOnce(&mut RawManifest)) -> Vec<u8> {
    let mut raw = RawManifest { name: b"a.txt".to_vec(), ..RawManifest::default() };
    change(&mut raw);
    let head = Writer::new().u8(raw.kind).raw(&raw.reply_to);
    let head = raw.hints.into_iter().fold(head, Writer::u32);
    head.bytes8(&raw.name)
        .bytes8(&raw.media_type)
        .bytes16(&raw.caption)
        .bytes16(&raw.preview)
        .u64(raw.size)
        .raw(&raw.key)
        .u16(raw.pages.len() as u16)
        .raw(raw.pages.as_flattened())
        .bytes16(&raw.inline)
        .into_vec()
}

fn sized(size: u64, pages: usize, inline: &[u8]) -> Vec<u8> {
    manifest(|raw| {
        (raw.size, raw.key, raw.inline) = (size, [0x4b; 32], inline.to_vec());
        raw.pages =
            (0..pages).map(|page| [if page < 2 { page as u8 + 1 } else { 0 }; 32]).collect();
    })
}

fn picture() -> Vec<u8> {
    manifest(|raw| {
        (raw.kind, raw.reply_to, raw.hints) = (1, [7; 32], [2560, 1920, 0]);
        (raw.name, raw.media_type) = ("Köln.jpg".into(), "image/jpeg".into());
        (raw.caption, raw.preview) = ("héllo мир 你好".into(), vec![0xff, 0xd8]);
        (raw.size, raw.key, raw.pages) = (700_000, [0x4b; 32], vec![[0xa1; 32]]);
    })
}

fn report(code: u8, data: &[u8]) -> Vec<u8> {
    Writer::new().raw(&[0xf1; 32]).u64(0x0001_0203_0405_0607).u8(code).raw(data).into_vec()
}

fn want(ranges: &[(u32, u32)]) -> Vec<u8> {
    let head = Writer::new().u8(ranges.len() as u8);
    let data = ranges.iter().fold(head, |writer, (first, end)| writer.u32(*first).u32(*end));
    report(5, &data.into_vec())
}

fn timed(inner_type: u16, inner: &[u8]) -> Vec<u8> {
    Writer::new().u32(60).u16(inner_type).raw(inner).into_vec()
}

fn cut(mut bytes: Vec<u8>, len: usize) -> Vec<u8> {
    bytes.truncate(bytes.len() - len);
    bytes
}

#[rustfmt::skip] // a table
fn valid() -> Vec<Row> {
    let most: Vec<_> = (0..255).map(|n| (2 * n, 2 * n + 1)).collect();
    vec![
        ("picture", "ATT-04", "A reply with every field.", MANIFEST, picture()),
        ("kind-unknown", "ATT-04", "An unknown kind is accepted.", MANIFEST,
            manifest(|raw| (raw.kind, raw.hints) = (200, [0, u32::MAX, 1500]))),
        ("name-path", "ATT-04", "A dangerous name is accepted; ATT-07 applies when it is saved.",
            MANIFEST, manifest(|raw| raw.name = "../\u{202e}a\0".into())),
        ("caption-4096", "ATT-04", "The longest caption.", MANIFEST,
            manifest(|raw| raw.caption = vec![b'x'; 4096])),
        ("preview-12288", "ATT-04", "The largest preview.", MANIFEST,
            manifest(|raw| raw.preview = vec![0; 12_288])),
        ("inline-empty", "ATT-06", "An empty file without a name.", MANIFEST,
            manifest(|raw| raw.name.clear())),
        ("inline", "ATT-06", "Five bytes.", MANIFEST, sized(5, 0, b"hello")),
        ("inline-57344", "ATT-04", "The largest inline file.", MANIFEST,
            sized(57_344, 0, &[0; 57_344])),
        ("pieces-1", "ATT-06", "A small file need not be inline.", MANIFEST, sized(1, 1, b"")),
        ("pages-2", "ATT-06", "One byte more than a page lists.", MANIFEST,
            sized(128 * MIB + 1, 2, b"")),
        ("size-largest", "ATT-05", "64 GiB.", MANIFEST, sized(SIZE_MAX, 512, b"")),
        ("timed-manifest", "ACT-04", "A file can be timed.", TIMED, timed(MANIFEST, &picture())),
        ("offered", "ATT-10", "A report without data.", REPORT, report(1, b"")),
        ("at-relay", "ATT-10", "A relay and a blob.", REPORT,
            report(2, &[[0xe1; 32], [0xb1; 32]].concat())),
        ("want", "ATT-10", "The largest range.", REPORT, want(&[(0, u32::MAX)])),
        ("want-adjacent", "ATT-10", "Adjacent ranges are disjoint.", REPORT,
            want(&[(1, 5), (5, 260)])),
        ("want-255", "ATT-10", "The most ranges.", REPORT, want(&most)),
        ("declined", "ATT-10", "The highest known code.", REPORT, report(9, b"")),
        ("no-room", "ATT-10", "A code that was added later.", REPORT, report(11, b"")),
        ("code-0", "ATT-10", "An unknown code without data.", REPORT, report(0, b"")),
        ("code-10", "ATT-10", "An unknown code with data.", REPORT, report(10, b"\xff")),
    ]
}

#[rustfmt::skip] // a table
fn malformed() -> Vec<Row> {
    let with_data = |id, code| (id, "ATT-10", "This code has no data.", REPORT, report(code, &[0]));
    vec![
        ("manifest-empty", "SEA-28", "No bytes.", MANIFEST, Vec::new()),
        ("manifest-cut", "SEA-28", "Half the length of `inline` is missing.", MANIFEST,
            cut(picture(), 1)),
        ("manifest-hash-cut", "SEA-28", "A byte of the hash is missing.", MANIFEST,
            cut(picture(), 3)),
        ("manifest-trailing", "SEA-28", "A byte too many.", MANIFEST, trailing(picture())),
        ("inline-cut", "SEA-28", "A byte of the content is missing.", MANIFEST,
            cut(sized(5, 0, b"hello"), 1)),
        ("name-latin-1", "ATT-04", "An umlaut in another encoding.", MANIFEST,
            manifest(|raw| raw.name = b"f\xfcr".to_vec())),
        ("name-overlong", "ATT-04", "A slash in two bytes.", MANIFEST,
            manifest(|raw| raw.name = b"..\xc0\xafa".to_vec())),
        ("media-type-not-utf8", "ATT-04", "The media type is not UTF-8.", MANIFEST,
            manifest(|raw| raw.media_type = vec![0xff])),
        ("caption-surrogate", "ATT-04", "Half a surrogate pair.", MANIFEST,
            manifest(|raw| raw.caption = b"\xed\xa0\x80".to_vec())),
        ("caption-4097", "ATT-04", "One byte too long.", MANIFEST,
            manifest(|raw| raw.caption = vec![0; 4097])),
        ("preview-12289", "ATT-04", "One byte too large.", MANIFEST,
            manifest(|raw| raw.preview = vec![0; 12_289])),
        ("carried-preview-57345", "ATT-04", "One byte too large for a carried picture.", MANIFEST,
            manifest(|raw| (raw.kind, raw.preview) = (4, vec![0; 57_345]))),
        ("inline-57345", "ATT-04", "One byte too large.", MANIFEST, sized(57_345, 0, &[0; 57_345])),
        ("timed-manifest-cut", "ACT-04", "The inner manifest lacks a byte.", TIMED,
            timed(MANIFEST, &cut(picture(), 1))),
        ("report-empty", "SEA-28", "No bytes.", REPORT, Vec::new()),
        ("report-no-code", "SEA-28", "The code is missing.", REPORT, cut(report(1, b""), 1)),
        with_data("offered-data", 1),
        with_data("gone-data", 3),
        with_data("cancelled-data", 4),
        with_data("paused-data", 6),
        with_data("disk-full-data", 7),
        with_data("complete-data", 8),
        with_data("declined-data", 9),
        with_data("no-room-data", 11),
        ("at-relay-empty", "ATT-10", "No data.", REPORT, report(2, b"")),
        ("at-relay-63", "ATT-10", "A byte is missing.", REPORT, report(2, &[1; 63])),
        ("at-relay-65", "ATT-10", "A byte too many.", REPORT, report(2, &[1; 65])),
        ("want-no-count", "ATT-10", "No data.", REPORT, report(5, b"")),
        ("want-cut", "ATT-10", "A byte is missing.", REPORT, cut(want(&[(0, 1)]), 1)),
        ("want-trailing", "ATT-10", "A byte too many.", REPORT, trailing(want(&[(0, 1)]))),
    ]
}

#[rustfmt::skip] // a table
fn forbidden() -> Vec<Row> {
    vec![
        ("size-over", "ATT-05", "64 GiB and one byte, with the 520 pages for that size.", MANIFEST,
            sized(SIZE_MAX + 1, 520, b"")),
        ("size-2-64", "ATT-05", "2^64 - 1 bytes, whose padded length overflows.", MANIFEST,
            sized(u64::MAX, 1, b"")),
        ("inline-short", "ATT-06", "One byte less than `size`.", MANIFEST, sized(6, 0, b"hello")),
        ("inline-long", "ATT-06", "One byte more than `size`.", MANIFEST, sized(4, 0, b"hello")),
        ("no-content", "ATT-06", "Neither content nor pages.", MANIFEST, sized(MIB, 0, b"")),
        ("inline-and-page", "ATT-06", "Both content and a page.", MANIFEST, sized(5, 1, b"hello")),
        ("empty-with-page", "ATT-06", "An empty file has no page.", MANIFEST, sized(0, 1, b"")),
        ("pages-too-few", "ATT-06", "One page instead of two.", MANIFEST,
            sized(128 * MIB + 1, 1, b"")),
        ("pages-too-many", "ATT-06", "Two pages instead of one.", MANIFEST,
            sized(128 * MIB, 2, b"")),
        ("pages-unpadded", "ATT-06", "129 pages hold this size, but its padded length needs 132.",
            MANIFEST, sized((16 << 30) + 1, 129, b"")),
        ("want-none", "ATT-10", "No range.", REPORT, want(&[])),
        ("want-empty-range", "ATT-10", "The second range is empty.", REPORT,
            want(&[(0, 1), (4, 4)])),
        ("want-backwards", "ATT-10", "A range ends before it starts.", REPORT, want(&[(5, 4)])),
        ("want-overlap", "ATT-10", "Two ranges share a piece.", REPORT, want(&[(0, 5), (4, 9)])),
        ("want-descending", "ATT-10", "Disjoint, but descending.", REPORT, want(&[(7, 9), (0, 5)])),
        ("timed-report", "ACT-04", "A report cannot be timed.", TIMED,
            timed(REPORT, &report(8, b""))),
    ]
}

fn layouts() -> Vec<Vector> {
    let layout = |vector: Vector, size| vector.text("op", "layout").number("size", size);
    let valid = [
        (0, "An empty file has no pieces."),
        (65_536, "The largest file of one chunk."),
        (4 * MIB, "The largest size at which no chunk is only padding."),
        (4 * MIB + 131_072, "The next padded length is two chunks longer."),
        (128 * MIB, "The largest file of one page."),
        (132 * MIB, "The next padded length is 64 chunks longer."),
        (SIZE_MAX, "The largest file."),
    ];
    let valid = valid.into_iter().map(|(size, comment)| {
        layout(Vector::ok(&format!("layout-{size}"), &["ATT-06"], comment), size)
    });
    let over = Vector::refused("layout-over", &["ATT-05"], "One byte too many.", Verdict::Rule);
    valid.chain([layout(over, SIZE_MAX + 1)]).collect()
}

fn pieces() -> Vec<Vector> {
    let keyed = |id, req, comment, op| {
        Vector::ok(id, &[req], comment).text("op", op).hex("file_key", [0x4b; 32])
    };
    vec![
        keyed("hashes-1", "ATT-06", "One byte and its padding.", "hashes").number("size", 1),
        keyed("hashes-65537", "ATT-06", "Two chunks.", "hashes").number("size", 65_537),
        keyed("blob", "CNV-09", "The entry of one piece.", "blob")
            .hex("relay_key", [0xe1; 32])
            .number("index", 0x0102_0304),
    ]
}

/// Returns whole messages, which show which of the two bodies has a position in a chain.
fn chain_positions() -> Vec<Vector> {
    let visible = RawSigned { body_type: MANIFEST, body: picture(), ..RawSigned::text() };
    let numbered = RawSigned { counter: 1, ..RawSigned::hidden(REPORT, report(8, b"")) };
    let comment = "A report has no position in a chain.";
    vec![
        visible.sealed().opens(
            "open-manifest",
            &["SEA-29"],
            "A manifest has a position in a chain.",
        ),
        numbered.sealed().refused("open-report-with-counter", &["SEA-29"], comment, Verdict::Rule),
    ]
}
