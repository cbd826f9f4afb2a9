#!/bin/sh
# Print the commit of a source tree: 12 hex digits, followed by "-dirty" if the
# tree is modified. Print nothing if the commit is unknown.
#
# usage: commit-id.sh TREE
#        commit-id.sh TREE COPY    record the commit of TREE in COPY instead
#
# A copy without git history, such as the tarball, has the file .commit-id: the
# commit on the first line, then checksums of the programs' sources, which
# reveal later edits. That file takes precedence over git, because a repository
# into which a tarball was imported has unrelated commits.
set -eu

from_record() {
	commit=$(head -n 1 .commit-id | grep -Ex '[0-9a-f]{12}(-dirty)?') ||
		return 0
	if tail -n +2 .commit-id | sha256sum -c >/dev/null 2>&1; then
		echo "$commit"
	else
		echo "${commit%-dirty}-dirty"
	fi
}

# Naming the repository keeps git from searching the parent directories, and
# works in another user's checkout, as in "sudo make install". Without optional
# locks git writes nothing there.
tree_git() {
	GIT_OPTIONAL_LOCKS=0 git --git-dir=.git --work-tree=. "$@" 2>/dev/null
}

from_git() {
	# Set by git for hooks and "rebase --exec", maybe for another repository.
	unset GIT_INDEX_FILE GIT_COMMON_DIR GIT_OBJECT_DIRECTORY
	commit=$(tree_git rev-parse --verify HEAD) &&
		changes=$(tree_git status --porcelain --untracked-files=no) ||
		return 0
	printf '%.12s%s\n' "$commit" "${changes:+-dirty}"
}

id=$(cd "$1" && if [ -e .commit-id ]; then from_record; else from_git; fi)
if [ $# -eq 1 ]; then
	[ -z "$id" ] || echo "$id"
	exit 0
fi
cd "$2"
rm -f .commit-id
{
	echo "${id:-unknown}"
	find Makefile.am configure.ac consensus m4 net proto src -type f \
		-exec sha256sum {} + | LC_ALL=C sort -k 2
} >.commit-id
