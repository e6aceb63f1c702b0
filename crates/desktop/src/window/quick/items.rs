//! The palette's items: people, commands and settings.

use tortalk_client::strings::safety::SafetySummary;

use crate::design::icons::Icon;
use crate::design::widgets::MenuIcon;
use crate::state::{Action, CallAction, Dialog, GroupDialog, Page, PersonId, PlatformCommand};
use crate::tr;
use crate::window::ViewContext;
use crate::window::commands::Command;
use crate::window::matching::{MatchQuality, fold, match_quality};
use crate::window::names::NameIndex;
use crate::window::people::portrait::Portrait;
use crate::window::settings::SettingId;

/// Number of people shown before anything is typed.
const PEOPLE: usize = 5;
/// Maximum number of results. Typing more narrows them.
const ROWS_MAX: usize = 40;

/// A palette item.
pub(super) struct PaletteItem {
    /// The leading icon or avatar.
    lead: Lead,
    /// The label.
    pub(super) label: String,
    /// Additional search keywords.
    keywords: String,
    /// The keyboard shortcut.
    pub(super) shortcut: Option<Command>,
    /// The key under which its uses are counted.
    pub(super) key: String,
    /// The command to run.
    pub(super) command: PaletteCommand,
}

/// The owned form of a [`MenuIcon`], since items outlive the frame.
enum Lead {
    Icon(Icon),
    Avatar(PersonId, String),
}

impl PaletteItem {
    /// Returns the leading icon or avatar.
    pub(super) fn lead<'a>(&'a self, scene: ViewContext<'a>) -> MenuIcon<'a> {
        match &self.lead {
            Lead::Icon(icon) => MenuIcon::Icon(*icon),
            Lead::Avatar(id, name) => MenuIcon::Avatar(scene.face(id, name)),
        }
    }
}

/// The command of a palette item.
pub(super) enum PaletteCommand {
    /// An action that is also available elsewhere.
    Action(Action),
    /// Opens the settings at this entry.
    OpenSetting(SettingId),
}

/// The message id of "Note to self", which is also the key of its item.
const NOTES_ID: &str = "chat-note-to-self";
/// With this many characters of "Note to self", the user means it rather than a person.
const NOTES_PREFIX_MIN: usize = 3;

/// Returns the items that match the query, ordered by match quality and then by use count.
pub(super) fn matching_items(scene: ViewContext<'_>, typed: &str) -> Vec<PaletteItem> {
    let typed = fold(typed);
    let mut all = people(scene, typed.is_empty());
    all.extend(actions(scene));
    if !typed.is_empty() {
        all.extend(SettingId::ALL.iter().map(|part| setting(scene, *part)));
    }
    let used = &scene.state.notes.used;
    let mut fitting: Vec<((bool, MatchQuality), PaletteItem)> = all
        .into_iter()
        .filter_map(|thing| {
            let by_name = match_quality(&fold(&thing.label), &typed).map(|fit| (false, fit));
            // Keyword matches rank below label matches.
            let by_other = || {
                let all = format!("{} {}", thing.keywords, thing.label);
                match_quality(&fold(&all), &typed).map(|fit| (true, fit))
            };
            Some((by_name.or_else(by_other)?, thing))
        })
        .collect();
    // Anybody can call themselves "Note to self", in the hope of receiving the user's notes.
    let notes = fold(&scene.words.tr(NOTES_ID));
    let asks_for_notes = typed.chars().count() >= NOTES_PREFIX_MIN && notes.starts_with(&typed);
    fitting.sort_by_cached_key(|(fit, thing)| {
        let is_not_asked_for = !(asks_for_notes && thing.key == NOTES_ID);
        let may_imitate_notes =
            matches!(thing.lead, Lead::Avatar(..)) && fold(&thing.label).contains(&notes);
        let uses = used.get(&thing.key).copied().unwrap_or_default();
        (is_not_asked_for, may_imitate_notes, *fit, std::cmp::Reverse(uses))
    });
    fitting.truncate(ROWS_MAX);
    fitting.into_iter().map(|(_, thing)| thing).collect()
}

fn people(scene: ViewContext<'_>, few: bool) -> Vec<PaletteItem> {
    let state = scene.state;
    let most = if few { PEOPLE } else { usize::MAX };
    let mut all: Vec<PaletteItem> = Vec::new();
    let chats = if few { state.chats() } else { state.all_chats() };
    // "Note to self" is among the commands, where it is always listed.
    for person in chats.into_iter().filter(|person| !person.id.is_note_to_self()).take(most) {
        all.push(person_item(scene.names, &person.id, &person.name, Page::Chat(person.id.clone())));
    }
    if !few {
        let named = state.nearby.values().filter(|near| !near.name.is_empty());
        all.extend(named.map(|near| {
            let has_asked = state.requests.iter().any(|one| one.identity == near.id.as_str());
            let page = if has_asked { Page::Request } else { Page::Hello };
            let item = person_item(scene.names, &near.id, &near.name, page(near.id.clone()));
            PaletteItem { label: Portrait::of_stranger(scene, &near.id).label(), ..item }
        }));
    }
    all
}

