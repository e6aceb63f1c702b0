# shellcheck shell=sh disable=SC2154
# Prepares the data directory $data for the binary $relay, according to the file $settings.
[ -d "$data" ] || "$relay" init --data "$data" >/dev/null
# rustls-native-certs reads the trusted root certificates from here.
trusts=$(sed -n 's/.*"trusts": *"\([^"]*\)".*/\1/p' ${settings:+"$settings"} </dev/null)
[ -z "$trusts" ] || export SSL_CERT_FILE="$trusts"
is_restored=$([ -z "$settings" ] || grep -o '"restored": *true' "$settings" || true)
if [ -n "${RELAY_POSTGRES:-}" ]; then
    # Each start works on a copy of the database that the directory names, so that an earlier copy
    # of the directory restores an earlier database. One that is in use cannot be copied.
    old=$(cat "$data/database" 2>/dev/null || echo template0) new=relay_$$_$(date +%s)
    if psql -qX "$RELAY_POSTGRES/postgres" -c "CREATE DATABASE $new TEMPLATE $old"; then
        echo "$new" >"$data/database"
    fi
    TORTALK_RELAY_STORE=$RELAY_POSTGRES/$(cat "$data/database")
    export TORTALK_RELAY_STORE
    export TORTALK_RELAY_STORE_SINGLE=true
fi
# A relay cannot always tell that a backup was restored (spec/relay.md, RLY-69).
[ -z "$is_restored" ] || "$relay" restored --data "$data" >/dev/null
