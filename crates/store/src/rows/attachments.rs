//! The layout of an attachment's record.

use tortalk_files::{Layout, Report, Role};
use tortalk_model::UnixMillis;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_records::{Attachment, FileStatus, StorageName};

use super::{
    ANY, MalformedRow, Plaintext, finish, flag, maybe, read, read_optional, start_row, text,
};

/// The statuses, each at the index that is stored for it.
const STATUSES: [FileStatus; 7] = [
    FileStatus::Undecided,
    FileStatus::Active,
    FileStatus::Paused,
    FileStatus::Complete,
    FileStatus::Cancelled,
    FileStatus::Lost,
    FileStatus::Removed,
];

/// `sender u8 ‖ size u64 ‖ inline u8 ‖ name 16 ‖ salt 32 ‖ status u8 ‖ path maybe bytes ‖ held u32
/// ‖ upload maybe (revision u64 ‖ expiry u64) ‖ ours maybe bytes ‖ theirs maybe bytes`.
/// A group's file has one more byte: 1, or 2 once it is passed on.
pub(crate) fn attachment(record: &Attachment) -> Plaintext {
    let status = STATUSES.iter().position(|status| *status == record.status);
    let writer = start_row(record.path.as_ref().map_or(0, String::len))
        .u8((record.role == Role::Sender).into())
        .u64(record.layout.size())
        .u8(record.is_inline.into())
        .raw(&record.name.0)
        .raw(&record.salt)
        .u8(status.expect("the table has every status") as u8);
    let writer =
        maybe(writer, record.path.as_ref(), |writer, path| writer.bytes32(path.as_bytes()));
    let writer = maybe(writer.u32(record.held), record.upload, |writer, (revision, expiry)| {
        writer.u64(revision).u64(expiry.0)
    });
    let writer = report(report(writer, record.ours.as_ref()), record.theirs.as_ref());
    let flags = match (record.is_in_group, u8::from(record.is_passed_on)) {
        (true, passed_on) => 1 + passed_on,
        (false, passed_on) => 4 * passed_on + 8 * u8::from(record.is_shared),
    };
    finish(if flags == 0 { writer } else { writer.u8(flags) })
}

pub(crate) fn read_attachment(bytes: &[u8]) -> Result<Attachment, MalformedRow> {
    read(bytes, |reader| {
        let role = if flag(reader, "sender")? { Role::Sender } else { Role::Recipient };
        let layout = Layout::new(reader.u64("size")?).map_err(|_| MalformedRow)?;
        let is_inline = flag(reader, "inline")?;
        let storage = (StorageName(reader.array("name")?), reader.array("salt")?);
        let mut record = Attachment::new(role, layout, is_inline, storage);
        record.status = *STATUSES.get(usize::from(reader.u8("status")?)).ok_or(MalformedRow)?;
        record.path = read_optional(reader, |reader| text(reader, "path"))?;
        record.held = reader.u32("held")?;
        record.upload = read_optional(reader, |reader| {
            Ok((reader.u64("revision")?, UnixMillis(reader.u64("expiry")?)))
        })?;
        (record.ours, record.theirs) = (read_report(reader)?, read_report(reader)?);
        if matches!(reader.rest(), [1 | 2 | 4 | 8 | 12]) {
            let flags = reader.u8("flags")?;
            (record.is_in_group, record.is_passed_on) = (flags < 4, flags & 6 != 0);
            record.is_shared = flags >= 8;
        }
        Ok(record)
    })
}

fn report(writer: Writer, report: Option<&Report>) -> Writer {
    let bytes = report.and_then(|report| report.to_bytes().ok());
    maybe(writer, bytes, |writer, bytes| writer.bytes32(&bytes))
}

fn read_report(reader: &mut Reader<'_>) -> Result<Option<Report>, MalformedRow> {
    read_optional(reader, |reader| {
        Report::parse(reader.bytes32("report", ANY)?).map_err(|_| MalformedRow)
    })
}
