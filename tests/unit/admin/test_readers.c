/* Tests of the node's table of keys with access to a members-only site. */
#include "admin/json/json.h"
#include "admin/server/public.h"
#include "admin/server/server.h"
#include "governance/members/readers.h"
#include "ledger/ledger.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define READERS_MAX 65536U

static json_t *notices;
static bool has_access = true;

#define WRAP(name) __typeof__(name) wrap_##name __asm__("__wrap_" #name)
WRAP(ledger_governance);
WRAP(governance_find_account);
WRAP(governance_key_may_read);
WRAP(rpc_notify);

const struct governance *wrap_ledger_governance(const struct ledger *ledger)
{
	(void)ledger;
	return NULL;
}

bool wrap_governance_find_account(const struct governance *g, uint32_t *out,
				  const struct public_key *key)
{
	(void)g;
	(void)key;
	*out = 0;
	return true;
}

bool wrap_governance_key_may_read(const struct governance *g,
				  const struct public_key *key,
				  uint32_t account, uint64_t now_ms)
{
	(void)g;
	(void)key;
	(void)account;
	(void)now_ms;
	return has_access;
}

void wrap_rpc_notify(struct admin_conn *c, const char *method, json_t *params)
{
	(void)c;
	assert_string_equal(method, PUBLIC_NOTICE);
	json_push(notices, params);
}

static const struct ledger *no_ledger(void *ctx)
{
	(void)ctx;
	return NULL;
}

static void grant(struct admin_server *s, uint32_t number)
{
	struct rpc_call call = {.server = s};
	struct public_key key = {{0}};
	json_t *params;

	memcpy(key.b, &number, sizeof(number));
	call.params = params = json_pack("{s:o}", "key", json_key(&key));
	assert_int_equal(access_handler(&call), ERR_OK);
	assert_string_equal(json_get_text(call.result, "grant"),
			    PUBLIC_GRANT_READ);
	json_decref(call.result);
	json_decref(params);
}

static const json_t *revoked_by(size_t notice)
{
	return json_object_get(json_array_get(notices, notice), PUBLIC_REVOKED);
}

static void
a_full_table_revokes_all_keys_and_still_watches_the_next(void **state)
{
	static const struct admin_backend BACKEND = {.ledger = no_ledger};
	static struct admin_conn conn;
	static struct admin_server s = {.backend = &BACKEND,
					.public_conn = &conn};

	(void)state;
	s.loop = ev_loop_new(0);
	notices = json_array();
	for (uint32_t i = 0; i < READERS_MAX; i++)
		grant(&s, i);
	grant(&s, 0);
	assert_int_equal(json_array_size(notices), 0);
	grant(&s, READERS_MAX);
	assert_true(json_is_true(revoked_by(0)));
	assert_true(ev_is_active(&s.granted.timer));

	has_access = false;
	readers_review(&s);
	assert_int_equal(json_array_size(revoked_by(1)), 1);
	assert_null(s.granted.keys);
	readers_fini(&s);
	json_decref(notices);
	ev_loop_destroy(s.loop);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			a_full_table_revokes_all_keys_and_still_watches_the_next),
	};

	return crypto_init() ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
