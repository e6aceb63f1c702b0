//! Checks that a node accepts the actions that a message's view enables, and refuses the disabled.

use tortalk_api::protocol::{MessageAction, Request, RequestError, Response};

use crate::device::PendingCommand;
use crate::violation::{Invariant, Violation};
use crate::world::World;

type Answer = Option<Result<Response, RequestError>>;

impl World {
    /// Runs a request. One that acts on a message must end as its view has said.
    pub(super) fn run_as_offered(
        &mut self,
        user: usize,
        request: Request,
    ) -> Result<Answer, Violation> {
        use MessageAction as Action;
        let (id, actions): (_, &[_]) = match &request {
            Request::Reply { id, .. } => (id, &[Action::Reply]),
            Request::React { id, .. } => (id, &[Action::React]),
            Request::Edit { id, .. } => (id, &[Action::Edit]),
            Request::Cancel { id } => (id, &[Action::Cancel]),
            Request::Delete { id } => (id, &[Action::Delete]),
            Request::DeleteForEveryone { id } => (id, &[Action::DeleteForEveryone]),
            Request::StartFile { id, .. } => {
                (id, &[Action::Download, Action::Resume, Action::Retry])
            }
            Request::PauseFile { id } => (id, &[Action::Pause]),
            Request::CancelFile { id } => (id, &[Action::CancelFile]),
            Request::RemoveFile { id } => (id, &[Action::RemoveFile]),
            _ => return self.run_request(user, request),
        };
        let item = self.run_request(user, Request::Item { id: id.clone() })?;
        let answer = self.run_request(user, request)?;
        if let (Some(Ok(Response::Item { item })), Some(answer)) = (item, &answer)
            && let Some(offer) =
                item.view().actions.iter().find(|one| actions.contains(&one.action))
            && offer.disabled.is_none() != answer.is_ok()
        {
            return Err(self.violation(
                user,
                Invariant::Truth,
                format!("{offer:?} led to {answer:?}"),
            ));
        }
        Ok(answer)
    }

    /// Tries the actions that need the other side, in a chat where none is available.
    pub(super) fn try_unavailable(&mut self, user: usize, id: &str) -> Result<(), Violation> {
        let requests = [
            Request::React { id: id.to_owned(), emoji: "👍".to_owned() },
            Request::Edit { id: id.to_owned(), text: "refused".to_owned() },
            Request::DeleteForEveryone { id: id.to_owned() },
        ];
        requests.into_iter().try_for_each(|request| self.run_as_offered(user, request).map(drop))
    }

    fn run_request(&mut self, user: usize, request: Request) -> Result<Answer, Violation> {
        self.devices[user].submit(request, PendingCommand::Awaited);
        self.await_response(user)
    }
}
