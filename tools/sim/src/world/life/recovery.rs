//! The life events that concern the recovery code and the identity.

use tortalk_keys::recovery::{Code, hash_of};
use tortalk_model::IdentityKey;
use tortalk_model::limits::EARLIER_MAX;
use tortalk_profile::{RecoveryError, generate_code};

use super::new_code;
use crate::device::internal_error;
use crate::violation::{Invariant, Violation};
use crate::world::World;

impl World {
    /// Runs `tortalk recovery new --replace`, and leaves the node stopped.
    pub(super) fn replace_code(&mut self, user: usize) -> Result<(), Violation> {
        self.quit(user)?;
        self.life.users[user].code = self.on_device(user, new_code)?;
        self.life.users[user].is_code_replaced = true;
        Ok(())
    }

    /// Starts a copy of the user's profile on a thief's device. The thief stays online, on the LAN
    /// if the users share one.
    pub(super) fn start_thief(&mut self, user: usize) -> Result<(), Violation> {
        self.quit(user)?;
        let copy = self.on_device(user, |device| device.copy_profile("stolen"))?;
        let is_on_lan = self.plan.people.iter().all(|person| person.place == Some(0));
        let thief = self.add_device(if is_on_lan { 0 } else { 100 + self.devices.len() })?;
        self.devices[thief].user = user;
        self.on_device(thief, |device| device.install_profile(copy))?;
        self.record_trace(format_args!("n{thief} is a thief with the profile of n{user}"));
        self.start(thief)
    }

    pub(super) fn try_wrong_code(&mut self, user: usize) -> Result<(), Violation> {
        self.quit(user)?;
        let wrong = generate_code(&mut self.devices[user].dice);
        let result = self.on_device(user, |device| device.rotate_identity(&wrong))?;
        self.restart(user)?;
        let is_same = self.devices[user].identity() == self.identity_of(user);
        if matches!(result, Err(RecoveryError::OtherCode)) && is_same {
            return Ok(());
        }
        Err(self.violation(user, Invariant::Truth, "a wrong recovery code was not refused"))
    }

    pub(super) fn recover_stolen(&mut self, user: usize) -> Result<(), Violation> {
        self.quit(user)?;
        // A restored backup may predate the user's recovery sheet.
        if !self
            .on_device(user, |device| device.open_keys())?
            .is_own_code(&self.life.users[user].code)
        {
            self.replace_code(user)?;
        }
        self.mark_keys_stolen(user);
        let code = self.life.users[user].code.clone();
        let next = self.on_device(user, |device| {
            device.rotate_identity(&code)?.map_err(|e| internal_error(&e))
        })?;
        if self.life.users[user].is_code_replaced {
            // The statement that led to this identity names the replaced code.
            self.life.users[user].predecessors.clear();
        }
        self.record_successor(user, next)?;
        self.back_up_successor(user)
    }

    pub(super) fn recover_lost(&mut self, user: usize) -> Result<(), Violation> {
        let (earlier, code) = self.lose_device(user)?;
        self.claim_succession(user, earlier, &code)?;
        self.add_all_contacts(user)?;
        self.back_up(user)
    }

    pub(super) fn recover_lost_at_second_try(&mut self, user: usize) -> Result<(), Violation> {
        let (earlier, code) = self.lose_device(user)?;
        let wrong = generate_code(&mut self.devices[user].dice);
        self.claim_succession(user, earlier, &wrong)?;
        self.add_all_contacts(user)?;
        self.converse()?;
        self.claim_succession(user, earlier, &code)?;
        self.back_up_successor(user)
    }

    /// Replaces the user's profile with a new one. Returns the contents of the recovery sheet.
    fn lose_device(&mut self, user: usize) -> Result<(IdentityKey, Code), Violation> {
        self.quit(user)?;
        self.mark_keys_stolen(user);
        let sheet = (self.identity_of(user), self.life.users[user].code.clone());
        let now = self.now;
        let next = self.on_device(user, |device| {
            device.replace_profile(now)?;
            new_code(device)
        })?;
        self.life.users[user].predecessors.clear();
        self.life.users[user].refused.clear();
        self.record_successor(user, next)?;
        self.ledger.record_restore(user, |_| false);
        self.life.model.lose_profile(user);
        // The texts on the device are lost with it.
        for text in self.life.texts.values_mut() {
            text.is_owed &= text.from != user && !(text.to == user && text.was_there);
        }
        self.change_address(user);
        Ok(sheet)
    }

    /// Runs `tortalk recovery lost`, and leaves the node stopped.
    fn claim_succession(
        &mut self,
        user: usize,
        earlier: IdentityKey,
        code: &Code,
    ) -> Result<(), Violation> {
        self.quit(user)?;
        self.on_device(user, |device| {
            let claimed = device.open_keys()?.claim_succession(earlier, code, &mut device.dice);
            claimed.map(drop).map_err(|e| internal_error(&e))
        })
    }

    fn add_all_contacts(&mut self, user: usize) -> Result<(), Violation> {
        self.restart(user)?;
        for (_, contact) in self.relations().into_iter().filter(|(who, _)| *who == user) {
            self.add_with_current_invite(user, contact)?;
        }
        self.pause()
    }

    /// Makes the new backup that the manual asks for, because contacts refuse the identity in an
    /// older one. Then starts the node.
    fn back_up_successor(&mut self, user: usize) -> Result<(), Violation> {
        self.save_backup(user)?;
        self.restart(user)
    }

    fn mark_keys_stolen(&mut self, user: usize) {
        let sealing = &self.devices[user].keyring().sealing;
        self.life.stolen_keys.extend(sealing.iter().map(|key| key.secret.key_id()));
    }

    /// Records the new identity in a user's profile, which has the recovery code `code`.
    fn record_successor(&mut self, user: usize, code: Code) -> Result<(), Violation> {
        let store_id = self.devices[user].keyring().store_id;
        let keys = self.on_device(user, |device| device.open_keys())?;
        let (earlier, identity) =
            (self.identity_of(user), keys.keyring(store_id).identity.public());
        if identity == earlier {
            return Err(self.violation(user, Invariant::Truth, "the identity was not replaced"));
        }
        self.people.insert(identity, user);
        self.ledger.has_successors = true;
        let record = &mut self.life.users[user];
        record.predecessors.push((earlier, hash_of(&record.code.secret().public())));
        record.predecessors.drain(..record.predecessors.len().saturating_sub(EARLIER_MAX));
        record.identities.push(identity);
        record.invites.clear();
        (record.code, record.is_code_replaced) = (code, false);
        Ok(())
    }

    /// Returns a user's current identity.
    pub(super) fn identity_of(&self, user: usize) -> IdentityKey {
        *self.life.users[user].identities.last().expect("a user starts with an identity")
    }
}
