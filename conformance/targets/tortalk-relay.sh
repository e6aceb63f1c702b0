#!/bin/sh
# Starts the reference relay as a target (spec/annex-targets.md, section 4): tortalk-relay.sh PORT
# DIR [SETTINGS]. RELAY is the binary, `tortalk-relay` by default.
set -eu
port=$1 data=$2/relay settings=${3:-}
relay=${RELAY:-tortalk-relay}
. "$(dirname "$0")/relay-data.sh"
# The options contain no spaces.
options=$(python3 "$(dirname "$0")/settings.py" relay "$port" $settings)
exec "$relay" run --data "$data" --listen "127.0.0.1:$port" $options
