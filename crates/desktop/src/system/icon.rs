//! Renders the application icon at any size.

use super::Picture;

/// The icon's badge.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Badge {
    /// No badge.
    Plain,
    /// Unread messages: a dot in the upper corner.
    Unread,
}

/// Colours of the two discs and of their overlap.
const PEOPLE: [u8; 3] = [0xCB, 0xC5, 0xF0];
const SHARED: [u8; 3] = [0x5B, 0x4C, 0xC9];
/// Colour of the ring that sets the badge off from any background.
const RING: [u8; 3] = [0xFF, 0xFF, 0xFF];

/// Supersampling factor along each axis.
const SUPERSAMPLING: usize = 4;

/// Renders the icon as a square of `side` pixels.
pub fn icon(side: usize, mark: Badge) -> Picture {
    let mut rgba = Vec::with_capacity(side * side * 4);
    let step = 1.0 / (side * SUPERSAMPLING) as f32;
    for dot in 0..side * side {
        let (left, top) = (dot % side * SUPERSAMPLING, dot / side * SUPERSAMPLING);
        let mut sum = [0_u32; 3];
        let mut seen = 0;
        for fine in 0..SUPERSAMPLING * SUPERSAMPLING {
            let x = (left + fine % SUPERSAMPLING) as f32 + 0.5;
            let y = (top + fine / SUPERSAMPLING) as f32 + 0.5;
            if let Some(colour) = colour(x * step, y * step, mark) {
                seen += 1;
                sum.iter_mut().zip(colour).for_each(|(sum, part)| *sum += u32::from(part));
            }
        }
        rgba.extend(sum.map(|part| u8::try_from(part / seen.max(1)).unwrap_or(u8::MAX)));
        let opacity = seen * 255 / (SUPERSAMPLING * SUPERSAMPLING) as u32;
        rgba.push(u8::try_from(opacity).unwrap_or(u8::MAX));
    }
    Picture { size: [side, side], rgba }
}

/// Returns the colour at a point of the unit square, if the icon covers it.
fn colour(x: f32, y: f32, mark: Badge) -> Option<[u8; 3]> {
    let within = |cx: f32, cy: f32, radius: f32| (x - cx).hypot(y - cy) <= radius;
    if mark == Badge::Unread && within(0.77, 0.23, 0.23) {
        return Some(if within(0.77, 0.23, 0.17) { SHARED } else { RING });
    }
    match (within(0.33, 0.5, 0.31), within(0.67, 0.5, 0.31)) {
        (true, true) => Some(SHARED),
        (false, false) => None,
        _ => Some(PEOPLE),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The standard icon sizes of desktops.
    const SIDES: [usize; 8] = [16, 24, 32, 48, 64, 128, 256, 512];

    fn png(side: usize) -> Vec<u8> {
        let icon = icon(side, Badge::Plain);
        let side = side as u32;
        let picture = image::RgbaImage::from_raw(side, side, icon.rgba).expect("four bytes a dot");
        let mut png = std::io::Cursor::new(Vec::new());
        picture.write_to(&mut png, image::ImageFormat::Png).expect("memory takes it");
        png.into_inner()
    }

    /// `UPDATE_ICONS=1 cargo test -p tortalk-desktop icon` regenerates the files.
    #[test]
    fn icon_files_match_the_rendered_icon() {
        let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("assets/icons");
        for side in SIDES {
            let file = folder.join(format!("{side}.png"));
            if std::env::var_os("UPDATE_ICONS").is_some() {
                std::fs::create_dir_all(&folder).expect("the tree can be written");
                std::fs::write(&file, png(side)).expect("the tree can be written");
            }
            let found = image::open(&file).expect("an icon").into_rgba8();
            assert_eq!(found.into_raw(), icon(side, Badge::Plain).rgba, "{side}");
        }
    }

    #[test]
    fn an_unread_message_shows_in_the_smallest_size() {
        let corner = |mark| icon(16, mark).rgba[(3 * 16 + 12) * 4..][..4].to_vec();
        assert_eq!(corner(Badge::Unread), [0x5B, 0x4C, 0xC9, 0xFF]);
        assert_ne!(corner(Badge::Plain), corner(Badge::Unread));
    }
}
