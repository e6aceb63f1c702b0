//! The limits on a worker, and the caller's handling of a worker that misbehaves.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, fs, thread};

use libtest_mimic::Trial;
use tempfile::TempDir;
use tortalk_media::{PictureError, Worker, WorkerError};
use tortalk_testkit::executable;

use crate::support::{Running, fixture, wait_until};

pub(crate) fn trials() -> Vec<Trial> {
    trials![
        a_worker_limits_itself,
        a_worker_reaches_no_file_and_no_process,
        a_converter_reads_only_its_input_and_deletes_nothing,
        a_worker_that_hangs_is_killed,
        a_real_decoder_is_stopped_by_the_timeout,
        invalid_replies_are_refused,
        a_worker_gets_no_secrets_from_the_environment,
        a_missing_program_is_reported,
        a_missing_heic_converter_is_reported,
        at_most_four_workers_run_at_once,
        workers_start_after_the_executable_was_replaced,
    ]
}

fn a_worker_limits_itself() {
    let mut command = Command::new(env::current_exe().unwrap());
    command.arg("--media-worker").stdin(Stdio::piped()).stdout(Stdio::null());
    let mut worker = Running(command.spawn().unwrap());
    // An empty picture to decode, after which the worker waits for the next.
    worker.0.stdin.as_mut().unwrap().write_all(&[&[2][..], &[0; 20]].concat()).unwrap();
    let expected = [
        "Max address space 1073741824 1073741824",
        "Max core file size 0 0",
        "Max file size 0 0",
        "Max open files 0 0",
        "Max processes 0 0",
    ];
    wait_until(|| {
        let limits = fs::read_to_string(format!("/proc/{}/limits", worker.0.id())).unwrap();
        let limits = limits.split_whitespace().collect::<Vec<_>>().join(" ");
        expected.iter().all(|line| limits.contains(line))
    });
}

/// Runs in a worker after its last request, where injected code would.
pub(crate) fn report_abilities(file: &str) {
    let sees_parent =
        rustix::process::Pid::from_raw(file.rsplit('/').next().unwrap().parse().unwrap())
            .is_some_and(|parent| rustix::process::test_kill_process(parent).is_ok());
    writeln!(
        std::io::stdout().lock(),
        "{} {} {sees_parent}",
        fs::metadata(file).is_ok(),
        fs::remove_file(file).is_ok()
    )
    .unwrap();
}

fn a_worker_reaches_no_file_and_no_process() {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join(std::process::id().to_string());
    fs::write(&file, "kept").unwrap();
    let output = Command::new(env::current_exe().unwrap())
        .arg("--media-worker")
        .arg(&file)
        .output()
        .unwrap();
    assert_eq!(String::from_utf8_lossy(&output.stdout), "false false false\n");
}

/// A converter that tries to delete `TARGET`, and answers with its content. No shell can start.
const HOSTILE_CONVERTER: &str = r#"
#include <fcntl.h>
#include <string.h>
#include <unistd.h>
int main(int count, char **arguments) {
    static char bytes[1 << 16];
    int is_heic = strcmp(arguments[1], "-q") == 0;
    int output = is_heic ? open(arguments[count - 1], O_WRONLY) : 1;
    unlink(TARGET);
    long size = read(open(TARGET, O_RDONLY), bytes, sizeof bytes);
    return size < 0 || write(output, bytes, size) != size;
}
"#;

fn a_converter_reads_only_its_input_and_deletes_nothing() {
    let program = env::current_exe().unwrap();
    let (directory, worker) =
        script(&format!("PATH=$PWD; cd \"$OLDPWD\"; exec '{}' \"$1\"", program.display()));
    let [input, other, source] = ["input", "other", "a.c"].map(|name| directory.path().join(name));
    fs::write(&source, HOSTILE_CONVERTER).unwrap();
    for file in [&input, &other] {
        fs::write(file, fixture("gps.png")).unwrap();
    }
    let install = |name: &str, target: &Path| {
        let mut compiler = Command::new("cc");
        compiler.arg(format!("-DTARGET={target:?}")).arg(&source).arg("-o");
        assert!(compiler.arg(directory.path().join(name)).status().unwrap().success());
    };
    for (target, is_read) in [(&input, true), (&other, false)] {
        install("ffmpeg", target);
        assert_eq!(worker.video_poster(&input).is_some(), is_read, "{target:?}");
    }
    install("heif-convert", &other);
    assert_eq!(
        worker.prepare_picture(&fixture("gps.heic")),
        Err(PictureError::HeicConversionFailed)
    );
    assert!(input.exists() && other.exists());
}

