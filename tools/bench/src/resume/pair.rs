//! A sender, a recipient and their relay, and the faults that hit them.

use std::path::{Path, PathBuf};
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::super::child::{Child, Profile, Program, befriend, wait_registered};
use super::super::files::{self, AUTOMATIC_MIB_MAX, MIB};
use super::super::random::Random;
use super::super::relay::Relay;
use super::super::{Problem, argument};
use super::network::{Counters, Network, RELAY_IP, Side};
use super::{Fault, Interruption, Leg, Transfer, describe};

const FILE_NAME: &str = "data.bin";
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// The longest time without progress: the slowest recovery, with a margin for a busy host.
const STALL_TIMEOUT: Duration = Duration::from_secs(180);
/// This much on one leg is content, not messages or handshakes.
const FLOW_BYTES: u64 = MIB / 2;
/// The most that the link carries before it is interrupted again.
const STEP_BYTES_MAX: u64 = 8 * MIB;

pub(super) struct Pair<'a> {
    program: &'a Program,
    dir: PathBuf,
    random: Random,
    /// These two are in the order of [`Side`]. A node is absent only while it restarts.
    profiles: [Profile; 2],
    nodes: [Option<Child>; 2],
    relay: Relay,
    network: Network,
}

/// A transfer in progress.
struct Progress {
    message: Value,
    size: u64,
    start: Counters,
    interruptions: Vec<Interruption>,
}

impl<'a> Pair<'a> {
    pub(super) fn start(
        program: &'a Program,
        relay: &Path,
        dir: PathBuf,
        number: u8,
        random: Random,
    ) -> Result<Self, Problem> {
        files::create_dir(&dir.join("downloads"))?;
        let network = Network::new(number)?;
        let listen = format!("{RELAY_IP}:{}", 7000 + u16::from(number));
        let mut relay = Relay::init(relay, &dir.join("relay"), &listen, Vec::new())?;
        relay.start()?;
        let start_node = |name: &str, side| -> Result<(Profile, Child), Problem> {
            let profile = program.init(&dir.join(name), name, &relay.settings())?;
            let mut node = program.run_under(&profile, &network.wrapper(side))?;
            wait_registered(&mut node, RELAY_IP).map(|()| (profile, node))
        };
        let (alice, mut sender) = start_node("alice", Side::Sender)?;
        let (bob, mut recipient) = start_node("bob", Side::Recipient)?;
        befriend((&mut sender, &alice), (&mut recipient, &bob))?;
        let (profiles, nodes) = ([alice, bob], [Some(sender), Some(recipient)]);
        Ok(Self { program, dir, random, profiles, nodes, relay, network })
    }

    /// Transfers a new file with at most `limit` interruptions, and checks the copy.
    pub(super) fn transfer(
        &mut self,
        is_into_folder: bool,
        limit: usize,
    ) -> Result<Transfer, Problem> {
        let (source, downloads) = (self.dir.join(FILE_NAME), self.dir.join("downloads"));
        let size = (AUTOMATIC_MIB_MAX + 4) * MIB + self.random.next() % (4 * MIB);
        files::create_random(&source, size)?;
        self.network.set_lan(true)?;
        self.wait_for_link()?;
        let start = self.network.counters()?;
        let message = files::send(self.node(Side::Sender)?, &source)?;
        let folder = is_into_folder.then_some(downloads.as_path());
        files::accept(self.node(Side::Recipient)?, &message, folder)?;
        let mut progress = Progress { message, size, start, interruptions: Vec::new() };
        let end = self.interrupt_until_complete(&mut progress, limit).and_then(|()| {
            let end = self.network.counters()?;
            self.verify(&progress.message, is_into_folder).map(|()| end)
        });
        let Progress { interruptions, .. } = progress;
        let end =
            end.map_err(|problem| format!("{problem}, after {}", describe(&interruptions)))?;
        let (received, relayed) = (end.received_since(start), end.since(start, Leg::Download));
        Ok(Transfer { size, is_into_folder, interruptions, received, relayed })
    }

    /// Without a link, a new file would start at the relay and change its route uncounted.
    fn wait_for_link(&mut self) -> Result<(), Problem> {
        let nearby = json!({"do": "nearby"});
        let is_linked = |answer: &Value| answer["people"].get(0).map(|_| ());
        self.node(Side::Sender)?.poll_within(STALL_TIMEOUT, "a link", &nearby, is_linked)
    }

