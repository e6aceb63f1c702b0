//! Onion service names, re-exported from [`tortalk_keys::onion_name`].

pub use tortalk_keys::onion_name::{of_key, to_key};

#[cfg(test)]
mod tests {
    use std::fs;

    use tortalk_testkit::tor_network::TorNetwork;

    use super::*;

    #[test]
    #[ignore = "slow: a Tor network"]
    fn the_tor_that_is_here_makes_the_same() {
        let network = TorNetwork::shared();
        let file = network.folder().join("nodes/onion/hs/hs_ed25519_public_key");
        let file = fs::read(file).expect("Tor made it");
        let key = file.last_chunk().expect("a key at its end");
        assert_eq!(of_key(key), network.onion().0);
    }
}
