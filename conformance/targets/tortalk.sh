#!/bin/sh
# Starts the reference node as a target (spec/annex-targets.md, section 4): tortalk.sh PORT DIR
# CARDS [SETTINGS]. TORTALK is the binary, `tortalk` by default.
set -eu
port=$1 profile=$2/profile cards=$3 settings=${4:-}
tortalk=${TORTALK:-tortalk}
if [ ! -d "$profile" ]; then
    "$tortalk" --profile "$profile" init --name Target >/dev/null
    # Block first: blocking someone makes the node send a new card to every contact.
    "$tortalk" --profile "$profile" contacts import "$cards/dan.card" >/dev/null
    "$tortalk" --profile "$profile" contacts block dan >/dev/null
    for who in ada ben cyr; do
        "$tortalk" --profile "$profile" contacts import "$cards/$who.card" >/dev/null
    done
fi
python3 "$(dirname "$0")/settings.py" node "$port" $settings >"$profile/settings.toml"
# rustls-native-certs reads the trusted root certificates from here.
trusts=$(sed -n 's/.*"trusts": *"\([^"]*\)".*/\1/p' ${settings:+"$settings"} </dev/null)
[ -z "$trusts" ] || export SSL_CERT_FILE="$trusts"
# Make exceeding the file size limit an I/O error, like a full disk, instead of a fatal signal.
trap '' XFSZ
exec "$tortalk" --profile "$profile" run
