//! The names of the people who ask to be a contact, and of linked strangers.

use std::collections::BTreeMap;

use tortalk_api::protocol::{Face, Response};
use tortalk_mesh::Read as _;
use tortalk_model::IdentityKey;
use tortalk_store::StoreError;

use crate::groups::{Look, digits_among};
use crate::{Driver, Engine, QueryError};

impl<D: Driver> Engine<D> {
    pub(crate) fn strangers(&mut self) -> Result<Response, QueryError> {
        let faces = self.stranger_faces(None)?.into_iter();
        Ok(Response::Strangers {
            faces: faces.map(|(who, face)| (who.to_string(), face)).collect(),
        })
    }

    /// Returns the names of all strangers, and of one more. Those who look alike get digits.
    pub(super) fn stranger_faces(
        &self,
        also: Option<IdentityKey>,
    ) -> Result<BTreeMap<IdentityKey, Face>, StoreError> {
        let mut names = BTreeMap::from_iter(also.map(|who| (who, String::new())));
        let linked = self.core.nearby().into_iter().filter(|peer| !peer.contact);
        let asking = self.core.store.requests()?.into_iter().map(|one| (one.identity, one.name));
        for (who, name) in linked.map(|peer| (peer.identity, peer.name)).chain(asking) {
            let known = names.entry(who).or_default();
            if !name.is_empty() {
                *known = name;
            }
        }
        let faces = Vec::from_iter(names.iter().map(|(who, name)| {
            let face = self.face(who, name);
            (*who, Look::of(&face.name), face)
        }));
        let marked = faces.iter().map(|(who, look, face)| {
            let rivals =
                faces.iter().filter(|(other, like, _)| other != who && like.resembles(look));
            let rivals = Vec::from_iter(rivals.map(|(other, ..)| other));
            let digits = (!rivals.is_empty()).then(|| digits_among(who, rivals));
            let mut face = face.clone();
            // One is the start of the other, and the longer one differs from every look-alike.
            face.digits = face.digits.max(digits);
            (*who, face)
        });
        Ok(marked.collect())
    }
}
