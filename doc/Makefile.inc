EXTRA_DIST += $(srcdir)/doc/*.md doc/adr doc/guide doc/images doc/internals \
	doc/operations doc/reference doc/spec
