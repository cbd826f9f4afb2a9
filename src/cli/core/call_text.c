#include "cli/core/call_text.h"

#include "admin/json/abi_text.h"
#include "admin/json/json.h"
#include "base/arena.h"
#include "base/hex.h"
#include "chain/describe.h"
#include "cli/core/cli.h"

#include <stdlib.h>

#define INDENT "          "

/* The functions of our contracts also prevail over the proposer's signature. */
static struct bytes known_signature(struct bytes data)
{
	const struct bytes known = abi_known_signature(data);
	const char *own = chain_own_signature(data);

	return known.size == 0 && own ? cli_bytes(own) : known;
}

/* Contracts ignore surplus bytes, so one such byte must not hide an approval.
 */
static void print_undecoded(FILE *out, const struct action_call *c)
{
	const struct bytes known = known_signature(c->data);
	char *digits = mem_alloc(2 * c->data.size + 1);

	if (known.size > 0)
		fprintf(out,
			INDENT
			"WARNING: irregular data with the selector of %.*s",
			(int)known.size, (const char *)known.data);
	else if (c->signature.size > 0)
		fputs(INDENT "WARNING: the proposer's function signature does "
			     "not match the data",
		      out);
	else
		fputs(INDENT "not decoded, because the proposal has no "
			     "function signature",
		      out);
	hex_encode(digits, c->data.data, c->data.size);
	fprintf(out, ": 0x%s\n", digits);
	free(digits);
}

void call_text_print(FILE *out, const struct action *action, const char *words)
{
	const struct action_call *c = &action->call;

	if (!action_is_call(action) || c->data.size == 0)
		return;

	char *text = abi_call_text_as(known_signature(c->data), c->signature,
				      c->data);

	if (text && !strstr(words, text))
		fprintf(out, INDENT "%s\n", text);
	if (!text)
		print_undecoded(out, c);
	free(text);
}

void call_text_print_json(FILE *out, const json_t *action)
{
	const char *digits = json_get_text(action, "data");
	const size_t size = strlen(digits) / 2;
	uint8_t *data = mem_alloc(size + 1);
	const struct action a = {
		.kind = (enum action_kind)action_kind_from_name(
			json_get_text(action, "kind")),
		.call = {.data = {data, size},
			 .signature =
				 cli_bytes(json_get_text(action, "signature"))},
	};

	if (hex_decode(data, size, digits, strlen(digits)))
		call_text_print(out, &a, json_get_text(action, "words"));
	free(data);
}

void call_text_print_balances(FILE *out, const json_t *simulation)
{
	const char *traced = json_get_text(simulation, "traced");
	const json_t *rows = json_object_get(simulation, "treasury");

	if (!traced[0] || !json_get_flag(simulation, "ok"))
		return;
	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);

		fprintf(out, "would change  %s: %s -> %s\n",
			json_get_text(row, "what"), json_get_text(row, "from"),
			json_get_text(row, "to"));
	}
	if (strcmp(traced, "partial") == 0)
		fputs("WARNING: other balances of the treasury can change too; "
		      "the simulation could not read all of them\n",
		      out);
	else if (strcmp(traced, "complete") != 0)
		fputs("the node's RPC endpoint cannot simulate the changes of "
		      "the treasury's balances\n",
		      out);
	else if (json_array_size(rows) == 0)
		fputs("the simulation found no change of the treasury's "
		      "balances\n",
		      out);
}
