//! The credentials and CAs for S3, and their replacement while the relay runs.

use std::fs;
use std::os::unix::fs::symlink;
use std::sync::Arc;

use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::ring;
use tonic::Code;

use super::connect;
use super::s3::{Setup, credentials};
use crate::process::Process;
use crate::support::blobs::s3::{Fault, MockS3};

/// Makes the store accept only the credentials with this name.
fn accept_only(s3: &MockS3, name: &'static str) {
    s3.fail(move |request| match request.query.get("x-amz-security-token") {
        Some(token) if *token == format!("{name}-end") => None,
        Some(_) => Some(Fault::Error(400, "InvalidToken")),
        None => Some(Fault::Error(403, "InvalidAccessKeyId")),
    });
}

/// Returns a self-signed certificate for loopback, and a server that presents it.
#[expect(deprecated, reason = "a local test connection needs no post-quantum key exchange")]
fn issue(name: &str) -> (String, Arc<ServerConfig>) {
    let mut params = rcgen::CertificateParams::new(["127.0.0.1".to_owned()]).expect("a name");
    params.distinguished_name.push(rcgen::DnType::CommonName, name);
    let key = rcgen::KeyPair::generate().expect("a key");
    let certificate = params.self_signed(&key).expect("a certificate");
    let server = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()));
    let server = server.with_safe_default_protocol_versions().expect("TLS").with_no_client_auth();
    let key = key.serialize_der().try_into().expect("PKCS #8");
    let server = server.with_single_cert(vec![certificate.der().clone()], key);
    (certificate.pem(), Arc::new(server.expect("its key")))
}

#[tokio::test(flavor = "multi_thread")]
async fn replaced_credentials_are_used_without_a_restart() {
    let setup = Setup::new();
    let at = |name: &str| setup.data().join(name);
    // Kubernetes links the file through a directory link, which it replaces.
    let mount = |name: &str| {
        fs::create_dir(at(name)).unwrap();
        fs::write(at(name).join("s3"), credentials(name)).unwrap();
        symlink(name, at("..new")).unwrap();
        fs::rename(at("..new"), at("..data")).unwrap();
    };
    mount("one");
    fs::remove_file(at("s3")).unwrap();
    symlink("..data/s3", at("s3")).unwrap();
    setup.seed(1, None);
    accept_only(&setup.s3, "one");
    let relay = setup.start();
    let mut client = connect(&relay, &setup.owner).await;
    assert_eq!(client.get(1, 0..1).await, Ok(vec![0]));

    accept_only(&setup.s3, "two");
    assert_eq!(client.get(1, 0..1).await, Err(Code::Unavailable));
    mount("two");
    assert_eq!(client.get(1, 0..1).await, Ok(vec![0]));
    fs::write(at("s3"), credentials("six")).unwrap();
    accept_only(&setup.s3, "six");
    assert_eq!(client.get(1, 0..1).await, Ok(vec![0]));
}

#[tokio::test(flavor = "multi_thread")]
async fn unusable_credentials_do_not_replace_working_ones() {
    let setup = Setup::new();
    setup.seed(1, None);
    let (mut relay, file) = (setup.start(), setup.data().join("s3"));
    let mut client = connect(&relay, &setup.owner).await;
    fs::write(&file, credentials("second")).unwrap();
    accept_only(&setup.s3, "second");
    assert_eq!(client.get(1, 0..1).await, Ok(vec![0]));
    fs::remove_file(&file).unwrap();
    assert_eq!(client.get(1, 0..1).await, Ok(vec![0]));
    let next = credentials("third");
    // The file is empty, or ends in the secret, before the token, in the token, or is whole.
    let token = next.find("aws_session_token").unwrap();
    for length in [0, token - 3, token, next.len() - 3, next.len()] {
        fs::write(&file, &next[..length]).unwrap();
        assert_eq!(client.get(1, 0..0).await, Ok(vec![]), "{}", &next[..length]);
    }
    client.put(&setup.owner, 2, 40, 0..40).await.expect("the new key is not valid yet");
    accept_only(&setup.s3, "third");
    assert_eq!(client.get(1, 0..1).await, Ok(vec![0]));
    drop(client);
    let log = relay.stop();
    for line in ["unreadable or incomplete", "refuses the new credentials"] {
        assert!(log.contains(line), "{log}");
    }
    assert!(["hidden", "second", "third"].iter().all(|secret| !log.contains(secret)), "{log}");
}

#[tokio::test(flavor = "multi_thread")]
async fn s3_trusts_the_system_and_the_present_store_ca() {
    let setup = Setup::new();
    let [public, private, renewed] = ["public", "private", "renewed"].map(issue);
    let [system, store_ca] = ["system.pem", "ca.pem"].map(|name| setup.data().join(name));
    fs::write(&system, &public.0).unwrap();
    fs::write(&store_ca, &private.0).unwrap();
    setup.configure("https", "blobs = 's3://blobs'\nstore_ca = 'ca.pem'");
    setup.seed(1, None);
    setup.s3.state().tls = Some(Arc::clone(&private.1));
    let relay =
        Process::start_with(setup.data(), &[], &[("SSL_CERT_FILE", system.to_str().unwrap())]);
    let mut client = connect(&relay, &setup.owner).await;
    let mut trusted = async || {
        let mut results = Vec::new();
        for (_, server) in [&public, &private, &renewed] {
            setup.s3.state().tls = Some(Arc::clone(server));
            results.push(client.get(1, 0..1).await.is_ok());
        }
        results
    };
    assert_eq!(trusted().await, [true, true, false]);
    fs::write(&store_ca, &renewed.0[..200]).unwrap();
    assert_eq!(trusted().await, [true, true, false]);
    fs::write(&store_ca, &renewed.0).unwrap();
    assert_eq!(trusted().await, [true, false, true]);
}
