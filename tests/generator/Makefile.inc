check_LIBRARIES += libgenerator.a
libgenerator_a_SOURCES = \
	tests/generator/actors.c \
	tests/generator/chains.c \
	tests/generator/council.c \
	tests/generator/dice.h \
	tests/generator/elections.c \
	tests/generator/generator.c \
	tests/generator/generator.h \
	tests/generator/genesis.c \
	tests/generator/hidden.c \
	tests/generator/internal.h \
	tests/generator/kinds.c \
	tests/generator/meetings.c \
	tests/generator/members.c \
	tests/generator/offices.c \
	tests/generator/parameters.c \
	tests/generator/power.c \
	tests/generator/proposals.c \
	tests/generator/register.c \
	tests/generator/stake.c \
	tests/generator/validators.c
GENERATOR_LIBS = libgenerator.a $(PROTO_LIBS)

if HAVE_CMOCKA
check_PROGRAMS += test_ledger_walk ledger_replay
TESTS += test_ledger_walk tests/generator/walk/test_replay.sh
test_ledger_walk_SOURCES = tests/generator/walk/test_ledger_walk.c \
	tests/generator/walk/queries.c tests/generator/walk/queries.h \
	tests/generator/walk/records.c tests/generator/walk/records.h \
	tests/generator/walk/roll.c \
	tests/generator/walk/roll.h \
	tests/generator/walk/succession.c tests/generator/walk/succession.h \
	tests/generator/walk/twins.c tests/generator/walk/twins.h \
	tests/generator/walk/walk.c tests/generator/walk/walk.h
test_ledger_walk_LDADD = libgenerator.a libadmin.a libmonitor.a $(GENESIS_LIBS) \
	$(PROTO_LIBS) $(JANSSON_LIBS) $(EV_LIBS) $(M_LIBS) $(CMOCKA_LIBS)
test_ledger_walk_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=clock_wall_ms,--wrap=call_hide_later_names
ledger_replay_SOURCES = tests/generator/walk/replay.c tests/generator/walk/trace.h
ledger_replay_LDADD = $(PROTO_LIBS)

check_PROGRAMS += test_authority_property
TESTS += test_authority_property
test_authority_property_SOURCES = \
	tests/generator/authority/assembly.c \
	tests/generator/authority/assembly.h \
	tests/generator/authority/club.c \
	tests/generator/authority/club.h \
	tests/generator/authority/door.c \
	tests/generator/authority/forgery.c \
	tests/generator/authority/founders.c \
	tests/generator/authority/game.c \
	tests/generator/authority/game.h \
	tests/generator/authority/group.c \
	tests/generator/authority/honest.c \
	tests/generator/authority/losers.c \
	tests/generator/authority/others.c \
	tests/generator/authority/room.c \
	tests/generator/authority/sequences.h \
	tests/generator/authority/session.c \
	tests/generator/authority/session.h \
	tests/generator/authority/test_authority_property.c \
	tests/generator/authority/trace.c \
	tests/generator/authority/weighted.c \
	tests/generator/authority/world.c \
	tests/generator/authority/world.h
test_authority_property_LDADD = $(GENERATOR_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_forecast_property
TESTS += test_forecast_property
test_forecast_property_SOURCES = \
	tests/generator/authority/club.c \
	tests/generator/authority/trace.c \
	tests/generator/authority/world.c \
	tests/generator/forecast/confirmations.c \
	tests/generator/forecast/history.c \
	tests/generator/forecast/promises.h \
	tests/generator/forecast/test_forecast_property.c \
	tests/generator/forecast/votes.c
test_forecast_property_LDADD = $(GENERATOR_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_offers_property
TESTS += test_offers_property
test_offers_property_SOURCES = \
	tests/generator/authority/club.c \
	tests/generator/authority/trace.c \
	tests/generator/authority/world.c \
	tests/generator/offers/history.c \
	tests/generator/offers/offers.h \
	tests/generator/offers/statements.c \
	tests/generator/offers/test_offers_property.c
test_offers_property_LDADD = $(GENERATOR_LIBS) $(CMOCKA_LIBS)
endif

EXTRA_DIST += tests/generator/README.md tests/generator/walk/test_replay.sh
