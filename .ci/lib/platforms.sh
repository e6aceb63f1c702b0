# The checks for Windows and macOS.
# shellcheck shell=bash

WINDOWS=x86_64-pc-windows-gnu
PROGRAM_CRATES=(-p tortalk-cli -p tortalk-relay -p tortalk-desktop)
export WINE_ROOT=${WINE_ROOT:-$CACHE/wine}

# use_target TARGET check|build: makes the target's standard library available to cargo. If rustup
# has not installed it, it is compiled without optimisation into the cache. The host's build scripts
# and macros are still shared with the other steps.
use_target() {
    local target=$1 mode=$2
    [ ! -d "$(rustc --print target-libdir --target "$target")" ] || return 0
    local name=sysroot-$TOOLCHAIN-$target-$mode variable=CARGO_TARGET_${target//-/_}_RUSTFLAGS
    cached "$name" build_sysroot "$target" "$mode"
    export "${variable^^}=--sysroot=$CACHE/$name"
}

build_sysroot() (
    work=$(mktemp -d) lib=$3/lib/rustlib/$1/lib
    trap 'rm -rf "$work"' EXIT
    use_rust_sources
    mkdir -p "$lib" "$work/src"
    : >"$work/src/lib.rs"
    printf '[package]\nname = "empty"\nedition = "2024"\n' >"$work/Cargo.toml"
    export RUSTC_BOOTSTRAP=1 CARGO_PROFILE_RELEASE_OPT_LEVEL=0
    env -C "$work" cargo "$2" --quiet --release --target "$1" -Zbuild-std=std,panic_unwind,test
    find "$work/target/$1/release/build" -name 'lib*.r*' ! -name 'libempty*' -exec mv -t "$lib" {} +
    if [ "$2" = build ]; then
        # mingw-w64 programs are linked between these two.
        for object in rsbegin rsend; do
            rustc --target "$1" --emit=obj -o "$lib/$object.o" \
                "$(rustc --print sysroot)/lib/rustlib/src/rust/library/rtstartup/$object.rs"
        done
    fi
)

# clippy_for TARGET: lints the programs and their libraries for another system. No C is compiled.
clippy_for() {
    use_target "$1" check
    env "CC_$1=$PWD/.ci/no-cc" "AR_$1=ar" \
        cargo clippy --locked --keep-going --target "$1" "${PROGRAM_CRATES[@]}" -- -D warnings
}

# wine_tests [CRATE…]: runs the quick tests of these crates, or of all in .ci/portable, under Wine.
wine_tests() {
    local crates=("$@") command=(cargo test --locked --tests --no-fail-fast --target "$WINDOWS")
    [ $# -gt 0 ] || mapfile -t crates <.ci/portable
    command+=("${crates[@]/#/-ptortalk-}")
    use_target "$WINDOWS" build
    # The session has no network, so everything is fetched and built before it.
    "${command[@]}" --no-run
    .ci/wine/session "${command[@]}"
}

# Packages debug builds for Windows, and tests the zip under Wine against the Linux program.
wine_package() {
    use_target "$WINDOWS" build
    cargo build --locked --target "$WINDOWS" "${PROGRAM_CRATES[@]}"
    xtask package --for windows --quick --built "target/$WINDOWS/debug"
    .ci/wine/session .ci/wine/package-test target/packages/tortalk-*-windows-*.zip target/debug/tortalk
}
