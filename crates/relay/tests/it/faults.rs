//! Tests with a store that panics: the request fails, and the relay either continues or exits.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use tokio::task::JoinHandle;
use tokio::time::timeout;
use tonic::Code;
use tonic::transport::Endpoint;
use tortalk_keys::RelaySecret;
use tortalk_model::{Epoch, MailboxKey};
use tortalk_relay::authority_text::authority_of;
use tortalk_relay::env::{Clock, SharedEntropy};
use tortalk_relay::rules::config::Config;
use tortalk_relay::server::{ServeError, bind, serve};
use tortalk_relay::service::{Environment, Relay};
use tortalk_relay::store::{
    Backend, Group, Queued, Reader, StoreError, StoredCard, Totals, Writer,
};
use tortalk_relay_memory::MemoryBackend;
use tortalk_rpc::v1;
use tortalk_rpc::v1::relay_service_client::RelayServiceClient;
use tortalk_testkit::Seeded;

use crate::support::{Client, TEST_TIMEOUT};

/// A store that panics a given number of times.
#[derive(Clone)]
struct Faulty {
    inner: MemoryBackend,
    writing: Arc<AtomicUsize>,
    reading: Arc<AtomicUsize>,
}

fn panic_if_due(left: &AtomicUsize) {
    let due = left.try_update(Ordering::SeqCst, Ordering::SeqCst, |left| left.checked_sub(1));
    assert!(due.is_err(), "a mistake that a test makes");
}

impl Backend for Faulty {
    type Writer = Self;
    type Reader = Self;

    fn writer(&self) -> Result<Self, StoreError> {
        Ok(self.clone())
    }

    fn reader(&self) -> Result<Self, StoreError> {
        Ok(self.clone())
    }
}

impl Writer for Faulty {
    fn group(&mut self) -> Result<Box<dyn Group + '_>, StoreError> {
        let group = self.inner.group()?;
        panic_if_due(&self.writing);
        Ok(group)
    }
}

impl Reader for Faulty {
    fn epoch(&mut self) -> Result<Epoch, StoreError> {
        self.inner.epoch()
    }

    fn queued(
        &mut self,
        mailbox: &MailboxKey,
        after: u64,
        count: usize,
        bytes: usize,
    ) -> Result<Vec<Queued>, StoreError> {
        self.inner.queued(mailbox, after, count, bytes)
    }

    fn card(&mut self, mailbox: &MailboxKey) -> Result<Option<StoredCard>, StoreError> {
        panic_if_due(&self.reading);
        self.inner.card(mailbox)
    }

    fn totals(&mut self) -> Result<Totals, StoreError> {
        Reader::totals(&mut self.inner)
    }

    fn waiting(&mut self) -> Result<u64, StoreError> {
        self.inner.waiting()
    }
}

async fn start(store: &Faulty) -> (Client, JoinHandle<Result<(), ServeError>>) {
    let listener = bind("127.0.0.1:0".parse().expect("an address")).await.expect("a port");
    let address = listener.local_addr().expect("bound");
    let config = Config::new(vec![authority_of(address).expect("a port")]);
    let entropy = SharedEntropy::new(Seeded::new(1));
    let environment = Environment { clock: Clock::system(), entropy };
    let secret = RelaySecret::from_seed([1; 32]);
    let (relay, _thread) = Relay::start(store, config, secret, environment).expect("a store");
    let stop = std::future::pending();
    let served = tokio::spawn(serve(relay, listener, None, Duration::ZERO, stop));
    let endpoint = Endpoint::from_shared(format!("http://{address}")).expect("a URI");
    let channel = endpoint.connect().await.expect("a relay that listens");
    (RelayServiceClient::new(channel), served)
}

fn faulty() -> Faulty {
    let inner = MemoryBackend::new(Epoch::from_bytes([1; 16]));
    Faulty { inner, writing: Arc::default(), reading: Arc::default() }
}

async fn read(client: &mut Client) -> Code {
    let asked = client.get_card(v1::GetCardRequest { mailbox: vec![1; 32] });
    timeout(TEST_TIMEOUT, asked)
        .await
        .expect("an answer in time")
        .expect_err("there is none")
        .code()
}

async fn write(client: &mut Client) -> Result<(), Code> {
    let asked = client.purge(v1::PurgeRequest { keys: vec![vec![1; 32]] });
    let answer = timeout(TEST_TIMEOUT, asked).await.expect("an answer in time");
    answer.map(|_| ()).map_err(|status| status.code())
}

#[tokio::test]
async fn a_panic_while_reading_costs_no_reader() {
    let store = faulty();
    let (mut client, served) = start(&store).await;
    store.reading.store(5, Ordering::SeqCst);
    for _ in 0..5 {
        assert_eq!(read(&mut client).await, Code::Unavailable);
    }
    for _ in 0..5 {
        assert_eq!(read(&mut client).await, Code::NotFound);
    }
    served.abort();
}

#[tokio::test]
async fn a_panic_while_writing_costs_one_group() {
    let store = faulty();
    let (mut client, served) = start(&store).await;
    store.writing.store(1, Ordering::SeqCst);
    // A sweep may have triggered the panic instead.
    let _failed = write(&mut client).await;
    assert_eq!(store.writing.load(Ordering::SeqCst), 0);
    assert_eq!(write(&mut client).await, Ok(()));
    served.abort();
}

#[tokio::test]
async fn a_relay_that_cannot_write_any_more_ends() {
    let store = faulty();
    let (_client, served) = start(&store).await;
    store.writing.store(usize::MAX, Ordering::SeqCst);
    // A sweep runs every second.
    let ended = timeout(TEST_TIMEOUT, served).await.expect("it ends by itself").expect("no panic");
    let line = ended.expect_err("it failed").to_string();
    assert!(
        line.starts_with("an internal error has stopped storage") && !line.contains('\n'),
        "{line}"
    );
}
