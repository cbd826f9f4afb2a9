#include "config/config_chain.h"

#include "base/arena.h"
#include "base/span.h"
#include "chain/rpc.h"
#include "config/config_outline.h"
#include "crypto/keystore.h"

#include <errno.h>
#include <inttypes.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

enum kind { KIND_NUMBER, KIND_ADDRESS, KIND_KEY, KIND_FLAG };

struct member {
	const char *name;
	enum kind kind;
	const char *value; /* default; NULL: it must be there */
	uint64_t least, most;
	size_t offset;
};

#define NUMBER(name, value, least, most)                                       \
	{                                                                      \
#name, KIND_NUMBER, value, least, most,                        \
			offsetof(struct config_chain, name)                    \
	}
#define ADDRESS(name)                                                          \
	{                                                                      \
#name, KIND_ADDRESS, NULL, 0, 0,                               \
			offsetof(struct config_chain, contracts.name)          \
	}
static const struct member MEMBERS[CONFIG_CHAIN_VALUES] = {
	NUMBER(chain_id, NULL, 1, UINT64_MAX),
	ADDRESS(gateway),
	ADDRESS(treasury),
	ADDRESS(vault),
	ADDRESS(parameters),
	ADDRESS(token),
	{"payer", KIND_KEY, "payer", 0, 0,
	 offsetof(struct config_chain, payer)},
	NUMBER(fee_cap_gwei, "200", 1, 1000000),
	NUMBER(resend_ms, "60000", 100, 86400000),
	NUMBER(finality_depth, "0", 0, 100000),
	NUMBER(start_block, "0", 0, UINT64_MAX),
	NUMBER(stagger_ms, "15000", 10, 86400000),
	NUMBER(calls_per_day, "0", 0, 1000000000),
	NUMBER(max_block_age_ms, "600000", 0, 2592000000),
	NUMBER(max_finality_lag_ms, "10800000", 0, 2592000000),
	{"anchor_only", KIND_FLAG, "false", 0, 0,
	 offsetof(struct config_chain, anchor_only)},
};

#define ENDPOINTS "endpoints"
#define ASSETS	  "assets"

const char *config_chain_member(unsigned i)
{
	if (i < CONFIG_CHAIN_VALUES)
		return MEMBERS[i].name;
	if (i == CONFIG_CHAIN_VALUES)
		return ENDPOINTS;
	return i == CONFIG_CHAIN_VALUES + 1 ? ASSETS : NULL;
}

bool config_chain_limits_of(struct config_limits *out, const char *key)
{
	*out = (struct config_limits){NULL, 0, 0};
	for (unsigned i = 0; i < CONFIG_CHAIN_VALUES; i++) {
		const struct member *m = &MEMBERS[i];

		if (strcmp(m->name, key) == 0) {
			*out = (struct config_limits){m->value, m->least,
						      m->most};
			return true;
		}
	}
	return strcmp(key, ENDPOINTS) == 0 || strcmp(key, ASSETS) == 0;
}

/* --- As libcyaml reads it --- */

static const cyaml_schema_value_t LIST_ENTRY = {
	CYAML_VALUE_STRING(CYAML_FLAG_POINTER, char, 1, 1024),
};

#define VALUE(i, name)                                                         \
	{                                                                      \
		.key = name,                                                   \
		.value = {.type = CYAML_STRING,                                \
			  .flags = CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL,   \
			  .data_size = sizeof(char),                           \
			  .string = {.max = 256}},                             \
		.data_offset = offsetof(struct config_chain_file, value) +     \
			       (i) * sizeof(char *),                           \
	}
static const cyaml_schema_field_t FIELDS[] = {
	VALUE(0, "chain_id"),
	VALUE(1, "gateway"),
	VALUE(2, "treasury"),
	VALUE(3, "vault"),
	VALUE(4, "parameters"),
	VALUE(5, "token"),
	VALUE(6, "payer"),
	VALUE(7, "fee_cap_gwei"),
	VALUE(8, "resend_ms"),
	VALUE(9, "finality_depth"),
	VALUE(10, "start_block"),
	VALUE(11, "stagger_ms"),
	VALUE(12, "calls_per_day"),
	VALUE(13, "max_block_age_ms"),
	VALUE(14, "max_finality_lag_ms"),
	VALUE(15, "anchor_only"),
	CYAML_FIELD_SEQUENCE_COUNT(
		ENDPOINTS, CYAML_FLAG_POINTER_NULL_STR | CYAML_FLAG_OPTIONAL,
		struct config_chain_file, endpoints, endpoint_count,
		&LIST_ENTRY, 0, CONFIG_ENDPOINTS_MAX),
	CYAML_FIELD_SEQUENCE_COUNT(
		ASSETS, CYAML_FLAG_POINTER_NULL_STR | CYAML_FLAG_OPTIONAL,
		struct config_chain_file, assets, asset_count, &LIST_ENTRY, 0,
		CONFIG_ASSETS_MAX),
	CYAML_FIELD_END,
};

