libcli_a_SOURCES += \
	src/cli/fleet/canvas.c src/cli/fleet/canvas.h \
	src/cli/fleet/fleet.c src/cli/fleet/fleet.h \
	src/cli/fleet/frame.c src/cli/fleet/frame.h \
	src/cli/fleet/pane.c src/cli/fleet/pane.h \
	src/cli/fleet/roots.c src/cli/fleet/roots.h \
	src/cli/fleet/terminal.c src/cli/fleet/terminal.h
EXTRA_DIST += src/cli/fleet/README.md
