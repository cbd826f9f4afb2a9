EXTRA_DIST += tests/chain/README.md tests/chain/run \
	tests/chain/lib/chain.py \
	tests/chain/lib/rpcproxy.py \
	tests/chain/test_cast.py \
	tests/chain/test_follower.py \
	tests/chain/test_profiles.py \
	tests/chain/test_rpc.py \
	tests/chain/test_sender.py

check_PROGRAMS += tests/chain/chain_tool
tests_chain_chain_tool_SOURCES = tests/chain/chain_tool.c
tests_chain_chain_tool_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
tests_chain_chain_tool_LDADD = $(CHAIN_LIBS)

check_PROGRAMS += tests/chain/codec_tool
tests_chain_codec_tool_SOURCES = tests/chain/codec_tool.c
tests_chain_codec_tool_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
tests_chain_codec_tool_LDADD = $(CHAIN_LIBS)