const cyaml_schema_value_t CONFIG_CHAIN_SCHEMA = {
	CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct config_chain_file,
			    FIELDS),
};

/* --- Values --- */

static enum err take_number(uint64_t *out, const struct member *m,
			    const char *value, struct err_text *text)
{
	const uint64_t unit_ms = span_unit_of(m->name);
	uint64_t v;
	char *end;
	bool is_valid;

	errno = 0;
	v = strtoull(value, &end, 10);
	is_valid = (!errno && !*end && value[0] >= '0' && value[0] <= '9') ||
		   (unit_ms && span_parse_in(&v, value, unit_ms));
	if (!is_valid || v < m->least || v > m->most)
		return err_set(text, ERR_CONFIG,
			       "%s: \"%.32s\" is not a number from %" PRIu64
			       " to %" PRIu64 "%s",
			       m->name, value, m->least, m->most,
			       unit_ms ? SPAN_HINT : "");
	*out = v;
	return ERR_OK;
}

static enum err take_address(struct evm_address *out, const char *name,
			     const char *value, struct err_text *text)
{
	if (!evm_address_parse(out, value))
		return err_set(text, ERR_CONFIG,
			       "%s: \"%.48s\" is not an address; expected 0x "
			       "and 40 hex digits, in lower case or with a "
			       "valid EIP-55 checksum",
			       name, value);
	if (evm_address_is_zero(out))
		return err_set(text, ERR_CONFIG,
			       "%s: the address must not be zero", name);
	return ERR_OK;
}

static enum err take_flag(bool *out, const char *name, const char *value,
			  struct err_text *text)
{
	*out = strcmp(value, "true") == 0;
	if (*out || strcmp(value, "false") == 0)
		return ERR_OK;
	return err_set(text, ERR_CONFIG, "%s: \"%.32s\" is not true or false",
		       name, value);
}

static enum err take_value(struct config_chain *c, const struct member *m,
			   const char *value, struct err_text *text)
{
	void *to = (uint8_t *)c + m->offset;

	if (!value)
		return err_set(text, ERR_CONFIG, "%s is missing", m->name);
	switch (m->kind) {
	case KIND_NUMBER:
		return take_number(to, m, value, text);
	case KIND_ADDRESS:
		return take_address(to, m->name, value, text);
	case KIND_FLAG:
		return take_flag(to, m->name, value, text);
	case KIND_KEY:
		break;
	}
	if (!keystore_name_valid(value))
		return err_set(text, ERR_CONFIG,
			       "%s: \"%.64s\" is not a valid key name", m->name,
			       value);
	*(char **)to = mem_copy(value, strlen(value) + 1);
	return ERR_OK;
}

bool config_is_url(const char *url)
{
	const char *rest = strstr(url, "://");

	return (strncmp(url, "http://", 7) == 0 ||
		strncmp(url, "https://", 8) == 0) &&
	       strspn(rest + 3, "/?#") == 0 && rest[3] &&
	       !strpbrk(url, " \t\r\n");
}

/* A URL may hold a password: it is not repeated. */
static enum err take_endpoint(struct config_chain *c, const char *url,
			      struct err_text *text)
{
	if (!config_is_url(url))
		return err_set(text, ERR_CONFIG,
			       ENDPOINTS ": entry %u must have the form "
					 "http://HOST… or https://HOST…",
			       c->endpoint_count + 1);
	c->endpoints[c->endpoint_count++] = mem_copy(url, strlen(url) + 1);
	return ERR_OK;
}

bool config_chain_has_contracts(const struct config_chain *c)
{
	return !evm_address_is_zero(&c->contracts.gateway);
}

static bool names_a_contract(const struct config_chain_file *file)
{
	for (unsigned i = 0; i < CONFIG_CHAIN_VALUES; i++)
		if (MEMBERS[i].kind == KIND_ADDRESS && file->value[i])
			return true;
	return false;
}

enum err config_chain_take(struct config_chain **out,
			   const struct config_chain_file *file,
			   struct err_text *text)
{
	struct config_chain *c = mem_alloc(sizeof(*c));
	enum err e = ERR_OK;

	for (unsigned i = 0; e == ERR_OK && i < CONFIG_CHAIN_VALUES; i++) {
		if (MEMBERS[i].kind == KIND_ADDRESS && !names_a_contract(file))
			continue;
		e = take_value(c, &MEMBERS[i],
			       file->value[i] ? file->value[i]
					      : MEMBERS[i].value,
			       text);
	}
	if (e == ERR_OK && file->endpoint_count == 0)
		e = err_set(text, ERR_CONFIG,
			    ENDPOINTS
			    ": at least one RPC endpoint is required");
	for (unsigned i = 0; e == ERR_OK && i < file->endpoint_count; i++)
		e = take_endpoint(c, file->endpoints[i], text);
	c->asset_count = file->asset_count;
	for (unsigned i = 0; e == ERR_OK && i < file->asset_count; i++)
		e = take_address(&c->assets[i], ASSETS, file->assets[i], text);
	if (e != ERR_OK)
		config_chain_free(&c);
	*out = c;
	return e;
}

