//! Control requests about groups (spec/groups.md).

use serde_json::json;
use tortalk_node::control::protocol::{GroupAction, GroupRole, Request, Response};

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

    pub(super) async fn group_link(&self, group: String, is_open: bool) -> ControlResult {
        let action = if is_open { GroupAction::OpenLink } else { GroupAction::Link };
        self.execute(Request::GroupChange { group: group.clone(), action, who: None }).await?;
        match self.request(Request::Group { group }).await? {
            Response::Group(line) => Ok(json!({"link": line.link.map(|link| link.address)})),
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
