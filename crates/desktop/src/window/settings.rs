//! The settings, network diagnostics and credits pages.

use eframe::egui::{Align, Context, Event, Id, InputState, Rect, Stroke, StrokeKind, Ui};

use super::Scene;
use crate::look::theme;
use crate::state::{About, Action, PersonId};

mod computer;
mod contact;
mod controls;
mod credits;
mod finding;
mod further;
mod more;
mod network;
mod page;
mod part;
mod passphrase;
mod people;
mod recovery;
mod safety;
mod strength;

pub use part::Part;

/// State of these pages that persists between frames.
#[derive(Default)]
pub struct Memory {
    /// The setting changed last. Any error is shown there.
    changed: Option<Part>,
    /// Message id of a local validation error, for a change that was not sent to the node.
    mistake: Option<(Part, &'static str)>,
    /// The setting that the user searched for, highlighted until the next input.
    marked: Option<Part>,
    /// The setting whose drop-down is open.
    choosing: Option<Part>,
    /// The expanded sections.
    unfolded: Vec<Part>,
    /// Text typed into a field, while it differs from the stored value.
    typed: Option<(Part, String)>,
    passphrase: Option<passphrase::Form>,
    recovery: Option<(Part, recovery::Form)>,
    relay: further::Form,
    network: network::Memory,
}

/// Scrolls to a setting the next time the page is rendered.
pub fn open_at(ctx: &Context, part: Part) {
    ctx.data_mut(|data| data.insert_temp(looked_for(), part));
}

fn looked_for() -> Id {
    Id::unique("tortalk setting")
}

/// The context passed to each section of a page.
struct Desk<'a, 'b> {
    scene: Scene<'a>,
    memory: &'b mut Memory,
    out: &'b mut Vec<Action>,
}

impl Desk<'_, '_> {
    /// Emits a change. Any resulting error is shown at `part`.
    fn change(&mut self, part: Part, action: Action) {
        self.memory.changed = Some(part);
        self.memory.mistake = None;
        self.out.push(action);
    }

    /// Returns the error of the last change, if it was to `part`.
    fn wrong(&self, part: Part) -> Option<String> {
        if let Some((_, id)) = self.memory.mistake.filter(|(of, _)| *of == part) {
            return Some(self.scene.words.say(id).into_owned());
        }
        let notice = self.scene.state.notice.as_ref()?;
        let here = notice.about == About::Page && self.memory.changed == Some(part);
        here.then(|| notice.line.localize(self.scene.words))
    }

    /// Renders a setting, with its error below it.
    fn part(&mut self, ui: &mut Ui, part: Part, content: impl FnOnce(&mut Ui, &mut Self)) {
        let top = ui.cursor().top();
        content(ui, self);
        if let Some(wrong) = self.wrong(part)
            && part.says_what_is_wrong()
        {
            controls::fault(ui, &wrong);
        }
        let place = Rect::from_x_y_ranges(ui.max_rect().x_range(), top..=ui.cursor().top());
        let asked = ui.data_mut(|data| {
            let asked = data.get_temp::<Part>(looked_for()) == Some(part);
            if asked {
                data.remove::<Part>(looked_for());
            }
            asked
        });
        if asked {
            ui.scroll_to_rect(place.expand(24.0), Some(Align::Center));
            self.memory.marked = Some(part);
        }
        if self.memory.marked == Some(part) {
            let edge = Stroke::new(2.0, theme::of(ui).accent);
            ui.painter().rect_stroke(place, 12, edge, StrokeKind::Inside);
        }
    }

    /// Takes the text typed into the field of `part`, if any.
    fn typed(&mut self, part: Part) -> Option<String> {
        self.memory.typed.take_if(|(of, _)| *of == part).map(|(_, text)| text)
    }

    fn is_unfolded(&self, part: Part) -> bool {
        self.memory.unfolded.contains(&part)
    }

    fn fold(&mut self, part: Part) {
        if self.is_unfolded(part) {
            self.memory.unfolded.retain(|other| *other != part);
        } else {
            self.memory.unfolded.push(part);
        }
    }
}

/// Renders the settings page.
pub fn show(ui: &mut Ui, rect: Rect, scene: Scene<'_>, memory: &mut Memory, out: &mut Vec<Action>) {
    if let Some(part) = ui.data(|data| data.get_temp::<Part>(looked_for())) {
        memory.unfolded.extend(part.within());
    } else if ui.input(is_used) {
        memory.marked = None;
    }
    let mut desk = Desk { scene, memory, out };
    let title = scene.words.say("settings");
    let rect = page::restart(ui, rect, &mut desk);
    page::show(ui, rect, &title, &mut desk, |ui, desk| {
        page::notice(ui, desk);
        people::show(ui, desk);
        computer::show(ui, desk);
        recovery::show(ui, desk);
        further::show(ui, desk);
        more::show(ui, desk);
    });
}

/// True if a key or pointer button was pressed.
fn is_used(input: &InputState) -> bool {
    let pressed = |event: &Event| matches!(event, Event::Key { pressed: true, repeat: false, .. });
    input.pointer.any_pressed() || input.events.iter().any(pressed)
}

/// Renders the diagnostics for this host and its network.
pub fn network(
    ui: &mut Ui,
    rect: Rect,
    scene: Scene<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let mut desk = Desk { scene, memory, out };
    let title = scene.words.say("settings-network");
    network::look_again(&mut desk);
    page::show(ui, rect, &title, &mut desk, network::show);
}

/// Renders the Safety page.
pub fn safety(
    ui: &mut Ui,
    rect: Rect,
    scene: Scene<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let mut desk = Desk { scene, memory, out };
    let title = scene.words.say("side-safety");
    let rect = page::restart(ui, rect, &mut desk);
    page::show(ui, rect, &title, &mut desk, safety::show);
}

/// Renders a contact's details page.
pub fn contact(ui: &mut Ui, rect: Rect, who: &PersonId, scene: Scene<'_>, out: &mut Vec<Action>) {
    let Some(person) = scene.state.people.get(who) else { return };
    let mut memory = Memory::default();
    let mut desk = Desk { scene, memory: &mut memory, out };
    let title = scene.words.say("contact-title");
    page::show(ui, rect, &title, &mut desk, |ui, desk| contact::show(ui, desk, person));
}

/// Renders the third-party works and their licences.
pub fn credits(ui: &mut Ui, rect: Rect, scene: Scene<'_>, out: &mut Vec<Action>) {
    let mut memory = Memory::default();
    let mut desk = Desk { scene, memory: &mut memory, out };
    let title = scene.words.say("settings-credits");
    page::show(ui, rect, &title, &mut desk, credits::show);
}

impl Memory {
    /// Discards typed passphrases and codes when the settings page is not open.
    pub fn leave(&mut self) {
        self.passphrase = None;
        self.recovery = None;
        // Bridges are typed on another page.
        self.typed.take_if(|(part, _)| *part != Part::Bridges);
    }
}
