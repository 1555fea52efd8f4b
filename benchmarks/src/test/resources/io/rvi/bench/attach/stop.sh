# Sends signal $2 to server $1, and waits for its end unless the signal only pauses it.
cd "$(dirname "$0")" || exit 1
[ -e "$1.pid" ] || exit 0
kill "-$2" "$(cat "$1.pid")"
while [ "$2" != STOP ] && [ -e "$1.pid" ]; do sleep 0.05; done
