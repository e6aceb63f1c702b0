use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_model::Now;

use super::*;
use crate::Records;
use crate::io::Io;
use crate::settings::SettingsFile;

// req: RLC-27
#[test]
fn a_declined_stream_is_started_again_with_doubling_delays() {
    let settings = SettingsFile::parse(&Records::default(), String::new()).expect("the defaults");
    let relay = Authority::new(RelayHost::Name("relay.test".into()), 443).expect("an authority");
    let channel = Channel::open(&Io::new(Now::default), relay, None, &settings).expect("no onion");
    let (mut session, mailbox) = (Session::new(channel, None), MailboxKey::from_bytes([1; 32]));
    session.pulls.entry(mailbox).or_default().is_wanted = true;
    let mut starts = Vec::new();
    for now in (0..20_000).step_by(10).map(MonoMillis) {
        session.poll(now, &Subscriptions::new()).expect("no timeout");
        if let Some((call, _)) = session.pulls[&mailbox].call {
            starts.push(now.0);
            let declined = ChannelEvent::Status(call, code::RESOURCE_EXHAUSTED);
            session.on_event(RelayKey::from_bytes([2; 32]), declined, now).expect("no failure");
        }
    }
    for (index, most) in [1000, 2000, 4000, 8000].into_iter().enumerate() {
        let delay = starts[index + 1] - starts[index];
        assert!((most / 2..=most).contains(&delay), "{delay} ms instead of at most {most}");
    }
}
