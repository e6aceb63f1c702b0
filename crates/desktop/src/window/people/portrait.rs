//! A person's face and name, with the engine's marks that tell look-alikes apart.

use std::sync::Arc;

use eframe::egui::{Color32, Galley, Pos2, Rect, Ui, Vec2, pos2, vec2};
use tortalk_node::control::protocol::{Author, Face, MemberLine};
use unicode_segmentation::UnicodeSegmentation as _;

use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, galley, name_color, paint};
use crate::state::PersonId;
use crate::window::ViewContext;

/// The number of letters of a name that shares its line with other words.
const SHORT_NAME_LETTERS: usize = 16;
const GAP: f32 = 6.0;
/// The room for the icon before a warning, or after a verified name.
const SIGN: f32 = 16.0;

/// The display of a person.
pub(in crate::window) struct Portrait {
    pub(in crate::window) id: PersonId,
    pub(in crate::window) name: String,
    pub(in crate::window) digits: Option<String>,
    pub(in crate::window) warning: Option<String>,
    hue: Option<u16>,
    is_verified: bool,
    /// True if the name is the engine's plain text, whose end may be a mark.
    is_plain: bool,
}

/// A laid-out name. Only the name is ever shortened, or an impostor could push the marks out.
pub(in crate::window) struct NameTag {
    name: Arc<Galley>,
    digits: Option<Arc<Galley>>,
    is_verified: bool,
    warning: Option<Arc<Galley>>,
    is_warning_below: bool,
}

impl Portrait {
    pub(in crate::window) fn of_face(scene: ViewContext<'_>, identity: &str, face: &Face) -> Self {
        let id = PersonId::new(identity);
        // The engine marks strangers. The user may also have given two contacts one name.
        let is_contact = |other: &str| {
            scene.state.people.get(&PersonId::new(other)).is_some_and(|one| !one.is_group)
        };
        let namesake =
            || scene.names.digits_among(&face.name, identity, is_contact).map(str::to_owned);
        Self {
            name: face.name.clone(),
            digits: face.digits.clone().or_else(|| namesake().filter(|_| face.is_contact)),
            warning: face.warning.as_ref().map(|warning| scene.words.text(warning)),
            hue: Some(face.hue),
            is_verified: face.verified,
            is_plain: false,
            id,
        }
    }

    pub(in crate::window) fn of_author(scene: ViewContext<'_>, author: &Author) -> Self {
        Self::new(scene, &author.identity, &author.name, author.face.as_deref())
    }

    /// Somebody who is nearby or has sent a request. An older node sends no face for them.
    pub(in crate::window) fn of_stranger(scene: ViewContext<'_>, who: &PersonId) -> Self {
        let name = scene.state.name_of(who);
        let mut person = match scene.state.strangers.get(who.as_str()) {
            Some(face) => Self::of_face(scene, who.as_str(), face),
            None => Self {
                digits: scene.names.digits(name, who.as_str()).map(str::to_owned),
                is_plain: false,
                ..Self::new(scene, who.as_str(), name, None)
            },
        };
        if name.trim().is_empty() {
            person.name = scene.words.tr("side-somebody").into_owned();
        }
        person
    }

    pub(in crate::window) fn of_member(scene: ViewContext<'_>, member: &MemberLine) -> Self {
        let person = Self::new(scene, &member.identity, &member.name, member.face.as_ref());
        if !member.is_me {
            return person;
        }
        let name = scene.words.tr("view-group-you").into_owned();
        Self { name, digits: None, warning: None, is_verified: false, ..person }
    }

    /// An older node sends no face.
    pub(in crate::window) fn new(
        scene: ViewContext<'_>,
        identity: &str,
        name: &str,
        face: Option<&Face>,
    ) -> Self {
        if let Some(face) = face {
            return Self::of_face(scene, identity, face);
        }
        let id = PersonId::new(identity);
        let contact = scene.state.people.get(&id);
        Self {
            name: name.to_owned(),
            digits: contact
                .and_then(|one| scene.names.digits(&one.name, identity))
                .map(str::to_owned),
            warning: None,
            hue: None,
            is_verified: contact.is_some_and(|one| scene.state.is_verified(one)),
            is_plain: contact.is_none(),
            id,
        }
    }

    /// True if they could be taken for somebody else.
    pub(in crate::window) const fn is_look_alike(&self) -> bool {
        self.digits.is_some() || self.warning.is_some()
    }

    /// Returns the name with its marks, as plain text.
    pub(in crate::window) fn label(&self) -> String {
        self.with_marks(&self.name)
    }

    /// Like [`Self::label`], with a long name shortened.
    pub(in crate::window) fn short_label(&self) -> String {
        match self.name.grapheme_indices(true).nth(SHORT_NAME_LETTERS) {
            Some((end, _)) if !self.is_plain => self.with_marks(&format!("{}…", &self.name[..end])),
            _ => self.label(),
        }
    }

