//! The suite's end of a pool link.

use std::time::{Duration, Instant};

use crate::ctx::Ctx;
use crate::peer::{Deviation, InitiatorProgress, Link, ReadError};
use crate::people::Person;
use crate::stack::frame::Frame;
use crate::stack::{v1, wrapper};
use crate::stage::on_link_end;
use crate::verdict::{CaseResult, Verdict, check};

/// The time limit for the target's proof. A case that takes 90 s is only inconclusive.
const WORK_TIME_MAX: Duration = Duration::from_secs(65);

pub(super) struct PoolPeer {
    pub(super) link: Box<Link>,
}

impl PoolPeer {
    pub(super) async fn dial(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let stranger = Person::stranger(&mut ctx.fresh);
        let mut plan = ctx.plan(&stranger);
        plan.deviation = Some(Deviation::Pool);
        match ctx.dial(&plan).await? {
            InitiatorProgress::Up(link) => Ok(Self { link }),
            ended => Err(Verdict::Fail(format!("no pool link: {ended:?}"))),
        }
    }

    pub(super) async fn request(&mut self) -> Result<v1::PoolWant, Verdict> {
        let pick = |frame: &Frame| {
            if let Frame::PoolWant(want) = frame { Some(want.clone()) } else { None }
        };
        self.link.expect(pick).await.map_err(on_link_end("a PoolWant"))
    }

    /// Offers a wrapper, and gives it when it is requested.
    pub(super) async fn hand_over(&mut self, bytes: &[u8]) -> CaseResult {
        let id = wrapper::id(bytes);
        self.request().await?;
        self.link
            .send(&Frame::PoolGive(v1::PoolGive {
                token: 1,
                offers: id.clone(),
                ..Default::default()
            }))
            .await;
        check(self.request().await?.ids == id, || {
            "the offered wrapper is not requested".to_owned()
        })?;
        let give = v1::PoolGive {
            token: 2,
            answered: 1,
            wrappers: vec![bytes.to_vec()],
            offers: Vec::new(),
        };
        self.link.send(&Frame::PoolGive(give)).await;
        Ok(())
    }

    /// Fetches all that is offered, until it has a wrapper that is wanted.
    pub(super) async fn fetch_until(
        &mut self,
        is_wanted: impl Fn(&[u8]) -> bool,
    ) -> Result<Vec<Vec<u8>>, Verdict> {
        let (mut pool, mut want) =
            (Vec::<Vec<u8>>::new(), v1::PoolWant { summary: vec![0; 2048], ..Default::default() });
        while !want.ids.is_empty() || !pool.iter().any(|one| is_wanted(one)) {
            self.link.send(&Frame::PoolWant(want.clone())).await;
            let give = self.answer().await?;
            let rest = want.ids.get(8 * give.answered as usize..).unwrap_or_default();
            want = v1::PoolWant {
                token: give.token,
                ids: [rest, &give.offers].concat(),
                summary: Vec::new(),
            };
            pool.extend(give.wrappers);
            check(pool.len() < 32, || "the target offers more than it was given".to_owned())?;
        }
        Ok(pool)
    }

    pub(super) async fn expect_closed(&mut self) -> CaseResult {
        let ended = self.link.to_end().await;
        check(matches!(ended, ReadError::Closed), || format!("the link is not closed: {ended}"))
    }

    pub(super) async fn answer(&mut self) -> Result<v1::PoolGive, Verdict> {
        let pick = |frame: &Frame| {
            if let Frame::PoolGive(give) = frame { Some(give.clone()) } else { None }
        };
        let began = Instant::now();
        while began.elapsed() < WORK_TIME_MAX {
            match self.link.expect(pick).await {
                Err(ReadError::TimedOut) => {}
                answer => return answer.map_err(on_link_end("a PoolGive")),
            }
        }
        Err(Verdict::Fail("the wanted wrapper is not offered".to_owned()))
    }
}
