//! The screens shown until a profile is open.

use eframe::egui::{Rect, Sense, Ui, vec2};
use tortalk_node::profile::{Count, Salvaged};
use zeroize::{Zeroize as _, Zeroizing};

use super::key_store::{self, CodeForm};
use super::linking::{self, LinkingForm};
use super::parts::{buttons, column, inline_notice, name_error_id, paragraph};
use super::protection::{self, Current, Outcome, ProtectionForm};
use super::restore::{self, RestoreForm};
use crate::design::{
    LayoutDirection,
    icons::{self, Icon},
    theme::{self, Typography},
    widgets::{
        ButtonKind, Field, button, enter_pressed, focus_by_default, galley, group, icon_button,
        label, mix, progress, row_button, wrapped_label,
    },
};
use crate::notice_text::NoticeText;
use crate::state::{
    Action, Dialog, NoticeKind, NoticeScope, PlatformCommand, ProfileEntry, ProfileStage, Secret,
};
use crate::tr;
use crate::window::ViewContext;

const WIDTH: f32 = 360.0;

/// The input on these screens.
#[derive(Default)]
pub(super) struct StartupState {
    name: String,
    passphrase: Zeroizing<String>,
    passphrase_visible: bool,
    /// True once the user has tried to submit the name.
    tried: bool,
    /// The second step of the first start, once the name is accepted.
    protection: Option<ProtectionForm>,
    code: CodeForm,
    restore: RestoreForm,
    linking: LinkingForm,
}

/// Renders the screen for the current stage.
pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut StartupState,
    out: &mut Vec<Action>,
) {
    // Keep the logo at a fixed position in every stage, so that nothing jumps.
    let top = (rect.height() / 2.0 - 250.0).max(24.0);
    let stage = &scene.state.stage;
    if !matches!(stage, ProfileStage::Locked { .. }) {
        memory.passphrase.zeroize();
        memory.code = CodeForm::default();
    }
    if !matches!(stage, ProfileStage::Welcome { .. }) {
        memory.protection = None;
    }
    let shows_restore = scene.state.backup.shows_restore;
    if !shows_restore {
        memory.restore = RestoreForm::default();
    }
    let is_linking = scene.state.devices.covers_chats()
        && matches!(stage, ProfileStage::Welcome { .. } | ProfileStage::Open);
    if !is_linking {
        memory.linking = LinkingForm::default();
    }
    column(ui, rect, WIDTH, top, |ui| {
        logo(ui);
        if let Some(percent) = scene.state.profile.migration {
            return migration(ui, percent, scene);
        }
        let is_leaving = scene.state.host.is_relaunching && *stage != ProfileStage::Erasing;
        if scene.state.profile.lock_is_pending || is_leaving {
            return paragraph(ui, Typography::Body, true, &scene.words.tr("people-locking"), 0.0);
        }
        if is_linking {
            return linking::show(ui, scene, &mut memory.linking, out);
        }
        if shows_restore {
            return restore::show(ui, scene, &mut memory.restore, out);
        }
        if matches!(stage, ProfileStage::Locked { .. }) && scene.state.is_not_receiving() {
            not_receiving(ui, &scene.words.tr("lock-not-receiving"));
        }
        match stage {
            ProfileStage::Searching | ProfileStage::Open | ProfileStage::Closed => {}
            ProfileStage::Opening => {
                paragraph(ui, Typography::Body, true, &scene.words.tr("people-opening"), 0.0)
            }
            ProfileStage::Erasing => {
                paragraph(ui, Typography::Body, true, &scene.words.tr("settings-erase-busy"), 0.0)
            }
            ProfileStage::Choosing(known) => choose(ui, known, scene, out),
            ProfileStage::Welcome { busy, trouble } => {
                let trouble = trouble.as_ref().map(|text| text.localize(scene.words));
                let step = if memory.protection.is_some() { protect } else { welcome };
                step(ui, *busy, trouble.as_deref(), scene, memory, out);
            }
            ProfileStage::Locked { busy, wrong }
                if scene.state.profile.passphrase.uses_key_store =>
            {
                key_store::show(ui, (*busy, *wrong), scene, &mut memory.code, out);
            }
            ProfileStage::Locked { busy, wrong } => locked(ui, *busy, *wrong, scene, memory, out),
            ProfileStage::Damaged { busy, found } => damaged(ui, *busy, found, scene, out),
            ProfileStage::Broken(line) => broken(ui, line, scene, out),
        }
    });
}

