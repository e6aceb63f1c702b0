use std::collections::HashMap;
use std::fs::{self, File};
use std::io::Read as _;
use std::sync::mpsc::{self, Sender};

use zbus::Connection;
use zbus::message::Header;
use zbus::{OwnedFd, OwnedObjectPath, OwnedVariant, Variant};

use super::*;
use crate::system::{portal, test};

type PortalOptions = HashMap<String, OwnedVariant>;

/// A mock print portal that accepts every job except one titled "no".
struct Printer(Sender<(u32, String)>);

#[zbus::interface(name = "org.freedesktop.portal.Print")]
impl Printer {
    #[allow(clippy::too_many_arguments, reason = "the portal's question has them")]
    async fn prepare_print(
        &self,
        #[zbus(connection)] bus: &Connection,
        #[zbus(header)] header: Header<'_>,
        _window: String,
        title: String,
        _settings: PortalOptions,
        _page: PortalOptions,
        options: PortalOptions,
    ) -> OwnedObjectPath {
        let answer = (u32::from(title == "no"), HashMap::from([("token", Variant::from(41_u32))]));
        portal::tests::answer(bus, &header, &options, answer).await
    }

    async fn print(
        &self,
        #[zbus(connection)] bus: &Connection,
        #[zbus(header)] header: Header<'_>,
        _window: String,
        _title: String,
        page: OwnedFd,
        options: PortalOptions,
    ) -> OwnedObjectPath {
        let mut text = String::new();
        let mut page = File::from(std::os::fd::OwnedFd::from(page));
        page.read_to_string(&mut text).expect("a page");
        let token = options["token"].downcast_ref().expect("a number");
        self.0.send((token, text)).expect("the test listens");
        portal::tests::answer(bus, &header, &options, (0, HashMap::new())).await
    }
}

#[test]
#[ignore = "needs D-Bus"]
fn the_portal_gets_the_page() {
    if !test::has_bus(concat!(module_path!(), "::the_portal_gets_the_page")) {
        return;
    }
    let dir = tempfile::tempdir().expect("a folder");
    let file = dir.path().join("invite.pdf");
    let (pages, printed) = mpsc::channel();
    let _bus = portal::tests::serve(Printer(pages));
    let print = |title: &str| print_now(b"a page", title, &file, |_| false).expect("written");
    assert_eq!(print("Invite"), PrintOutcome::Sent);
    assert_eq!(printed.try_recv(), Ok((41, "a page".into())));
    assert_eq!(print("no"), PrintOutcome::Cancelled);
    assert!(printed.try_recv().is_err() && !file.exists());
}

#[test]
#[ignore = "needs D-Bus"]
fn without_a_portal_another_program_shows_the_page() {
    if !test::has_bus(concat!(module_path!(), "::without_a_portal_another_program_shows_the_page"))
    {
        return;
    }
    let dir = tempfile::tempdir().expect("a folder");
    let file = dir.path().join("invite.pdf");
    let print = |opens: bool| print_now(b"a page", "Invite", &file, |_| opens).expect("written");
    assert_eq!(print(true), PrintOutcome::Opened(file.clone()));
    assert_eq!(print(false), PrintOutcome::Saved(file.clone()));
    assert_eq!(fs::read(&file).expect("it stays"), b"a page");
}
