//! Integration tests of the whole app on a real node, with a headless second node, driven through
//! the accessibility tree.
#![forbid(unsafe_code)]

mod likes;
mod support;
mod talking;
mod trouble;
