/* Tests of the URL parser. */
#include "chain/url.h"

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void the_origin_has_no_credentials_or_path(void **state)
{
	struct url url;
	char origin[URL_HOST_BYTES];

	(void)state;
	assert_true(url_parse(&url, "HTTPS://a.org:pw@B.org:8443/x/y?k=1#f"));
	url_origin(origin, sizeof(origin), &url);
	assert_string_equal(origin, "https://B.org:8443");
	assert_string_equal(url.path, "/x/y");
	assert_true(url.has_user);
	assert_true(url_has_host(&url, "b.org"));
	assert_false(url_has_host(&url, "a.org"));
}

static void only_a_site_may_omit_the_scheme(void **state)
{
	struct url url;

	(void)state;
	assert_false(url_parse(&url, "secret-token"));
	assert_false(url_has_host(&url, ""));
	assert_true(url_parse_site(&url, "localhost:8080"));
	assert_string_equal(url.host, "localhost");
	assert_true(url_parse_site(&url, "[::1]"));
	assert_string_equal(url.host, "[::1]");
	assert_string_equal(url.port, "");
	assert_false(url.has_user);
	assert_false(url_parse_site(&url, "a.org:99999"));
}

TEST_SUITE(test_url)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_origin_has_no_credentials_or_path),
		cmocka_unit_test(only_a_site_may_omit_the_scheme),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