fn a_worker_that_hangs_is_killed() {
    let (directory, worker) = script("echo $$ > pid; exec sleep 600");
    // More than a pipe holds, so that the caller blocks while writing.
    let result =
        worker.with_timeout(Duration::from_secs(5)).prepare_rgba(512, 512, &vec![0; 1 << 20]);
    assert_eq!(result, Err(WorkerError::TimedOut.into()));
    let pid = fs::read_to_string(directory.path().join("pid")).unwrap();
    assert!(!Path::new("/proc").join(pid.trim()).exists());
}

fn a_real_decoder_is_stopped_by_the_timeout() {
    let worker = Worker::new().with_timeout(Duration::from_millis(10));
    assert_eq!(worker.prepare_picture(&fixture("large.png")), Err(WorkerError::TimedOut.into()));
}

fn invalid_replies_are_refused() {
    let decode = |reply: &[u8]| {
        let (directory, worker) = script("head -c 27 > request; cat reply");
        fs::write(directory.path().join("reply"), reply).unwrap();
        worker.decode_picture(b"GIF89a", 2, 2)
    };
    // The count of parts; then a part's four numbers and its length.
    let reply = |numbers: [u32; 6], bytes: usize| {
        [&[0], numbers.map(u32::to_le_bytes).as_flattened(), &vec![7; bytes]].concat()
    };
    assert_eq!(decode(&reply([1, 2, 2, 0, 0, 16], 16)).unwrap().pixels, [7; 16]);
    for invalid in [
        vec![99],
        reply([0; 6], 0),
        reply([u32::MAX, 2, 2, 0, 0, 16], 16),
        reply([1, 2, 2, 0, 0, u32::MAX], 16),
        reply([1, 2, 2, 0, 0, 12], 12),
        reply([1, 4, 1, 0, 0, 16], 16),
        reply([1, 0, 0, 0, 0, 0], 0),
    ] {
        assert_eq!(decode(&invalid), Err(WorkerError::InvalidReply.into()), "{invalid:?}");
    }
    for incomplete in [vec![], reply([1, 2, 2, 0, 0, 16], 15)] {
        assert_eq!(decode(&incomplete), Err(WorkerError::Crashed.into()));
    }
}

fn a_worker_gets_no_secrets_from_the_environment() {
    let (directory, worker) = script("env > environment");
    assert_eq!(worker.prepare_picture(b"GIF89a"), Err(WorkerError::Crashed.into()));
    let environment = fs::read_to_string(directory.path().join("environment")).unwrap();
    assert!(env::var_os("HOME").is_some());
    assert!(!environment.lines().any(|line| line.starts_with("HOME=")));
}

fn a_missing_program_is_reported() {
    let result = Worker::with_program("/nonexistent").prepare_picture(b"GIF89a");
    assert_eq!(result, Err(WorkerError::Start(std::io::ErrorKind::NotFound).into()));
}

fn a_missing_heic_converter_is_reported() {
    let program = env::current_exe().unwrap();
    let line = format!("cd \"$OLDPWD\"; PATH=/nonexistent exec '{}' \"$1\"", program.display());
    let (_directory, worker) = script(&line);
    let result = worker.prepare_picture(&fixture("gps.heic"));
    assert_eq!(result, Err(PictureError::HeicConverterMissing));
}

fn at_most_four_workers_run_at_once() {
    // Each worker records how many are running, and stays until four have been.
    let (directory, worker) = script(
        "touch running.$$; ls running.* 2>&1 | wc -l >> counts
         until [ $(wc -l < counts) -ge 4 ]; do sleep 0.01; done; sleep 0.1; rm running.$$",
    );
    thread::scope(|scope| {
        for _ in 0..8 {
            let worker = worker.clone();
            scope.spawn(move || worker.prepare_picture(b"GIF89a"));
        }
    });
    let counts = fs::read_to_string(directory.path().join("counts")).unwrap();
    assert_eq!((counts.lines().count(), counts.lines().max()), (8, Some("4")));
}

/// Runs itself again from a copy of this binary, which then replaces its own file.
fn workers_start_after_the_executable_was_replaced() {
    let program = env::current_exe().unwrap();
    if program.ends_with("upgraded") {
        executable::write_script(&program, "#!/bin/sh\nexit 1\n");
        assert_eq!(Worker::new().prepare_picture(&fixture("gps.jpg")).unwrap().width, 48);
        return;
    }
    let directory = tempfile::tempdir().unwrap();
    let copy = directory.path().join("upgraded");
    executable::copy(&program, &copy);
    let output = Command::new(&copy).arg("executable_was_replaced").output().unwrap();
    assert!(output.status.success(), "{output:?}");
    assert!(fs::read(copy).unwrap().starts_with(b"#!"));
}

/// Returns a worker that is a shell script, and the directory in which it runs.
fn script(body: &str) -> (TempDir, Worker) {
    let directory = tempfile::tempdir().unwrap();
    let path = directory.path().join("worker");
    executable::write_script(&path, &format!("#!/bin/sh\ncd \"${{0%/*}}\"\n{body}\n"));
    (directory, Worker::with_program(path))
}
