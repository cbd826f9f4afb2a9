#!/bin/sh
# Tests of the Debian maintainer scripts in a temporary root directory, and of
# the package's version and dependencies. scripts/package-check tests the built
# package.
set -u

root=$(cd "$(dirname "$0")/../../.." && pwd)
debian=$root/contrib/debian
if [ ! -e /usr/share/debconf/confmodule ]; then
	echo "skipped: debconf is missing"
	exit 77
fi
# Scripts that ignored DPKG_ROOT would modify this machine's own node.
for script in postinst postrm; do
	[ "$(grep -cE '^(data|etc)=\$\{DPKG_ROOT:-\}/' "$debian/$script")" = 2 ] ||
		exit 99
done

work=$(mktemp -d) || exit 99
trap 'rm -rf "$work"' EXIT
export DPKG_ROOT="$work/machine" DEBIAN_HAS_FRONTEND=1
data=$DPKG_ROOT/var/lib/bcai-gov
etc=$DPKG_ROOT/etc/bcai-gov
number=0
failed=0

mkdir "$work/bin"
for program in adduser chown; do
	printf '#!/bin/sh\n' >"$work/bin/$program"
	chmod +x "$work/bin/$program"
done

# Only the node and its backups are enabled.
printf '#!/bin/sh\necho "$*" | grep -qE "govd|backup"\n' >"$work/bin/systemctl"
printf '#!/bin/sh\necho "$*" >>"%s"\n' "$work/started" >"$work/bin/deb-systemd-invoke"
chmod +x "$work/bin/"*

holds() {
	number=$((number + 1))
	rm -rf "$DPKG_ROOT"
	mkdir -p "$DPKG_ROOT/usr/share/bcai-gov"
	cp "$root/contrib/config.yaml" "$DPKG_ROOT/usr/share/bcai-gov"
	(
		set -ex
		"$2"
	) >"$work/out" 2>&1
	code=$?
	if [ $code -eq 0 ]; then
		echo "ok $number - $1"
	else
		echo "not ok $number - $1"
		sed 's/^/# /' "$work/out"
		failed=1
	fi
}

# run REPLY SCRIPT ARGUMENT...: debconf returns REPLY to every request.
run() {
	reply=$1 script=$2
	shift 2
	yes "$reply" | PATH=$work/bin:$PATH sh "$debian/$script" "$@" \
		>"$work/asked" 2>"$work/said"
}

a_node() {
	run 0 postinst configure
	mkdir "$data/keys"
	echo key | tee "$data/keys/node.key" >"$data/keys/sign.log"
	echo "keep: 90d" >>"$etc/config.yaml"
}

has_keys() {
	[ -s "$data/keys/node.key" ] && [ -s "$data/keys/sign.log" ]
}

fresh() {
	run 0 postinst configure
	cmp "$root/contrib/config.yaml" "$etc/config.yaml"
	[ "$(readlink "$data/config.yaml")" = /etc/bcai-gov/config.yaml ]
}

by_hand() {
	mkdir -p "$data"
	echo "keep: 90d" >"$data/config.yaml"
	run 0 postinst configure
	[ ! -e "$etc/config.yaml" ]
	run "0 false" postrm purge
	grep -x "keep: 90d" "$data/config.yaml"
}

upgrade_and_remove() {
	a_node
	run "0 true" postrm upgrade 2
	run "0 true" postinst configure 1
	run "0 true" postrm remove
	has_keys
	grep -x "keep: 90d" "$etc/config.yaml"
	[ -L "$data/config.yaml" ]
}

purge_no() {
	grep -x "Default: false" "$debian/templates"
	a_node
	for reply in "0 false" 0 "10 no such question" "30 true"; do
		run "$reply" postrm purge
		has_keys
		grep "stay in /var/lib/bcai-gov" "$work/said"
	done
	run 0 postinst configure
	grep -x "keep: 90d" "$etc/config.yaml"
	[ -L "$data/config.yaml" ]
}

reinstall() {
	mkdir -p "$DPKG_ROOT/run/systemd/system"
	run 0 preinst install
	a_node
	run 0 preinst upgrade 1 2
	run 0 postinst configure 1
	[ ! -e "$work/started" ]
	run 0 preinst install 2 2
	run 0 postinst configure 2
	run 0 postinst configure 2
	[ "$(xargs <"$work/started")" = "start bcai-govd.service start bcai-gov-backup.timer" ]
}

purge_yes() {
	a_node
	mkdir "$DPKG_ROOT/disk"
	echo key | tee "$DPKG_ROOT/disk/payer.key" >"$etc/tls.key"
	ln -s "$DPKG_ROOT/disk" "$data/elsewhere"
	run "0 true" postrm purge
	grep "INPUT critical $(sed -n 's/^Template: //p' "$debian/templates")" \
		"$work/asked"
	[ ! -e "$data" ]
	[ -s "$DPKG_ROOT/disk/payer.key" ]
	[ "$(ls "$etc")" = tls.key ]
}

purge_broken_off() {
	a_node
	mkfifo "$DPKG_ROOT/answers"
	exec 4<>"$DPKG_ROOT/answers"
	sh "$debian/postrm" purge <&4 | {
		read -r _
		cp "$etc/config.yaml" "$work/at-the-question" || true
		echo "10 no answer" >&4
		echo 0 >&4
		cat
	}
	grep -x "keep: 90d" "$work/at-the-question"
}

purge_unused() {
	run 0 postinst configure
	run "0 false" postrm purge
	[ ! -s "$work/asked" ]
	[ ! -e "$data" ]
}

lists() {
	version=$(sed -n 's/^AC_INIT(.*, \[\(.*\)\])$/\1/p' "$root/configure.ac")
	head -n 1 "$debian/changelog" | grep -F "bcai-gov ($version) "
	sed -n '/^libc6/d; s/^\([a-z0-9-]*-dev\)\b.*/\1/p' "$root/packages.txt" |
		sort >"$work/needed"
	sed -n 's/^ \([a-z0-9-]*-dev\)\b.*,$/\1/p' "$debian/control" | sort |
		comm -23 "$work/needed" - >"$work/missing"
	[ -s "$work/needed" ]
	diff /dev/null "$work/missing"
}

holds "an installation links the data directory to /etc" fresh
holds "a node that was set up manually keeps its configuration" by_hand
holds "an upgrade and a removal keep the keys and the configuration" upgrade_and_remove
holds "an unconfirmed purge keeps the keys and the configuration" purge_no
holds "only a reinstallation starts the enabled units" reinstall
holds "a confirmed purge deletes the data directory but no foreign files" purge_yes
holds "a purge deletes nothing before it prompts" purge_broken_off
holds "a purge does not prompt if no node was set up" purge_unused
holds "the package's version and libraries match the project's" lists
exit $failed
