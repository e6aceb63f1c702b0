//! Benchmarks the app with a real node and two peers: time to first frame, idle load, and memory
//! use at rest and during a file transfer.
//!
//! `window_speed` needs a display. It prints each figure next to its limit, and fails if one is
//! exceeded.
#![forbid(unsafe_code)]

use std::fs;
use std::io::Read as _;
use std::path::Path;
use std::process::{Child, Command, ExitCode, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

use eframe::egui::{Context, Ui};
use serde_json::{Value, json};
use tortalk_client::profiles;
use tortalk_client::session::{Reach, Session};
use tortalk_desktop::app::{App, Options};
use tortalk_desktop::backend::EventSender;
use tortalk_desktop::state::BackendEvent;
use tortalk_node::control::client::Client;

const FIRST_FRAME_MAX: f64 = 500.0;
const MEMORY_MIB_MAX: f64 = 150.0;
const IDLE_PERCENT_MAX: f64 = 0.5;
/// Time for links, names and the tray to settle.
const SETTLE_FRAMES: Duration = Duration::from_secs(15);
const IDLE: Duration = Duration::from_secs(60);
const FILE_BYTES: u64 = 512 << 20;
const SAMPLE_INTERVAL: Duration = Duration::from_millis(20);
const SAMPLES_MAX: usize = 6_000;
/// Clock ticks per second, the unit in which the OS reports CPU time.
const TICKS_PER_SECOND: f64 = 100.0;

/// The app, instrumented with its time to first frame and a frame counter.
struct InstrumentedApp {
    app: App,
    began: Instant,
    first: Arc<Mutex<Option<Duration>>>,
    frames: Arc<AtomicU64>,
}

impl eframe::App for InstrumentedApp {
    fn logic(&mut self, ctx: &Context, _: &mut eframe::Frame) {
        self.app.process_events(ctx);
    }

    fn ui(&mut self, ui: &mut Ui, _: &mut eframe::Frame) {
        self.app.paint(ui);
        self.frames.fetch_add(1, Ordering::Relaxed);
        if let Ok(mut first) = self.first.lock() {
            first.get_or_insert(self.began.elapsed());
        }
    }

    fn on_exit(&mut self, _: Option<&eframe::glow::Context>) {
        self.app.close();
    }
}

fn main() -> ExitCode {
    let began = Instant::now();
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    if let [friend, folder] = &arguments[..]
        && friend == "--friend"
    {
        return run_peer(Path::new(folder));
    }
    match measure(began) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::from(2)
        }
    }
}

fn measure(began: Instant) -> Result<bool, Box<dyn std::error::Error>> {
    let home = tempfile::tempdir()?;
    let dir = home.path().join("alice");
    write_loopback_settings(&dir)?;
    drop(profiles::create(&dir, "Alice", None)?);
    // Exclude profile creation from the startup time.
    let prepared = began.elapsed();
    let began = began + prepared;
    let (first, frames) = (Arc::new(Mutex::new(None)), Arc::new(AtomicU64::new(0)));
    let (seen, counted) = (Arc::clone(&first), Arc::clone(&frames));
    let figures = Arc::new(Mutex::new(None));
    let told = Arc::clone(&figures);
    let friends = home.path().to_owned();
    let options =
        Options { profile: Some(dir), folder: Some(home.path().to_owned()), ..Options::default() };
    eframe::run_native(
        "torTalk",
        eframe::NativeOptions::default(),
        Box::new(move |cc| {
            let ctx = cc.egui_ctx.clone();
            let (sender, events) = EventSender::new();
            let quit = sender.clone();
            thread::spawn(move || {
                let found = measure_linked(&friends, &counted);
                if let Ok(mut told) = told.lock() {
                    *told = found;
                }
                // Closing the window would ask a question, or leave the app in the tray.
                quit.send(BackendEvent::Quit);
                ctx.request_repaint();
            });
            let app = App::new(&cc.egui_ctx, options, (sender, events));
            Ok(Box::new(InstrumentedApp { app, began, first: seen, frames }))
        }),
    )?;
    let first = first.lock().ok().and_then(|first| *first).ok_or("nothing was painted")?;
    let (memory, percent, frames, peak) =
        figures.lock().ok().and_then(|figures| *figures).ok_or("the system tells no figures")?;
    let rows = [
        ("start to first frame, ms", first.as_secs_f64() * 1e3, FIRST_FRAME_MAX),
        ("memory, MiB", memory, MEMORY_MIB_MAX),
        ("memory during a transfer", peak, MEMORY_MIB_MAX),
        ("idle for 60 s, % of a core", percent, IDLE_PERCENT_MAX),
        ("frames in that time", frames, 0.0),
    ];
    for (what, seen, most) in rows {
        println!("{what:<28} {seen:>8.2}   at most {most}");
    }
    Ok(rows.iter().all(|(_, seen, most)| seen <= most))
}

