//! The vectors of attachments.

use serde_json::{Value, json};

use super::{Input, body, hex, sealed};
use crate::stack::StackResult;
use crate::stack::file::{self, Manifest, PIECE_BYTES, Report, code, pattern};

pub(super) fn answer(input: &Input<'_>) -> StackResult<Value> {
    let (file_key, size) = (input.array("file_key"), input.number("size"));
    match input.text("op") {
        "body" => body(input),
        "layout" => {
            let (pages, chunks) = file::layout(size)?;
            Ok(json!({"pages": pages, "chunks": chunks}))
        }
        "hashes" => {
            let (manifest, pieces) = Manifest::with_pieces(file_key, &pattern(size as usize));
            let hashes = pieces[0].chunks(32).take(pieces.len() - 1);
            Ok(json!({
                "chunk_hashes": hashes.map(hex).collect::<Vec<_>>(),
                "page_hash": hex(&manifest.page_hashes[0]),
                "file_id": hex(&manifest.file_id()),
            }))
        }
        "blob" => {
            let derive = |label| file::relay_secret(&file_key, label, &input.array("relay_key"));
            let (blob_key, index) = (derive("file-blob"), input.number("index") as u32);
            let entry = file::blob_entry(&blob_key, index, &pattern(PIECE_BYTES));
            Ok(json!({
                "blob_key": hex(&blob_key),
                "drop_token": hex(&derive("file-drop")),
                "entry_start": hex(&entry[..32]),
                "entry_tag": hex(&entry[PIECE_BYTES..]),
            }))
        }
        _ => sealed::answer(input),
    }
}

pub(super) fn manifest_fields(manifest: &Manifest) -> Value {
    json!({
        "kind": manifest.kind,
        "reply_to": hex(&manifest.reply_to),
        "width": manifest.width,
        "height": manifest.height,
        "duration_ms": manifest.duration_ms,
        "name": String::from_utf8_lossy(&manifest.name),
        "media_type": String::from_utf8_lossy(&manifest.media_type),
        "caption": String::from_utf8_lossy(&manifest.caption),
        "preview_len": manifest.preview.len(),
        "size": manifest.size,
        "count": manifest.page_hashes.len(),
        "file_id": hex(&manifest.file_id()),
    })
}

pub(super) fn report_fields(report: &Report) -> Value {
    let mut fields =
        json!({"file_id": hex(&report.file_id), "revision": report.revision, "code": report.code});
    match report.code {
        code::AT_RELAY => {
            fields["relay_key"] = hex(&report.data[..32]).into();
            fields["blob_id"] = hex(&report.data[32..]).into();
        }
        code::WANT => {
            let ranges = report.ranges();
            fields["count"] = ranges.len().into();
            fields["last_range"] = json!(ranges.last());
        }
        code::OFFERED..=code::DECLINED | code::NO_ROOM => {}
        _ => fields["unknown"] = hex(&report.data).into(),
    }
    fields
}
