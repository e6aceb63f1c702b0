//! The list of all cases.

pub mod actions;
pub mod attacks;
mod avatars;
mod calls;
pub mod carrying;
pub mod contacts;
pub mod delivery;
mod devices;
pub mod dialled;
pub mod discovery;
pub mod envelopes;
pub mod files;
mod fixtures;
pub mod gossip;
mod groups;
pub mod identity;
mod invites;
mod key_chains;
pub mod limits;
pub mod link;
pub mod link_frames;
pub mod link_scripts;
pub mod nat;
pub mod recognition;
pub mod relay;
pub mod relaying;
pub mod safety;
pub mod seal;
mod wrappers;

use crate::case::{Case, Isolation, Run};
use crate::role::{Profile, Role};

/// Returns every case of the suite, in the order of the spec documents.
#[must_use]
pub fn all() -> Vec<Case> {
    let wire = |id, req, about, company, run| Case {
        id,
        req,
        role: Role::Node,
        profile: Profile::Wire,
        slow: false,
        company,
        version: 1,
        needs: &[],
        about,
        run,
    };
    let mut all = Vec::new();
    all.extend(
        link::CASES.iter().map(|f| wire(f.id, f.req, f.about, Isolation::Shared, Run::Row(f))),
    );
    all.extend(
        dialled::CASES.iter().map(|f| wire(f.id, f.req, f.about, Isolation::Shared, Run::Row(f))),
    );
    all.extend(
        link_frames::CASES
            .iter()
            .map(|f| wire(f.id, f.req, f.about, Isolation::Shared, Run::Row(f))),
    );
    all.extend(
        identity::CASES.iter().map(|f| wire(f.id, f.req, f.about, Isolation::Shared, Run::Row(f))),
    );
    all.extend(
        envelopes::CASES
            .iter()
            .map(|f| wire(f.id, f.req, f.about, Isolation::Contacts, Run::Row(f))),
    );
    for (role, scripts) in [
        (Role::Node, identity::cards::SCRIPTS),
        (Role::Node, contacts::SCRIPTS),
        (Role::Node, contacts::outgoing_requests::SCRIPTS),
        (Role::Node, contacts::carried::SCRIPTS),
        (Role::Node, contacts::answering::SCRIPTS),
        (Role::Node, contacts::succession::SCRIPTS),
        (Role::Node, gossip::SCRIPTS),
        (Role::Node, gossip::exchange::SCRIPTS),
        (Role::Node, gossip::duplicate_links::SCRIPTS),
        (Role::Node, gossip::origin::SCRIPTS),
        (Role::Node, gossip::clocks::SCRIPTS),
        (Role::Node, gossip::transfer::SCRIPTS),
        (Role::Node, link_scripts::SCRIPTS),
        (Role::Node, recognition::SCRIPTS),
        (Role::Node, discovery::SCRIPTS),
        (Role::Node, discovery::beacons::SCRIPTS),
        (Role::Node, seal::SCRIPTS),
        (Role::Node, delivery::SCRIPTS),
        (Role::Node, delivery::states::SCRIPTS),
        (Role::Node, delivery::chains::SCRIPTS),
        (Role::Node, actions::bodies::SCRIPTS),
        (Role::Node, actions::targets::SCRIPTS),
        (Role::Node, actions::deleting::SCRIPTS),
        (Role::Node, actions::sending::SCRIPTS),
        (Role::Node, actions::timers::SCRIPTS),
        (Role::Node, groups::accepting::SCRIPTS),
        (Role::Node, groups::serving::SCRIPTS),
        (Role::Node, groups::cards::SCRIPTS),
        (Role::Node, groups::events::SCRIPTS),
        (Role::Node, groups::invitations::SCRIPTS),
        (Role::Node, groups::delivery::SCRIPTS),
        (Role::Node, groups::organising::SCRIPTS),
        (Role::Node, groups::limits::SCRIPTS),
        (Role::Node, groups::whole_invitation::SCRIPTS),
        (Role::Node, groups::storage::SCRIPTS),
        (Role::Node, groups::requests::SCRIPTS),
        (Role::Node, groups::files::SCRIPTS),
        (Role::Node, groups::avatars::SCRIPTS),
        (Role::Node, groups::daily_keys::SCRIPTS),
        (Role::Node, avatars::SCRIPTS),
        (Role::Node, key_chains::SCRIPTS),
        (Role::Node, devices::validity::SCRIPTS),
        (Role::Node, devices::copies::SCRIPTS),
        (Role::Node, devices::requests::SCRIPTS),
        (Role::Node, devices::linking::SCRIPTS),
        (Role::Node, devices::syncing::SCRIPTS),
        (Role::Node, devices::linked::SCRIPTS),
        (Role::Node, groups::devices::SCRIPTS),
        (Role::Node, wrappers::SCRIPTS),
        (Role::Node, groups::joining::SCRIPTS),
        (Role::Node, files::formats::SCRIPTS),
        (Role::Node, files::receiving::SCRIPTS),
        (Role::Node, files::sending::SCRIPTS),
        (Role::Node, files::uploading::SCRIPTS),
        (Role::Node, files::fragments::SCRIPTS),
        (Role::Node, limits::SCRIPTS),
        (Role::Node, carrying::forwarding::SCRIPTS),
        (Role::Node, carrying::accepting::SCRIPTS),
        (Role::Node, carrying::drops::SCRIPTS),
        (Role::Node, relaying::own::SCRIPTS),
        (Role::Node, relaying::deposit::SCRIPTS),
        (Role::Node, relaying::card_fetch::SCRIPTS),
        (Role::Node, relaying::requests::SCRIPTS),
        (Role::Node, relaying::tls::SCRIPTS),
        (Role::Node, nat::bodies::SCRIPTS),
        (Role::Node, nat::consent::SCRIPTS),
        (Role::Node, nat::attempts::SCRIPTS),
        (Role::Node, calls::offers::SCRIPTS),
        (Role::Node, calls::answering::SCRIPTS),
        (Role::Node, calls::calling::SCRIPTS),
        (Role::Node, calls::bridges::SCRIPTS),
        (Role::Node, safety::SCRIPTS),
        (Role::Node, invites::SCRIPTS),
        (Role::Node, attacks::links::SCRIPTS),
        (Role::Relay, relay::SCRIPTS),
        (Role::Relay, relay::depositing::SCRIPTS),
        (Role::Relay, relay::fetching::SCRIPTS),
        (Role::Relay, relay::proofs::SCRIPTS),
        (Role::Relay, relay::drops::SCRIPTS),
        (Role::Relay, relay::boundaries::SCRIPTS),
        (Role::Relay, relay::kills::SCRIPTS),
        (Role::Relay, relay::shares::SCRIPTS),
        (Role::Relay, relay::stops::SCRIPTS),
        (Role::Relay, relay::streams::SCRIPTS),
        (Role::Relay, relay::slots::SCRIPTS),
        (Role::Relay, relay::expiry::SCRIPTS),
        (Role::Relay, relay::blobs::SCRIPTS),
        (Role::Relay, relay::push::SCRIPTS),
        (Role::Relay, relay::push::news::SCRIPTS),
        (Role::Relay, relay::websocket::SCRIPTS),
        (Role::Relay, relay::stun::SCRIPTS),
        (Role::Relay, relay::errands::SCRIPTS),
        (Role::Relay, relay::call_bridges::SCRIPTS),
        (Role::Relay, attacks::calls::SCRIPTS),
    ] {
        all.extend(scripts.iter().map(|s| Case {
            role,
            profile: s.profile,
            slow: s.slow,
            needs: s.needs,
            ..wire(s.id, s.req, s.about, s.company, Run::Script(s.script))
        }));
    }
    all.extend(groups::histories::cases());
    all
}

