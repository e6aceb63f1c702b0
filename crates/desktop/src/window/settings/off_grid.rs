//! The page "Without internet", and its row in the settings.

use eframe::egui::{Color32, Sense, Ui, UiBuilder, vec2};
use tortalk_node::control::protocol::{BundleLine, BundlePool, PackageLine, PoolLine, Visible};

use super::controls::{button_row, group_content};
use super::phones::paragraph;
use super::{SettingId, SettingsContext, page};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, group, row, row_button, switch_row};
use crate::i18n::{Translator, units};
use crate::state::{Action, DriveUse, OffGridAction, Page};
use crate::tr;

mod neighbours;
pub(super) mod uplink;

const CHECKSUM_COMMANDS: &str =
    "Linux: sha256sum …\nmacOS: shasum -a 256 …\nWindows: certutil -hashfile … SHA256";

/// Renders the group on the settings page.
pub(super) fn settings(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let words = desk.scene.words;
    group(ui, "", |ui| {
        desk.show_setting(ui, SettingId::OffGrid, |ui, desk| {
            if row_button(ui, &words.tr("offgrid-title"), &words.tr("offgrid-means")).clicked() {
                desk.out.push(Action::Navigate(Page::OffGrid));
            }
        });
    });
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let words = desk.scene.words;
    page::notice(ui, desk);
    group(ui, "", |ui| carrying(ui, desk));
    // A released node has neither feature, and so lacks this setting.
    if let Some(limit) = desk.scene.state.uplink_daily_mb() {
        group(ui, "", |ui| neighbours::show(ui, desk));
        group(ui, "", |ui| uplink::show(ui, desk, limit));
    }
    group(ui, "", |ui| drive(ui, desk));
    group(ui, "", |ui| program(ui, desk));
    group(ui, &words.tr("offgrid-no-network"), |ui| {
        ui.add_space(12.0);
        for id in ["view-no-network-hotspot", "view-no-network-cable", "view-no-network-drive"] {
            paragraph(ui, &words.tr(id), false);
        }
    });
}

fn carrying(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (words, state) = (desk.scene.words, desk.scene.state);
    let mut is_on = state.routes.line.pool.is_some();
    if switch_row(ui, &words.tr("offgrid-carry"), "", &mut is_on) {
        desk.act(Action::OffGrid(OffGridAction::Carry(is_on)));
    }
    paragraph(ui, &words.tr("offgrid-carry-means"), false);
    let Some(pool) = state.routes.line.pool else { return };
    paragraph(ui, &pool_status(words, pool), false);
    if state.settings.as_ref().is_some_and(|settings| settings.visibility == Visible::Nobody) {
        paragraph(ui, &words.tr("offgrid-carry-invisible"), true);
    } else if state.safety.on {
        paragraph(ui, &words.tr("offgrid-carry-safety"), false);
    }
}

pub(super) fn pool_status(words: &Translator, pool: PoolLine) -> String {
    let size = units::size(words, pool.bytes);
    tr!(
        words,
        "offgrid-carry-status",
        count = pool.wrappers,
        size = &size,
        nearby = pool.neighbours
    )
}

fn drive(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (words, work) = (desk.scene.words, &desk.scene.state.off_grid);
    if button_row(ui, &words.tr("offgrid-drive"), "", &words.tr("offgrid-drive-choose")) {
        desk.act(Action::OffGrid(OffGridAction::Choose(DriveUse::Bundle)));
    }
    paragraph(ui, &words.tr("offgrid-drive-means"), false);
    if work.busy == Some(DriveUse::Bundle) {
        result(ui, &words.tr("offgrid-busy"), false);
    }
    for (text, is_warning) in work.bundle.iter().flat_map(|line| describe(words, line)) {
        result(ui, &text, is_warning);
    }
}

