//! A stranger who floods a real node's pool links.

use std::fs;
use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::{Duration, Instant, SystemTime};

use tortalk_link::{Link, LinkEvent};
use tortalk_model::limits::AUTH_TIMEOUT;
use tortalk_model::limits::pool::{POOL_BYTES_MAX, TRAFFIC_BYTES_MAX, WORK_MIN};
use tortalk_model::wrapper::{Head, Wrapper, WrapperId};
use tortalk_model::{MonoMillis, UnixMillis};
use tortalk_testkit::Seeded;
use tortalk_wire::{Frame, PoolFrame};

use crate::common::{Home, Profile, two_contacts, wait_until};

const FLOODED_BYTES: usize = 24 * 1024 * 1024;

fn junk(expires_at: UnixMillis, number: usize) -> Wrapper {
    let head = Head::new(0, expires_at, (number as u128).to_be_bytes(), [2; 16]).unwrap();
    let mut bytes = head.as_bytes().to_vec();
    bytes.resize(Wrapper::LEN_MIN, 0);
    Wrapper::parse(bytes).unwrap()
}

/// Stores what a flood of the smallest wrappers leaves. Their real work would take two hours.
fn fill_pool(profile: &Profile<'_>) {
    let now = SystemTime::UNIX_EPOCH.elapsed().unwrap();
    let expires_at = UnixMillis((now + Duration::from_secs(72 * 3600)).as_millis() as u64);
    let mut database = rusqlite::Connection::open(profile.dir.join("store.sqlite")).unwrap();
    let batch = database.transaction().unwrap();
    for wrapper in (0..POOL_BYTES_MAX / Wrapper::LEN_MIN).map(|number| junk(expires_at, number)) {
        let (id, work) = (wrapper.id().0.cast_signed(), WORK_MIN.cast_signed());
        let row = (id, work, wrapper.head().as_bytes(), wrapper.as_bytes());
        batch.execute("INSERT INTO pool VALUES (?1, ?2, ?1, ?3, ?4)", row).unwrap();
    }
    batch.commit().unwrap();
}

/// Offers made-up ids without end, and requests the same wrappers again and again. Every other one
/// also replays an expired wrapper. Each connection ends when the node closes it or is silent.
fn flood(
    port: u16,
    seed: u64,
    expired: &Wrapper,
    (bytes, is_over): (&AtomicUsize, &AtomicBool),
) -> Option<()> {
    let mut stream = TcpStream::connect(("127.0.0.1", port)).ok()?;
    stream.set_read_timeout(Some(Duration::from_secs(5))).ok()?;
    let mut link = Link::to_pool(AUTH_TIMEOUT, MonoMillis(0), &mut Seeded::new(seed));
    let (mut buffer, mut wanted) = (vec![0; 1 << 16], Vec::new());
    while !is_over.load(Ordering::Relaxed) {
        let output = link.take_output();
        stream.write_all(&output).ok()?;
        let len = stream.read(&mut buffer).ok().filter(|len| *len > 0)?;
        bytes.fetch_add(output.len() + len, Ordering::Relaxed);
        link.receive(&buffer[..len], MonoMillis(0)).ok()?;
        while let Some(event) = link.next_event() {
            let answer = match event {
                LinkEvent::Authenticated(_) => {
                    PoolFrame::Want { token: 0, ids: Vec::new(), summary: vec![0; 256] }
                }
                LinkEvent::Frame(Frame::Pool(PoolFrame::Give { token, offers, .. })) => {
                    wanted.extend(offers);
                    let ids = wanted.iter().copied().cycle().take(64).collect();
                    PoolFrame::Want { token, ids, summary: Vec::new() }
                }
                LinkEvent::Frame(Frame::Pool(PoolFrame::Want { ids, .. })) => {
                    let wrappers = ids.iter().filter(|id| **id == expired.id());
                    let wrappers = wrappers.take(seed as usize % 2 * 50);
                    let offer =
                        |at| if at % 2 == 0 { expired.id() } else { WrapperId(seed << 32 | at) };
                    let (wrappers, offers) = (
                        wrappers.map(|_| expired.as_bytes().to_vec()).collect(),
                        (0..1024).map(offer).collect(),
                    );
                    PoolFrame::Give { token: 1, answered: ids.len(), wrappers, offers }
                }
                LinkEvent::Frame(_) => continue,
            };
            link.send(&Frame::Pool(answer));
        }
    }
    Some(())
}

/// Returns a process's peak memory in KiB, and its processor time in ticks of 10 ms.
fn usage(pid: u32) -> (u64, u64) {
    let [status, stat] =
        ["status", "stat"].map(|name| fs::read_to_string(format!("/proc/{pid}/{name}")).unwrap());
    let peak = status.split_whitespace().skip_while(|word| *word != "VmHWM:").nth(1).unwrap();
    (
        peak.parse().unwrap(),
        stat.split(' ').skip(13).take(2).map(|ticks| ticks.parse::<u64>().unwrap()).sum(),
    )
}

// req: WRP-19
#[test]
#[ignore = "runs for as long as the limit on traffic requires"]
fn a_flood_stays_within_the_limits_while_contacts_talk() {
    let home = Home::new();
    let (alice, bob, mut node) = two_contacts(&home);
    alice.run(&["send", "Bob", "before"]).ok();
    let usual_kib = usage(node.pid()).0;
    node.stop();
    bob.run(&["carry", "on"]).ok();
    fill_pool(&bob);
    let node = bob.start();
    alice.dials(&node);
    let _alice_node = alice.start();
    let pool = || bob.json(&["carry"]).remove(0)["pool"].take();
    wait_until("both cards", || pool()["preparing"] == 0);
    let mut expired = junk(UnixMillis(0), 0);
    assert!(expired.mine(WORK_MIN, u64::MAX));

    let (began, before, port) = (Instant::now(), usage(node.pid()), node.port);
    let (bytes, is_over, mut sent) = (AtomicUsize::new(0), AtomicBool::new(false), 0);
    std::thread::scope(|threads| {
        for attacker in 0..9 {
            let (expired, counters) = (&expired, (&bytes, &is_over));
            threads.spawn(move || {
                (0..200).find_map(|turn| flood(port, attacker + turn * 10, expired, counters))
            });
        }
        wait_until("the flood", || {
            sent += 1;
            alice.run(&["send", "Bob", "still here"]).ok();
            bytes.load(Ordering::Relaxed) >= FLOODED_BYTES
        });
        is_over.store(true, Ordering::Relaxed);
    });
    let (seconds, after) = (began.elapsed().as_secs_f64(), usage(node.pid()));
    let (rate, grown_kib) = (bytes.into_inner() as f64 / seconds, after.0 - usual_kib);
    let share = (after.1 - before.1) as f64 / seconds;
    let disk: usize = bob.files().values().map(Vec::len).sum();
    println!(
        "{:.1} MiB/s, {} MiB on disk, {grown_kib} KiB more memory, \
         {share:.0} % of a core, {sent} texts",
        rate / 1_048_576.0,
        disk >> 20,
    );
    assert!(rate < TRAFFIC_BYTES_MAX as f64 * 1.1 && grown_kib < 50 * 1024 && disk < 75 << 20);
    let history = bob.json(&["history", "--limit", "100000"]);
    assert_eq!(history.iter().filter(|line| line["text"] == "still here").count(), sent);
    let bytes = pool()["bytes"].as_u64().unwrap() as usize;
    assert!((POOL_BYTES_MAX - 16 * 1024..=POOL_BYTES_MAX).contains(&bytes), "{bytes}");
}
