#!/bin/sh
# The scripts that guard the tree, tried on trees that break their rules.
# shellcheck disable=SC2016 # Names stand in backticks.
set -u

scripts=$(cd "$(dirname "$0")/../../../scripts" && pwd)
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
		sed 's/^/# /' "$work/out"
		failed=1
	fi
}

# A fresh tree with one file in each folder that these tests touch.
fresh_tree() {
	rm -rf "$work/tree"
	for folder in src/base src/governance/detectors src/ledger \
		src/storage src/admin src/bridge src/node/api src/node/commit \
		src/node/sync src/cli/core src/db consensus net \
		proto tests/unit doc/spec; do
		mkdir -p "$work/tree/$folder"
	done
	cat >"$work/tree/doc/spec/consensus.md" <<-SPEC
	# Consensus
	## Rules
	4. On a quorum of NOTARIZE keep the notarization.
	## 7.2 Back-off
	SPEC
	echo '#include "base/bytes.h"' >"$work/tree/src/governance/a.c"
}

# accepts NAME FILE TEXT: the tree with TEXT in FILE is fine.
accepts() {
	fresh_tree
	printf '%s\n' "$3" >"$work/tree/$2"
	"$scripts/check-layers" "$work/tree" >"$work/out" 2>&1
	result $? "$1"
}

# refuses NAME FILE TEXT COMPLAINT: exactly that complaint, in line 1 of FILE.
refuses() {
	fresh_tree
	printf '%s\n' "$3" >"$work/tree/$2"
	if "$scripts/check-layers" "$work/tree" >"$work/out" 2>&1; then
		result 1 "$1"
	else
		[ "$(cat "$work/out")" = "$2:1: $4" ]
		result $? "$1"
	fi
}

accepts "a folder may use what stands below it" src/ledger/b.c \
	'#include "governance/types.h"'
accepts "tests may include anything" tests/unit/test_b.c \
	'#include "node/node.h"'
accepts "a comment is not code" src/governance/b.c \
	'/* time(), a double and #include <time.h> are out of place here. */'
accepts "a rule that is in the specification may be cited" consensus/b.c \
	'/* SPEC consensus 4: keep the notarization. SPEC consensus 7.2 */'
for file in open api/backend commit/apply; do
	accepts "src/node/$file.c may open the bridge's door" \
		src/node/$file.c '#include "bridge/bridge.h"'
done
for file in src/governance/b.c src/bridge/chain_answers.c; do
	accepts "$file may test the protocol version" $file \
		'return version >= PROTOCOL_OFFICES;'
done
accepts "every file may name the newest version" src/cli/core/b.c \
	'return version <= PROTOCOL_VERSION;'
for file in src/cli/core/b.c src/admin/b.js; do
	refuses "$file may not test the protocol version" $file \
		'return version >= PROTOCOL_OFFICES;' \
		'PROTOCOL_OFFICES: only the state machine and the files in version_gates test the protocol version'
done
refuses "the bridge does not include the node" src/bridge/b.c \
	'#include "node/state.h"' 'bridge may not include node/state.h'
refuses "the bridge does not declare the node" src/bridge/b.h \
	'struct node;' 'bridge may not use struct node; extend bridge/host.h'
accepts "the bridge uses the ledger, the EVM client and itself" src/bridge/b.c \
	'#include "ledger/ledger.h"
#include "bridge/relay/relay.h"
#include "chain/sender.h"'
accepts "the detectors are governance" src/governance/detectors/b.c \
	'#include "governance/detectors/late.h"
#include "governance/types.h"'
refuses "the node does not see the bridge" src/node/b.c \
	'#include "bridge/bridge.h"' \
	'node may not include bridge/bridge.h'
refuses "nobody sees what is behind the bridge's door" src/node/open.c \
	'#include "bridge/relay/relay.h"' \
	'bridge/relay/relay.h is private to src/bridge'
refuses "the command line does not see the bridge" src/cli/open.c \
	'#include "bridge/bridge.h"' \
	'cli may not include bridge/bridge.h'
refuses "the bridge does not see the command line" src/bridge/b.c \
	'#include "cli/core/cli.h"' 'bridge may not include cli/core/cli.h'
refuses "the detectors are pure" src/governance/detectors/b.c \
	'#include "base/log.h"' 'pure directory governance includes base/log.h'
refuses "governance may not use the ledger" src/governance/b.c \
	'#include "ledger/tx.h"' 'governance may not include ledger/tx.h'
