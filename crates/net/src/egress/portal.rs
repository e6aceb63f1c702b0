//! Detects a captive portal by asking for the web page of a relay's host.
//!
//! No other host is contacted, and the request names only that host, as DNS and TLS already do. The
//! response is untrusted: it is never followed, and only a restricted form of its URL is kept.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use socket2::SockRef;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tonic::transport::Uri;
use tortalk_keys::relay::{Authority, RelayHost};

use super::direct::Segments;
use super::{Egress, happy_eyeballs, set_abortive_close};

/// The port of plain HTTP, the only protocol in which a portal can answer.
const HTTP_PORT: u16 = 80;
/// The timeout for a probe. A portal is on the local network and answers at once.
const PROBE_MAX: Duration = Duration::from_secs(3);
/// Maximum size of a response's status line and headers.
const HEAD_BYTES_MAX: usize = 8 * 1024;
const HEADERS_MAX: usize = 64;
/// Maximum length of the host and of the path of a login page.
const URL_PART_BYTES_MAX: usize = 100;
/// "Network Authentication Required" (RFC 6585).
const LOGIN_REQUIRED: u16 = 511;
/// Portals redirect temporarily. A permanent redirect comes from the host's own web server.
const TEMPORARY_REDIRECTS: [u16; 3] = [302, 303, 307];

/// A network that intercepts web traffic until the user logs in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Portal {
    /// The URL of its login page without the query, if it names one. Safe to display.
    pub(crate) login_page: Option<String>,
}

impl Egress {
    /// Returns the portal that answers in place of a relay's host, if there is one. With Safety on,
    /// this sends nothing and finds none.
    // req: TOR-01
    pub(crate) async fn find_portal(self: &Arc<Self>, relay: &Authority) -> Option<Portal> {
        let RelayHost::Name(host) = relay.host() else { return None };
        if self.is_strict() || self.is_local_host(relay) {
            return None;
        }
        let head = timeout(PROBE_MAX, self.fetch_head(relay, host)).await.ok()?.ok()?;
        portal_in(&head, host)
    }

    async fn fetch_head(self: &Arc<Self>, relay: &Authority, host: &str) -> io::Result<Vec<u8>> {
        let mut addresses = self.resolve(relay).await?;
        addresses.iter_mut().for_each(|address| address.set_port(HTTP_PORT));
        let connect = |address| self.connect_directly(address, Segments::Clamped);
        // A tuple drops the socket before its lease.
        let mut connected = happy_eyeballs::race_connect(addresses, connect).await?;
        let (stream, lease) = &mut connected;
        set_abortive_close(&SockRef::from(&*stream));
        tokio::select! {
            biased;
            () = lease.revoked() => Err(io::ErrorKind::ConnectionAborted.into()),
            head = request_head(stream, host) => head,
        }
    }
}

/// Requests `/` and reads until the response's headers are complete or too long.
async fn request_head(stream: &mut TcpStream, host: &str) -> io::Result<Vec<u8>> {
    let host = if host.contains(':') { &format!("[{host}]") } else { host };
    let request = format!("GET / HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).await?;
    let (mut head, mut rest) = (Vec::new(), stream.take(HEAD_BYTES_MAX as u64));
    while rest.read_buf(&mut head).await? > 0 {
        let mut headers = [httparse::EMPTY_HEADER; HEADERS_MAX];
        if httparse::Response::new(&mut headers).parse(&head) != Ok(httparse::Status::Partial) {
            break;
        }
    }
    Ok(head)
}

/// Interprets the response to a request for `host`.
fn portal_in(head: &[u8], host: &str) -> Option<Portal> {
    let mut headers = [httparse::EMPTY_HEADER; HEADERS_MAX];
    let mut response = httparse::Response::new(&mut headers);
    response.parse(head).ok().filter(httparse::Status::is_complete)?;
    let location = response.headers.iter().find(|line| line.name.eq_ignore_ascii_case("location"));
    let target = location.and_then(|line| Uri::try_from(line.value).ok());
    let target = target.filter(|url| url.host().is_some_and(|other| !is_same_site(other, host)));
    let code = response.code?;
    let is_portal =
        code == LOGIN_REQUIRED || TEMPORARY_REDIRECTS.contains(&code) && target.is_some();
    is_portal.then(|| Portal { login_page: target.as_ref().and_then(displayable) })
}

/// Returns true if the hosts are equal, or one is a subdomain of the other.
fn is_same_site(one: &str, other: &str) -> bool {
    let dotted = |host: &str| format!(".{}", host.trim_matches(['[', ']']).to_ascii_lowercase());
    let (one, other) = (dotted(one), dotted(other));
    one.ends_with(&other) || other.ends_with(&one)
}

/// Returns a web URL without its user name and query. An unusual path is omitted too.
fn displayable(url: &Uri) -> Option<String> {
    let is_plain = |part: &&str, also: &str| {
        part.len() <= URL_PART_BYTES_MAX
            && part.chars().all(|c| c.is_ascii_alphanumeric() || also.contains(c))
    };
    let scheme = url.scheme_str().filter(|scheme| matches!(*scheme, "http" | "https"))?;
    let host = url.host().filter(|host| !host.is_empty() && is_plain(host, ".-[]:"))?;
    let port = url.port_u16().map(|port| format!(":{port}")).unwrap_or_default();
    let path = Some(url.path()).filter(|path| is_plain(path, "/.-_")).unwrap_or("/");
    Some(format!("{scheme}://{host}{port}{path}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn portal(code: u16, location: &str) -> Option<Portal> {
        let head = format!("HTTP/1.1 {code} X\r\nlocation: {location}\r\n\r\n<html>");
        portal_in(head.as_bytes(), "relay.example")
    }

    #[test]
    fn the_hosts_own_web_server_is_not_a_portal() {
        for (code, location) in [
            (200, "http://login.test/"),
            (301, "https://elsewhere.test/"),
            (302, "https://RELAY.example:8443/"),
            (302, "https://www.relay.example/"),
            (302, "/index.html"),
        ] {
            assert_eq!(portal(code, location), None, "{code} {location}");
        }
        for head in [&b""[..], b"HTTP/1.1 511 X\r\n", b"SSH-2.0-OpenSSH\r\n\r\n", &[0xff; 99]] {
            assert_eq!(portal_in(head, "relay.example"), None);
        }
    }

    #[test]
    fn only_a_harmless_form_of_the_login_page_is_kept() {
        let long = "a".repeat(URL_PART_BYTES_MAX + 1);
        for (code, location, page) in [
            (302, "https://login.test:8080/a/b.php?mac=1", Some("https://login.test:8080/a/b.php")),
            (307, "http://notrelay.example", Some("http://notrelay.example/")),
            (303, "http://bank.test@10.0.0.1/", Some("http://10.0.0.1/")),
            (302, "http://login.test/$(reboot)", Some("http://login.test/")),
            (302, &format!("http://login.test/{long}"), Some("http://login.test/")),
            (302, &format!("http://{long}.test/"), None),
            (302, "ssh://login.test/", None),
            (511, "http://login.test/ call this number", None),
            (511, "", None),
        ] {
            let expected = Portal { login_page: page.map(str::to_owned) };
            assert_eq!(portal(code, location), Some(expected), "{location}");
        }
        assert_eq!(portal(302, "http://login.test/\x1b[2J"), None);
    }
}
