//! The settings for files, and the page that shows and frees the space that they take.

use eframe::egui::{Rect, Ui, UiBuilder, Vec2};
use tortalk_node::control::protocol::{StorageLine, TimelineItem};

use super::controls::{FieldLabels, button_row, field, group_content};
use super::{SettingId, SettingsContext, page, people};
use crate::design::icons::Icon;
use crate::design::widgets::{group, row, row_button};
use crate::design::{LayoutDirection, theme};
use crate::i18n::time_format;
use crate::state::files::{self, Removal, STORAGE_PAGE_SIZE, StorageQuery};
use crate::state::{Action, Dialog, Page, PersonId};
use crate::tr;
use crate::window::thumbnail::Thumbnail;
use crate::window::{ViewContext, file_text};

const THUMBNAIL: f32 = 44.0;

/// Renders the group on the settings page.
pub(super) fn settings(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let words = desk.scene.words;
    group(ui, &words.tr("files-settings"), |ui| {
        let means = words.tr("files-auto-download-means");
        if let Some(is_on) = desk.scene.state.files.auto_download {
            people::switch(ui, desk, SettingId::AutoDownload, &means, is_on, "files.auto_download");
        }
        desk.show_setting(ui, SettingId::Storage, |ui, desk| {
            if row_button(ui, &words.tr("files-storage"), &words.tr("files-storage-means"))
                .clicked()
            {
                desk.out.push(Action::Navigate(Page::Storage));
            }
        });
        limit(ui, desk, SettingId::GroupStorage, "groups.storage_mib");
        limit(ui, desk, SettingId::TotalGroupStorage, "groups.total_storage_mib");
    });
}

/// Renders a limit in MiB, unless the node lacks the setting. The node checks its range.
fn limit(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, part: SettingId, key: &'static str) {
    let Some(stored) = desk.scene.state.setting_values.get(key).map(ToString::to_string) else {
        return;
    };
    desk.show_setting(ui, part, |ui, desk| {
        let words = desk.scene.words;
        let (name, save) = (words.tr(part.title()), words.tr("settings-save"));
        row(ui, &name, &words.tr("group-storage-means"), 0.0);
        let mut typed = desk.take_typed(part).unwrap_or_else(|| stored.clone());
        let parse =
            |typed: &str| typed.trim().parse::<u64>().ok().filter(|_| typed.trim() != stored);
        let labels = FieldLabels { name: &name, hint: &stored, button: &save, fresh: false };
        let mut is_submitted = false;
        group_content(ui, |ui| {
            is_submitted = field(ui, &mut typed, &labels, None, |typed| parse(typed).is_some())
        });
        match parse(&typed).filter(|_| is_submitted) {
            Some(mib) => desk.change(part, Action::Set(key, mib.into())),
            None => desk.memory.typed.extend((typed != stored).then_some((part, typed))),
        }
    });
}

