/* Tests that the daemon's X25519 has the results of Nettle's. */
#include "crypto/sign.h"
#include "crypto/tls_x25519.h"

#include <dlfcn.h>
#include <gnutls/gnutls.h>
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

#define BYTES 32

static void results_equal_those_of_nettle(void **state)
{
	void (*mul_g)(uint8_t *, const uint8_t *);
	void (*mul)(uint8_t *, const uint8_t *, const uint8_t *);

	(void)state;
	assert_non_null(gnutls_check_version(NULL)); /* links Nettle */
	*(void **)&mul_g = dlsym(RTLD_NEXT, "nettle_curve25519_mul_g");
	*(void **)&mul = dlsym(RTLD_NEXT, "nettle_curve25519_mul");
	assert_true(mul_g && mul && mul != nettle_curve25519_mul);
	for (unsigned i = 0; i < 64; i++) {
		uint8_t scalar[BYTES];
		uint8_t point[BYTES];
		uint8_t ours[BYTES];
		uint8_t theirs[BYTES];

		random_bytes(scalar, BYTES);
		random_bytes(point, BYTES);
		nettle_curve25519_mul_g(ours, scalar);
		mul_g(theirs, scalar);
		assert_memory_equal(ours, theirs, BYTES);
		/* The points 0 and 1 have small order. */
		if (i < 2) {
			memset(point, 0, BYTES);
			point[0] = (uint8_t)i;
		}
		nettle_curve25519_mul(ours, scalar, point);
		mul(theirs, scalar, point);
		assert_memory_equal(ours, theirs, BYTES);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(results_equal_those_of_nettle),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
