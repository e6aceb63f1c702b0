//! Runs the history of a group through the users' requests.

mod adversary;
mod checks;
mod files;
mod guests;
mod hostile;
mod organising;
pub(crate) mod stage;
mod storage;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::protocol::{GroupAction, Request, Response};
use tortalk_groups::Group;
use tortalk_model::{EnvelopeId, IdentityKey, SignedHash};

use crate::device::{PendingCommand, SealingKeys, internal_error};
use crate::groups::{Act, History, Network};
use crate::plan::Incident;
use crate::time::{DAY, HOUR, MINUTE};
use crate::world::{AUDIT_EVERY, SimEvent, World};
use crate::{Outcome, Plan, TraceRetention, Violation};

/// The waits after which the members are compared, until they agree.
const HEALING: [u64; 6] = [2 * MINUTE, 20 * MINUTE, 3 * HOUR, DAY, 2 * DAY, 6 * DAY];

/// The record of the users' actions.
#[derive(Default)]
pub(super) struct Model {
    id: Option<IdentityKey>,
    /// By message id.
    texts: BTreeMap<String, Text>,
    last_texts: BTreeMap<usize, String>,
    last_files: BTreeMap<usize, String>,
    links: BTreeMap<usize, String>,
    hostile: BTreeSet<usize>,
    restored: BTreeSet<usize>,
    /// Each user's recovery code.
    codes: BTreeMap<usize, tortalk_keys::recovery::Code>,
    /// The members that each node knew before its current batch.
    members: BTreeMap<usize, BTreeSet<IdentityKey>>,
    /// The users whom each node takes for admitted.
    admitted: BTreeMap<usize, BTreeSet<usize>>,
    /// The keys that a hostile member has admitted, with any date.
    backdated: BTreeSet<IdentityKey>,
    has_wrong_clock: bool,
    /// The users whose nodes had history on before their current batch.
    sharing: BTreeSet<usize>,
    promises: organising::Promises,
    guests: Option<guests::Guests>,
    /// Every state of every log, as its heads.
    pasts: Vec<Vec<SignedHash>>,
    envelopes: BTreeSet<EnvelopeId>,
    packets: u64,
    compared: u64,
    recording: Option<adversary::Recording>,
}

struct Text {
    author: IdentityKey,
    /// The people on its author's screen.
    readers: BTreeSet<IdentityKey>,
    /// The users whom anybody had invited, whether its author knew it or not.
    invited: BTreeSet<usize>,
    /// The users who were invited later by somebody who had it.
    barred: BTreeSet<usize>,
    /// Those of the readers who were also readers of every action on it.
    followers: BTreeSet<IdentityKey>,
    erased_by: BTreeSet<usize>,
    /// The users who had it when the group was closed.
    kept_by: BTreeSet<usize>,
    /// True if newcomers may get it, and true if nobody has switched history off since.
    is_shared: bool,
    is_owed_to_all: bool,
    is_timed: bool,
    is_deleted: bool,
}

pub(crate) fn run(plan: &Plan, history: &History, keep: TraceRetention) -> (Outcome, u64) {
    match World::new(plan, keep) {
        Ok(mut world) => {
            let (violation, compared) = (world.run_history(history).err(), world.group.compared);
            (world.outcome(violation), compared)
        }
        Err(broken) => {
            (Outcome::setup_failed(plan, broken.into_violation(crate::time::Moment(0), None)), 0)
        }
    }
}

impl World {
    fn run_history(&mut self, history: &History) -> Result<(), Violation> {
        (self.transfers.is_active, self.transfers.is_calm) = (true, !history.loses_blobs);
        self.group.guests = (history.network == Network::Guests).then(Default::default);
        for user in 0..history.people {
            let code = self.on_device(user, super::life::new_code)?;
            self.group.codes.insert(user, code);
            self.start(user)?;
        }
        self.run_until(self.now + MINUTE)?;
        self.befriend()?;
        // Relays delete expired envelopes during the audit.
        self.queue.add(self.now + AUDIT_EVERY, SimEvent::Audit);
        self.run_until(self.now + MINUTE)?;
        self.call(
            0,
            Request::GroupCreate { name: "group".to_owned(), people: Vec::new(), from: None },
        )?;
        self.group.id =
            self.devices[0].core().and_then(|core| core.groups().iter().next()).map(Group::id);
        self.check_counts(0, (1, 0))?;
        for &(user, act, other) in &history.steps {
            self.record_trace(format_args!("step: n{user} {act:?} n{other}"));
            self.act_in_group(user, act, other)?;
        }
        self.heal()?;
        self.transfers.is_calm = true;
        for user in (0..history.people).filter(|_| history.network == Network::Relays) {
            self.move_device(user, Some(10 + user));
        }
        let mut result = Ok(());
        for wait in HEALING {
            self.run_until(self.now + wait)?;
            result = self.check_group();
            if result.is_ok() {
                break;
            }
        }
        result
    }

