//! The onion services without client authorisation that are registered with Tor.

use super::announce::PublishedService;
use super::{PublicService, ServiceState};
use crate::control::message::Message;
use crate::control::{Control, ControlError};

#[derive(Default)]
pub(crate) struct PublicServices(Vec<(PublicService, PublishedService)>);

impl PublicServices {
    /// Removes and adds services to match `wanted`. The others keep their descriptors.
    pub(crate) async fn offer(
        &mut self,
        control: &Control,
        wanted: &[PublicService],
    ) -> Result<(), ControlError> {
        while let Some(index) = self.0.iter().position(|(service, _)| !wanted.contains(service)) {
            self.0.remove(index).1.offer(control, None).await?;
        }
        for service in wanted {
            if self.0.iter().any(|(known, _)| known == service) {
                continue;
            }
            let mut published = PublishedService::default();
            match published.add(control, &service.0, &[]).await {
                Ok(()) => self.0.push((service.clone(), published)),
                Err(error @ ControlError::Refused { .. }) => {
                    tracing::warn!(%error, "onion service unavailable")
                }
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    pub(crate) fn on_event(&mut self, event: &Message) {
        for (_, published) in &mut self.0 {
            published.on_event(event);
        }
    }

    /// Returns the public keys of the services that clients can find.
    pub(crate) fn up(&self) -> Vec<[u8; 32]> {
        let states = self.0.iter().map(|(_, published)| published.state());
        states
            .filter_map(|state| match state {
                ServiceState::Up { public } => Some(public),
                _ => None,
            })
            .collect()
    }
}