refuses "consensus and governance never see each other" consensus/b.h \
	'#include "governance/types.h"' \
	'consensus may not include governance/types.h'
refuses "adapters never include each other" net/b.c \
	'#include "storage/store.h"' 'net may not include storage/store.h'
refuses "storage stays below the pure directorys" src/storage/b.c \
	'#include "ledger/tx.h"' 'storage may not include ledger/tx.h'
refuses "nothing below sees the node" src/admin/b.c \
	'#include "node/node.h"' 'admin may not include node/node.h'
refuses "the node does not see the command line" src/node/b.c \
	'#include "cli/core/cli.h"' 'node may not include cli/core/cli.h'
refuses "a pure directory has no event loop" src/ledger/b.c '#include <ev.h>' \
	'pure directory ledger includes ev.h'
refuses "a pure directory has no ZeroMQ" consensus/b.c '# include <zmq.h>' \
	'pure directory consensus includes zmq.h'
refuses "a pure directory has no clock" consensus/b.c '#include <time.h>' \
	'pure directory consensus includes time.h'
refuses "a pure directory has no system calls" src/governance/b.c \
	'#include <sys/stat.h>' 'pure directory governance includes sys/stat.h'
refuses "a pure directory has no threads" src/governance/b.c \
	'#include <pthread.h>' 'pure directory governance includes pthread.h'
refuses "a pure directory never logs" src/ledger/b.c '#include "base/log.h"' \
	'pure directory ledger includes base/log.h'
refuses "a pure directory does not compute with floats" src/governance/b.c \
	'double share;' 'pure directory governance uses floating point'
refuses "a pure directory draws no random numbers" consensus/b.c \
	'	x = rand();' 'pure directory consensus uses randomness'
refuses "only crypto calls libsodium" src/node/b.c '#include <sodium.h>' \
	'only src/crypto includes sodium.h'
refuses "hash tables use the keyed hash" src/node/b.c '#include <uthash.h>' \
	'include crypto/keyed_uthash.h instead of uthash.h'
refuses "only storage calls LevelDB" src/node/b.c '#include <leveldb/c.h>' \
	'only src/storage includes leveldb/c.h'
refuses "the command line does not see the node" src/cli/b.c \
	'#include "node/state.h"' 'cli may not include node/state.h'
refuses "a shared library does not see the node" src/db/b.c \
	'#include "node/state.h"' 'db may not include node/state.h'
accepts "both programs use the shared libraries" src/cli/b.c \
	'#include "db/blockstore.h"'
refuses "the core of the command line does not see commands" src/cli/core/b.c \
	'#include "cli/testnet/network.h"' \
	'cli/core may not include cli/testnet/network.h'
accepts "any module reads the state of the node" src/node/b.c \
	'	if (a && n->sync.target == 1)'
accepts "a module writes its own state" src/node/sync/sync.c \
	'	n->sync.target = 1;'
refuses "no other module assigns to it" src/node/b.c \
	'	n->sync.target = 1;' 'only src/node/sync/sync.c writes n->sync'
refuses "no other module takes its address" src/node/b.c \
	'	f(&a->node->sync.claims);' 'only src/node/sync/sync.c writes n->sync'
refuses "a citation names a specification that exists" src/governance/b.c \
	'/* SPEC governance 1: rules */' 'doc/spec/governance.md does not exist'
refuses "a citation names a rule that exists" consensus/b.c \
	'/* SPEC consensus 5: rules */' 'doc/spec/consensus.md has no 5'

refuses "a pure directory sees no generated protobuf header" src/ledger/b.c \
	'#include "proto/tx.pb-c.h"' \
	'pure directory ledger includes proto/tx.pb-c.h'

"$scripts/bootstrap" --nonsense >"$work/out" 2>&1
[ $? = 1 ] && grep -q 'unknown option --nonsense' "$work/out" &&
	[ "$(wc -l <"$work/out")" = 1 ]
result $? "bootstrap answers a wrong option with one line"

for script in bootstrap check demo demo-club; do
	"$scripts/$script" --help >"$work/out" 2>&1 &&
		grep -q "^usage: scripts/$script" "$work/out"
	result $? "$script prints its usage for --help"
done

for words in "demo --nonsense" "demo absent.csv" "demo-club --nonsense" "check --nonsense" "check --only"; do
	"$scripts/${words% *}" "${words#* }" >"$work/out" 2>&1
	[ $? = 2 ] && head -n 1 "$work/out" | grep -q -e "${words#* }"
	result $? "$words is refused with a message that names the argument"
