//! Every route of the product offers hybrid links.

use super::product_sources;
use crate::repo::Tree;
use crate::report::Report;

/// The constructors that offer only link version 1.
const CLASSICAL: [&str; 2] = ["Link::initiator(", "Link::responder("];

pub(super) fn check(tree: &Tree, report: &mut Report) {
    for name in tree.crate_names() {
        for (path, source) in product_sources(tree, name) {
            let tests = source.test_regions();
            for (offset, _) in CLASSICAL.iter().flat_map(|call| source.code.match_indices(call)) {
                if !tests.iter().any(|region| region.contains(&offset)) {
                    report.error(
                        path,
                        source.line(offset),
                        "this link is not post-quantum; use Link::hybrid",
                    );
                }
            }
        }
    }
}
