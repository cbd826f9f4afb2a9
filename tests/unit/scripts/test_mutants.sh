#!/bin/sh
# Tests of scripts/mutants in a small temporary project with an incomplete test.
set -u

scripts=$(cd "$(dirname "$0")/../../../scripts" && pwd)
work=$(mktemp -d) || exit 99
trap 'rm -rf "$work"' EXIT
export TMPDIR="$work/tmp" GIT_CONFIG_GLOBAL=/dev/null
unset MAKEFLAGS MFLAGS MAKELEVEL
number=0
failed=0

for tool in python3 git make cc; do
	command -v $tool >/dev/null && continue
	echo "skipped: $tool is missing; scripts/bootstrap --tests installs it"
	exit 77
done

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

tree=$work/tree
mutants() {
	(cd "$tree" && scripts/mutants "$@") >"$work/out" 2>&1
}

mkdir -p "$TMPDIR" "$tree/scripts" "$tree/src/vote"
cp "$scripts/mutants" "$tree/scripts"
cat >"$tree/src/vote/rule.c" <<'C'
#define HALF(x) ((x) / 2)
static const int table[] = {1 + 1};
int may_pass(int votes, int vetoes);
int may_pass(int votes, int vetoes)
{
	/* if (votes < 1) is no code */
	if (votes <= table[0] ||
	    vetoes > 0)
		return 0;
	return 1;
}
C
cat >"$tree/src/vote/odd.c" <<'C'
int is_odd(int number);
int is_odd(int number)
{
	return number % 2 == 1;
}
C
cat >"$tree/src/test_rule.c" <<'C'
int may_pass(int votes, int vetoes);
int is_odd(int number);
int main(void)
{
	return may_pass(3, 0) && !may_pass(2, 0) && is_odd(1) && !is_odd(4)
		       ? 0
		       : 1;
}
C
cat >"$tree/configure" <<'SH'
#!/bin/sh
cat >Makefile <<'MAKE'
srcdir = ..
tests/unit/vote/test_rule: librule.a ../src/test_rule.c
	mkdir -p $(@D) && cc -o $@ ../src/test_rule.c librule.a
librule.a: src/rule.o src/odd.o
	ar cr librule.a src/rule.o src/odd.o
src/rule.o: ../src/vote/rule.c
	mkdir -p src && cc -c -o src/rule.o ../src/vote/rule.c
src/odd.o: ../src/vote/odd.c
	mkdir -p src && cc -c -o src/odd.o ../src/vote/odd.c
print-tests:
	@echo tests/unit/vote/test_rule
MAKE
SH
chmod +x "$tree/configure"
git -C "$tree" init -q && git -C "$tree" add -A &&
	git -C "$tree" -c user.name=t -c user.email=t@example.org \
		commit -qm first
cp -r "$tree" "$work/before"

mutants --list src/vote/rule.c && [ "$(cat "$work/out")" = \
"src/vote/rule.c:7: if ([votes <= table[0] || vetoes > 0 -> false])
src/vote/rule.c:7: if ([votes <= table[0] || vetoes > 0 -> true])
src/vote/rule.c:7: if (votes [<= -> >] table[0] ||
src/vote/rule.c:7: if (votes [<= -> <] table[0] ||
src/vote/rule.c:7: if (votes <= table[0] [|| -> &&]
src/vote/rule.c:7: if ([votes <= table[0] -> false] ||
src/vote/rule.c:8: [vetoes > 0 -> false])
src/vote/rule.c:8: vetoes [> -> <=] 0)
src/vote/rule.c:8: vetoes [> -> >=] 0)
src/vote/rule.c:8: vetoes > [0 -> 1])" ]
result $? "only code inside functions is mutated"

mutants --jobs 1 src/vote/odd.c src/vote/rule.c &&
	grep -q '^13 of 13 mutants .*: 11 detected, 2 survived, 0' "$work/out" && [ "$(grep -c '^src' "$work/out")" = 2 ] &&
	grep -qF 'src/vote/rule.c:8: [vetoes > 0 -> false])' "$work/out" &&
	grep -qF 'src/vote/rule.c:8: vetoes > [0 -> 1])' "$work/out"
result $? "exactly the surviving mutants are listed"

[ -z "$(ls "$TMPDIR")" ] && diff -r "$tree" "$work/before" >"$work/out"
result $? "the project is unchanged and the copies are removed"

sed -i 's/vetoes > 0)/vetoes > 5)/' "$tree/src/vote/rule.c"
mutants --list && [ "$(cut -d: -f1,2 "$work/out" | sort -u)" = src/vote/rule.c:8 ]
result $? "without a file, the changed lines are mutated"

! mutants --list --base HEAD src/vote/odd.c && mutants --list --base HEAD \
	src/vote/odd.c src/vote/rule.c:1-8 &&
	[ "$(cut -d: -f1,2 "$work/out" | sort -u)" = src/vote/rule.c:8 ]
result $? "with a file and a revision, only changed lines of that file are mutated"

mutants --list --count 3 && cp "$work/out" "$work/first" &&
	mutants --list --count 3 && cmp "$work/out" "$work/first" &&
	[ "$(wc -l <"$work/out")" = 3 ] &&
	mutants --list --count 3 --seed 2 && ! cmp -s "$work/out" "$work/first"
result $? "the same seed selects the same mutants"

# A test that passes on its first run. On later runs it writes its process ID
# and blocks.
cat >"$tree/src/test_rule.c" <<C
#include <stdio.h>
#include <unistd.h>
int main(void)
{
	FILE *f;
	if (access("$work/passed", F_OK) != 0)
		return fclose(fopen("$work/passed", "w"));
	f = fopen("$work/new", "w");
	fprintf(f, "%d", getpid());
	fclose(f);
	rename("$work/new", "$work/waits");
	return pause();
}
C
(cd "$tree" && exec scripts/mutants --jobs 1 src/vote/rule.c) >"$work/out" 2>&1 &
process=$!
while [ ! -e "$work/waits" ] && kill -0 $process 2>/dev/null; do
	sleep 0.1
done
kill $process
wait $process
[ $? = 130 ] && [ -z "$(ls "$TMPDIR")" ] &&
	! kill -0 "$(cat "$work/waits")" 2>/dev/null
result $? "on SIGTERM, mutants kills its tests and removes its copies"

echo "1..$number"
exit $failed
