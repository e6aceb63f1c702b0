//! Answers the requests of one connection.

use std::convert::Infallible;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt as _, Full};
use hyper::body::{Bytes, Incoming};
use hyper::header::{self, HeaderName, HeaderValue};
use hyper::server::conn::http1;
use hyper::{Method, Request, Response, StatusCode};
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_tungstenite::tungstenite::handshake::server::create_response_with_body;
use tortalk_wire::call::SOCKET_PATH;

use crate::downloads;
use crate::site::{INDEX, Site};
use crate::socket::WebSocket;

/// The time for a request's head, which also ends an idle connection.
const HEAD_TIMEOUT: Duration = Duration::from_secs(10);
/// The longest life of a connection that has not become a WebSocket.
const CONNECTION_TIMEOUT: Duration = Duration::from_secs(300);
const HEAD_BYTES_MAX: usize = 16 * 1024;
/// The policy in the page's own markup, for workers too, and with the directive that markup cannot
/// give. Relays can be anywhere, so WebSockets can too.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; \
    style-src 'self'; img-src 'self' blob:; media-src blob:; connect-src 'self' ws: wss:; \
    worker-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'; \
    frame-ancestors 'none'";

pub(crate) type Body = UnsyncBoxBody<Bytes, std::io::Error>;

/// The role of a server.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum Policy {
    /// A gateway at this `address:port`, which serves only its own page.
    Gateway(Arc<Site>, String),
    /// A relay. It has no cookies or other ambient authority, so it serves any origin.
    Relay(Option<Arc<Site>>),
}

/// Serves a connection until it ends or is upgraded.
pub async fn serve<S>(stream: S, policy: &Policy) -> Option<WebSocket>
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let upgrade = Mutex::new(None);
    let service = hyper::service::service_fn(|mut request: Request<Incoming>| {
        let answer = respond(&request, policy);
        if let Ok(Answer::Ready(response)) = &answer
            && response.status() == StatusCode::SWITCHING_PROTOCOLS
        {
            *upgrade.lock().unwrap_or_else(PoisonError::into_inner) =
                Some((hyper::upgrade::on(&mut request), request.headers().clone()));
        }
        async move {
            let response = match answer {
                Ok(Answer::Ready(response)) => Ok(response),
                Ok(Answer::Download(offered, name)) => offered.respond(name).await,
                Err(status) => Err(status),
            };
            Ok::<_, Infallible>(response.unwrap_or_else(refusal))
        }
    });
    let mut builder = http1::Builder::new();
    builder.timer(TokioTimer::new()).header_read_timeout(HEAD_TIMEOUT).max_buf_size(HEAD_BYTES_MAX);
    let connection = builder.serve_connection(TokioIo::new(stream), service).with_upgrades();
    tokio::time::timeout(CONNECTION_TIMEOUT, connection).await.ok()?.ok()?;
    let (upgrade, headers) = upgrade.lock().unwrap_or_else(PoisonError::into_inner).take()?;
    Some(WebSocket::new(upgrade.await.ok()?, headers).await)
}

pub(crate) fn whole(content: impl Into<Bytes>) -> Body {
    Full::new(content.into()).map_err(|never| match never {}).boxed_unsync()
}

enum Answer {
    Ready(Response<Body>),
    Download(downloads::Offered, String),
}

fn respond(request: &Request<Incoming>, policy: &Policy) -> Result<Answer, StatusCode> {
    let text = |name| request.headers().get(name).and_then(|value| value.to_str().ok());
    let (site, authority) = match policy {
        Policy::Gateway(site, authority) => (Some(site), Some(authority.as_str())),
        Policy::Relay(site) => (site.as_ref(), None),
    };
    // A name that someone has pointed at this address would be an origin of theirs.
    // req: WEB-03
    if authority.is_some() && text(header::HOST) != authority {
        return Err(StatusCode::MISDIRECTED_REQUEST);
    }
    if ![Method::GET, Method::HEAD].contains(request.method()) {
        return Err(StatusCode::METHOD_NOT_ALLOWED);
    }
    if request.uri().path() == SOCKET_PATH {
        let accepted = create_response_with_body(request, Body::default);
        let accepted = accepted.map_err(|_| StatusCode::UPGRADE_REQUIRED)?;
        let origin = text(header::ORIGIN).and_then(|origin| origin.strip_prefix("http://"));
        // req: WEB-04
        if authority.is_some() && origin != authority {
            return Err(StatusCode::FORBIDDEN);
        }
        return Ok(Answer::Ready(accepted));
    }
    if let Some(name) = request.uri().path().strip_prefix(downloads::PATH)
        && let Some(offered) = site.and_then(|site| site.downloads.clone())
    {
        return Ok(Answer::Download(offered, name.to_owned()));
    }
    let name = match request.uri().path().trim_start_matches('/') {
        "" => INDEX,
        name => name,
    };
    let accepted = text(header::ACCEPT_ENCODING).unwrap_or_default();
    let file = site.and_then(|site| site.file(name, accepted)).ok_or(StatusCode::NOT_FOUND)?;
    // The build puts a hash after a hyphen into each name that it can. Plain http has no service
    // worker, so only the HTTP cache lets a user open the page, and save their data, after the
    // gateway's address has changed.
    let is_lasting = name.contains('-') || authority.is_some();
    let mut response = Response::new(whole(file.content));
    let headers: [(HeaderName, _); 7] = [
        (header::CONTENT_TYPE, Some(file.media_type)),
        (header::CONTENT_ENCODING, file.coding),
        (header::VARY, Some("Accept-Encoding")),
        (header::CACHE_CONTROL, Some(if is_lasting { "max-age=31536000" } else { "no-cache" })),
        (header::CONTENT_SECURITY_POLICY, Some(CONTENT_SECURITY_POLICY)),
        (header::X_CONTENT_TYPE_OPTIONS, Some("nosniff")),
        (header::REFERRER_POLICY, Some("no-referrer")),
    ];
    for (name, value) in headers {
        response.headers_mut().extend(value.map(|value| (name, HeaderValue::from_static(value))));
    }
    Ok(Answer::Ready(response))
}

