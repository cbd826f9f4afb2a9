#include "cli/load/lab.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/protocol.h"
#include "base/hex.h"
#include "cli/core/interrupt.h"
#include "cli/load/load_http.h"
#include "crypto/group.h"
#include "governance/hidden/ballot.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CALL_TIMEOUT_MS 30000u
#define WAIT_MS		60000u
#define STOP_TIMEOUT_MS 20000u

enum err lab_call(const struct lab *lab, uint32_t index, const char *method,
		  json_t *params, json_t **result, struct err_text *text)
{
	struct admin_client *client;
	struct admin_error error;
	enum err e =
		admin_client_open(&client, lab->net->nodes[index].socket, text);

	*result = NULL;
	if (e) {
		json_decref(params);
		return e;
	}
	e = admin_client_call(client, method, params, CALL_TIMEOUT_MS, result,
			      &error);
	if (e)
		err_set(text, e, "%s: %.200s", lab->net->nodes[index].name,
			admin_error_context(&error));
	admin_client_close(&client);
	return e;
}

static enum err learn(struct lab *lab, struct err_text *text)
{
	json_t *status;
	enum err e = lab_call(lab, 0, "node.status", NULL, &status, text);

	if (e)
		return e;
	if (!json_get_hash(json_object_get(status, "genesis_hash"),
			   &lab->genesis))
		e = ERR_RPC_PARSE;
	lab->now_ms = cli_network_ms(status);
	json_decref(status);
	return e;
}

/* The temporary network of this process, for the signal handler. */
static const struct network *_Atomic temporary;

static bool write_error(const char *words)
{
	return write(STDERR_FILENO, words, strlen(words)) >= 0;
}

/* The nodes have their own sessions, so they do not get a terminal's signal. */
static void stop_temporary(void)
{
	const struct network *net = temporary;

	for (uint32_t i = 0; net && i < net->count; i++)
		if (net->nodes[i].pid > 0)
			kill(net->nodes[i].pid, SIGTERM);
	if (net && net->dir[0] &&
	    write_error("\nthe network's files remain in ") &&
	    write_error(net->dir))
		write_error("\n");
}

static enum err start(struct lab *lab, const char *dir, struct genesis *genesis,
		      struct err_text *text)
{
	const char *tmp = getenv("TMPDIR");
	char made[FILE_PATH_BYTES], settings[LOAD_HTTP_SETTINGS_BYTES];
	const uint64_t validators = cli_value(lab->cli, "validators", 4);
	enum err e = ERR_OK;
	struct network_spec spec = {.validators = (uint32_t)validators,
				    .genesis = genesis};

	if (cli_takes(lab->cli, "http") && cli_flag(lab->cli, "http"))
		e = load_http_describe(&spec, settings, lab->cli, text);
	if (e)
		return e;
	if (!dir) {
		e = file_path(made, tmp && *tmp ? tmp : "/tmp",
			      "bcai-gov.XXXXXX");
		if (!e && !mkdtemp(made))
			e = err_set(text, ERR_IO,
				    "cannot create the temporary directory %s",
				    made);
		lab->temporary = true;
		temporary = lab->net;
		interrupt_catch(stop_temporary);
	}
	spec.dir = dir ? dir : made;
	if (!e)
		e = network_up(lab->net, lab->cli, &spec, text);
	lab->own = e == ERR_OK;
	if (e && lab->temporary && lab->net->dir[0] &&
	    network_remove(lab->net->dir, text))
		cli_note(lab->cli, "cannot remove the temporary directory %s",
			 lab->net->dir);
	return e;
}

enum err lab_open(struct lab *lab, struct cli *cli, const char *running,
		  const char *dir, struct genesis *genesis,
		  struct err_text *text)
{
	enum err e;

	memset(lab, 0, sizeof(*lab));
	lab->cli = cli;
	lab->net = mem_alloc(sizeof(*lab->net));
	e = running ? network_load(lab->net, running, text)
		    : start(lab, dir, genesis, text);
	return e ? e : learn(lab, text);
}

void lab_close(struct lab *lab)
{
	struct err_text text = {""};

	temporary = NULL;
	if (lab->own && lab->temporary) {
		network_down(lab->net, STOP_TIMEOUT_MS);
		if (network_remove(lab->net->dir, &text))
			cli_note(lab->cli, "%s", text.text);
	}
	free(lab->proposals);
	lab->proposals = NULL;
	free(lab->net);
	lab->net = NULL;
}

enum err lab_wait_height(const struct lab *lab, uint64_t height,
			 struct err_text *text)
{
	uint64_t until = clock_mono_ms() + WAIT_MS;

