#!/bin/sh
# The floor that `make bench` measures latency against: it works, however fast.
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
result $? "rounds back to back take some time"

is_positive "$work" 4 10
result $? "so do rounds after a pause"

[ -z "$(ls "$work")" ]
result $? "no file is left"

! ms=$(tests/bench/floor "$work/missing" 20 0 2>/dev/null) && [ -z "$ms" ]
result $? "without a place to sync there is no figure"

echo "1..$number"
exit $failed
