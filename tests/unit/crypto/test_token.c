/* Sessions, public keys and imports, with the module of tokendevice.h. */
#include "../../daemon/programs/tokendevice.h"
#include "base/files.h"
#include "crypto/token.h"
#include "crypto/token_uri.h"

#include <p11-kit/p11-kit.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define PIN	  "right-pin"
#define URI(path) "pkcs11:token=gov;" path "?module-name=device"
#define NODE	  URI("object=node")
#define CHAIN	  URI("object=chain")

static char directory[] = "/tmp/bcai-token-XXXXXX";
static CK_FUNCTION_LIST *module, other_module;
static struct passphrase *pin;
static struct err_text text;
static struct key_info node, chain;
static uint8_t node_point[34], chain_point[67];

__typeof__(p11_kit_modules_load) load __asm__("__wrap_p11_kit_modules_load");
__typeof__(p11_kit_module_for_name)
	find_module __asm__("__wrap_p11_kit_module_for_name");

CK_FUNCTION_LIST **load(const char *reserved, int flags)
{
	(void)reserved;
	(void)flags;
	return &module;
}

CK_FUNCTION_LIST *find_module(CK_FUNCTION_LIST **modules, const char *name)
{
	return strcmp(name, "device") == 0 ? modules[0] : &other_module;
}

static CK_ATTRIBUTE text_attribute(CK_ATTRIBUTE_TYPE type, const char *value)
{
	return (CK_ATTRIBUTE){type, (void *)value, strlen(value)};
}

struct pair {
	const char *label, *public_label, *id;
	bool is_evm;
	CK_BBOOL always_authenticates;
	void *point;
};

static void generate(CK_SESSION_HANDLE session, struct pair p)
{
	CK_MECHANISM mechanism = {p.is_evm ? CKM_EC_KEY_PAIR_GEN
					   : CKM_EC_EDWARDS_KEY_PAIR_GEN,
				  NULL, 0};
	CK_BBOOL yes = CK_TRUE;
	CK_ATTRIBUTE of_public[] = {
		text_attribute(CKA_LABEL, p.public_label),
		text_attribute(CKA_ID, p.id),
		{CKA_TOKEN, &yes, 1},
		{CKA_EC_PARAMS,
		 (void *)(p.is_evm ? "\x06\x05\x2b\x81\x04\x00\x0a"
				   : "\x06\x03\x2b\x65\x70"),
		 p.is_evm ? 7 : 5}};
	CK_ATTRIBUTE of_private[] = {
		text_attribute(CKA_LABEL, p.label),
		text_attribute(CKA_ID, p.id),
		{CKA_TOKEN, &yes, 1},
		{CKA_ALWAYS_AUTHENTICATE, &p.always_authenticates, 1}};
	CK_ATTRIBUTE point = {CKA_EC_POINT, p.point, p.is_evm ? 67 : 34};
	CK_OBJECT_HANDLE public, private;

	assert_int_equal(module->C_GenerateKeyPair(session, &mechanism,
						   of_public, 4, of_private, 4,
						   &public, &private),
			 CKR_OK);
	assert_int_equal(
		module->C_GetAttributeValue(session, public, &point, 1),
		CKR_OK);
}

static void fill_token(void)
{
	CK_BYTE label[] = "gov                             ", secret[] = PIN;
	const CK_ULONG size = strlen(PIN);
	CK_SESSION_HANDLE s;

	assert_int_equal(module->C_Initialize(NULL), CKR_OK);
	assert_int_equal(module->C_InitToken(0, secret, size, label), CKR_OK);
	module->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL,
			      NULL, &s);
	module->C_Login(s, CKU_SO, secret, size);
	module->C_InitPIN(s, secret, size);
	module->C_Logout(s);
	module->C_Login(s, CKU_USER, secret, size);
	generate(s, (struct pair){"node", "node", "", false, 0, node_point});
	generate(s, (struct pair){"chain", "chain", "", true, 0, chain_point});
	generate(s, (struct pair){"Private key", "Public key", "2", false,
				  CK_TRUE, NULL});
	generate(s, (struct pair){"first", "a", "3", false, 0, NULL});
	generate(s, (struct pair){"second", "b", "3", false, 0, NULL});
	generate(s, (struct pair){"third", "c", "3", true, 0, NULL});
	generate(s, (struct pair){"lonely", "d", "", false, 0, NULL});
	module->C_CloseSession(s);
	module->C_Finalize(NULL);
}

