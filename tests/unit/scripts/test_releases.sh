#!/bin/sh
# Compatibility tests of two releases that share a genesis and data: the current
# release, and a simulated later release with one more governance parameter and
# one more network parameter.
set -u

now=${builddir:-.}/release_now
later=${builddir:-.}/release_later
work=$(mktemp -d) || exit 99
trap 'rm -rf "$work"' EXIT
number=0
failed=0

# same TEXT A B
same() {
	number=$((number + 1))
	if [ -n "$2" ] && [ "$2" = "$3" ]; then
		echo "ok $number - $1"
	else
		printf 'not ok %s - %s\n# %s\n# %s\n' $number "$1" "$2" "$3"
		failed=1
	fi
}

# says TEXT MESSAGE COMMAND...: COMMAND must fail and print MESSAGE.
says() {
	text=$1
	words=$2
	shift 2
	if "$@" >"$work/out" 2>&1; then
		echo "the command did not fail" >"$work/out"
	fi
	same "$text" "$words" "$(grep -oF -- "$words" "$work/out" ||
		cat "$work/out")"
}

# A genesis of the first release, with its hash as that release computed it.
cat >"$work/first" <<'JSON'
{"chain_id": "first", "time_ms": "1767225600000",
 "parameters": {"standard.voting_ms": "60000", "consensus.delta_ms": 50},
 "validators": [
  {"key": "d04ab232742bb4ab3a1368bd4615e4e6d0224ab71a016baf8520a332c9778737",
   "weight": 3, "name": "one"},
  {"key": "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c",
   "weight": "2"}],
 "council": {"members": [
   "d04ab232742bb4ab3a1368bd4615e4e6d0224ab71a016baf8520a332c9778737"],
  "threshold": 1, "threshold_delayed": 1},
 "accounts": [
  {"key": "d04ab232742bb4ab3a1368bd4615e4e6d0224ab71a016baf8520a332c9778737",
   "stake": "5000000", "reputation": "7", "name": "ann"},
  {"key": "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c",
   "stake": "1", "reputation": "0", "excluded": 1}]}
JSON
hash=ea94b02964c086f48bd7a9eed95ab5715408c8dde3873e5a7891b4fb4f768c28
same "a genesis of the first release keeps its hash" \
	$hash "$("$now" hash "$work/first")"
same "the genesis hash does not change when parameters are added" \
	$hash "$("$later" hash "$work/first")"

# Both releases create a genesis file.
"$now" found "$work/genesis" epoch.length_ms=10000
"$later" found "$work/genesis.later" epoch.length_ms=10000
same "a genesis file omits parameters that have their default value" \
	"$(cat "$work/genesis")" "$(cat "$work/genesis.later")"
"$later" found "$work/pace" later.pace=4
says "a genesis with an unknown parameter is rejected, naming the parameter" \
	'unknown parameter "later.pace"; it may need a newer release' \
	"$now" hash "$work/pace"

# Both releases run the same blocks, which propose the new parameter before its
# protocol version is active.
"$now" run "$work/genesis" "$work/old" 39 >"$work/old.out"
"$later" run "$work/genesis" "$work/new" 39 >"$work/new.out"
same "both releases compute the same results and the same state" \
	"$(cat "$work/old.out")" "$(cat "$work/new.out")"
same "that state reflects the proposals that passed" \
	"5 7" "$("$now" get "$work/genesis" "$work/old" proposal.max_open
	) $("$later" get "$work/genesis" "$work/old" later.sample)"
same "the older release opens data written by the newer release" \
	"$(cp "$work/old" "$work/a" && "$now" run "$work/genesis" "$work/a" 0)" \
	"$(cp "$work/new" "$work/b" && "$now" run "$work/genesis" "$work/b" 0)"

# The new parameter exists once its protocol version is active.
"$later" run "$work/genesis" "$work/old" 15 >"$work/new.out"
same "the newer release opens older data and accepts the new parameter" \
	"later.sample: ok" "$(grep later.sample "$work/new.out")"
same "the new parameter takes the proposed value" 9 "$("$later" get "$work/genesis" "$work/old" later.sample)"
says "a state of a later protocol version is not reported as corrupt" \
	"data_newer: the state at height 54 uses protocol version 1000" \
	"$now" run "$work/genesis" "$work/old" 1

[ $failed = 0 ]
