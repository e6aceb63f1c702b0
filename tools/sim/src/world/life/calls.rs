//! A call as a life event. It may still ring or be in progress at the next one.

use tortalk_api::protocol::CallState;
use tortalk_mesh::ContactStatus;

use crate::time::SECOND;
use crate::violation::{Invariant, Violation};
use crate::world::World;
use crate::world::phones::Button;

/// The longest call outlasts the interval between the two events of a pair.
const LENGTHS_MS: [u64; 3] = [SECOND, 10 * SECOND, 45 * SECOND];

impl World {
    pub(super) fn call_contact(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        let entry = self.entry(user, contact).filter(|it| it.standing == ContactStatus::Accepted);
        let Some(who) = entry.map(|entry| entry.identity.to_string()) else { return Ok(()) };
        let Ok(index) = self.place_call(user, who)? else { return Ok(()) };
        let length = *self.net.pick(&LENGTHS_MS);
        self.hang_up_after(user, length + 3 * SECOND);
        self.run_until(self.now + 3 * SECOND)?;
        let rings = self.phones.calls[index].rung.contains(&contact);
        if rings && self.life.users[contact].refused.contains(&user) {
            return Err(self.violation(contact, Invariant::Truth, "a refused contact rings"));
        }
        if self.call_state(contact) == Some(CallState::Incoming) && self.net.chance(700) {
            self.press(contact, Button::Answer);
            self.hang_up_after(contact, LENGTHS_MS[2]);
        }
        Ok(())
    }
}