done

"$scripts/check" --process --slow >"$work/out" 2>&1
[ $? = 2 ] && grep -q 'cannot be combined' "$work/out"
result $? "check runs only one part at a time"

"$scripts/check" --help | sed -nE 's/^  (quick|process|analysis|slow|   ) +//p' | xargs -n 1 |
	sort -u >"$work/out"
sed -nE 's/^\t+([^ #]+ )?step ([a-z-]+) .*/\2/p' "$scripts/check" | sort -u |
	diff - "$work/out" && grep -qx unit "$work/out"
result $? "check --help lists the steps of all parts"

# A machine without dpkg, played by an empty PATH folder.
mkdir -p "$work/bin"
for tool in dirname sed awk sort tr mktemp id cat; do
	ln -s "$(command -v $tool)" "$work/bin/$tool"
done
PATH=$work/bin /bin/sh "$scripts/bootstrap" >"$work/out" 2>&1
[ $? = 1 ] && grep -q 'not Debian' "$work/out" &&
	[ "$(wc -l <"$work/out")" = 1 ]
result $? "bootstrap says in one line that this is not Debian"

# fake_apt SCRIPT: dpkg knows no package and apt-get does what SCRIPT says.
fake_apt() {
	printf '#!/bin/sh\nexit 1\n' >"$work/bin/dpkg-query"
	printf '#!/bin/sh\n%s\nexit 100\n' "$1" >"$work/bin/apt-get"
	printf '#!/bin/sh\necho %s\n' "${2:-0}" >"$work/bin/id.new"
	mv "$work/bin/id.new" "$work/bin/id"
	chmod +x "$work/bin/dpkg-query" "$work/bin/apt-get" "$work/bin/id"
	for tool in env grep tail rm wc; do
		ln -sf "$(command -v $tool)" "$work/bin/$tool"
	done
	PATH=$work/bin TMPDIR=$work /bin/sh "$scripts/bootstrap" \
		>"$work/out" 2>"$work/err" </dev/null
	code=$?
	grep -v '^bootstrap: installing' "$work/err" >"$work/out"
	[ $code = 1 ] && [ "$(wc -l <"$work/out")" = 1 ]
}

fake_apt 'echo "Temporary failure resolving mirror.example"' &&
	grep -q 'mirror cannot be reached' "$work/out"
result $? "bootstrap says in one line that the mirror cannot be reached"

fake_apt 'echo "E: Unable to locate package spin"' &&
	grep -q 'do not have: spin' "$work/out"
result $? "bootstrap names the package that the sources do not have"

fake_apt 'exit 100' 1000 && grep -q 'without root or sudo' "$work/out"
result $? "bootstrap says in one line that it needs root"

# advises NAME USER SUDO APT: what a person is told to type installs no more
# than bootstrap would. SUDO is what sudo does; without it there is none.
advises() {
	rm -f "$work/bin/sudo"
	if [ -n "$3" ]; then
		printf '#!/bin/sh\n%s\n' "$3" >"$work/bin/sudo"
		chmod +x "$work/bin/sudo"
	fi
	fake_apt "$4" "$2" && grep -q \
		'apt-get install --no-install-recommends .*libsodium-dev' \
		"$work/out"
	result $? "bootstrap tells what to type $1"
	rm -f "$work/bin/sudo"
}

advises "without sudo" 1000 '' 'exit 100'
advises "where sudo asks for a password" 1000 'exit 1' 'exit 100'
advises "without a mirror" 0 '' 'echo "Failed to fetch"'
advises "after any other error" 0 '' 'exit 100'

# Only Caddy is missing. Its service is masked only where systemd runs.
printf '#!/bin/sh\ncase $* in *caddy) exit 1 ;; esac\necho installed 999\n' \
	>"$work/bin/dpkg-query"
printf '#!/bin/sh\n' >"$work/bin/dpkg"
printf '#!/bin/sh\necho "$2" >>"%s/calls"\n' "$work" >"$work/bin/systemctl"
printf '#!/bin/sh\necho apt >>"%s/calls"\n' "$work" >"$work/bin/apt-get"
chmod +x "$work/bin/dpkg" "$work/bin/systemctl"
PATH=$work/bin TMPDIR=$work /bin/sh "$scripts/bootstrap" --tests >"$work/out" 2>&1
expected="apt disable"
[ ! -d /run/systemd/system ] || expected="mask apt unmask disable"
[ "$(uniq "$work/calls" | xargs)" = "$expected" ]
result $? "bootstrap leaves no Caddy service behind"

