#!/bin/sh
# Smoke test of the latency baseline that `make bench` uses (floor.c). It does
# not check the speed.
set -u

work=$(mktemp -d) || exit 99
trap 'rm -rf "$work"' EXIT
number=0
failed=0

result() {
	number=$((number + 1))
	if [ "$1" = 0 ]; then
		echo "ok $number - $2"
	else
		echo "not ok $number - $2"
		failed=1
	fi
}

is_positive() {
	ms=$(tests/bench/floor "$@") &&
		echo "$ms" | grep -Ex '[0-9]+\.[0-9]{3}' | grep -q '[1-9]'
}

is_positive "$work" 20 0
result $? "consecutive rounds give a positive time"

is_positive "$work" 4 10
result $? "rounds with pauses give a positive time"

[ -z "$(ls "$work")" ]
result $? "no file is left"

! ms=$(tests/bench/floor "$work/missing" 20 0 2>/dev/null) && [ -z "$ms" ]
result $? "a missing directory is an error and gives no figure"

echo "1..$number"
exit $failed
