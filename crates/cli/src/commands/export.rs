//! `tortalk export`

use std::io;
use std::path::Path;

use serde_json::json;
use tortalk_client::export::{self, Existing, ExportError, Format};
use tortalk_client::session::{Reach, Session};

use super::counted;
use crate::args::{Export, ExportFormat};
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::output::warn;
use crate::system::stop_signal;
use crate::{items, text};

pub(crate) async fn export(context: &Context, args: Export) -> Result<(), Failure> {
    let out = context.out;
    let file = args.output.as_deref().filter(|file| *file != Path::new("-"));
    let format = match (args.format, file) {
        (Some(ExportFormat::Text), _) => Format::Text,
        (Some(ExportFormat::Json), _) => Format::Json,
        (Some(ExportFormat::Html), _) => Format::Html,
        (None, Some(file)) => Format::of_path(file).unwrap_or(Format::Text),
        (None, None) if out.is_json() => Format::Json,
        (None, None) => Format::Text,
    };
    let existing = if args.replace { Existing::Replace } else { Existing::Keep };
    let write = async |session: &Session| {
        let who = items::conversation(session, &args.who).await?.identity;
        let Some(file) = file else {
            return export::write(session, &who, format, &mut io::stdout()).await.map_err(failure);
        };
        // Dropping the export removes its partial file, which holds messages in clear.
        tokio::select! {
            () = stop_signal()? => Err(Failure::environment("interrupted: nothing was exported")),
            exported = export::to_file(session, &who, format, file, existing) => {
                exported.map_err(failure)
            }
        }
    };
    let exported = context.with_node(Reach::Profile, write).await?;
    let omitted = format!("left out {}", counted(exported.omitted, "disappearing message"));
    let Some(file) = file.map(|file| file.display().to_string()) else {
        if exported.omitted > 0 {
            warn(&omitted);
        }
        if exported.files_missing > 0 {
            let files = counted(exported.files_missing, "file");
            warn(&format!("left out {files}: export with --output FILE to include files"));
        }
        return Ok(());
    };
    let folder = export::files_folder(Path::new(&file)).display().to_string();
    if out.is_json() {
        let mut line =
            json!({ "file": file, "exported": exported.messages, "omitted": exported.omitted });
        if exported.files + exported.files_missing > 0 {
            line["files"] = exported.files.into();
            line["files_missing"] = exported.files_missing.into();
        }
        if exported.files > 0 {
            line["folder"] = folder.into();
        }
        return out.object(&line);
    }
    let omitted = if exported.omitted > 0 { format!(" and {omitted}") } else { String::new() };
    let (messages, file) = (counted(exported.messages, "message"), text::one_line(&file));
    out.line(&format!("Exported {messages} to {file}{omitted}. The file is not encrypted."))?;
    if exported.files > 0 {
        let (files, folder) = (counted(exported.files, "file"), text::one_line(&folder));
        out.line(&format!("Copied {files} to {folder}, also without encryption."))?;
    }
    if exported.files_missing > 0 {
        let files = counted(exported.files_missing, "file");
        out.line(&format!("Left out {files} that this device does not have: see `tortalk files`"))?;
    }
    Ok(())
}

fn failure(error: ExportError) -> Failure {
    match error {
        ExportError::Session(error) => error.into(),
        ExportError::Write(error) => Failure::output(&error),
        ExportError::Exists { .. } => {
            Failure::new(Exit::Data, format!("{error}, or add --replace"))
        }
        ExportError::NotAFile { .. } => Failure::new(Exit::Data, error.to_string()),
        error => Failure::environment(error.to_string()),
    }
}
