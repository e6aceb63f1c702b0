//! The page that lets phones join, and its row in the settings.

use eframe::egui::Ui;
use tortalk_node::control::protocol::{PhonesLine, PhonesState};

use super::controls::group_content;
use super::{SettingId, SettingsContext, page};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, group, row, row_button, switch_row};
use crate::state::{Action, Page, PhonesAction, PlatformCommand};
use crate::tr;

const CODE_SIDE: f32 = 264.0;

/// Renders the group on the settings page.
pub(super) fn settings(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (words, phones) = (desk.scene.words, &desk.scene.state.phones.line);
    let means = match phones.state {
        PhonesState::On => tr!(words, "phones-connected", count = phones.phones),
        _ => words.tr("phones-means").into_owned(),
    };
    group(ui, "", |ui| {
        desk.show_setting(ui, SettingId::Phones, |ui, desk| {
            if row_button(ui, &words.tr("phones-title"), &means).clicked() {
                desk.out.push(Action::Navigate(Page::Phones));
            }
        });
    });
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (words, phones) = (desk.scene.words, &desk.scene.state.phones.line);
    page::notice(ui, desk);
    let mut is_on = phones.state != PhonesState::Off;
    group(ui, "", |ui| {
        if switch_row(ui, &words.tr("phones-switch"), &words.tr("phones-means"), &mut is_on) {
            desk.act(Action::Phones(PhonesAction::Switch(is_on)));
        }
        let obstacle = match phones.state {
            PhonesState::Off | PhonesState::On => return,
            PhonesState::NoNetwork => "phones-no-network",
            PhonesState::OtherNetwork => "phones-other-network",
            PhonesState::Untrusted => "phones-untrusted",
            _ => "phones-no-port",
        };
        paragraph(ui, &words.tr(obstacle), true);
    });
    if let Some(url) = &phones.url {
        code(ui, desk, phones, url);
    }
    if is_on {
        group(ui, "", |ui| {
            for name in &phones.other_interfaces {
                if row_button(ui, &tr!(words, "phones-interface", name = name), "").clicked() {
                    desk.act(Action::Phones(PhonesAction::UseInterface(name.clone())));
                }
            }
            if row_button(ui, &words.tr("phones-renew"), &words.tr("phones-renew-means")).clicked()
            {
                desk.act(Action::Phones(PhonesAction::Renew));
            }
        });
    }
}

fn code(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, phones: &PhonesLine, url: &str) {
    let words = desk.scene.words;
    let address = phones.address.as_deref().unwrap_or_default();
    group(ui, "", |ui| {
        let name = phones.interface.as_deref().unwrap_or_default();
        let count = tr!(words, "phones-connected", count = phones.phones);
        row(ui, &tr!(words, "phones-scan", name = name), &count, 0.0);
        group_content(ui, |ui| {
            let side = CODE_SIDE.min(ui.available_width());
            ui.vertical_centered(|ui| {
                desk.memory.phones_code.show(ui, url, side, &words.tr("phones-code"))
            });
        });
        if let Some(before) = &phones.previous_address {
            paragraph(ui, &tr!(words, "phones-moved", address = before), true);
        }
        paragraph(ui, &words.tr("phones-address"), false);
        if row_button(ui, &words.tr("talk-link-copy"), address).clicked() {
            desk.out.push(Action::Platform(PlatformCommand::Copy(url.to_owned())));
        }
    });
    if !phones.reached {
        let port = address.rsplit(':').next().unwrap_or_default();
        let advice = tr!(words, "doctor-phones-unreached", address = address, port = port);
        let (title, text) = advice.split_once('\n').unwrap_or_default();
        group(ui, title, |ui| {
            ui.add_space(12.0);
            paragraph(ui, text, false);
        });
    }
}

pub(super) fn paragraph(ui: &mut Ui, text: &str, is_warning: bool) {
    let t = theme::of(ui);
    let ink = if is_warning { t.warn } else { t.soft };
    group_content(ui, |ui| drop(widgets::label(ui, Typography::Small, ink, text)));
}
