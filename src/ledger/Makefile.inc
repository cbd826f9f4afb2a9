noinst_LIBRARIES += libledger.a
libledger_a_SOURCES = \
	src/ledger/batch.c src/ledger/batch.h \
	src/ledger/batch_fault.c src/ledger/batch_fault.h \
	src/ledger/checkpoint.c src/ledger/checkpoint.h \
	src/ledger/electorates.c \
	src/ledger/epoch_seal.c src/ledger/epoch_seal.h \
	src/ledger/epochs.c src/ledger/epochs.h \
	src/ledger/genesis.c src/ledger/genesis.h \
	src/ledger/globals.c src/ledger/globals.h \
	src/ledger/judge.c src/ledger/judge.h \
	src/ledger/leaves.c src/ledger/leaves.h \
	src/ledger/ledger.c src/ledger/ledger.h \
	src/ledger/merkle.c src/ledger/merkle.h \
	src/ledger/pool.c src/ledger/pool.h \
	src/ledger/preset.c src/ledger/preset.h \
	src/ledger/receipt.c src/ledger/receipt.h \
	src/ledger/receipt_make.c \
	src/ledger/snapshot.c src/ledger/snapshot.h \
	src/ledger/statetree.c src/ledger/statetree.h \
	src/ledger/statetree_branch.c src/ledger/statetree_branch.h \
	src/ledger/statetree_parts.h src/ledger/statetree_pins.c \
	src/ledger/statetree_undo.c src/ledger/statetree_undo.h \
	src/ledger/stored.c src/ledger/stored.h \
	src/ledger/treestream.c src/ledger/treestream.h \
	src/ledger/tx.c src/ledger/tx.h \
	src/ledger/vote_cut.c src/ledger/vote_cut.h \
	src/ledger/vouch.c src/ledger/vouch.h

EXTRA_DIST += src/ledger/README.md

LEDGER_LIBS = libledger.a libconsensus.a libgovernance.a libcounting.a $(CRYPTO_LIBS)

noinst_LIBRARIES += libgenesis.a
libgenesis_a_SOURCES = src/admin/json/genesis_json.c src/admin/json/genesis_json.h
GENESIS_LIBS = libgenesis.a $(LEDGER_LIBS)

LEDGER_FIXTURE = tests/unit/support/ledger_fixture.c tests/unit/support/ledger_fixture.h
EPOCHS_FIXTURE = tests/unit/support/epochs_fixture.c tests/unit/support/epochs_fixture.h

if HAVE_CMOCKA
# The same twice: with the parameters of today, and with one more each.
check_PROGRAMS += release_now release_later
TESTS += tests/unit/scripts/test_releases.sh
EXTRA_DIST += tests/unit/scripts/test_releases.sh
release_now_SOURCES = tests/unit/support/release.c $(LEDGER_FIXTURE)
release_now_LDADD = $(GENESIS_LIBS) $(CMOCKA_LIBS)
release_later_SOURCES = $(release_now_SOURCES) $(libgovernance_a_SOURCES) \
	$(libledger_a_SOURCES) $(libgenesis_a_SOURCES) \
	tests/unit/support/later/governance/params_later.h
release_later_CPPFLAGS = -I$(srcdir)/tests/unit/support/later $(AM_CPPFLAGS)
release_later_LDADD = libconsensus.a libcounting.a $(CRYPTO_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_tx
TESTS += test_tx
test_tx_SOURCES = tests/unit/ledger/test_tx.c
test_tx_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_checkpoint
TESTS += test_checkpoint
test_checkpoint_SOURCES = tests/unit/ledger/test_checkpoint.c $(LEDGER_FIXTURE)
test_checkpoint_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_genesis
TESTS += test_genesis
test_genesis_SOURCES = tests/unit/ledger/test_genesis.c
test_genesis_LDADD = $(GENESIS_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_ledger
TESTS += test_ledger
test_ledger_SOURCES = tests/unit/ledger/test_ledger.c $(LEDGER_FIXTURE)
test_ledger_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_marked_ballots
TESTS += test_marked_ballots
test_marked_ballots_SOURCES = tests/unit/governance/test_marked_ballots.c \
	$(MEMBERS_FIXTURE)
test_marked_ballots_LDADD = $(test_ledger_LDADD)

check_PROGRAMS += test_budget
TESTS += test_budget
test_budget_SOURCES = tests/unit/ledger/test_budget.c $(MEMBERS_FIXTURE)
test_budget_LDADD = $(test_ledger_LDADD)

VOUCH_FIXTURE = tests/unit/support/vouch_fixture.c tests/unit/support/vouch_fixture.h

check_PROGRAMS += test_vouch
TESTS += test_vouch
test_vouch_SOURCES = tests/unit/ledger/test_vouch.c $(VOUCH_FIXTURE)
test_vouch_LDADD = $(test_ledger_LDADD)

check_PROGRAMS += test_judge
TESTS += test_judge
test_judge_SOURCES = tests/unit/ledger/test_judge.c $(LEDGER_FIXTURE) $(VOUCH_FIXTURE)
test_judge_LDADD = $(test_ledger_LDADD)

check_PROGRAMS += test_ledger_epochs
TESTS += test_ledger_epochs
test_ledger_epochs_SOURCES = tests/unit/ledger/test_ledger_epochs.c $(LEDGER_FIXTURE)
test_ledger_epochs_LDADD = $(test_ledger_LDADD)

check_PROGRAMS += test_epoch_seal
TESTS += test_epoch_seal
test_epoch_seal_SOURCES = tests/unit/ledger/test_epoch_seal.c
test_epoch_seal_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_epoch_proofs
TESTS += test_epoch_proofs
test_epoch_proofs_SOURCES = tests/unit/ledger/test_epoch_proofs.c $(EPOCHS_FIXTURE)
test_epoch_proofs_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_receipt
TESTS += test_receipt
test_receipt_SOURCES = tests/unit/ledger/test_receipt.c $(EPOCHS_FIXTURE)
test_receipt_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_statetree
TESTS += test_statetree
test_statetree_SOURCES = tests/unit/ledger/test_statetree.c
test_statetree_LDADD = libledger.a $(CRYPTO_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_statetree_pins
TESTS += test_statetree_pins
test_statetree_pins_SOURCES = tests/unit/ledger/test_statetree_pins.c
test_statetree_pins_LDADD = $(test_statetree_LDADD)

check_PROGRAMS += test_snapshot
TESTS += test_snapshot
test_snapshot_SOURCES = tests/unit/ledger/test_snapshot.c
test_snapshot_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_batch_fault
TESTS += test_batch_fault
test_batch_fault_SOURCES = tests/unit/ledger/test_batch_fault.c
test_batch_fault_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_merkle
TESTS += test_merkle
test_merkle_SOURCES = tests/unit/ledger/test_merkle.c
test_merkle_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)
endif
