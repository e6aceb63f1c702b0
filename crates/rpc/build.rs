//! Compiles a relay's services in `proto/` without requiring `protoc`.

use std::path::PathBuf;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo:rerun-if-changed=../../proto/tortalk/v1/relay.proto");
    println!("cargo:rerun-if-changed=../../proto/tortalk/v1/blob.proto");
    println!("cargo:rerun-if-changed=../../proto/tortalk/v1/errand.proto");
    println!("cargo:rerun-if-changed=../../proto/tortalk/v1/call_bridge.proto");
    let mut compiler = protox::Compiler::new(["../../proto"])?;
    compiler.include_imports(true).include_source_info(true);
    compiler.open_file("tortalk/v1/relay.proto")?;
    compiler.open_file("tortalk/v1/blob.proto")?;
    compiler.open_file("tortalk/v1/errand.proto")?;
    compiler.open_file("tortalk/v1/call_bridge.proto")?;
    let out = PathBuf::from(std::env::var_os("OUT_DIR").ok_or("cargo sets OUT_DIR")?);
    std::fs::write(out.join("relay_descriptors.bin"), compiler.encode_file_descriptor_set())?;
    tonic_prost_build::configure()
        // The caller provides the transport.
        .build_transport(false)
        .codec_path("crate::codec::SmallBufferCodec")
        // Pieces are passed on without copying.
        .bytes(".tortalk.v1.BlobPiece.data")
        .compile_fds(compiler.file_descriptor_set())?;
    Ok(())
}
