//! A test window over a [`State`] without a node. Its requests are recorded for the test.

use eframe::egui::accesskit::Role;
use eframe::egui::{Context, Event, Ui, Vec2, vec2};
use egui_kittest::Harness;
use egui_kittest::kittest::{AccessKitNode, By, NodeT as _, Queryable as _};
use tortalk_desktop::design::theme;
use tortalk_desktop::i18n::Translator;
use tortalk_desktop::state::{Action, Effect, State};
use tortalk_desktop::window::{self, ViewState};

use crate::fixtures::NOW;

/// The state that a test inspects.
pub(crate) struct View {
    pub(crate) state: State,
    /// The user's actions.
    pub(crate) actions: Vec<Action>,
    /// The resulting effects.
    pub(crate) effects: Vec<Effect>,
    pub(crate) words: Translator,
    memory: ViewState,
}

impl View {
    fn show(&mut self, ui: &mut Ui) {
        let mut out = Vec::new();
        window::show(ui, &self.state, &self.words, NOW, &mut self.memory, &mut out);
        for action in out {
            self.actions.push(action.clone());
            self.effects.extend(self.state.handle_action(action));
            ui.ctx().request_repaint();
        }
    }
}

pub(crate) type Window = Harness<'static, View>;

/// Opens a window of the default size.
pub(crate) fn open(state: State) -> Window {
    sized(state, vec2(1280.0, 860.0))
}

/// Opens a window of the default size in another language.
pub(crate) fn open_in(language: &str, state: State) -> Window {
    show(state, vec2(1280.0, 860.0), language)
}

pub(crate) fn sized(state: State, size: Vec2) -> Window {
    show(state, size, "en")
}

fn show(state: State, size: Vec2, language: &str) -> Window {
    let view = View {
        state,
        actions: Vec::new(),
        effects: Vec::new(),
        words: Translator::for_language(language),
        memory: ViewState::default(),
    };
    let setup = |ctx: &Context| theme::install(ctx);
    let builder = Harness::builder().with_size(size).allow_missing_glyphs();
    let mut window =
        builder.with_context_setup(setup).build_ui_state(|ui, view: &mut View| view.show(ui), view);
    window.run();
    window
}

/// Clicks the widget with exactly this name.
pub(crate) fn click(window: &mut Window, name: &str) {
    let exactly = By::new().predicate(|node| accessible_name(node).as_deref() == Some(name));
    let all: Vec<_> = window.get_all(exactly).collect();
    // Prefer a control to a label with the same text.
    let pressed = all.iter().find(|node| node.accesskit_node().role() != Role::Label);
    pressed.unwrap_or(&all[0]).click();
    window.run();
}

/// Types into the field of this name.
pub(crate) fn type_into(window: &mut Window, name: &str, text: &str) {
    let fields = [Role::TextInput, Role::PasswordInput];
    let field = |node: &AccessKitNode<'_>| {
        fields.contains(&node.role()) && accessible_name(node).as_deref() == Some(name)
    };
    window.get(By::new().predicate(field)).focus();
    window.run();
    window.event(Event::Text(text.to_owned()));
    window.run();
}

/// Returns all accessible names that contain `part`.
pub(crate) fn names(window: &Window, part: &str) -> Vec<String> {
    let root = window.root();
    let all = root.children_recursive().filter_map(|node| accessible_name(&node.accesskit_node()));
    all.filter(|name| name.contains(part)).collect()
}

/// Returns a widget's accessible name without bidi isolation marks.
fn accessible_name(node: &AccessKitNode<'_>) -> Option<String> {
    // A label's text is its value.
    let said = node.label().or_else(|| node.value())?;
    Some(said.replace(['\u{2068}', '\u{2069}'], ""))
}

/// True if an accessible name contains `part`.
pub(crate) fn shows_text(window: &Window, part: &str) -> bool {
    !names(window, part).is_empty()
}
