# The cache outside the clone. It holds nothing that is built from the working tree.
# shellcheck shell=bash

CACHE=${XDG_CACHE_HOME:-$HOME/.cache}/tortalk-ci
CACHE_MIB_MAX=10240
# Builds of outdated dependencies accumulate in their archive, which starts over at this size.
DEPENDENCIES_MIB_MAX=6144
TOOLCHAIN=$(rustc -vV | sha256sum | cut -c1-12)
DEPENDENCIES=$CACHE/dependencies-$TOOLCHAIN.tar

# cached NAME COMMAND…: unless $CACHE/NAME is complete, creates it by running the command with that
# folder as its last argument.
cached() (
    entry=$CACHE/$1
    shift
    mkdir -p "$CACHE"
    exec 9>"$CACHE/.lock-${entry##*/}"
    flock 9
    if [ ! -e "$entry/.complete" ]; then
        rm -rf "$entry"
        "$@" "$entry"
    fi
    touch "$entry/.complete" "$entry"
)

# Fills the target folder of a fresh clone. Cargo decides which of these builds are still current.
restore_dependencies() {
    [ ! -e target ] || return 0
    mkdir target
    if [ -e "$DEPENDENCIES" ] && ! tar -xf "$DEPENDENCIES" -C target; then
        echo "the cached dependencies are damaged, and will be built again"
        rm -rf target/*
    fi
    touch target/.fresh
}

# Saves the third-party builds of a fresh clone; a developer's has those of other settings too.
save_dependencies() {
    [ -e target/.fresh ] || return 0
    rm target/.fresh
    mkdir -p "$CACHE"
    local partial=$DEPENDENCIES.$$
    archive_dependencies >"$partial"
    mv "$partial" "$DEPENDENCIES"
    [ "$(size_mib "$DEPENDENCIES")" -le "$DEPENDENCIES_MIB_MAX" ] || rm "$DEPENDENCIES"
}

# Writes the third-party builds in target/ to standard output.
archive_dependencies() {
    local own='.*/build/(tortalk|conformance)[^/]*'
    local builds='\./(debug|wasm)/(.*/)?build/.*'
    # Cargo compares times to the nanosecond, which tar's default format rounds.
    env -C target find . -regextype posix-extended -regex "$own" -prune -o \
        -regex "$builds" -print0 | tar -C target --format=posix --no-recursion --null -T - -c
}

# Deletes the least recently used entries until the cache is within its limit.
trim_cache() {
    local entry
    while IFS= read -r -d '' entry && [ "$(size_mib "$CACHE")" -gt "$CACHE_MIB_MAX" ]; do
        rm -rf "${entry#* }"
    done < <(find "$CACHE" -mindepth 1 -maxdepth 1 ! -name '.lock-*' -printf '%T@ %p\0' | sort -zn)
    echo "$CACHE has $(size_mib "$CACHE") of at most $CACHE_MIB_MAX MiB"
}

update_cache() {
    save_dependencies
    trim_cache
}

size_mib() {
    du -sm "$1" | cut -f1
}
