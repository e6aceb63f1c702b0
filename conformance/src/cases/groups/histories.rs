//! The vectors of the op `history`, replayed on the wire: the permission table, the limits of
//! events, conflicts and unusual events.
//!
//! The target's user is person 0, and Ada is person 1, who creates the group and brings every
//! event. The target has accepted the last event if its answer to an ask lists it.

use std::sync::{LazyLock, PoisonError};

use data_encoding::HEXLOWER;
use serde_json::{Map, Value, json};

use super::{ADA, Group, link, person};
use crate::case::{Case, CaseFuture, Isolation, Row, Run};
use crate::control::{Control, ControlledTarget, hex};
use crate::ctx::Ctx;
use crate::role::{Profile, Role};
use crate::stack::body::kind;
use crate::stack::crypto::public;
use crate::stack::group::script::{Step, expand};
use crate::stack::group::{Event, is_listed};
use crate::vectors::{self, Vector};
use crate::verdict::{CaseResult, Verdict, check, verdict};

/// Starting a target takes longer than a case, so this many cases use one, each with a new group.
/// More would slow each other down, because a new link starts an exchange in every group.
const CASES_PER_TARGET: usize = 8;

const USER: u8 = 0;

static HISTORIES: LazyLock<Vec<History>> =
    LazyLock::new(|| vectors::all().into_iter().filter_map(History::of).collect());

#[derive(Debug)]
struct History {
    id: String,
    about: String,
    vector: Vector,
}

/// Returns a case for each vector in which the user joins the group.
pub(crate) fn cases() -> impl Iterator<Item = Case> {
    HISTORIES.iter().map(|history| Case {
        id: &history.id,
        req: &history.vector.req[0],
        role: Role::Node,
        profile: Profile::Shim,
        slow: false,
        company: Isolation::OwnTarget,
        version: 1,
        needs: &[],
        about: &history.about,
        run: Run::Row(history),
    })
}

impl Row for History {
    fn run<'a>(&'static self, ctx: &'a mut Ctx) -> CaseFuture<'a> {
        Box::pin(async move { verdict(self.run_on_spare_target(ctx).await) })
    }
}

impl History {
    fn of(vector: Vector) -> Option<Self> {
        let area = vector.object.strip_suffix('s').filter(|_| vector.input["op"] == "history")?;
        // These have only a create, so the user is not admitted. `limits.rs` has their case.
        if vector.id.starts_with("first-name-") {
            return None;
        }
        let result = if vector.expect == "ok" { "accepted" } else { "refused" };
        let (file, id) = (vector.object, &vector.id);
        let about = format!("Ada brings the events of {id} in {file}.json. The last is {result}.");
        Some(Self { id: format!("{area}.{id}"), about, vector })
    }

    async fn run_on_spare_target(&self, ctx: &mut Ctx) -> CaseResult {
        let program = ctx.program()?;
        let spare = || program.spare.lock().unwrap_or_else(PoisonError::into_inner);
        let taken = spare().pop();
        let (user, uses) = match taken {
            Some((spawned, uses)) => {
                ctx.target = spawned.address;
                let control = Control::connect(&spawned.control, ctx.log.clone()).await?;
                (ControlledTarget { spawned, control }, uses + 1)
            }
            None => (ctx.own_controlled_target(&json!({})).await?, 1),
        };
        let mut group = Group::on(user, link(ctx, ADA).await?);
        self.replay(ctx, &mut group).await?;
        if uses < CASES_PER_TARGET {
            spare().push((group.user.spawned, uses));
        }
        Ok(())
    }

    async fn replay(&self, ctx: &mut Ctx, group: &mut Group) -> CaseResult {
        let (user, is_accepted) = (group.ada.card.identity, self.vector.expect == "ok");
        let identity = |number| if number == USER { user } else { public(&seed(number)) };
        let steps = expand(&bytes(&self.vector.input["script"]), identity, ctx.now());
        let steps = steps.map_err(|error| Verdict::Error(error.to_string()))?;
        let (last, earlier) = steps.split_last().expect("a script has an event");
        let joining = steps.iter().position(|step| step.author == USER).expect("the user joins");
        group.id = steps[0].hash;
        send_all(ctx, group, &steps[..joining]).await?;
        group.accept().await?;
        send_all(ctx, group, &earlier[joining + 1..]).await?;

        let before = if is_accepted { Value::Null } else { group.roles().await? };
        let event = sign(last);
        group.send(ctx, &[event.item()]).await?;
        // On this past, the marker is always allowed, and does not stand for the event.
        group.heads = vec![group.id];
        let status = group.full_status(ctx).await?;
        check(is_listed(&status, &event) == is_accepted, || {
            format!("the target {} the event", if is_accepted { "refuses" } else { "accepts" })
        })?;
        if event.signed.body_type == kind::TEXT {
            group.expect_shown(&event, is_accepted).await?;
        }
        let state = self.vector.output.as_ref();
        let expected = state.map_or(before, |state| roles(state, identity));
        let found = group.roles().await?;
        check(found == expected, || format!("expected the roles {expected}, got {found}"))?;
        if self.vector.id.starts_with("description-") {
            let text = state.and_then(|state| state["description"].as_str()).unwrap_or_default();
            group.expect_setting("description", json!(text)).await?;
        }
        Ok(())
    }
}

async fn send_all(ctx: &mut Ctx, group: &mut Group, steps: &[Step]) -> CaseResult {
    group.send_in_packets(ctx, steps.iter().map(|step| sign(step).item()).collect()).await
}

fn seed(number: u8) -> [u8; 32] {
    if number == 1 { person(ADA).identity_seed } else { [number; 32] }
}

fn sign(step: &Step) -> Event {
    Event::sign(&seed(step.author), step.signed.clone())
}

fn bytes(text: &Value) -> Vec<u8> {
    HEXLOWER.decode(text.as_str().unwrap_or_default().as_bytes()).unwrap_or_default()
}

/// Returns the roles that the user has to see in a vector's state.
fn roles(state: &Value, identity: impl Fn(u8) -> [u8; 32]) -> Value {
    let (admins, members) = (bytes(&state["admins"]), bytes(&state["members"]));
    let role = |number: u8| match number {
        _ if !members.contains(&number) => "invited",
        _ if state["owner"] == number => "owner",
        _ if admins.contains(&number) => "admin",
        _ => "member",
    };
    let admitted = bytes(&state["admitted"]).into_iter();
    Map::from_iter(admitted.map(|number| (hex(&identity(number)), json!(role(number))))).into()
}
