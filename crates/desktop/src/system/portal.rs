//! User interaction through the XDG desktop portal.

use std::collections::HashMap;

use futures_lite::StreamExt as _;
use zbus::{Connection, MatchRule, MessageStream, message};
use zbus::{DynamicType, OwnedObjectPath, OwnedVariant, Variant};

pub(super) const SERVICE: &str = "org.freedesktop.portal.Desktop";
pub(super) const PATH: &str = "/org/freedesktop/portal/desktop";
const REQUEST: &str = "org.freedesktop.portal.Request";

/// The options dictionary of a portal request.
pub(super) type Options = HashMap<&'static str, Variant<'static>>;

/// The response to a portal request.
pub(super) enum PortalResponse {
    /// The user responded, with these results.
    Accepted(HashMap<String, OwnedVariant>),
    /// The user cancelled the dialog.
    Cancelled,
}

/// True if the portal implements the interface `kind`.
pub(super) async fn has_interface(kind: &str) -> bool {
    let version = async {
        let bus = Connection::session().await?;
        let properties = Some("org.freedesktop.DBus.Properties");
        bus.call_method(Some(SERVICE), PATH, properties, "Get", &(kind, "version")).await
    };
    version.await.is_ok()
}

/// Makes a portal request and waits for the user. `body` builds the call's arguments from the
/// options that it must include.
pub(super) async fn request<B>(
    bus: &Connection,
    kind: &str,
    question: &str,
    body: impl FnOnce(Options) -> B,
) -> zbus::Result<PortalResponse>
where
    B: serde::Serialize + DynamicType,
{
    // The response's object path derives from our bus name and a token that we choose, so we can
    // subscribe before the response can be sent.
    let asker = bus.unique_name().map(|name| name.trim_start_matches(':').replace('.', "_"));
    let word = format!("tortalk_{}", question.to_lowercase());
    let place = format!("{PATH}/request/{}/{word}", asker.unwrap_or_default());
    let rule = MatchRule::builder()
        .msg_type(message::Type::Signal)
        .sender(SERVICE)
        .interface(REQUEST)
        .member("Response")
        .path(place)
        .build()?;
    let mut answers = MessageStream::for_match_rule(rule, bus, None).await?;
    let options = Options::from([("handle_token", Variant::from(word))]);
    let asked = bus.call_method(Some(SERVICE), PATH, Some(kind), question, &body(options)).await?;
    let _place: OwnedObjectPath = asked.body().deserialize()?;
    let answer = answers.next().await.ok_or(zbus::Error::InvalidReply)??;
    match answer.body().deserialize()? {
        (0_u32, given) => Ok(PortalResponse::Accepted(given)),
        (1, _) => Ok(PortalResponse::Cancelled),
        _ => Err(zbus::Error::Failure("the portal request failed".into())),
    }
}

#[cfg(test)]
pub(super) mod tests {
    //! A mock portal for other modules' tests.

    use zbus::{block_on, connection};

    use super::*;

    /// Serves `service` under the portal's name and path.
    pub(in crate::system) fn serve(service: impl zbus::object_server::Interface) -> Connection {
        let build = async {
            connection::Builder::session().serve_at(PATH, service).name(SERVICE).build().await
        };
        block_on(build).expect("the bus is ours")
    }

    /// Responds to a request that has been received, as a user would.
    pub(in crate::system) async fn answer(
        bus: &Connection,
        header: &message::Header<'_>,
        options: &HashMap<String, OwnedVariant>,
        answer: (u32, HashMap<&str, Variant<'_>>),
    ) -> OwnedObjectPath {
        let sender = header.sender().expect("the bus adds it").as_str();
        let asker = sender.trim_start_matches(':').replace('.', "_");
        let word: String = options["handle_token"].downcast_ref().expect("a text");
        let place = format!("{PATH}/request/{asker}/{word}");
        let place = OwnedObjectPath::try_from(place).expect("a path");
        bus.emit_signal(Some(sender), &place, REQUEST, "Response", &answer).await.expect("sent");
        place
    }
}