# counts NAME "PASSED FAILED SKIPPED" LOG [NAMED]
counts() {
	printf '%s\n' "$3" >"$work/log"
	"$scripts/count-cases" "$work/log" >"$work/out" 2>&1
	[ "$(cat "$work/out")" = "$2${4:+
$4}" ]
	result $? "$1"
}

counts "cases of cmocka are counted, and the skipped named" "1 0 1" \
'[==========] Running 2 test(s).
[ RUN      ] a_lookup_ends
reason: no address here
[  SKIPPED ] a_lookup_ends
[ RUN      ] a_vote_counts
[       OK ] a_vote_counts
[==========] 2 test(s) run.
[  PASSED  ] 1 test(s).
[  SKIPPED ] 1 test(s), listed below:
[  SKIPPED ] a_lookup_ends' 'a_lookup_ends: no address here'
counts "cmocka summaries with a group name are counted" "1 2 3" \
	'[  PASSED  ] 1 test(s).
[  SKIPPED ] governance replay: 3 test(s), listed below:
[  FAILED  ] governance replay: 2 test(s), listed below:'

counts "a case skipped without a reason has failed" "0 2 1" \
'[==========] Running 2 test(s).
[ RUN      ] says_why
skipped: no terminal
[  SKIPPED ] says_why
[ RUN      ] says_nothing
[  SKIPPED ] says_nothing
[==========] 2 test(s) run.
[  PASSED  ] 0 test(s).
[  SKIPPED ] 2 test(s), listed below:
[  SKIPPED ] says_why
[  SKIPPED ] says_nothing
ok 3 - nor does this # SKIP' 'says_why: no terminal
says_nothing: FAILED: skipped without a reason
nor does this: FAILED: skipped without a reason'

counts "numbered and plain lines count" "2 1 1" \
'ok 1 - one (0.1 s)
ok: two
not ok 3 - three
ok 4 - four # SKIP no cast' 'four: no cast'

# tells NAME LOG TOLD: with two lines for each case.
tells() {
	printf '%s\n' "$2" >"$work/log"
	"$scripts/failed-cases" "$work/log" 2 >"$work/out" 2>&1
	[ "$(cat "$work/out")" = "$3" ]
	result $? "$1"
}

tells "failed cases are named with their first lines, and no others" \
'ok 1 - one
# 0.1 s of a processor
not ok 2 - two
# test_two
# Failure: 3, not 4
# Traceback
ok 3 - three
# seed 5
a.c:1: a finding
not ok: the linter' 'two
    test_two
    Failure: 3, not 4
the linter
    a.c:1: a finding'

tells "so are those of cmocka, and a program that crashed in one" \
'[ RUN      ] sums
[  ERROR   ] --- 3 != 4
[  FAILED  ] sums
[==========] 1 test(s) run.
[  FAILED  ] 1 test(s), listed below:
[  FAILED  ] sums
==== test_b.log
[ RUN      ] fine
[       OK ] fine
[ RUN      ] reads
heap-use-after-free
not ok: test_b.log ended without a summary' 'sums
    [ RUN      ] sums
    [  ERROR   ] --- 3 != 4
test_b.log ended without a summary
    [ RUN      ] reads
    heap-use-after-free'

tells "a build that failed shows its errors" 'CC a.o
a.c:1:2: error: no such thing
CC b.o
CC c.o' 'the step failed outside any test case
    a.c:1:2: error: no such thing'

tells "any other step shows its end" 'one
two
three' 'the step failed outside any test case
    two
    three'

"$scripts/sample-election" 7 3 20 >"$work/one"
"$scripts/sample-election" 7 3 20 >"$work/two"
"$scripts/sample-election" 8 3 20 >"$work/three"
cmp "$work/one" "$work/two" >"$work/out" && ! cmp -s "$work/one" "$work/three"
result $? "the same seed makes the same election, another seed another"

awk -F, 'NR == 1 { if ($0 != "bip,voter,choice,vp") exit 1; next }
	NF != 4 || length($2) != 42 || $3 < 1 || $3 > 3 || $4 < 1 ||
		seen[$1, $2]++ { exit 1 }' "$work/one" >"$work/out"
result $? "a voter stands once in a proposal, with a choice and some power"

echo "1..$number"
exit $failed
