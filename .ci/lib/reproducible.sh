# Builds the packages twice under different conditions, and compares the results.
# shellcheck shell=bash

# No account has to exist for this id.
OTHER_USER=54321
# The second build sees its files here. The path is fixed, so that cargo can reuse earlier builds.
OTHER_ROOT=/run/tortalk-reproducible

# reproducible FOLDER: checks the commit that is checked out, without uncommitted changes. Another
# run in the same folder compiles only what has changed.
reproducible() {
    if [ "$(id -u)" -ne 0 ]; then
        echo "this check needs root, because it builds as another user"
        return 1
    fi
    use_wasm_target
    mkdir -p "$1"
    local work
    work=$(realpath "$1")
    build_from_checkout "$work/first"
    mkdir -p "$OTHER_ROOT"
    trap 'rmdir "$OTHER_ROOT"' EXIT
    unshare --mount --uts .ci/step build_as_other_user "$work/second"
    compare_builds "$work/first/target" "$work/second/source/target"
}

build_from_checkout() (
    git -c safe.directory='*' bundle create --quiet "$1.bundle" HEAD
    git init --quiet "$1"
    git -C "$1" fetch --quiet "$1.bundle" HEAD
    git -C "$1" checkout --quiet --force FETCH_HEAD
    rm -rf "$1.bundle" "$1/target/packages"
    umask 022
    # The two time zones are 26 hours apart, so their dates always differ.
    env -C "$1" -u SOURCE_DATE_EPOCH TZ='<-12>12' LC_ALL=C cargo xtask package
)

# Builds a tree from `git archive`. This runs in its own mount and host name namespaces, in which
# the folder, the toolchain and mdBook get paths that the other user can reach.
build_as_other_user() {
    local home=$OTHER_ROOT/user tools=$OTHER_ROOT/tools sysroot mdbook
    sysroot=$(rustc --print sysroot)
    mdbook=$(realpath "$(command -v mdbook)")
    mkdir -p "$1"/{source,locales,new}
    git -c safe.directory='*' archive "$(git -C "$1/../first" rev-parse HEAD)" | tar -x -C "$1/new"
    # Files that are equal keep their times, so that cargo does not compile them again.
    rsync --recursive --links --checksum --delete --executability --exclude=/target \
        --exclude=node_modules "$1/new/" "$1/source"
    rm -rf "$1/new" "$1/source/target/packages"
    localedef --inputfile=tr_TR --charmap=UTF-8 "$1/locales/tr_TR.UTF-8"
    chmod -R go= "$1/source"
    chown -hR "$OTHER_USER:$OTHER_USER" "$1"

    mount -t tmpfs -o mode=755 tmpfs "$OTHER_ROOT"
    mkdir -p "$home" "$tools"/{rust,mdbook}
    mount --bind "$1" "$home"
    mount --bind -o ro "$sysroot" "$tools/rust"
    # mdBook may load libraries from the folder beside its own.
    mount --bind -o ro "${mdbook%/*}/.." "$tools/mdbook"
    hostname another-host
    umask 077
    env -C "$home/source" -u SOURCE_DATE_EPOCH -u XDG_CACHE_HOME -u RUSTUP_HOME -u TMPDIR \
        HOME="$home" CARGO_HOME="$home/cargo" USER=another LOGNAME=another \
        PATH="$tools/rust/bin:$(dirname "$(command -v node)"):/usr/bin:/bin:$tools/mdbook/bin" \
        TZ='<+14>-14' LOCPATH="$home/locales" LC_ALL=tr_TR.UTF-8 \
        CARGO_BUILD_JOBS=$(($(nproc) + 1)) \
        setpriv --reuid="$OTHER_USER" --regid="$OTHER_USER" --clear-groups cargo xtask package
}

# compare_builds TARGET TARGET
compare_builds() {
    local status=0 package
    packaging/compare "$1/web" "$2/web" || status=1
    for package in "$1"/packages/tortalk*; do
        packaging/compare "$package" "$2/packages/${package##*/}" || status=1
    done
    return "$status"
}
