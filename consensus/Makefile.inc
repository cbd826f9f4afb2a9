noinst_LIBRARIES += libconsensus.a
CONSENSUS_SOURCES = \
	consensus/block.c consensus/block.h \
	consensus/certificate.c consensus/certificate.h \
	consensus/clocks.c consensus/clocks.h \
	consensus/consensus.c consensus/consensus.h \
	consensus/electorate.c consensus/electorate.h \
	consensus/evidence.c consensus/evidence.h \
	consensus/latency.c \
	consensus/mutant.h \
	consensus/output.c \
	consensus/reasons.c consensus/reasons.h \
	consensus/recall.c \
	consensus/receive.c \
	consensus/recover.c \
	consensus/rules.c \
	consensus/sign.c \
	consensus/state.h \
	consensus/timers.c \
	consensus/views.c consensus/views.h \
	consensus/votes.c consensus/votes.h
libconsensus_a_SOURCES = $(CONSENSUS_SOURCES)
EXTRA_DIST += consensus/README.md
