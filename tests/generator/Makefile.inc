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
	tests/generator/internal.h \
	tests/generator/kinds.c \
	tests/generator/members.c \
	tests/generator/parameters.c \
	tests/generator/proposals.c \
	tests/generator/register.c \
	tests/generator/stake.c \
	tests/generator/validators.c
GENERATOR_LIBS = libgenerator.a $(PROTO_LIBS)
