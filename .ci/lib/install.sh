# Installs what the checks need: Debian packages, tools from conda-forge and the released programs.
# shellcheck shell=bash

DISK_GB_MIN=16
RELEASED_COMMITS=(0751eda b7452f4 41e3284e 5a8ccff2)
export TORTALK_RELEASED=$CACHE
# Tools that Debian lacks, or whose verdicts depend on their version.
TOOLS=(actionlint=1.7.12 cargo-deny=0.19.0 cargo-nextest=0.9.132 lychee=0.23.0 mdbook=0.5.2
    seaweedfs=4.18 shellcheck=0.11.0)
TOOLS_ENTRY=tools-$(sha256sum <<<"${TOOLS[*]}" | cut -c1-12)
PATH=$CACHE/$TOOLS_ENTRY/commands:$PATH

# Required programs, each with its Debian package.
PROGRAMS=(cc:gcc git:git ip:iproute2 nsenter:util-linux strace:strace python3:python3
    nft:nftables tcpdump:tcpdump Xvfb:xvfb xdotool:xdotool xclip:xclip dbus-run-session:dbus
    mkfs.btrfs:btrfs-progs pdftoppm:poppler-utils desktop-file-validate:desktop-file-utils
    clang-19:clang-19 tor:tor obfs4proxy:obfs4proxy microsocks:microsocks faketime:faketime
    nginx:nginx-light openbox:openbox wmctrl:wmctrl xwininfo:x11-utils
    /usr/libexec/at-spi-bus-launcher:at-spi2-core sway:sway wtype:wtype wl-paste:wl-clipboard
    pulseaudio:pulseaudio pacat:pulseaudio-utils opusdec:opus-tools heif-convert:libheif-examples
    ffmpeg:ffmpeg unzip:unzip gnome-keyring-daemon:gnome-keyring
    exiftool:libimage-exiftool-perl openssl:openssl node:nodejs npm:npm chromium:chromium
    promtool:prometheus psql:postgresql-client pebble:pebble caddy:caddy)
# Debian packages that put no program on the PATH: the desktop app's runtime dependencies and
# the PostgreSQL server.
LIBRARIES=(libgl1 libegl1 libgl1-mesa-dri libxkbcommon-x11-0 libxcursor1 libxi6 fonts-noto-core
    libwayland-egl1 postgresql pgbouncer)

install_for_gate() {
    has_room
    install_programs
    install_tools
}

install_for_full() {
    PROGRAMS+=(WebKitWebDriver:webkit2gtk-driver zip:zip debootstrap:debootstrap
        x86_64-w64-mingw32-gcc:gcc-mingw-w64-x86-64-win32 sshd:openssh-server rsync:rsync curl:curl
        firefox-esr:firefox-esr lintian:lintian c++:g++)
    LIBRARIES+=(python3-gi gir1.2-webkit2-4.1 locales fonts-noto-cjk)
    install_for_gate
}

# Fail early: a disk that fills up during the build shows up as obscure linker errors.
has_room() {
    local free
    free=$(df --output=avail -BG . | tail -1 | tr -dc 0-9)
    [ "$free" -ge "$DISK_GB_MIN" ] || {
        echo "$free GB of disk space are free, but $DISK_GB_MIN GB are needed"
        return 1
    }
}

