//! An independent implementation of the wire protocol, written only from `spec/` and `proto/`.
//!
//! It is sans-IO: no sockets and no clock. Its encoders take every value from the caller, so that
//! any output can be made invalid on purpose, and its parsers report the error class that the spec
//! names.

pub mod beacon;
pub mod body;
pub mod bytes;
pub mod call;
pub(crate) mod capsule;
pub mod card;
pub mod crypto;
pub(crate) mod device;
pub mod drop;
pub mod envelope;
pub mod errand;
pub mod file;
pub mod frame;
pub(crate) mod group;
pub mod invite;
pub mod link;
pub mod nat;
pub mod noise;
pub mod proofs;
pub(crate) mod push;
pub mod recovery;
pub mod relay;
pub mod seal;
pub mod stun;
pub mod tags;
pub mod wrapper;

/// Code generated from `proto/` by the build script.
pub mod v1 {
    #![allow(missing_docs, unreachable_pub, rust_2018_idioms, clippy::all)]
    #![allow(clippy::use_self, clippy::or_fun_call, clippy::let_underscore_must_use)]
    #![allow(clippy::unwrap_used, clippy::iter_over_hash_type)]
    tonic::include_proto!("tortalk.v1");
}

/// The error classes of `spec/README.md`, as named in the vectors.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ErrorClass {
    /// The bytes do not match the layout.
    Decode,
    /// The bytes parse but violate a rule.
    Rule,
    /// A signature, proof or stamp is not valid.
    Signature,
    /// The sealed part does not open.
    Seal,
    /// The seal opens, but the message is for another recipient.
    Audience,
    /// Valid, but rejected by policy.
    Policy,
}

impl ErrorClass {
    /// Returns its name in a vector's `expect`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Decode => "decode",
            Self::Rule => "rule",
            Self::Signature => "signature",
            Self::Seal => "seal",
            Self::Audience => "audience",
            Self::Policy => "policy",
        }
    }
}

/// The reason input was rejected: the error class, and the requirement that applies.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("{}: {why}", class.name())]
pub struct StackError {
    /// The class.
    pub class: ErrorClass,
    /// A short description.
    pub why: &'static str,
}

/// The result of parsing or verifying.
pub type StackResult<T> = Result<T, StackError>;

/// Returns an error for bytes that do not match the layout.
#[must_use]
pub fn decode(why: &'static str) -> StackError {
    StackError { class: ErrorClass::Decode, why }
}

/// Returns an error for a violated rule.
#[must_use]
pub fn rule(why: &'static str) -> StackError {
    StackError { class: ErrorClass::Rule, why }
}

/// Returns an error for an invalid signature or proof.
#[must_use]
pub fn signature_error(why: &'static str) -> StackError {
    StackError { class: ErrorClass::Signature, why }
}

/// Returns an error for a seal that does not open.
#[must_use]
pub fn seal_error(why: &'static str) -> StackError {
    StackError { class: ErrorClass::Seal, why }
}