static enum err identify(struct key_info *out, const char *uri)
{
	return token_identify(out, uri, NULL, pin, &text);
}

static int create_token(void **state)
{
	char path[FILE_PATH_BYTES];
	FILE *file;

	(void)state;
	assert_non_null(mkdtemp(directory));
	assert_int_equal(file_path(path, directory, "config"), ERR_OK);
	file = fopen(path, "w");
	assert_non_null(file);
	fprintf(file, "directories.tokendir = %s\nlog.level = ERROR\n",
		directory);
	fclose(file);
	setenv("SOFTHSM2_CONF", path, 1);
	fill_token();
	assert_int_equal(passphrase_from_bytes(&pin, PIN, strlen(PIN)), ERR_OK);
	assert_int_equal(identify(&node, NODE), ERR_OK);
	assert_int_equal(identify(&chain, CHAIN), ERR_OK);
	return 0;
}

static int remove_token(void **state)
{
	(void)state;
	token_log_out();
	passphrase_free(&pin);
	return (int)file_remove_tree("/tmp", strrchr(directory, '/') + 1, NULL);
}

static int reset(void **state)
{
	(void)state;
	token_log_out();
	assert_int_equal(device.sessions, 0);
	assert_false(device.is_initialised);
	device = (struct device){0};
	return 0;
}

static void expect_error(enum err e, enum err expected, const char *part)
{
	if (e != expected || !strstr(text.text, part))
		fail_msg("error %d, \"%s\"; expected %d, \"%s\"", e, text.text,
			 expected, part);
}

static enum err vote(const struct passphrase *with)
{
	struct signature signature;

	return token_sign_often(&signature, &node, with,
				(struct bytes){(const uint8_t *)"vote", 4},
				&text);
}

static void use_both_keys(void)
{
	assert_int_equal(vote(pin), ERR_OK);
	assert_int_equal(token_check(&chain, pin, &text), ERR_OK);
}

static void two_keys_share_one_initialisation_and_login(void **state)
{
	(void)state;
	for (int i = 0; i < 3; i++)
		use_both_keys();
	assert_int_equal(device.initialisations, 1);
	assert_int_equal(device.logins, 1);
	assert_int_equal(device.sessions, 2);
}

static void two_keys_share_a_single_session(void **state)
{
	(void)state;
	device.traits = DEVICE_ONE_SESSION;
	use_both_keys();
	use_both_keys();
	assert_int_equal(device.initialisations, 1);
}

static void an_expired_session_is_replaced_within_the_call(void **state)
{
	(void)state;
	use_both_keys();
	device.failure = CKR_SESSION_HANDLE_INVALID;
	use_both_keys();
	assert_int_equal(device.initialisations, 1);
	/* The other key's session keeps an expired login alive. */
	for (int cure = CURED_BY_LOGOUT; cure <= CURED_BY_FINALIZE; cure++) {
		device.failure = CKR_DEVICE_ERROR;
		device.cure = (enum device_cure)cure;
		use_both_keys();
	}
	assert_int_equal(device.initialisations, 3);
}

static void a_missing_key_rarely_interrupts_the_other(void **state)
{
	struct key_info missing = chain;

	(void)state;
	snprintf(missing.token, sizeof(missing.token), URI("object=missing"));
	for (int i = 0; i < 4; i++) {
		assert_int_equal(vote(pin), ERR_OK);
		expect_error(token_check(&missing, pin, &text), ERR_TOKEN,
			     "no private key");
	}
	/* The first, a restart that fails, and the node key's return. */
	assert_int_equal(device.initialisations, 3);
}

static void a_declined_request_is_not_repeated(void **state)
{
	(void)state;
	use_both_keys();
	device.requests = 0;
	device.failure = CKR_FUNCTION_REJECTED;
	expect_error(vote(pin), ERR_TOKEN, "C_SignInit");
	assert_int_equal(device.requests, 1);
}

static void a_wrong_pin_is_noticed_during_a_login(void **state)
{
	struct passphrase *wrong;

	(void)state;
	assert_int_equal(passphrase_from_bytes(&wrong, "wrong", 5), ERR_OK);
	use_both_keys();
	assert_int_equal(vote(wrong), ERR_OK);
	expect_error(token_check(&chain, wrong, &text), ERR_TOKEN_PIN,
		     "rejected the PIN");
	expect_error(vote(wrong), ERR_TOKEN_PIN, "not tried again");
	assert_int_equal(device.logins, 2);
	use_both_keys();
	passphrase_free(&wrong);
}

