//! The emoji picker: search, categories, skin tones and recently used emoji.

use eframe::egui::{Align2, FontFamily, FontId, Rect, Response, ScrollArea, Sense, Ui, vec2};
use emojis::{Emoji, EmojiVersion, Group, SkinTone};

use super::ChatContext;
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::text::emoji::FAMILY;
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{
    self, Field, click_area, enter_pressed, focus_by_default, focus_ring, hover, tooltip,
};
use crate::state::Action;

const COLUMNS: usize = 9;
const CELL: f32 = 34.0;
const VISIBLE_ROWS: f32 = 6.0;
/// The newest version that the bundled font covers.
const FONT_VERSION: EmojiVersion = EmojiVersion::new(15, 0);

/// Each category with the emoji on its tab and the id of its name.
const CATEGORIES: [(Group, &str, &str); COLUMNS] = [
    (Group::SmileysAndEmotion, "😀", "talk-emoji-smileys"),
    (Group::PeopleAndBody, "👋", "talk-emoji-people"),
    (Group::AnimalsAndNature, "🐻", "talk-emoji-nature"),
    (Group::FoodAndDrink, "🍎", "talk-emoji-food"),
    (Group::TravelAndPlaces, "🚗", "talk-emoji-travel"),
    (Group::Activities, "⚽", "talk-emoji-activities"),
    (Group::Objects, "💡", "talk-emoji-objects"),
    (Group::Symbols, "🔣", "talk-emoji-symbols"),
    (Group::Flags, "🏁", "talk-emoji-flags"),
];

/// The skin tones, in the order of [`crate::state::Notes::skin_tone`].
const TONES: [SkinTone; 6] = [
    SkinTone::Default,
    SkinTone::Light,
    SkinTone::MediumLight,
    SkinTone::Medium,
    SkinTone::MediumDark,
    SkinTone::Dark,
];

/// The state of an open picker.
#[derive(Default)]
pub(super) struct Picker {
    query: String,
    category: usize,
    has_focused: bool,
}

/// The result of one frame of the picker.
pub(super) enum PickerOutcome {
    Open,
    Closed,
    Picked(&'static str),
}

impl Picker {
    /// Paints the picker next to `button`.
    pub(super) fn show(
        &mut self,
        ui: &Ui,
        button: Rect,
        talk: &ChatContext<'_>,
        out: &mut Vec<Action>,
    ) -> PickerOutcome {
        let mut picked = None;
        let width = COLUMNS as f32 * CELL + 32.0;
        let close = widgets::popup(ui, "emoji picker", button, width, |ui| {
            picked = self.content(ui, talk, out);
        });
        match picked {
            Some(emoji) => {
                out.push(Action::UseEmoji(emoji.as_str()));
                PickerOutcome::Picked(emoji.as_str())
            }
            None if close => PickerOutcome::Closed,
            None => PickerOutcome::Open,
        }
    }

    fn content(
        &mut self,
        ui: &mut Ui,
        talk: &ChatContext<'_>,
        out: &mut Vec<Action>,
    ) -> Option<&'static Emoji> {
        let (words, notes) = (talk.scene.words, &talk.scene.state.notes);
        let tone_index = notes.skin_tone % TONES.len();
        let toned = |emoji| with_tone(emoji, tone_index);

        let (top, _) = ui.allocate_exact_size(vec2(ui.available_width(), 36.0), Sense::hover());
        let (field_rect, tone_rect) = LayoutDirection::of(ui).split(top, top.width() - CELL - 4.0);
        let hint = words.tr("talk-emoji-search");
        let field = Field::new(&mut self.query, &hint).icon(Icon::Search).show_in(ui, field_rect);
        let is_entered = enter_pressed(ui, &field);
        // A popup is measured invisibly first, and cannot take the focus then. After a click or
        // Enter nothing has the focus, and typing would go to the composer.
        if ui.is_visible() && !std::mem::replace(&mut self.has_focused, true) {
            field.request_focus();
        } else if ui.is_visible() {
            focus_by_default(&field);
        }
        let hand = emojis::get("✋").map_or("", |hand| toned(hand).as_str());
        if cell(ui, tone_rect, hand, &words.tr("talk-emoji-tone"), false).clicked() {
            out.push(Action::SetSkinTone((tone_index + 1) % TONES.len()));
        }
        ui.add_space(8.0);

        let tabs = CATEGORIES.map(|(_, symbol, name)| (symbol, words.tr(name)));
        let is_searching = !self.query.trim().is_empty();
        let selected = (!is_searching).then_some(self.category);
        if let Some(index) = row(ui, tabs.iter().map(|(symbol, name)| (*symbol, &**name)), selected)
        {
            self.category = index;
            self.query.clear();
        }
        ui.add_space(8.0);

