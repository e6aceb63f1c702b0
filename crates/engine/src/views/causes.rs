//! Decides when a chat shows a delay, and puts one short cause before its explanation.

use std::collections::BTreeSet;

use tortalk_api::protocol::ChatAction::{
    self, CarryForEveryone, HowToFix, NetworkSettings, SendThroughNeighbours, SetClock, TryAgain,
    UseTor,
};
use tortalk_api::protocol::{
    ClockLine, NoRouteReason, Notice, NoticeTopic, ProblemKind, RelayState, Severity, Text,
    Unreached,
};

use super::facts::{Facts, is_on_this_host, is_private};
use super::waits::{REMARK_AFTER, WARNING_AFTER};

/// The kinds of delay, as far as a chat treats them differently.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// It lasts until a user acts, whatever the routes.
    Lasting,
    /// The recipient may only be offline.
    Absence,
    /// The recipient's relay fails.
    Relay,
    /// Another lack of a route.
    Route,
}

impl Facts {
    /// Returns a delay as the chat shows it, if it does yet.
    // req: INV-14, INV-15
    pub(super) fn chat_notice(&self, mut delay: Notice) -> Option<Notice> {
        let (id, wait) = (delay.text.id.clone(), self.wait);
        let kind = match &*id {
            "view-contact-no-key" => return Some(self.blame_clock(delay)),
            "view-contact-unanswered" => return Some(remark(delay)),
            id => self.kind_of(id),
        };
        if kind == Kind::Lasting {
            return Some(delay);
        }
        // The refused message can be hidden among many that the relay has taken.
        let is_refused = self.no_route == Some(NoRouteReason::RelayFull);
        let is_stalled =
            wait.exceeds(if is_refused { wait.unconfirmed } else { wait.unsent }, WARNING_AFTER);
        let is_late = wait.exceeds(wait.unconfirmed, REMARK_AFTER);
        if self.lacks_internet() || self.is_page_cut_off() {
            return is_stalled.then(|| self.blame_clock(self.blame_internet(delay)));
        }
        match (kind, &*id) {
            (_, "view-route-offline") => {
                (self.problem == Some(ProblemKind::Unanswered)).then(|| remark(delay))
            }
            (_, "view-route-invite-silent") => is_stalled.then(|| remark(delay)),
            (_, "view-route-no-way-back") => {
                wait.exceeds(wait.unconfirmed, WARNING_AFTER).then_some(delay)
            }
            (Kind::Absence, _) => {
                is_late.then(|| remark(lead(delay, self.text("view-cause-absent"), &[])))
            }
            _ if !is_stalled && !is_late => None,
            _ => {
                delay.topic = (kind == Kind::Relay).then_some(NoticeTopic::Relay);
                Some(self.blame_clock(without_carrying_first(self.blame_relay(delay))))
            }
        }
    }

    /// True if this host has no internet. One silent relay does not show that, but two do.
    pub(super) fn lacks_internet(&self) -> bool {
        if self.is_linked || self.waits_for_tor() && !self.is_offline() {
            return false;
        }
        let own =
            self.network.own_relays.iter().map(|one| (&*one.url, Some(one.state), one.reason));
        let theirs = self.relays.iter().map(|one| (&*one.address, one.state, one.reason));
        let (mut silent, mut is_proved) = (BTreeSet::new(), false);
        for (address, state, reason) in own.chain(theirs) {
            let Some(host) = public_host(address) else { continue };
            match (state, reason) {
                (Some(RelayState::Up | RelayState::Full), _) => return self.lacks_network(),
                (_, Some(Unreached::NoRoute | Unreached::CaptivePortal)) => is_proved = true,
                (_, Some(Unreached::NoAddress | Unreached::TimedOut)) => silent.extend([host]),
                // A browser hides the reason.
                (Some(RelayState::Unreachable), None) if self.is_web_page => silent.extend([host]),
                _ => {}
            }
        }
        let has_route = self.reached_relays().next().is_some();
        self.lacks_network() || !has_route && (is_proved || silent.len() > 1)
    }