/// Renders the storage page.
pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (scene, words) = (desk.scene, desk.scene.words);
    let storage = &scene.state.files.storage;
    page::notice(ui, desk);
    let Some(usage) = &storage.usage else { return };
    let total = file_text::size(words, usage.iter().map(|line| line.bytes).sum());
    let title = tr!(words, "files-storage-total", size = &total);
    let more = words.tr("files-storage-about");
    page::summary(ui, theme::of(ui).accent, Icon::HardDrive, &title, &more);
    let list = |with, before| Action::ListFiles(StorageQuery { with, before });
    let Some(who) = &storage.query.with else {
        if !usage.is_empty() {
            group(ui, "", |ui| {
                for line in usage {
                    let who = PersonId::new(&line.identity);
                    if row_button(ui, &name(scene, line), &amount(scene, line)).clicked() {
                        desk.out.push(list(Some(who), None));
                    }
                }
            });
        }
        return;
    };
    group(ui, "", |ui| {
        if row_button(ui, &words.tr("files-storage-all"), "").clicked() {
            desk.out.push(list(None, None));
        }
        let Some(line) = usage.iter().find(|line| line.identity == who.as_str()) else { return };
        let (title, means) = (name(scene, line), amount(scene, line));
        let is_whole_list =
            storage.query.before.is_none() && storage.items.len() < STORAGE_PAGE_SIZE;
        let mut listed = storage.items.iter().filter_map(|item| item.file.as_deref());
        if is_whole_list && !listed.any(files::is_erasable) {
            row(ui, &title, &means, 0.0);
        } else if button_row(ui, &title, &means, &words.tr("files-remove-all")) {
            desk.out.push(Action::OpenDialog(Dialog::RemoveFiles(who.clone(), Removal::All)));
        }
    });
    group(ui, "", |ui| {
        if storage.query.before.is_some() && row_button(ui, &words.tr("files-newest"), "").clicked()
        {
            desk.out.push(list(Some(who.clone()), None));
        }
        for item in &storage.items {
            ui.push_id(item.message.row, |ui| file_row(ui, desk, who, item));
        }
        if let Some(last) = storage.items.get(STORAGE_PAGE_SIZE - 1)
            && row_button(ui, &words.tr("files-older"), "").clicked()
        {
            desk.out.push(list(Some(who.clone()), Some(last.message.row)));
        }
    });
}

fn file_row(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, who: &PersonId, item: &TimelineItem) {
    let (Some(file), words) = (&item.file, desk.scene.words) else { return };
    let title = file_text::title(words, file);
    let time = time_format::full(words, item.time(), desk.scene.now);
    let mut means = format!("{} · {time}", file_text::size(words, file.size));
    // Of a file that has a path, the profile holds only a little.
    let is_erasable = files::is_erasable(file);
    if !is_erasable {
        let why = match (file.inline, &file.path) {
            (true, _) => "files-storage-inline",
            (false, Some(_)) => "files-storage-outside",
            (false, None) => "files-storage-none",
        };
        means = format!("{means} · {}", words.tr(why));
    }
    let (place, is_clicked) = indented_row(ui, THUMBNAIL + 12.0, |ui| {
        if is_erasable {
            return button_row(ui, &title, &means, &words.tr("files-remove-go"));
        }
        row(ui, &title, &means, 0.0);
        false
    });
    let center = LayoutDirection::of(ui).start(place, 16.0 + THUMBNAIL / 2.0);
    let id = &item.message.message_id;
    Thumbnail { id, file }.paint(
        ui,
        desk.scene,
        Rect::from_center_size(center, Vec2::splat(THUMBNAIL)),
        desk.out,
    );
    if is_clicked {
        desk.out
            .push(Action::OpenDialog(Dialog::RemoveFiles(who.clone(), Removal::One(id.clone()))));
    }
}

/// Leaves room at the start of a row. Returns the whole row with the result of `content`.
fn indented_row(ui: &mut Ui, indent: f32, content: impl FnOnce(&mut Ui) -> bool) -> (Rect, bool) {
    let all = ui.available_rect_before_wrap();
    let rest = LayoutDirection::of(ui).split(all, indent).1;
    let shown = ui.scope_builder(UiBuilder::new().max_rect(rest), content);
    (Rect::from_x_y_ranges(all.x_range(), shown.response.rect.y_range()), shown.inner)
}

/// The history of a removed contact is known only to the node.
fn name(scene: ViewContext<'_>, line: &StorageLine) -> String {
    let title = scene.distinct_title_of(&PersonId::new(&line.identity));
    let names = [&*title, &line.name, &scene.words.tr("side-somebody")];
    names.into_iter().find(|name| !name.is_empty()).unwrap_or_default().to_owned()
}

fn amount(scene: ViewContext<'_>, line: &StorageLine) -> String {
    let size = file_text::size(scene.words, line.bytes);
    tr!(scene.words, "files-storage-line", count = line.files, size = &size)
}
