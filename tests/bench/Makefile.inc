EXTRA_DIST += tests/bench/README.md tests/bench/idle_disk.py tests/bench/page.py \
	tests/bench/backup_encryption.py
EXTRA_DIST += tests/bench/run tests/bench/history.py tests/bench/statutes.py \
	tests/bench/readers.py tests/bench/catchup.py tests/bench/test_floor.sh

check_PROGRAMS += tests/bench/lists
tests_bench_lists_SOURCES = tests/bench/lists.c
tests_bench_lists_LDADD = libdb.a libadmin.a libmonitor.a $(GENESIS_LIBS) $(STORAGE_LIBS) \
	$(PROTO_LIBS) $(JANSSON_LIBS) $(EV_LIBS)

check_PROGRAMS += tests/bench/floor
TESTS += tests/bench/test_floor.sh
tests_bench_floor_SOURCES = tests/bench/floor.c
tests_bench_floor_CFLAGS = $(AM_CFLAGS) $(ZMQ_CFLAGS)
tests_bench_floor_LDADD = $(CRYPTO_LIBS) $(ZMQ_LIBS) $(PTHREAD_LIBS)

check_PROGRAMS += tests/bench/checking
tests_bench_checking_SOURCES = tests/bench/checking.c
tests_bench_checking_LDADD = $(tests_bench_lists_LDADD)

check_PROGRAMS += tests/bench/availability
tests_bench_availability_SOURCES = tests/bench/availability.c
tests_bench_availability_LDADD = $(tests_bench_lists_LDADD)

check_PROGRAMS += tests/bench/marking
tests_bench_marking_SOURCES = tests/bench/marking.c
tests_bench_marking_LDADD = $(PROTO_LIBS) $(LEDGER_LIBS)

EXTRA_DIST += tests/bench/hidden.py tests/bench/meeting.py tests/bench/secret_vote.py
EXTRA_DIST += tests/bench/burst.py tests/bench/signed_record.py tests/bench/slow_catchup.py
SECRET_SAMPLE = tests/unit/support/secret_sample.c tests/unit/support/secret_sample.h
check_PROGRAMS += tests/bench/hidden-proofs
tests_bench_hidden_proofs_SOURCES = tests/bench/hidden_proofs.c $(SECRET_SAMPLE)
tests_bench_hidden_proofs_LDADD = $(tests_bench_lists_LDADD)

EXTRA_DIST += tests/bench/hall.py tests/bench/phones

EXTRA_DIST += tests/bench/token_holders.py
check_PROGRAMS += tests/bench/holder-requests
tests_bench_holder_requests_SOURCES = tests/bench/holder_requests.c
tests_bench_holder_requests_LDADD = $(tests_bench_lists_LDADD)

check_PROGRAMS += tests/bench/abuse
tests_bench_abuse_SOURCES = tests/bench/abuse.c
tests_bench_abuse_LDADD = $(PROTO_LIBS) $(LEDGER_LIBS)

EXTRA_DIST += tests/bench/members.py tests/bench/pairs.py tests/bench/wan.py tests/bench/etcd.py
check_PROGRAMS += tests/bench/delay-proxy
tests_bench_delay_proxy_SOURCES = tests/bench/delay_proxy.c
tests_bench_delay_proxy_LDADD = libbase.a

check_PROGRAMS += tests/bench/scale
tests_bench_scale_SOURCES = tests/bench/scale.c \
	tests/bench/scale_costs.c tests/bench/scale_costs.h $(SIM_SCALE)
tests_bench_scale_LDFLAGS = $(SIM_WRAP)
tests_bench_scale_LDADD = $(SIM_LIBS) $(ZMQ_LIBS)

EXTRA_DIST += tests/bench/election.py
check_PROGRAMS += tests/bench/election-state
tests_bench_election_state_SOURCES = tests/bench/election_state.c
tests_bench_election_state_LDADD = $(tests_bench_lists_LDADD)

EXTRA_DIST += tests/bench/interfaces tests/bench/loop_pause.c
check_DATA += tests/bench/loop_pause.so
CLEANFILES += tests/bench/loop_pause.so

# make bench, or make bench FIGURES="limit idle"
.PHONY: bench
bench: all tests/bench/bench_governance$(EXEEXT) \
	tests/bench/bench_storage$(EXEEXT) tests/bench/lists$(EXEEXT) \
	tests/bench/closing$(EXEEXT) tests/bench/floor$(EXEEXT) \
	tests/bench/checking$(EXEEXT) tests/bench/abuse$(EXEEXT) \
	tests/bench/delay-proxy$(EXEEXT) tests/bench/scale$(EXEEXT) \
	tests/bench/marking$(EXEEXT) tests/bench/hidden-proofs$(EXEEXT) \
	tests/bench/election-state$(EXEEXT) nodesim$(EXEEXT) \
	tests/bench/holder-requests$(EXEEXT) tests/bench/loop_pause.so \
	tests/bench/counting$(EXEEXT) tests/daemon/programs/clockstep.so
	$(srcdir)/tests/bench/run $(builddir) $(FIGURES)
