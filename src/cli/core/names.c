#include "cli/core/names.h"

#include "base/hex.h"
#include "crypto/keystore.h"

#include <stdio.h>
#include <string.h>

/* {key in hex: name}, for as long as the command runs. */
static json_t *on_record, *of_files;
/* {name: true} for the names on the ledger. A key file with the same name must
 * not be mistaken for that account. */
static json_t *taken;

static void learn_pair(const json_t *key, json_t *name)
{
	if (json_string_length(key) != 2 * PUBLIC_KEY_BYTES || !name)
		return;
	if (!on_record) {
		on_record = json_object();
		taken = json_object();
	}
	json_object_set(on_record, json_string_value(key), name);
	if (json_is_string(name))
		json_put(taken, json_string_value(name), json_true());
}

void names_beside(char out[NAMES_MEMBER_BYTES], const char *member,
		  const json_t *value)
{
	if (strcmp(member, "account") == 0)
		strcpy(out, "name");
	else
		snprintf(out, NAMES_MEMBER_BYTES, "%.64s_name%s", member,
			 json_is_array(value) ? "s" : "");
}

static void learn_member(const json_t *o, const char *member,
			 const json_t *value)
{
	char beside[NAMES_MEMBER_BYTES];
	const json_t *key;
	size_t i;

	names_beside(beside, member, value);
	learn_pair(value, json_object_get(o, beside));
	json_array_foreach (value, i, key)
		learn_pair(key, json_array_get(json_object_get(o, beside), i));
}

void names_learn(const json_t *value)
{
	const char *member;
	json_t *item;
	size_t i;

	json_array_foreach (value, i, item)
		names_learn(item);
	json_object_foreach ((json_t *)(uintptr_t)value, member, item) {
		learn_member(value, member, item);
		names_learn(item);
	}
}

static void learn_file(void *context, enum err outcome,
		       const struct key_info *info)
{
	char hex[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(hex, info->public_key.b, PUBLIC_KEY_BYTES);
	if (!outcome)
		json_put(context, hex, json_cstring(info->name));
}

const char *names_recorded(const char *public_key)
{
	return json_get_text(on_record, public_key);
}

const char *names_find(const struct cli *cli, const char *public_key)
{
	const char *name = names_recorded(public_key);

	if (name[0])
		return name;
	if (!of_files) {
		of_files = json_object();
		if (keystore_list(cli->keys, learn_file, of_files, NULL))
			json_object_clear(of_files);
	}
	name = json_get_text(of_files, public_key);
	return name[0] && !json_object_get(taken, name) ? name : NULL;
}
