# Runs some parts of the long run at the lowest priority, on the cores that other parts leave free while they wait. Sourced by .ci/run.
# Two builds cannot share a checkout, so these parts get a clone of their own.
# shellcheck shell=bash disable=SC2154 # runner.sh and long-parts.sh set the other variables

background=$logs/background
background_pid=
started_parts=()

start_background() {
  local each
  [ -n "$record" ] || return 0 # a clone would lack the uncommitted changes
  for each in "${background_parts[@]}"; do
    has_passed "$each" || started_parts+=("$each")
  done
  [ ${#started_parts[@]} != 0 ] || return 0
  rm -rf "$background"
  git clone -q --shared --no-checkout . "$background"
  git -C "$background" checkout -q --detach "$(git rev-parse HEAD)"
  echo "ci: ${started_parts[*]} run in the background. Their output is in $background.log"
  nice -n 19 "$background/.ci/run" "${started_parts[@]}" </dev/null >"$background.log" 2>&1 &
  background_pid=$!
}

is_in_background() { [[ " ${started_parts[*]-} " == *" $1 "* ]]; }

# Waits for all background parts, and reports the current one with the time waited. A failed one is not run again.
collect_part() {
  began=$SECONDS
  [ -z "$background_pid" ] || { echo "ci: waiting for the parts in the background" && wait "$background_pid"; } || :
  background_pid=
  : >"$logs/$part.failures"
  cp "$background/$logs/$part".{log,failures} "$logs/" || :
  if has_passed "$part"; then
    add_row passed $((SECONDS - began))
  else
    [ -s "$logs/$part.failures" ] || failure "it did not pass; see $background.log" ".ci/run $part"
    failed_parts+=("$part")
    add_row FAILED $((SECONDS - began))
  fi
}

end_background() {
  [ -z "$background_pid" ] || { kill "$background_pid" && wait "$background_pid"; } 2>/dev/null || :
}
