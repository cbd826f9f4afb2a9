/* Tests of the metrics table and of the text exposition format. */
#include "governance/detectors/detect.h"
#include "monitor/exposition.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static bool is_in_table(const char *row)
{
	char line[128];

	for (enum metric m = 0; m < METRIC_COUNT; m++) {
		const struct metric_info *info = metric_info(m);
		const char *label = metric_label_name(info->label);

		snprintf(line, sizeof(line), "%s %s %s", info->name,
			 metric_kind_name(info->kind), label ? label : "-");
		if (strcmp(line, row) == 0)
			return true;
	}
	return false;
}

/* Operators' alert rules and Grafana dashboards use these names. Add rows, but
 * never change them. */
static void released_names_keep_their_kind_and_label(void **state)
{
	static const char *const RELEASED[] = {
		"bcai_build_info gauge version",
		"bcai_build_commit_info gauge commit",
		"bcai_build_protocol_version gauge bound",
		"bcai_build_data_schema gauge bound",
		"bcai_network_info gauge network",
		"bcai_up_since_timestamp_seconds gauge -",
		"bcai_readings_age_seconds gauge -",
		"bcai_joining gauge -",
		"bcai_is_validator gauge -",
		"bcai_upgrade_needed gauge -",
		"bcai_clock_offset_seconds gauge -",
		"bcai_clock_error_seconds gauge -",
		"bcai_file_descriptors gauge -",
		"bcai_file_descriptors_max gauge -",
		"bcai_file_descriptors_used_ratio gauge -",
		"bcai_resident_memory_bytes gauge -",
		"bcai_processor_seconds_total counter -",
		"bcai_finalised_height gauge -",
		"bcai_last_finalised_timestamp_seconds gauge -",
		"bcai_finality_overdue_seconds gauge -",
		"bcai_finality_seconds histogram -",
		"bcai_finality_recent_seconds gauge -",
		"bcai_consensus_epoch gauge -",
		"bcai_consensus_view gauge -",
		"bcai_views_failed_total counter reason",
		"bcai_ready gauge -",
		"bcai_cut_off gauge -",
		"bcai_duplicate_key gauge -",
		"bcai_health_uncovered_failures gauge -",
		"bcai_log_lines_dropped_total counter -",
		"bcai_syncing gauge -",
		"bcai_sync_behind_blocks gauge -",
		"bcai_validators gauge -",
		"bcai_validators_weight gauge -",
		"bcai_quorum_weight gauge -",
		"bcai_online_weight gauge -",
		"bcai_validators_offline gauge -",
		"bcai_validator_offline_longest_seconds gauge -",
		"bcai_validators_may_fail gauge -",
		"bcai_validator_availability_ratio gauge validator",
		"bcai_availability_halted_seconds gauge -",
		"bcai_availability_missing_seconds gauge -",
		"bcai_equivocations_total counter -",
		"bcai_state_root_mismatches_total counter -",
		"bcai_validator_weight gauge -",
		"bcai_signing_enabled gauge -",
		"bcai_signing_blocked gauge reason",
		"bcai_validator_signed_total counter -",
		"bcai_validator_missed_total counter -",
		"bcai_validator_missed_consecutive gauge -",
		"bcai_validator_missed_recent gauge -",
		"bcai_validator_last_signed_height gauge -",
		"bcai_validator_turns_made_total counter -",
		"bcai_validator_turns_failed_total counter -",
		"bcai_peers_connected gauge -",
		"bcai_peers gauge direction",
		"bcai_network_bytes_total counter direction",
		"bcai_transactions_waiting gauge -",
		"bcai_transactions_total counter result",
		"bcai_signatures_total counter by",
		"bcai_queue_oldest_seconds gauge queue",
		"bcai_disk_sync_seconds histogram -",
		"bcai_disk_sync_recent_seconds gauge -",
		"bcai_storage_bytes gauge part",
		"bcai_disk_free_bytes gauge -",
		"bcai_disk_full_in_seconds gauge -",
		"bcai_snapshot_chunks gauge -",
		"bcai_backup_last_success_timestamp_seconds gauge -",
		"bcai_backup_age_seconds gauge -",
		"bcai_governance_proposals gauge state",
		"bcai_governance_executions_due gauge -",
		"bcai_governance_execution_overdue_seconds gauge -",
		"bcai_governance_decisions_failed_total counter -",
		"bcai_governance_admissions_total counter -",
		"bcai_detector_alerts_total counter kind",
		"bcai_chain_reachable gauge chain",
		"bcai_chain_problem gauge chain",
		"bcai_chain_keys_stolen gauge chain",
		"bcai_chain_frozen gauge chain",
		"bcai_chain_delayed_batches gauge chain",
		"bcai_chain_failing_decisions gauge chain",
		"bcai_chain_deposits_unsafe gauge chain",
		"bcai_anchor_age_seconds gauge -",
		"bcai_anchor_contradicted gauge -",
		"bcai_anchor_overdue gauge -",
		"bcai_chain_lag_blocks gauge chain",
		"bcai_chain_head_age_seconds gauge chain",
		"bcai_chain_endpoints_stale gauge chain",
		"bcai_chain_payer_balance gauge chain",
		"bcai_chain_payer_low gauge chain",
		"bcai_hardware_key_failing gauge -",
		"bcai_chain_alerts_total counter kind",
		"bcai_notifications_total counter receiver",
		"bcai_notifications_failed_total counter receiver",
		"bcai_http_requests_total counter route",
		"bcai_http_responses_total counter status",
		"bcai_http_connections gauge -",
		"bcai_http_connections_max gauge -",
		"bcai_http_streams gauge -",
		"bcai_tls_certificate_expires_in_seconds gauge -",
		"bcai_signing_recent_seconds gauge -",
		"bcai_consensus_delta_seconds gauge -",
		"bcai_halts_recent gauge -",
		"bcai_governance_elections_doubtful gauge -",
		"bcai_governance_control_proposed gauge kind",
		"bcai_governance_control_passed gauge kind",
		"bcai_trustee_duties gauge -",
		"bcai_trustee_seeds_missing gauge -",
		"bcai_trustee_awaited_seconds gauge -",
		"bcai_trustees_barred_total counter -",
		"bcai_hidden_votes_without_spare gauge -",
		"bcai_power_holders gauge -",
		"bcai_power_outage gauge -",
		"bcai_power_reading_age_seconds gauge -",
		"bcai_power_calls_total counter -",
		"bcai_power_limited_total counter -",
		"bcai_power_disputes_total counter -",
	};
	const size_t count = sizeof(RELEASED) / sizeof(RELEASED[0]);

	(void)state;
	for (size_t i = 0; i < count; i++) {
		if (!is_in_table(RELEASED[i]))
			fail_msg("\"%s\" is gone", RELEASED[i]);
	}
	assert_int_equal(count, METRIC_COUNT);
}

