/* Tests of notifications: what a receiver gets, in which order, and how titles
 * are escaped. */
#include "admin/json/json.h"
#include "node/notify/delivery_state.h"
#include "node/notify/format.h"
#include "node/notify/message.h"
#include "node/notify/stale_alerts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define NOW    UINT64_C(1800000000000)
#define REPEAT 60000u

static void fire(struct delivery_state *d, const char *key, uint64_t now_ms)
{
	json_t *notice = alert_message_new(key, "warning", "It is so.", now_ms);

	json_put(notice, "key", json_string(key));
	delivery_state_fire(d, notice, REPEAT, now_ms);
}

static json_t *event(const char *title)
{
	json_t *notice = alert_message_new("payload", "info", "odd", NOW);

	json_put(notice, "evidence",
		 json_pack("{si si ss}", "alert", 1, "proposal", 7, "title",
			   title));
	return notice;
}

static void expect_next(struct delivery_state *d, const char *name,
			const char *status)
{
	const json_t *notice = delivery_state_next(d);

	assert_string_equal(json_get_text(notice, "name"), name);
	assert_string_equal(json_get_text(notice, "status"), status);
	delivery_state_delivered(d, notice);
}

static void a_rule_is_repeated_and_cleared_once(void **state)
{
	struct delivery_state d, again;

	(void)state;
	delivery_state_init(&d, NULL, NOW);
	fire(&d, "A", NOW);
	expect_next(&d, "A", ALERT_MESSAGE_FIRING);
	delivery_state_init(&again, d.all, NOW + 1);
	delivery_state_fini(&d);
	fire(&again, "A", NOW + REPEAT - 1);
	assert_null(delivery_state_next(&again));
	fire(&again, "A", NOW + REPEAT);
	assert_true(json_get_flag(delivery_state_next(&again), "repeat"));
	assert_int_equal(
		json_get_number(delivery_state_next(&again), "since_ms"), NOW);
	expect_next(&again, "A", ALERT_MESSAGE_FIRING);
	fire(&again, "A", NOW - REPEAT); /* The clock was set back. */
	assert_non_null(delivery_state_next(&again));
	delivery_state_clear(&again, "A", NOW);
	delivery_state_clear(&again, "A", NOW);
	expect_next(&again, "A", ALERT_MESSAGE_RESOLVED);
	assert_null(delivery_state_next(&again));
	delivery_state_fini(&again);
}

static void a_flapping_rule_does_not_fill_the_delivery_state(void **state)
{
	struct delivery_state d;

	(void)state;
	delivery_state_init(&d, NULL, NOW);
	for (uint64_t i = 0; i < 100; i++) {
		fire(&d, "A", NOW + i);
		delivery_state_failed(delivery_state_next(&d));
		delivery_state_clear(&d, "A", NOW + i);
	}
	expect_next(&d, "A", ALERT_MESSAGE_FIRING);
	expect_next(&d, "A", ALERT_MESSAGE_RESOLVED);
	assert_null(delivery_state_next(&d));
	delivery_state_fini(&d);
}

static void a_failed_delivery_moves_to_the_end(void **state)
{
	struct delivery_state d;

	(void)state;
	delivery_state_init(&d, NULL, NOW);
	delivery_state_event(&d, event("x"), NOW);
	fire(&d, "A", NOW);
	fire(&d, "B", NOW);
	delivery_state_failed(delivery_state_next(&d));
	expect_next(&d, "B", ALERT_MESSAGE_FIRING);
	delivery_state_failed(delivery_state_next(&d));
	delivery_state_failed(delivery_state_next(&d));
	expect_next(&d, "payload", ALERT_MESSAGE_FIRING);
	assert_int_equal(
		delivery_state_expire(&d, NOW + DELIVERY_STATE_NEWS_MS - 1), 0);
	assert_int_equal(
		delivery_state_expire(&d, NOW + DELIVERY_STATE_NEWS_MS), 1);
	fire(&d, "A", NOW + DELIVERY_STATE_NEWS_MS);
	assert_false(json_get_flag(delivery_state_next(&d), "repeat"));
	delivery_state_fini(&d);
}

