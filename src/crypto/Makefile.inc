noinst_LIBRARIES += libcrypto.a
libcrypto_a_SOURCES = \
	src/crypto/base64url.c src/crypto/base64url.h \
	src/crypto/bulletin.c src/crypto/bulletin.h \
	src/crypto/chain_keystore.c src/crypto/chain_keystore.h \
	src/crypto/envelope.c src/crypto/envelope.h \
	src/crypto/evm.c src/crypto/evm.h \
	src/crypto/evm_word.c src/crypto/evm_word.h \
	src/crypto/checksum.c src/crypto/checksum.h \
	src/crypto/decryption.c src/crypto/decryption.h \
	src/crypto/dkg.c src/crypto/dkg.h \
	src/crypto/encrypted_ballot.c src/crypto/encrypted_ballot.h \
	src/crypto/group.c src/crypto/group.h src/crypto/group_types.h \
	src/crypto/plaintext.c src/crypto/plaintext.h \
	src/crypto/shuffle.c src/crypto/shuffle.h \
	src/crypto/transcript.c src/crypto/transcript.h \
	src/crypto/hash.c src/crypto/hash.h \
	src/crypto/key_file.c src/crypto/key_file.h \
	src/crypto/keyed_uthash.h \
	src/crypto/keystore.c src/crypto/keystore.h \
	src/crypto/lineage.c src/crypto/lineage.h \
	src/crypto/passphrase.c src/crypto/passphrase.h \
	src/crypto/power_request.c src/crypto/power_request.h \
	src/crypto/read_pass.c src/crypto/read_pass.h \
	src/crypto/recovery_code.c src/crypto/recovery_code.h \
	src/crypto/secret_stream.c src/crypto/secret_stream.h \
	src/crypto/sign.c src/crypto/sign.h \
	src/crypto/sign_rule.c src/crypto/sign_rule.h \
	src/crypto/table_hash.c src/crypto/table_hash.h \
	src/crypto/token.c src/crypto/token.h \
	src/crypto/token_object.c src/crypto/token_object.h \
	src/crypto/token_session.c src/crypto/token_session.h \
	src/crypto/token_uri.c src/crypto/token_uri.h \
	src/crypto/transport_cert.c src/crypto/transport_cert.h
libcrypto_a_CFLAGS = $(AM_CFLAGS) $(SODIUM_CFLAGS) $(NETTLE_CFLAGS) \
	$(SECP256K1_CFLAGS) $(P11_KIT_CFLAGS)
CRYPTO_LIBS = libcrypto.a libbase.a $(SODIUM_LIBS) $(NETTLE_LIBS) \
	$(SECP256K1_LIBS) $(UTF8PROC_LIBS) $(P11_KIT_LIBS)
EXTRA_DIST += src/crypto/README.md