    /// True if a page has tried everything, and reaches nothing.
    pub(super) fn is_page_cut_off(&self) -> bool {
        self.is_web_page
            && self.is_offline()
            && !self.is_linked
            && self.network.own_relays.iter().all(|own| own.state == RelayState::Unreachable)
            && self.relays.iter().all(|one| one.state == Some(RelayState::Unreachable))
    }

    fn lacks_network(&self) -> bool {
        self.is_offline() && !self.is_web_page
    }

    fn kind_of(&self, id: &str) -> Kind {
        match id {
            "view-route-no-relay" | "view-route-no-address" | "view-no-tor-here"
                if self.has_card =>
            {
                Kind::Absence
            }
            "view-group-no-address" | "view-group-no-key" => Kind::Absence,
            "view-no-internet" | "view-relay-unusable" | "view-relay-plain" => Kind::Relay,
            "view-route-relay-full" | "view-route-relay-busy" | "view-no-mailbox" => Kind::Relay,
            "view-no-network" | "view-no-connection" | "view-no-tor-here" => Kind::Route,
            "view-contact-no-onion" => Kind::Route,
            _ if id.starts_with("view-route-") => Kind::Route,
            _ => Kind::Lasting,
        }
    }

    fn blame_internet(&self, mut delay: Notice) -> Notice {
        delay.actions.retain(|offer| offer.action != UseTor);
        (delay.severity, delay.topic) = (Severity::Warning, Some(NoticeTopic::Internet));
        if self.is_web_page {
            let id =
                if self.lacks_internet() { "view-cause-internet" } else { "view-no-connection" };
            if delay.text.id == "view-no-connection" {
                delay.text = self.text(id);
            }
            return lead(delay, self.text(id), &[TryAgain])
                .with_detail("view-no-connection-advice");
        }
        if !matches!(&*delay.text.id, "view-no-network" | "view-no-internet") {
            delay = delay.with_detail("view-no-internet-advice");
        }
        lead(delay, self.text("view-cause-internet"), &[NetworkSettings, TryAgain])
    }

    /// Other failures of a relay keep their own words, because trying again would not help.
    fn blame_relay(&self, delay: Notice) -> Notice {
        use Unreached::{NoAddress, NoRoute, Other, Refused, TimedOut};
        let is_silent = self.relays.iter().any(|relay| {
            relay.state == Some(RelayState::Unreachable)
                && !relay.address.contains(".onion:")
                && matches!(
                    relay.reason,
                    None | Some(NoAddress | NoRoute | Other | Refused | TimedOut)
                )
        });
        let first = match &*delay.text.id {
            "view-no-internet" | "view-relay-unusable" if is_silent => &[TryAgain][..],
            // Only an onion relay or a Tor invite shows that they use Tor.
            "view-route-needs-tor" if is_silent => &[UseTor, TryAgain],
            _ => return delay,
        };
        let mut notice = lead(delay, self.text("view-cause-relay"), first);
        notice.topic = Some(NoticeTopic::Relay);
        notice
    }

    /// Puts the clock first if `doctor` would blame it too.
    fn blame_clock(&self, delay: Notice) -> Notice {
        let is_judged =
            self.network.own_relays.iter().any(|own| own.reason == Some(Unreached::Clock));
        let offset_ms = match self.clock_offsets[..] {
            [only] if is_judged && only.unsigned_abs() > ClockLine::TOLERANCE_MS => Some(only),
            ref all => ClockLine::majority(all).map(|(offset_ms, _)| offset_ms),
        };
        if offset_ms.is_none() && !is_judged && !self.is_clock_unset {
            return delay;
        }
        let blocks = self.relays.iter().any(|relay| relay.reason == Some(Unreached::Clock));
        let text = Text::new(match (blocks, offset_ms) {
            (true, Some(1..)) => "view-clock-blocks-behind",
            (true, Some(_)) => "view-clock-blocks-ahead",
            (true, None) => "view-clock-blocks-wrong",
            (false, Some(1..)) => "view-clock-behind",
            (false, Some(_)) => "view-clock-ahead",
            (false, None) => "view-clock-wrong",
        });
        let text =
            offset_ms.into_iter().fold(text, |text, ms| text.with("time", rounded_seconds(ms)));
        let mut notice = lead(delay, text, &[SetClock, HowToFix]);
        notice.details.retain(|detail| detail.id != "view-check-clock");
        notice.details.insert(0, Text::new("view-clock-advice"));
        notice.topic = Some(NoticeTopic::Clock);
        notice
    }
}