/* The receiver is down for this many attempts while the ledger keeps producing
 * events. */
static void a_flood_of_events_does_not_starve_a_rule(void **state)
{
	(void)state;
	for (uint32_t down = 0; down < 200; down++) {
		struct delivery_state d;

		delivery_state_init(&d, NULL, NOW);
		while (delivery_state_next_event(&d))
			delivery_state_event(&d, event("x"), NOW);
		fire(&d, "A", NOW);
		for (uint32_t i = 0; i < down; i++)
			delivery_state_failed(delivery_state_next(&d));
		if (alert_message_is_event(delivery_state_next(&d))) {
			expect_next(&d, "payload", ALERT_MESSAGE_FIRING);
			delivery_state_event(&d, event("x"), NOW);
		}
		expect_next(&d, "A", ALERT_MESSAGE_FIRING);
		delivery_state_fini(&d);
	}
}

static void a_clock_that_was_ahead_hides_no_event(void **state)
{
	struct delivery_state d, again;

	(void)state;
	delivery_state_init(&d, NULL, 2 * NOW);
	delivery_state_init(&again, d.all, NOW);
	assert_true(delivery_state_is_news(&again, NOW, NOW));
	delivery_state_fini(&again);
	delivery_state_fini(&d);
}

static bool doubts(const struct stale_alerts *d, enum rule_id id)
{
	return stale_alerts_remains(d, rule_get(id), "", 600);
}

static void an_alert_of_unknown_state_is_not_cleared(void **state)
{
	static struct readings r;
	const struct node_alert isolated = {
		.rule = rule_get(RULE_NODE_ISOLATED), .state = RULE_PENDING};
	struct stale_alerts d = {.up_s = STALE_ALERTS_SETTLE_S - 1,
				 .readings = &r,
				 .rows = &isolated};

	(void)state;
	readings_init(&r);
	readings_set(&r, METRIC_OFFLINE_LONGEST, 0);
	assert_true(doubts(&d, RULE_VALIDATOR_DOWN));
	d.up_s++;
	assert_false(doubts(&d, RULE_VALIDATOR_DOWN));
	d.count = 1;
	assert_true(doubts(&d, RULE_VALIDATOR_DOWN));
	d.count = 0;

	assert_true(doubts(&d, RULE_DOUBLE_SIGN));
	assert_false(
		stale_alerts_remains(&d, rule_get(RULE_DOUBLE_SIGN), "", 3600));

	assert_true(doubts(&d, RULE_CLOCK_OFF));
	readings_set(&r, METRIC_CLOCK_ERROR, 0);
	assert_false(doubts(&d, RULE_CLOCK_OFF));
	assert_true(doubts(&d, RULE_DISK_FILLING));
	d.up_s += rule_get(RULE_DISK_FILLING)->for_s;
	assert_false(doubts(&d, RULE_DISK_FILLING));

	readings_set(&r, METRIC_IS_VALIDATOR, 1);
	readings_set(&r, METRIC_SIGNED, 0);
	assert_true(doubts(&d, RULE_NOT_SIGNING));
	readings_set(&r, METRIC_SIGNED, 1);
	assert_false(doubts(&d, RULE_NOT_SIGNING));
}

static uint64_t time_in(const void *times, uint32_t number)
{
	return ((const uint64_t *)times)[number - 1];
}

static void alerts_that_reuse_numbers_after_a_rollback_are_sent(void **state)
{
	static const uint64_t FIRST[] = {10, 20, 30},
			      SECOND[] = {10, 40, 50, 60};

	(void)state;
	for (uint32_t count = 2; count <= 4; count++) {
		struct delivery_state d;

		delivery_state_init(&d, NULL, NOW);
		for (unsigned i = 0; i < 3; i++)
			delivery_state_event(&d, NULL, NOW);
		delivery_state_rewind(&d, 3, time_in, FIRST);
		for (uint32_t synced = 0; synced <= 3; synced++)
			delivery_state_rewind(&d, synced, time_in, FIRST);
		assert_int_equal(delivery_state_next_event(&d), 4);
		delivery_state_rewind(&d, count, time_in, SECOND);
		assert_int_equal(delivery_state_next_event(&d), 2);
		delivery_state_fini(&d);
	}
}

