//! Renders every screenshot in the documentation from fixture data: `shots FOLDER`.
//! `cargo xtask shots` runs it on a virtual display.
#![forbid(unsafe_code)]

#[path = "../../src/tests/calls.rs"]
mod calls;
#[path = "../../src/tests/chats.rs"]
mod chats;
mod files;
mod group;
#[path = "../../src/tests/groups.rs"]
mod groups;
mod people;
mod scenes;

use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::{Arc, Mutex, PoisonError};

use eframe::egui::{
    Color32, ColorImage, Context, Event, Modifiers, PointerButton, RawInput, ThemePreference, Ui,
    ViewportBuilder, ViewportCommand, pos2,
};
use tortalk_desktop::design::{LayoutDirection, theme};
use tortalk_desktop::i18n::Translator;
use tortalk_desktop::window::{self, ViewState};

use scenes::{SIZE, Scene};

/// Frames to wait for fonts, sizes and the effects of a click to settle.
const SETTLE_FRAMES: u32 = 12;
/// A screenshot with fewer colours counts as blank.
const COLOURS_MIN: usize = 24;

struct Shots {
    todo: VecDeque<Scene>,
    view_state: ViewState,
    folder: PathBuf,
    /// Frames since the scene started.
    frames: u32,
    taken: Arc<Mutex<Option<Arc<ColorImage>>>>,
    errors: Arc<Mutex<Vec<String>>>,
}

impl Shots {
    fn start_scene(&mut self, ctx: &Context) {
        self.view_state = ViewState::default();
        self.frames = 0;
        let Some(scene) = self.todo.front() else {
            return ctx.send_viewport_cmd(ViewportCommand::Close);
        };
        let words = Translator::for_language(scene.language);
        let side =
            if words.language.right_to_left { LayoutDirection::Rtl } else { LayoutDirection::Ltr };
        side.set(ctx);
        ctx.set_theme(if scene.dark { ThemePreference::Dark } else { ThemePreference::Light });
        ctx.set_zoom_factor(scene.scale);
    }

    fn save_screenshot(&self, scene: &Scene, image: &ColorImage) {
        let fault = save(&self.folder, scene.name, image);
        if let Err(fault) = fault {
            let mut faults = self.errors.lock().unwrap_or_else(PoisonError::into_inner);
            faults.push(format!("{}: {fault}", scene.name));
        }
    }
}

impl eframe::App for Shots {
    fn raw_input_hook(&mut self, _: &Context, input: &mut RawInput) {
        if self.frames == 7 {
            input.events.push(Event::PointerGone);
        }
        let Some(at) = self.todo.front().and_then(|scene| scene.click) else { return };
        let at = pos2(at[0], at[1]);
        let button = |pressed| Event::PointerButton {
            pos: at,
            button: PointerButton::Primary,
            pressed,
            modifiers: Modifiers::NONE,
        };
        match self.frames {
            4 => input.events.extend([Event::PointerMoved(at), button(true)]),
            5 => input.events.push(button(false)),
            _ => {}
        }
    }

    fn ui(&mut self, ui: &mut Ui, _: &mut eframe::Frame) {
        let ctx = ui.ctx().clone();
        let taken = self.taken.lock().unwrap_or_else(PoisonError::into_inner).take();
        if let Some(image) = taken
            && let Some(scene) = self.todo.pop_front()
        {
            self.save_screenshot(&scene, &image);
            self.start_scene(&ctx);
        }
        let Some(scene) = self.todo.front_mut() else { return };
        let words = Translator::for_language(scene.language);
        let mut out = Vec::new();
        window::show(ui, &scene.state, &words, people::NOW, &mut self.view_state, &mut out);
        for action in out {
            scene.act(action);
        }
        self.frames += 1;
        // The size is in points, so it waits until the scene's zoom factor is in effect.
        if self.frames == 2 {
            let size = scene.size.unwrap_or(SIZE) / scene.scale;
            ctx.send_viewport_cmd(ViewportCommand::InnerSize(size));
        }
        if self.frames == SETTLE_FRAMES {
            let taken = Arc::clone(&self.taken);
            ctx.request_screenshot(move |image| {
                *taken.lock().unwrap_or_else(PoisonError::into_inner) = Some(image);
            });
        }
        ctx.request_repaint();
    }
}

fn save(folder: &Path, name: &str, shot: &ColorImage) -> Result<(), String> {
    let mut colours: Vec<Color32> = shot.pixels().to_vec();
    colours.sort_unstable_by_key(|colour| colour.to_array());
    colours.dedup();
    if colours.len() < COLOURS_MIN {
        return Err(format!("the picture is blank: {} colours", colours.len()));
    }
    let bytes: Vec<u8> = shot.pixels().iter().flat_map(|dot| [dot.r(), dot.g(), dot.b()]).collect();
    let [width, height] = shot.resolution().map(|side| u32::try_from(side).unwrap_or(0));
    let picture = image::RgbImage::from_raw(width, height, bytes).ok_or("it has another size")?;
    picture.save(folder.join(format!("{name}.png"))).map_err(|error| error.to_string())
}

fn main() -> ExitCode {
    let Some(folder) = std::env::args_os().nth(1).map(PathBuf::from) else {
        eprintln!("shots FOLDER");
        return ExitCode::from(64);
    };
    let faults = Arc::new(Mutex::new(Vec::new()));
    let told = Arc::clone(&faults);
    let viewport = ViewportBuilder::default()
        .with_inner_size(SIZE)
        .with_position([0.0, 0.0])
        .with_decorations(false);
    let options = eframe::NativeOptions { viewport, ..eframe::NativeOptions::default() };
    let ran = eframe::run_native(
        "shots",
        options,
        Box::new(move |cc| {
            theme::install(&cc.egui_ctx);
            theme::set_motion(&cc.egui_ctx, theme::Motion::Disabled);
            let mut shots = Shots {
                todo: scenes::all().into(),
                view_state: ViewState::default(),
                folder,
                frames: 0,
                taken: Arc::default(),
                errors: told,
            };
            shots.start_scene(&cc.egui_ctx);
            Ok(Box::new(shots))
        }),
    );
    let mut faults = std::mem::take(&mut *faults.lock().unwrap_or_else(PoisonError::into_inner));
    faults.extend(ran.err().map(|error| error.to_string()));
    faults.iter().for_each(|fault| eprintln!("{fault}"));
    if faults.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
