//! The pictures of users, which must reach their contacts whatever else happens.

use tortalk_api::protocol::{Request, Response};

use crate::time::{HOUR, MINUTE};
use crate::violation::{Invariant, Violation};
use crate::world::World;

impl World {
    /// Returns the `data` of a `set_avatar` request. One in four removes the picture.
    pub(in crate::world) fn random_picture(&mut self) -> String {
        let [side, removes, ..] = self.net.next().to_le_bytes();
        let jpeg = [0xff, 0xd8, 0xff, 0xc0, 0, 7, 8, 1, side, 1, side, 0xff, 0xd9];
        data_encoding::BASE64.encode(if removes < 64 { &[] } else { &jpeg })
    }

    pub(super) fn change_picture(&mut self, user: usize) -> Result<(), Violation> {
        let data = self.random_picture();
        // Removing a picture that the profile does not have sends nothing.
        let known = &mut self.life.users[user].picture;
        *known = (!data.is_empty() || known.is_some()).then(|| data.clone());
        self.command(user, Request::SetAvatar { group: None, data }).map(drop)
    }

    pub(super) fn check_pictures(&mut self) -> Result<(), Violation> {
        let deadline = self.now + 2 * HOUR;
        for (user, contact) in self.relations() {
            let Some(data) = self.life.users[contact].picture.clone() else { continue };
            let (who, expected) =
                (self.identity_of(contact).to_string(), Response::FileData { data });
            while self.command(user, Request::Avatar { who: who.clone() })? != expected {
                if self.now >= deadline {
                    let seen = format!("the picture of n{contact} is not their latest");
                    return Err(self.violation(user, Invariant::Liveness, seen));
                }
                self.run_until(self.now + 10 * MINUTE)?;
            }
        }
        Ok(())
    }
}
