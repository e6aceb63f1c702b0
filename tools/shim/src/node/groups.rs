//! Control requests about groups (spec/groups.md).

use serde_json::json;
use tortalk_node::control::protocol::{ChatView, GroupAction, GroupRole, Request, Response};

use super::NodeTarget;
use crate::protocol::{ControlError, ControlResult};

impl NodeTarget {
    pub(super) async fn create_group(&self, invitee: String) -> ControlResult {
        self.execute(Request::GroupCreate {
            name: "Group".to_owned(),
            people: vec![invitee],
            from: None,
        })
        .await
    }

    pub(super) async fn accept_group(&self, group: String) -> ControlResult {
        self.execute(Request::GroupChange { group, action: GroupAction::Accept, who: None }).await
    }

    pub(super) async fn remove_member(&self, group: String, person: String) -> ControlResult {
        let (action, who) = (GroupAction::Remove, Some(person));
        self.execute(Request::GroupChange { group, action, who }).await
    }

    pub(super) async fn group_link(&self, group: String, is_open: bool) -> ControlResult {
        let action = if is_open { GroupAction::OpenLink } else { GroupAction::Link };
        self.execute(Request::GroupChange { group: group.clone(), action, who: None }).await?;
        match self.request(Request::Group { group }).await? {
            Response::Group(line) => Ok(json!({"link": line.link.map(|link| link.address)})),
            _ => Err(ControlError::Unsupported),
        }
    }

    pub(super) async fn group(&self, group: String) -> ControlResult {
        let view = self.chat_view(format!("group:{group}")).await?;
        let Response::Group(line) = self.request(Request::Group { group }).await? else {
            return Err(ControlError::Unsupported);
        };
        let pins = Vec::from_iter(view.pins.iter().map(|pin| &pin.item.message.message_id));
        Ok(json!({"description": line.description, "pins": pins}))
    }

    pub(super) async fn stuck_request(&self, identity: String) -> ControlResult {
        let notices = self.chat_view(identity).await?.notices;
        let is_shown = notices.iter().any(|one| one.text.id.starts_with("view-member-request-"));
        Ok(json!({"shown": is_shown}))
    }

    async fn chat_view(&self, who: String) -> Result<Box<ChatView>, ControlError> {
        match self.request(Request::ChatView { who }).await? {
            Response::ChatView(view) => Ok(view),
            _ => Err(ControlError::Unsupported),
        }
    }

    pub(super) async fn groups(&self) -> ControlResult {
        let Response::Groups { groups, .. } = self.request(Request::Groups).await? else {
            return Err(ControlError::Unsupported);
        };
        let groups = groups.into_iter().map(|group| {
            let people = group.members.into_iter().filter(|one| one.role != GroupRole::Out);
            (
                group.identity,
                serde_json::Value::from_iter(people.map(|one| (one.identity, json!(one.role)))),
            )
        });
        Ok(groups.collect())
    }
}
