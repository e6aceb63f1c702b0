//! A group whose members send whatever requests a test asks for.

use tortalk_api::protocol::{Request, RequestError, Response};

use crate::TraceRetention;
use crate::device::PendingCommand;
use crate::groups::{Act, History};
use crate::plan::Incident;
use crate::world::World;

/// The world after a history. Its methods panic if an invariant of the simulator is broken.
pub struct Stage(World);

impl Stage {
    /// Runs a history until its members agree.
    pub fn after(history: &History) -> Self {
        let world = World::new(&history.plan(), TraceRetention::Last);
        let mut world = world.expect("the plan of a group is valid");
        world.run_history(history).expect("the history breaks no invariant");
        Self(world)
    }

    /// Runs one more step.
    pub fn act(&mut self, user: usize, act: Act, other: usize) {
        self.0.act_in_group(user, act, other).expect("the step breaks no invariant");
    }

    /// Causes an incident.
    pub fn cause(&mut self, incident: Incident) {
        self.0.incident(incident).expect("the incident breaks no invariant");
    }

    /// Changes the setting `groups.member_requests`.
    pub fn set_member_requests(&mut self, user: usize, is_on: bool) {
        self.0.devices[user].group_settings.member_requests = is_on;
        self.0.wake(user).expect("the setting breaks no invariant");
    }

    /// Returns the mailbox that a person's contacts know.
    pub fn contact_mailbox(&self, user: usize) -> tortalk_model::MailboxKey {
        self.0.devices[user].keyring().contact_mailbox.public()
    }

    /// Sends a request to a node that is on.
    ///
    /// # Errors
    /// The node's refusal.
    pub fn call(&mut self, user: usize, request: Request) -> Result<Response, RequestError> {
        self.0.record_guest_request(user, &request);
        self.0.devices[user].submit(request, PendingCommand::Awaited);
        self.0.wake(user).expect("the request breaks no invariant");
        self.0.life.response.take().expect("the node answers")
    }

    /// Returns the selector of the history's group.
    pub fn group(&self) -> String {
        self.0.group_selector()
    }

    /// Returns a person's present identity.
    pub fn identity(&self, user: usize) -> String {
        self.0.devices[user].identity().to_string()
    }
}
