//! The settings, network diagnostics and credits pages.

use std::collections::BTreeMap;

use eframe::egui::{Event, InputState, Rect, Stroke, StrokeKind, Ui};

use super::ViewContext;
use super::setting_id::scroll_target_id;
use crate::design::theme;
use crate::state::{Action, NoticeScope, PersonId};

mod advanced;
mod avatar;
mod backup;
mod computer;
mod contact;
mod controls;
mod credits;
mod direct_link;
mod erase;
mod far_away;
mod finding;
mod guard;
mod invite;
mod join_requests;
mod network;
mod off_grid;
mod page;
mod passphrase;
mod people;
mod phones;
mod recovery;
mod relays;
mod safety;
mod sections;

mod storage;

pub use super::setting_id::{SettingId, open_at};
pub use erase::confirm_erase;
pub use guard::confirm_arming;
pub use invite::confirm_new_invite;
pub use join_requests::join_requests_page;
pub(super) use off_grid::uplink::{confirm_any_relay, confirm_sharing};

/// State of these pages that persists between frames.
#[derive(Default)]
pub struct SettingsViewState {
    /// The setting changed last. Any error is shown there.
    changed: Option<SettingId>,
    /// Message id of a local validation error, for a change that was not sent to the node.
    validation_error: Option<(SettingId, &'static str)>,
    /// The setting that the user searched for, highlighted until the next input.
    highlighted: Option<SettingId>,
    /// The setting whose drop-down is open.
    open_dropdown: Option<SettingId>,
    /// The expanded sections.
    expanded: Vec<SettingId>,
    /// The text typed into each field, while it differs from the stored value.
    typed: BTreeMap<SettingId, String>,
    passphrase: Option<passphrase::PassphraseForm>,
    backup: Option<backup::BackupForm>,
    /// The place of the setting that was asked for, until the end of the frame.
    scroll_to: Option<Rect>,
    /// The section that was chosen in the bar, until the page has scrolled to it.
    section: Option<usize>,
    recovery: Option<(SettingId, recovery::RecoveryForm)>,
    relay: relays::RelayForm,
    /// The URL of the relay whose removal waits for confirmation.
    relay_to_remove: Option<String>,
    network: network::NetworkPageState,
    uplink: off_grid::uplink::UplinkForm,
    phones_code: super::people::QrView,
}

/// The context passed to each section of a page.
struct SettingsContext<'a, 'b> {
    scene: ViewContext<'a>,
    memory: &'b mut SettingsViewState,
    out: &'b mut Vec<Action>,
}

impl SettingsContext<'_, '_> {
    /// Emits a change. Any resulting error is shown at `part`.
    fn change(&mut self, part: SettingId, action: Action) {
        self.memory.changed = Some(part);
        self.memory.validation_error = None;
        self.out.push(action);
    }

    /// Emits an action whose error belongs to the page, and not to the setting last changed.
    fn act(&mut self, action: Action) {
        self.memory.changed = None;
        self.out.push(action);
    }

    /// Returns the error of the last change, if it was to `part`.
    fn error_for(&self, part: SettingId) -> Option<String> {
        if let Some((_, id)) = self.memory.validation_error.filter(|(of, _)| *of == part) {
            return Some(self.scene.words.tr(id).into_owned());
        }
        let notice = self.scene.state.notice.as_ref()?;
        let here = notice.scope == NoticeScope::Page && self.memory.changed == Some(part);
        here.then(|| notice.line.localize(self.scene.words))
    }

    /// Renders a setting, with its error below it.
    fn show_setting(
        &mut self,
        ui: &mut Ui,
        part: SettingId,
        content: impl FnOnce(&mut Ui, &mut Self),
    ) {
        let top = ui.cursor().top();
        content(ui, self);
        if let Some(wrong) = self.error_for(part)
            && part.shows_error_below()
        {
            controls::error_line(ui, &wrong);
        }
        let place = Rect::from_x_y_ranges(ui.max_rect().x_range(), top..=ui.cursor().top());
        let asked = ui.data_mut(|data| {
            let asked = data.get_temp::<SettingId>(scroll_target_id()) == Some(part);
            if asked {
                data.remove::<SettingId>(scroll_target_id());
            }
            asked
        });
        if asked {
            self.memory.scroll_to = Some(place.expand(24.0));
            self.memory.highlighted = Some(part);
        }
        if self.memory.highlighted == Some(part) {
            let edge = Stroke::new(2.0, theme::of(ui).accent);
            ui.painter().rect_stroke(place, 12, edge, StrokeKind::Inside);
        }
    }

    /// Takes the text typed into the field of `part`, if any.
    fn take_typed(&mut self, part: SettingId) -> Option<String> {
        self.memory.typed.remove(&part)
    }

