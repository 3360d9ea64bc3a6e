#!/usr/bin/env bash
# Runs make targets one after the other, also after a failure, and ends with a summary of the failures:
# packaging/stages.sh LOG-FOLDER STAGE...
#
# A stage is a target, or several targets separated by commas, which run at the same time.
set -uo pipefail
logs=${1:?}
shift
mkdir -p "$logs"

status=0 summary=
for stage in "$@"; do
	IFS=, read -ra targets <<<"$stage"
	echo "=== $stage"
	began=$SECONDS result=ok
	if ! "${MAKE:-make}" --no-print-directory --keep-going --jobs="${#targets[@]}" "${targets[@]}" 2>&1 | tee "$logs/$stage.log"; then
		status=1 result=FAIL
	fi
	summary+=$(printf '%-4s %5d s  %s' "$result" $((SECONDS - began)) "$stage")$'\n'
	if [ "$result" = FAIL ]; then
		summary+=$(grep -aE '^ *--- FAIL|^FAIL[[:space:]]|^panic:|^[[:space:]]+Test[^ ]* \([0-9hms]+\)$|^make.*\*\*\*' "$logs/$stage.log")$'\n'
	fi
done
printf '=== summary (logs in %s)\n%s' "$logs" "$summary"
exit $status
