#include "cli/load/load_http.h"

#include "cli/core/process.h"
#include "cli/core/render.h"
#include "cli/load/http_groups.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#define SPARE_FILES 256u

static enum err check_sites(const struct cli *cli, struct err_text *text)
{
	if (cli_flag(cli, "observers") && cli_flag(cli, "arrivals"))
		return err_set(text, ERR_USAGE,
			       "--observers cannot be used with --arrivals, "
			       "which measures one site");
	if (cli_flag(cli, "proxy") != cli_flag(cli, "upstream"))
		return err_set(text, ERR_USAGE,
			       "--proxy and --upstream require each other");
	if (cli_flag(cli, "proxy") &&
	    (cli_flag(cli, "observers") || cli_flag(cli, "tls")))
		return err_set(text, ERR_USAGE,
			       "--observers and --tls cannot be used with "
			       "--proxy, which forwards plain HTTP to the "
			       "first validator");
	return ERR_OK;
}

/* The text is copied into config.yaml, so nothing else may be in it. */
static bool is_loopback_address(const char *address)
{
	static const char HOST[] = "127.0.0.1:";
	uint64_t port;

	return strncmp(address, HOST, strlen(HOST)) == 0 &&
	       parse_u64(address + strlen(HOST), &port) && port > 0 &&
	       port <= UINT16_MAX;
}

static const char *proxy_address(const char *url)
{
	if (strncmp(url, "https://", strlen("https://")) == 0)
		return url + strlen("https://");
	return strncmp(url, "http://", strlen("http://")) == 0
		       ? url + strlen("http://")
		       : "";
}

enum err load_http_describe(struct network_spec *spec,
			    char settings[LOAD_HTTP_SETTINGS_BYTES],
			    const struct cli *cli, struct err_text *text)
{
	const char *proxy = cli_option(cli, "proxy");
	const char *access =
		cli_flag(cli, "private") ? "http.access: members\n" : "";
	uint64_t observers = cli_value(cli, "observers", 1);

	spec->observers = proxy ? 0 : (uint32_t)observers;
	spec->tls = cli_flag(cli, "tls");
	spec->settings = access;
	if (!proxy)
		return ERR_OK;
	spec->http_listen = cli_option(cli, "upstream");
	if (!is_loopback_address(proxy_address(proxy)))
		return err_set(text, ERR_USAGE,
			       "--proxy must have the form "
			       "https://127.0.0.1:PORT or "
			       "http://127.0.0.1:PORT, without a path");
	if (!is_loopback_address(spec->http_listen))
		return err_set(text, ERR_USAGE,
			       "--upstream must have the form 127.0.0.1:PORT");
	if (process_port_is_taken(spec->http_listen))
		return err_set(text, ERR_CHECK_FAILED,
			       "--upstream %s is already in use; choose a free "
			       "port, because load starts its own node there",
			       spec->http_listen);
	snprintf(settings, LOAD_HTTP_SETTINGS_BYTES,
		 "%shttp.hosts: \"%s\"\nhttp.trusted_proxies: 127.0.0.1\n",
		 access, proxy_address(proxy));
	spec->settings = settings;
	return ERR_OK;
}

/* Each user needs a stream, and recently active users need a second
 * connection. */
enum err load_http_prepare(const struct cli *cli, uint64_t people,
			   uint64_t slow_readers, struct err_text *text)
{
	struct rlimit files = {0, 0};
	uint64_t sites = cli_value(cli, "observers", 1), needed;
	const enum err e = check_sites(cli, text);

	if (e)
		return e;
	needed = people / sites * 7 / 4 + slow_readers + SPARE_FILES;
	getrlimit(RLIMIT_NOFILE, &files);
	files.rlim_cur = files.rlim_max;
	if (files.rlim_max >= needed && setrlimit(RLIMIT_NOFILE, &files) == 0)
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "this many users need about %" PRIu64
		       " open files, but the limit is %" PRIu64
		       "; raise it (ulimit -Hn) or reduce --clients",
		       needed, (uint64_t)files.rlim_max);
}

/* The shares are unequal, so that mixed-up choices would show in the tally. */
uint32_t load_http_choice(uint64_t number)
{
	if (number % 7 == 0)
		return CHOICE_ABSTAIN;
	return number % 7 < 3 ? CHOICE_AGAINST : CHOICE_FOR;
}

/* --- Resource usage --- */

/* The nodes that serve the users. */
struct sites {
	const struct network_node *nodes;
	uint32_t count;
};

struct usage {
	uint64_t nodes_us, observer_us, own_us;
	double peak_mb; /* summed over the sites */
};

static uint64_t cpu_us_of(pid_t pid)
{
	struct process_facts facts;

	return process_facts(&facts, pid) ? facts.cpu_us : 0;
}

static json_t *cpu_value(struct usage before, struct usage after)
{
	double nodes = (double)after.nodes_us - (double)before.nodes_us;
	double observer = (double)(after.observer_us - before.observer_us);

	return json_pack("{s:f,s:f,s:f}", "observer", observer / 1e6,
			 "validators", (nodes - observer) / 1e6, "crowd",
			 (double)(after.own_us - before.own_us) / 1e6);
}