    fn is_expanded(&self, part: SettingId) -> bool {
        self.memory.expanded.contains(&part)
    }

    fn toggle_expanded(&mut self, part: SettingId) {
        if self.is_expanded(part) {
            self.memory.expanded.retain(|other| *other != part);
        } else {
            self.memory.expanded.push(part);
        }
    }
}

/// Renders the settings page.
pub fn show(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SettingsViewState,
    out: &mut Vec<Action>,
) {
    if let Some(part) = ui.data(|data| data.get_temp::<SettingId>(scroll_target_id())) {
        memory.expanded.extend(part.parent_section());
    } else if ui.input(any_press) {
        memory.highlighted = None;
    }
    let mut desk = SettingsContext { scene, memory, out };
    let title = scene.words.tr("settings");
    let rect = page::restart_bar(ui, rect, &mut desk);
    page::show(ui, rect, &title, &mut desk, |ui, desk| {
        page::notice(ui, desk);
        sections::show(ui, desk);
        advanced::show(ui, desk);
        erase::show(ui, desk);
    });
}

/// True if a key or pointer button was pressed.
fn any_press(input: &InputState) -> bool {
    let pressed = |event: &Event| matches!(event, Event::Key { pressed: true, repeat: false, .. });
    input.pointer.any_pressed() || input.events.iter().any(pressed)
}

/// Renders the diagnostics for this host and its network.
pub fn network(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SettingsViewState,
    out: &mut Vec<Action>,
) {
    let mut desk = SettingsContext { scene, memory, out };
    let title = scene.words.tr("settings-network");
    network::recheck_if_changed(ui, &mut desk);
    page::show(ui, rect, &title, &mut desk, network::show);
}

/// Renders the page for a place without internet.
pub(super) fn off_grid(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SettingsViewState,
    out: &mut Vec<Action>,
) {
    memory.changed.take_if(|part| *part != SettingId::OffGrid);
    let mut desk = SettingsContext { scene, memory, out };
    page::show(ui, rect, &scene.words.tr("offgrid-title"), &mut desk, off_grid::show);
}

/// Renders the page that lets phones join.
pub fn phones(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SettingsViewState,
    out: &mut Vec<Action>,
) {
    memory.changed = None;
    let mut desk = SettingsContext { scene, memory, out };
    page::show(ui, rect, &scene.words.tr("phones-title"), &mut desk, phones::show);
}

/// Renders the Safety page.
pub fn safety(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SettingsViewState,
    out: &mut Vec<Action>,
) {
    // An error must not be taken for that of a setting on another page, which would hide it.
    memory.changed.take_if(|part| *part != SettingId::Bridges);
    let mut desk = SettingsContext { scene, memory, out };
    let title = scene.words.tr("side-safety");
    let rect = page::restart_bar(ui, rect, &mut desk);
    page::show(ui, rect, &title, &mut desk, safety::show);
}

/// Renders a contact's details page.
pub fn contact(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let Some(person) = scene.state.people.get(who) else { return };
    let mut memory = SettingsViewState::default();
    let mut desk = SettingsContext { scene, memory: &mut memory, out };
    let title = scene.words.tr("contact-title");
    page::show(ui, rect, &title, &mut desk, |ui, desk| contact::show(ui, desk, person));
}

/// Renders the space that files take.
pub fn storage(ui: &mut Ui, rect: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let mut memory = SettingsViewState::default();
    let mut desk = SettingsContext { scene, memory: &mut memory, out };
    page::show(ui, rect, &scene.words.tr("files-storage"), &mut desk, storage::show);
}

/// Renders the user's devices.
pub(super) fn devices(ui: &mut Ui, rect: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let mut memory = SettingsViewState::default();
    let mut desk = SettingsContext { scene, memory: &mut memory, out };
    page::show(ui, rect, &scene.words.tr("devices-title"), &mut desk, |ui, desk| {
        super::devices::page(ui, scene, desk.out);
    });
}

/// Renders the third-party works and their licences.
pub fn credits(ui: &mut Ui, rect: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let mut memory = SettingsViewState::default();
    let mut desk = SettingsContext { scene, memory: &mut memory, out };
    let title = scene.words.tr("settings-credits");
    page::show(ui, rect, &title, &mut desk, credits::show);
}

impl SettingsViewState {
    /// Discards typed passphrases and codes when the settings page is not open.
    pub fn leave(&mut self) {
        self.passphrase = None;
        self.recovery = None;
        self.backup = None;
        self.relay_to_remove = None;
        // Bridges are typed on another page.
        self.typed.retain(|part, _| *part == SettingId::Bridges);
        self.validation_error.take_if(|(part, _)| *part == SettingId::Peers);
    }
}
