//! A world that a test or a measurement directs meeting by meeting.

use core::ops::Range;

use tortalk_api::protocol::{Request, Response};
use tortalk_errands::{Errand, ReplyKey, Request as Asked};
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::Read as _;
use tortalk_mesh::errand_io::UplinkTerms;
use tortalk_model::MailboxKey;
use tortalk_model::entropy::Entropy as _;
use tortalk_model::limits::errands::ANSWERS_BYTES_MAX;
use tortalk_model::limits::pool::WRAPPER_LIFE;
use tortalk_model::wrapper::Wrapper;
use tortalk_records::UplinkUsage;

use super::{Conduct, Dialled, POOL_KIB, usual_terms};
use crate::device::{PendingCommand, internal_error};
use crate::measured::quiet;
use crate::plan::{Cards, Friends, Incident, Person};
use crate::time::{Moment, SECOND};
use crate::world::{WARM_UP_MS, World};
use crate::{Invariant, MessageResult, TraceRetention, Violation};

/// Time in which the dials of stopped programs fail.
const PARTING_MS: u64 = 4 * SECOND;

/// People and two relays. A program runs only during a meeting or a request.
pub struct Stage {
    world: World,
}

/// Each method fails with the first invariant that is violated meanwhile.
#[expect(clippy::missing_errors_doc, reason = "all methods fail alike")]
impl Stage {
    /// Lets these pairs become contacts while they have the internet. The first of a pair uses
    /// relay 0, and the second relay 1. The other devices have no relay.
    pub fn new(seed: u64, devices: usize, pairs: &[(usize, usize)]) -> Result<Self, Violation> {
        let friends = pairs.iter().map(|&(a, b)| Friends { a, b, cards: Cards::Exchanged });
        let mut plan = quiet(seed, friends.collect(), 0);
        plan.people = vec![Person::default(); devices];
        for (device, relay) in pairs.iter().flat_map(|&(a, b)| [(a, 0), (b, 1)]) {
            (plan.people[device].relays, plan.people[device].place) = (vec![relay], Some(device));
        }
        (plan.relays, plan.beacons_lost) = (2, 0);
        let world = World::new(&plan, TraceRetention::Last);
        let mut world = world.map_err(|broken| broken.into_violation(Moment(0), None))?;
        world.devices.iter_mut().for_each(|device| device.reports_network = true);
        (0..devices).try_for_each(|device| world.start(device))?;
        world.run_until(Moment(WARM_UP_MS))?;
        world.befriend()?;
        let mut stage = Self { world };
        stage.part_after(WARM_UP_MS)?;
        Ok(stage)
    }

    /// Takes a device's internet away, and makes it carry for everyone.
    pub fn cut_off(&mut self, device: usize) {
        self.world.devices[device].lacks_internet = true;
        self.world.switch_pool(device, Some(POOL_KIB));
    }

    /// Makes a device share its internet, on the usual terms or on these.
    pub fn share_internet(&mut self, device: usize, terms: Option<UplinkTerms>) {
        self.world.share_internet(device, Some(terms.unwrap_or_else(usual_terms)));
    }

    /// Gives a device Tor from its next start.
    pub fn use_tor(&mut self, device: usize) {
        self.world.devices[device].tor = true;
    }

    /// Changes the conduct of an uplink.
    pub fn set_conduct(&mut self, device: usize, conduct: Conduct) {
        self.world.uplinks.conduct.insert(device, conduct);
    }

    /// Lets an incident happen now.
    pub fn cause(&mut self, incident: Incident) -> Result<(), Violation> {
        self.world.incident(incident)
    }

    /// Starts these devices in one network.
    pub fn gather(&mut self, devices: &[usize]) -> Result<(), Violation> {
        devices.iter().try_for_each(|device| {
            self.world.move_device(*device, devices.first().copied());
            self.world.ensure_running(*device)
        })
    }

    /// Runs these devices in one network for a time, and then stops all.
    pub fn meet(&mut self, devices: &[usize], ms: u64) -> Result<(), Violation> {
        self.gather(devices)?;
        self.part_after(ms)
    }

    /// Lets time pass.
    pub fn wait(&mut self, ms: u64) -> Result<(), Violation> {
        self.world.run_until(self.world.now + ms)
    }

