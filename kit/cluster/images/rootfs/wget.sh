#!/bin/sh
# The wget of a node. Debian's static busybox crashes in `wget -T`, so `timeout` ends the request instead.

seconds=
wants_seconds=
for word; do
  shift
  if [ -n "$wants_seconds" ]; then
    seconds=$word
    wants_seconds=
    continue
  fi
  case $word in
    -qT*) set -- "$@" -q; word=-${word#-q} ;;
  esac
  case $word in
    -T | --timeout) wants_seconds=yes ;;
    -T*) seconds=${word#-T} ;;
    --timeout=*) seconds=${word#*=} ;;
    *) set -- "$@" "$word" ;;
  esac
done

if [ -z "$seconds" ]; then exec busybox wget "$@"; fi
# In the background, because a shell says "Terminated" of a command that it has run in the foreground.
busybox timeout "$seconds" busybox wget "$@" &
wait "$!" 2>/dev/null
code=$?
if [ "$code" -ne 143 ]; then exit "$code"; fi
echo 'wget: download timed out' >&2
exit 1
