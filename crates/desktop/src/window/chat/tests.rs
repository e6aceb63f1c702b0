//! Chat view tests: the whole window, driven through the accessibility tree, with a fake node that
//! holds one conversation in memory.

use eframe::egui::accesskit::Role;
use eframe::egui::{Event, Key, Modifiers, PointerButton, Pos2, Rect, Ui, vec2};
use egui_kittest::Harness;
use egui_kittest::kittest::{NodeT as _, Queryable as _};

use crate::design::theme;
use crate::i18n::Translator;
use crate::state::{Action, Page, State};
use crate::tests::node::{self, FakeNode, NOW, bob_id};
use crate::window;

mod delivery_details;
mod files;
mod reading;
mod unread;
mod writing;

pub(super) use node::message_line;

/// A window's state, its fake node and a log of the user's actions.
struct ChatFixture {
    state: State,
    node: FakeNode,
    words: Translator,
    memory: window::ViewState,
    done: Vec<Action>,
}

type Window = Harness<'static, ChatFixture>;

fn paint(ui: &mut Ui, stage: &mut ChatFixture) {
    let mut out = Vec::new();
    window::show(ui, &stage.state, &stage.words, NOW, &mut stage.memory, &mut out);
    for action in out {
        stage.done.push(action.clone());
        let orders = stage.state.handle_action(action);
        stage.node.execute(&mut stage.state, orders);
        ui.ctx().request_repaint();
    }
}

/// Creates a window that shows `state`, as populated by `node`.
fn window(state: State, node: FakeNode) -> Window {
    let words = Translator::for_language("en");
    let stage =
        ChatFixture { state, node, words, memory: window::ViewState::default(), done: Vec::new() };
    Harness::builder()
        .with_size(vec2(1000.0, 700.0))
        .with_context_setup(theme::install)
        .with_step_dt(1.0 / 20.0)
        .with_max_steps(100)
        .build_ui_state(paint, stage)
}

/// Opens the conversation with Bob.
fn open_chat(node: FakeNode) -> Window {
    open_chat_with(node, |_| {})
}

/// Opens the conversation with Bob after applying `change` to the state.
fn open_chat_with(mut node: FakeNode, change: impl FnOnce(&mut State)) -> Window {
    let mut state = node.open(node::bob());
    state.handle_action(Action::SetAttended(true));
    change(&mut state);
    let orders = state.handle_action(Action::Navigate(Page::Chat(bob_id())));
    node.execute(&mut state, orders);
    window(state, node)
}

/// Returns a node with `count` messages from Bob, starting at `Number 1`. The last `unread` are
/// unread.
fn numbers(count: u64, unread: u64) -> FakeNode {
    FakeNode::with((1..=count).map(|number| {
        let mut message = message_line("in", &format!("Number {number}."), count - number);
        message.read = Some(number + unread <= count);
        message
    }))
}

/// Finds a widget whose name contains these words. Skips the sidebar, which also shows the newest
/// message, and a button with the name of the divider "New".
fn find<'a>(window: &'a Window, words: &'a str) -> Option<egui_kittest::Node<'a>> {
    let mut all = window.query_all_by_label_contains(words);
    all.find(|node| {
        let node = node.accesskit_node();
        let is_new_button = node.role() == Role::Button && node.label().as_deref() == Some("New");
        node.role() != Role::ListBoxOption && !is_new_button
    })
}

/// Returns the rectangle of the widget whose name contains these words, if any.
fn place(window: &Window, words: &str) -> Option<Rect> {
    find(window, words).map(|node| node.rect())
}

fn is_in_view(window: &Window, words: &str) -> bool {
    place(window, words).is_some_and(|rect| rect.top() >= 64.0 && rect.bottom() <= 640.0)
}

fn click(window: &mut Window, words: &str) {
    let node = find(window, words);
    node.unwrap_or_else(|| panic!("nothing is called {words}")).click();
    window.run();
}

fn press(window: &mut Window, modifiers: Modifiers, key: Key) {
    window.key_press_modifiers(modifiers, key);
    window.run();
}

/// Scrolls the wheel over the messages; up is positive.
fn turn_wheel(window: &mut Window, points: f32) {
    window.hover_at(Pos2::new(660.0, 350.0));
    window.event(Event::MouseWheel {
        unit: eframe::egui::MouseWheelUnit::Point,
        delta: vec2(0.0, points),
        phase: eframe::egui::TouchPhase::Move,
        modifiers: Modifiers::NONE,
        source: eframe::egui::MouseWheelSource::Wheel,
    });
    window.run();
}

fn button(window: &Window, at: Pos2, pressed: bool) {
    let (button, modifiers) = (PointerButton::Primary, Modifiers::NONE);
    window.event(Event::PointerButton { pos: at, button, pressed, modifiers });
}

fn time(at: u64) -> String {
    crate::i18n::time_format::time(&Translator::for_language("en"), at)
}

/// Returns the text last copied to the clipboard.
fn copied(window: &Window) -> Option<&str> {
    window.state().done.iter().rev().find_map(|action| match action {
        Action::Platform(crate::state::PlatformCommand::Copy(text)) => Some(text.as_str()),
        _ => None,
    })
}