    /// Lets time pass, and then stops all devices.
    pub fn part_after(&mut self, ms: u64) -> Result<(), Violation> {
        self.wait(ms)?;
        for device in self.devices() {
            if self.world.devices[device].is_on() {
                self.world.stop_node(device);
            }
        }
        let now = self.world.now;
        let swept = self.world.relays.iter_mut().try_for_each(|relay| relay.sweep(now.wall()));
        swept.map_err(|broken| broken.into_violation(now, None))?;
        self.wait(PARTING_MS)
    }

    /// Writes a text of about this length. The writer's program runs on.
    pub fn write(&mut self, from: usize, to: usize, len: usize) -> Result<(), Violation> {
        self.world.ensure_running(from)?;
        self.cause(Incident::Write { from, to, len })?;
        self.world.wake(from)
    }

    /// Runs a request that must succeed. The program runs on.
    pub fn command(&mut self, device: usize, request: Request) -> Result<Response, Violation> {
        self.world.ensure_running(device)?;
        self.world.devices[device].submit(request, PendingCommand::Awaited);
        self.world.wake(device)?;
        match self.world.life.response.take() {
            Some(Ok(response)) => Ok(response),
            other => Err(self.world.violation(device, Invariant::Complete, format!("{other:?}"))),
        }
    }

    /// Runs every errand again that a relay has run before.
    pub fn replay_errands(&mut self) -> Result<(), Violation> {
        for (errand, relay) in self.world.uplinks.errands.clone() {
            let reply = self.world.call_errand(relay, &(errand, Vec::new()), ANSWERS_BYTES_MAX);
            reply.map_err(|broken| broken.into_violation(self.world.now, None))?;
        }
        Ok(())
    }

    /// Replaces the pool of a device that is off with one errand for each of these hosts, whose
    /// servers answer with junk. Returns the number of errands.
    pub fn plant_errands(&mut self, device: usize, hosts: &[String]) -> Result<usize, Violation> {
        let world = &mut self.world;
        let expires_at = world.now.wall().saturating_add(WRAPPER_LIFE);
        let errands = Vec::from_iter(hosts.iter().filter_map(|host| {
            let (relay, key) = (world.junk_server(host)?, ReplyKey::new(world.net.bytes()));
            let request = Asked::Get(MailboxKey::from_bytes(world.net.bytes()));
            Errand::seal(&relay, expires_at, (&key, &request), &mut world.net)?.wrap(&mut world.net)
        }));
        let count = errands.len();
        world.replace_pool(device, errands, 1).map(|()| count)
    }

    /// Returns the pool of a device that is off.
    pub fn pool(&mut self, device: usize) -> Result<Vec<Wrapper>, Violation> {
        self.world.on_device(device, |device| {
            let store = device.open_store()?;
            let entries = store.pool().map_err(|e| internal_error(&e))?;
            let all = entries.iter().filter_map(|entry| store.pooled(entry.id).transpose());
            all.collect::<Result<_, _>>().map_err(|e| internal_error(&e))
        })
    }

    /// Returns the use that an uplink which is off has stored for its last day.
    pub fn usage(&mut self, device: usize) -> Result<UplinkUsage, Violation> {
        self.world.on_device(device, |device| {
            device.open_store()?.uplink_usage().map_err(|e| internal_error(&e))
        })
    }

    /// Returns the number of envelopes that the relays hold in a user's contact mailbox.
    pub fn queued_for(&self, user: usize) -> usize {
        let [_, mailbox] = self.world.devices[user].mailboxes();
        self.world.relays.iter().map(|relay| relay.count_queued(&mailbox)).sum()
    }

    /// Returns the result of each text so far, in the order of writing.
    pub fn messages(&self) -> Vec<MessageResult> {
        self.world.message_results()
    }

    /// Returns the connections of all uplinks.
    pub fn dialled(&self) -> &[Dialled] {
        &self.world.uplinks.dialled
    }

    /// Returns the address of a relay.
    pub fn relay(&self, number: usize) -> &RelayAddress {
        &self.world.relays[number].address
    }

    /// Returns a user's identity as requests name it.
    pub fn identity(&self, user: usize) -> String {
        self.world.identity_text(user)
    }

    /// Returns the time.
    pub const fn now(&self) -> Moment {
        self.world.now
    }

    const fn devices(&self) -> Range<usize> {
        0..self.world.devices.len()
    }
}
