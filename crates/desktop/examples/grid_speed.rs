//! Benchmarks the grid of a chat's pictures: the time to its first screen, and the memory while all
//! of it is scrolled through.
//!
//! `grid_speed PROFILE` needs a display, and a profile from `large_profile PROFILE 1 100000`. The
//! first run adds the pictures.
#![forbid(unsafe_code)]

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Instant;

use eframe::egui::{
    Context, Event, Modifiers, MouseWheelUnit, RawInput, TouchPhase, Ui, pos2, vec2,
};
use tortalk_client::files::{self, Outgoing};
use tortalk_client::session::{Reach, Session};
use tortalk_desktop::app::{App, Options};
use tortalk_desktop::backend::EventSender;
use tortalk_desktop::state::files::{Media, Variant};
use tortalk_desktop::state::{Action, LoadState, Page, PersonId};
use tortalk_node::control::protocol::{Request, Response};

const PICTURES: usize = 3_000;
/// The tiles of a window of 1,280 × 860 points.
const FIRST_SCREEN: usize = 36;
/// The chat is shown for this long first, while the node reads its texts.
const SETTLE_S: u64 = 20;

struct Benchmark {
    app: App,
    started: Instant,
    opened: Option<Instant>,
    /// The milliseconds until the tiles were laid out.
    listed_ms: Option<u128>,
    /// The tiles from the top that have been decoded.
    seen: usize,
    /// True if the view has nothing left to decode.
    is_idle: bool,
}

/// Returns the peak, and the present parts that are private and that are mapped from programs.
fn memory() -> String {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let is_wanted =
        |line: &&str| ["VmHWM", "RssAnon", "RssFile"].iter().any(|one| line.starts_with(one));
    Vec::from_iter(status.lines().filter(is_wanted).flat_map(str::split_whitespace)).join(" ")
}

impl Benchmark {
    fn advance(&mut self, ctx: &Context, who: PersonId) {
        let Some(opened) = self.opened else {
            let is_settled = self.started.elapsed().as_secs() >= SETTLE_S;
            self.opened =
                is_settled.then(|| println!("before: {}", memory())).map(|()| Instant::now());
            let page = if is_settled { Page::Media(who) } else { Page::Chat(who) };
            if self.app.state().page != page {
                self.app.dispatch(ctx, Action::Navigate(page));
            }
            return;
        };
        let state = self.app.state();
        let Some(gallery) = state.gallery_of(&who).filter(|list| !list.is_loading()) else {
            return;
        };
        let listed_ms = *self.listed_ms.get_or_insert_with(|| opened.elapsed().as_millis());
        let tiles = gallery.items[self.seen..]
            .iter()
            .map(|item| state.files.media.get(&item.message.message_id, Variant::TilePreview));
        let decoded =
            tiles.clone().take_while(|tile| matches!(tile, Some(Media::Picture(_)))).count();
        if (self.seen..self.seen + decoded).contains(&(FIRST_SCREEN - 1)) {
            println!(
                "grid: {listed_ms} ms; with its {FIRST_SCREEN} pictures: {} ms",
                opened.elapsed().as_millis()
            );
        }
        self.is_idle = tiles.into_iter().next().flatten().is_none() && self.seen >= FIRST_SCREEN;
        self.seen += decoded;
        if self.seen == gallery.items.len() && gallery.older == LoadState::Complete {
            println!("{} pictures in {} s; {}", self.seen, opened.elapsed().as_secs(), memory());
            self.app.close();
            std::process::exit(0);
        }
    }
}

impl eframe::App for Benchmark {
    fn raw_input_hook(&mut self, _: &Context, input: &mut RawInput) {
        if self.is_idle {
            let (unit, phase) = (MouseWheelUnit::Point, TouchPhase::Move);
            let wheel = Event::MouseWheel {
                source: eframe::egui::MouseWheelSource::Wheel,
                unit,
                delta: vec2(0.0, -300.0),
                phase,
                modifiers: Modifiers::NONE,
            };
            input.events.extend([Event::PointerMoved(pos2(330.0, 500.0)), wheel]);
        }
    }

    fn ui(&mut self, ui: &mut Ui, _: &mut eframe::Frame) {
        self.app.process_events(ui.ctx());
        self.app.paint(ui);
        if let Some(who) = self.app.state().people.keys().next().cloned() {
            self.advance(ui.ctx(), who);
        }
        ui.ctx().request_repaint();
    }
}

async fn add_pictures(profile: &Path) -> Result<(), Box<dyn Error>> {
    let session =
        Session::start(tortalk_node::profile::open(profile, None)?, Reach::Profile).await?;
    let Response::Contacts { contacts } = session.request(Request::Contacts).await? else {
        return Err("no contacts".into());
    };
    let pixel = |at: u32| {
        [
            (at % 1600 / 7) as u8,
            (at / 6400) as u8,
            (at.wrapping_mul(2_654_435_761) >> 27) as u8,
            255,
        ]
    };
    let pixels = Vec::from_iter((0..1600 * 1200).flat_map(pixel));
    let photo = Outgoing::picture(tortalk_media::Worker::new().prepare_rgba(1600, 1200, &pixels)?);
    for _ in 0..PICTURES {
        files::send(&session, &contacts[0].identity, &photo, "", None).await?;
    }
    Ok(session.close().await?)
}

fn main() -> Result<ExitCode, Box<dyn Error>> {
    if let Some(code) = tortalk_media::serve_if_worker() {
        return Ok(code);
    }
    let profile = PathBuf::from(std::env::args_os().nth(1).ok_or("usage: grid_speed PROFILE")?);
    if std::fs::read_dir(profile.join("attachments")).map_or(0, Iterator::count) == 0 {
        tokio::runtime::Runtime::new()?.block_on(add_pictures(&profile))?;
        println!("the pictures were added: run this again");
        return Ok(ExitCode::SUCCESS);
    }
    let options =
        Options { folder: Some(profile.clone()), profile: Some(profile), ..Options::default() };
    let viewport = eframe::egui::ViewportBuilder::default().with_inner_size([1280.0, 860.0]);
    let start = move |cc: &eframe::CreationContext<'_>| -> Result<Box<dyn eframe::App>, _> {
        let (app, started) = (App::new(&cc.egui_ctx, options, EventSender::new()), Instant::now());
        Ok(Box::new(Benchmark {
            app,
            started,
            opened: None,
            listed_ms: None,
            seen: 0,
            is_idle: false,
        }))
    };
    eframe::run_native(
        "grid_speed",
        eframe::NativeOptions { viewport, ..Default::default() },
        Box::new(start),
    )?;
    Ok(ExitCode::SUCCESS)
}
