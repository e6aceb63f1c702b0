//! The context passed to each case.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use serde_json::{Value, json};
use tokio::time::Instant;

use crate::control::{Control, ControlledTarget};
use crate::peer::{HANDSHAKE_ATTEMPTS, InitiatorProgress, Link, LinkPlan, Log, ReadError, dial};
use crate::people::Person;
use crate::stack::crypto::Rng;
use crate::target::{SpawnedTarget, TargetLauncher};
use crate::verdict::{CaseResult, Verdict};

/// The context of a running case.
#[derive(Debug)]
pub struct Ctx {
    /// The target's address.
    pub target: SocketAddr,
    /// Seeded generator for choices.
    pub choose: Rng,
    /// Generator for nonces and keys. It differs on every run, so that state from earlier runs does
    /// not affect the target.
    pub fresh: Rng,
    /// Timeout for one response.
    pub deadline: Duration,
    /// The transcript of the wire traffic.
    pub log: Log,
    /// Launcher for more targets, if the suite was given a command.
    pub program: Option<Arc<TargetLauncher>>,
    /// Limits that the target declares to be lower than the spec's.
    pub limits: Arc<BTreeMap<String, u64>>,
    /// Offset by which the clocks of the case's own target are ahead of ours, in ms.
    pub ahead: u64,
}

impl Ctx {
    /// Creates the context for a case.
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

    /// Returns a limit of the target: the spec's value, or a lower one from its features file.
    #[must_use]
    pub fn limit(&self, name: &str, documents: u64) -> u64 {
        self.limits.get(name).map_or(documents, |own| documents.min(*own))
    }

    /// Returns the wall-clock time in ms, including any advance of the target's clock.
    #[must_use]
    pub fn now(&self) -> u64 {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        u64::try_from(now.as_millis()).unwrap_or(u64::MAX).saturating_add(self.ahead)
    }

    /// Returns the target launcher.
    ///
    /// # Errors
    ///
    /// `not-tested` if the suite was not given a command to start targets.
    pub fn program(&self) -> Result<Arc<TargetLauncher>, Verdict> {
        let lacking = || Verdict::NotTested("needs --spawn".to_owned());
        self.program.clone().ok_or_else(lacking)
    }

    /// Starts a fresh target for this case, with `settings` as in annex-targets.md, section 4. It
    /// stops when the result is dropped.
    ///
    /// # Errors
    ///
    /// `not-tested` if the suite cannot start or configure a target; a failure if the target does
    /// not start.
    pub async fn own_target(&mut self, settings: &Value) -> Result<SpawnedTarget, Verdict> {
        let program = self.program()?;
        let wanted = settings.as_object().is_some_and(|map| !map.is_empty());
        if wanted && !program.has_placeholder("settings") {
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
    ///
    /// As [`Self::own_target`], and if the channel does not conform to the annex.
    pub async fn own_controlled_target(
        &mut self,
        settings: &Value,
    ) -> Result<ControlledTarget, Verdict> {
        if self.program.as_ref().is_none_or(|program| !program.has_placeholder("control")) {
            let text = "the --spawn command has no {control}";
            return Err(Verdict::NotTested(text.to_owned()));
        }
        let spawned = self.own_target(settings).await?;
        let control = Control::connect(&spawned.control, self.log.clone()).await?;
        Ok(ControlledTarget { spawned, control })
    }

    /// Returns a plan for a person's usual device, with a new instance id.
    pub fn plan<'a>(&mut self, person: &'a Person) -> LinkPlan<'a> {
        LinkPlan {
            person,
            device_id: person.device_id,
            instance_id: self.fresh.array(),
            tag_for: None,
            deviation: None,
        }
    }

    /// Dials the target.
    ///
    /// # Errors
    ///
    /// A verdict if the TCP connection fails.
    pub async fn dial(&mut self, plan: &LinkPlan<'_>) -> Result<InitiatorProgress, Verdict> {
        let mut attempts_left = HANDSHAKE_ATTEMPTS;
        loop {
            let began = Instant::now();
            let mut progress = dial(self.target, plan, &mut self.fresh, self.deadline, &self.log)
                .await
                .map_err(|error| Verdict::Fail(format!("cannot connect: {error}")))?;
            let is_late = match &mut progress {
                InitiatorProgress::Up(_) => false,
                InitiatorProgress::First(ended, _) | InitiatorProgress::Second(ended, _) => {
                    ended.discard_late_close(began)
                }
            };
            attempts_left -= 1;
            if !is_late || attempts_left == 0 {
                return Ok(progress);
            }
        }
    }

    /// Establishes an honest link.
    ///
    /// # Errors
    ///
    /// A verdict that says how far the handshake got.
    pub async fn link(&mut self, person: &Person) -> Result<Box<Link>, Verdict> {
        let plan = self.plan(person);
        match self.dial(&plan).await? {
            InitiatorProgress::Up(link) => Ok(link),
            InitiatorProgress::First(ended, _) => Err(unserved_verdict(
                &format!("a valid handshake gets no message 2: {ended}"),
                &ended,
            )),
            InitiatorProgress::Second(ended, _) => {
                Err(unserved_verdict(&format!("a valid handshake gets no Auth: {ended}"), &ended))
            }
        }
    }

    /// Checks that a fresh peer is still served, as required after every negative case.
    ///
    /// # Errors
    ///
    /// A verdict if it is not.
    pub async fn still_serves(&mut self) -> Result<(), Verdict> {
        self.log.add(crate::peer::Direction::Note, "checking that a fresh connection works", &[]);
        let person = Person::stranger(&mut self.fresh);
        let mut link = self.link(&person).await?;
        link.ping().await.map_err(|ended| {
            unserved_verdict(&format!("a fresh link does not answer a ping: {ended}"), &ended)
        })
    }
}

/// Returns the verdict for an honest peer that is not served. A timeout alone is inconclusive.
#[must_use]
pub fn unserved_verdict(text: &str, ended: &ReadError) -> Verdict {
    match ended {
        ReadError::TimedOut => Verdict::Inconclusive(text.to_owned()),
        _ => Verdict::Fail(text.to_owned()),
    }
}

impl Control {
    /// Advances the target's clocks, and the case's with them.
    ///
    /// # Errors
    ///
    /// As [`Self::execute`].
    pub async fn advance(&mut self, ctx: &mut Ctx, ms: u64) -> CaseResult {
        self.execute("clock.advance", json!({"ms": ms})).await?;
        ctx.ahead += ms;
        Ok(())
    }

    /// Sets only the target's wall clock, to the case's time plus `by`.
    ///
    /// # Errors
    ///
    /// As [`Self::execute`].
    pub async fn set_clock(&mut self, ctx: &Ctx, by: i64) -> CaseResult {
        let unix_ms = ctx.now().saturating_add_signed(by);
        self.execute("clock.set", json!({"unix_ms": unix_ms})).await.map(drop)
    }
}

impl ControlledTarget {
    /// Sends SIGKILL, restarts the target on its stored data, and reconnects the channel. This
    /// resets the clocks.
    ///
    /// # Errors
    ///
    /// A failure if it does not start.
    pub async fn restart(&mut self, ctx: &mut Ctx) -> CaseResult {
        let started = self.spawned.restart().await;
        started.map_err(|error| Verdict::Fail(format!("cannot restart the target: {error}")))?;
        ctx.ahead = 0;
        self.control = Control::connect(&self.spawned.control, ctx.log.clone()).await?;
        Ok(())
    }
}
