#!/bin/sh
# Works on the jobs of a queue: sh worker.sh QUEUE BROKER-URL...    Needs curl 7.84 or newer, which reads passwords from ~/.netrc.
set -u

handle() { # your code, with the job on standard input; a failure makes the queue retry the job
  to=$(sed -n 's/.*"to": *"\([^"]*\)".*/\1/p') && [ -n "$to" ] && echo "sent to $to"
}
lock=600000 # milliseconds. This worker does not extend its locks, so this must exceed the longest job

queue=$1; shift; brokers="$* "
body=$(mktemp); stopping=
trap 'rm -f "$body"' EXIT
trap 'stopping=1' TERM # takes effect after the current job or wait

call() { # ACTION JSON; sets $status and $receipt. Every call is safe to repeat, on any broker
  while [ "$1" = settle ] || [ -z "$stopping" ]; do
    url=${brokers%% *}/v1/queues/$queue/$1
    : >"$body"
    reply=$(curl -sS --netrc-optional --max-time 30 --json "$2" -o "$body" -w '%{http_code} %header{gokafka-receipt}' "$url") ||
      reply='000 ' # a response that was cut short counts as none
    status=${reply%% *} receipt=${reply#* }
    case $status in 2??) return 0 ;; 000) ;; *) echo "$url $status $(cat "$body")" >&2 ;; esac
    case $status in
      409) return 1 ;; # the job is no longer ours
      000 | 429 | 5??) brokers="${brokers#* }${brokers%% *} "; sleep 1 ;;
      *) exit 1 ;;
    esac
  done
  exit 0
}

while true; do
  call receive "{\"raw\": true, \"lockMs\": $lock}"
  [ "$status" = 200 ] || continue # 204: the wait ended without a job
  if (handle) <"$body"; then outcome=accept; else outcome=release; fi
  call settle "{\"settlements\": [{\"receipt\": \"$receipt\", \"outcome\": \"$outcome\"}]}"
done
