//! The call bridge service of the mock relay (`spec/call-bridges.md`). It records the first request
//! of each stream, and then ends the stream.

use prost::Message;
use tonic::{Request, Response, Status, Streaming};

use super::Call;
use super::service::Service;
use crate::stack::v1::call_bridge_service_server::CallBridgeService;
use crate::stack::v1::{self, join_bridge_request::Step};

#[tonic::async_trait]
impl CallBridgeService for Service {
    type JoinBridgeStream = tokio_stream::Empty<Result<v1::JoinBridgeResponse, Status>>;

    async fn join_bridge(
        &self,
        request: Request<Streaming<v1::JoinBridgeRequest>>,
    ) -> Result<Response<Self::JoinBridgeStream>, Status> {
        if !self.0.state().manner.has_bridges {
            return Err(Status::unimplemented("no call bridges"));
        }
        let first = request.into_inner().message().await?;
        let Some(Step::Open(open)) = first.and_then(|first| first.step) else {
            return Err(Status::invalid_argument("the first request is not `open`"));
        };
        let bytes = open.encode_to_vec();
        self.0.add(Call::Bridge(open), &bytes);
        Err(Status::unavailable("the bridge is only recorded"))
    }
}
