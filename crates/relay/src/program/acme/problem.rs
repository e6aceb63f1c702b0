//! Turns a CA's errors into a line with the remedy.

use std::error::Error as _;

use instant_acme::{Error, Identifier, Problem};
use url::Url;

use super::client::Answer;

const PROBLEM_PREFIX: &str = "urn:ietf:params:acme:error:";
/// The length to which a CA's explanation is cut.
const DETAIL_CHARS_MAX: usize = 500;

/// Describes an error that followed this answer.
pub(super) fn describe(error: &Error, answer: Answer, directory: &Url) -> String {
    let outage = answer.status.filter(|_| answer.is_temporary());
    match (error, outage) {
        (Error::Api(problem), _) if kind(problem) == "rateLimited" => {
            format!("a rate limit of the CA was reached ({})", detail(problem))
        }
        (Error::Api(problem), _) => format!("the CA has refused ({})", detail(problem)),
        (_, Some(status)) => format!("the CA at {directory} is unavailable ({status})"),
        (Error::Timeout(_), _) => format!("the CA at {directory} has not finished in time"),
        (Error::Json(_), _) => {
            format!("{directory} does not answer as an ACME directory: check --acme-directory")
        }
        (Error::Other(_) | Error::Hyper(_), _) => {
            let causes = std::iter::successors(error.source(), |cause| (*cause).source());
            let cause = causes.last().map_or_else(|| error.to_string(), ToString::to_string);
            let remedy = match cause.contains("certificate") {
                true => "check the system clock, or name a private CA's root in --acme-ca",
                false => "check this host's DNS and outgoing connections",
            };
            format!("cannot reach the CA at {directory} ({cause}): {remedy}")
        }
        (other, _) => format!("unexpected answer from the CA at {directory} ({other})"),
    }
}

/// True if the problem is about this name. Let's Encrypt has subproblems only for several names,
/// and quotes a single one in its explanation.
pub(super) fn is_about(problem: &Problem, name: &str) -> bool {
    let mut named = problem.subproblems.iter().filter_map(|one| one.identifier.as_ref()).peekable();
    if named.peek().is_some() {
        return named.any(|named| matches!(named, Identifier::Dns(named) if named == name));
    }
    let words = problem.detail.as_deref().unwrap_or_default();
    let mut words = words.split(|c: char| !c.is_ascii_alphanumeric() && !".-".contains(c));
    words.any(|word| word.trim_end_matches('.') == name)
}

pub(super) fn describe_challenge(problem: &Problem) -> String {
    let remedy = match kind(problem) {
        "dns" => "check the spelling of --domain, and that its DNS records name this host",
        "caa" => "allow this CA in the CAA record of --domain",
        "tls" => {
            "check that the DNS records of --domain name this host, and that the relay itself \
             answers on port 443, not a web server or CDN"
        }
        _ => {
            "check that the DNS records (A and AAAA) of --domain name this host, and that TCP \
             port 443 is open and leads to the relay"
        }
    };
    format!("the CA could not verify the name ({}): {remedy}", detail(problem))
}

pub(super) fn kind(problem: &Problem) -> &str {
    problem.r#type.as_deref().unwrap_or_default().trim_start_matches(PROBLEM_PREFIX)
}

fn detail(problem: &Problem) -> String {
    one_line(problem.detail.as_deref().unwrap_or_else(|| kind(problem)))
}

/// Makes a CA's text fit for the log.
pub(super) fn one_line(text: &str) -> String {
    text.chars().take(DETAIL_CHARS_MAX).map(|c| if c.is_control() { ' ' } else { c }).collect()
}
