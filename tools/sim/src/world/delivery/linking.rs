//! Moves a user to a linked device.

use tortalk_api::protocol::{DevicesView, Request, Response};

use super::stories::INTRODUCTION_MS;
use super::{Screen, Step, Trial};
use crate::Invariant;
use crate::delivery::Chat;
use crate::world::linked::Watch;

impl Trial {
    /// Links a device for the actor while everybody is in one room. It then takes the number of
    /// their main device, which stays off.
    pub(super) fn change_to_linked_device(&mut self) -> Step {
        // The owner's changes to a group would wait for their main device.
        self.actor = self.actor.max(usize::from(self.cell.chat == Chat::Group));
        let (user, new) = (self.actor, self.world.add_device(0)?);
        self.trace(format_args!("n{user} links n{new}"));
        self.world.watch = Some(Watch::among(0..new + 1));
        self.world.owners.extend(self.world.devices[new].mailboxes().map(|mailbox| (mailbox, new)));
        self.world.devices[new].tor = self.world.devices[user].tor;
        self.world.devices[new].reports_network = true;
        self.users().chain([new]).try_for_each(|device| self.start(device))?;
        if self.acquainted.contains(&(user, self.carrier())) {
            self.start(self.carrier())?;
        }
        let code =
            self.devices_after(user, Request::OpenDeviceLink)?.offer.unwrap_or_default().code;
        let request = Request::LinkDevice { code, name: String::new(), without_tor: false };
        let digits = self.devices_after(new, request)?.digits.unwrap_or_default();
        self.wait(INTRODUCTION_MS)?;
        self.command(user, Request::ConfirmDeviceLink { digits, replace: None })?;
        self.wait(4 * INTRODUCTION_MS)?;
        self.stop(new)?;
        self.stop_all()?;

        self.trace(format_args!("n{user} and n{new} change their numbers"));
        let world = &mut self.world;
        world.devices[new].acts_for = Some(world.devices[user].identity());
        world.devices.swap(user, new);
        for number in [user, new] {
            (world.devices[number].index, world.devices[number].user) = (number, number);
        }
        for number in world.people.values_mut().chain(world.owners.values_mut()) {
            if [user, new].contains(number) {
                *number = user + new - *number;
            }
        }
        self.screens[user] = Screen::default();
        Ok(())
    }

    fn devices_after(&mut self, device: usize, request: Request) -> Step<DevicesView> {
        match self.command(device, request)? {
            Response::Devices(view) => Ok(*view),
            other => Err(self.failure(device, Invariant::NoInternalError, format!("{other:?}"))),
        }
    }
}
