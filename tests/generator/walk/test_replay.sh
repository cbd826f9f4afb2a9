#!/bin/sh
# Tests of ledger_replay: it accepts a recorded walk, and fails for a wrong root
# and for an incomplete trace. Also checks that a seed determines the trace.
set -eu

trace=$(mktemp)
trap 'rm -f "$trace"' EXIT

fails_with() {
	if output=$(./ledger_replay 2>&1); then
		echo "replay succeeded, but should have reported: $1" >&2
		exit 1
	fi
	echo "$output" | grep "$1"
}

record() {
	CMOCKA_TEST_FILTER='*reloaded*' WALK_TRACE=/dev/fd/3 \
		./test_ledger_walk 3>&1 >/dev/null 2>&1
}

record >"$trace"
record | cmp - "$trace"
./ledger_replay <"$trace"
{
	head -c -32 "$trace"
	printf '%032d' 0
} | fails_with 'the state roots differ'
head -c -1 "$trace" | fails_with 'truncated'
fails_with 'no block' </dev/null