        let shown: Vec<&'static Emoji> = if is_searching {
            search(&self.query).into_iter().map(toned).collect()
        } else {
            let recent = notes.recent_emoji.iter().filter_map(|emoji| emojis::get(emoji));
            let recent = recent.filter(|_| self.category == 0);
            let group = CATEGORIES[self.category].0.emojis().filter(is_in_font).map(toned);
            recent.chain(group).collect()
        };
        let clicked = self.grid(ui, &shown, &words.tr("talk-emoji-none"));
        clicked.or_else(|| shown.first().copied().filter(|_| is_entered))
    }

    /// Lays out only the visible rows.
    fn grid(&self, ui: &mut Ui, shown: &[&'static Emoji], empty: &str) -> Option<&'static Emoji> {
        let height = VISIBLE_ROWS * CELL;
        let area = ScrollArea::vertical().id_salt((self.category, self.query.is_empty()));
        let area = area.max_height(height).min_scrolled_height(height).auto_shrink(false);
        let mut clicked = None;
        area.show_rows(ui, CELL, shown.len().div_ceil(COLUMNS), |ui, rows| {
            if shown.is_empty() {
                widgets::label(ui, Typography::Body, theme::of(ui).soft, empty);
            }
            for (index, line) in shown.chunks(COLUMNS).enumerate().take(rows.end).skip(rows.start) {
                let cells = line.iter().map(|emoji| (emoji.as_str(), emoji.name()));
                if let Some(column) = ui.push_id(index, |ui| row(ui, cells, None)).inner {
                    clicked = Some(line[column]);
                }
            }
        });
        clicked
    }
}

/// Applies the skin tone with this index, if the emoji has variants.
pub(super) fn with_tone(emoji: &'static Emoji, tone: usize) -> &'static Emoji {
    emoji.with_skin_tone(TONES[tone % TONES.len()]).unwrap_or(emoji)
}

/// Paints a row of `(emoji, name)` and returns the column that was clicked.
fn row<'a>(
    ui: &mut Ui,
    cells: impl Iterator<Item = (&'a str, &'a str)>,
    selected: Option<usize>,
) -> Option<usize> {
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), CELL), Sense::hover());
    let mut clicked = None;
    for (column, (emoji, name)) in cells.enumerate() {
        let start = column as f32 * CELL;
        let rect = LayoutDirection::of(ui).between(rect, start, start + CELL);
        if cell(ui, rect, emoji, name, selected == Some(column)).clicked() {
            clicked = Some(column);
        }
    }
    clicked
}

/// Paints one emoji as a button.
pub(super) fn cell(ui: &Ui, rect: Rect, emoji: &str, name: &str, selected: bool) -> Response {
    let t = theme::of(ui);
    // A recent emoji can be in the same row twice, so the position is part of the id.
    let response = click_area(ui, rect, (name, rect.left().to_bits()), name);
    let fill = if selected { t.selected } else { t.field.gamma_multiply(hover(ui, &response)) };
    ui.painter().rect_filled(rect, R_CONTROL, fill);
    let font = FontId::new(22.0, FontFamily::Name(FAMILY.into()));
    ui.painter().text(rect.center(), Align2::CENTER_CENTER, emoji, font, t.text);
    focus_ring(ui, &response, rect, R_CONTROL);
    if response.gained_focus() {
        response.scroll_to_me(None);
    }
    tooltip(response, name)
}

fn is_in_font(emoji: &&Emoji) -> bool {
    emoji.emoji_version() <= FONT_VERSION
}

/// Finds the emoji whose English name or shortcodes have a word starting with each word of the
/// query. Exact matches come first.
fn search(query: &str) -> Vec<&'static Emoji> {
    let query = query.trim().trim_matches(':').to_lowercase();
    let is_separator = |c: char| c.is_whitespace() || matches!(c, '_' | ':' | ',' | '-');
    let labels = |emoji: &'static Emoji| emoji.shortcodes().chain([emoji.name()]);
    let matches = |emoji: &&'static Emoji| {
        let text = labels(emoji).collect::<Vec<_>>().join(" ").to_lowercase();
        let has = |part: &str| text.split(is_separator).any(|word| word.starts_with(part));
        query.split(is_separator).all(has)
    };
    let mut found: Vec<_> = emojis::iter().filter(is_in_font).filter(matches).collect();
    found.sort_by_key(|emoji| !labels(emoji).any(|label| label.eq_ignore_ascii_case(&query)));
    found
}

#[cfg(test)]
mod tests {
    use super::search;

    #[test]
    fn search_takes_names_and_shortcodes_and_ranks_exact_matches_first() {
        for (query, first) in
            [("thumbs up", "👍"), (":+1:", "👍"), (" Heart ", "❤️"), ("germ", "🇩🇪"), ("cat", "🐱")]
        {
            assert_eq!(search(query).first().map(|emoji| emoji.as_str()), Some(first), "{query}");
        }
        assert!(search("zzzzzz").is_empty());
        assert!(search("phoenix").is_empty(), "the font has no glyph for Emoji 15.1");
    }
}