static void login_failures_name_their_cause(void **state)
{
	(void)state;
	device.login_result = CKR_PIN_LOCKED;
	expect_error(vote(pin), ERR_TOKEN_PIN, "is locked");
	device.login_result = CKR_PIN_EXPIRED;
	expect_error(vote(pin), ERR_TOKEN_PIN, "has expired");
	device.login_result = CKR_USER_PIN_NOT_INITIALIZED;
	expect_error(vote(pin), ERR_TOKEN, "C_Login");
}

static CK_RV fail_to_initialise(void *arguments)
{
	(void)arguments;
	return CKR_DEVICE_ERROR;
}

static void use_other_module(void)
{
	struct key_info key;

	other_module.C_Initialize = fail_to_initialise;
	expect_error(identify(&key, "pkcs11:token=a?module-name=other"),
		     ERR_TOKEN, "C_Initialize");
}

/* A lock over all modules would deadlock here. */
static void a_busy_module_does_not_block_another(void **state)
{
	(void)state;
	device.before_sign = use_other_module;
	assert_int_equal(vote(pin), ERR_OK);
	assert_non_null(other_module.C_Initialize);
}

static void a_high_s_is_normalised(void **state)
{
	(void)state;
	device.traits = DEVICE_YUBIHSM | DEVICE_LARGE_BUFFER;
	for (uint8_t i = 1; i <= 8; i++) {
		const struct hash digest = {{i}};
		struct evm_signature signature;
		struct evm_address signer;

		assert_int_equal(
			token_sign_evm(&signature, &chain, pin, &digest, &text),
			ERR_OK);
		assert_true(evm_recover(&signer, &digest, &signature));
		assert_true(evm_address_equal(&signer, &chain.address));
	}
}

static void a_yubikey_signs_with_the_pin_each_time(void **state)
{
	struct key_info key;

	(void)state;
	device.traits = DEVICE_YUBIKEY;
	assert_int_equal(identify(&key, URI("object=Private%20key")), ERR_OK);
	assert_int_equal(token_check(&key, pin, &text), ERR_OK);
	assert_int_equal(device.logins, 3);
	expect_error(identify(&key, URI("id=3")), ERR_TOKEN, "more than one");
}

static void a_signature_selects_among_keys_with_one_id(void **state)
{
	struct key_info first, second, third;

	(void)state;
	assert_int_equal(identify(&first, URI("object=first")), ERR_OK);
	assert_int_equal(identify(&second, URI("object=second")), ERR_OK);
	assert_int_equal(identify(&third, URI("object=third")), ERR_OK);
	assert_false(public_key_equal(&first.public_key, &second.public_key));
	assert_int_equal(third.kind, KEY_SECP256K1);
	expect_error(identify(&first, URI("object=lonely")), ERR_TOKEN,
		     "no public key");
}

#define HEAD(der) ((struct bytes){(const uint8_t *)(der), sizeof(der) - 1})

static void expect_encoding(const struct key_info *key, CK_ATTRIBUTE_TYPE type,
			    struct bytes head, struct bytes point)
{
	struct key_info found;
	uint8_t value[128];

	memcpy(value, head.data, head.size);
	memcpy(value + head.size, point.data, point.size);
	device.attribute = (CK_ATTRIBUTE){type, value, head.size + point.size};
	assert_int_equal(identify(&found, key->token), ERR_OK);
	device.attribute.pValue = NULL;
	assert_true(public_key_equal(&found.public_key, &key->public_key));
	assert_true(evm_address_equal(&found.address, &key->address));
}