static void events_wait_for_capacity_and_old_ones_are_not_sent(void **state)
{
	struct delivery_state d;

	(void)state;
	delivery_state_init(&d, NULL, NOW);
	for (uint32_t i = 1; i <= DELIVERY_STATE_EVENTS_MAX; i++) {
		assert_int_equal(delivery_state_next_event(&d), i);
		delivery_state_event(&d, event("x"), NOW);
	}
	assert_int_equal(delivery_state_next_event(&d), 0);
	expect_next(&d, "payload", ALERT_MESSAGE_FIRING);
	assert_int_equal(delivery_state_next_event(&d),
			 DELIVERY_STATE_EVENTS_MAX + 1);
	assert_true(delivery_state_is_news(&d, NOW,
					   NOW + DELIVERY_STATE_NEWS_MS - 1));
	assert_false(
		delivery_state_is_news(&d, NOW, NOW + DELIVERY_STATE_NEWS_MS));
	assert_false(delivery_state_is_news(&d, NOW - REPEAT, NOW));
	delivery_state_fini(&d);
}

static void an_invalid_delivery_state_is_reset(void **state)
{
	static const char *const STORED[] = {
		"[]", "{\"firing\":[],\"outbox\":[]}",
		"{\"firing\":{\"A\":1},\"outbox\":[]}",
		"{\"firing\":{},\"outbox\":[null]}"};

	(void)state;
	for (size_t i = 0; i < sizeof(STORED) / sizeof(STORED[0]); i++) {
		json_t *stored = json_loads(STORED[i], 0, NULL);
		struct delivery_state d;

		delivery_state_init(&d, stored, NOW);
		assert_ptr_not_equal(d.all, stored);
		delivery_state_fini(&d);
		json_decref(stored);
	}
}

static void a_title_is_sent_as_plain_text(void **state)
{
	static const char *const CASES[][2] = {
		{"Zoë, who pays? Nobody.", "“Zoë, who pays? Nobody.”"},
		{"@channel <!here>", "“＠channel ＜！here＞”"},
		{"[a](http://b.c) *d*", "“［a］（http：／／b．c） ＊d＊”"},
		{"a\r\nb\033\xe2\x80\xae” $(c)", "“a  b  ＂ ＄（c）”"},
	};
	const struct alert_origin from = {"here", "net", "here"};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		json_t *notice = event(CASES[i][0]);
		json_t *message = alert_message_body(notice, &from);

		assert_non_null(
			strstr(json_get_text(message, "text"), CASES[i][1]));
		assert_string_equal(
			json_get_text(json_object_get(message, "evidence"),
				      "title"),
			CASES[i][0]);
		json_decref(message);
		json_decref(notice);
	}
}

static void request_for(struct alert_request *r, const char *format,
			const char *url, const char *summary)
{
	const struct alert_origin from = {"0123456789ab", "net", "n\r\n"};
	json_t *notice = alert_message_new("A", "critical", summary, NOW);
	json_t *message = alert_message_body(notice, &from);

	alert_request_init(r, format, url, message);
	json_decref(message);
	json_decref(notice);
}

static void each_format_escapes_its_markup(void **state)
{
	static const char *const CASES[][2] = {
		{"alertmanager", ": <!a> & *b_c*\",\"status\":"},
		{"slack", ": &lt;!a&gt; &amp; *b_c*\",\"mrkdwn\":false"},
		{"discord", ": \\\\<!a> & \\\\*b\\\\_c\\\\*\""},
		{"google-chat", ": ＜!a＞ & *b_c*\"}"},
		{"matrix", ": <!a> & *b_c*\",\"m.mentions\":{}}"},
		{"hookshot", ": &lt;!a&gt; &amp; *b_c*\"}"},
		{"ntfy", ": <!a> & *b_c*"},
	};
	struct alert_request r;

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		request_for(&r, CASES[i][0], "http://h/", "<!a> & *b_c*");
		if (!strstr(r.body, CASES[i][1]))
			fail_msg("%s: %s", CASES[i][0], r.body);
		alert_request_fini(&r);
	}
	request_for(&r, "ntfy", "http://h/", "");
	assert_string_equal(r.headers[1], "X-Title: A firing on n??");
	assert_string_equal(r.headers[2], "X-Priority: 5");
	alert_request_fini(&r);
}

