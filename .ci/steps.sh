# shellcheck shell=bash
# Runs, times and reports the steps of .ci/run, which sources this file.
tmp=$(mktemp -d) || exit 1
lanes=()

clean_up() {
  local lane
  for lane in "${lanes[@]}"; do kill -- "-$lane" 2>/dev/null; done
  rm -rf "$tmp"
}
trap clean_up EXIT

# Takes a name and a command. A failed step does not stop the others, so that one run reports every
# failure. The subshell keeps other lanes out of the CPU time.
step() {
  local name=$1 times code TIMEFORMAT='%0R %0U %0S' wall user system
  shift
  times=$(mktemp -p "$tmp")
  echo "== $name"
  ({ time "$@" 2>&3 3>&-; } 3>&2 2>"$times")
  code=$?
  read -r wall user system < <(tail -n 1 "$times")
  printf '== %5d s, %5d s of CPU: %s\n' "$wall" $((user + system)) "$name" | tee -a "$tmp/durations"
  if [ $code -ne 0 ]; then
    echo "== $name: FAILED with exit code $code" | tee -a "$tmp/failures"
  fi
  return $code
}

# Starts a command in the background, in a process group of its own that clean_up can end.
start_lane() {
  local log=$tmp/lane-${#lanes[@]}
  set -m
  {
    "$@"
    : >"$log.finished"
  } </dev/null >"$log" 2>&1 &
  lanes+=($!)
  set +m
}

# Waits for the lane that was started last, and prints its output.
await_lane() {
  local log=$tmp/lane-$((${#lanes[@]} - 1))
  wait "${lanes[-1]}"
  unset 'lanes[-1]'
  cat "$log"
  rm "$log.finished" 2>/dev/null || echo "== a background step was killed" | tee -a "$tmp/failures"
}

# Runs a Maven command that runs tests. Its output decides too, because Maven may be told to ignore
# failed tests. It lists the slowest classes, keeps the failed tests for the report, and leaves its
# output in the file $tests_log.
judge_tests() {
  local code
  tests_log=$(mktemp -p "$tmp")
  "$@" 2>&1 | grep --line-buffered -Ev '^\[INFO\] Download(ing|ed) ' | tee "$tests_log"
  code=${PIPESTATUS[0]}
  awk '
    /^\[ERROR\] (Failures|Errors): *$/ { summary = 1; next }
    /^\[[A-Z]+\] Tests run:/ { summary = 0 }
    summary && /^\[ERROR\]   / { lines = 0 }
    summary && NF && !/^\[INFO\]/ && lines++ < 5 { print substr($0, 1, 300) }
    /^\[ERROR\] .*(There was a timeout|The forked VM terminated|COMPILATION ERROR)/ { print substr($0, 1, 300) }
  ' "$tests_log" >>"$tmp/failed-tests"
  sed -n 's/.*Time elapsed: \([0-9]*\)[0-9.]* s.* -- in \(.*\)/\1 \2/p' "$tests_log" | sort -rn | head -n 10 |
    awk 'NR == 1 { print "slowest classes:" } { printf "%7d s %s\n", $1, $2 }'
  [ "$code" -eq 0 ] && ! grep -Eq '^\[ERROR\] (Tests run:|There (are|was|were) )' "$tests_log"
}

# Prints every step's times and every failure. Fails if a step did.
report() {
  echo "== durations"
  cat "$tmp/durations"
  if [ -s "$tmp/failures" ]; then
    cat "$tmp/failures"
    if [ -s "$tmp/failed-tests" ]; then
      echo "== failed tests"
      cat "$tmp/failed-tests"
    fi
    return 1
  fi
  echo "== all fine in $SECONDS s"
}
