SIM_WORLD = \
	tests/sim/actor.c \
	tests/sim/epochs.c \
	tests/sim/host.c \
	tests/sim/monitor.c \
	tests/sim/sim_mutant.c tests/sim/sim_mutant.h \
	tests/sim/world.c tests/sim/world.h
SIM_SCALE = $(SIM_WORLD) \
	tests/sim/scale/driver.c \
	tests/sim/scale/machine.c tests/sim/scale/model.h \
	tests/sim/scale/scale.c tests/sim/scale/scale.h
SIM_WRAP = $(AM_LDFLAGS) -Wl,--wrap=latency_certified
SIM_LIBS = libconsensus.a $(CRYPTO_LIBS)

check_PROGRAMS += sim sim_mutants twins
TESTS += sim twins tests/sim/test_mutants.sh tests/sim/test_model.sh

sim_SOURCES = tests/sim/sim.c tests/sim/seed.c tests/sim/seed.h $(SIM_WORLD)
sim_LDFLAGS = $(SIM_WRAP)
sim_LDADD = $(SIM_LIBS)

if HAVE_CMOCKA
check_PROGRAMS += test_sim_traces
TESTS += test_sim_traces
test_sim_traces_SOURCES = tests/sim/test_traces.c \
	tests/sim/seed.c tests/sim/seed.h $(SIM_WORLD)
test_sim_traces_LDFLAGS = $(SIM_WRAP)
test_sim_traces_LDADD = $(SIM_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_sim_scale
TESTS += test_sim_scale
test_sim_scale_SOURCES = tests/sim/scale/test_scale.c $(SIM_SCALE)
test_sim_scale_LDFLAGS = $(SIM_WRAP)
test_sim_scale_LDADD = $(SIM_LIBS) $(CMOCKA_LIBS)
endif

# The core with selectable deliberate bugs, which the simulator must find.
check_LIBRARIES += libconsensus_mutants.a
libconsensus_mutants_a_SOURCES = $(CONSENSUS_SOURCES)
libconsensus_mutants_a_CPPFLAGS = $(AM_CPPFLAGS) -DCONSENSUS_MUTANTS
SIM_MUTANT_LIBS = libconsensus_mutants.a $(CRYPTO_LIBS)
sim_mutants_SOURCES = $(sim_SOURCES)
sim_mutants_CPPFLAGS = $(libconsensus_mutants_a_CPPFLAGS)
sim_mutants_LDFLAGS = $(SIM_WRAP)
sim_mutants_LDADD = $(SIM_MUTANT_LIBS)
twins_SOURCES = tests/sim/twins.c $(SIM_WORLD)
twins_CPPFLAGS = $(libconsensus_mutants_a_CPPFLAGS)
twins_LDFLAGS = $(SIM_WRAP)
twins_LDADD = $(SIM_MUTANT_LIBS)

EXTRA_DIST += tests/sim/README.md tests/sim/simplex.pml \
	tests/sim/test_model.sh tests/sim/test_mutants.sh
