#!/usr/bin/env bash
# Usage: parts.sh GOAL MAKE STAGE...
# Makes the parts of a goal, and ends with a table of their times and the names of the failed ones.
# A stage is one argument: how many of its parts run at a time, then their targets. A stage starts
# only if all earlier parts have passed, and does not make them again. The output of a part is
# printed in one piece when it ends. That of GOAL-NAME or NAME is also in bin/GOAL/NAME.txt.
# A part that has passed with the same inputs does not run: see inputs.sh. Its CPU time is that of
# its processes, without those that nobody has waited for, such as a daemon.
set -uo pipefail
export goal=$1 make=$2 logs=bin/$1 scripts=${0%/*}
shift 2

run_part() {
  export -n goal make logs scripts && export -fn run_part # the tests need not see these
  export TELEPLAY_SKIPPED=$PWD/$logs/$1.skipped
  if "$scripts/inputs.sh" unchanged "$1"; then
    echo "$1 has already passed with these inputs"
    echo "0 0 unchanged" >"$logs/$1.result"
    return
  fi
  local log=$logs/${1#"$goal"-}.txt TIMEFORMAT='%0U + %0S' cpu remark=
  cpu=$({ time $make "$1" >"$log" 2>&1; } 2>&1) || remark=FAILED
  [ -n "$remark" ] || "$scripts/inputs.sh" passed "$1"
  [ ! -s "$TELEPLAY_SKIPPED" ] || remark=${remark:-partly skipped}
  echo "$SECONDS $((${cpu##*$'\n'})) $remark" >"$logs/$1.result"
  cat "$log"
  [ "$remark" != FAILED ]
}
export -f run_part

row() { printf '%-18s %3d:%02d %3d:%02d%s\n' "$1" $(($2 / 60)) $(($2 % 60)) $(($3 / 60)) $(($3 % 60)) "${4:+  $4}"; }

mkdir -p "$logs" && rm -f "$logs"/*.{result,skipped} || exit
trap : INT # ctrl-c ends the parts, and the table still follows
echo "== $logs/ has the output of running parts"
for stage; do
  read -r jobs parts <<<"$stage"
  [ -n "$parts" ] || continue
  xargs -P "$jobs" -n 1 bash -c '"$scripts/announce.sh" "$1" bash -c "run_part $1"' - <<<"$parts" || break
  for part in $parts; do make+=" --old-file=$part"; done
done

failed= unfinished= all_cpu=0
printf '\n%-18s %6s %6s\n' part min:s CPU
for stage; do
  read -r _ parts <<<"$stage"
  for part in $parts; do
    if [ -e "$logs/$part.result" ] && read -r seconds cpu remark <"$logs/$part.result"; then
      row "$part" "$seconds" "$cpu" "$remark"
      all_cpu=$((all_cpu + cpu))
      [ "$remark" != FAILED ] || failed+=" $part"
    else
      printf '%-18s %6s %6s  not run\n' "$part" - -
      unfinished=1
    fi
  done
done
row total $SECONDS $all_cpu
[ -z "$failed" ] || echo "failed:$failed"
[ -z "$failed$unfinished" ]