    fn act_in_group(&mut self, device: usize, act: Act, other: usize) -> Result<(), Violation> {
        self.note_disturbance(device, act, other);
        match act {
            Act::Wait(ms) => self.run_until(self.now + ms),
            Act::Agree => self.check_group(),
            Act::Counts(members, texts) => self.check_counts(device, (members, texts)),
            Act::Confirmed(count) => self.check_confirmed(device, count),
            Act::Delivered(count, total) => self.check_delivered(device, (count, total)),
            Act::Gaps(count) => self.check_lines(device, "view-group-gap", count),
            Act::Repeats(count) => self.check_lines(device, checks::FETCHED_AGAIN, count),
            Act::Record => {
                self.group.recording.get_or_insert_default();
                Ok(())
            }
            Act::Seize => self.seize_member(device),
            Act::Unplug => self.incident(Incident::Move { device, place: None }),
            Act::Sees(state) => self.check_file(device, other, state),
            Act::Limits(group, total) => self.limit_storage(device, [group, total]),
            Act::Notice(id) => self.check_notice(device, id),
            Act::Blobs(count, pieces) => {
                self.check_equal(device, self.transfers.blob_counts(), (count, pieces))
            }
            Act::Requests(count) => self.check_equal(
                device,
                self.group_at(device).map_or(0, |group| group.applicants().count()),
                count,
            ),
            Act::Idle(ms) => self.check_idle(ms),
            Act::AtRelay(is_so) => self.check_equal(device, self.calls.has_call(device), is_so),
            Act::KeepRelay => self.keep_link_relay(device),
            Act::OtherGroup => self.start_other_group(device, other),
            Act::Tell => {
                let to = self.devices[other].identity().to_string();
                self.call(device, Request::Send { to, text: "private".to_owned() }).map(drop)
            }
            Act::Move => self.incident(Incident::Move { device, place: Some(other) }),
            Act::Crash(point, gone_ms) => self.incident(Incident::Crash { device, point, gone_ms }),
            Act::Clock(offset_ms) => {
                self.group.has_wrong_clock = true;
                self.incident(Incident::Clock { device, offset_ms })
            }
            Act::Block | Act::Change(GroupAction::Block) => {
                // Edits are hidden like the member's new messages.
                let (user, author) =
                    (self.devices[device].identity(), self.devices[other].identity());
                for text in self.group.texts.values_mut().filter(|text| text.author == author) {
                    text.followers.remove(&user);
                }
                if matches!(act, Act::Change(_)) {
                    return self.request_in_group(device, act, other);
                }
                self.incident(Incident::Block { who: device, whom: other, blocked: true })
            }
            Act::NewPassphrase => self.change_storage_key(device),
            Act::Restore => {
                self.group.restored.insert(device);
                self.restore_profile(device)
            }
            Act::BackUp => {
                self.switch_off(device);
                self.on_device(device, |one| {
                    one.back_up(SealingKeys::Omitted)
                        .and_then(|()| one.delete_timed_messages_in_backup())
                })
            }
            Act::NewKey => {
                self.switch_off(device);
                let code = self.group.codes[&device].clone();
                let next = self.on_device(device, |one| {
                    one.rotate_identity(&code)?.map_err(|error| internal_error(&error))
                })?;
                self.group.codes.insert(device, next);
                self.start(device)?;
                self.people.insert(self.devices[device].identity(), device);
                self.owners
                    .extend(self.devices[device].mailboxes().map(|mailbox| (mailbox, device)));
                self.act_in_group(device, Act::BackUp, other)
            }
            Act::Forge => {
                self.forge(device, other);
                Ok(())
            }
            Act::Pry => {
                let asked = self.ask_for_picture(device, other);
                self.check_equal(device, asked, Some(()))
            }
            _ => self.request_in_group(device, act, other),
        }
    }

