//! The credits page: third-party works and their licences.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use eframe::egui::{Id, Ui};

use super::controls::{button_row, group_content};
use super::{SettingsContext, page};
use crate::design::credits;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, group, row_button};
use crate::state::{Action, PlatformCommand};

/// torTalk's own licences, either of which the user may choose.
const OWN: [(&str, &str); 2] = [
    ("MIT", include_str!("../../../../../LICENSE-MIT")),
    ("Apache-2.0", include_str!("../../../../../LICENSE-APACHE")),
];

/// Paths of the libraries' notices and licences, relative to the executable's directory: in the
/// release archive and in the Debian package.
const LIBRARIES: [&str; 2] = ["LICENSES-OF-LIBRARIES", "../share/doc/tortalk/copyright"];

/// The notices file that exists, looked up once. A build from source has none, but comes with the
/// libraries themselves.
static NOTICES: LazyLock<Option<PathBuf>> =
    LazyLock::new(|| std::env::current_exe().ok().and_then(|program| libraries(&program)));

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let words = desk.scene.words;
    page::notice(ui, desk);
    group(ui, "torTalk", |ui| {
        for (licence, text) in OWN {
            licence_row(ui, licence, &words.tr("settings-credits-own"), text);
        }
    });
    let title = words.tr("settings-credits-others");
    group(ui, &title, |ui| {
        for credit in credits() {
            let means = format!("{} · {}", credit.author, credit.licence);
            licence_row(ui, credit.name, &means, credit.text);
        }
    });
    if let Some(file) = &*NOTICES {
        group(ui, "", |ui| {
            let (title, does) =
                (words.tr("settings-credits-parts"), words.tr("settings-folder-show"));
            if button_row(ui, &title, &file.to_string_lossy(), &does) {
                desk.out.push(Action::Platform(PlatformCommand::Show(file.clone())));
            }
        });
    }
}

fn libraries(program: &Path) -> Option<PathBuf> {
    let folder = program.parent()?;
    LIBRARIES.iter().find_map(|file| folder.join(file).canonicalize().ok())
}

/// Renders a work as a row that expands to its licence.
fn licence_row(ui: &mut Ui, what: &str, means: &str, text: &str) {
    let open = Id::unique(("tortalk licence", what));
    let mut is_open = ui.data(|data| data.get_temp(open).unwrap_or(false));
    if row_button(ui, what, means).clicked() {
        is_open = !is_open;
        ui.data_mut(|data| data.insert_temp(open, is_open));
    }
    if is_open {
        let soft = theme::of(ui).soft;
        group_content(ui, |ui| {
            widgets::label(ui, Typography::Small, soft, text);
        });
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn licences_of_libraries_are_found_from_the_program() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let folder = folder.path().canonicalize().expect("it is there");
        let program = folder.join("bin/tortalk-desktop");
        fs::create_dir(folder.join("bin")).expect("made");
        assert_eq!(libraries(&program), None);

        let installed = folder.join("share/doc/tortalk/copyright");
        fs::create_dir_all(folder.join("share/doc/tortalk")).expect("made");
        fs::write(&installed, "").expect("written");
        assert_eq!(libraries(&program), Some(installed));

        let unpacked = folder.join("bin/LICENSES-OF-LIBRARIES");
        fs::write(&unpacked, "").expect("written");
        assert_eq!(libraries(&program), Some(unpacked));
    }
}
