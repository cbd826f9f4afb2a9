EXTRA_DIST += tests/chain/README.md $(srcdir)/tests/chain/*.py

check_PROGRAMS += tests/chain/chain_tool
tests_chain_chain_tool_SOURCES = tests/chain/chain_tool.c
tests_chain_chain_tool_LDADD = $(CHAIN_LIBS)

check_PROGRAMS += tests/chain/codec_tool
tests_chain_codec_tool_SOURCES = tests/chain/codec_tool.c
tests_chain_codec_tool_LDADD = $(CHAIN_LIBS)
