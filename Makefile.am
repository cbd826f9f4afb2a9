ACLOCAL_AMFLAGS = -I m4
# Test programs should use these flags, without _CFLAGS of their own. Automake
# compiles a shared fixture again for every program that has its own flags.
AM_CFLAGS = $(OUR_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS) $(PROTOBUF_C_CFLAGS) \
	$(SODIUM_CFLAGS)
AM_LDFLAGS = $(OUR_LDFLAGS)
AM_CPPFLAGS = -D_GNU_SOURCE= -I$(srcdir)/src -I$(srcdir) -I$(builddir)

bin_PROGRAMS =
noinst_LIBRARIES =
noinst_PROGRAMS =
check_PROGRAMS =
check_LIBRARIES =
TESTS =
EXTRA_DIST = README.md CONTRIBUTING.md SECURITY.md LICENSE \
	packages.txt packages-test.txt \
	packages-soak.txt packages-deb.txt .clang-format .clang-tidy \
	.gitattributes
BUILT_SOURCES =
check_DATA =
CLEANFILES =
MOSTLYCLEANFILES =
dist_man_MANS =
man_MANS =

# One library per directory. A library may use only the libraries before it
# (scripts/check-layers has the complete table).
include src/base/Makefile.inc
include src/monitor/Makefile.inc
include src/crypto/Makefile.inc
include src/counting/Makefile.inc
include src/recovery/Makefile.inc
include src/governance/Makefile.inc
include src/governance/members/Makefile.inc
include src/governance/power/Makefile.inc
include src/chain/Makefile.inc
include consensus/Makefile.inc
include src/ledger/Makefile.inc
include proto/Makefile.inc
include src/storage/Makefile.inc
include net/Makefile.inc
include src/web/Makefile.inc
include src/web/dashboard/Makefile.inc
include src/web/election/Makefile.inc
include src/web/holder/Makefile.inc
include src/web/me/Makefile.inc
include src/web/offline/Makefile.inc
include src/web/protocol/Makefile.inc
include src/web/vendor/Makefile.inc
include src/admin/Makefile.inc
include src/admin/proven/Makefile.inc
include src/http/Makefile.inc
include src/db/Makefile.inc
include src/config/Makefile.inc
include src/backup/Makefile.inc
include src/statesync/Makefile.inc
# The libraries that the daemon and the command line share.
SHARED_LIBS = libstatesync.a libbackup.a libconfig.a libdb.a librecovery.a
include src/bridge/Makefile.inc
include src/node/Makefile.inc
include src/node/archive/Makefile.inc
include src/node/monitor/Makefile.inc
include src/node/notify/Makefile.inc
include src/cli/Makefile.inc
include src/cli/mail/Makefile.inc
include src/cli/postgres/Makefile.inc
include src/cli/report/Makefile.inc
include src/cli/server/Makefile.inc
include src/cli/elections/Makefile.inc
include src/cli/fleet/Makefile.inc
include src/cli/remote/Makefile.inc
include src/cli/bundle/Makefile.inc
include tests/Makefile.inc
include scripts/Makefile.inc
include contracts/Makefile.inc
include contrib/Makefile.inc
include doc/Makefile.inc

# For scripts that run a part of them.
print-tests:
	@echo $(TESTS)
print-programs:
	@echo $(check_PROGRAMS) $(check_SCRIPTS) $(check_DATA)
.PHONY: print-tests print-programs

# Without cmocka most tests are missing, and the sums above this line read like
# a full pass.
if !HAVE_CMOCKA
TESTS += tests/unit/scripts/without_cmocka.sh
check-local: check-TESTS
	@echo "make check: NOT COMPLETE. cmocka is missing, so" \
		"$(words $(wildcard $(srcdir)/tests/unit/*/test_*.c \
		$(srcdir)/tests/unit/*/*/test_*.c)) files of" \
		"unit tests were left out. Install libcmocka-dev, configure again."
endif
