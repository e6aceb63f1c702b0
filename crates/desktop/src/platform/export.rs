//! The file dialog for exporting a conversation.

use tortalk_node::name::strip_invisible_but_joiners;

use super::{home, titled, unused_path};
use crate::backend::EventSender;
use crate::i18n::Translator;
use crate::state::{BackendEvent, ExportFormat, ExportJob, PersonId};
use crate::system::files::{self, Picked};

/// Leaves room for the rest of the file name within the usual limit of 255 bytes.
const NAME_BYTES_MAX: usize = 120;

/// Asks where to save the export. Without a file dialog, it goes to the home directory.
pub(super) fn choose_file(
    who: PersonId,
    name: &str,
    format: ExportFormat,
    words: &Translator,
    sender: &EventSender,
) {
    let name = if who.is_note_to_self() { words.tr("chat-note-to-self") } else { name.into() };
    let (stem, extension) = (file_stem(words, &name), format.extension());
    let dialog = titled(words, "chat-export-title")
        .set_directory(home())
        .set_file_name(format!("{stem}.{extension}"));
    let sender = sender.clone();
    files::save(dialog, move |picked| {
        let file = match picked {
            Picked::Cancelled => return,
            Picked::File(file) => file,
            Picked::Unsupported => unused_path(&stem, extension),
        };
        sender.send(BackendEvent::ExportFileChosen(ExportJob { who, format, file }));
    });
}

/// Returns a file name without extension that is valid on every system. The contact may have chosen
/// `name`. It comes last, so it cannot make the file hidden or name a Windows device.
fn file_stem(words: &Translator, name: &str) -> String {
    let is_separator = |c: char| c.is_whitespace() || r#"/\<>:"|?*"#.contains(c);
    let visible = strip_invisible_but_joiners(&name.replace(is_separator, " "));
    let name = visible.split_whitespace().collect::<Vec<_>>().join(" ");
    let name = name[..name.floor_char_boundary(NAME_BYTES_MAX)].trim_matches(['.', ' ']);
    let prefix = words.tr("machine-export-file");
    if name.is_empty() { prefix.into_owned() } else { format!("{prefix} - {name}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_suggested_file_name_contains_the_name_in_a_safe_form() {
        let words = Translator::for_language("en");
        for (name, stem) in [
            ("Anna Weber", "torTalk chat - Anna Weber"),
            ("美玲", "torTalk chat - 美玲"),
            ("../a/b\\c: <d>?\n", "torTalk chat - a b c d"),
            ("Bob\u{202e}\0 Jr.", "torTalk chat - Bob Jr"),
            ("..", "torTalk chat"),
        ] {
            assert_eq!(file_stem(&words, name), stem);
        }
        assert!(file_stem(&words, &"美".repeat(200)).len() < 200);
    }
}
