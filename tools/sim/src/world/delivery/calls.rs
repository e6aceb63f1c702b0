//! Calls in a private chat. The offer is an item like a text, and rings where the route is live.

use tortalk_api::protocol::CallState;

use super::record::Kind;
use super::{Step, Trial};
use crate::Invariant;
use crate::delivery::Route;
use crate::world::phones::Button;

impl Trial {
    /// Ends the story with a call, which rings if the two are online together, and is missed.
    pub(super) fn call(&mut self) -> Step {
        let (user, other) = (self.actor, 1 - self.actor);
        let is_live = matches!(self.route, Some(Route::Lan | Route::Relay | Route::Tor))
            && !self.variation.is_apart;
        self.start(user)?;
        if is_live {
            self.start(other)?;
            self.wait(self.hop_ms())?;
        }
        self.look(user)?;
        let who = self.screens[user].chat.clone().unwrap_or_default();
        let index = match self.world.place_call(user, who)? {
            Ok(index) => index,
            Err(error) if is_live => {
                return Err(self.failure(user, Invariant::Complete, format!("no call: {error}")));
            }
            // The user is told to write instead.
            Err(_) => return Ok(()),
        };
        if is_live {
            self.wait(self.hop_ms())?;
            if self.world.call_state(other) != Some(CallState::Incoming) {
                return Err(self.failure(other, Invariant::Prompt, "no call rings".to_owned()));
            }
        }
        self.world.press(user, Button::HangUp);
        let offer = self.world.phones.calls[index].offer.to_string();
        self.record.add(Kind::Call(offer), user, [other]);
        self.deliver_all()
    }
}