static void a_long_text_is_cut_between_characters(void **state)
{
	char summary[3 * ALERT_TEXT_BYTES + 8] = "";
	struct alert_request r;

	(void)state;
	for (size_t i = 0; i < ALERT_TEXT_BYTES; i++)
		memcpy(summary + 3 * i, "é*", sizeof("é*"));
	for (size_t skip = 0; skip < 12; skip++) {
		json_t *body;
		const char *text;

		if (skip % 3 == 1) /* inside a character */
			continue;
		request_for(&r, "discord", "http://h/", summary + skip);
		body = json_loads(r.body, 0, NULL);
		text = json_get_text(body, "content");
		assert_in_range(strlen(text), ALERT_TEXT_BYTES - 1,
				ALERT_TEXT_BYTES);
		assert_true(strstr(text, "é…") || strstr(text, "\\*…"));
		json_decref(body);
		alert_request_fini(&r);
	}
}

static void other_parameters_of_a_url_are_kept(void **state)
{
	struct alert_request r;

	(void)state;
	request_for(&r, "discord", "http://h/a#b", "");
	assert_string_equal(r.url, "http://h/a?wait=true");
	alert_request_fini(&r);
	request_for(&r, "matrix", "http://h/m/?a=1&access_token=T&b=2", "");
	assert_string_equal(r.headers[1], "Authorization: Bearer T");
	assert_string_equal(r.url + strlen("http://h/m/") + 32, "?a=1&b=2");
	alert_request_fini(&r);
}

static void a_quota_allows_a_burst_and_then_one_notice_an_hour(void **state)
{
	const uint64_t hour_ms = 3600000;
	struct delivery_state d, again;

	(void)state;
	delivery_state_init(&d, NULL, NOW);
	for (uint32_t left = DELIVERY_STATE_QUOTA; left > 0; left--)
		assert_int_equal(delivery_state_take_quota(&d, "quota/a", NOW),
				 left);
	delivery_state_init(&again, d.all, NOW);
	delivery_state_fini(&d);
	assert_int_equal(
		delivery_state_take_quota(&again, "quota/a", NOW + hour_ms - 1),
		0);
	assert_int_equal(delivery_state_take_quota(&again, "quota/b", NOW),
			 DELIVERY_STATE_QUOTA);
	for (uint32_t left = 2; left-- > 0;)
		assert_int_equal(delivery_state_take_quota(&again, "quota/a",
							   NOW + hour_ms),
				 left);
	/* The clock was set back. */
	assert_int_equal(
		delivery_state_take_quota(&again, "quota/a", NOW - 9 * hour_ms),
		DELIVERY_STATE_QUOTA);
	delivery_state_fini(&again);
}

TEST_SUITE(test_notify)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_rule_is_repeated_and_cleared_once),
		cmocka_unit_test(
			a_flapping_rule_does_not_fill_the_delivery_state),
		cmocka_unit_test(
			a_quota_allows_a_burst_and_then_one_notice_an_hour),
		cmocka_unit_test(a_failed_delivery_moves_to_the_end),
		cmocka_unit_test(a_flood_of_events_does_not_starve_a_rule),
		cmocka_unit_test(a_clock_that_was_ahead_hides_no_event),
		cmocka_unit_test(an_alert_of_unknown_state_is_not_cleared),
		cmocka_unit_test(
			events_wait_for_capacity_and_old_ones_are_not_sent),
		cmocka_unit_test(an_invalid_delivery_state_is_reset),
		cmocka_unit_test(
			alerts_that_reuse_numbers_after_a_rollback_are_sent),
		cmocka_unit_test(a_title_is_sent_as_plain_text),
		cmocka_unit_test(each_format_escapes_its_markup),
		cmocka_unit_test(a_long_text_is_cut_between_characters),
		cmocka_unit_test(other_parameters_of_a_url_are_kept),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
