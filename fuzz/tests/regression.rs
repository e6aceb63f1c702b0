//! Replays every corpus input and every former crash, on the stable compiler.

use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::{fs, thread};

use tortalk_fuzz::{TARGETS, run};

/// Size limit for all corpora together, to keep the repository small.
const CORPUS_BYTES_MAX: u64 = 1_500_000;

/// Guard that reports the current input if a target panics.
struct InputGuard<'a>(&'a Path);

impl Drop for InputGuard<'_> {
    fn drop(&mut self) {
        if thread::panicking() {
            eprintln!("{}", self.0.display());
        }
    }
}

#[test]
fn every_known_input_passes() {
    let known = |target: &'static str| {
        let paths = ["corpus", "crashes"].into_iter().flat_map(move |folder| files(folder, target));
        paths.map(move |path| (target, path))
    };
    // The slowest targets are last in the list, and are started first here.
    let inputs: Vec<_> = TARGETS.iter().flat_map(|(target, _)| known(target)).collect();
    assert!(inputs.len() >= TARGETS.len(), "{} inputs: the corpora are missing", inputs.len());
    let waiting = Mutex::new(inputs);
    let next = || waiting.lock().expect("it only gives them away").pop();
    let workers = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        for _ in 0..workers {
            scope.spawn(|| {
                while let Some((target, path)) = next() {
                    let _named_if_it_panics = InputGuard(&path);
                    run(target, &fs::read(&path).expect("readable"));
                }
            });
        }
    });
}

#[test]
fn each_target_has_a_binary_and_there_are_no_stray_files() {
    let names: Vec<&str> = TARGETS.iter().map(|(name, _)| *name).collect();
    let manifest = fs::read_to_string(root().join("Cargo.toml")).expect("readable");
    for name in &names {
        let text = fs::read_to_string(root().join(format!("fuzz_targets/{name}.rs")));
        let text = text.unwrap_or_else(|_| panic!("{name} has no program"));
        assert!(text.contains(&format!("tortalk_fuzz::{name}(bytes)")), "{name} runs another");
        assert!(text.lines().count() <= 20, "{name} is long");
        assert!(manifest.contains(&format!("name = \"{name}\"\n")), "{name} is not built");
    }
    for folder in ["corpus", "crashes", "fuzz_targets", "dictionaries"] {
        for path in entries(&root().join(folder)) {
            let stem = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or("");
            assert!(names.contains(&stem), "{} is no target's", path.display());
        }
    }
}

#[test]
fn the_corpora_are_small() {
    let all = TARGETS.iter().flat_map(|(target, _)| files("corpus", target));
    let bytes: u64 = all.map(|path| fs::metadata(path).expect("there").len()).sum();
    assert!(bytes <= CORPUS_BYTES_MAX, "{bytes} bytes of corpora");
}

fn files(folder: &str, target: &str) -> Vec<PathBuf> {
    entries(&root().join(folder).join(target))
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let Ok(read) = fs::read_dir(folder) else { return Vec::new() };
    let mut found: Vec<PathBuf> = read.map(|entry| entry.expect("readable").path()).collect();
    found.sort();
    found
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}
