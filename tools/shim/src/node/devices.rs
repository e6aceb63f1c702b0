//! Control requests about linked devices (spec/devices.md).

use serde_json::{Value, json};
use tortalk_node::control::protocol::{DevicesView, Request, Response};

use super::NodeTarget;
use crate::Failure;
use crate::protocol::{ControlError, ControlResult};

impl NodeTarget {
    pub(super) async fn devices(&self) -> ControlResult {
        Ok(json!({"role": self.devices_view(Request::Devices).await?.role}))
    }

    pub(super) async fn open_device_link(&self) -> ControlResult {
        let view = self.devices_view(Request::OpenDeviceLink).await?;
        Ok(json!({"code": view.offer.map(|offer| offer.code)}))
    }

    /// Starts again with an empty profile, because only that can be linked.
    pub(super) async fn link_device(&mut self, code: String) -> ControlResult {
        let failed = |error: Failure| ControlError::Refused(error.to_string());
        self.erase_profile().await.map_err(failed)?;
        self.places.create_empty_profile(None).map_err(failed)?;
        self.node = self.places.start(&self.clock).await.map_err(failed)?;
        let request = Request::LinkDevice { code, name: "Target".to_owned(), without_tor: false };
        Ok(json!({"digits": self.devices_view(request).await?.digits}))
    }

    pub(super) async fn contacts(&self) -> ControlResult {
        let Response::Contacts { contacts } = self.request(Request::Contacts).await? else {
            return Err(ControlError::Unsupported);
        };
        let names = contacts.into_iter().map(|contact| (contact.identity, contact.name));
        Ok(json!({"contacts": Value::from_iter(names)}))
    }

    async fn devices_view(&self, request: Request) -> Result<Box<DevicesView>, ControlError> {
        match self.request(request).await? {
            Response::Devices(view) => Ok(view),
            _ => Err(ControlError::Unsupported),
        }
    }
}
