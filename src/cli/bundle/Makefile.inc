libcli_a_SOURCES += \
	src/cli/bundle/bundle.c src/cli/bundle/bundle.h \
	src/cli/bundle/facts.c src/cli/bundle/facts.h \
	src/cli/bundle/scrub.c src/cli/bundle/scrub.h \
	src/cli/bundle/tar.c src/cli/bundle/tar.h
EXTRA_DIST += src/cli/bundle/README.md
