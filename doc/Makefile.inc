EXTRA_DIST += $(srcdir)/doc/*.md doc/adr doc/guide doc/images doc/internals \
	doc/operations doc/reference doc/spec

# What the pages say in tables is what the code says.
if HAVE_CMOCKA
check_PROGRAMS += test_spec
TESTS += test_spec
test_spec_SOURCES = tests/unit/ledger/test_spec.c
test_spec_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_spec_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)
endif