/* Peak resident memory, as reported by the kernel. */
static double peak_mb_of(pid_t pid)
{
	static const char NAME[] = "VmHWM:";
	double value = 0;
	char line[256];
	FILE *status;

	snprintf(line, sizeof(line), "/proc/%d/status", (int)pid);
	status = fopen(line, "re");
	if (!status)
		return value;
	while (fgets(line, sizeof(line), status))
		if (strncmp(line, NAME, strlen(NAME)) == 0)
			value = strtod(line + strlen(NAME), NULL) / 1024;
	fclose(status);
	return value;
}

static uint64_t us_of(struct timeval t)
{
	return (uint64_t)t.tv_sec * 1000000 + (uint64_t)t.tv_usec;
}

static uint64_t sites_cpu_us(const void *context)
{
	const struct sites *sites = context;
	uint64_t us = 0;

	for (uint32_t i = 0; i < sites->count; i++)
		us += cpu_us_of(sites->nodes[i].pid);
	return us;
}

static struct usage usage_now(const struct network *net, struct sites sites)
{
	struct usage u = {.nodes_us = network_cpu_us(net),
			  .own_us = cpu_us_of(getpid())};
	struct rusage groups;

	if (getrusage(RUSAGE_CHILDREN, &groups) == 0)
		u.own_us += us_of(groups.ru_utime) + us_of(groups.ru_stime);
	u.observer_us = sites_cpu_us(&sites);
	for (uint32_t i = 0; i < sites.count; i++)
		u.peak_mb += peak_mb_of(sites.nodes[i].pid);
	return u;
}

/* Without observers, the first validator serves the users. */
static struct sites sites_of(const struct network *net)
{
	uint32_t first = net->count;

	while (net->nodes[first - 1].observer)
		first--;
	return first == net->count
		       ? (struct sites){net->nodes, 1}
		       : (struct sites){net->nodes + first, net->count - first};
}

/* --- Results --- */

static void put_report(json_t *o, struct http_users_report *r)
{
	json_put(o, "finalised", json_count(r->finality.count));
	json_put(o, "receipts", json_count(r->receipt.count));
	json_put(o, "heard", json_count(r->heard));
	json_put(o, "tallies", json_count(r->tallies));
	json_put(o, "requests", json_count(r->requests));
	json_put(o, "refused", json_count(r->refused));
	json_put(o, "refusals", r->refusals);
	json_put(o, "lost", json_count(r->lost));
	json_put(o, "streams_lost", json_count(r->streams_lost));
	json_put(o, "latency_ms", latencies_take(&r->finality));
	json_put(o, "read_ms", latencies_take(&r->reading));
	json_put(o, "page_ms", latencies_take(&r->page));
	json_put(o, "receipt_ms", latencies_take(&r->receipt));
}

static void put_verdict(json_t *o, const json_t *tally, uint32_t people)
{
	const json_t *choices = json_object_get(tally, "choices");
	const json_t *hidden = json_object_get(choices, "hidden");
	uint64_t cast[CHOICES] = {0}, counted = 0;
	bool complete =
		json_get_number(o, "receipts") == people &&
		json_get_number(o, "heard") == json_get_number(o, "clients") &&
		json_get_number(o, "refused") == 0 &&
		json_get_number(o, "lost") == 0 &&
		json_get_number(o, "streams_lost") == 0;

	for (uint32_t i = 0; i < people; i++)
		cast[load_http_choice(i) - 1]++;
	if (hidden) {
		counted = json_get_number(hidden, "voters");
		complete = complete && counted == people;
	}
	for (uint32_t choice = 1; !hidden && choice <= CHOICES; choice++) {
		uint64_t voters = json_get_number(
			json_object_get(choices, choice_name(choice)),
			"voters");

		complete = complete && voters == cast[choice - 1];
		counted += voters;
	}
	json_put(o, "counted", json_count(counted));
	json_put(o, "complete", json_boolean(complete));
}

static enum err run_users(json_t **figures, const struct lab *lab,
			  struct sites sites,
			  const struct http_users_plan *plan,
			  struct err_text *text)
{
	const struct usage before = usage_now(lab->net, sites);
	const char *proxy = cli_option(lab->cli, "proxy");
	const char *urls[HTTP_GROUPS_MAX] = {NULL};
	struct usage after;
	struct http_users_report report;
	json_t *o = json_object(), *tally;
	enum err e;

