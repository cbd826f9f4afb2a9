#!/bin/sh
# Tests of scripts/lint in a small temporary tree: which files it checks, and
# how it updates scripts/lint-older.
set -u

scripts=$(cd "$(dirname "$0")/../../../scripts" && pwd)
work=$(mktemp -d) || exit 99
trap 'rm -rf "$work"' EXIT
export HOME="$work" XDG_CACHE_HOME="$work" GIT_CONFIG_GLOBAL=/dev/null
unset MAKEFLAGS MFLAGS MAKELEVEL
number=0
failed=0

if ! command -v clang-tidy-14 >/dev/null; then
	echo "skipped: clang-tidy-14 is not installed, and other versions report" \
		"other findings"
	exit 77
fi
for tool in python3 git make shellcheck mypy; do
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

lint() {
	"$work/tree/scripts/lint" "$@" >"$work/out" 2>&1
}

commit() {
	git -C "$work/tree" add -A && git -C "$work/tree" -c user.name=t \
		-c user.email=t@example.org commit -qm "$1"
}

# Simulate an unreachable npm registry.
mkdir "$work/bin"
printf '#!/bin/sh\necho npm error code ENOTFOUND >&2\nexit 1\n' >"$work/bin/npm"
chmod +x "$work/bin/npm"
export PATH="$work/bin:$PATH"

# The listed files have the same defects as the new files added below. The
# Makefile only supplies the compiler flags; nothing is compiled.
tree=$work/tree
mkdir -p "$tree/scripts" "$tree/src/base" "$tree/build/src/.deps"
cp -r "$scripts/lint" "$scripts/lint.h" "$scripts/sources" "$scripts/ruff" \
	"$scripts/npm-packages" "$scripts/web" "$tree/scripts"
cp "$scripts/../.clang-tidy" "$tree"
: >"$tree/configure.ac"
echo 'enum err { ERR_OK };' >"$tree/src/base/error.h"
cat >"$tree/src/old.c" <<'C'
int first_of_the_older(const int *numbers);
int first_of_the_older(const int *numbers)
{
	if (!numbers)
		return *numbers + WANTED;
	return numbers[0];
}
C
cat >"$tree/build/Makefile" <<'MAKE'
src/old.o: ../src/old.c
	cc -I../src -DWANTED=1 -MF src/old.d -c -o src/old.o ../src/old.c
MAKE
echo 'src/old.o: ../src/old.c' >"$tree/build/src/.deps/old.Po"
printf '#!/bin/sh\nread name\n' >"$tree/src/old.sh"
printf '/build\n' >"$tree/.gitignore"
printf '%s\n' scripts/lint scripts/lint.h scripts/sources src/base/error.h \
	src/old.c src/old.sh scripts/npm-packages >"$tree/scripts/lint-older"
git -C "$tree" init -q && commit first

lint && [ "$(grep -c '^ok: .*, 0 files$' "$work/out")" = 7 ]
result $? "files in lint-older are not linted"

cp "$tree/src/old.c" "$tree/src/new.c"
echo 'extern int __of_the_library;' >>"$tree/src/new.c"
cp "$tree/src/old.sh" "$tree/src/new.sh"
mkdir "$tree/tests"
echo 'x: int = "one"' >"$tree/src/new.py"
cp "$tree/src/new.py" "$tree/tests/new.py"
lint
[ $? = 1 ] && ! grep -q old "$work/out" &&
	grep -q '^src/new.c:5:.*\[clang-analyzer-core.NullDereference' \
		"$work/out" &&
	grep -q '^src/new.c:8:.*reserved-identifier' "$work/out" &&
	grep -q '^src/new.sh:2:.*\[SC2162\]' "$work/out" &&
	grep -q '^src/new.py:1: error:.*\[assignment\]' "$work/out" &&
	! grep -q '^tests/new.py' "$work/out" &&
	[ "$(grep -c '^not ok: ' "$work/out")" = 3 ]
result $? "each new file is checked by its linter, and mypy ignores tests"

grep -qx 'ok: ruff, 2 files # SKIP npm cannot install ruff: ENOTFOUND' "$work/out"
result $? "ruff is reported as skipped if the registry is unreachable"

mkdir -p "$tree/src/web/vendor"
touch "$tree/src/web/ours.js" "$tree/src/web/vendor/theirs.js"
lint "$tree/src/web/ours.js" "$tree/src/web/vendor/theirs.js" &&
	grep -q '^ok: eslint, 1 files # SKIP npm cannot install' "$work/out" &&
	grep -q '^ok: tsc, 1 files # SKIP npm cannot install' "$work/out"
result $? "eslint and tsc are skipped too, and ignore vendored modules"

rm -r "$tree/src/web" "$tree/tests" "$tree/src/new."*
mkdir "$tree/src/room"
mv "$tree/src/old.c" "$tree/src/room/moved.c"
lint
[ $? = 1 ] && grep -q '^scripts/lint-older:5: src/old.c does not exist' \
	"$work/out"
result $? "a missing file in lint-older is reported as an error"

printf '#!/bin/sh\necho "nobody ever wrote these words before"\n' \
	>"$tree/src/fresh.sh"
lint --older && [ "$(cat "$work/out")" = "added src/room/moved.c
removed src/old.c" ] && [ "$(cat "$tree/scripts/lint-older")" = "scripts/lint
scripts/lint.h
scripts/npm-packages
scripts/sources
src/base/error.h
src/old.sh
src/room/moved.c" ]
result $? "--older follows a moved file and adds no new code"

cat >"$tree/src/errors.c" <<'C'
#include "base/error.h"
C
rm -rf "$tree/.git"
lint --build "$tree/nowhere" &&
	grep -q '^ok: shellcheck, 1 files$' "$work/out" &&
	grep -q '^ok: clang-tidy, 1 files # SKIP nothing is built' "$work/out"
result $? "lint works without git, and skips C without a build"

echo "1..$number"
exit $failed
