//! A test window over a [`State`] without a node. Its requests are recorded for the test.

use eframe::egui::accesskit::Role;
use eframe::egui::{Context, Event, Ui, Vec2, vec2};
use egui_kittest::Harness;
use egui_kittest::kittest::{AccessKitNode, By, NodeT as _, Queryable as _};
use tortalk_desktop::look::theme;
use tortalk_desktop::state::{Action, Order, State};
use tortalk_desktop::window::{self, Memory};
use tortalk_desktop::words::Words;

use crate::filled::NOW;

/// The state that a test inspects.
pub(crate) struct View {
    pub(crate) state: State,
    /// The user's actions.
    pub(crate) did: Vec<Action>,
    /// The resulting effects.
    pub(crate) orders: Vec<Order>,
    words: Words,
    memory: Memory,
}

impl View {
    fn show(&mut self, ui: &mut Ui) {
        let mut out = Vec::new();
        window::show(ui, &self.state, &self.words, NOW, &mut self.memory, &mut out);
        for action in out {
            self.did.push(action.clone());
            self.orders.extend(self.state.act(action));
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
        did: Vec::new(),
        orders: Vec::new(),
        words: Words::of(language),
        memory: Memory::default(),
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
    let exactly = By::new().predicate(|node| said(node).as_deref() == Some(name));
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
        fields.contains(&node.role()) && said(node).as_deref() == Some(name)
    };
    window.get(By::new().predicate(field)).focus();
    window.run();
    window.event(Event::Text(text.to_owned()));
    window.run();
}

/// Returns all accessible names that contain `part`.
pub(crate) fn names(window: &Window, part: &str) -> Vec<String> {
    let root = window.root();
    let all = root.children_recursive().filter_map(|node| said(&node.accesskit_node()));
    all.filter(|name| name.contains(part)).collect()
}

/// Returns a widget's accessible name without bidi isolation marks.
fn said(node: &AccessKitNode<'_>) -> Option<String> {
    // A label's text is its value.
    let said = node.label().or_else(|| node.value())?;
    Some(said.replace(['\u{2068}', '\u{2069}'], ""))
}

/// True if an accessible name contains `part`.
pub(crate) fn says(window: &Window, part: &str) -> bool {
    !names(window, part).is_empty()
}
