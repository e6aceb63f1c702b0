//! The instance ids by which a running node identifies itself.

use std::collections::VecDeque;

use tortalk_model::InstanceId;

/// Number of former ids remembered. A node that changes networks more often than this within the
/// lifetime of a datagram or dial fails to recognise itself.
const FORMER_MAX: usize = 16;

/// A node's current instance id and its former ids in this run.
///
/// Traffic sent under a former id may still loop back, and must not be mistaken for a clone of the
/// profile.
#[derive(Debug, Clone)]
pub struct Instances {
    now: InstanceId,
    former: VecDeque<InstanceId>,
}

impl Instances {
    /// Creates the state for a newly started node.
    pub const fn new(now: InstanceId) -> Self {
        Self { now, former: VecDeque::new() }
    }

    /// Returns the current id.
    pub const fn now(&self) -> InstanceId {
        self.now
    }

    /// Switches to a new id after a network change, so that the node cannot be tracked across
    /// networks.
    pub fn renew(&mut self, now: InstanceId) {
        self.former.push_back(core::mem::replace(&mut self.now, now));
        if self.former.len() > FORMER_MAX {
            self.former.pop_front();
        }
    }

    /// Returns true if `id` is a current or former id of this node.
    pub fn is_own(&self, id: InstanceId) -> bool {
        id == self.now || self.former.contains(&id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: DSC-17
    #[test]
    fn node_recognises_its_recent_instance_ids() {
        let id = |number| InstanceId::from_bytes([number; 16]);
        let mut instances = Instances::new(id(0));
        for number in 1..100 {
            assert!(!instances.is_own(id(number)));
            instances.renew(id(number));
            assert_eq!(instances.now(), id(number));
            assert!(instances.is_own(id(number)) && instances.is_own(id(number - 1)));
        }
        assert!(!instances.is_own(id(1)), "it remembers so many and no more");
    }
}
