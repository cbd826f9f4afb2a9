noinst_LIBRARIES += libstatesync.a
libstatesync_a_SOURCES = \
	src/statesync/anchor_audit.c \
	src/statesync/chain_anchor.c \
	src/statesync/download.c \
	src/statesync/epoch_proofs.c src/statesync/epoch_proofs.h \
	src/statesync/full_history.c \
	src/statesync/install.c \
	src/statesync/join.c src/statesync/join.h \
	src/statesync/message.h \
	src/statesync/offers.c \
	src/statesync/own_batches.c src/statesync/own_batches.h \
	src/statesync/peers.c src/statesync/peers.h \
	src/statesync/steps.h \
	src/statesync/trust_anchor.c
libstatesync_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
EXTRA_DIST += src/statesync/README.md