fn logo(ui: &mut Ui) {
    let t = theme::of(ui);
    let (rect, _) = ui.allocate_exact_size(vec2(88.0, 72.0), Sense::hover());
    icons::logo(ui, rect.center(), 88.0, t.accent_fill, mix(t.page, t.accent_fill, 0.22));
    ui.add_space(24.0);
}

/// Renders the pill that says what a lock costs.
fn not_receiving(ui: &mut Ui, text: &str) {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let room = ui.available_width() - 52.0;
    let size = galley(ui, Typography::Small, t.text, text, room, usize::MAX).size();
    let (pill, _) = ui.allocate_exact_size(size + vec2(52.0, 14.0), Sense::hover());
    ui.painter().rect_filled(pill, 15, t.selected);
    icons::icon(ui, side.start(pill, 20.0), 14.0, Icon::Lock, t.accent);
    let place = side.between(pill.shrink2(vec2(0.0, 7.0)), 36.0, 37.0 + size.x);
    wrapped_label(ui, place, Typography::Small, t.text, text);
    ui.add_space(20.0);
}

/// Renders the progress of converting the database of an earlier release.
fn migration(ui: &mut Ui, percent: u8, scene: ViewContext<'_>) {
    let title = scene.words.tr("people-migrating");
    paragraph(ui, Typography::Title, false, &title, 8.0);
    paragraph(ui, Typography::Body, true, &scene.words.tr("people-migrating-text"), 20.0);
    let (bar, _) = ui.allocate_exact_size(vec2(ui.available_width(), 6.0), Sense::hover());
    progress(ui, bar, f32::from(percent) / 100.0, &title);
}

/// Renders the first-start screen, which creates a profile or restores one.
fn welcome(
    ui: &mut Ui,
    busy: bool,
    trouble: Option<&str>,
    scene: ViewContext<'_>,
    memory: &mut StartupState,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    paragraph(ui, Typography::Title, false, &tr("people-start-welcome"), 8.0);
    paragraph(ui, Typography::Body, false, &tr("people-start-what"), 4.0);
    paragraph(ui, Typography::Body, true, &tr("people-start-text"), 28.0);
    if let Some(notice) = scene.state.notice.as_ref().filter(|one| one.scope == NoticeScope::Start)
    {
        inline_notice(ui, notice.tone, &notice.line.localize(scene.words));
        ui.add_space(16.0);
    }
    paragraph(ui, Typography::Heading, false, &tr("people-start-title"), 8.0);
    let fault = name_error_id(&memory.name);
    let empty = memory.name.trim().is_empty();
    let fault = fault.or_else(|| (memory.tried && empty).then_some("people-start-empty"));
    let fault = fault.map(tr);
    let name = tr("people-start-name");
    let error = fault.as_deref().or(trouble);
    let field = in_column(ui, |ui| Field::new(&mut memory.name, &name).error(error).show(ui));
    focus_by_default(&field);
    ui.add_space(12.0);
    let go = tr(if busy { "people-start-busy" } else { "people-start-go" });
    let pressed = ui.add_enabled_ui(!busy, |ui| {
        button(ui, ButtonKind::Primary, None, &go, Some(ui.available_width()))
    });
    if !busy && (pressed.inner.clicked() || enter_pressed(ui, &field)) {
        memory.tried = true;
        if !empty && name_error_id(&memory.name).is_none() {
            memory.protection = Some(ProtectionForm::default());
        } else {
            field.request_focus();
        }
    }
    ui.add_space(24.0);
    ui.add_enabled_ui(!busy, |ui| {
        linking::offer(ui, scene, out);
        ui.add_space(8.0);
        restore::offer(ui, scene, out);
    });
}

/// Renders the second step of the first start, after which the profile is created.
fn protect(
    ui: &mut Ui,
    busy: bool,
    trouble: Option<&str>,
    scene: ViewContext<'_>,
    memory: &mut StartupState,
    out: &mut Vec<Action>,
) {
    let Some(form) = &mut memory.protection else { return };
    paragraph(ui, Typography::Title, false, &scene.words.tr("protect-title"), 20.0);
    if let Some(trouble) = trouble {
        inline_notice(ui, NoticeKind::Problem, trouble);
        ui.add_space(16.0);
    }
    let shown =
        ui.add_enabled_ui(!busy, |ui| protection::show(ui, scene, Current::default(), form));
    match shown.inner {
        Some(Outcome::Chosen(_, choice)) => {
            out.push(Action::CreateProfile(memory.name.trim().to_owned(), choice));
        }
        Some(Outcome::Left) => memory.protection = None,
        None => {}
    }
}

