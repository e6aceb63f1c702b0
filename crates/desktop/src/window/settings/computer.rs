//! Settings for the app's appearance and behaviour on this host.

use eframe::egui::Ui;

use super::controls::{button_row, choice_row, dropdown_row};
use super::{SettingId, SettingsContext};
use crate::design::theme::Typography;
use crate::design::widgets::{group, switch_row};
use crate::i18n::LANGUAGES;
use crate::prefs::{Animations, Clock, Notifications, Prefs, SCALES, Theme};
use crate::state::{Action, PlatformCommand};

const THEMES: [Theme; 3] = [Theme::System, Theme::Light, Theme::Dark];
const ANIMATIONS: [Animations; 3] = [Animations::System, Animations::On, Animations::Off];
const CLOCKS: [Clock; 3] = [Clock::System, Clock::Hours12, Clock::Hours24];
const NOTIFICATIONS: [Notifications; 4] =
    [Notifications::All, Notifications::Names, Notifications::Hidden, Notifications::Off];

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let title = desk.scene.words.tr("settings-computer");
    group(ui, &title, |ui| {
        desk.show_setting(ui, SettingId::Theme, theme);
        desk.show_setting(ui, SettingId::Animations, animations);
        desk.show_setting(ui, SettingId::Size, size);
        desk.show_setting(ui, SettingId::Language, language);
        desk.show_setting(ui, SettingId::Clock, clock);
        desk.show_setting(ui, SettingId::Notifications, notifications);
        desk.show_setting(ui, SettingId::Autostart, autostart);
        desk.show_setting(ui, SettingId::Background, background);
    });
}

/// Applies a change to the UI preferences.
fn change_prefs(
    desk: &mut SettingsContext<'_, '_>,
    part: SettingId,
    change: impl FnOnce(&mut Prefs),
) {
    let mut prefs = desk.scene.state.prefs.clone();
    change(&mut prefs);
    desk.change(part, Action::Platform(PlatformCommand::Prefs(Box::new(prefs))));
}

fn translate_all<const N: usize>(desk: &SettingsContext<'_, '_>, ids: [&str; N]) -> [String; N] {
    ids.map(|id| desk.scene.words.tr(id).into_owned())
}

fn theme(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let options = translate_all(
        desk,
        ["settings-theme-system", "settings-theme-light", "settings-theme-dark"],
    );
    let now = desk.scene.state.prefs.theme;
    let chosen = THEMES.iter().position(|theme| *theme == now).unwrap_or(0);
    if let Some(at) = choice_row(ui, desk, SettingId::Theme, "", &options, chosen) {
        change_prefs(desk, SettingId::Theme, |prefs| prefs.theme = THEMES[at]);
    }
}

fn animations(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let ids = ["settings-animations-system", "settings-animations-on", "settings-animations-off"];
    let options = translate_all(desk, ids);
    let now = desk.scene.state.prefs.animations;
    let chosen = ANIMATIONS.iter().position(|animations| *animations == now).unwrap_or(0);
    if let Some(at) = choice_row(ui, desk, SettingId::Animations, "", &options, chosen) {
        change_prefs(desk, SettingId::Animations, |prefs| prefs.animations = ANIMATIONS[at]);
    }
}

fn size(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let now = desk.scene.state.prefs.scale;
    let same = |scale: &f32| (scale - now).abs() < 0.01;
    let mut scales = SCALES.to_vec();
    if !scales.iter().any(same) {
        // Keyboard zoom can produce values that are not in the list.
        scales.push(now);
        scales.sort_by(f32::total_cmp);
    }
    let options: Vec<String> =
        scales.iter().map(|scale| format!("{:.0} %", scale * 100.0)).collect();
    let chosen = scales.iter().position(same).unwrap_or(0);
    let keys = desk.scene.words.tr("settings-size-means");
    if let Some(at) = dropdown_row(ui, desk, SettingId::Size, &keys, &options, chosen) {
        change_prefs(desk, SettingId::Size, |prefs| prefs.scale = scales[at]);
    }
}

fn language(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let system = desk.scene.words.tr("settings-language-system").into_owned();
    let now = &desk.scene.state.prefs.language;
    let is_open = desk.memory.open_dropdown == Some(SettingId::Language);
    let font = Typography::Body.font();
    let names = LANGUAGES.iter().map(|language| {
        // The check loads a system font, so it is made only for names on screen.
        let is_shown = is_open || language.code == now;
        let lacks_font = is_shown && !ui.fonts_mut(|fonts| fonts.has_glyphs(&font, language.name));
        if lacks_font { language.english_name } else { language.name }.to_owned()
    });
    let options: Vec<String> = std::iter::once(system).chain(names).collect();
    let known = LANGUAGES.iter().position(|language| language.code == now);
    let chosen = known.map_or(0, |at| at + 1);
    if let Some(at) = dropdown_row(ui, desk, SettingId::Language, "", &options, chosen) {
        let code = at.checked_sub(1).map_or("", |at| LANGUAGES[at].code);
        change_prefs(desk, SettingId::Language, |prefs| code.clone_into(&mut prefs.language));
    }
}

fn clock(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let options =
        translate_all(desk, ["settings-clock-system", "settings-clock-12", "settings-clock-24"]);
    let now = desk.scene.state.prefs.clock;
    let chosen = CLOCKS.iter().position(|clock| *clock == now).unwrap_or(0);
    if let Some(at) = choice_row(ui, desk, SettingId::Clock, "", &options, chosen) {
        change_prefs(desk, SettingId::Clock, |prefs| prefs.clock = CLOCKS[at]);
    }
}

fn notifications(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let options = translate_all(
        desk,
        [
            "settings-notifications-all",
            "settings-notifications-names",
            "settings-notifications-hidden",
            "settings-notifications-off",
        ],
    );
    let now = desk.scene.state.prefs.notifications;
    let chosen = NOTIFICATIONS.iter().position(|what| *what == now).unwrap_or(0);
    let means = match now {
        _ if desk.scene.state.host.notifier_missing => {
            desk.scene.words.tr("system-no-notifications")
        }
        Notifications::All | Notifications::Names => {
            desk.scene.words.tr("settings-notifications-means")
        }
        Notifications::Hidden | Notifications::Off => "".into(),
    };
    if let Some(at) = dropdown_row(ui, desk, SettingId::Notifications, &means, &options, chosen) {
        change_prefs(desk, SettingId::Notifications, |prefs| {
            prefs.notifications = NOTIFICATIONS[at]
        });
    }
    // The tray, in whose menu they are paused, may be gone.
    let tr = |id| desk.scene.words.tr(id);
    if desk.scene.state.host.notifications_paused
        && button_row(ui, &tr("system-paused"), "", &tr("system-resume"))
    {
        desk.out.push(Action::Platform(PlatformCommand::ResumeNotifications));
    }
}

fn autostart(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    // Some systems do not support autostart.
    let Some(mut on) = desk.scene.state.host.autostart else { return };
    if switch_row(ui, &desk.scene.words.tr(SettingId::Autostart.title()), "", &mut on) {
        desk.change(SettingId::Autostart, Action::Platform(PlatformCommand::Autostart(on)));
    }
}

fn background(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let mut on = desk.scene.state.prefs.background;
    let means = desk.scene.words.tr(match (on, desk.scene.state.host.tray_missing) {
        (false, _) => "system-background-off",
        (true, true) => "system-background-no-tray",
        (true, false) => "settings-background-means",
    });
    if switch_row(ui, &desk.scene.words.tr(SettingId::Background.title()), &means, &mut on) {
        change_prefs(desk, SettingId::Background, |prefs| prefs.background = on);
    }
}