fn refusal(status: StatusCode) -> Response<Body> {
    let mut response = Response::new(whole(status.canonical_reason().unwrap_or_default()));
    *response.status_mut() = status;
    response
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

    use super::*;

    fn site() -> Arc<Site> {
        let folder = tempfile::tempdir().unwrap();
        for name in ["index.html", "index.html.gz", "engine-1.wasm", "private.key"] {
            std::fs::write(folder.path().join(name), name).unwrap();
        }
        Arc::new(Site::load(folder.path()).unwrap())
    }

    async fn answer(policy: &Policy, path: &str, headers: &str) -> String {
        let (mut client, server) = tokio::io::duplex(4096);
        let request = format!("GET {path} HTTP/1.1\r\n{headers}\r\n");
        client.write_all(request.as_bytes()).await.unwrap();
        let mut buffer = [0; 4096];
        let reading = async {
            let len = client.read(&mut buffer).await.unwrap();
            drop(client);
            len
        };
        let (_, len) = tokio::join!(serve(server, policy), reading);
        String::from_utf8_lossy(&buffer[..len]).into_owned()
    }

    const UPGRADE: &str = "Connection: Upgrade\r\nUpgrade: websocket\r\n\
        Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n";

    // req: WEB-03, WEB-04
    #[tokio::test]
    async fn a_gateway_serves_only_its_own_origin() {
        let gateway = Policy::Gateway(site(), "192.0.2.7:45480".to_owned());
        let host = "Host: 192.0.2.7:45480\r\n";
        let from = |origin: &str| format!("{host}{UPGRADE}Origin: {origin}\r\n");
        for (path, headers, status) in [
            ("/", host.to_owned(), 200),
            ("/", "Host: rebound.example:45480\r\n".to_owned(), 421),
            ("/private.key", host.to_owned(), 404),
            ("/../index.html", host.to_owned(), 404),
            (SOCKET_PATH, host.to_owned(), 426),
            (SOCKET_PATH, format!("{host}{UPGRADE}"), 403),
            (SOCKET_PATH, from("http://192.0.2.7:8080"), 403),
            (SOCKET_PATH, from("null"), 403),
            (SOCKET_PATH, from("http://192.0.2.7:45480"), 101),
        ] {
            let response = answer(&gateway, path, &headers).await;
            assert!(response.starts_with(&format!("HTTP/1.1 {status}")), "{headers}{response}");
        }
        let foreign = from("https://other.example");
        assert!(answer(&Policy::Relay(None), SOCKET_PATH, &foreign).await.contains(" 101 "));
    }

    // req: WEB-18
    #[tokio::test]
    async fn a_gateway_lists_and_serves_only_the_offered_programs() {
        struct One;
        impl crate::Downloads for One {
            fn list(&self) -> Vec<(String, u64)> {
                vec![("one.zip".to_owned(), 3)]
            }

            fn open(&self, name: &str) -> std::io::Result<(u64, Box<dyn std::io::Read + Send>)> {
                if name == "one.zip" {
                    Ok((3, Box::new(&b"zip"[..])))
                } else {
                    Err(std::io::ErrorKind::NotFound.into())
                }
            }
        }
        let site = Arc::into_inner(site()).unwrap().with_downloads(Arc::new(One));
        let gateway = Policy::Gateway(Arc::new(site), "host".to_owned());
        for (path, part) in
            [("", "\r\n\r\n3 one.zip\n"), ("one.zip", "content-length: 3"), ("other", " 404 ")]
        {
            let response = answer(&gateway, &format!("/downloads/{path}"), "Host: host\r\n").await;
            assert!(response.contains(part), "{response}");
        }
    }

    #[tokio::test]
    async fn a_file_comes_in_a_coding_that_the_client_accepts() {
        let relay = Policy::Relay(Some(site()));
        let coded = answer(&relay, "/", "Accept-Encoding: br, gzip\r\n").await;
        assert!(coded.contains("content-encoding: gzip") && coded.ends_with(".gz"), "{coded}");
        let plain = answer(&relay, "/", "Accept-Encoding: gzip;q=0\r\n").await;
        assert!(plain.contains("default-src 'none'") && plain.ends_with("index.html"), "{plain}");
    }
}