fn choose(ui: &mut Ui, known: &[ProfileEntry], scene: ViewContext<'_>, out: &mut Vec<Action>) {
    paragraph(ui, Typography::Title, false, &scene.words.tr("people-choose-title"), 8.0);
    paragraph(ui, Typography::Body, true, &scene.words.tr("people-choose-text"), 28.0);
    in_column(ui, |ui| {
        group(ui, "", |ui| {
            for profile in known {
                let row = ui.push_id(&profile.dir, |ui| row_button(ui, &profile.name, "")).inner;
                focus_by_default(&row);
                if row.clicked() {
                    out.push(Action::ChooseProfile(profile.dir.clone()));
                }
            }
        });
    });
}

fn locked(
    ui: &mut Ui,
    busy: bool,
    wrong: bool,
    scene: ViewContext<'_>,
    memory: &mut StartupState,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    paragraph(ui, Typography::Title, false, &tr("people-lock-title"), 8.0);
    if let Some(name) = scene.state.profile_name() {
        let line = tr!(scene.words, "people-lock-profile", name = &name);
        paragraph(ui, Typography::Body, false, &line, 4.0);
    }
    paragraph(ui, Typography::Body, true, &tr("people-lock-text"), 28.0);
    if scene.state.profile.is_open_elsewhere {
        inline_notice(ui, NoticeKind::Problem, &tr("people-lock-elsewhere"));
        ui.add_space(16.0);
    } else if scene.state.node.was_lost {
        inline_notice(ui, NoticeKind::Info, &tr("people-lock-node-stopped"));
        ui.add_space(16.0);
    }
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), 40.0), Sense::hover());
    let name = tr("people-lock-field");
    let wrong = wrong && !busy && memory.passphrase.is_empty();
    let wrong = wrong.then(|| tr("people-lock-wrong"));
    let field = Field::new(&mut memory.passphrase, &name).end_space(32.0).error(wrong.as_deref());
    let field =
        if memory.passphrase_visible { field.secret() } else { field.password() }.show_in(ui, rect);
    // The user may still be typing a message.
    if !scene.state.node.was_lost {
        focus_by_default(&field);
    }
    let (glyph, eye) = if memory.passphrase_visible {
        (Icon::EyeOff, "people-lock-hide")
    } else {
        (Icon::Eye, "people-lock-show")
    };
    let place = LayoutDirection::of(ui).end(rect, 22.0);
    // Use a fixed id: the label changes, and the button must keep the focus.
    if ui.push_id("eye", |ui| icon_button(ui, place, glyph, &tr(eye))).inner.clicked() {
        memory.passphrase_visible = !memory.passphrase_visible;
    }
    if let Some(wrong) = &wrong {
        ui.add_space(4.0);
        let t = theme::of(ui);
        in_column(ui, |ui| label(ui, Typography::Small, t.bad, wrong));
    }
    ui.add_space(12.0);
    let go = tr(if busy { "people-lock-busy" } else { "people-lock-go" });
    let pressed = ui.add_enabled_ui(!busy, |ui| {
        button(ui, ButtonKind::Primary, None, &go, Some(ui.available_width()))
    });
    let asked = pressed.inner.clicked() || enter_pressed(ui, &field);
    if !busy && asked && !memory.passphrase.is_empty() {
        memory.passphrase_visible = false;
        out.push(Action::Unlock(Secret::new(std::mem::take(&mut memory.passphrase))));
    }
    ui.add_space(24.0);
    ui.add_enabled_ui(!busy, |ui| {
        restore::offer(ui, scene, out);
        ui.add_space(8.0);
        if buttons(ui, &[(ButtonKind::Secondary, None, &tr("people-lock-forgot"))]).is_some() {
            out.push(Action::OpenDialog(Dialog::Erase));
        }
    });
}

