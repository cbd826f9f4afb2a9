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
	src/crypto/passphrase.c src/crypto/passphrase.h \
	src/crypto/power_request.c src/crypto/power_request.h \
	src/crypto/read_pass.c src/crypto/read_pass.h \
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

if HAVE_CMOCKA
VECTORS = tests/unit/support/vectors.c tests/unit/support/vectors.h
check_PROGRAMS += test_crypto test_evm test_keystore test_sign_rule
TESTS += test_crypto test_evm test_keystore test_sign_rule
test_crypto_SOURCES = tests/unit/crypto/test_crypto.c $(VECTORS)
test_crypto_CPPFLAGS = $(AM_CPPFLAGS) -DBCAI_SHARED='"$(abs_srcdir)/../shared"'
test_crypto_LDADD = $(CRYPTO_LIBS) $(JANSSON_LIBS) $(CMOCKA_LIBS)
test_evm_SOURCES = tests/unit/crypto/test_evm.c $(VECTORS)
test_evm_CPPFLAGS = $(test_crypto_CPPFLAGS)
test_evm_LDADD = $(test_crypto_LDADD)
test_sign_rule_SOURCES = tests/unit/crypto/test_sign_rule.c
test_sign_rule_LDADD = $(CRYPTO_LIBS) $(CMOCKA_LIBS)
test_keystore_SOURCES = tests/unit/crypto/test_keystore.c
test_keystore_LDADD = $(CRYPTO_LIBS) $(CMOCKA_LIBS)
check_PROGRAMS += test_vote_proofs test_vote_vectors
TESTS += test_vote_proofs test_vote_vectors
test_vote_proofs_SOURCES = tests/unit/crypto/test_vote_proofs.c
test_vote_proofs_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=crypto_core_ed25519_is_valid_point,--wrap=crypto_scalarmult_ed25519_noclamp
test_vote_proofs_LDADD = $(CRYPTO_LIBS) $(CMOCKA_LIBS)
test_vote_vectors_SOURCES = tests/unit/crypto/test_vote_vectors.c $(VECTORS)
test_vote_vectors_CPPFLAGS = $(test_crypto_CPPFLAGS)
test_vote_vectors_LDADD = $(test_crypto_LDADD) -lz
check_PROGRAMS += test_chain_keystore
TESTS += test_chain_keystore
test_chain_keystore_SOURCES = tests/unit/crypto/test_chain_keystore.c
test_chain_keystore_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_chain_keystore_LDADD = $(CRYPTO_LIBS) $(CMOCKA_LIBS)
check_PROGRAMS += test_token
TESTS += test_token
test_token_SOURCES = tests/unit/crypto/test_token.c \
	tests/daemon/programs/tokendevice.c tests/daemon/programs/tokendevice.h
test_token_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(P11_KIT_CFLAGS)
test_token_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=p11_kit_modules_load,--wrap=p11_kit_module_for_name
test_token_LDADD = $(CRYPTO_LIBS) $(CMOCKA_LIBS)
endif
