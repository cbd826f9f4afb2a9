#include "cli/core/epochs.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/files.h"
#include "base/hex.h"
#include "cli/core/input.h"
#include "cli/core/render.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int epochs_fetch(struct cli *cli, uint32_t epoch, json_t **list)
{
	json_t *params, *rows;
	int failed;

	*list = json_array();
	if (epoch == 0)
		return CLI_EXIT_OK;
	params = cli_params_number("epoch", epoch);
	json_put(params, "proofs", json_true());
	failed = cli_call_pages(cli, "validator.history", params, "epochs",
				epoch, &rows);
	if (failed)
		return failed;
	/* The node returns the newest epoch first. */
	for (size_t i = json_array_size(rows); i-- > 0;) {
		json_t *proof =
			json_object_get(json_array_get(rows, i), "proof");

		if (json_is_string(proof))
			json_push(*list, json_incref(proof));
	}
	json_decref(rows);
	return json_array_size(*list) == epoch
		       ? CLI_EXIT_OK
		       : cli_fail_code(cli, ERR_NOT_READY,
				       "the node does not have the validator "
				       "set proof of every consensus epoch");
}

enum err epochs_read(struct epoch_proofs *out, const json_t *list,
		     struct err_text *text)
{
	size_t count = json_array_size(list);
	struct bytes *all = mem_alloc((count + 1) * sizeof(*all));

	*out = (struct epoch_proofs){all, 0};
	for (; out->count < count; out->count++) {
		const json_t *item = json_array_get(list, out->count);
		size_t digits = json_string_length(item);
		uint8_t *raw = mem_alloc(digits / 2 + 1);

		all[out->count] = (struct bytes){raw, digits / 2};
		if (digits == 0 || !hex_decode(raw, digits / 2,
					       json_string_value(item), digits))
			return err_set(text, ERR_MALFORMED,
				       "epochs: the proof of epoch %zu is not "
				       "valid hex",
				       ++out->count);
	}
	return ERR_OK;
}

void epochs_free(struct epoch_proofs *proofs)
{
	for (size_t i = 0; i < proofs->count; i++)
		free((void *)(uintptr_t)proofs->list[i].data);
	free((void *)(uintptr_t)proofs->list);
	*proofs = (struct epoch_proofs){NULL, 0};
}

enum err epochs_take(struct epoch_proofs *out, struct cli *cli,
		     const json_t *file, struct err_text *text)
{
	const char *path = cli_option(cli, "epochs");
	json_t *other = NULL;
	uint8_t *data;
	size_t size;
	enum err e = path ? input_load(path, &data, &size, text) : ERR_OK;

	if (e)
		return e;
	if (path) {
		other = json_loadb((const char *)data, size, 0, NULL);
		free(data);
		file = other;
		if (!other)
			return err_set(
				text, ERR_CHECK_FAILED,
				"%s contains no epoch proofs, or is incomplete",
				path);
	}
	if (epochs_read(out, json_object_get(file, "epochs"), text))
		e = ERR_CHECK_FAILED;
	json_decref(other);
	return e;
}

enum err epochs_founders(struct cli *cli, struct electorate *out,
			 struct hash *genesis, struct err_text *text)
{
	const char *given = cli_option(cli, "genesis");
	struct genesis *g = mem_alloc(sizeof(*g));
	char path[FILE_PATH_BYTES] = "";
	enum err e = ERR_OK;

	genesis_init(g);
	if (!given)
		e = file_path(path, cli->data_dir, "genesis.json");
	if (!e)
		e = genesis_json_read(g, given ? given : path, text);
	if (!e) {
		genesis_hash(genesis, g);
		e = epochs_first(out, g);
	}
	genesis_fini(g);
	free(g);
	if (e == ERR_NOT_FOUND && !given)
		return err_set(text, e,
			       "cannot identify the network: %s does not "
			       "exist; pass --genesis",
			       path);
	return e;
}

int epochs_prove(struct cli *cli, struct electorate *out, uint32_t epoch,
		 const struct hash *genesis, struct err_text *text)
{
	bool given = cli_option(cli, "genesis") != NULL;
	struct epoch_proofs proofs;
	struct hash found;
	json_t *list;
	int failed;
	enum err e;

	text->text[0] = '\0';
	e = epochs_founders(cli, out, &found, text);
	if (!e && !hash_equal(&found, genesis))
		e = err_set(text, ERR_GENESIS,
			    "the genesis belongs to a different network");
	if (e) {
		out->count = 0;
		if (!given)
			text->text[0] = '\0';
		return CLI_EXIT_OK;
	}
	failed = epochs_fetch(cli, epoch, &list);
	if (!failed && !epochs_read(&proofs, list, text) &&
	    epochs_advance(out, epoch, &proofs, genesis, text))
		out->count = 0;
	if (!failed)
		epochs_free(&proofs);
	json_decref(list);
	return failed;
}

/* --- Human-readable output --- */

void epochs_show_signed(const json_t *o, int indent)
{
	const json_t *weight = json_object_get(o, "weight"), *row;
	const char *total = json_get_text(weight, "total");
	size_t i;

	printf("%-*sweight %s of %s (%s) in consensus epoch %s\n", indent,
	       "signed by", show_thousands(json_get_text(weight, "signed")),
	       show_thousands(total),
	       show_percent(json_get_text(weight, "signed"), total),
	       json_get_text(o, "epoch"));
	json_array_foreach (json_object_get(o, "signatures"), i, row)
		printf("  %s  %s\n", show_node(row, "node_id"),
		       show_percent(json_get_text(row, "weight"), total));
}

static void tell_changes(FILE *out, const json_t *changes)
{
	const json_t *row;
	size_t i;

	json_array_foreach (changes, i, row) {
		const char *from = json_get_text(row, "from");
		const char *to = json_get_text(row, "to");

		fprintf(out, "%s%s ", i ? ", " : "", show_node(row, "node_id"));
		if (strcmp(to, "0") == 0)
			fputs("leaves", out);
		else if (strcmp(from, "0") == 0)
			fprintf(out, "joins with weight %s",
				show_thousands(to));
		else
			fprintf(out, "weight %s → %s", show_thousands(from),
				show_thousands(to));
	}
}

static void add_row(struct table *t, const json_t *row)
{
	uint64_t height = json_get_number(row, "first_height");
	uint64_t decided_ms = json_get_number(row, "decided_ms");
	char *changes = NULL;
	size_t size;
	FILE *out = open_memstream(&changes, &size);

	if (out) {
		tell_changes(out, json_object_get(row, "changes"));
		fclose(out);
	}
	table_cell(t, json_get_text(row, "epoch"));
	table_cell(t, height ? show_count(height) : "pending");
	table_cell(t, decided_ms ? show_time(decided_ms) : "at genesis");
	table_cell(t, show_count(json_array_size(
			      json_object_get(row, "validators"))));
	table_cell(t, changes ? changes : "");
	free(changes);
}

static void show_history(struct cli *cli, const json_t *list)
{
	static const char *const HEAD[] = {"EPOCH", "FROM HEIGHT", "DECIDED",
					   "VALIDATORS", "CHANGES"};
	struct table *t = table_new(5);
	const json_t *row;
	size_t i;

	(void)cli;
	table_head(t, HEAD);
	table_right(t, 0);
	table_right(t, 1);
	table_right(t, 3);
	json_array_foreach (list, i, row)
		add_row(t, row);
	table_print(&t, stdout);
}

int epochs_show(struct cli *cli)
{
	return cli_list(cli, "validator.history", json_object(), "epochs",
			show_history);
}