/* config_chain_take(), without the values that are null in `yaml`. */
static enum err take_line(struct config_chain **out,
			  struct config_chain_file file, const char *yaml,
			  struct err_text *text)
{
	struct outline *outline = mem_alloc(sizeof(*outline));
	const enum err e = outline_read(outline, yaml, text);

	for (unsigned i = 0; i < CONFIG_CHAIN_VALUES; i++)
		file.value[i] = outline_value(
			outline_find(outline, "%s", MEMBERS[i].name),
			file.value[i]);
	free(outline);
	return e ? e : config_chain_take(out, &file, text);
}

enum err config_chain_parse(struct config_chain **out, const char *yaml,
			    struct err_text *text)
{
	static const cyaml_schema_value_t TOP = {
		CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER,
				    struct config_chain_file, FIELDS),
	};
	const cyaml_config_t how = {.log_level = CYAML_LOG_ERROR,
				    .mem_fn = cyaml_mem};
	struct config_chain_file *file = NULL;
	enum err e;

	*out = NULL;
	if (cyaml_load_data((const uint8_t *)yaml, strlen(yaml), &how, &TOP,
			    (cyaml_data_t **)&file, NULL) != CYAML_OK ||
	    !file)
		return err_set(text, ERR_CONFIG,
			       "expected {chain_id: N, endpoints: [URL], "
			       "gateway: ADDRESS, …}");
	e = take_line(out, *file, yaml, text);
	cyaml_free(&how, &TOP, file, 0);
	return e;
}

void config_chain_free(struct config_chain **pc)
{
	struct config_chain *c = *pc;

	if (!c)
		return;
	for (unsigned i = 0; i < c->endpoint_count; i++)
		free(c->endpoints[i]);
	free(c->payer);
	free(c);
	*pc = NULL;
}

/* --- All of them --- */

static bool same_value(const struct config_chain *a,
		       const struct config_chain *b, const struct member *m)
{
	const void *x = (const uint8_t *)a + m->offset;
	const void *y = (const uint8_t *)b + m->offset;

	switch (m->kind) {
	case KIND_NUMBER:
		return *(const uint64_t *)x == *(const uint64_t *)y;
	case KIND_ADDRESS:
		return evm_address_equal(x, y);
	case KIND_FLAG:
		return *(const bool *)x == *(const bool *)y;
	case KIND_KEY:
		break;
	}
	return strcmp(*(char *const *)x, *(char *const *)y) == 0;
}

bool config_chain_equal(const struct config_chain *a,
			const struct config_chain *b)
{
	bool same = a->endpoint_count == b->endpoint_count &&
		    a->asset_count == b->asset_count &&
		    memcmp(a->assets, b->assets, sizeof(a->assets)) == 0;

	for (unsigned i = 0; same && i < a->endpoint_count; i++)
		same = strcmp(a->endpoints[i], b->endpoints[i]) == 0;
	for (unsigned i = 0; same && i < CONFIG_CHAIN_VALUES; i++)
		same = same_value(a, b, &MEMBERS[i]);
	return same;
}

static void print_value(const struct config_chain *c, const struct member *m,
			FILE *out)
{
	const void *at = (const uint8_t *)c + m->offset;
	char address[EVM_ADDRESS_TEXT_BYTES];

	switch (m->kind) {
	case KIND_NUMBER:
		fprintf(out, "%" PRIu64, *(const uint64_t *)at);
		return;
	case KIND_ADDRESS:
		evm_address_format(address, at);
		fputs(address, out);
		return;
	case KIND_FLAG:
		fputs(*(const bool *)at ? "true" : "false", out);
		return;
	case KIND_KEY:
		fputs(*(char *const *)at, out);
		return;
	}
}

void config_chain_print(const struct config_chain *c, FILE *out)
{
	char url[256], address[EVM_ADDRESS_TEXT_BYTES];

	fputs("  - {", out);
	for (unsigned i = 0; i < CONFIG_CHAIN_VALUES; i++) {
		if (MEMBERS[i].kind == KIND_ADDRESS &&
		    !config_chain_has_contracts(c))
			continue;
		fprintf(out, "%s: ", MEMBERS[i].name);
		print_value(c, &MEMBERS[i], out);
		fputs(", ", out);
	}
	for (unsigned i = 0; i < c->asset_count; i++) {
		evm_address_format(address, &c->assets[i]);
		fprintf(out, "%s%s%s", i ? "" : ASSETS ": [", address,
			i + 1 < c->asset_count ? ", " : "], ");
	}
	fputs(ENDPOINTS ": [", out);
	for (unsigned i = 0; i < c->endpoint_count; i++) {
		chain_url_redact(url, sizeof(url), c->endpoints[i]);
		fprintf(out, "%s%s", i ? ", " : "", url);
	}
	fputs("]}\n", out);
}
