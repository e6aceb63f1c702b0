//! Tests that codes are found in simulated photos of screens.

use qrcode::{Color, QrCode};
use tortalk_qr::{Gray, find};

/// An invite with a relay, of typical length.
const ADDRESS: &str = "MESH:AGFIRY65OQE7DFP5KLNS2PF2LVZMUZYJX4OZIEQ36N2IQANUB5XVZAJZO4HKQ7IXL\
    5LKGVDGYNGH5TGLRWFJDNHOG6RF35QPLOH4TM4UVWW23LNNVWW23LNNVWW23LNNVWW23LNNVWW23LNNVWW23LNNV\
    WWQCAINOJSWYYLZFZSXQYLNOBWGKAN37ULSIOC2UDDVWZH3PDGWAL5B3GI7327XNMJ4LDWXALVMQNPJ6YMOLS7JM";

/// Parameters of a simulated photo of a screen that shows a code.
#[derive(Clone, Copy)]
struct Shot {
    /// Width and height.
    size: [usize; 2],
    /// Pixels per module, at the centre.
    scale: f32,
    /// Rotation in degrees.
    turned: f32,
    /// Perspective: how much nearer one side is than the other.
    tilted: f32,
    /// Blur width in pixels.
    blurred: f32,
    /// Amplitude of random brightness noise, out of 255.
    noise: f32,
    /// Fraction of the light that remains at the dark end.
    shade: f32,
    /// Strength of the moiré stripes that screens show in photos.
    stripes: f32,
    /// Light modules on a dark background.
    inverted: bool,
}

const CLEAR: Shot = Shot {
    size: [900, 700],
    scale: 6.0,
    turned: 0.0,
    tilted: 0.0,
    blurred: 0.0,
    noise: 0.0,
    shade: 1.0,
    stripes: 0.0,
    inverted: false,
};

impl Shot {
    fn take(&self, code: &QrCode) -> Gray {
        let [width, height] = self.size;
        let (sin, cos) = self.turned.to_radians().sin_cos();
        let side = code.width() as f32;
        let middle = side / 2.0;
        let screen = |x: f32, y: f32| {
            let (x, y) = (x - width as f32 / 2.0, y - height as f32 / 2.0);
            let near = self.scale * (1.0 + self.tilted * (x / width as f32 + y / height as f32));
            let (u, v) = ((x * cos + y * sin) / near + middle, (y * cos - x * sin) / near + middle);
            // The area around the code is light too.
            let inside = |at: f32| (0.0..side).contains(&at).then_some(at as usize);
            let module = inside(u).zip(inside(v)).map_or(Color::Light, |module| code[module]);
            let dark = (module == Color::Dark) != self.inverted;
            let light = if dark { 30.0 } else { 225.0 };
            light * (1.0 - self.stripes * (0.5 + 0.5 * (u * 2.9 + v * 0.7).sin()))
        };
        let mut chance = 1_u32;
        let mut light = Vec::with_capacity(width * height);
        for dot in 0..width * height {
            let (x, y) = ((dot % width) as f32, (dot / width) as f32);
            let around = [(0.0, 0.0), (-0.4, -0.3), (0.4, 0.3), (-0.3, 0.4), (0.3, -0.4)];
            let seen = around.map(|(dx, dy)| screen(x + dx * self.blurred, y + dy * self.blurred));
            let shade = 1.0 - (1.0 - self.shade) * x / width as f32;
            chance = chance.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            let noise = ((chance >> 16) as f32 / 65_536.0 - 0.5) * 2.0 * self.noise;
            light.push((seen.iter().sum::<f32>() / 5.0 * shade + noise) as u8);
        }
        Gray { size: self.size, light }
    }
}

fn read_back(name: &str, shot: Shot) {
    let code = QrCode::new(ADDRESS).expect("it fits");
    assert_eq!(find(shot.take(&code)), [ADDRESS], "{name}");
}

#[test]
fn photos_of_screens_are_read() {
    read_back("clear", CLEAR);
    read_back("turned", Shot { turned: 30.0, ..CLEAR });
    read_back("upside down", Shot { turned: 187.0, ..CLEAR });
    read_back("from the side", Shot { tilted: 0.25, turned: 8.0, ..CLEAR });
    read_back("inverted", Shot { inverted: true, turned: 95.0, ..CLEAR });
    read_back("blurred", Shot { blurred: 6.0, ..CLEAR });
    read_back("at night", Shot { noise: 25.0, shade: 0.3, ..CLEAR });
    read_back("striped", Shot { stripes: 0.4, noise: 10.0, turned: 3.0, ..CLEAR });
}

#[test]
fn large_photos_of_phones_are_read() {
    let phone = Shot { size: [2400, 1800], scale: 15.0, ..CLEAR };
    let usual = Shot { turned: 12.0, tilted: 0.1, blurred: 8.0, noise: 30.0, ..phone };
    read_back("as phones take it", Shot { shade: 0.5, stripes: 0.3, ..usual });
    read_back("from far away", Shot { scale: 4.0, turned: 12.0, noise: 10.0, ..phone });
}

#[test]
fn a_picture_without_a_code_has_none() {
    for noise in [0.0, 120.0] {
        let code = QrCode::new("a").expect("short");
        // The code is not visible in the image.
        let empty = Shot { scale: 0.01, noise, ..CLEAR }.take(&code);
        assert_eq!(find(empty), Vec::<String>::new());
    }
    for size in [[0, 0], [1, 1], [3, 400]] {
        let light = vec![9; size[0] * size[1]];
        assert_eq!(find(Gray { size, light }), Vec::<String>::new());
    }
}
