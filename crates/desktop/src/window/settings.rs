//! Settings, why nobody is there, and what others made.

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

/// What these pages remember between frames.
#[derive(Default)]
pub struct Memory {
    /// What was changed last: what is wrong with it stands there.
    changed: Option<Part>,
    /// What is wrong with what was to be changed, by the id of its text: the node was not
    /// asked.
    mistake: Option<(Part, &'static str)>,
    /// What somebody looked for, until they do something.
    marked: Option<Part>,
    /// The list of choices that is open.
    choosing: Option<Part>,
    /// Lists that are open.
    unfolded: Vec<Part>,
    /// What is typed into a field, while it differs from what holds.
    typed: Option<(Part, String)>,
    passphrase: Option<passphrase::Form>,
    recovery: Option<(Part, recovery::Form)>,
    relay: further::Form,
    network: network::Memory,
}

/// Shows a setting when the page is painted next.
pub fn open_at(ctx: &Context, part: Part) {
    ctx.data_mut(|data| data.insert_temp(looked_for(), part));
}

fn looked_for() -> Id {
    Id::unique("tortalk setting")
}

/// What the parts of a page need.
struct Desk<'a, 'b> {
    scene: Scene<'a>,
    memory: &'b mut Memory,
    out: &'b mut Vec<Action>,
}

impl Desk<'_, '_> {
    /// Changes something; what is wrong with it is shown at `part`.
    fn change(&mut self, part: Part, action: Action) {
        self.memory.changed = Some(part);
        self.memory.mistake = None;
        self.out.push(action);
    }

    /// What is wrong with what was changed last, if it was this.
    fn wrong(&self, part: Part) -> Option<String> {
        if let Some((_, id)) = self.memory.mistake.filter(|(of, _)| *of == part) {
            return Some(self.scene.words.say(id).into_owned());
        }
        let notice = self.scene.state.notice.as_ref()?;
        let here = notice.about == About::Page && self.memory.changed == Some(part);
        here.then(|| notice.line.localize(self.scene.words))
    }

    /// A part of the page, with what is wrong with it below.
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

    /// What is typed into the field of `part`, if anything is.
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

/// Paints the settings.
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

/// Whether somebody presses something.
fn is_used(input: &InputState) -> bool {
    let pressed = |event: &Event| matches!(event, Event::Key { pressed: true, repeat: false, .. });
    input.pointer.any_pressed() || input.events.iter().any(pressed)
}

/// Paints what is known of this machine and its network.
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

/// Paints how it stands with Safety.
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

/// Paints the page of one contact.
pub fn contact(ui: &mut Ui, rect: Rect, who: &PersonId, scene: Scene<'_>, out: &mut Vec<Action>) {
    let Some(person) = scene.state.people.get(who) else { return };
    let mut memory = Memory::default();
    let mut desk = Desk { scene, memory: &mut memory, out };
    let title = scene.words.say("contact-title");
    page::show(ui, rect, &title, &mut desk, |ui, desk| contact::show(ui, desk, person));
}

/// Paints what others made, and under which licence.
pub fn credits(ui: &mut Ui, rect: Rect, scene: Scene<'_>, out: &mut Vec<Action>) {
    let mut memory = Memory::default();
    let mut desk = Desk { scene, memory: &mut memory, out };
    let title = scene.words.say("settings-credits");
    page::show(ui, rect, &title, &mut desk, credits::show);
}

impl Memory {
    /// Nobody looks at the settings: passphrases and codes that were typed are gone.
    pub fn leave(&mut self) {
        self.passphrase = None;
        self.recovery = None;
        // These are typed on another page.
        self.typed.take_if(|(part, _)| *part != Part::Bridges);
    }
}
