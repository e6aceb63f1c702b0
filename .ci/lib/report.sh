# Runs steps, and reports their results and times.
# shellcheck shell=bash

# The exit code of `cargo xtask show` for a missed performance target.
TARGET_MISSED=3
results=()
failures=0
excerpts=()

# step NAME COMMAND…: runs the command through .ci/step. A failure is reported at the end.
step() {
    run_step FAILED "$@"
}

# Like `step`, but a missed target is not a failure.
benchmark() {
    run_step 'target missed' "$@"
}

# Like `step`, but a failure ends the run, because the later steps depend on this one.
require() {
    local before=$failures
    step "$@"
    [ "$failures" -eq "$before" ] || finish
}

# Like `step`, but it runs in the background until `await`. Only one step can do so at a time.
start() {
    started=$(mktemp -d)
    # shellcheck disable=SC2030  # `await` reads the subshell's results from the files
    (
        excerpts=()
        step "$@" >"$started/output"
        printf '%s\n' "${results[-1]}" >"$started/result"
        printf '%s' "${excerpts[@]}" >"$started/excerpt"
    ) &
    started_id=$!
}

# Waits for the step in the background, and reports it.
# shellcheck disable=SC2031
await() {
    wait "$started_id"
    cat "$started/output"
    results+=("$(<"$started/result")")
    if [ -s "$started/excerpt" ]; then
        failures=$((failures + 1))
        excerpts+=("$(<"$started/excerpt")")
    fi
    rm -r "$started"
}

# Prints the results, and exits with a failure if any step has failed.
finish() {
    printf '\n%-34s %7s %7s  %s\n' step 'wall s' 'CPU s' result
    printf '%s\n' "${results[@]}"
    # A CI service may keep only the end of the output.
    printf '%s\n' "${excerpts[@]}"
    printf '%d of %d steps failed, in %d s\n' "$failures" "${#results[@]}" "$SECONDS"
    exit $((failures > 0))
}

run_step() {
    local if_missed=$1 name=$2 code=0 result times log wall user system TIMEFORMAT='%0R %0U %0S'
    shift 2
    printf '\n=== %s: %s\n' "$name" "$*"
    times=$(mktemp) log=$(mktemp)
    # In a process of its own, `set -e` applies to the step although its status is tested here.
    { time .ci/step "$@" </dev/null 2>&1; } 2>"$times" > >(tee "$log") || code=$?
    read -r wall user system < <(tail -1 "$times")
    rm "$times"
    case $code in
    0) result=ok ;;
    "$TARGET_MISSED") result=$if_missed ;;
    *) result=FAILED ;;
    esac
    if [ "$result" = FAILED ]; then
        failures=$((failures + 1))
        # `tee` may lag behind, or be kept alive by a process that the step has left running.
        timeout 5 tail --pid=$! -f /dev/null || true
        excerpts+=("$name: $(grep -a -m8 -A3 'panicked at\|^error\|✖' "$log" | cut -c-300 || true)")
    fi
    rm "$log"
    results+=("$(printf '%-34s %7d %7d  %s' "$name" "$wall" $((user + system)) "$result")")
    printf '=== %s: %s, %d s, %d CPU s\n' "$name" "$result" "$wall" $((user + system))
}