    /// Paints the face. `behind` is the colour that sets off the "?" of a look-alike.
    pub(in crate::window) fn paint(
        &self,
        ui: &Ui,
        scene: ViewContext<'_>,
        center: Pos2,
        size: f32,
        behind: Color32,
    ) {
        let (t, me) = (theme::of(ui), &scene.state.me);
        let mut seed = scene.face(&self.id, if self.id == me.id { &me.name } else { &self.name });
        seed.hue = self.hue.or(seed.hue);
        widgets::avatar(ui, center, size, &seed);
        if self.warning.is_some() {
            let at = center + LayoutDirection::of(ui).v(0.4 * size, 0.38 * size);
            ui.painter().circle_filled(at, 9.0, behind);
            ui.painter().circle_filled(at, 7.0, t.warn);
            widgets::line(ui, at, Anchor::Middle, Typography::Label, t.page, "?", 16.0);
        }
    }

    fn with_marks(&self, name: &str) -> String {
        let digits = self.digits.iter().map(|digits| format!(" {digits}"));
        let warning = self.warning.iter().map(|warning| format!(" ({warning})"));
        [name.to_owned()].into_iter().chain(digits).chain(warning).collect()
    }
}

impl NameTag {
    /// Lays out the coloured name above a run of messages.
    pub(in crate::window) fn byline(ui: &Ui, person: &Portrait, room: f32) -> Self {
        let ink = person
            .hue
            .map_or_else(|| theme::of(ui).accent, |hue| name_color(ui.visuals().dark_mode, hue));
        let mut tag = Self::new(ui, person, (Typography::Label, ink), false, room);
        tag.is_warning_below = tag.first_line().x + GAP + tag.warning_size().x > room;
        tag
    }

    /// Lays out the name in a row of a list, with any warning below it.
    pub(in crate::window) fn in_row(ui: &Ui, person: &Portrait, room: f32) -> Self {
        Self::new(ui, person, (Typography::Body, theme::of(ui).text), person.is_verified, room)
    }

    pub(in crate::window) fn size(&self) -> Vec2 {
        let (first, warning) = (self.first_line(), self.warning_size());
        match (&self.warning, self.is_warning_below) {
            (None, _) => first,
            (Some(_), true) => vec2(first.x.max(warning.x), first.y + warning.y),
            (Some(_), false) => vec2(first.x + GAP + warning.x, first.y),
        }
    }

    /// Paints it vertically centred in a row, at a distance from the start.
    pub(in crate::window) fn paint_in(&self, ui: &Ui, row: Rect, from: f32) {
        self.paint(ui, LayoutDirection::of(ui).at(row, from, (row.height() - self.size().y) / 2.0));
    }

    /// Paints it from its top corner at the start, and returns its rectangle.
    pub(in crate::window) fn paint(&self, ui: &Ui, corner: Pos2) -> Rect {
        let (t, side, first) = (theme::of(ui), LayoutDirection::of(ui), self.first_line());
        let all = Rect::from_two_pos(corner, corner + side.v(self.size().x, self.size().y));
        let put = |x: f32, y: f32, text: &Arc<Galley>| {
            paint(
                ui,
                pos2(side.between(all, x, x + text.size().x).left(), all.top() + y),
                Arc::clone(text),
            );
        };
        put(0.0, 0.0, &self.name);
        if let Some(digits) = &self.digits {
            put(self.name.size().x + GAP, (first.y - digits.size().y) / 2.0, digits);
        }
        if self.is_verified {
            icon(
                ui,
                side.at(all, first.x - SIGN / 2.0, first.y / 2.0),
                14.0,
                Icon::BadgeCheck,
                t.good,
            );
        }
        if let Some(warning) = &self.warning {
            let (x, y) = if self.is_warning_below { (0.0, first.y) } else { (first.x + GAP, 0.0) };
            icon(ui, side.at(all, x + 6.0, y + 8.0), 12.0, Icon::TriangleAlert, t.warn);
            put(x + SIGN, y, warning);
        }
        all
    }

    fn new(
        ui: &Ui,
        person: &Portrait,
        (style, ink): (Typography, Color32),
        is_verified: bool,
        room: f32,
    ) -> Self {
        let t = theme::of(ui);
        let digits = person
            .digits
            .as_ref()
            .map(|digits| galley(ui, Typography::Small, t.soft, digits, room * 0.75, usize::MAX));
        let taken = digits.as_ref().map_or(0.0, |digits| digits.size().x + GAP)
            + if is_verified { GAP + SIGN } else { 0.0 };
        let warning = person
            .warning
            .as_ref()
            .map(|text| galley(ui, Typography::Label, t.warn, text, room - SIGN, usize::MAX));
        let name =
            galley(ui, style, ink, &person.name, room - taken, if person.is_plain { 4 } else { 1 });
        Self { name, digits, is_verified, warning, is_warning_below: true }
    }

    fn first_line(&self) -> Vec2 {
        let digits =
            self.digits.as_ref().map_or(Vec2::ZERO, |digits| digits.size() + vec2(GAP, 0.0));
        let sign = if self.is_verified { GAP + SIGN } else { 0.0 };
        vec2(self.name.size().x + digits.x + sign, self.name.size().y.max(digits.y))
    }

    fn warning_size(&self) -> Vec2 {
        self.warning.as_ref().map_or(Vec2::ZERO, |warning| warning.size() + vec2(SIGN, 0.0))
    }
}
