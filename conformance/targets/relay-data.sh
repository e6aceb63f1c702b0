# shellcheck shell=sh disable=SC2154
# Prepares the data directory $data for the binary $relay, according to the file $settings.
[ -d "$data" ] || "$relay" init --data "$data" >/dev/null
is_restored=$([ -z "$settings" ] || grep -o '"restored": *true' "$settings" || true)
if [ -n "${RELAY_POSTGRES:-}" ]; then
    schema=relay_$("$relay" key --data "$data" | cut -c5-36)
    psql -qX "$RELAY_POSTGRES" -c "SET client_min_messages = error" \
        -c "CREATE SCHEMA IF NOT EXISTS $schema"
    export TORTALK_RELAY_STORE="$RELAY_POSTGRES?options=-csearch_path%3D$schema"
    export TORTALK_RELAY_STORE_SINGLE=true
fi
# A relay cannot always tell that a backup was restored (spec/relay.md, RLY-69).
[ -z "$is_restored" ] || "$relay" restored --data "$data" >/dev/null
