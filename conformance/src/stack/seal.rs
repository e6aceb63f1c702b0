//! Suite 1 and the sealed message (`spec/seal.md`).

use data_encoding::BASE64;
use orion::KP;
use orion::hazardous::hash::sha3::{sha3_256::Sha3_256, shake256::Shake256};
use orion::hazardous::kdf::hkdf::{Hkdf, SHA256};
use orion::hazardous::kem::mlkem768::{Ciphertext, EncapsulationKey, KeyPair};
use orion::hazardous::kem::mlkem768::{ExplicitRandom, Seed};

use super::body::{self, Body};
use super::bytes::{Reader, join};
use super::crypto::{
    aead_open, aead_seal, hash, label, sign, valid_key, verify, x25519, x25519_public,
};
use super::envelope::{BUCKETS, Envelope, purge_hash};
use super::{ErrorClass, StackError, StackResult, decode, rule, seal_error, signature_error};

/// Size of a public sealing key.
pub const PUBLIC_LEN: usize = 1216;
/// Size of an encapsulation.
pub const ENC_LEN: usize = 1120;
const CT_M: usize = 1088;
const SUITE_ID: &[u8] = b"HPKE\x64\x7a\x00\x01\x00\x03";

/// A sealing key pair.
#[derive(Debug)]
pub struct SealingKey {
    pair: KeyPair,
    x_secret: [u8; 32],
    /// The public key, as published in cards.
    pub public: Vec<u8>,
}

impl SealingKey {
    /// Derives a key pair from a 32-byte seed.
    #[must_use]
    pub fn new(seed: &[u8; 32]) -> Self {
        let mut expanded = [0; 96];
        let mut shake = Shake256::new();
        shake.absorb(seed).expect("nothing was squeezed yet");
        shake.squeeze(&mut expanded).expect("96 bytes are few");
        let (m_seed, x_secret) = expanded.split_at(64);
        let pair = KeyPair::new(Seed::try_from(m_seed).expect("64 bytes"))
            .expect("every seed makes a pair");
        let x_secret = x_secret.try_into().expect("32 bytes");
        let public = join(&[pair.public().as_ref(), &x25519_public(&x_secret)]);
        Self { pair, x_secret, public }
    }

    /// Returns the shared secret of an encapsulation.
    pub(crate) fn decapsulate(&self, enc: &[u8]) -> StackResult<[u8; 32]> {
        let fault = seal_error("SEA-18: invalid encapsulation");
        let (ct_m, ct_x) = enc.split_at_checked(CT_M).ok_or(fault)?;
        let ct_x: [u8; 32] = ct_x.try_into().map_err(|_| fault)?;
        let ciphertext = Ciphertext::try_from(ct_m).map_err(|_| fault)?;
        let ss_m = self.pair.decap(&ciphertext).map_err(|_| fault)?;
        let ss_x = x25519(&self.x_secret, &ct_x);
        if ss_x == [0; 32] {
            return Err(seal_error("SEA-05: all-zero X25519 result"));
        }
        Ok(combine(ss_m.unprotected_as_ref(), &ss_x, &ct_x, &self.public[1184..]))
    }

    /// Opens a ciphertext at sequence number 0.
    ///
    /// # Errors
    ///
    /// `seal` if it does not open.
    pub fn open(
        &self,
        enc: &[u8],
        info: &[u8],
        aad: &[u8],
        ciphertext: &[u8],
    ) -> StackResult<Vec<u8>> {
        let (key, nonce) = key_schedule(&self.decapsulate(enc)?, info);
        aead_open(&key, &nonce, aad, ciphertext)
    }
}

/// Validates a public sealing key (SEA-04).
///
/// # Errors
///
/// `decode` for a wrong length, `rule` for a part that is not reduced.
pub fn check_public(public: &[u8]) -> StackResult<()> {
    if public.len() != PUBLIC_LEN {
        return Err(decode("SEA-04: invalid sealing key length"));
    }
    EncapsulationKey::try_from(&public[..1184]).map_err(|_| rule("SEA-04: not reduced"))?;
    Ok(())
}

