check_PROGRAMS += nodesim
nodesim_SOURCES = \
	$(VOUCH_FIXTURE) \
	tests/daemon/programs/byzantine.c \
	tests/nodesim/admission.c \
	tests/nodesim/admission.h \
	tests/nodesim/bridge.c \
	tests/nodesim/bridge.h \
	tests/nodesim/clients.c \
	tests/nodesim/clients.h \
	tests/nodesim/clock.c \
	tests/nodesim/crowd.c \
	tests/nodesim/crowd.h \
	tests/nodesim/database.c \
	tests/nodesim/directed.c \
	tests/nodesim/directed.h \
	tests/nodesim/disk.c \
	tests/nodesim/disk.h \
	tests/nodesim/endpoints.c \
	tests/nodesim/endpoints.h \
	tests/nodesim/evm.c \
	tests/nodesim/evm.h \
	tests/nodesim/evm_faults.c \
	tests/nodesim/evm_faults.h \
	tests/nodesim/evm_rpc.c \
	tests/nodesim/evm_rpc.h \
	tests/nodesim/faults.c \
	tests/nodesim/faults.h \
	tests/nodesim/gateway.c \
	tests/nodesim/gateway.h \
	tests/nodesim/growth.c \
	tests/nodesim/growth.h \
	tests/nodesim/host.c \
	tests/nodesim/host.h \
	tests/nodesim/keys.c \
	tests/nodesim/keys.h \
	tests/nodesim/late_copy.c \
	tests/nodesim/late_copy.h \
	tests/nodesim/latency.c \
	tests/nodesim/latency.h \
	tests/nodesim/light_client.c \
	tests/nodesim/light_client.h \
	tests/nodesim/liveness.c \
	tests/nodesim/liveness.h \
	tests/nodesim/loop.c \
	tests/nodesim/loop.h \
	tests/nodesim/main.c \
	tests/nodesim/memo.c \
	tests/nodesim/net_api.c \
	tests/nodesim/network.c \
	tests/nodesim/network.h \
	tests/nodesim/operator.c \
	tests/nodesim/operator.h \
	tests/nodesim/oracle.c \
	tests/nodesim/oracle.h \
	tests/nodesim/payments.c \
	tests/nodesim/payments.h \
	tests/nodesim/planted.c \
	tests/nodesim/planted.h \
	tests/nodesim/readback.c \
	tests/nodesim/readback.h \
	tests/nodesim/recovery.c \
	tests/nodesim/recovery.h \
	tests/nodesim/reports.c \
	tests/nodesim/reports.h \
	tests/nodesim/rpc_client.c \
	tests/nodesim/rpc_client.h \
	tests/nodesim/run.c \
	tests/nodesim/run.h \
	tests/nodesim/scenario.h \
	tests/nodesim/sealed.c \
	tests/nodesim/sealed.h \
	tests/nodesim/search.c \
	tests/nodesim/secret.c \
	tests/nodesim/secret.h \
	tests/nodesim/secret_time.c \
	tests/nodesim/sim.c \
	tests/nodesim/sim.h \
	tests/nodesim/task.c \
	tests/nodesim/task.h \
	tests/nodesim/test_attacks.c \
	tests/nodesim/test_bridge.c \
	tests/nodesim/test_epochs.c \
	tests/nodesim/test_monitoring.c \
	tests/nodesim/test_pacing.c \
	tests/nodesim/test_pauses.c \
	tests/nodesim/test_forwarding.c \
	tests/nodesim/test_readback.c \
	tests/nodesim/test_recovery.c \
	tests/nodesim/test_restarts.c \
	tests/nodesim/test_sealed.c \
	tests/nodesim/test_secret.c \
	tests/nodesim/test_slowness.c \
	tests/nodesim/test_submissions.c \
	tests/nodesim/threads.c \
	tests/nodesim/world.c \
	tests/nodesim/world.h
nodesim_LDADD = libgenerator.a libnode.a libbridge.a $(CLI_LIBS)
nodesim_LDFLAGS = $(AM_LDFLAGS) -Wl,@nodesim.wraps
EXTRA_nodesim_DEPENDENCIES = nodesim.wraps
CLEANFILES += nodesim.wraps

nodesim.wraps: $(nodesim_SOURCES)
	$(AM_V_GEN)(cd $(srcdir) && \
		sed -n 's/^WRAP(\(.*\));$$/--wrap=\1/p' $(nodesim_SOURCES)) >$@