/// Measures this process's memory, CPU use and frame count while two peers are linked.
fn measure_linked(home: &Path, frames: &AtomicU64) -> Option<(f64, f64, f64, f64)> {
    let friends: Vec<PeerProcess> =
        ["bob", "carol"].iter().filter_map(|name| PeerProcess::start(&home.join(name))).collect();
    thread::sleep(SETTLE_FRAMES);
    let (ticks, painted) = (processor_ticks()?, frames.load(Ordering::Relaxed));
    thread::sleep(IDLE);
    let percent = (processor_ticks()? - ticks) / TICKS_PER_SECOND / IDLE.as_secs_f64() * 100.0;
    let painted = frames.load(Ordering::Relaxed) - painted;
    let memory = memory_mib()?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().ok()?;
    let peak = runtime.block_on(measure_transfer(home)).inspect_err(|error| eprintln!("{error}"));
    drop(friends);
    Some((memory, percent, painted as f64, peak.ok()?))
}

/// Returns the most memory that this process uses while it downloads a file.
async fn measure_transfer(home: &Path) -> Result<f64, Box<dyn std::error::Error>> {
    let (alice, bob) =
        (Client::connect(&home.join("alice")).await?, Client::connect(&home.join("bob")).await?);
    for (from, to) in [(&alice, &bob), (&bob, &alice)] {
        let own = ask(from, json!({"do": "own_card"})).await?;
        ask(to, json!({"do": "import", "card": own["card"], "name": "other"})).await?;
    }
    let path = home.join("file");
    fs::File::create(&path)?.set_len(FILE_BYTES)?;
    let sent = ask(&bob, json!({"do": "send_file", "to": "other", "path": path})).await?;
    let about = |name: &str| json!({"do": name, "message_id": sent["message_id"]});
    let mut peak = 0.0_f64;
    for _ in 0..SAMPLES_MAX {
        peak = peak.max(memory_mib().ok_or("the memory use is unknown")?);
        // The message may not have arrived yet.
        let answer = ask(&alice, about("item")).await.unwrap_or_default();
        match answer["item"]["file"]["state"].as_str() {
            Some("available") => drop(ask(&alice, about("start_file")).await?),
            Some("complete") => return Ok(peak),
            _ => tokio::time::sleep(SAMPLE_INTERVAL).await,
        }
    }
    Err("the file did not arrive".into())
}

async fn ask(node: &Client, request: Value) -> Result<Value, Box<dyn std::error::Error>> {
    Ok(serde_json::to_value(node.request(serde_json::from_value(request)?).await?)?)
}

fn processor_ticks() -> Option<f64> {
    let stat = fs::read_to_string("/proc/self/stat").ok()?;
    // The command name in parentheses may contain spaces.
    let mut fields = stat.rsplit_once(')')?.1.split_whitespace().skip(11);
    Some(fields.next()?.parse::<f64>().ok()? + fields.next()?.parse::<f64>().ok()?)
}

fn memory_mib() -> Option<f64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    Some(line.split_whitespace().next()?.parse::<f64>().ok()? / 1024.0)
}

/// Writes settings that restrict the node to loopback.
fn write_loopback_settings(dir: &Path) -> std::io::Result<()> {
    fs::create_dir_all(dir)?;
    fs::write(dir.join("settings.toml"), "[network]\ninterfaces = [\"lo\"]\nmdns = false\n")
}

/// A peer in a child process, which exits when its stdin closes.
struct PeerProcess(Child);

impl PeerProcess {
    fn start(dir: &Path) -> Option<Self> {
        let program = std::env::current_exe().ok()?;
        let mut command = Command::new(program);
        command.arg("--friend").arg(dir).stdin(Stdio::piped());
        command.spawn().ok().map(Self)
    }
}

impl Drop for PeerProcess {
    fn drop(&mut self) {
        drop(self.0.stdin.take());
        // The child exits by itself; its status is irrelevant.
        let _ended = self.0.wait();
    }
}

fn run_peer(dir: &Path) -> ExitCode {
    let run = || -> Result<(), Box<dyn std::error::Error>> {
        write_loopback_settings(dir)?;
        let profile = profiles::create(dir, "Friend", None)?;
        let runtime = tokio::runtime::Runtime::new()?;
        let session = runtime.block_on(Session::start(profile, Reach::Network))?;
        std::io::stdin().read_to_end(&mut Vec::new())?;
        Ok(runtime.block_on(session.close())?)
    };
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}
