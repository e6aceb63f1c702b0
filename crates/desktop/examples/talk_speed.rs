//! Benchmarks opening a conversation and scrolling through it, against a fake node that answers
//! immediately. The newest message has a file in transit.
//!
//! `cargo run --release -p tortalk-desktop --example talk_speed` prints the median, 99th percentile
//! and maximum frame time in milliseconds, for 100 and for 100,000 messages. It measures all
//! per-frame work except GPU submission: views, text layout and tessellation.

use std::time::Instant;

use eframe::egui::{
    Context, Event, Modifiers, MouseWheelSource, MouseWheelUnit, RawInput, Rect, TouchPhase, pos2,
    vec2,
};
use tortalk_desktop::design::theme;
use tortalk_desktop::i18n::Translator;
use tortalk_desktop::state::{self, Action, Page};
use tortalk_desktop::window::{self, ViewState};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{FileLine, FileState, MessageChange};

#[path = "../src/tests/chats.rs"]
mod chats;
#[allow(dead_code, reason = "the tests use all of it")]
#[path = "../src/tests/node.rs"]
mod node;

use node::{FakeNode, NOW, bob, bob_id, message_line};

/// Frames per run.
const FRAMES: usize = 2_000;
/// Number of identical runs. Each frame's minimum time is used, to filter out other load on the
/// host.
const RUNS: usize = 5;
/// Typical messages, from one word to several lines.
const TEXTS: [&str; 7] = [
    "Yes",
    "On my way, ten minutes",
    "The footbridge is open again, so I'm taking the short way. Can you bring the spare radio?",
    "👍",
    "See https://example.org/map for the way; the entrance is on the north side now.",
    "The rear wheel is ready, you can pick it up whenever you like. I also looked at the brakes: \
     the pads are worn down on one side, so I turned them round. They last until spring, and then \
     we should put in new ones. There is no hurry.",
    "שלום, אני כבר ב-north entrance",
];

fn main() {
    println!("{:>9} {:>8} {:>8} {:>8} {:>8}", "messages", "open", "median", "p99", "max");
    let p99 = [100, 100_000].map(|count| {
        let mut best = measure(count);
        for _ in 1..RUNS {
            let again = measure(count);
            best.iter_mut().zip(again).for_each(|(best, time)| *best = best.min(time));
        }
        let open = best.remove(0);
        best.sort_by(f64::total_cmp);
        let at = |share: f64| best[((best.len() - 1) as f64 * share) as usize];
        println!("{count:>9} {open:>8.2} {:>8.2} {:>8.2} {:>8.2}", at(0.5), at(0.99), at(1.0));
        at(0.99)
    });
    println!("p99 with 100,000 messages is {:.2} times that with 100", p99[1] / p99[0]);
}

/// Opens a conversation and scrolls through it. Returns the time to open it, followed by each frame
/// time.
fn measure(count: usize) -> Vec<f64> {
    let mut node = FakeNode::with((0..count).map(|at| {
        let direction = if at % 5 < 3 { "in" } else { "out" };
        let text = format!("{} {at}", TEXTS[at * 31 % TEXTS.len()]);
        message_line(direction, &text, (count - at) as u64)
    }));
    let mut file = FileLine::default();
    (file.state, file.size) = (FileState::Transferring, 1 << 31);
    node.file = Some((node.last_row, file));
    let mut state = node.open(bob());
    let (ctx, words, mut memory) =
        (Context::default(), Translator::for_language("en"), ViewState::default());
    theme::install(&ctx);
    let mut time = 0.0;
    let mut frame = |node: &mut FakeNode, state: &mut state::State, scroll: f32| {
        time += 1.0 / 60.0;
        let start = Instant::now();
        let mut out = Vec::new();
        let mut output = ctx.run_ui(input(time, scroll), |ui| {
            window::show(ui, state, &words, NOW, &mut memory, &mut out);
        });
        output.textures_delta.clear();
        let triangles = ctx.tessellate(output.shapes, output.pixels_per_point);
        assert!(!triangles.is_empty(), "something was painted");
        for action in out {
            let orders = state.handle_action(action);
            node.execute(state, orders);
        }
        start.elapsed().as_secs_f64() * 1_000.0
    };
    for _ in 0..3 {
        frame(&mut node, &mut state, 0.0);
    }
    let start = Instant::now();
    let orders = state.handle_action(Action::Navigate(Page::Chat(bob_id())));
    node.execute(&mut state, orders);
    frame(&mut node, &mut state, 0.0);
    let mut times = vec![start.elapsed().as_secs_f64() * 1_000.0];

    // Scroll up and back down, across many pages.
    let wheel = |at| if at % 1_000 < 500 { 120.0 } else { -120.0 };
    let mut newest = Box::new(state.thread.messages.back().expect("a page").clone());
    times.extend((0..FRAMES).map(|at| {
        let start = Instant::now();
        // The node reports progress four times a second.
        if at % 15 == 0 {
            newest.file.get_or_insert_default().done = (at as u64) << 20;
            let event =
                NodeEvent::MessageChanged { change: MessageChange::File, item: newest.clone() };
            state.handle_event(state::BackendEvent::Node(EventLine { at: NOW, event }));
        }
        start.elapsed().as_secs_f64() * 1_000.0 + frame(&mut node, &mut state, wheel(at))
    }));
    times
}

fn input(time: f64, scroll: f32) -> RawInput {
    let wheel = Event::MouseWheel {
        unit: MouseWheelUnit::Point,
        delta: vec2(0.0, scroll),
        phase: TouchPhase::Move,
        modifiers: Modifiers::NONE,
        source: MouseWheelSource::Wheel,
    };
    RawInput {
        screen_rect: Some(Rect::from_min_size(pos2(0.0, 0.0), vec2(1280.0, 860.0))),
        time: Some(time),
        events: vec![Event::PointerMoved(pos2(800.0, 400.0)), wheel],
        ..RawInput::default()
    }
}