fn combine(ss_m: &[u8], ss_x: &[u8], ct_x: &[u8], pk_x: &[u8]) -> [u8; 32] {
    let input = join(&[ss_m, ss_x, ct_x, pk_x, b"\\.//^\\"]);
    let digest = Sha3_256::digest(&input).expect("the input is short");
    digest.as_ref().try_into().expect("32 bytes")
}

fn labeled_extract(
    salt: &[u8],
    name: &[u8],
    ikm: &[u8],
) -> orion::hazardous::mac::hmac::sha256::Tag {
    Hkdf::<SHA256>::extract(salt, &join(&[b"HPKE-v1", SUITE_ID, name, ikm]))
        .expect("the input is short")
}

fn labeled_expand<const N: usize>(
    prk: &orion::hazardous::mac::hmac::sha256::Tag,
    name: &[u8],
    info: &[u8],
) -> [u8; N] {
    let mut out = [0; N];
    let info = join(&[&(N as u16).to_be_bytes(), b"HPKE-v1", SUITE_ID, name, info]);
    Hkdf::<SHA256>::expand(prk, Some(&info), &mut out).expect("the output is short");
    out
}

fn key_schedule(shared: &[u8; 32], info: &[u8]) -> ([u8; 32], [u8; 12]) {
    let psk_id_hash = labeled_extract(&[], b"psk_id_hash", &[]);
    let info_hash = labeled_extract(&[], b"info_hash", info);
    let context = join(&[&[0], psk_id_hash.unprotected_as_ref(), info_hash.unprotected_as_ref()]);
    let secret = labeled_extract(shared, b"secret", &[]);
    (labeled_expand(&secret, b"key", &context), labeled_expand(&secret, b"base_nonce", &context))
}

/// A key encapsulation, any part of which can be made invalid.
#[derive(Debug, Clone)]
pub struct Encapsulation {
    /// The encapsulated key, as sent.
    pub enc: Vec<u8>,
    /// The shared secret.
    pub shared: [u8; 32],
}

impl Encapsulation {
    /// Encapsulates to a public key, using 64 bytes of randomness.
    ///
    /// # Errors
    ///
    /// According to SEA-04. A low-order share is not rejected, so that cases can use one.
    pub fn new(public: &[u8], eseed: &[u8; 64]) -> StackResult<Self> {
        let e: [u8; 32] = eseed[32..].try_into().expect("half of 64");
        Self::with_share(public, eseed, &x25519_public(&e))
    }

    /// The same, with an X25519 share in `enc` that does not match the secret.
    ///
    /// # Errors
    ///
    /// According to SEA-04.
    pub fn with_share(public: &[u8], eseed: &[u8; 64], share: &[u8; 32]) -> StackResult<Self> {
        let ((ss_m, ct_m), e) = (Self::mlkem(public, eseed)?, &eseed[32..]);
        let pk_x: [u8; 32] = public[1184..].try_into().expect("its length was checked");
        let low = share != &x25519_public(&e.try_into().expect("half of 64"));
        // The sender of a low-order share knows that the result is all zeros.
        let ss_x = if low { [0; 32] } else { x25519(&e.try_into().expect("half of 64"), &pk_x) };
        let shared = combine(&ss_m, &ss_x, share, &pk_x);
        Ok(Self { enc: join(&[ct_m.as_slice(), share]), shared })
    }

    /// As [`Self::new`], but rejects a low-order key (SEA-05).
    pub(crate) fn checked(public: &[u8], eseed: &[u8; 64]) -> StackResult<Self> {
        let encapsulation = Self::new(public, eseed)?;
        let pk_x: [u8; 32] = public[1184..].try_into().expect("its length was checked");
        let e: [u8; 32] = eseed[32..].try_into().expect("half of 64");
        if x25519(&e, &pk_x) == [0; 32] {
            return Err(rule("SEA-05: all-zero X25519 result"));
        }
        Ok(encapsulation)
    }

