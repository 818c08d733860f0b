#!/usr/bin/env bash
# Runs and reports the steps of stages.mk.
#
#   steps.sh timed NAME COMMAND...     runs a step, and prints how long it took and whether it failed
#   steps.sh side-by-side COMMAND...   runs a command that runs several steps at a time. Each step's output appears when the step ends.
set -euo pipefail

timed() {
  local name=$1 status=0
  shift
  TIMEFORMAT="== $name took %0R s (CPU: %0U s user, %0S s system)"
  time "$@" || status=$?
  ((status == 0)) || echo "== $name failed" >&2
  return "$status"
}

# logged keeps the log of a step only if the step fails.
logged() {
  local log=$STEP_LOGS/${1//\//-} status=0
  # A step can run Make itself, whose steps must not write next to this log.
  (unset STEP_LOGS && timed "$@") >"$log" 2>&1 || status=$?
  cat "$log"
  ((status != 0)) || rm "$log"
  return "$status"
}

side_by_side() {
  [[ -z ${STEP_LOGS:-} ]] || exec "$@"
  STEP_LOGS=$(mktemp -d)
  export STEP_LOGS
  trap 'rm -rf "$STEP_LOGS"' EXIT
  local status=0
  "$@" || status=$?
  ((status == 0)) || repeat_failures
  return "$status"
}

# The step that ran next to a failed one ends later, and can print hundreds of lines after the failure.
repeat_failures() {
  local log
  for log in "$STEP_LOGS"/*; do
    [[ -e $log ]] || continue
    printf '\n== %s failed. The end of its output, without what passed:\n' "${log##*/}"
    grep -aEv '^(ok |\? |✔)' "$log" | tail -n 60
  done
}

case ${1:-} in
  timed) if [[ -n ${STEP_LOGS:-} ]]; then logged "${@:2}"; else timed "${@:2}"; fi ;;
  side-by-side) side_by_side "${@:2}" ;;
  *)
    echo "usage: steps.sh timed NAME COMMAND... | side-by-side COMMAND..." >&2
    exit 2
    ;;
esac
