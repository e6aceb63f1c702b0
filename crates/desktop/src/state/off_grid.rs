//! Carrying for everyone, shared internet, the exchange with a drive, and passing the program on.

use std::path::PathBuf;

use serde_json::Value;
use tortalk_node::control::protocol::{BundleLine, PackageLine, Request, Response};

use super::{Effect, NoticeScope, PlatformCommand, RequestTag, State};

const DIAL_KEY: &str = "uplink.dial";
const LISTED_RELAYS_KEY: &str = "uplink.listed_relays";
const DAILY_MB_KEY: &str = "uplink.daily_mb";

/// The work with a drive, and its last results.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct OffGridState {
    /// The running operation.
    pub busy: Option<DriveUse>,
    /// The last exchange.
    pub bundle: Option<BundleLine>,
    /// The packages with their checksums, once the user has asked for them.
    pub packages: Vec<PackageLine>,
    /// True if the last request has copied them.
    pub is_copied: bool,
}

/// The purpose for which a drive is chosen.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum DriveUse {
    /// Messages and files.
    Bundle,
    /// The program.
    Program,
}

/// The relays that are dialled for neighbours, and how.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum UplinkDial {
    /// Any, through Tor.
    Tor,
    /// Only the listed ones, directly.
    Listed,
    /// Any, directly.
    Any,
}

impl UplinkDial {
    const fn setting(self) -> &'static str {
        match self {
            Self::Tor => "tor",
            Self::Listed => "listed",
            Self::Any => "any",
        }
    }
}

/// An action on the page "Without internet".
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum OffGridAction {
    /// Switches carrying for everyone.
    Carry(bool),
    /// Asks for a drive.
    Choose(DriveUse),
    /// Uses the chosen drive.
    Use(DriveUse, PathBuf),
    /// Computes the checksums without copying.
    ShowChecksums,
    /// Switches sending through neighbours.
    SendThroughNeighbours(bool),
    /// Switches sharing the internet with neighbours.
    ShareInternet(bool),
    /// Chooses the relays that are dialled for neighbours.
    Dial(UplinkDial),
    /// Replaces the listed relays, each as `host:port`.
    ListRelays(Vec<String>),
    /// Sets the daily limit of the traffic for neighbours, in MB.
    DailyLimit(u64),
}

impl State {
    /// Returns the stored choice, which Safety overrides.
    pub(crate) fn uplink_dial(&self) -> UplinkDial {
        let stored = self.setting_values.get(DIAL_KEY).and_then(Value::as_str);
        let mut direct = [UplinkDial::Listed, UplinkDial::Any].into_iter();
        direct.find(|dial| stored == Some(dial.setting())).unwrap_or(UplinkDial::Tor)
    }

    pub(crate) fn uplink_relays(&self) -> Vec<String> {
        let listed = self.setting_values.get(LISTED_RELAYS_KEY).and_then(Value::as_array);
        listed.into_iter().flatten().filter_map(Value::as_str).map(str::to_owned).collect()
    }

    /// Returns `None` until the node has answered, and for a released node.
    pub(crate) fn uplink_daily_mb(&self) -> Option<u64> {
        self.setting_values.get(DAILY_MB_KEY)?.as_u64()
    }

    pub(super) fn act_off_grid(&mut self, action: OffGridAction) -> Vec<Effect> {
        self.drop_notice(&NoticeScope::Page);
        let set = |key: &str, value: Value| {
            vec![Effect::Request(
                Request::Set { key: key.to_owned(), value },
                RequestTag::RouteStep,
            )]
        };
        let (purpose, request) = match action {
            OffGridAction::Carry(on) => return set("network.carry_for_everyone", on.into()),
            OffGridAction::SendThroughNeighbours(on) => {
                return set("network.through_neighbours", on.into());
            }
            OffGridAction::ShareInternet(on) => return set("uplink.share_internet", on.into()),
            OffGridAction::Dial(dial) => return set(DIAL_KEY, dial.setting().into()),
            OffGridAction::ListRelays(relays) => return set(LISTED_RELAYS_KEY, relays.into()),
            OffGridAction::DailyLimit(mb) => return set(DAILY_MB_KEY, mb.into()),
            _ if self.off_grid.busy.is_some() => return Vec::new(),
            OffGridAction::Choose(purpose) => {
                return vec![Effect::Platform(PlatformCommand::ChooseDrive(purpose))];
            }
            OffGridAction::Use(DriveUse::Bundle, folder) => {
                self.off_grid.bundle = None;
                (DriveUse::Bundle, Request::Bundle { folder: folder.display().to_string() })
            }
            OffGridAction::Use(DriveUse::Program, folder) => (
                DriveUse::Program,
                Request::Packages { copy_to: Some(folder.display().to_string()) },
            ),
            OffGridAction::ShowChecksums => {
                (DriveUse::Program, Request::Packages { copy_to: None })
            }
        };
        if let Request::Packages { copy_to } = &request {
            (self.off_grid.packages, self.off_grid.is_copied) = (Vec::new(), copy_to.is_some());
        }
        self.off_grid.busy = Some(purpose);
        vec![Effect::Request(request, RequestTag::Drive)]
    }

    pub(super) fn on_drive_result(&mut self, response: Option<&Response>) {
        self.off_grid.busy = None;
        match response {
            Some(Response::Bundle(line)) => self.off_grid.bundle = Some((**line).clone()),
            Some(Response::Packages { packages }) => self.off_grid.packages.clone_from(packages),
            _ => {}
        }
    }
}
