//! Virtual list layout for bubbles. Only visible ones are measured. The scroll position is anchored
//! to one bubble instead of being an offset from the start, so nothing moves when pages load above
//! or below, and a long conversation costs no more than a short one.

use std::collections::VecDeque;

use super::list::BubbleKey;

/// Padding below the newest bubble.
const FOOT: f32 = 12.0;
/// Padding above the oldest bubble.
const HEAD: f32 = 8.0;

/// The scroll position.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum ScrollAnchor {
    /// Pinned to the bottom: new messages push the newest bubble up.
    End,
    /// This bubble starts at this offset from the top of the view.
    At(BubbleKey, f32),
}

/// The height of a bubble.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct BubbleHeight {
    /// The dividers and spacing above it.
    pub(super) above: f32,
    /// The bubble itself.
    pub(super) body: f32,
}

/// A visible bubble.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct VisibleBubble {
    /// Its index in the conversation.
    pub(super) index: usize,
    /// Its offset from the top of the view.
    pub(super) top: f32,
    /// Its height.
    pub(super) size: BubbleHeight,
}

impl VisibleBubble {
    const fn begin(&self) -> f32 {
        self.top - self.size.above
    }

    /// Returns the offset of the bubble's bottom edge.
    pub(super) const fn bottom(&self) -> f32 {
        self.top + self.size.body
    }
}

/// The visible bubbles, from the top.
#[derive(Debug, Clone, Default, PartialEq)]
pub(super) struct Viewport {
    /// The bubbles.
    pub(super) spots: VecDeque<VisibleBubble>,
    /// True if the last bubble is at the bottom of the view.
    pub(super) at_end: bool,
}

/// Fills a view of this height with bubbles around `start`: a bubble's index and offset, or `None`
/// for the end.
pub(super) fn fill(
    start: Option<(usize, f32)>,
    len: usize,
    height: f32,
    mut size: impl FnMut(usize) -> BubbleHeight,
) -> Viewport {
    let Some(last) = len.checked_sub(1) else {
        return Viewport { at_end: true, ..Viewport::default() };
    };
    if let Some((index, top)) = start {
        let index = index.min(last);
        let mut spots = VecDeque::from([VisibleBubble { index, top, size: size(index) }]);
        fill_upwards(&mut spots, &mut size);
        let over = spots[0].begin() - HEAD;
        if spots[0].index == 0 && over > 0.0 {
            // Do not scroll above the first bubble.
            spots.iter_mut().for_each(|spot| spot.top -= over);
        }
        fill_downwards(&mut spots, last, height, &mut size);
        let end = spots[spots.len() - 1];
        if end.index != last || end.bottom() > height - FOOT + 0.5 {
            spots.retain(|spot| spot.bottom() > 0.0 && spot.begin() < height);
            return Viewport { spots, at_end: false };
        }
    }
    let measured = size(last);
    let top = height - FOOT - measured.body;
    let mut spots = VecDeque::from([VisibleBubble { index: last, top, size: measured }]);
    fill_upwards(&mut spots, &mut size);
    Viewport { spots, at_end: true }
}

fn fill_upwards(spots: &mut VecDeque<VisibleBubble>, size: &mut impl FnMut(usize) -> BubbleHeight) {
    while let Some(first) = spots.front().copied()
        && first.index > 0
        && first.begin() > 0.0
    {
        let size = size(first.index - 1);
        spots.push_front(VisibleBubble {
            index: first.index - 1,
            top: first.begin() - size.body,
            size,
        });
    }
}

fn fill_downwards(
    spots: &mut VecDeque<VisibleBubble>,
    last: usize,
    height: f32,
    size: &mut impl FnMut(usize) -> BubbleHeight,
) {
    while let Some(end) = spots.back().copied()
        && end.index < last
        && end.bottom() < height
    {
        let size = size(end.index + 1);
        spots.push_back(VisibleBubble {
            index: end.index + 1,
            top: end.bottom() + size.above,
            size,
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Bubbles of height 30 with 10 above each.
    fn size(_: usize) -> BubbleHeight {
        BubbleHeight { above: 10.0, body: 30.0 }
    }

    fn tops(view: &Viewport) -> Vec<(usize, f32)> {
        view.spots.iter().map(|spot| (spot.index, spot.top)).collect()
    }

    #[test]
    fn the_newest_bubble_is_at_the_bottom() {
        let view = fill(None, 100, 100.0, size);
        assert_eq!(tops(&view), [(97, -22.0), (98, 18.0), (99, 58.0)]);
        assert!(view.at_end);
        assert_eq!(tops(&fill(None, 1, 100.0, size)), [(0, 58.0)], "also when it is the only one");
        assert!(fill(None, 0, 100.0, size).spots.is_empty());
    }

    #[test]
    fn an_anchored_bubble_keeps_its_offset() {
        let view = fill(Some((50, 20.0)), 100, 100.0, size);
        assert_eq!(tops(&view), [(49, -20.0), (50, 20.0), (51, 60.0), (52, 100.0)]);
        assert!(!view.at_end);
    }

    #[test]
    fn scrolling_is_clamped_at_both_ends() {
        let view = fill(Some((0, 70.0)), 100, 100.0, size);
        assert_eq!(tops(&view)[0], (0, 18.0));
        let view = fill(Some((99, 10.0)), 100, 100.0, size);
        assert_eq!((tops(&view)[2], view.at_end), ((99, 58.0), true));
        let view = fill(Some((0, 10.0)), 2, 100.0, size);
        assert_eq!((tops(&view), view.at_end), (vec![(0, 18.0), (1, 58.0)], true));
    }

    #[test]
    fn only_what_is_in_view_is_measured() {
        let mut measured = 0;
        fill(Some((50_000, 5.0)), 100_000, 400.0, |at| {
            measured += 1;
            size(at)
        });
        assert!(measured <= 13, "{measured}");
    }
}
