noinst_LIBRARIES += librecovery.a
librecovery_a_SOURCES = \
	src/recovery/decision.c src/recovery/decision.h \
	src/recovery/gaps.c src/recovery/gaps.h \
	src/recovery/state.c src/recovery/state.h \
	src/recovery/step.c src/recovery/step.h
EXTRA_DIST += src/recovery/README.md