	for (uint32_t i = 0; i < sites.count; i++)
		urls[i] = proxy ? proxy : sites.nodes[i].http;
	e = http_groups_run(&report, plan, urls, sites.count, text);
	json_put(o, "url", json_cstring(urls[0]));
	json_put(o, "clients", json_count(plan->clients));
	json_put(o, "slow_readers", json_count(plan->slow_readers));
	put_report(o, &report);
	if (!e)
		e = lab_call(lab, (uint32_t)(sites.nodes - lab->net->nodes),
			     "tally.get",
			     cli_params_number("proposal", plan->proposal),
			     &tally, text);
	if (e) {
		json_decref(o);
		return e;
	}
	put_verdict(o, tally, plan->ballots->count);
	json_decref(tally);
	after = usage_now(lab->net, sites);
	json_put(o, "peak_rss_mb", json_real(after.peak_mb));
	json_put(o, "cpu_s_of", cpu_value(before, after));
	json_put(o, "unknown", json_count(report.unknown));
	json_put(o, "start_rss_mb", json_real(before.peak_mb));
	json_put(o, "arrivals", json_count(plan->arrivals));
	json_put(o, "http2", json_boolean(report.has_http2));
	json_put(o, "handshakes", json_count(report.handshakes));
	json_put(o, "observer_cores", json_real(report.cores));
	*figures = o;
	return ERR_OK;
}

enum err load_http_run(json_t **figures, const struct lab *lab,
		       struct http_users_plan plan, struct err_text *text)
{
	struct sites sites = sites_of(lab->net);
	json_t *before, *after = NULL;
	enum err e = lab_call(lab, 0, "node.status", NULL, &before, text);

	if (plan.arrivals > 0 || sites.count > HTTP_GROUPS_MAX)
		sites.count = plan.arrivals > 0 ? 1 : HTTP_GROUPS_MAX;
	plan.visit = plan.arrivals > 0 ? &VISIT_CURRENT : &VISIT_STRESS;
	plan.cpu_us = sites_cpu_us;
	plan.context = &sites;
	*figures = NULL;
	if (!e)
		e = run_users(figures, lab, sites, &plan, text);
	if (!e)
		e = lab_call(lab, 0, "node.status", NULL, &after, text);
	if (e)
		json_decref(*figures);
	else
		json_put(*figures, "blocks",
			 json_count(json_get_number(after, "height") -
				    json_get_number(before, "height")));
	json_decref(before);
	json_decref(after);
	return e;
}

static const char *count_of(const json_t *o, const char *name)
{
	return show_count(json_get_number(o, name));
}

/* With a proxy, the field "observer" describes the first validator. */
static void show_usage(const json_t *o, bool has_proxy)
{
	const json_t *cpu = json_object_get(o, "cpu_s_of");
	const char *site = has_proxy ? "first validator" : "observers";

	printf("cpu        %s %.1f s  %svalidators %.1f s  simulated users "
	       "%.1f s\n",
	       site, json_number_value(json_object_get(cpu, "observer")),
	       has_proxy ? "other " : "",
	       json_number_value(json_object_get(cpu, "validators")),
	       json_number_value(json_object_get(cpu, "crowd")));
	printf("load       %.2f cores in the %s, %s\n",
	       json_number_value(json_object_get(o, "observer_cores")), site,
	       show_some(json_get_number(o, "blocks"), "block"));
	printf("memory     %.0f MiB at the peak, in the %s\n",
	       json_number_value(json_object_get(o, "peak_rss_mb")), site);
}

void load_http_show(struct cli *cli, const json_t *figures)
{
	const json_t *o = figures, *value;
	const uint64_t slow_readers = json_get_number(o, "slow_readers");
	const char *name;

	printf("users      %s at %s", count_of(o, "clients"),
	       json_get_text(o, "url"));
	if (slow_readers > 0)
		printf(", plus %s", show_some(slow_readers, "slow reader"));
	putchar('\n');
	printf("protocol   %s, %s\n",
	       json_get_flag(o, "http2") ? "HTTP/2" : "HTTP/1.1",
	       show_some(json_get_number(o, "handshakes"),
			 "timed TLS handshake"));
	printf("ballots    %s finalised, %s with a receipt, %s in the tally\n",
	       count_of(o, "finalised"), count_of(o, "receipts"),
	       count_of(o, "counted"));
	if (json_get_number(o, "unknown") > 0)
		printf("unknown    %s may still be finalised\n",
		       show_some(json_get_number(o, "unknown"), "ballot"));
	printf("streams    %s saw the voting, %s tally events received, "
	       "%s lost\n",
	       count_of(o, "heard"), count_of(o, "tallies"),
	       count_of(o, "streams_lost"));
	printf("requests   %s, %s lost, %s refused", count_of(o, "requests"),
	       count_of(o, "lost"), count_of(o, "refused"));
	json_object_foreach (json_object_get(o, "refusals"), name, value)
		printf("  %s: %.0f", name, json_number_value(value));
	putchar('\n');
	latencies_show("finality", json_object_get(o, "latency_ms"));
	latencies_show("read", json_object_get(o, "read_ms"));
	latencies_show("page", json_object_get(o, "page_ms"));
	latencies_show("receipt", json_object_get(o, "receipt_ms"));
	show_usage(o, cli_flag(cli, "proxy"));
	printf("complete   %s\n", show_mark(json_get_flag(o, "complete")));
}
