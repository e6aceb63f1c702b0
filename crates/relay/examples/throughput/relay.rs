//! The relay as a child process, and its gRPC client.

use std::io::{BufRead as _, BufReader};
use std::net::SocketAddr;
use std::process::{Child, Command, Stdio};

use tempfile::TempDir;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Streaming;
use tonic::transport::{Channel, Endpoint};
use tortalk_keys::relay_proof::pull::{self, PullClaim};
use tortalk_model::{Epoch, RelayKey};
use tortalk_relay::authority_text::authority_of;
use tortalk_relay::env::OsEntropy;
use tortalk_relay::key_file;
use tortalk_rpc::v1::relay_service_client::RelayServiceClient;
use tortalk_rpc::{AuthorityBytes, PullAck, PullAnswer, PullProof, PullStep, v1};

use crate::Failure;
use crate::workload::{DEPOSIT_KEY, Item, MAILBOXES, Queue, secret};

/// An owner acknowledges after this many envelopes.
const ACK_INTERVAL: usize = 128;
/// The limits are raised, because all clients have one address.
const OPTIONS: &str = "--listen 127.0.0.1:0 --shared-source 127.0.0.1 --mailbox-mib 8192 \
    --total-mib 1000000 --mailboxes 100000000 --new-mailboxes 1000000 --calls 1000000 \
    --connections 1000000 --blob-mib 0";

pub(crate) type Client = RelayServiceClient<Channel>;
pub(crate) type PullStream = (mpsc::Sender<v1::PullRequest>, Streaming<v1::PullResponse>, Epoch);

pub(crate) struct RelayProcess {
    pub(crate) child: Child,
    address: SocketAddr,
    key: RelayKey,
    _folder: TempDir,
}

impl RelayProcess {
    /// Starts a relay with the benchmark's mailboxes, on SQLite or on this PostgreSQL database.
    pub(crate) async fn start_empty(store: Option<String>) -> Result<Self, Failure> {
        let relay = Self::start(tempfile::tempdir()?, store)?;
        let mut client = relay.receiver().await?;
        for owner in 0..MAILBOXES {
            relay.pull(&mut client, owner).await?;
        }
        Ok(relay)
    }

    pub(crate) fn start(folder: TempDir, store: Option<String>) -> Result<Self, Failure> {
        let key = key_file::create(folder.path(), &mut OsEntropy)?.public();
        let mut command = Command::new(std::env::current_exe()?);
        command.args(["serve", "--data"]).arg(folder.path()).args(OPTIONS.split(' '));
        if let Some(store) = store {
            command.args(["--store", &store, "--store-single"]);
            command.env("PGPASSWORD", tortalk_testkit::postgres::PASSWORD);
        }
        let mut child = command.stdout(Stdio::piped()).spawn()?;
        let mut line = String::new();
        BufReader::new(child.stdout.take().expect("piped")).read_line(&mut line)?;
        let address = line.trim().trim_start_matches("listening ").parse()?;
        Ok(Self { child, address, key, _folder: folder })
    }

    /// Opens an owner's stream, which registers the mailbox.
    pub(crate) async fn pull(
        &self,
        client: &mut Client,
        owner: usize,
    ) -> Result<PullStream, Failure> {
        let (requests, outgoing) = mpsc::channel(4);
        let mut answers = client.pull(ReceiverStream::new(outgoing)).await?.into_inner();
        let first = PullAnswer::try_from(answers.message().await?.ok_or("no challenge")?)?;
        let PullAnswer::Challenge { challenge, epoch, .. } = first else {
            return Err("the first message is not a challenge".into());
        };
        let (secret, authority) = (secret(owner), authority_of(self.address)?);
        let claim = PullClaim {
            relay: self.key,
            authority: &authority,
            challenge: &challenge,
            client_nonce: &[9; 32],
            mailbox: secret.public(),
            consumer: [0; 8],
            deposit_key: Some(&DEPOSIT_KEY),
        };
        let proof = PullProof {
            mailbox: claim.mailbox,
            client_nonce: *claim.client_nonce,
            authority: AuthorityBytes::try_from(authority.to_bytes())?,
            consumer: claim.consumer,
            deposit_key: Some(DEPOSIT_KEY),
            signature: *pull::sign(&secret, &claim).as_bytes(),
        };
        requests.send(PullStep::Proof(proof).into()).await?;
        answers.message().await?.ok_or("the proof was refused")?;
        Ok((requests, answers, epoch))
    }

    /// Opens a `Sync` stream.
    pub(crate) async fn sync(client: &mut Client) -> Result<<Self as Queue>::Sender, Failure> {
        let (requests, outgoing) = mpsc::channel(256);
        Ok((requests, client.sync(ReceiverStream::new(outgoing)).await?.into_inner()))
    }
}

impl Drop for RelayProcess {
    fn drop(&mut self) {
        let _ended = self.child.kill().and_then(|()| self.child.wait());
    }
}

impl Queue for RelayProcess {
    type Sender = (mpsc::Sender<v1::SyncRequest>, Streaming<v1::SyncResponse>);
    type Receiver = Client;

    async fn sender(&self) -> Result<Self::Sender, Failure> {
        Self::sync(&mut self.receiver().await?).await
    }

    async fn receiver(&self) -> Result<Client, Failure> {
        let endpoint = Endpoint::from_shared(format!("http://{}", self.address))?;
        Ok(RelayServiceClient::new(endpoint.tcp_nodelay(true).connect().await?))
    }

    async fn send(
        &self,
        (requests, answers): &mut Self::Sender,
        items: Vec<&Item>,
        window: usize,
    ) -> Result<(), Failure> {
        let (mut sent, mut stored) = (0, 0);
        while stored < items.len() {
            for Item { envelope, stamp } in &items[sent..items.len().min(stored + window)] {
                let (stamp, envelope) = (stamp.to_vec(), envelope.as_bytes().to_vec());
                requests.send(v1::SyncRequest { stamp, envelope }).await?;
                sent += 1;
            }
            let answer = answers.message().await?.ok_or("the stream ended")?;
            let receipt = answer.receipt.filter(|_| answer.refusals.is_empty());
            let Some(v1::storage_receipt::Form::List(list)) = receipt.and_then(|it| it.form) else {
                return Err("an envelope was refused".into());
            };
            stored += list.stored.len() / 32;
        }
        Ok(())
    }

    async fn fetch(&self, mut client: Client, owner: usize, count: usize) -> Result<(), Failure> {
        let (requests, mut answers, epoch) = self.pull(&mut client, owner).await?;
        for number in 1..=count {
            let answer = PullAnswer::try_from(answers.message().await?.ok_or("the stream ended")?)?;
            let PullAnswer::Envelope { seq, .. } = answer else { return Err("no envelope".into()) };
            if number % ACK_INTERVAL == 0 || number == count {
                requests.send(PullStep::Ack(PullAck { epoch, up_to: seq }).into()).await?;
            }
        }
        // The relay confirms the half-close once the acknowledgements are durable.
        drop(requests);
        answers.message().await?.ok_or("no confirmation")?;
        Ok(())
    }
}