    /// Returns `ss_m` and `ct_m`, the ML-KEM half of an encapsulation.
    pub(crate) fn mlkem(public: &[u8], eseed: &[u8; 64]) -> StackResult<(Vec<u8>, Vec<u8>)> {
        check_public(public)?;
        let key =
            EncapsulationKey::try_from(&public[..1184]).map_err(|_| rule("SEA-04: not reduced"))?;
        let m = ExplicitRandom::try_from(&eseed[..32]).expect("32 bytes");
        let (ss_m, ct_m) = key.encap_deterministic(&m).map_err(|_| rule("SEA-04: invalid key"))?;
        let (ss_m, ct_m): (&[u8], &[u8]) = (ss_m.unprotected_as_ref(), ct_m.as_ref());
        Ok((ss_m.to_vec(), ct_m.to_vec()))
    }

    /// Encrypts, returning ciphertext and tag.
    #[must_use]
    pub fn seal(&self, info: &[u8], aad: &[u8], plain: &[u8]) -> Vec<u8> {
        let (key, nonce) = key_schedule(&self.shared, info);
        aead_seal(&key, &nonce, aad, plain)
    }
}

/// The fields of a signed message, valid or not.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // see spec/seal.md
pub struct Signed {
    pub layout: u8,
    pub audience_kind: u8,
    pub audience: [u8; 32],
    pub sender: [u8; 32],
    pub device_id: [u8; 8],
    pub nonce: [u8; 16],
    pub sent_at: u64,
    pub chain_id: [u8; 8],
    pub counter: u64,
    pub body_type: u16,
    pub body: Vec<u8>,
}

impl Signed {
    /// Encodes the signed bytes.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        join(&[
            &[self.layout, self.audience_kind],
            &self.audience,
            &self.sender,
            &self.device_id,
            &self.nonce,
            &self.sent_at.to_be_bytes(),
            &self.chain_id,
            &self.counter.to_be_bytes(),
            &self.body_type.to_be_bytes(),
            &self.body,
        ])
    }

    /// Parses the fields, checking only the layout (SEA-23).
    ///
    /// # Errors
    ///
    /// `decode`.
    pub fn read(bytes: &[u8]) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        let layout = reader.u8()?;
        if layout != 1 {
            return Err(decode("SEA-23: unknown layout of the signed bytes"));
        }
        Ok(Self {
            layout,
            audience_kind: reader.u8()?,
            audience: reader.array()?,
            sender: reader.array()?,
            device_id: reader.array()?,
            nonce: reader.array()?,
            sent_at: reader.u64()?,
            chain_id: reader.array()?,
            counter: reader.u64()?,
            body_type: reader.u16()?,
            body: reader.rest().to_vec(),
        })
    }

    /// Returns the message id (SEA-11).
    #[must_use]
    pub fn message_id(&self) -> [u8; 32] {
        let (sender, audience) = (BASE64.encode(&self.sender), BASE64.encode(&self.audience));
        super::crypto::blake2b_256(&[sender.as_bytes(), b"|", audience.as_bytes(), &self.nonce])
    }
}

/// Returns the hash that receipts contain (SEA-12).
#[must_use]
pub fn signed_hash(signed: &[u8]) -> [u8; 32] {
    hash("signed-hash", &[signed])
}

/// Returns the sender's signature (SEA-10).
#[must_use]
pub fn sign_message(seed: &[u8; 32], signed: &[u8]) -> [u8; 64] {
    sign(seed, "sign/message", &[signed])
}

/// Returns the seal's plaintext, zero-padded to the smallest bucket that fits.
#[must_use]
pub fn plaintext(purge_key: &[u8; 32], signed: &[u8], signature: &[u8; 64]) -> Vec<u8> {
    let length = (signed.len() as u32).to_be_bytes();
    let mut plain = join(&[purge_key, &length, signed, signature]);
    let bucket = BUCKETS.iter().find(|bucket| **bucket >= plain.len());
    plain.resize(bucket.copied().unwrap_or(plain.len()), 0);
    plain
}

/// Returns the `info` of an envelope's seal (SEA-02).
#[must_use]
pub fn info(header: &[u8]) -> Vec<u8> {
    [label("seal").as_slice(), header].concat()
}

