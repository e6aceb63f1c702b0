//! The top-level state machine and its input dispatch.

use core::time::Duration;
use std::sync::Arc;

use tortalk_keys::card::CardKind;
use tortalk_keys::recovery::Statement;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::entropy::Entropy;
use tortalk_model::limits::STRANGERS_OPENS_PER_S;
use tortalk_model::{InstanceId, MonoMillis, Now};
use tortalk_records::Placement;

use crate::carrying::Carrying;
use crate::clocks::OwnClock;
use crate::contact_book::ContactBook;
use crate::contact_flow::ContactFlow;
use crate::incoming::EarlyRequests;
use crate::input::{Command, Input, RequestId, Transport, Visibility};
use crate::keyring::{Keyring, Predecessor};
use crate::links::hints::AddressSource;
use crate::links::onions::Onions;
use crate::links::{Link, Links};
use crate::messages::Messages;
use crate::packets::Packets;
use crate::pool::Pooling;
use crate::punching::Punching;
use crate::rate_limit::TokenBucket;
use crate::ready::{Answer, CommandError, Outcome, Ready};
use crate::relays::Relays;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Write;

/// Maximum interval between ticks, so that wall-clock jumps are detected promptly.
const TICK_MAX_MS: u64 = 60_000;
/// The same while another node's clock differs from ours by more than [`CLOCK_DIFFERENCE_MS`].
const TICK_WITH_WRONG_CLOCK_MS: u64 = 5_000;
const CLOCK_DIFFERENCE_MS: u64 = 3_600_000;
/// This many fill half of our quota at a carrier, and leave the rest for texts.
const LARGE_PREVIEWS_PER_WEEK: u64 = 64;
const WEEK: Duration = Duration::from_secs(7 * 24 * 3600);

/// Configuration of the state machine, from the user's settings.
#[derive(Debug, Clone)]
pub struct MeshConfig {
    /// The user's name in cards; may be empty.
    pub name: String,
    /// This node's discoverability.
    pub visibility: Visibility,
    /// True to send read receipts.
    pub read_receipts: bool,
    /// True to send a receipt for a contact request before the user has decided on it.
    pub request_receipts: bool,
    /// True to carry other users' envelopes. Envelopes already held are kept either way.
    pub carry: bool,
    /// The initial instance id.
    pub instance_id: InstanceId,
    /// Relays that host our mailboxes, in order of preference. Only the first four are used.
    pub relays: Vec<RelayAddress>,
    /// True if the user has configured relays that are missing from `relays` because their keys are
    /// not known yet. No relay from an invite is adopted in their place.
    pub awaits_relays: bool,
}

/// The protocol state machine of one node.
pub struct Mesh {
    pub(crate) keyring: Arc<Keyring>,
    /// Our earlier identities, oldest first.
    pub(crate) predecessors: Vec<Predecessor>,
    pub(crate) is_web_page: bool,
    pub(crate) has_push: bool,
    pub(crate) takes_calls: bool,
    pub(crate) config: MeshConfig,
    pub(crate) entropy: Box<dyn Entropy + Send>,
    pub(crate) clock: OwnClock,
    pub(crate) strangers_opens: TokenBucket,
    pub(crate) large_previews: TokenBucket,
    pub(crate) next_tick: MonoMillis,
    pub(crate) next_expiry: MonoMillis,
    pub(crate) contact_book: ContactBook,
    pub(crate) links: Links,
    pub(crate) relays: Relays,
    pub(crate) carrying: Carrying,
    pub(crate) messages: Messages,
    pub(crate) contact_flow: ContactFlow,
    pub(crate) punching: Punching,
    pub(crate) packets: Packets,
    pub(crate) early_requests: EarlyRequests,
    pub(crate) pool: Pooling,
}

