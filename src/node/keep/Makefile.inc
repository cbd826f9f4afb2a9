libnode_a_SOURCES += \
	src/node/keep/compaction.c src/node/keep/compaction.h \
	src/node/keep/forecast.c src/node/keep/forecast.h \
	src/node/keep/keep.c src/node/keep/keep.h \
	src/node/keep/parts.h \
	src/node/keep/prune.c src/node/keep/prune.h \
	src/node/keep/reclaim.c \
	src/node/keep/usage.c
EXTRA_DIST += src/node/keep/README.md
