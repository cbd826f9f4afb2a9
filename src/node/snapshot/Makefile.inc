libnode_a_SOURCES += \
	src/node/snapshot/answer.c \
	src/node/snapshot/file.c src/node/snapshot/file.h \
	src/node/snapshot/message.h \
	src/node/snapshot/snapshots.c src/node/snapshot/snapshots.h
EXTRA_DIST += src/node/snapshot/README.md
