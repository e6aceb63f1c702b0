//! Sends a browser that asks for plain http to the relay's https address.

use http_body_util::Full;
use hyper::body::Bytes;
use hyper::http::uri::{Authority, PathAndQuery};
use hyper::{Request, Response, StatusCode, Uri, header};
use tokio::net::TcpListener;

use super::plain;

/// These come from the descriptors that the relay keeps spare.
const CONNECTIONS_MAX: usize = 64;

/// Redirects each request to the first of `origins` with its host, or else to the very first. A
/// page's data belongs to its origin, so a known host is never exchanged. Never returns.
pub(crate) async fn serve(listener: TcpListener, origins: Vec<Uri>) {
    plain::serve(listener, CONNECTIONS_MAX, move |request| respond(request, &origins)).await;
}

fn respond<B>(request: &Request<B>, origins: &[Uri]) -> Response<Full<Bytes>> {
    let asked = request.headers().get(header::HOST);
    let asked = asked.and_then(|host| Authority::try_from(host.as_bytes()).ok());
    let asked = asked.map(|asked| asked.host().trim_end_matches('.').to_ascii_lowercase());
    let own = origins.iter().find(|origin| origin.host() == asked.as_deref());
    let origin = own.or_else(|| origins.first()).and_then(Uri::authority);
    let path = request.uri().path_and_query().map(PathAndQuery::as_str);
    let path = path.filter(|path| path.starts_with('/')).unwrap_or("/");
    let location = origin.and_then(|origin| format!("https://{origin}{path}").try_into().ok());
    let mut response = Response::default();
    // A node takes a temporary redirect for a network's login page.
    *response.status_mut() = match location {
        Some(_) => StatusCode::MOVED_PERMANENTLY,
        None => StatusCode::BAD_REQUEST,
    };
    response.headers_mut().extend(location.map(|to: header::HeaderValue| (header::LOCATION, to)));
    response
}
