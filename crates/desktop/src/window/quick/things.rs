//! The palette's items: people, commands and settings.

use tortalk_client::words::safety::Stand;

use crate::look::icons::Icon;
use crate::look::widgets::{Face, Lead};
use crate::say;
use crate::state::{Action, Dialog, Machine, Page, PersonId};
use crate::window::Scene;
use crate::window::settings::Part;
use crate::window::side::Names;
use crate::window::side::find::{Fit, fit, fold};

/// Number of people shown before anything is typed.
const PEOPLE: usize = 5;
/// Maximum number of results. Typing more narrows them.
const ROWS_MAX: usize = 40;

/// A palette item.
pub(super) struct Thing<'a> {
    /// The leading icon or avatar.
    pub(super) lead: Lead<'a>,
    /// The label.
    pub(super) words: String,
    /// Additional search keywords.
    also: String,
    /// The keyboard shortcut.
    pub(super) keys: &'static str,
    /// The key under which its uses are counted.
    pub(super) key: String,
    /// The command to run.
    pub(super) does: Does,
}

/// The command of a palette item.
pub(super) enum Does {
    /// An action that is also available elsewhere.
    Act(Action),
    /// Opens the settings at this entry.
    Set(Part),
}

/// Returns the items that match the query, ordered by match quality and then by use count.
pub(super) fn found<'a>(scene: Scene<'a>, names: &Names, typed: &str) -> Vec<Thing<'a>> {
    let typed = fold(typed);
    let mut all = people(scene, names, typed.is_empty());
    all.extend(actions(scene));
    if !typed.is_empty() {
        all.extend(Part::ALL.iter().map(|part| setting(scene, *part)));
    }
    let used = &scene.state.notes.used;
    let mut fitting: Vec<(Fit, Thing<'a>)> = all
        .into_iter()
        .filter_map(|thing| {
            let by_name = fit(&fold(&thing.words), &typed);
            // Keyword matches rank below label matches.
            let by_other = || fit(&fold(&thing.also), &typed).map(|_| Fit::Inside);
            Some((by_name.or_else(by_other)?, thing))
        })
        .collect();
    fitting.sort_by_key(|(fit, thing)| {
        (*fit, std::cmp::Reverse(used.get(&thing.key).copied().unwrap_or_default()))
    });
    fitting.truncate(ROWS_MAX);
    fitting.into_iter().map(|(_, thing)| thing).collect()
}

fn people<'a>(scene: Scene<'a>, names: &Names, few: bool) -> Vec<Thing<'a>> {
    let state = scene.state;
    let most = if few { PEOPLE } else { usize::MAX };
    let mut all: Vec<Thing<'_>> = Vec::new();
    for person in state.chats().into_iter().take(most) {
        all.push(who(names, &person.id, &person.name, Page::Chat(person.id.clone())));
    }
    if !few {
        let named = state.nearby.values().filter(|near| !near.name.is_empty());
        all.extend(
            named.map(|near| who(names, &near.id, &near.name, Page::Hello(near.id.clone()))),
        );
    }
    all
}

fn who<'a>(names: &Names, id: &'a PersonId, name: &'a str, page: Page) -> Thing<'a> {
    let digits = names.digits(name, id.as_str());
    Thing {
        lead: Lead::Face(Face { key: id.as_str().as_bytes(), name }),
        words: digits.map_or_else(|| name.to_owned(), |digits| format!("{name} {digits}")),
        also: String::new(),
        keys: "",
        key: id.as_str().to_owned(),
        does: Does::Act(Action::Go(page)),
    }
}

fn actions(scene: Scene<'_>) -> Vec<Thing<'_>> {
    let state = scene.state;
    let thing = |icon, id: &str, keys, action| Thing {
        lead: Lead::Icon(icon),
        words: scene.words.say(id).into_owned(),
        also: String::new(),
        keys,
        key: id.to_owned(),
        does: Does::Act(action),
    };
    let off = matches!(state.stand(), Stand::Off | Stand::TurningOff);
    let safety = if off { "side-palette-safety-on" } else { "side-palette-safety-off" };
    let mut all = vec![
        thing(Icon::UserRoundPlus, "side-add", "Ctrl N", Action::Ask(Dialog::Add)),
        thing(Icon::Shield, safety, "", Action::Safety(off)),
        thing(Icon::Shield, "side-safety", "", Action::Go(Page::Safety)),
        thing(Icon::Wifi, "side-why-nobody", "", Action::Go(Page::Network)),
        thing(Icon::Settings, "settings", "Ctrl ,", Action::Go(Page::Settings)),
        thing(Icon::Keyboard, "side-keys", "Ctrl /", Action::Ask(Dialog::Keys)),
    ];
    if !state.me.invite.is_empty() {
        let copy = Action::Machine(Machine::Copy(state.me.invite.clone()));
        all.push(thing(Icon::Copy, "side-palette-copy-invite", "", copy));
    }
    if state.can_lock() {
        all.push(thing(Icon::Lock, "settings-lock-now", "Ctrl L", Action::Lock));
    }
    if let Some(who) = state.open_chat().filter(|who| state.people.contains_key(*who)) {
        let name = state.name_of(who);
        let muted = state.notes.is_muted(who);
        let about = |icon, id: &str, words, action| Thing { words, ..thing(icon, id, "", action) };
        let really = say!(scene.words, "side-really", name = name);
        all.push(about(
            Icon::BadgeCheck,
            "side-really",
            really,
            Action::Ask(Dialog::Verify(who.clone())),
        ));
        let words = format!("{}: {name}", scene.words.say("contact-title"));
        all.push(about(
            Icon::UserRound,
            "contact-title",
            words,
            Action::Go(Page::Contact(who.clone())),
        ));
        let (id, icon) =
            if muted { ("side-unmute", Icon::Bell) } else { ("side-mute", Icon::BellOff) };
        let words = format!("{}: {name}", scene.words.say(id));
        all.push(about(icon, id, words, Action::Mute(who.clone(), !muted)));
    }
    all.push(thing(Icon::HeartHandshake, "settings-credits", "", Action::Go(Page::Credits)));
    all.push(thing(Icon::LogOut, "side-palette-quit", "", Action::Machine(Machine::Quit)));
    all
}

fn setting(scene: Scene<'_>, part: Part) -> Thing<'static> {
    Thing {
        lead: Lead::Icon(Icon::SlidersHorizontal),
        words: scene.words.say(part.title()).into_owned(),
        also: part.also().map(|id| scene.words.say(id).into_owned()).unwrap_or_default(),
        keys: "",
        key: part.title().to_owned(),
        does: Does::Set(part),
    }
}