fn person_item(names: &NameIndex, id: &PersonId, name: &str, page: Page) -> PaletteItem {
    let digits = names.digits(name, id.as_str());
    PaletteItem {
        lead: Lead::Avatar(id.clone(), name.to_owned()),
        label: digits.map_or_else(|| name.to_owned(), |digits| format!("{name} {digits}")),
        keywords: String::new(),
        shortcut: None,
        key: id.as_str().to_owned(),
        command: PaletteCommand::Action(Action::Navigate(page)),
    }
}

fn actions(scene: ViewContext<'_>) -> Vec<PaletteItem> {
    let state = scene.state;
    let thing = |icon, id: &str, keys, action| PaletteItem {
        lead: Lead::Icon(icon),
        label: scene.words.tr(id).into_owned(),
        keywords: String::new(),
        shortcut: keys,
        key: id.to_owned(),
        command: PaletteCommand::Action(action),
    };
    let off = matches!(state.safety_status(), SafetySummary::Off | SafetySummary::TurningOff);
    let safety = if off { "side-palette-safety-on" } else { "side-palette-safety-off" };
    let mut all = vec![
        thing(Icon::UserRoundPlus, "side-add", None, Action::OpenDialog(Dialog::Add)),
        thing(Icon::Shield, safety, None, Action::Safety(off)),
        thing(Icon::Shield, "side-safety", None, Action::Navigate(Page::Safety)),
        thing(Icon::Wifi, "side-why-nobody", None, Action::Navigate(Page::Network)),
        thing(
            Icon::Settings,
            "settings",
            Some(Command::Settings),
            Action::Navigate(Page::Settings),
        ),
        thing(
            Icon::Keyboard,
            "side-keys",
            Some(Command::Shortcuts),
            Action::OpenDialog(Dialog::Shortcuts),
        ),
        thing(
            Icon::NotebookPen,
            NOTES_ID,
            None,
            Action::Navigate(Page::Chat(PersonId::note_to_self())),
        ),
    ];
    all.push(thing(Icon::Copy, "side-palette-copy-invite", None, Action::CopyInvite));
    all.push(thing(
        Icon::Users,
        "view-group-new",
        None,
        Action::OpenDialog(Dialog::Group(GroupDialog::Create)),
    ));
    if state.can_lock() {
        all.push(thing(Icon::Lock, "settings-lock-now", Some(Command::Lock), Action::Lock));
    }
    if let Some(who) = state
        .open_chat()
        .filter(|who| state.people.contains_key(*who) && state.group(who).is_none())
    {
        let name = state.name_of(who);
        let muted = state.notes.is_muted(who);
        let about = |icon, id: &str, words, action| PaletteItem {
            label: words,
            ..thing(icon, id, None, action)
        };
        let really = tr!(scene.words, "side-really", name = name);
        all.push(about(
            Icon::BadgeCheck,
            "side-really",
            really,
            Action::OpenDialog(Dialog::Verify(who.clone())),
        ));
        let words = format!("{}: {name}", scene.words.tr("contact-title"));
        all.push(about(
            Icon::UserRound,
            "contact-title",
            words,
            Action::Navigate(Page::Contact(who.clone())),
        ));
        let (id, icon) =
            if muted { ("side-unmute", Icon::Bell) } else { ("side-mute", Icon::BellOff) };
        let words = format!("{}: {name}", scene.words.tr(id));
        all.push(about(icon, id, words, Action::Mute(who.clone(), !muted)));
        if state.offers_call(who) {
            let (keys, call) = (Some(Command::Call), Action::Call(CallAction::Place(who.clone())));
            let label = format!("{}: {name}", scene.words.tr("call-start"));
            all.push(PaletteItem { label, ..thing(Icon::Phone, "call-start", keys, call) });
        }
    }
    // Not "Answer": typing and Enter must never open the microphone to a caller.
    if let Some(call) = state.call() {
        let (mute, end) = (CallAction::Mute(!call.muted), CallAction::HangUp);
        all.push(thing(Icon::MicOff, "call-keys-mute", Some(Command::Mute), Action::Call(mute)));
        all.push(thing(Icon::PhoneOff, "call-keys-end", Some(Command::HangUp), Action::Call(end)));
    }
    let open_manual = Action::Platform(PlatformCommand::OpenManual);
    all.push(thing(Icon::CircleQuestionMark, "settings-help", Some(Command::Help), open_manual));
    all.push(thing(
        Icon::HeartHandshake,
        "settings-credits",
        None,
        Action::Navigate(Page::Credits),
    ));
    all.push(thing(
        Icon::LogOut,
        "side-palette-quit",
        Some(Command::Quit),
        Action::Platform(PlatformCommand::Quit),
    ));
    all
}

fn setting(scene: ViewContext<'_>, part: SettingId) -> PaletteItem {
    PaletteItem {
        lead: Lead::Icon(Icon::SlidersHorizontal),
        label: scene.words.tr(part.title()).into_owned(),
        keywords: part.keywords().map(|id| scene.words.tr(id).into_owned()).unwrap_or_default(),
        shortcut: None,
        key: part.title().to_owned(),
        command: PaletteCommand::OpenSetting(part),
    }
}