    fn request_in_group(&mut self, user: usize, act: Act, other: usize) -> Result<(), Violation> {
        let (group, who, text) = (
            self.group_selector(),
            self.devices[other].identity().to_string(),
            format!("text {}", self.net.next()),
        );
        let target = self
            .group
            .last_texts
            .get(if matches!(act, Act::Edit) { &user } else { &other })
            .cloned()
            .unwrap_or_default();
        let id = target.clone();
        let file = self.group.last_files.get(&other).cloned().unwrap_or_default();
        let request = match act {
            Act::Change(
                action @ (GroupAction::Accept
                | GroupAction::Decline
                | GroupAction::Leave
                | GroupAction::Link
                | GroupAction::OpenLink
                | GroupAction::RevokeLink
                | GroupAction::Withdraw
                | GroupAction::Close
                | GroupAction::ShareHistory
                | GroupAction::StopSharingHistory),
            ) => Request::GroupChange { group, action, who: None },
            Act::Change(action) => Request::GroupChange { group, action, who: Some(who) },
            Act::Rename => Request::GroupSet { group, name: Some(text), announcements: None },
            Act::Describe => {
                Request::GroupDescribe { group, description: text.repeat(self.net.index(30)) }
            }
            Act::Pin(pinned) => Request::GroupPin { message_id: id, pinned },
            Act::Continue => Request::GroupContinue { group },
            Act::Picture => Request::SetAvatar { group: Some(group), data: self.random_picture() },
            Act::Announce(on) => Request::GroupSet { group, name: None, announcements: Some(on) },
            Act::Timer(seconds) => Request::SetTimer { who: group, seconds },
            Act::Ask => Request::GroupJoin {
                link: self.group.links.get(&other).cloned().unwrap_or_default(),
            },
            Act::Fetch => Request::StartFile { id: file, to: None },
            Act::PauseFile => Request::PauseFile { id: file },
            Act::CancelFile => Request::CancelFile { id: file },
            Act::RemoveFile => Request::RemoveFile { id: file },
            Act::WriteLong => Request::Send { to: group, text: format!("{text:.<20480}") },
            Act::Reply => Request::Reply { id, text },
            Act::React => {
                Request::React { id, emoji: (*self.net.pick(&["👍", "🌍", ""])).to_owned() }
            }
            Act::Edit => Request::Edit { id, text },
            Act::Delete => Request::DeleteForEveryone { id },
            Act::DeleteHere => Request::Delete { id },
            Act::Read => Request::MarkRead { id },
            Act::Clear => Request::ClearConversation { who: group },
            Act::Discard => Request::DeleteConversation { who: group },
            Act::NewInvite => Request::RenewAddress,
            Act::RemoveContact => Request::Remove { who },
            _ => Request::Send { to: group, text },
        };
        // The request then has a batch to itself, and meets the state that is read here.
        self.wake(user)?;
        let state = self.group_at(user).map(|group| group.state().clone()).unwrap_or_default();
        let shown = self.items_at(user)?;
        let response = match act {
            Act::Attach(chunks) => self.attach(user, chunks)?,
            _ => self.call(user, request)?,
        };
        if matches!(act, Act::Change(GroupAction::Link | GroupAction::OpenLink))
            && let Some(Response::Group(line)) =
                self.call(user, Request::Group { group: self.group_selector() })?
        {
            self.group.links.extend(line.link.map(|link| (user, link.address)));
        }
        // After a crash, it may or may not have been committed.
        if response.is_none() && self.devices[user].is_on() {
            return Ok(());
        }
        for (id, known) in self.group.texts.iter_mut().filter(|(id, _)| shown.contains_key(*id)) {
            match (act, *id == target) {
                (Act::Clear | Act::Discard, _) | (Act::DeleteHere, true) => {
                    known.erased_by.extend([user])
                }
                (Act::Change(GroupAction::Add | GroupAction::Approve), _)
                    if !state.admitted.contains(&self.devices[other].identity()) =>
                {
                    known.barred.insert(other);
                }
                (Act::Delete, true) => known.is_deleted = true,
                (Act::React | Act::Edit, true) => {
                    known.followers.retain(|one| state.admitted.contains(one))
                }
                _ => {}
            }
        }
        self.record_organising((user, act, other), &state, response.as_ref())?;
        if response.is_none() {
            self.group.restored.insert(user);
        }
        if let Some(Response::Queued(queued)) = response {
            let (author, is_shared) =
                (self.devices[user].identity(), state.shares_history && state.timer_s == 0);
            let text = Text {
                author,
                readers: state.admitted.clone(),
                invited: self.group.admitted.values().flatten().copied().collect(),
                barred: BTreeSet::new(),
                followers: state.admitted,
                erased_by: BTreeSet::new(),
                kept_by: BTreeSet::new(),
                is_shared,
                is_owed_to_all: is_shared,
                is_timed: state.timer_s > 0,
                is_deleted: self.group.promises.unaware.contains(&author),
            };
            self.record_trace(format_args!("step: n{user} wrote {:.8}", queued.message_id));
            self.group.last_texts.insert(user, queued.message_id.clone());
            self.group.texts.insert(queued.message_id, text);
        }
        Ok(())
    }

    /// Returns the response, unless the node is off, crashes or refuses.
    fn call(&mut self, user: usize, request: Request) -> Result<Option<Response>, Violation> {
        self.record_guest_request(user, &request);
        self.devices[user].submit(request, PendingCommand::Awaited);
        self.wake(user)?;
        Ok(self.life.response.take().and_then(|result| {
            result
                .inspect_err(|error| {
                    self.record_trace(format_args!("step: n{user} may not: {error}"))
                })
                .ok()
        }))
    }

    fn group_selector(&self) -> String {
        self.group.id.map(|id| format!("group:{id}")).unwrap_or_default()
    }

    fn group_at(&self, user: usize) -> Option<&Group> {
        self.devices[user].core()?.groups().get(&self.group.id?)
    }
}