/// Shows what can be salvaged and what is lost before anything is changed.
fn damaged(
    ui: &mut Ui,
    busy: bool,
    found: &Salvaged,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    paragraph(ui, Typography::Title, false, &tr("people-damaged-title"), 8.0);
    paragraph(ui, Typography::Body, true, &tr("people-damaged-text"), 16.0);
    let unknown = || tr("people-damaged-unknown").into_owned();
    let numbers = |count: Count| {
        let lost = count.lost.map_or_else(unknown, |lost| lost.to_string());
        (count.saved.to_string(), lost)
    };
    let (saved, lost) = numbers(found.contacts);
    // An unreadable row may be a contact's former key, so that number is an upper bound.
    let lost = if found.contacts.lost > Some(0) { format!("≤ {lost}") } else { lost };
    let contacts = tr!(scene.words, "people-damaged-contacts", saved = &saved, lost = &lost);
    let (saved, lost) = numbers(found.messages);
    let messages = tr!(scene.words, "people-damaged-messages", saved = &saved, lost = &lost);
    paragraph(ui, Typography::Body, false, &contacts, 4.0);
    paragraph(ui, Typography::Body, false, &messages, 16.0);
    if found.contacts.lost != Some(0) {
        paragraph(ui, Typography::Body, true, &tr("people-damaged-add"), 8.0);
    }
    paragraph(ui, Typography::Body, true, &tr("people-damaged-after"), 28.0);
    let go = tr(if busy { "people-damaged-busy" } else { "people-damaged-go" });
    let pressed = ui.add_enabled_ui(!busy, |ui| buttons(ui, &[(ButtonKind::Primary, None, &*go)]));
    if !busy && pressed.inner.is_some() {
        out.push(Action::Repair);
    }
    ui.add_space(24.0);
    ui.add_enabled_ui(!busy, |ui| restore::offer(ui, scene, out));
    ui.add_space(12.0);
    let folder = scene.state.profile.folder.clone().unwrap_or_default();
    let (show, again) = (tr("people-broken-folder"), tr("people-broken-again"));
    let all = [
        (ButtonKind::Secondary, Some(Icon::Folder), &*show),
        (ButtonKind::Secondary, Some(Icon::RotateCcw), &*again),
    ];
    match buttons(ui, &all) {
        Some(0) => out.push(Action::Platform(PlatformCommand::Show(folder))),
        Some(_) => out.push(Action::ChooseProfile(folder)),
        None => {}
    }
}

fn broken(ui: &mut Ui, error: &NoticeText, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let tr = |id| scene.words.tr(id);
    let line = &error.localize(scene.words);
    paragraph(ui, Typography::Title, false, &tr("people-broken-title"), 8.0);
    paragraph(ui, Typography::Body, false, line, 28.0);
    // The settings, where the port was chosen, cannot be opened without a node.
    if matches!(error, NoticeText::Detailed("error-port", _)) {
        if buttons(ui, &[(ButtonKind::Secondary, None, &tr("people-broken-port"))]).is_some() {
            out.push(Action::ResetPort);
        }
        ui.add_space(8.0);
    }
    // With an empty path, the backend retries the profile that it was opening.
    let tried = scene.state.profile.folder.clone().unwrap_or_default();
    let (again, copy, folder) =
        (tr("people-broken-again"), tr("people-broken-copy"), tr("people-broken-folder"));
    let mut all = vec![
        (ButtonKind::Primary, Some(Icon::RotateCcw), &*again),
        (ButtonKind::Secondary, Some(Icon::Copy), &*copy),
    ];
    if !tried.as_os_str().is_empty() {
        all.push((ButtonKind::Secondary, Some(Icon::Folder), &*folder));
    }
    for (at, one) in all.into_iter().enumerate() {
        if at > 0 {
            ui.add_space(8.0);
        }
        if buttons(ui, &[one]).is_none() {
            continue;
        }
        out.push(match at {
            0 => Action::ChooseProfile(tried.clone()),
            1 => Action::Platform(PlatformCommand::Copy(line.to_owned())),
            _ => Action::Platform(PlatformCommand::Show(tried.clone())),
        });
    }
    if !tried.as_os_str().is_empty() {
        ui.add_space(8.0);
        restore::offer(ui, scene, out);
    }
}

/// Renders start-aligned content inside a centred column.
pub(super) fn in_column<R>(ui: &mut Ui, content: impl FnOnce(&mut Ui) -> R) -> R {
    let column = LayoutDirection::of(ui).column();
    ui.allocate_ui_with_layout(vec2(ui.available_width(), 0.0), column, content).inner
}