    fn interrupt_until_complete(
        &mut self,
        progress: &mut Progress,
        limit: usize,
    ) -> Result<(), Problem> {
        loop {
            let (before, started) = (self.network.counters()?, Instant::now());
            let step = MIB + self.random.next() % (STEP_BYTES_MAX - MIB);
            let flowing = self.wait_for_flow(progress, before, [FLOW_BYTES; 3])?;
            if let Some(last) = progress.interruptions.last_mut() {
                last.stall = started.elapsed();
                // If the link was slow to return, the transfer has left the relay on the way.
                let relayed = self.network.counters()?.since(before, Leg::Download);
                if flowing == Some(Leg::Link) && last.leg != Leg::Download && relayed >= FLOW_BYTES
                {
                    last.window += Leg::Download.window();
                }
            }
            if flowing.is_none() || progress.interruptions.len() == limit {
                break;
            }
            // Most uploads must get through, or there would be few downloads to interrupt.
            let Some(leg) = self.wait_for_flow(progress, before, [step, 4 * step, step / 2])?
            else {
                break;
            };
            let fault = leg.faults()[self.random.below(leg.faults().len())];
            progress.interruptions.push(Interruption::new(leg, fault));
            self.inject(leg, fault)?;
        }
        self.wait_for_flow(progress, progress.start, [u64::MAX; 3]).map(|_| ())
    }

    /// Returns the first leg that has carried its `bytes` since `before` and is still unfinished,
    /// or `None` once both nodes show the file as complete.
    fn wait_for_flow(
        &mut self,
        progress: &Progress,
        before: Counters,
        bytes: [u64; 3],
    ) -> Result<Option<Leg>, Problem> {
        let (mut done, mut deadline) = (Vec::new(), Instant::now() + STALL_TIMEOUT);
        loop {
            let sent = self.file(Side::Sender, &progress.message)?;
            let fetched = self.file(Side::Recipient, &progress.message)?;
            if sent["state"] == "complete" && fetched["state"] == "complete" {
                return Ok(None);
            }
            let now = self.network.counters()?;
            let is_unfinished = now.received_since(progress.start) + FLOW_BYTES < progress.size;
            let has_carried = |leg| is_unfinished && now.since(before, leg) >= bytes[leg as usize];
            let is_uploading = sent["state"] == "transferring" && sent["route"] == "relay";
            if self.network.is_lan_up {
                if has_carried(Leg::Link) {
                    return Ok(Some(Leg::Link));
                }
            } else if has_carried(Leg::Download) {
                return Ok(Some(Leg::Download));
            } else if has_carried(Leg::Upload) && is_uploading {
                return Ok(Some(Leg::Upload));
            }
            let reached = [sent["done"].clone(), fetched["done"].clone()];
            if !done.contains(&reached) {
                done.push(reached);
                deadline = Instant::now() + STALL_TIMEOUT;
            } else if Instant::now() > deadline {
                return Err(format!("stalled; the sender shows {sent}, the recipient {fetched}"));
            }
            sleep(POLL_INTERVAL);
        }
    }

    fn inject(&mut self, leg: Leg, fault: Fault) -> Result<(), Problem> {
        let outage = Duration::from_millis(self.random.next() % 4000);
        let either = [Side::Sender, Side::Recipient][self.random.below(2)];
        match fault {
            Fault::KillSender => self.restart(Side::Sender, outage),
            Fault::KillRecipient => self.restart(Side::Recipient, outage),
            Fault::KillRelay => {
                self.relay.kill()?;
                sleep(outage);
                self.relay.start()
            }
            Fault::CableOut => {
                let side = match leg {
                    Leg::Link => either,
                    Leg::Upload => Side::Sender,
                    Leg::Download => Side::Recipient,
                };
                self.network.set_cables(side, false)?;
                sleep(outage);
                self.network.set_cables(side, true)
            }
            Fault::ToRelay => self.network.set_lan(false),
            Fault::ToLink => self.network.set_lan(true),
        }
    }

    fn restart(&mut self, side: Side, outage: Duration) -> Result<(), Problem> {
        self.nodes[side as usize].take().ok_or("the node is not running")?.kill()?;
        sleep(outage);
        let (profile, wrapper) = (&self.profiles[side as usize], self.network.wrapper(side));
        self.nodes[side as usize] = Some(self.program.run_under(profile, &wrapper)?);
        Ok(())
    }

    /// Compares the copy with the source, and frees the disk.
    fn verify(&mut self, message: &Value, is_into_folder: bool) -> Result<(), Problem> {
        let downloads = self.dir.join("downloads");
        if !is_into_folder {
            let save =
                json!({"do": "save_file", "message_id": message, "to": argument(&downloads)});
            self.node(Side::Recipient)?.request(save)?;
        }
        files::verify_and_remove(&self.dir.join(FILE_NAME), &downloads.join(FILE_NAME))?;
        if let Some(left) = std::fs::read_dir(&downloads).into_iter().flatten().flatten().next() {
            return Err(format!("{} is left in the download folder", left.file_name().display()));
        }
        for side in [Side::Sender, Side::Recipient] {
            self.node(side)?.request(json!({"do": "delete", "message_id": message}))?;
        }
        Ok(())
    }

    /// Asks for a file's state, because events are lost when a node is killed.
    fn file(&mut self, side: Side, message: &Value) -> Result<Value, Problem> {
        let node = self.node(side)?;
        node.drain();
        Ok(node.request(json!({"do": "item", "message_id": message}))?["item"]["file"].take())
    }

    fn node(&mut self, side: Side) -> Result<&mut Child, Problem> {
        self.nodes[side as usize].as_mut().ok_or_else(|| "the node is not running".to_owned())
    }
}