/// A scripted case.
#[derive(Debug, Clone, Copy)]
pub struct Script {
    /// The case's id.
    pub id: &'static str,
    /// The requirement that it tests.
    pub req: &'static str,
    /// A description of the case and its pass condition.
    pub about: &'static str,
    /// The level of control it needs.
    pub profile: Profile,
    /// True if it waits more than 5 s.
    pub slow: bool,
    /// Its isolation from concurrent cases.
    pub company: Isolation,
    /// As [`Case::needs`].
    pub needs: &'static [&'static str],
    /// The function to run.
    pub script: for<'a> fn(&'a mut crate::ctx::Ctx) -> crate::case::CaseFuture<'a>,
}

impl Script {
    /// Gives the case its own target, which the suite starts, kills and stops.
    #[must_use]
    pub const fn managed(self) -> Self {
        Self { profile: Profile::Managed, company: Isolation::OwnTarget, ..self }
    }

    /// Gives the case its own target with a control channel.
    #[must_use]
    pub const fn shim(self) -> Self {
        Self { profile: Profile::Shim, company: Isolation::OwnTarget, ..self }
    }

    /// Lets the case share a target with others.
    #[must_use]
    pub const fn shared(self) -> Self {
        Self { company: Isolation::Shared, ..self }
    }

    /// Gives the case exclusive use of its target.
    #[must_use]
    pub const fn exclusive_target(self) -> Self {
        Self { company: Isolation::ExclusiveTarget, ..self }
    }

    /// Makes the case run while no other case does.
    #[must_use]
    pub const fn serial(self) -> Self {
        Self { company: Isolation::Serial, ..self }
    }

    /// Sets the additional feature groups that the case needs.
    #[must_use]
    pub const fn needs(self, needs: &'static [&'static str]) -> Self {
        Self { needs, ..self }
    }

    /// Makes the case run only with `--slow`.
    #[must_use]
    pub const fn slow(self) -> Self {
        Self { slow: true, ..self }
    }
}

/// Builds a [`Script`] from an `async fn(&mut Ctx, …) -> Result<(), Verdict>`.
macro_rules! script {
    ($id:literal, $req:literal, $about:literal, $function:expr $(, $argument:expr)* $(,)?) => {
        $crate::cases::Script {
            id: $id,
            req: $req,
            about: $about,
            profile: $crate::role::Profile::Wire,
            slow: false,
            company: $crate::case::Isolation::Contacts,
            needs: &[],
            script: |ctx| {
                Box::pin(async move {
                    $crate::verdict::verdict($function(ctx $(, $argument)*).await)
                })
            },
        }
    };
}
pub(crate) use script;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_unique_and_well_formed() {
        let mut ids: Vec<_> = all().iter().map(|case| case.id).collect();
        let fine = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-.".contains(c);
        for id in &ids {
            assert!(id.chars().all(fine) && id.matches('.').count() == 1, "{id}");
        }
        let count = ids.len();
        ids.sort_unstable();
        ids.dedup();
        assert_eq!(ids.len(), count, "an id stands twice");
    }

    #[test]
    fn every_case_names_a_requirement_that_there_is() {
        for case in all() {
            let found = crate::spec::requirement(case.req);
            assert!(found.is_some(), "{} names {}", case.id, case.req);
            assert!(!case.about.is_empty(), "{}", case.id);
        }
    }
}
