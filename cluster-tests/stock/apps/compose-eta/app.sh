#!/bin/bash
# shellcheck source=/dev/null
. "${stock:?}/../containers/sites.sh"
. "$stock/../containers/compose.sh"
. "$stock/../containers/systems/eta/system.sh"
