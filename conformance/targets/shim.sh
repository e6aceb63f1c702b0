#!/bin/sh
# Starts the reference node or relay with the shim profile's control channel as a target
# (spec/annex-targets.md, sections 4 and 5):
#   shim.sh node PORT DIR CARDS SETTINGS CONTROL
#   shim.sh relay PORT DIR SETTINGS CONTROL
# SHIM is the shim binary; RELAY is the binary that initialises a relay's directory.
set -eu
role=$1 port=$2 folder=$3
shim=${SHIM:-tortalk-shim}
settings_of=$(dirname "$0")/settings.py
case $role in
node)
    cards=$4 settings=$5 control=$6
    mkdir -p "$folder/profile"
    python3 "$settings_of" node "$port" "$settings" >"$folder/profile/settings.toml"
    # rustls-native-certs reads the trusted root certificates from here.
    trusts=$(sed -n 's/.*"trusts": *"\([^"]*\)".*/\1/p' "$settings")
    [ -z "$trusts" ] || export SSL_CERT_FILE="$trusts"
    # Make exceeding the file size limit an I/O error, like a full disk, instead of a fatal signal.
    trap '' XFSZ
    exec "$shim" node --profile "$folder/profile" --cards "$cards" --control "$control"
    ;;
relay)
    settings=$4 control=$5 data=$folder/relay
    relay=${RELAY:-tortalk-relay}
    . "$(dirname "$0")/relay-data.sh"
    # The options contain no spaces.
    options=$(python3 "$settings_of" relay "$port" "$settings")
    exec "$shim" relay --control "$control" --data "$data" --listen "127.0.0.1:$port" $options
    ;;
*)
    echo "shim.sh: $role is neither node nor relay" >&2
    exit 2
    ;;
esac
