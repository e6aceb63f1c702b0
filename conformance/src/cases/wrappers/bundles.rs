//! Exchanges with a bundle that the suite has written.

use std::fs;
use std::path::PathBuf;

use data_encoding::HEXLOWER;
use serde_json::json;

use super::{Owner, confirms};
use crate::control::Control;
use crate::ctx::Ctx;
use crate::people::Person;
use crate::stack::frame::Frame;
use crate::stack::wrapper;
use crate::stage::on_link_end;
use crate::verdict::{CaseResult, Verdict, check};

/// A bundle in the folder for temporary files, which is removed when this is dropped.
struct Drive(PathBuf);

impl Drive {
    fn new(ctx: &mut Ctx) -> Self {
        let name = format!(
            "conformance-{}-{}",
            std::process::id(),
            HEXLOWER.encode(&ctx.fresh.array::<8>())
        );
        Self(std::env::temp_dir().join(name))
    }

    /// Adds a file whose name has this ending, lets the target exchange, and returns all files.
    async fn pass(
        &self,
        ctx: &mut Ctx,
        user: &mut Control,
        ending: &str,
        file: &[u8],
    ) -> Result<Vec<Vec<u8>>, Verdict> {
        let (bundle, id) =
            (self.0.join("tortalk-bundle"), HEXLOWER.encode(&ctx.fresh.array::<16>()));
        let failed = |error| Verdict::NotTested(format!("cannot use a temporary folder: {error}"));
        fs::create_dir_all(&bundle).map_err(failed)?;
        fs::write(bundle.join(format!("{id}-{:016}-{ending}", 0)), file).map_err(failed)?;
        user.execute("bundle", json!({ "folder": self.0 })).await?;
        let files = fs::read_dir(bundle).map_err(failed)?.map(|entry| fs::read(entry?.path()));
        files.collect::<Result<_, _>>().map_err(failed)
    }
}

impl Drop for Drive {
    fn drop(&mut self) {
        let _absent = fs::remove_dir_all(&self.0);
    }
}

pub(super) async fn exchange(ctx: &mut Ctx, number: &str, is_taken: bool) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (owner, drive) = (Owner::meet(ctx).await?, Drive::new(ctx));
    let (text, bytes) = owner.text(ctx, 0, &[])?;
    let mut file = wrapper::pack(&[owner.wrap(ctx, 0, &[0; 3000]), bytes]);
    file[100] ^= 1;
    let files = drive.pass(ctx, &mut user.control, &format!("{number}.messages"), &file).await?;
    check(files.contains(&file), || "the suite's file is changed or gone".to_owned())?;
    let is_confirmed =
        files.iter().flat_map(|file| wrapper::read_pack(file).0).any(|one| confirms(&one, &text));
    check(is_confirmed == is_taken, || format!("the bundle has a receipt: {is_confirmed}"))
}

pub(super) async fn pool_without_work(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (owner, drive) = (Owner::meet(ctx).await?, Drive::new(ctx));
    let ((unproved, first), (proved, second)) =
        (owner.text(ctx, 48, &[])?, owner.text(ctx, 48, &[])?);
    let file = wrapper::pack_unchanged(&[first, wrapper::mined(&second)]);
    let files = drive.pass(ctx, &mut user.control, "0.pool", &file).await?;
    let left = Vec::from_iter(files.iter().flat_map(|file| wrapper::read_pack(file).0));
    match [unproved, proved].map(|text| left.iter().any(|one| confirms(one, &text))) {
        [true, _] => Err(Verdict::Fail("a wrapper without work is opened".to_owned())),
        [false, true] => Ok(()),
        [false, false] => Err(Verdict::Unsupported("the target reads no pool file".to_owned())),
    }
}

pub(super) async fn foreign_card(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (owner, drive, ada) = (Owner::meet(ctx).await?, Drive::new(ctx), Person::contact(0));
    let later = ctx.now() + 60_000;
    let plain = wrapper::plain(wrapper::CARD, &ada.card_bytes(1, later));
    for (key, counts) in [(owner.read_key, false), (ada.read_key, true)] {
        let file = wrapper::pack(&[wrapper::wrap(&key, &ctx.fresh.array(), 0, &plain)]);
        drive.pass(ctx, &mut user.control, "0.messages", &file).await?;
        let pick = |frame: &Frame| {
            if let Frame::Hello(hello) = frame { Some(hello.your_card_seq) } else { None }
        };
        let held = ctx.link(&ada).await?.expect(pick).await.map_err(on_link_end("a Hello"))?;
        let is_held = held == ada.card(1, later).seq;
        check(is_held == counts, || format!("the target holds the newer card: {is_held}"))?;
    }
    Ok(())
}
