EXTRA_DIST += $(srcdir)/doc/*.md doc/adr doc/guide doc/images doc/internals \
	doc/operations doc/reference doc/spec

# test_spec compares the tables of the specifications with the code.
if HAVE_CMOCKA
check_PROGRAMS += test_spec
TESTS += test_spec
test_spec_SOURCES = tests/unit/ledger/test_spec.c
test_spec_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)
endif