/// Returns the most serious of several notices, with the others among its details.
pub(super) fn merge(mut notices: Vec<Notice>) -> Option<Notice> {
    notices.sort_by_key(|notice| match notice.topic {
        Some(NoticeTopic::Clock) => 0,
        Some(NoticeTopic::Internet) => 1,
        Some(_) => 2,
        None if notice.severity == Severity::Warning => 3,
        None => 4,
    });
    notices.into_iter().reduce(|mut first, other| {
        // A short cause is repeated by its explanation.
        let is_repeated = other.text.id == first.text.id;
        for text in (!is_repeated).then_some(other.text).into_iter().chain(other.details) {
            if !first.details.contains(&text) {
                first.details.push(text);
            }
        }
        for offer in other.actions {
            if !first.actions.contains(&offer) {
                first.actions.push(offer);
            }
        }
        first
    })
}

/// Replaces the sentences about Safety and Tor, which a page does not have.
pub(super) fn word_for_page(notice: &mut Notice) {
    for text in [&mut notice.text].into_iter().chain(&mut notice.details) {
        let id = match &*text.id {
            "view-group-exposure" => "view-page-exposure",
            "view-group-no-address-advice" | "view-route-no-address-advice" => {
                "view-page-no-address-advice"
            }
            _ => continue,
        };
        id.clone_into(&mut text.id);
    }
}

/// Puts a sentence and remedies before those of a notice.
fn lead(notice: Notice, text: Text, first: &[ChatAction]) -> Notice {
    let mut short = Notice::new(notice.severity, text);
    short = first.iter().fold(short, |short, action| short.with_action(*action));
    short.details.extend((notice.text != short.text).then_some(notice.text));
    short.details.extend(notice.details);
    short.actions.extend(notice.actions.into_iter().filter(|offer| !first.contains(&offer.action)));
    short.topic = notice.topic;
    short
}

fn remark(mut notice: Notice) -> Notice {
    notice.severity = Severity::Neutral;
    without_carrying_first(notice)
}

/// Carrying for everyone and sending through neighbours need their explanation, so neither is a
/// notice's button.
fn without_carrying_first(notice: Notice) -> Notice {
    if notice
        .actions
        .first()
        .is_some_and(|it| matches!(it.action, CarryForEveryone | SendThroughNeighbours))
    {
        let text = notice.text.clone();
        return lead(notice, text, &[HowToFix]);
    }
    notice
}

/// Rounds a clock's error to whole minutes, hours or days.
fn rounded_seconds(offset_ms: i64) -> u64 {
    let seconds = offset_ms.unsigned_abs() / 1000;
    let unit = match seconds {
        ..3_600 => 60,
        3_600..86_400 => 3_600,
        _ => 86_400,
    };
    (seconds + unit / 2) / unit * unit
}

/// Returns the host in a relay's URL or address, if it is reached directly through the internet.
fn public_host(address: &str) -> Option<&str> {
    let rest = address.split_once("://").map_or(address, |(_, rest)| rest);
    let authority = rest.split(['/', '#']).next()?;
    let with_port = authority.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
    let host = with_port.map_or(authority, |(host, _)| host);
    let socket = format!("{host}:443");
    (!is_on_this_host(&socket) && !is_private(&socket) && !host.ends_with(".onion")).then_some(host)
}
