//! The requests, answers and offers on a pool link (`spec/wrappers.md`, section 3).

use super::{PoolPeer, start};
use crate::ctx::Ctx;
use crate::people::Person;
use crate::stack::frame::Frame;
use crate::stack::noise::{version_list, versions_in};
use crate::stack::{v1, wrapper};
use crate::verdict::{CaseResult, check};

/// Returns a first request, whose summary differs from any pool's in every bucket.
fn first_want(ids: Vec<u8>) -> v1::PoolWant {
    v1::PoolWant { token: 0, ids, summary: vec![0; 2048] }
}

pub(super) async fn own_work(ctx: &mut Ctx) -> CaseResult {
    let (_target, _, mut peer) = start(ctx).await?;
    let pool = peer.fetch_until(|_| true).await?;
    check(pool.iter().all(|one| wrapper::work(one) >= wrapper::WORK_MIN), || {
        "a wrapper of the target has too little work".to_owned()
    })
}

pub(super) async fn versions(ctx: &mut Ctx) -> CaseResult {
    let (_target, _, peer) = start(ctx).await?;
    check(peer.link.peer_list == version_list(&[1024]), || {
        "the list on a pool link is not version 1024 alone".to_owned()
    })?;
    let usual = versions_in(&ctx.link(&Person::contact(1)).await?.peer_list);
    check(usual.is_ok_and(|list| !list.contains(&1024)), || {
        "an ordinary link lists version 1024".to_owned()
    })
}

pub(super) async fn pulls(ctx: &mut Ctx) -> CaseResult {
    let (_target, owner, mut peer) = start(ctx).await?;
    peer.hand_over(&wrapper::mined(&owner.wrap(ctx, 48, &[]))).await?;
    let next = peer.request().await?;
    check(next == v1::PoolWant { token: 2, ..Default::default() }, || {
        format!("expected a request for nothing with the last token, got {next:?}")
    })
}

pub(super) async fn unknown_id(ctx: &mut Ctx) -> CaseResult {
    let (_target, _, mut peer) = start(ctx).await?;
    peer.link.send(&Frame::PoolWant(first_want(ctx.fresh.array::<8>().to_vec()))).await;
    let give = peer.answer().await?;
    check(give.answered == 1 && give.wrappers.is_empty(), || {
        format!("{} ids are answered with {} wrappers", give.answered, give.wrappers.len())
    })
}

/// Twice, a reader requests nothing, and another peer then hands over a wrapper. The target can
/// also offer its cards at any time.
pub(super) async fn long_poll(ctx: &mut Ctx) -> CaseResult {
    let (_target, owner, mut reader) = start(ctx).await?;
    let mut want = first_want(Vec::new());
    for _ in 0..2 {
        reader.link.send(&Frame::PoolWant(want.clone())).await;
        let bytes = wrapper::mined(&owner.wrap(ctx, 48, &[]));
        let mut giver = PoolPeer::dial(ctx).await?;
        giver.hand_over(&bytes).await?;
        for cards in 0.. {
            let give = reader.answer().await?;
            check(!give.offers.is_empty(), || "an answer has nothing to offer".to_owned())?;
            want = v1::PoolWant { token: give.token, ..Default::default() };
            if give.offers.chunks(8).any(|id| id == wrapper::id(&bytes)) {
                break;
            }
            check(cards < 8, || "the target offers more than it was given".to_owned())?;
            reader.link.send(&Frame::PoolWant(want.clone())).await;
        }
    }
    Ok(())
}
