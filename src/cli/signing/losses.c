#include "cli/signing/losses.h"

#include "cli/core/render.h"
#include "cli/signing/amount_spec.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* An address, "=" and an amount. */
#define ITEM_BYTES (EVM_ADDRESS_TEXT_BYTES + U256_DECIMAL_BYTES + 8)
/* A list of this size fits into a hint, after the remedy. */
#define LIST_BYTES 136U

struct loss loss_of_stake(uint64_t micro_tokens)
{
	struct loss loss = {.kind = LOSS_STAKE};
	char text[32];

	(void)snprintf(text, sizeof(text), "%" PRIu64 "e12", micro_tokens);
	if (!u256_parse_amount(&loss.amount, text))
		loss.kind = LOSS_UNKNOWN;
	return loss;
}

static bool is_same_asset(const struct loss *a, const struct loss *b)
{
	return a->kind == b->kind && (a->kind != LOSS_TOKEN ||
				      evm_address_equal(&a->token, &b->token));
}

static void add_saturating(struct u256 *sum, const struct u256 *amount)
{
	unsigned carry = 0;

	for (size_t i = U256_BYTES; i-- > 0; carry >>= 8U) {
		carry += (unsigned)sum->b[i] + amount->b[i];
		sum->b[i] = (uint8_t)carry;
	}
	if (carry)
		memset(sum->b, UINT8_MAX, U256_BYTES);
}

void losses_add(struct losses *losses, struct loss loss, const char *cause,
		const char *remedy)
{
	if (loss.kind != LOSS_UNKNOWN && u256_is_zero(&loss.amount))
		return;
	for (uint32_t i = 0; i < losses->count; i++) {
		if (is_same_asset(&losses->list[i], &loss)) {
			add_saturating(&losses->list[i].amount, &loss.amount);
			return;
		}
	}
	if (losses->count == LOSSES_MAX)
		return;
	/* The last entry stands for all further assets. */
	if (losses->count == LOSSES_MAX - 1)
		loss.kind = LOSS_UNKNOWN;
	(void)snprintf(loss.cause.text, sizeof(loss.cause.text), "%s", cause);
	loss.remedy = remedy;
	losses->list[losses->count++] = loss;
}

/* ---- Limits ---- */

static const char *unit_of(enum loss_kind kind)
{
	return kind == LOSS_COIN ? "coin" : "token";
}

static bool read_limit(struct loss *limit, const char *text, size_t size)
{
	char item[ITEM_BYTES];

	if (size >= sizeof(item))
		return false;
	memcpy(item, text, size);
	item[size] = '\0';
	*limit = (struct loss){.kind = LOSS_UNKNOWN};
	if (strcmp(item, "unknown") == 0)
		return true;

	char *equals = strchr(item, '=');

	if (equals) {
		*equals = '\0';
		limit->kind = LOSS_TOKEN;
		return evm_address_parse(&limit->token, item) &&
		       u256_parse_amount(&limit->amount, equals + 1);
	}
	limit->kind =
		amount_spec_has_unit(item, "coin") ? LOSS_COIN : LOSS_STAKE;
	return amount_spec_has_unit(item, unit_of(limit->kind)) &&
	       amount_spec_parse(&limit->amount, item, unit_of(limit->kind),
				 U256_COIN_PLACES);
}

static bool covers(const struct loss *limit, const struct loss *loss)
{
	return is_same_asset(limit, loss) &&
	       (loss->kind == LOSS_UNKNOWN ||
		memcmp(loss->amount.b, limit->amount.b, U256_BYTES) <= 0);
}

/* Mark the losses that a value of the option covers. Returns false if the value
 * is invalid. */
static bool mark_accepted(bool *accepted, const struct losses *losses,
			  const char *list)
{
	for (;; list++) {
		const size_t size = strcspn(list, ",");
		struct loss limit;

		if (!read_limit(&limit, list, size))
			return false;
		for (uint32_t i = 0; i < losses->count; i++)
			accepted[i] |= covers(&limit, &losses->list[i]);
		list += size;
		if (!*list)
			return true;
	}
}

/* ---- The refusal ---- */

struct wording {
	char shown[2 * ITEM_BYTES]; /* for the message */
	char limit[ITEM_BYTES];	    /* for --accept-loss */
};

static struct wording wording_of(const struct loss *loss)
{
	struct wording w = {"an unknown amount", "unknown"};
	char digits[U256_DECIMAL_BYTES];
	char token[EVM_ADDRESS_TEXT_BYTES];

	u256_format(digits, &loss->amount);
	if (loss->kind == LOSS_TOKEN) {
		evm_address_format(token, &loss->token);
		(void)snprintf(w.shown, sizeof(w.shown), "%s base units of %s",
			       show_thousands(digits), token);
		(void)snprintf(w.limit, sizeof(w.limit), "%s=%s", token,
			       digits);
	} else if (loss->kind != LOSS_UNKNOWN) {
		(void)snprintf(w.shown, sizeof(w.shown), "%s",
			       show_amount(digits, U256_COIN_PLACES,
					   unit_of(loss->kind)));
		u256_format_decimal(digits, &loss->amount, U256_COIN_PLACES);
		(void)snprintf(w.limit, sizeof(w.limit), "%s%ss", digits,
			       unit_of(loss->kind));
	}
	return w;
}

static void append(char *out, size_t capacity, const char *separator,
		   const char *item)
{
	const size_t size = strlen(out);

	/* The message has room for the first amounts only. */
	if (snprintf(out + size, capacity - size, "%s%s", size ? separator : "",
		     item) < 0)
		out[size] = '\0';
}

/* Assets that do not fit into the hint are named by the next refusal. */
static int refuse(const struct cli *cli, const struct losses *losses,
		  const bool *accepted, const struct loss *first)
{
	char amounts[ERR_TEXT_BYTES] = "";
	char limits[LIST_BYTES] = "";
	struct err_text message;
	struct err_text hint;

	for (uint32_t i = 0; i < losses->count; i++) {
		const struct wording w = wording_of(&losses->list[i]);

		if (accepted[i] ||
		    strlen(limits) + strlen(w.limit) + 1 >= sizeof(limits))
			continue;
		append(amounts, sizeof(amounts), " and ", w.shown);
		append(limits, sizeof(limits), ",", w.limit);
	}
	(void)err_set(&message, ERR_PREDICTED_LOSS, "%s would be lost: %s",
		      amounts, first->cause.text);
	(void)err_set(&hint, ERR_PREDICTED_LOSS,
		      "%s; for a deliberate loss, add --accept-loss %s",
		      first->remedy, limits);
	return cli_fail_with(cli, ERR_PREDICTED_LOSS, message.text, hint.text);
}

int losses_refuse(const struct cli *cli, const struct losses *losses)
{
	bool accepted[LOSSES_MAX] = {false};
	const char *list = NULL;

	for (int at = 0; (list = cli_option_next(cli, "accept-loss", &at));)
		if (!mark_accepted(accepted, losses, list))
			return cli_fail_code(
				cli, ERR_USAGE,
				"--accept-loss needs amounts as the refusal "
				"prints them, such as 1.5coins,2000tokens");
	for (uint32_t i = 0; i < losses->count; i++)
		if (!accepted[i])
			return refuse(cli, losses, accepted, &losses->list[i]);
	return CLI_EXIT_OK;
}
