# shellcheck shell=bash
# Runs the steps of a script, and ends its output with their times and with all that they could not test.

scratch=$(mktemp -d)
touch "$scratch/times" "$scratch/output" "$scratch/background" "$scratch/failures"

# step NAME COMMAND…
step() {
  local name=$1 began=$SECONDS code=0 result=passed own
  shift
  own=$(mktemp "$scratch/step.XXXXXX")
  echo "== $name"
  local TIMEFORMAT='%0U + %0S'
  # In a subshell, which does not count the steps that run beside it.
  (time "$@" 2>&1 | tee -a "$scratch/output" "$own") 2>"$own.cpu" || code=$?
  if [ "$code" != 0 ]; then
    result=FAILED
    # vitest names the failed tests long before its last lines.
    { echo "== the end of $name" && tail -n 100 "$own" && sed -n '/ FAIL /p' "$own"; } >>"$scratch/failures"
  fi
  printf '%5d s  %5d s of CPU  %s  %s\n' $((SECONDS - began)) $(($(tail -n 1 "$own.cpu"))) "$result" "$name" >>"$scratch/times"
  return "$code"
}

# A step names what it left out in lines that begin with "not tested: ".
summary() {
  local code=$?
  wait
  # Failures come last, because a log may keep only its end.
  cat "$scratch/background" "$scratch/failures"
  printf '\n== summary\n'
  cat "$scratch/times"
  printf '%5d s  in all\n' "$SECONDS"
  if grep -a '^not tested: ' "$scratch/output"; then
    if [ "${strict:-}" = yes ]; then
      echo 'FAILED: --strict needs everything to be tested.'
      code=1
    fi
  elif [ "$code" = 0 ]; then
    if [ "${job:-all}" = all ]; then echo 'Everything was tested.'; else echo "The job $job has passed."; fi
  fi
  [ "$code" = 0 ] || echo 'Steps that are not listed did not run.'
  rm -rf "$scratch"
  exit "$code"
}
trap summary EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