fn program(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (words, work) = (desk.scene.words, &desk.scene.state.off_grid);
    if button_row(ui, &words.tr("offgrid-app"), "", &words.tr("offgrid-app-copy")) {
        desk.act(Action::OffGrid(OffGridAction::Choose(DriveUse::Program)));
    }
    paragraph(ui, &words.tr("offgrid-app-means"), false);
    if work.busy == Some(DriveUse::Program) {
        return result(ui, &words.tr("offgrid-busy"), false);
    }
    if work.packages.is_empty() {
        if row_button(ui, &words.tr("offgrid-app-checksum"), "").clicked() {
            desk.act(Action::OffGrid(OffGridAction::ShowChecksums));
        }
        return;
    }
    if work.is_copied {
        result(ui, &words.tr("offgrid-app-copied"), false);
    }
    for package in &work.packages {
        row(ui, &package.name, &units::size(words, package.size), 0.0);
        result(ui, &checksum(package), false);
    }
    paragraph(ui, &words.tr("offgrid-app-warning"), true);
    paragraph(ui, CHECKSUM_COMMANDS, false);
}

/// Groups of eight are easy to compare. The Latin label keeps their order in any language.
fn checksum(package: &PackageLine) -> String {
    let groups = package.sha256.as_bytes().chunks(8).map(String::from_utf8_lossy);
    format!("SHA-256: {}", Vec::from_iter(groups).join(" "))
}

fn describe(words: &Translator, line: &BundleLine) -> Vec<(String, bool)> {
    let counts = |id, messages: u64, files: u64| {
        (words.format(id, &[("messages", messages.into()), ("files", files.into())]), false)
    };
    let mut lines = vec![
        counts("offgrid-taken", line.messages_taken, line.files_taken),
        counts("offgrid-left", line.messages_left, line.files_left),
    ];
    for (id, count) in
        [("offgrid-incomplete", line.files_incomplete), ("offgrid-undecided", line.files_undecided)]
    {
        lines.extend((count > 0).then(|| (words.format(id, &[("count", count.into())]), true)));
    }
    let named = [
        ("offgrid-awaited", &line.awaited[..]),
        ("offgrid-damaged", &line.damaged),
        ("offgrid-failed", line.failure.as_slice()),
    ];
    for (id, names) in named {
        lines.extend(names.iter().map(|name| (words.format(id, &[("name", name.into())]), true)));
    }
    lines.extend(line.pool.iter().flat_map(|pool| describe_pool(words, pool)));
    lines
}

fn describe_pool(words: &Translator, pool: &BundlePool) -> Vec<(String, bool)> {
    let counts = tr!(words, "offgrid-pool", taken = pool.taken, left = pool.left);
    let unfinished = pool.is_unfinished.then(|| words.tr("offgrid-pool-unfinished").into_owned());
    let failure = pool.failure.as_ref().map(|name| tr!(words, "offgrid-pool-failed", name = name));
    let warnings = unfinished.into_iter().chain(failure).map(|text| (text, true));
    [(counts, false)].into_iter().chain(warnings).collect()
}

/// Renders a state on a tinted card. Unlike a result, it does not scroll into view when it changes.
fn status_line(ui: &mut Ui, (ink, glyph): (Color32, Icon), text: &str, detail: Option<&str>) {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    group_content(ui, |ui| {
        let width = ui.available_width();
        let lines = [(Typography::Body, t.text, Some(text)), (Typography::Small, t.soft, detail)];
        let lines = lines.into_iter().filter_map(|(ty, color, text)| Some((ty, color, text?)));
        let height = |(ty, color, text)| {
            widgets::galley(ui, ty, color, text, width - 56.0, usize::MAX).size().y
        };
        let size = vec2(width, lines.clone().map(height).sum::<f32>() + 20.0);
        let (card, _) = ui.allocate_exact_size(size, Sense::hover());
        ui.painter().rect_filled(card, theme::R_CONTROL, widgets::mix(t.sidebar, ink, 0.1));
        icon(ui, side.at(card, 22.0, 20.0), 16.0, glyph, ink);
        let place = side.between(card, 44.0, width - 12.0).shrink2(vec2(0.0, 10.0));
        let mut inside = ui.new_child(UiBuilder::new().max_rect(place).layout(side.column()));
        for (ty, color, text) in lines {
            widgets::label(&mut inside, ty, color, text);
        }
    });
}

fn result(ui: &mut Ui, text: &str, is_warning: bool) {
    let t = theme::of(ui);
    let ink = if is_warning { t.warn } else { t.text };
    group_content(ui, |ui| widgets::result_label(ui, Typography::Body, ink, text));
}
