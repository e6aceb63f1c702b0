//! Group scene: a group splits, both halves go on, and they agree when they meet again.

use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{GroupAction, GroupLine, GroupRole, Request, Response};

use super::actor::Actor;
use super::actor::Problem;
use super::stage::Narrator;

const TEXTS: [&str; 2] = ["Written on this side of the river", "Written on the other side"];

pub(super) async fn play(
    stage: Narrator,
    alice: &mut Actor,
    bob: &mut Actor,
    carol: &mut Actor,
) -> Result<(), Problem> {
    stage.scene("Alice creates a group with Bob and Carol, and makes Bob an admin")?;
    let people = vec![bob.name.to_owned(), carol.name.to_owned()];
    let created = alice
        .request(Request::GroupCreate { name: "Hikers".to_owned(), people, from: None })
        .await?;
    let Response::Group(created) = created else { return Err("no group was created".to_owned()) };
    let group = format!("group:{}", created.identity);
    let change = |action, who: Option<&str>| Request::GroupChange {
        group: group.clone(),
        action,
        who: who.map(str::to_owned),
    };
    for invitee in [&mut *bob, &mut *carol] {
        until(invitee, |_, _| true).await?;
        invitee.request(change(GroupAction::Accept, None)).await?;
    }
    until(alice, |group, _| group.members.iter().all(|one| one.role != GroupRole::Invited)).await?;
    alice.request(change(GroupAction::Promote, Some(bob.name))).await?;
    until(bob, |group, _| group.role == GroupRole::Admin).await?;

    stage.scene("The group splits: Alice renames it, while Bob removes Carol; both write")?;
    bob.stop().await?;
    carol.stop().await?;
    alice
        .request(Request::GroupSet {
            group: group.clone(),
            name: Some("Climbers".to_owned()),
            announcements: None,
        })
        .await?;
    alice.send(&group, TEXTS[0]).await?;
    alice.kill().await?;
    bob.start().await?;
    bob.request(change(GroupAction::Remove, Some(carol.name))).await?;
    bob.send(&group, TEXTS[1]).await?;

    stage.scene("The halves meet again")?;
    alice.start().await?;
    for member in [alice, bob] {
        until(member, |group, texts| {
            (&*group.name, group.members.len(), texts) == ("Climbers", 2, TEXTS.len())
        })
        .await?;
        stage.step(&format!("{}: Climbers has two members and both messages", member.name))?;
    }
    carol.start().await?;
    until(carol, |group, texts| (group.role, texts) == (GroupRole::Out, 0)).await?;
    stage.step("carol: was removed, and has neither message")
}

/// Waits until the actor has a group, and it and its number of texts are as wanted.
async fn until(
    actor: &mut Actor,
    is_so: impl Fn(&GroupLine, usize) -> bool,
) -> Result<(), Problem> {
    loop {
        if let Response::Groups { groups, .. } = actor.request(Request::Groups).await?
            && let Some(group) = groups.first()
            && is_so(
                group,
                actor
                    .history(&group.identity)
                    .await?
                    .iter()
                    .filter(|one| one.text.is_some())
                    .count(),
            )
        {
            return Ok(());
        }
        actor
            .wait_for("news of the group", |event| {
                matches!(event, NodeEvent::Group { .. } | NodeEvent::GroupItem { .. })
            })
            .await?;
    }
}
