# One module per line, to reduce merge conflicts.
noinst_LIBRARIES += libchain.a
libchain_a_SOURCES =
libchain_a_SOURCES += src/chain/abi.c src/chain/abi.h
libchain_a_SOURCES += src/chain/anchor_check.c src/chain/anchor_check.h
libchain_a_SOURCES += src/chain/anchor_file.c src/chain/anchor_file.h
libchain_a_SOURCES += src/chain/anchor_log.c src/chain/anchor_log.h
libchain_a_SOURCES += src/chain/anchor_reader.c src/chain/anchor_reader.h
libchain_a_SOURCES += src/chain/answer.c src/chain/answer.h
libchain_a_SOURCES += src/chain/artefacts.h
libchain_a_SOURCES += src/chain/batch_input.c src/chain/batch_input.h
libchain_a_SOURCES += src/chain/block_set.c src/chain/block_set.h
libchain_a_SOURCES += src/chain/budget.c src/chain/budget.h
libchain_a_SOURCES += src/chain/contracts.c src/chain/contracts.h
libchain_a_SOURCES += src/chain/call_result.c src/chain/call_result.h
libchain_a_SOURCES += src/chain/describe.c src/chain/describe.h
libchain_a_SOURCES += src/chain/endpoint_watch.c src/chain/endpoint_watch.h
libchain_a_SOURCES += src/chain/evm_tx.c src/chain/evm_tx.h
libchain_a_SOURCES += src/chain/fee_market.c src/chain/fee_market.h
libchain_a_SOURCES += src/chain/fees.c src/chain/fees.h
libchain_a_SOURCES += src/chain/follower.c src/chain/follower.h
libchain_a_SOURCES += src/chain/freshness.c src/chain/freshness.h
libchain_a_SOURCES += src/chain/gas_search.c src/chain/gas_search.h
libchain_a_SOURCES += src/chain/http.c src/chain/http.h
libchain_a_SOURCES += src/chain/http_handle.c src/chain/http_handle.h
libchain_a_SOURCES += src/chain/journal.c src/chain/journal.h
libchain_a_SOURCES += src/chain/limit.c src/chain/limit.h
libchain_a_SOURCES += src/chain/log_scan.c src/chain/log_scan.h
libchain_a_SOURCES += src/chain/logs.c src/chain/logs.h
libchain_a_SOURCES += src/chain/rlp.c src/chain/rlp.h
libchain_a_SOURCES += src/chain/bid.c src/chain/bid.h
libchain_a_SOURCES += src/chain/blocking.c src/chain/blocking.h
libchain_a_SOURCES += src/chain/rpc.c src/chain/rpc.h
libchain_a_SOURCES += src/chain/scan_allowance.c src/chain/scan_allowance.h
libchain_a_SOURCES += src/chain/sender.c src/chain/sender.h
libchain_a_SOURCES += src/chain/throttle.c src/chain/throttle.h
libchain_a_SOURCES += src/chain/terms.c src/chain/terms.h
libchain_a_SOURCES += src/chain/token_history.c src/chain/token_history.h
libchain_a_SOURCES += src/chain/token_votes.c src/chain/token_votes.h
libchain_a_SOURCES += src/chain/url.c src/chain/url.h
libchain_a_SOURCES += src/chain/values.c src/chain/values.h
libchain_a_SOURCES += src/chain/views.c src/chain/views.h
EXTRA_DIST += src/chain/README.md

# Embed the compiled contracts, so that a node needs no contract files.
noinst_PROGRAMS += gen-artefacts
gen_artefacts_SOURCES = src/chain/gen_artefacts.c
gen_artefacts_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
gen_artefacts_LDADD = $(JANSSON_LIBS)
nodist_libchain_a_SOURCES = src/chain/artefacts.c
CLEANFILES += src/chain/artefacts.c
# Oldest first.
RELEASED_CONTRACTS = \
	$(srcdir)/contracts/released/f22af8d.json \
	$(srcdir)/contracts/released/80ceb8d.json \
	$(srcdir)/contracts/released/f7d55c8.json \
	$(srcdir)/contracts/released/3c6a407.json
src/chain/artefacts.c: contracts/artefacts.json $(RELEASED_CONTRACTS) \
		gen-artefacts$(EXEEXT)
	$(AM_V_GEN)$(MKDIR_P) src/chain && \
		$(EMULATOR) ./gen-artefacts$(EXEEXT) \
			$(srcdir)/contracts/artefacts.json \
			$(RELEASED_CONTRACTS) >$@.new && mv $@.new $@

libchain_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS) $(CURL_CFLAGS)
CHAIN_LIBS = libchain.a $(GOVERNANCE_LIBS) $(JANSSON_LIBS) $(CURL_LIBS) \
	$(EV_LIBS)
