//! What a case is given.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use serde_json::{Value, json};

use crate::control::{Control, Operated};
use crate::peer::{Ended, Link, Log, Plan, Reached, dial};
use crate::people::Person;
use crate::stack::crypto::Rng;
use crate::target::{Program, Spawned};
use crate::verdict::{Judged, Verdict};

/// What a case has to work with.
#[derive(Debug)]
pub struct Ctx {
    /// Where the target listens.
    pub target: SocketAddr,
    /// Choices: the same for the same seed.
    pub choose: Rng,
    /// Nonces and keys: never twice the same, so that a target that remembers is not misled.
    pub fresh: Rng,
    /// How long one answer may take.
    pub deadline: Duration,
    /// What went over the wire.
    pub log: Log,
    /// Starts more targets, where the suite was told how.
    pub program: Option<Arc<Program>>,
    /// What the target says is smaller than the documents' numbers.
    pub limits: Arc<BTreeMap<String, u64>>,
    /// What the clocks of the case's own target are ahead of ours, ms.
    pub ahead: u64,
}

impl Ctx {
    /// A context of its own for a case.
    #[must_use]
    pub fn new(target: SocketAddr, seed: u64, deadline: Duration, case: &str) -> Self {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_nanos();
        Self {
            target,
            choose: Rng::new(&seed.to_be_bytes(), case),
            fresh: Rng::new(&now.to_be_bytes(), case),
            deadline,
            log: Log::default(),
            program: None,
            limits: Arc::default(),
            ahead: 0,
        }
    }

    /// A limit of the target: the documents' number, or the smaller one of its features file.
    #[must_use]
    pub fn limit(&self, name: &str, documents: u64) -> u64 {
        self.limits.get(name).map_or(documents, |own| documents.min(*own))
    }

    /// The wall clock, ms; that of the target where the case has moved it.
    #[must_use]
    pub fn now(&self) -> u64 {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        u64::try_from(now.as_millis()).unwrap_or(u64::MAX).saturating_add(self.ahead)
    }

    /// What starts targets.
    ///
    /// # Errors
    /// `not-tested` when the suite was not told how to start one.
    pub fn program(&self) -> Result<Arc<Program>, Verdict> {
        let lacking = || Verdict::NotTested("needs --spawn".to_owned());
        self.program.clone().ok_or_else(lacking)
    }

    /// A target of the case's own, new, with what is said of
    /// `settings` in annex-targets.md, section 4; it ends with the value.
    ///
    /// # Errors
    /// `not-tested` when the suite was not told how to start one or to set it up; a failure
    /// when it does not start.
    pub async fn own_target(&mut self, settings: &Value) -> Result<Spawned, Verdict> {
        let program = self.program()?;
        let wanted = settings.as_object().is_some_and(|map| !map.is_empty());
        if wanted && !program.takes("settings") {
            let text = "the --spawn command has no {settings}";
            return Err(Verdict::NotTested(text.to_owned()));
        }
        let started = program.start(settings).await;
        let spawned =
            started.map_err(|e| Verdict::Fail(format!("cannot start the target: {e}")))?;
        self.log.add(crate::peer::Direction::Note, "started a separate target for this case", &[]);
        self.target = spawned.address;
        Ok(spawned)
    }

    /// The same, with its control channel.
    ///
    /// # Errors
    /// As [`Self::own_target`], and when the channel is not what the annex has.
    pub async fn own_user(&mut self, settings: &Value) -> Result<Operated, Verdict> {
        if self.program.as_ref().is_none_or(|program| !program.takes("control")) {
            let text = "the --spawn command has no {control}";
            return Err(Verdict::NotTested(text.to_owned()));
        }
        let spawned = self.own_target(settings).await?;
        let control = Control::connect(&spawned.control, self.log.clone()).await?;
        Ok(Operated { spawned, control })
    }

    /// A plan for a person's usual device, in a new start.
    pub fn plan<'a>(&mut self, person: &'a Person) -> Plan<'a> {
        Plan {
            person,
            device_id: person.device_id,
            instance_id: self.fresh.array(),
            tag_for: None,
            deviation: None,
        }
    }

    /// Dials.
    ///
    /// # Errors
    /// A verdict when not even a connection can be made.
    pub async fn dial(&mut self, plan: &Plan<'_>) -> Result<Reached, Verdict> {
        dial(self.target, plan, &mut self.fresh, self.deadline, &self.log)
            .await
            .map_err(|error| Verdict::Fail(format!("cannot connect: {error}")))
    }

    /// An honest link.
    ///
    /// # Errors
    /// A verdict that says how far it came.
    pub async fn link(&mut self, person: &Person) -> Result<Box<Link>, Verdict> {
        let plan = self.plan(person);
        match self.dial(&plan).await? {
            Reached::Up(link) => Ok(link),
            Reached::First(ended, _) => {
                Err(unserved(&format!("a valid handshake gets no message 2: {ended}"), &ended))
            }
            Reached::Second(ended, _) => {
                Err(unserved(&format!("a valid handshake gets no Auth: {ended}"), &ended))
            }
        }
    }

    /// What holds after every negative case: somebody else is served.
    ///
    /// # Errors
    /// A verdict when nobody is.
    pub async fn still_serves(&mut self) -> Result<(), Verdict> {
        self.log.add(crate::peer::Direction::Note, "checking that a fresh connection works", &[]);
        let person = Person::stranger(&mut self.fresh);
        let mut link = self.link(&person).await?;
        link.ping().await.map_err(|ended| {
            unserved(&format!("a fresh link does not answer a ping: {ended}"), &ended)
        })
    }
}

/// A verdict for an honest peer that is not served: a time-out alone decides nothing.
#[must_use]
pub fn unserved(text: &str, ended: &Ended) -> Verdict {
    match ended {
        Ended::TimedOut => Verdict::Inconclusive(text.to_owned()),
        _ => Verdict::Fail(text.to_owned()),
    }
}

impl Control {
    /// Lets time go by for the target, and for the case with it.
    ///
    /// # Errors
    /// As [`Self::have`].
    pub async fn advance(&mut self, ctx: &mut Ctx, ms: u64) -> Judged {
        self.have("clock.advance", json!({"ms": ms})).await?;
        ctx.ahead += ms;
        Ok(())
    }

    /// Sets the target's wall clock alone to so much from where the case's stands.
    ///
    /// # Errors
    /// As [`Self::have`].
    pub async fn set_clock(&mut self, ctx: &Ctx, by: i64) -> Judged {
        let unix_ms = ctx.now().saturating_add_signed(by);
        self.have("clock.set", json!({"unix_ms": unix_ms})).await.map(drop)
    }
}

impl Operated {
    /// SIGKILL, a start with what was stored, and a new channel. The clocks are right again.
    ///
    /// # Errors
    /// A failure when it does not start.
    pub async fn restart(&mut self, ctx: &mut Ctx) -> Judged {
        let started = self.spawned.restart().await;
        started.map_err(|error| Verdict::Fail(format!("cannot restart the target: {error}")))?;
        ctx.ahead = 0;
        self.control = Control::connect(&self.spawned.control, ctx.log.clone()).await?;
        Ok(())
    }
}
