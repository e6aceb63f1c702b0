# The checks that take more than one short command.
# shellcheck shell=bash

# --- Builds

# Always build the debug profile with `--workspace` and an example. Otherwise cargo resolves
# different features for the dependencies and builds them again.
build_debug() {
    cargo build --workspace --bins --examples --tests --locked
}

# `--workspace` selects the simulator. Unlike `-p`, it keeps the features that the desktop app
# enables, and so shares builds with the README's commands.
build_release() {
    cargo build --release --locked --workspace --bin tortalk --bin tortalk-relay --bin tortalk-sim
}

use_wasm_target() {
    local target=wasm32-unknown-unknown
    [ -d "$(rustc --print target-libdir --target $target)" ] || rustup target add $target
}

build_web() {
    use_wasm_target
    xtask web "$@"
}

# Link-time optimisation only makes the engine smaller. `.ci/full` tests the build that ships.
build_web_for_gate() {
    build_web --quick --lint
}

xtask() {
    target/debug/tortalk-xtask "$@"
}

# --- Lints

lint_scripts() {
    shellcheck --external-sources --check-sourced .ci/{run,full,step,self-test,doc-examples} \
        crates/cli/tests/it/released/make-segments packaging/{compare,fetch-tor} spec/models/run
    actionlint .github/workflows/*.yml
}

# New Python files are added to this list.
lint_python() {
    local files=(conformance/vectors/{calls,group_settings,groups,key_chains,membership,push,wrappers}.py)
    files+=(conformance/vectors/{devices,errands,group_histories,invite_exchange,key_chain_sender}.py)
    local ruff=0.17.9 mypy=2.5.0 cryptography=51.0.1
    local tools=python-lints-2-$ruff-$mypy-$cryptography
    cached "$tools" python_packages "ruff==$ruff" "mypy==$mypy" "cryptography==$cryptography" \
        PyNaCl==1.6.2 protobuf==7.37.1 grpcio-tools==1.86.1
    "$CACHE/$tools/bin/ruff" check --no-cache "${files[@]}"
    "$CACHE/$tools/bin/python" -m mypy --strict --follow-imports=silent --cache-dir=/dev/null "${files[@]}"
    # Its modules have the same names as those of the vectors.
    "$CACHE/$tools/bin/ruff" check --no-cache conformance/core-node
    "$CACHE/$tools/bin/python" -m mypy --strict --cache-dir=/dev/null conformance/core-node
}

# python_packages REQUIREMENT… FOLDER
python_packages() {
    python3 -m venv "${!#}"
    "${!#}/bin/python" -m pip install -q --disable-pip-version-check --only-binary :all: "${@:1:$#-1}"
}

lint_fuzz_targets() {
    cargo clippy --workspace --locked --features tortalk-fuzz/inputs \
        --lib --test regression --example seeds -- -D warnings --cfg fuzzing
}

api_docs() {
    RUSTDOCFLAGS='-D warnings' cargo doc --workspace --no-deps --locked
}

# --- The manual

# check_links FILE…: checks the links to other files, and their anchors.
check_links() {
    lychee --offline --include-fragments --no-progress "$@"
}

markdown_links() {
    git -c safe.directory='*' ls-files '*.md' | check_links --files-from -
}

# A second build must give the same bytes, because the packages are reproducible.
check_manual() (
    first=$(mktemp -d)
    trap 'rm -rf "$first"' EXIT
    xtask manual
    mv target/manual "$first"
    xtask manual
    diff --recursive --brief "$first/manual" target/manual
    find target/manual -name '*.html' | check_links --files-from -
)

# --- Tests

# slow_tests [FILTERSET [OPTION…]]: runs the tests that `cargo test` ignores.
slow_tests() {
    cargo nextest run --workspace --locked --run-ignored only -E "${1:-all()}" "${@:2}"
}

archive_tests() {
    TORTALK_ARCHIVE=$(realpath target/packages/tortalk-*.tar.gz) slow_tests 'test(far_apart)'
}

# browser_tests [gate]: the gate leaves out WebKitGTK, Firefox, the older releases and the
# slowest tests and files.
browser_tests() {
    local slow='albums|browser-limits|daily-use|devices|first-contact|group-chat|group-details|groups'
    slow+='|media|notices|off-grid|relay-move|views'
    local chosen=
    [ "${1:-}" != gate ] || chosen=$(env -C crates/web/app find tests -name '*.test.js' | sort | grep -vE "/($slow)\.")
    FILES=$chosen TORTALK_CHECKS=${1:-full} npm --prefix crates/web/app test
}

# show debug|release NAME [OPTION…]: `cargo xtask show` with the CLI and the relay of that build.
show() {
    xtask show "${@:2}" --binary "target/$1/tortalk" --relay-binary "target/$1/tortalk-relay"
}

# Runs a release without direct links as the contact and as the relay.
nat_released() {
    show release nat released --released "$TORTALK_RELEASED/b7452f4"
}

# The copy of the tree has its own build folder, which starts with our builds of the dependencies.
drop_checks() {
    local builds=target/drop-checks/target
    if [ ! -e "$builds" ]; then
        mkdir -p "$builds"
        archive_dependencies | tar -x -C "$builds"
    fi
    xtask drop-checks "$@"
}

fuzz() {
    local version=0.13.1
    cached "cargo-fuzz-$version" cargo install "cargo-fuzz@$version" --locked --debug --root
    PATH=$CACHE/cargo-fuzz-$version/bin:$PATH xtask fuzz "$@"
}

models() {
    local version=1.6.7
    cached "verifpal-$version" cargo install "verifpal@$version" --locked --ignore-rust-version --root
    PATH=$CACHE/verifpal-$version/bin:$PATH spec/models/run
}

# --- The README

# Runs its marked examples with the debug binaries, in an empty home and a network namespace.
readme_examples() (
    root=$PWD home=$(mktemp -d) flags=(--net)
    trap 'rm -rf "$home"' EXIT
    [ "$(id -u)" -eq 0 ] || flags+=(--map-root-user)
    env -i -C "$home" HOME="$home" PATH="$root/target/debug:$PATH" unshare "${flags[@]}" sh -c \
        'ip link set lo up && exec "$@"' sh "$root/.ci/doc-examples" "$root/README.md"
)

# readme_command 'FIRST WORDS' [ARGUMENT…]: runs its first command that starts with these words.
readme_command() {
    local line words
    line=$(grep -m1 "^$1 " README.md)
    read -ra words <<<"${line%%#*}"
    "${words[@]}" "${@:2}"
}

readme_build() {
    readme_command 'cargo run' -- --version
    readme_command 'cargo build'
    readme_command target/release/tortalk
}

# --- Conformance

# These cases must observe a protocol time below 5 s, which a busy machine can miss.
TIMED_CASES=(
    discovery.{quick,unprovoked,apart,dials-16,one-source} 'link.half-open-*'
    limits.openings-all relays.linked-alone
)

# The example has nothing but the Core, so it fails a Core case that depends on an optional part.
core_node() (
    export PYTHONDONTWRITEBYTECODE=1 TORTALK=target/debug/tortalk
    python=target/vectors-venv/bin/python node=conformance/core-node
    target/debug/conformance vectors --class core --impl "$python $node/vectors.py"
    target/debug/conformance --class core --jobs 2 "${TIMED_CASES[@]/#/--skip=}" \
        --spawn "$python $node/target.py {port} {dir} {cards} {control}"
    unshare --net --map-root-user sh -c "ip link set lo up && $python $node/interop.py 1"
)

gate_conformance() {
    conformance "$1" --jobs 3 "${TIMED_CASES[@]/#/--skip=}"
}

# conformance node|relay|node-shim|relay-shim [ARGUMENT…]: runs the suite against a debug binary.
# The shim serves the cases that need a control channel.
conformance() {
    local spawn options=()
    case $1 in
    node) spawn='tortalk.sh {port} {dir} {cards} {settings}' ;;
    relay) spawn='tortalk-relay.sh {port} {dir} {settings}' ;;
    node-shim) spawn='shim.sh node {port} {dir} {cards} {settings} {control}' ;;
    relay-shim) spawn='shim.sh relay {port} {dir} {settings} {control}' ;;
    esac
    [[ $1 != *-shim ]] || options=(--profile shim --only-profile)
    TORTALK=target/debug/tortalk RELAY=target/debug/tortalk-relay SHIM=target/debug/tortalk-shim \
        target/debug/conformance "${@:2}" --role "${1%-shim}" "${options[@]}" \
        --spawn "conformance/targets/$spawn"
}
