# Starts server $1 from $1.args, or wakes it if it is paused. It ends with the process in owner.pid.
cd "$(dirname "$0")" || exit 1
if [ -e "$1.pid" ]; then
  exec kill -CONT "$(cat "$1.pid")"
fi
owner=$(cat owner.pid)
(
  "$(cat java.path)" "@$1.args" >>"$1.log" 2>&1 &
  server=$!
  echo $server >"$1.new" && mv "$1.new" "$1.pid"
  (
    while kill -0 $server && kill -0 "$owner"; do sleep 1; done
    kill -0 "$owner" || kill -KILL $server
  ) &
  wait $server
  rm "$1.pid"
) </dev/null >/dev/null 2>&1 &
until [ -e "$1.pid" ] || ! kill -0 $!; do sleep 0.05; done
