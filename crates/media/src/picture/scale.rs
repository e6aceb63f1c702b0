//! Scales images down by area averaging.
//!
//! The library's filters ignore alpha, so hidden colours would bleed into edges, and their
//! intermediate image of floats takes hundreds of megabytes for a large photo.

use image::RgbaImage;

/// Scales an image down to fit a size, keeping its aspect ratio. No side becomes zero.
pub(super) fn fit(image: RgbaImage, max_width: u32, max_height: u32) -> RgbaImage {
    let (width, height) = image.dimensions();
    let ratio = |max: u32, side: u32| f64::from(max) / f64::from(side);
    let factor = ratio(max_width, width).min(ratio(max_height, height));
    if factor >= 1.0 {
        return image;
    }
    let scaled = |side: u32| ((f64::from(side) * factor).round() as u32).max(1);
    shrink(&image, scaled(width), scaled(height))
}

/// Scales an image to a size that is not larger on either side.
pub(super) fn shrink(image: &RgbaImage, width: u32, height: u32) -> RgbaImage {
    shrink_pixels::<4>((image.as_raw().as_chunks().0, image.width(), image.height()), width, height)
}

/// Like [`shrink`], for RGB or RGBA pixels with their width and height.
pub(super) fn shrink_pixels<const CHANNELS: usize>(
    (source, source_width, source_height): (&[[u8; CHANNELS]], u32, u32),
    width: u32,
    height: u32,
) -> RgbaImage {
    let columns = coverage(source_width, width);
    let source_width = source_width as usize;
    let mut output = RgbaImage::new(width, height);
    let output_rows = output.chunks_exact_mut(width as usize * 4);
    // One output row at the source's width, with premultiplied alpha.
    let mut line = vec![[0.0_f32; 4]; source_width];
    for (output_row, (top, weights)) in output_rows.zip(coverage(source_height, height)) {
        line.fill([0.0; 4]);
        for (row, weight) in source.chunks_exact(source_width).skip(top).zip(weights) {
            for (sum, pixel) in line.iter_mut().zip(row) {
                let color = [f32::from(pixel[0]), f32::from(pixel[1]), f32::from(pixel[2]), 1.0];
                add(sum, color, weight * f32::from(*pixel.get(3).unwrap_or(&255)));
            }
        }
        for (pixel, (left, weights)) in output_row.as_chunks_mut().0.iter_mut().zip(&columns) {
            let mut sum = [0.0; 4];
            for (color, weight) in line[*left..].iter().zip(weights) {
                add(&mut sum, *color, *weight);
            }
            let [r, g, b, alpha] = sum;
            if alpha > 0.0 {
                *pixel = [r / alpha, g / alpha, b / alpha, alpha].map(|value| (value + 0.5) as u8);
            }
        }
    }
    output
}

fn add(sum: &mut [f32; 4], [r, g, b, a]: [f32; 4], weight: f32) {
    *sum = [sum[0] + r * weight, sum[1] + g * weight, sum[2] + b * weight, sum[3] + a * weight];
}

/// Returns, for each output pixel along one axis, the first source pixel that it covers and the
/// share of each.
fn coverage(source: u32, output: u32) -> Vec<(usize, Vec<f32>)> {
    // In units of 1/`output` of a source pixel, all edges are integers.
    let (source, output) = (source as usize, output as usize);
    let cover = |index: usize| {
        let (start, end) = (index * source, (index + 1) * source);
        let overlap = |pixel: usize| end.min((pixel + 1) * output) - start.max(pixel * output);
        let pixels = start / output..end.div_ceil(output);
        (pixels.start, pixels.map(|pixel| overlap(pixel) as f32 / source as f32).collect())
    };
    (0..output).map(cover).collect()
}