# Installs missing packages, or lists them on one line if it cannot.
install_programs() {
    local missing=() pair package
    for pair in "${PROGRAMS[@]}"; do
        command -v "${pair%%:*}" >/dev/null || missing+=("${pair##*:}")
    done
    python3 -c 'import ensurepip' 2>/dev/null || missing+=(python3-venv)
    if command -v dpkg-query >/dev/null; then
        for package in "${LIBRARIES[@]}"; do
            case $(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null) in
            installed*) ;;
            *) missing+=("$package") ;;
            esac
        done
    else
        echo "not checked (Debian package names): ${LIBRARIES[*]}"
    fi
    [ ${#missing[@]} -eq 0 ] && return 0
    local as_root=()
    [ "$(id -u)" -eq 0 ] || as_root=(sudo)
    if ! command -v apt-get >/dev/null; then
        echo "please install: ${missing[*]}"
        return 1
    fi
    "${as_root[@]}" apt-get update -q &&
        "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive bash -euc "$without_services" \
            bash apt-get install -q -y --no-install-recommends "${missing[@]}"
}

# Runs a command that installs packages, without starting their services. Debian's tor would connect
# to the public network and listen on a port that tests expect to be closed.
# shellcheck disable=SC2016  # expanded by the bash that is root
without_services='
policy=/usr/sbin/policy-rc.d
if [ ! -e "$policy" ]; then
    trap "rm -f $policy" EXIT
    printf "#!/bin/sh\nexit 101\n" >"$policy"
    chmod 755 "$policy"
fi
new=()
for service in tor nginx postgresql pgbouncer prometheus ssh; do
    [ -e "/etc/init.d/$service" ] || new+=("$service")
done
"$@"
# Do not start them at boot either.
for service in "${new[@]}"; do
    if [ -e "/etc/init.d/$service" ]; then update-rc.d "$service" disable; fi
done
'

install_tools() {
    cached "$TOOLS_ENTRY" link_tools
}

# Only these commands go on the PATH, so that their dependencies hide no program of the system.
link_tools() {
    conda_install "${TOOLS[*]}" "$1"
    mkdir "$1/commands"
    ln -s "$1"/bin/{actionlint,cargo-deny,cargo-nextest,lychee,mdbook,shellcheck,weed} "$1/commands"
}

# conda_install 'PACKAGE…' FOLDER
conda_install() (
    if ! command -v micromamba >/dev/null; then
        echo "please install micromamba, which provides: $1"
        exit 1
    fi
    read -ra packages <<<"$1"
    # Its own download cache has no limit.
    downloads=$(mktemp -d "$CACHE/downloads.XXXXXX")
    trap 'rm -rf "$downloads"' EXIT
    CONDA_PKGS_DIRS=$downloads micromamba create --yes --quiet --prefix "$2" --override-channels \
        -c conda-forge "${packages[@]}"
)

# Installs the standard library's sources, from which it is compiled for other systems.
use_rust_sources() {
    [ -d "$(rustc --print sysroot)/lib/rustlib/src/rust" ] || rustup component add rust-src
}

# released_programs [COMMIT…]: provides the CLI and the relay of these released commits, or of all,
# in $TORTALK_RELEASED/COMMIT.
released_programs() {
    local commit
    for commit in "${@:-${RELEASED_COMMITS[@]}}"; do
        cached "$commit" build_released "$commit"
    done
}

# optimised_release COMMIT: provides its CLI and relay as users built them, and its generator of
# large profiles, in $TORTALK_RELEASED/COMMIT-optimised.
optimised_release() {
    cached "$1-optimised" build_optimised_release "$1"
}

# weight_beside COMMIT: compares our CPU time per event with that of an optimised release.
weight_beside() {
    show release weight --released "$TORTALK_RELEASED/$1-optimised" \
        --generator target/debug/examples/large_profile
}

# Builds the web app of the first release that had one.
released_page() {
    cached 41e3284e-page build_released_page 41e3284e
}

unpack_released() {
    local tree=$2
    mkdir -p target "$tree/target"
    # CI may run as root in a clone that another user owns, which git refuses by default.
    git -c safe.directory='*' archive "$1" | tar -x -C "$tree"
    # With our toolchain, profiles and features, cargo reuses our builds of the same dependencies.
    cp rust-toolchain.toml "$tree"
    archive_dependencies | tar -x -C "$tree/target"
    sed -i '/^\[profile/,$d' "$tree/Cargo.toml"
    sed -n '/^\[profile/,$p' Cargo.toml | grep -v ^tortalk- >>"$tree/Cargo.toml"
}

build_released_page() {
    unpack_released "$1" "$2/tree"
    use_wasm_target
    env -C "$2/tree" cargo xtask web
    mv "$2/tree/target/web" "$2"
    rm -rf "$2/tree"
}

build_released() {
    local tree=$2/tree
    unpack_released "$1" "$tree"
    env -C "$tree" cargo build --locked --workspace --example seal_speed --bin tortalk --bin tortalk-relay
    mv "$tree"/target/debug/tortalk{,-relay} "$2"
    rm -rf "$tree"
}

# This keeps the release's own profiles, because they are part of what is compared.
build_optimised_release() {
    local tree=$2/tree
    mkdir -p "$tree"
    git -c safe.directory='*' archive "$1" | tar -x -C "$tree"
    cp rust-toolchain.toml "$tree"
    env -C "$tree" cargo build --locked --release --bin tortalk --bin tortalk-relay
    env -C "$tree" cargo build --locked -p tortalk-node --example large_profile
    mv "$tree"/target/release/tortalk{,-relay} "$tree/target/debug/examples/large_profile" "$2"
    rm -rf "$tree"
}