static void label_values_match_the_ledgers_names(void **state)
{
	(void)state;
	for (uint32_t i = 0; i < LABEL_STATE_COUNT; i++)
		assert_string_equal(metric_label_value(LABEL_STATE, i),
				    proposal_state_name(i + 1));
	for (uint32_t i = 0; i < LABEL_DETECTOR_COUNT; i++)
		assert_string_equal(metric_label_value(LABEL_DETECTOR, i),
				    detector_name(i + 1));
}

static void count_sample(void *count, const struct sample *s)
{
	(void)s;
	++*(size_t *)count;
}

static void all_series_together_are_fewer_than_500(void **state)
{
	struct readings r;
	size_t count = 0;
	double next = 0;

	(void)state;
	readings_init(&r);
	exposition_each(&r, count_sample, &count);
	assert_int_equal(count, 0);
	for (enum metric m = 0; m < METRIC_COUNT; m++) {
		for (size_t i = 0; i < metric_info(m)->series; i++)
			readings_set_at(&r, m, i, next++);
	}
	/* Each series has its own slot, and no slot is unused. */
	for (size_t i = 0; i < READING_VALUES; i++)
		assert_int_equal((size_t)r.values[i], i);
	exposition_each(&r, count_sample, &count);
	assert_in_range(count, READING_VALUES, 499);
}

static void expect_text(const struct readings *r, const char *part)
{
	char *text = exposition_text(r);

	if (!strstr(text, part))
		fail_msg("no \"%s\" in \"%s\"", part, text);
	free(text);
}

static void buckets_are_cumulative_and_include_their_bounds(void **state)
{
	static const uint64_t US[] = {1000, 1001, 10000000, 10000001};
	struct histogram h = {0};
	struct readings r;

	(void)state;
	for (size_t i = 0; i < sizeof(US) / sizeof(US[0]); i++)
		histogram_add(&h, US[i]);
	readings_init(&r);
	readings_set_histogram(&r, METRIC_FINALITY, &h);
	expect_text(&r, "# TYPE bcai_finality_seconds histogram\n"
			"bcai_finality_seconds_bucket{le=\"0.001\"} 1\n"
			"bcai_finality_seconds_bucket{le=\"0.0025\"} 2\n");
	expect_text(&r, "bcai_finality_seconds_bucket{le=\"10\"} 3\n"
			"bcai_finality_seconds_bucket{le=\"+Inf\"} 4\n"
			"bcai_finality_seconds_sum 20.002002\n"
			"bcai_finality_seconds_count 4\n");
}

static void numbers_keep_their_digits(void **state)
{
	struct readings r;

	(void)state;
	readings_init(&r);
	readings_set(&r, METRIC_UP_SINCE, 1798224606.123);
	readings_set(&r, METRIC_HEIGHT, 123456789012345);
	readings_set(&r, METRIC_MAY_FAIL, -1);
	expect_text(&r, "\nbcai_up_since_timestamp_seconds 1798224606.123\n");
	expect_text(&r, "\nbcai_finalised_height 123456789012345\n");
	expect_text(&r, "\nbcai_validators_may_fail -1\n");
}

static void a_label_stays_within_its_quotes(void **state)
{
	struct readings r;

	(void)state;
	readings_init(&r);
	strcpy(r.network, "a\"} 0\nb\\");
	readings_set(&r, METRIC_NETWORK_INFO, 1);
	expect_text(&r, "{network=\"a\\\"} 0\\nb\\\\\"} 1\n");
}

TEST_SUITE(test_exposition)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(released_names_keep_their_kind_and_label),
		cmocka_unit_test(label_values_match_the_ledgers_names),
		cmocka_unit_test(all_series_together_are_fewer_than_500),
		cmocka_unit_test(
			buckets_are_cumulative_and_include_their_bounds),
		cmocka_unit_test(numbers_keep_their_digits),
		cmocka_unit_test(a_label_stays_within_its_quotes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
