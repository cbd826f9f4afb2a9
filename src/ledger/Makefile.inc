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
	src/ledger/successor.c src/ledger/successor.h \
	src/ledger/treestream.c src/ledger/treestream.h \
	src/ledger/tx.c src/ledger/tx.h \
	src/ledger/vote_cut.c src/ledger/vote_cut.h \
	src/ledger/vouch.c src/ledger/vouch.h

EXTRA_DIST += src/ledger/README.md

LEDGER_LIBS = libledger.a libconsensus.a libgovernance.a libcounting.a $(CRYPTO_LIBS)

noinst_LIBRARIES += libgenesis.a
libgenesis_a_SOURCES = src/admin/json/genesis_json.c src/admin/json/genesis_json.h
GENESIS_LIBS = libgenesis.a $(LEDGER_LIBS)
