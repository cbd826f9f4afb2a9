# To add a .proto file: one line in each of the three lists.
PB_PROTOS = proto/tx.proto proto/wire.proto
PB_SOURCES = proto/tx.pb-c.c proto/wire.pb-c.c
PB_INCLUDES = proto/tx.pb-c.h proto/wire.pb-c.h

protodir = $(pkgdatadir)/proto
dist_proto_DATA = $(PB_PROTOS)
EXTRA_DIST += proto/README.md
BUILT_SOURCES += $(PB_INCLUDES)
CLEANFILES += $(PB_SOURCES) $(PB_INCLUDES)

%.pb-c.c %.pb-c.h: %.proto
	$(AM_V_GEN)$(MKDIR_P) proto && \
	$(PROTOC) --plugin=protoc-gen-c=$(PROTOC_GEN_C) \
		--proto_path=$(srcdir) --c_out=. $<

# Generated code keeps sanitizers and coverage but not our warnings.
noinst_LIBRARIES += libpb.a
nodist_libpb_a_SOURCES = $(PB_SOURCES) $(PB_INCLUDES)
libpb_a_CFLAGS = $(AM_CFLAGS) $(PROTOBUF_C_CFLAGS) -w

noinst_LIBRARIES += libproto.a
libproto_a_SOURCES = proto/codec_action.c proto/codec_action.h \
	proto/codec_chain.c proto/codec_chain.h proto/codec_tx.c proto/codec_tx.h \
	proto/codec_members.c proto/codec_members.h proto/codec_tx_now.c \
	proto/codec_validators.c proto/codec_validators.h proto/data.h \
	proto/codec_vote.c proto/codec_vote.h
libproto_a_CFLAGS = $(AM_CFLAGS) $(PROTOBUF_C_CFLAGS)
proto/libproto_a-codec_tx.$(OBJEXT): proto/tx.pb-c.h
proto/libproto_a-codec_action.$(OBJEXT): proto/tx.pb-c.h
proto/libproto_a-codec_chain.$(OBJEXT): proto/tx.pb-c.h
proto/libproto_a-codec_members.$(OBJEXT): proto/tx.pb-c.h
proto/libproto_a-codec_validators.$(OBJEXT): proto/tx.pb-c.h

PROTO_LIBS = libproto.a libpb.a $(LEDGER_LIBS) $(PROTOBUF_C_LIBS)
