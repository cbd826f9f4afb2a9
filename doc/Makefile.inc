EXTRA_DIST += doc/alerts.md \
	doc/architecture.md \
	doc/end-points.md \
	doc/metrics.md \
	doc/releases.md \
	doc/guide/join.md \
	doc/guide/dashboard.md \
	doc/guide/disk.md \
	doc/guide/capacity.md \
	doc/guide/security.md \
	doc/guide/availability.md \
	doc/guide/main-chain.md \
	doc/guide/member.md \
	doc/guide/operator.md \
	doc/guide/cooperative.md \
	doc/guide/postgres.md \
	doc/guide/remote.md \
	doc/guide/safeguards.md \
	doc/guide/files.md \
	doc/guide/tour.md \
	doc/adr/0019-proofs-under-the-certified-checkpoint.md \
	doc/adr/0020-a-third-of-the-weight-vouches.md \
	doc/adr/0021-crowds-of-ballots-are-stored-together.md \
	doc/adr/0022-small-payloads-go-into-the-sign-log.md \
	doc/adr/README.md \
	doc/adr/0001-state-root-at-checkpoints.md \
	doc/adr/0002-state-trie-keyed-by-account-index.md \
	doc/adr/0003-transaction-codec-in-proto.md \
	doc/adr/0004-accounts-and-nonces-apart.md \
	doc/adr/0005-two-batches-of-one-sequence.md \
	doc/adr/0006-state-tree-without-keyed-hashes.md \
	doc/adr/0007-carried-sums-and-two-walks.md \
	doc/adr/0008-what-accounts-had.md \
	doc/adr/0009-veto-and-emergency.md \
	doc/adr/0010-validators-speak-of-the-main-chain-in-the-ledger.md \
	doc/adr/0011-thresholds-from-recorded-votes.md \
	doc/adr/0012-views-that-last.md \
	doc/adr/0013-others-remember-what-a-key-signed.md \
	doc/adr/0014-an-epoch-ends-with-the-first-block-that-says-so.md \
	doc/adr/0015-ballots-leave-the-state.md \
	doc/adr/0017-a-member-is-an-account.md \
	doc/adr/0016-snapshots-are-subtrees-made-on-request.md

# What the pages say in tables is what the code says.
if HAVE_CMOCKA
check_PROGRAMS += test_spec
TESTS += test_spec
test_spec_SOURCES = tests/unit/test_spec.c
test_spec_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_spec_LDADD = $(LEDGER_LIBS) $(CMOCKA_LIBS)
endif
