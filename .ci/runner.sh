# Runs parts one after another, remembers which have passed, and ends with a report. Sourced by .ci/run.
# A part is a function part_NAME. A plain command that fails ends its part; a failed "step" lets the part go on.
# shellcheck shell=bash

logs=target/ci
max_failures_shown=30
resumes=false
rows=()
failed_parts=()
part_pid=

# What has passed is kept outside the checkout, so that it survives "mvnw clean" and a new clone. A changed tree has no record.
current_record() {
  local commit
  if commit=$(git rev-parse -q --verify HEAD 2>/dev/null) && [ -z "$(git status --porcelain)" ]; then
    echo "${XDG_STATE_HOME:-${HOME:-/tmp}/.local/state}/gokafka/ci/$commit"
  fi
}
record=$(current_record)

has_passed() { [ -n "$record" ] && grep -qsxF -- "$1" "$record"; }

remember() { # PART, or "PART: STEP"
  if [ -z "$record" ] || has_passed "$1"; then
    return
  elif [ "$record" != "$(current_record)" ]; then
    echo "ci: the checkout has changed during the run, so this result is not recorded"
  else
    { mkdir -p "${record%/*}" && echo "$1" >>"$record"; } || echo "ci: cannot record the result in $record"
  fi
}

# The latest result counts, so a failure cancels an earlier pass on the same commit.
forget() { # PART, or "PART: STEP"
  if has_passed "$1"; then
    { grep -vxF -- "$1" "$record" || :; } >"$record.new"
    mv "$record.new" "$record"
  fi
}

failure() { # WHAT COMMAND-THAT-REPEATS-IT
  printf '%s\t%s\n' "$1" "$2" >>"$logs/$part.failures"
}

skip_notes() { grep -E '^([^ ]+: )?SKIPPED' "$logs/$part.log" || :; }

try_step() { # COMMAND...
  local command skips status=0
  command=$(printf '%q ' "$@" | sed 's/\\,/,/g; s/ $//')
  if $resumes && has_passed "$part: $command"; then
    echo "ci: passed earlier: $command"
    return 0
  fi
  skips=$(skip_notes)
  "$@" || status=$?
  if [ $status != 0 ]; then
    forget "$part: $command"
    failure "a step exited with $status" "$command"
  elif [ "$skips" = "$(skip_notes)" ]; then
    remember "$part: $command"
  fi
  return $status
}

step() { try_step "$@" || :; }

add_row() { # RESULT SECONDS
  rows+=("$(printf '%-22s %-15s %7s' "$part" "$1" "${2:+$2 s}")")
}

end_processes() {
  [ -z "$part_pid" ] || kill -- "-$part_pid" 2>/dev/null || :
  part_pid=
}

run_part() {
  local status=0
  echo "ci: $part begins"
  began=$SECONDS
  : >"$logs/$part.failures"
  : >"$logs/$part.log"
  # In a process group of its own, so that nothing of it disturbs the next part. A pipe would stay open while a leaked process lives.
  set -m
  (
    prepare_part "$part"
    "part_$part"
  ) </dev/null >>"$logs/$part.log" 2>&1 &
  part_pid=$!
  set +m
  tail -n +1 -s 0.2 -f --pid="$part_pid" "$logs/$part.log" &
  local printer=$!
  wait "$part_pid" || status=$?
  wait "$printer" || :
  end_processes

  [ $status = 0 ] || failure "$(tail -n 1 "$logs/$part.log" | tr '\t' ' ') (exit code $status)" ".ci/run $part"
  if [ -s "$logs/$part.failures" ]; then
    forget "$part"
    failed_parts+=("$part")
    add_row FAILED $((SECONDS - began))
    echo "ci: $part FAILED. The other parts go on"
    print_failures "$part"
  elif [ -n "$(skip_notes)" ]; then
    add_row incomplete $((SECONDS - began))
    rows+=("$(skip_notes | sort -u | sed 's/^/    /')")
  else
    remember "$part"
    add_row passed $((SECONDS - began))
  fi
}

print_failures() { # PART
  awk -F '\t' -v max=$max_failures_shown -v file="$logs/$1.failures" '
    NR <= max { printf "  %s\n      repeat: %s\n", substr($1, 1, 300), $2 }
    END { if (NR > max) printf "  ... and %d more in %s\n", NR - max, file }' "$logs/$1.failures"
}

print_report() {
  local each
  printf '\n%-22s %-15s %7s\n' part result time
  printf '%s\n' "${rows[@]}"
  printf '%-38s %7s\n' total "$SECONDS s"
  for each in "${failed_parts[@]}"; do
    printf '\n%s failed. Its output is in %s\n' "$each" "$logs/$each.log"
    print_failures "$each"
  done
}

interrupt() {
  trap '' HUP INT TERM
  end_processes
  end_background
  add_row interrupted $((SECONDS - began))
  [ ! -s "$logs/$part.failures" ] || failed_parts+=("$part")
  print_report
  ! $resumes || [ -z "$record" ] || printf '\nRun .ci/run --long again to resume.\n'
  exit 130
}

run_parts() { # PART...
  mkdir -p $logs
  began=$SECONDS part=$1
  trap interrupt HUP INT TERM
  for part in "$@"; do
    ! $resumes || [ "$part" != "${long_parts[0]}" ] || start_background
    if is_in_background "$part"; then
      collect_part
    elif $resumes && has_passed "$part"; then
      add_row "passed earlier"
    else
      run_part
    fi
  done
  print_report
  [ ${#failed_parts[@]} = 0 ]
}

resume_parts() { # PART...
  resumes=true
  if [ -n "$record" ]; then
    echo "ci: results are recorded in $record. Delete that file to run everything again"
  else
    echo "ci: this checkout has uncommitted changes, so this run records nothing and cannot be resumed:"
    git status --short | head -n 5
  fi
  run_parts "$@"
}

# Fails unless all parts have passed.
print_status() { # PART...
  local status=0
  [ -n "$record" ] || { echo "ci: results are recorded only for a commit. Commit or stash your changes first" >&2; return 1; }
  for part in "$@"; do
    if has_passed "$part"; then result=passed; else result="not yet" status=1; fi
    printf '%-22s %s\n' "$part" "$result"
  done
  return $status
}