	for (uint32_t i = 0; i < lab->net->count;) {
		json_t *status;
		enum err e;
		uint64_t at;

		if (!network_is_running(&lab->net->nodes[i])) {
			i++;
			continue;
		}
		e = lab_call(lab, i, "node.status", NULL, &status, text);
		if (e)
			return e;
		at = json_get_number(status, "height");
		json_decref(status);
		if (at >= height) {
			i++;
			continue;
		}
		if (clock_mono_ms() > until)
			return err_set(text, ERR_TIMEOUT,
				       "timeout: node %s did not reach height "
				       "%" PRIu64,
				       lab->net->nodes[i].name, height);
		clock_sleep_ms(10);
	}
	return ERR_OK;
}

/* Ballots go to all nodes: each must have seen what the first one has. */
static enum err wait_level(const struct lab *lab, struct err_text *text)
{
	json_t *status;
	uint64_t height;
	enum err e = lab_call(lab, 0, "node.status", NULL, &status, text);

	if (e)
		return e;
	height = json_get_number(status, "height");
	json_decref(status);
	return lab_wait_height(lab, height, text);
}

/* Until the proposal's being in voting is as wanted. */
static enum err wait_vote(const struct lab *lab, uint32_t number, bool wanted,
			  uint64_t timeout_ms, struct err_text *text)
{
	uint64_t until = clock_mono_ms() + timeout_ms;

	for (;;) {
		json_t *p, *params = json_object();
		bool open;
		enum err e;

		json_put(params, "proposal", json_count(number));
		e = lab_call(lab, 0, "tally.get", params, &p, text);
		if (e)
			return e;
		open = strcmp(json_get_text(p, "state"), "voting") == 0;
		json_decref(p);
		if (open == wanted)
			return ERR_OK;
		if (clock_mono_ms() > until)
			return err_set(text, ERR_TIMEOUT,
				       "timeout: voting on proposal %" PRIu32
				       " did not %s",
				       number, wanted ? "start" : "end");
		clock_sleep_ms(10);
	}
}

static enum err learn_id(struct lab *lab, uint32_t number,
			 struct err_text *text)
{
	json_t *p;
	enum err e = lab_call(lab, 0, "proposal.get",
			      cli_params_number("proposal", number), &p, text);

	if (number >= lab->proposal_room) {
		lab->proposals =
			mem_grow(lab->proposals,
				 lab->proposal_room * sizeof(*lab->proposals),
				 (number + 1) * sizeof(*lab->proposals));
		while (lab->proposal_room <= number)
			lab->proposals[lab->proposal_room++].has_id = false;
	}
	lab->proposals[number].has_id = json_get_hash(
		json_object_get(p, "id"), &lab->proposals[number].id);

	const char *key = json_get_text(p, "vote_key");

	if (!hex_decode(lab->proposals[number].vote_key.b, GROUP_BYTES, key,
			strlen(key)))
		lab->proposals[number].vote_key = (struct group_point){0};
	json_decref(p);
	return e;
}

enum err lab_wait_voting(struct lab *lab, const uint32_t *numbers,
			 uint32_t count, struct err_text *text)
{
	json_t *network;
	enum err e = lab_call(lab, 0, "network.get", NULL, &network, text);

	lab->protocol = (uint32_t)json_get_number(network, "protocol");
	json_decref(network);
	for (uint32_t i = 0; !e && i < count; i++) {
		e = wait_vote(lab, numbers[i], true, WAIT_MS, text);
		if (!e && lab->protocol >= PROTOCOL_BALLOT_IDS)
			e = learn_id(lab, numbers[i], text);
	}
	return e ? e : wait_level(lab, text);
}

struct ballot lab_ballot(const struct lab *lab, uint32_t number,
			 uint32_t choice)
{
	struct ballot b = {.proposal = number, .choice = choice};

	b.has_id = number < lab->proposal_room && lab->proposals[number].has_id;
	if (b.has_id)
		b.id = lab->proposals[number].id;
	return b;
}

enum err lab_seal(const struct lab *lab, struct ballot *ballot,
		  uint8_t room[HIDDEN_FIELD_BYTES],
		  const struct count_rules *rules, uint32_t voter,
		  struct err_text *text)
{
	struct proposal p = {.number = ballot->proposal, .id = ballot->id};
	struct group_seed seed;

	if (ballot->has_id)
		p.vote_key = lab->proposals[p.number].vote_key;
	random_bytes(&seed, sizeof(seed));

	const enum err e =
		hidden_ballot_seal(ballot, room, &p, rules, voter, &seed, text);

	group_wipe(&seed, sizeof(seed));
	return e;
}

enum err lab_wait_ended(const struct lab *lab, uint32_t number,
			uint64_t timeout_ms, struct err_text *text)
{
	enum err e = wait_vote(lab, number, false, timeout_ms, text);

	return e ? e : wait_level(lab, text);
}
