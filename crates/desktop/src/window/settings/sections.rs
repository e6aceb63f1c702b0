//! The sections of the settings, and the bar that leads to each.

use eframe::egui::{Align, Rect, Ui, UiBuilder, vec2};

use super::{
    SettingId, SettingsContext, backup, computer, guard, off_grid, passphrase, people, phones,
    recovery, relays, storage,
};
use crate::design::LayoutDirection;
use crate::design::widgets::{self, ButtonKind, group};

type Section = (&'static str, fn(&mut Ui, &mut SettingsContext<'_, '_>));

/// Everyday settings come first, and emergencies last.
const SECTIONS: [Section; 5] = [
    ("settings-people", people::show),
    ("settings-further", connections),
    ("settings-computer", computer::show),
    ("files-settings", storage::settings),
    ("settings-security", security),
];

const MARGIN: f32 = 8.0;

/// Renders the bar above a centred column of this width, and returns the rest of `all`.
pub(super) fn bar(ui: &mut Ui, all: Rect, width: f32, desk: &mut SettingsContext<'_, '_>) -> Rect {
    let place = UiBuilder::new()
        .id_salt("sections")
        .max_rect(all.shrink2(vec2((all.width() - width) / 2.0, MARGIN)));
    let row =
        ui.new_child(place.layout(LayoutDirection::of(ui).column())).horizontal_wrapped(|ui| {
            ui.spacing_mut().item_spacing = vec2(MARGIN, MARGIN);
            for (index, (title, _)) in SECTIONS.iter().enumerate() {
                if widgets::button(
                    ui,
                    ButtonKind::Secondary,
                    None,
                    &desk.scene.words.tr(title),
                    None,
                )
                .clicked()
                {
                    desk.memory.section = Some(index);
                }
            }
        });
    all.with_min_y(row.response.rect.bottom() + MARGIN)
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    for (index, (_, content)) in SECTIONS.iter().enumerate() {
        if desk.memory.section.take_if(|chosen| *chosen == index).is_some() {
            ui.scroll_to_cursor(Some(Align::Min));
        }
        content(ui, desk);
    }
}

fn connections(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    relays::show(ui, desk);
    phones::settings(ui, desk);
    off_grid::settings(ui, desk);
}

fn security(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    group(ui, &desk.scene.words.tr("settings-security"), |ui| {
        desk.show_setting(ui, SettingId::Passphrase, passphrase::show);
        desk.show_setting(ui, SettingId::KeyStore, passphrase::key_store);
        passphrase::lock(ui, desk);
        desk.show_setting(ui, SettingId::AutoLock, guard::auto_lock);
        desk.show_setting(ui, SettingId::Backup, backup::show);
        desk.show_setting(ui, SettingId::Restore, backup::restore_row);
    });
    recovery::show(ui, desk);
}
