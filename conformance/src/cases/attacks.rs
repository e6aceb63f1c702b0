//! Floods and slow senders, judged by the service an honest peer gets meanwhile and by the target's
//! memory ([`crate::attack`]). Each case has its own target.

pub mod calls;
pub mod links;