impl Mesh {
    /// Builds the state machine from the store.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    pub fn new<R: Read>(
        keyring: Arc<Keyring>,
        config: MeshConfig,
        entropy: Box<dyn Entropy + Send>,
        store: &R,
    ) -> Result<Self, R::Error> {
        let mut contact_book = ContactBook::load(store)?;
        contact_book.me = Some(keyring.identity.public());
        let earlier = keyring.recovery.earlier.iter();
        contact_book.former_selves = earlier.map(|statement| statement.identity).collect();
        let contact_flow = ContactFlow::load(store, &mut contact_book, keyring.identity.public())?;
        let relays = Relays::load(&config.relays, store)?;
        let onions = Onions::load(contact_book.own_card(CardKind::Contact));
        let links = Links::new(config.instance_id, onions, store.open_invites()?);
        let messages = Messages::load(store, contact_book.ids().collect())?;
        let mut mesh = Self {
            keyring,
            predecessors: Vec::new(),
            is_web_page: false,
            has_push: false,
            takes_calls: false,
            config,
            entropy,
            clock: OwnClock::default(),
            strangers_opens: TokenBucket::per_second(STRANGERS_OPENS_PER_S),
            large_previews: TokenBucket::per(WEEK, LARGE_PREVIEWS_PER_WEEK),
            next_tick: MonoMillis(0),
            next_expiry: MonoMillis(0),
            contact_book,
            links,
            relays,
            carrying: Carrying::load(store)?,
            messages,
            contact_flow,
            punching: Punching::default(),
            packets: Packets::default(),
            early_requests: EarlyRequests::default(),
            pool: Pooling::default(),
        };
        mesh.load_onion_clients();
        mesh.load_acquaintances();
        Ok(mesh)
    }

    /// Supplies the keys of our earlier identities, oldest first. Call it before the first input.
    pub fn set_predecessors(&mut self, predecessors: Vec<Predecessor>) {
        self.predecessors = predecessors;
        self.load_acquaintances();
    }

    /// Sets if our cards say that this node runs in a web page. Call it before the first input.
    pub const fn set_web_page(&mut self, is_web_page: bool) {
        self.is_web_page = is_web_page;
    }

    /// Sets if our cards say that the user gets Web Push. Call it before the first input, and use
    /// [`Input::Push`] afterwards.
    pub const fn set_push(&mut self, has_push: bool) {
        self.has_push = has_push;
    }

    /// Returns true if our cards say that the user gets Web Push.
    pub const fn announces_push(&self) -> bool {
        self.has_push
    }

    /// Returns the mailboxes whose envelopes notify the user. A retired one is not among them,
    /// because blocked people know it.
    // req: PSH-12
    pub fn notifying_mailboxes(&self) -> impl Iterator<Item = tortalk_model::MailboxKey> {
        let member = self.contact_book.members.own.as_ref().map(|(card, _)| card.mailbox);
        [self.keyring.contact_mailbox.public()].into_iter().chain(member)
    }

    /// Returns the current value of [`MeshConfig::awaits_relays`].
    pub const fn awaits_relays(&self) -> bool {
        self.config.awaits_relays
    }

    /// Changes [`MeshConfig::awaits_relays`], when the user adds or removes a relay that has never
    /// answered. Requests that have waited only for that relay are sent.
    ///
    /// # Errors
    ///
    /// See [`Mesh::handle`].
    pub fn set_awaits_relays<R: Read>(
        &mut self,
        awaits: bool,
        now: Now,
        store: &R,
    ) -> Result<Ready, R::Error> {
        let mut step = Step::new(now, store);
        self.config.awaits_relays = awaits;
        self.send_deferred_requests(&mut step)?;
        self.queue_review_of_all();
        self.finish_step(&mut step, false)?;
        Ok(step.ready)
    }

    /// Handles one input.
    ///
    /// # Errors
    ///
    /// If the store cannot be read. The driver must then roll back the open transaction and rebuild
    /// the state machine.
    pub fn handle<R: Read>(
        &mut self,
        input: Input,
        now: Now,
        store: &R,
    ) -> Result<Ready, R::Error> {
        let mut step = Step::new(now, store);
        self.check_own_clock(&mut step)?;
        self.correct_timers(&mut step);
        let is_woken = matches!(input, Input::Tick);
        self.pool.observe(&input, now.mono);
        match input {
            Input::Started => self.started(&mut step)?,
            Input::Copied(keyring) => {
                // The user may have closed them since the copy was made.
                self.links.invites.close(&mut step, |_| true);
                self.start_as_copy(&mut step, keyring)?;
            }
            Input::Tick => self.tick(&mut step)?,
            Input::LinkUp { link, role, peer, way: Transport::Invite, .. } => {
                self.on_invite_link_up(&mut step, link, role, peer.identity)
            }
            Input::LinkUp { link, role, handshake_hash, way: Transport::Pool(address), .. } => {
                self.pool.on_link_up(&mut step, link, (role, address), &handshake_hash)
            }
            Input::LinkUp { link, role, peer, handshake_hash, way } => {
                let own = self.links.own_instance_id();
                self.on_link_up(
                    &mut step,
                    Link::new(link, role, (own, peer), handshake_hash, way, now),
                );
            }
            // req: REQ-56
            Input::Succession { identity, statements } => {
                let statements = Statement::parse_chain(&statements, &identity);
                self.apply_succession(&mut step, identity, &statements, None)?;
            }
            Input::Frame { link, frame } if self.pool.has_link(link) => {
                self.on_pool_frame(&mut step, link, frame)?
            }
            Input::Frame { link, frame } => self.on_frame(&mut step, link, frame)?,
            Input::LinkDown { link } => self.on_link_down(&mut step, link),
            Input::PeerFault { link } => self.record_protocol_error(link, now.mono),
            Input::Heard { address, instance_id } => {
                self.on_beacon(&mut step, address, instance_id);
            }
            Input::Neighbour { address } => {
                self.on_peer_address(&mut step, address, AddressSource::Hint)
            }
            Input::Announced { address } => self.on_announced(&mut step, address),
            Input::SlowHandshake { ip } => self.links.postponed.on_slow_handshake(ip, now.mono),
            Input::Named { address } => {
                self.on_peer_address(&mut step, address, AddressSource::User)
            }
            Input::Dialled { address, reached } => {
                self.links.on_dial_finished(&step, address, reached)
            }
            Input::Unrecognised { address } => self.links.on_unrecognised(&step, address),
            Input::Renamed(instance_id) => {
                self.links.renew_instance_id(instance_id);
                self.end_all_attempts(&mut step);
            }
            Input::AddressUp => {
                self.address_up(&mut step);
                self.relays.retry_unanswered_card_fetches();
            }
            Input::Tor { works } => self.on_tor_status(works),
            Input::OnionDialPolicy { on_demand } => self.links.set_onion_dial_policy(on_demand),
            // req: TOR-71
            Input::OnionUp(own) => {
                self.links.onion_up(own);
                self.refresh_own_cards(&mut step);
            }
            Input::OnionDialled(dial) => self.on_onion_dialled(&step, &dial),
            Input::Relay(input) => self.on_relay_input(&mut step, input)?,
            Input::KeyringChanged(keyring) => {
                self.keyring_changed(&mut step, keyring);
                self.retry_all_unopened(&mut step)?;
            }
            Input::Command(request, command) => self.command(&mut step, request, command)?,
            Input::Punch(input) => self.on_punch_input(&mut step, input),
            Input::Networks(network) => self.on_networks(&mut step, network)?,
            Input::Pool(terms) => self.set_pool_terms(&mut step, terms)?,
            Input::Errands(terms) => self.set_errand_terms(&mut step, terms)?,
            Input::Uplink(report) => self.on_errand_report(&mut step, *report)?,
            Input::Pooled(all) => self.admit_from_drive(&mut step, all),
            Input::Push(has_push) => {
                self.has_push = has_push;
                self.refresh_own_cards(&mut step);
            }
            Input::Unwrapped(all) => self.receive_bundled(&mut step, all)?,
        }
        if is_woken {
            let found = self.search_pool(&step)?;
            self.receive_unwrapped(&mut step, found)?;
        }
        self.finish_step(&mut step, is_woken)?;
        Ok(step.ready)
    }

    /// Does the work that any input can cause.
    pub(crate) fn finish_step<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        is_woken: bool,
    ) -> Result<(), R::Error> {
        self.review_devices(step)?;
        // Do this before the driver settles, so that store queries there include what is sealed
        // here.
        self.run_card_broadcast(step, is_woken)?;
        self.receive_early_requests(step)?;
        self.review_member_requests(step);
        self.advance_messages(step)?;
        self.send_avatars(step)?;
        self.track_onion_writes(step);
        self.track_acquaintance_writes(step);
        self.track_packet_writes(step);
        self.carrying.drops.track_writes(step);
        self.track_pool_writes(step);
        self.conceal_devices(&mut step.ready);
        Ok(())
    }

    /// Performs the work that is batched across inputs: receipts, handovers and beacons.
    ///
    /// The driver calls it before each commit, after applying the writes of every [`Mesh::handle`]
    /// call in the transaction.
    ///
    /// # Errors
    ///
    /// See [`Mesh::handle`].
    pub fn settle<R: Read>(&mut self, now: Now, store: &R) -> Result<Ready, R::Error> {
        let mut step = Step::new(now, store);
        self.check_peer_clocks(now);
        self.messages.timers.refresh(store)?;
        self.review_partings(&mut step)?;
        self.queue_offers_and_purges(&mut step)?;
        self.hand_over_backlogs(&mut step)?;
        self.make_receipts(&mut step);
        self.send_stale_notices(&mut step);
        self.ask_for_prekeys(&mut step)?;
        self.announce_keys(&mut step);
        self.carrying.drops.track_writes(&step);
        self.exchange_drops(&mut step)?;
        self.spread(&mut step)?;
        self.review_punching(&mut step);
        self.serve_relays(&mut step)?;
        for contact in self.relays.take_finished_fetches() {
            self.mark_checked(&mut step, &contact);
        }
        self.track_onion_writes(&step);
        self.serve_onions(&mut step, Self::can_seal)?;
        self.serve_invites(&mut step);
        self.send_invite_requests(&mut step)?;
        self.dial_postponed(&mut step);
        self.remember_addresses(&mut step);
        self.links.crowd.close_overdue(&mut step);
        self.links.close_retired_links(&mut step);
        self.links.close_silent_links(&mut step);
        self.emit_acquaintances(&mut step);
        self.track_packet_writes(&mut step);
        self.track_pool_writes(&mut step);
        self.serve_pool(&mut step)?;
        self.conceal_devices(&mut step.ready);
        step.ready.beacon = self.config.visibility != Visibility::Nobody
            && self.links.is_beacon_due(now.mono, &mut *self.entropy);
        Ok(step.ready)
    }

    /// Returns true if the wall clock was set since the last input. The next one then changes the
    /// estimates of contacts' clocks, possibly without an output.
    pub fn has_clock_jumped(&self, now: Now) -> bool {
        self.clock.pending_jump(now).is_some()
    }

    /// Returns the latest time for the next [`Input::Tick`].
    pub fn next_deadline(&self, now: Now) -> MonoMillis {
        // Until a step has corrected them, timers and retries would seem further away.
        if self.clock.pending_jump(now).is_some_and(i64::is_negative) {
            return now.mono;
        }
        let until_due =
            self.messages.next_due().map_or(u64::MAX, |due| due.0.saturating_sub(now.wall.0));
        let due = MonoMillis(now.mono.0.saturating_add(until_due));
        let due = due.min(self.messages.timers.deadline(now));
        let beacon = match self.config.visibility {
            Visibility::Nobody => MonoMillis(u64::MAX),
            Visibility::Everyone | Visibility::Contacts => self.links.next_beacon(),
        };
        let links = self.links.values().filter_map(Link::deadline);
        let links = links.chain(self.invites_deadline()).chain(self.links.crowd.deadline());
        let links =
            links.chain(self.links.postponed.deadline()).min().unwrap_or(MonoMillis(u64::MAX));
        let others = self.carrying_deadline().min(self.relays.deadline(now.mono));
        let others = self.punching.deadline().map_or(others, |due| due.min(others));
        let others = self.pool.deadline().map_or(others, |due| due.min(others));
        let is_idle = self.messages.is_review_done()
            && !self.has_unexamined_requests()
            && self.contact_book.members.changed_routes.is_empty()
            && self.due_early_request().is_none();
        let others = if is_idle { others } else { now.mono };
        let onions = self.onions_deadline().unwrap_or(MonoMillis(u64::MAX));
        let telling = self.card_broadcast_deadline(now.mono).unwrap_or(MonoMillis(u64::MAX));
        due.min(beacon).min(self.next_tick).min(links).min(others).min(onions).min(telling)
    }

    fn started<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        self.start_devices(step)?;
        self.learn_names(step);
        self.start_as_successor(step)?;
        self.refresh_own_cards(step);
        self.apply_request_statements(step)?;
        self.start_relays(step)?;
        self.resume_owed_receipts(step)?;
        self.retry_all_unopened(step)?;
        self.send_deferred_requests(step)?;
        self.queue_review_of_all();
        self.clamp_retries_at_start(step)
    }

    fn tick<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        // No event signals that the user has corrected the clock, which may make keys valid.
        let is_off = |(_, offset_ms): &(_, i64)| offset_ms.unsigned_abs() > CLOCK_DIFFERENCE_MS;
        let is_doubted = self.clocks(step.now).iter().any(is_off);
        let interval = if is_doubted { TICK_WITH_WRONG_CLOCK_MS } else { TICK_MAX_MS };
        self.next_tick = MonoMillis(step.now.mono.0.saturating_add(interval));
        self.apply_request_statements(step)?;
        self.expire_messages(step)?;
        self.links.wake(step.now.mono);
        self.wake_carrying(step);
        self.redial_remembered(step)?;
        self.wake_own_cards(step);
        self.refresh_old_cards(step);
        self.wake_clone_detection(step)?;
        self.retry_rate_limited_unopened(step)?;
        if step.now.mono >= self.next_expiry {
            self.next_expiry = MonoMillis(step.now.mono.0.saturating_add(3_600_000));
            let before = step.now.wall.saturating_sub(tortalk_model::limits::EXPIRY_TOLERANCE);
            step.write(Write::Expire { before });
            self.carrying.mark_usage_stale();
            self.drop_old_requests(step);
            self.expire_drops(step);
        }
        self.check_chains(step)
    }

    fn command<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        request: RequestId,
        command: Command,
    ) -> Result<(), R::Error> {
        // An invite can name anybody's key as a device, which must not keep them from being added.
        if let Command::AddContact { identity, .. } = &command
            && self.person_of(identity).is_none()
        {
            self.remove_peer(step, *identity)?;
        }
        let outcome = match command {
            _ if self.names_device(&command) => Err(CommandError::NotAContact),
            Command::SendText { to, text } => self.send_text(step, to, text),
            Command::Greet { to, text } => self.greet(step, to, text)?,
            Command::AddContact { identity, name, invite, text } => {
                self.add_or_accept(step, identity, name, invite, text)?
            }
            Command::AcceptRequest { identity, name } => {
                self.accept_request(step, identity, name)?
            }
            Command::DeclineRequest { identity } => self.decline_request(step, identity),
            Command::ImportCard { card, name } => self.import_card(step, &card, name)?,
            Command::Rename { identity, name } => self.rename(step, identity, name),
            Command::SetBlocked { identity, blocked } => {
                self.set_blocked(step, identity, blocked)?
            }
            Command::RemoveContact { identity } => self.remove_contact(step, identity)?,
            Command::SetVerified { identity, verified } => {
                self.set_verified(step, identity, verified)
            }
            Command::SetOwnName { name } => self.set_own_name(step, name),
            Command::SetVisibility(visibility) => {
                self.set_visibility(step, visibility);
                Ok(Outcome::Done)
            }
            Command::SetReceipts { read, requests } => {
                self.config.read_receipts = read;
                self.config.request_receipts = requests;
                Ok(Outcome::Done)
            }
            Command::SetCarry(carry) => {
                self.config.carry = carry;
                self.carrying.review_peer_offers();
                Ok(Outcome::Done)
            }
            Command::RemoveAdoptedRelay(relay) => {
                self.remove_adopted_relay(step, relay);
                Ok(Outcome::Done)
            }
            Command::MarkRead { message_id } => self.mark_read(step, message_id)?,
            Command::Cancel { message_id } => self.cancel(step, message_id)?,
            Command::Reply { target, text } => self.reply(step, target, text)?,
            Command::SendFile { to, manifest } => self.send_file(step, to, *manifest)?,
            Command::Call { to, offer } => self.send_offer(step, to, offer),
            Command::Redial(device) => Ok(self.redial(step, device)),
            Command::ReportFile { to, report } => self.report_file(step, &to, report),
            Command::React { target, emoji } => self.react(step, target, emoji)?,
            Command::Edit { target, text } => self.edit(step, target, text)?,
            Command::Delete { message_id } => self.delete_for_me(step, message_id)?,
            Command::DeleteForEveryone { message_id } => {
                self.delete_for_everyone(step, message_id)?
            }
            Command::SetAvatar { picture } => self.set_avatar(step, picture),
            Command::SetTimer { contact, seconds } => self.set_timer(step, contact, seconds),
            Command::SetConsent { contact, consent } => self.set_consent(step, &contact, consent),
            Command::Connect { contact } => self.connect(step, &contact),
            Command::Disconnect { contact } => self.disconnect(step, &contact),
            Command::OpenInvite => self.open_invite(step),
            Command::CloseInvite(public) => {
                self.links.invites.close(step, |invite| invite.public == public);
                Ok(Outcome::Done)
            }
            Command::ForgetAddress { ip, port } => {
                self.forget_address(step, ip, port);
                Ok(Outcome::Done)
            }
            Command::SetPlacement { contact, placement } => {
                step.write(Write::SetPlacement { contact, placement });
                Ok(Outcome::Done)
            }
            Command::ClearConversation { contact } => {
                self.clear_conversation(step, contact, None)?
            }
            Command::DeleteConversation { contact } => {
                self.clear_conversation(step, contact, Some(Placement::Deleted))?
            }
        };
        step.ready.answers.push(Answer { request, outcome });
        Ok(())
    }

    /// Handles wall-clock jumps and resumption from suspend.
    fn check_own_clock<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        if self.clock.has_woken(step.now.mono) {
            self.address_up(step);
        }
        let Some(set_by) = self.clock.detect_jump(step.now) else { return Ok(()) };
        self.pool.review_soon(step.now.mono);
        // Linked peers choose a sealing key by the time that we last reported.
        if self
            .own_contact_card()
            .is_some_and(|card| card.newest_sealing_key(step.now.wall).is_some())
        {
            for id in self.links.ids() {
                self.send_hello(step, id);
            }
        }
        // Contacts' clock offsets are relative to our old clock. A forward jump may be a suspend
        // during which the monotonic clock stopped, so it cannot be used to correct them.
        for known in self.contact_book.all_mut() {
            let offset_ms = known.clock_offset_ms.filter(|_| set_by < 0);
            known.clock_offset_ms = offset_ms.map(|offset| offset.saturating_sub(set_by));
        }
        self.queue_review_of_all();
        if set_by < 0 {
            let by = Duration::from_millis(set_by.unsigned_abs());
            self.messages.timers.on_clock_set_back(by, step.now);
            return self.clamp_retries_after_clock_jump(step);
        }
        Ok(())
    }
}

/// The result of a command.
pub(crate) type CommandResult = Result<Outcome, CommandError>;