static void every_encoding_of_a_point_gives_the_same_key(void **state)
{
	uint8_t x[33] = {(uint8_t)(2 + chain_point[66] % 2)};
	const struct bytes edwards = {node_point + 2, 32},
			   full = {chain_point + 2, 65}, compressed = {x, 33};

	(void)state;
	memcpy(x + 1, chain_point + 3, 32);
	expect_encoding(&node, CKA_EC_POINT, HEAD(""), edwards);
	expect_encoding(&node, CKA_EC_POINT, HEAD("\x03\x21\x00"), edwards);
	expect_encoding(
		&node, CKA_PUBLIC_KEY_INFO,
		HEAD("\x30\x2a\x30\x05\x06\x03\x2b\x65\x70\x03\x21\x00"),
		edwards);
	expect_encoding(&chain, CKA_EC_POINT, HEAD(""), full);
	expect_encoding(&chain, CKA_EC_POINT, HEAD(""), compressed);
	expect_encoding(&chain, CKA_EC_POINT, HEAD("\x04\x21"), compressed);
	expect_encoding(&chain, CKA_PUBLIC_KEY_INFO,
			HEAD("\x30\x56\x30\x10\x06\x07\x2a\x86\x48\xce\x3d\x02"
			     "\x01\x06\x05\x2b\x81\x04\x00\x0a\x03\x42\x00"),
			full);
}

static void an_import_does_not_reuse_an_id(void **state)
{
	struct secret_key *key = secret_key_new();
	struct key_info found;
	bool is_refused;

	(void)state;
	expect_error(token_import(URI("id=2;object=new"), key, pin, &is_refused,
				  &text),
		     ERR_USAGE, "unused id");
	assert_false(is_refused);
	assert_int_equal(token_import(URI("id=4;object=new"), key, pin,
				      &is_refused, &text),
			 ERR_OK);
	assert_int_equal(identify(&found, URI("id=4")), ERR_OK);
	assert_true(
		public_key_equal(&found.public_key, secret_key_public(key)));
	secret_key_free(&key);
}

#define ID    "id=%00%01%02%03%04%05%06%07%08%09%0A%0B%0C%0D%0E%0F%10%11%12%13"
#define TOKEN "serial=0123456789abcdef;token=gov;"
#define LABEL                                                                  \
	"object=Private%20key%20for%20Retired%20Key%2010%20of%20the%20owner"
#define QUERY "?module-name=softhsm2"

static void only_a_long_uri_is_shortened(void **state)
{
	static const char *const CASES[][2] = {
		{"pkcs11:model=a;" TOKEN ID ";type=private" QUERY,
		 "pkcs11:model=a;" TOKEN ID ";type=private" QUERY},
		{"pkcs11:model=SoftHSM%20v2;manufacturer=SoftHSM%"
		 "20project;" TOKEN ID ";object=owner;type=private" QUERY,
		 "pkcs11:model=SoftHSM%20v2;" TOKEN ID ";object=owner" QUERY},
		{"pkcs11:slot-id=1;" TOKEN LABEL ";" ID QUERY,
		 "pkcs11:" TOKEN ID QUERY}};
	char out[KEY_URI_BYTES];

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		assert_int_equal(token_uri_shorten(out, CASES[i][0], &text),
				 ERR_OK);
		assert_string_equal(out, CASES[i][1]);
	}
	expect_error(
		token_check_uri("pkcs11:" TOKEN "id=;" LABEL
				"%20%20%20%20%20%20%20%20%20%20%20%20%20%20"
				"%20%20" QUERY,
				&text),
		ERR_USAGE, "the limit is 174");
}

#define TEST(name) cmocka_unit_test_setup(name, reset)

/* SoftHSM loses small OpenSSL objects. The code under test does not use that
 * library. */
const char *lsan_suppressions(void) __asm__("__lsan_default_suppressions");
const char *lsan_suppressions(void)
{
	return "leak:libcrypto.so\n";
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(two_keys_share_one_initialisation_and_login),
		TEST(two_keys_share_a_single_session),
		TEST(an_expired_session_is_replaced_within_the_call),
		TEST(a_missing_key_rarely_interrupts_the_other),
		TEST(a_declined_request_is_not_repeated),
		TEST(a_wrong_pin_is_noticed_during_a_login),
		TEST(login_failures_name_their_cause),
		TEST(a_busy_module_does_not_block_another),
		TEST(a_high_s_is_normalised),
		TEST(a_yubikey_signs_with_the_pin_each_time),
		TEST(a_signature_selects_among_keys_with_one_id),
		TEST(every_encoding_of_a_point_gives_the_same_key),
		TEST(an_import_does_not_reuse_an_id),
		TEST(only_a_long_uri_is_shortened)};

	if (crypto_init())
		return 1;
	module = device_functions();
	if (!module) {
		puts("skipped: cannot load " DEVICE_BACKEND
		     " (package softhsm2)");
		return 77;
	}
	return cmocka_run_group_tests(tests, create_token, remove_token);
}