/// Seals a plaintext into an envelope whose other fields are already set.
///
/// # Errors
///
/// According to SEA-04.
pub fn seal_into(
    envelope: &mut Envelope,
    public: &[u8],
    eseed: &[u8; 64],
    plain: &[u8],
) -> StackResult<()> {
    let encapsulation = Encapsulation::checked(public, eseed)?;
    let body = encapsulation.seal(&info(&envelope.header()), &[], plain);
    envelope.sealed = join(&[&encapsulation.enc, &body]);
    Ok(())
}

/// A message that passed every check of section 5.
#[derive(Debug, Clone)]
pub struct Opened {
    /// The key that lets holders purge the envelope.
    pub purge_key: [u8; 32],
    /// The signed bytes.
    pub signed_bytes: Vec<u8>,
    /// Their fields.
    pub signed: Signed,
    /// The sender's signature.
    pub signature: [u8; 64],
    /// The parsed body.
    pub body: Body,
}

/// Opens an envelope as the owner of `key` with identity `me`, following section 5 in order.
///
/// # Errors
///
/// Any class except `policy`.
pub fn open(envelope: &Envelope, key: &SealingKey, me: &[u8; 32]) -> StackResult<Opened> {
    let (purge_key, signed_bytes, signature) = unseal(envelope, key)?;
    check_message(purge_key, &signed_bytes, &signature, me)
}

/// Follows section 5 up to SEA-22. Returns the purge key, `signed` and the signature.
pub(super) fn unseal(
    envelope: &Envelope,
    key: &SealingKey,
) -> StackResult<([u8; 32], Vec<u8>, [u8; 64])> {
    if envelope.suite != 1 {
        return Err(seal_error("SEA-15: unknown suite"));
    }
    if envelope.key_id != super::envelope::key_id(&key.public) {
        return Err(seal_error("SEA-16: sealed to another key"));
    }
    let (enc, ciphertext) =
        envelope.sealed.split_at_checked(ENC_LEN).ok_or_else(|| seal_error("SEA-18: too short"))?;
    let plain = key.open(enc, &info(&envelope.header()), &[], ciphertext)?;
    let purge_key: [u8; 32] = plain[..32].try_into().expect("a bucket is longer");
    if purge_hash(&purge_key) != envelope.purge_hash {
        return Err(rule("SEA-19: wrong purge key"));
    }
    let length = u32::from_be_bytes(plain[32..36].try_into().expect("a bucket is longer")) as usize;
    if length > plain.len() - 100 {
        return Err(decode("SEA-20: invalid length"));
    }
    let (signed_bytes, rest) = plain[36..].split_at(length);
    let (signature, padding) = rest.split_first_chunk::<64>().expect("SEA-20 left room");
    if padding.iter().any(|byte| *byte != 0) {
        return Err(rule("SEA-21: padding"));
    }
    if BUCKETS.iter().any(|bucket| *bucket >= length + 100 && *bucket < plain.len()) {
        return Err(rule("SEA-22: a smaller bucket would fit"));
    }
    Ok((purge_key, signed_bytes.to_vec(), *signature))
}

/// Follows section 5 from SEA-23.
pub(crate) fn check_message(
    purge_key: [u8; 32],
    signed_bytes: &[u8],
    signature: &[u8; 64],
    me: &[u8; 32],
) -> StackResult<Opened> {
    let signed = Signed::read(signed_bytes)?;
    let audience = |why| StackError { class: ErrorClass::Audience, why };
    if signed.audience_kind != 0 {
        return Err(audience("SEA-24: unknown audience kind"));
    }
    if &signed.audience != me {
        return Err(audience("SEA-25: addressed to another identity"));
    }
    valid_key(&signed.sender).map_err(|_| signature_error("SEA-26: invalid sender key"))?;
    verify(&signed.sender, "sign/message", &[signed_bytes], signature)?;
    let body = Body::read(signed.body_type, &signed.body)?;
    if !body::visible(signed.body_type) && (signed.chain_id != [0; 8] || signed.counter != 0) {
        return Err(rule("SEA-29: invalid chain position"));
    }
    let signed_bytes = signed_bytes.to_vec();
    Ok(Opened { purge_key, signed_bytes, signed, signature: *signature, body })
}
