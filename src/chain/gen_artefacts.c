/* Make a C file of contracts/artefacts.json, for the build.
 *
 * usage: gen-artefacts FILE RELEASED... >artefacts.c
 *
 * RELEASED is the same file of an earlier release.
 * What it writes is declared in chain/artefacts.h. */
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void die(const char *what, const char *where)
{
	fprintf(stderr, "gen-artefacts: %s: %s\n", where, what);
	exit(1);
}

/* "0x…" as the inside of an array; how many bytes. */
static size_t print_bytes(const json_t *value, const char *where)
{
	const char *hex = json_string_value(value);
	size_t digits;

	if (!hex || strncmp(hex, "0x", 2) != 0)
		die("not hex", where);
	hex += 2;
	digits = strlen(hex);
	/* Names of libraries that are left to be linked stand between. */
	if (digits == 0 || digits % 2 != 0 ||
	    strspn(hex, "0123456789abcdef") != digits)
		die("not a sequence of hex bytes", where);
	for (size_t i = 0; i < digits; i += 2)
		printf("%s0x%.2s,", i % 24 == 0 ? "\n\t" : " ", hex + i);
	return digits / 2;
}

static void print_array(const char *name, const char *key, const json_t *value)
{
	printf("static const uint8_t %s_%s[] = {", name, key);
	print_bytes(value, name);
	printf("\n};\n");
}

static void print_selectors(const char *name, const char *key,
			    const json_t *table)
{
	const char *signature;
	json_t *selector;

	printf("static const struct chain_selector %s_%s[] = {\n", name, key);
	json_object_foreach ((json_t *)table, signature, selector) {
		printf("\t{\"%s\", {", signature);
		if (print_bytes(selector, signature) != 4)
			die("not a selector", signature);
		printf("}},\n");
	}
	printf("};\n");
}

/* What is not there, or empty, makes no array. */
static const json_t *member(const json_t *contract, const char *key)
{
	const json_t *value = json_object_get(contract, key);

	return json_is_object(value) && json_object_size(value) == 0 ? NULL
								     : value;
}

static const struct {
	const char *key;
	void (*print)(const char *name, const char *key, const json_t *value);
} MEMBERS[] = {
	{"creation", print_array},
	{"functions", print_selectors},
	{"errors", print_selectors},
	{"codeHash", print_array},
};
#define MEMBER_COUNT (sizeof(MEMBERS) / sizeof(MEMBERS[0]))

static void print_arrays(const char *name, const json_t *contract)
{
	for (size_t i = 0; i < MEMBER_COUNT; i++) {
		const json_t *value = member(contract, MEMBERS[i].key);

		if (value)
			MEMBERS[i].print(name, MEMBERS[i].key, value);
	}
}

static void print_row(const char *name, const json_t *contract)
{
	printf("\t{\"%s\"", name);
	for (size_t i = 0; i < MEMBER_COUNT; i++) {
		const char *key = MEMBERS[i].key;

		if (member(contract, key))
			printf(",\n\t {%s_%s, sizeof(%s_%s) / "
			       "sizeof(%s_%s[0])}",
			       name, key, name, key, name, key);
		else
			printf(",\n\t {NULL, 0}");
	}
	printf("},\n");
}

/* Print the initialiser of a `struct bytes`. */
static void print_field(const json_t *value, const char *file)
{
	printf("\t{(const uint8_t[]){");
	printf("}, %zu},\n", print_bytes(value, file));
}

static void print_release(const char *file)
{
	json_t *root = json_load_file(file, 0, NULL);
	const json_t *gateway = member(root, "GovernanceGateway");
	const json_t *safeguards = member(root, "GatewaySafeguards");

	printf("{\n");
	print_field(member(member(root, "Deployment"), "creation"), file);
	if (safeguards) {
		print_field(member(gateway, "creation"), file);
		print_field(member(safeguards, "codeHash"), file);
	} else {
		printf("\t{NULL, 0}, {NULL, 0},\n");
	}
	printf("},\n");
	json_decref(root);
}

static void print_released(int count, char **files)
{
	printf("\nconst struct chain_release CHAIN_RELEASED[] = {\n");
	for (int i = 0; i < count; i++)
		print_release(files[i]);
	printf("};\nconst size_t CHAIN_RELEASED_COUNT = %d;\n", count);
}

int main(int argc, char **argv)
{
	json_error_t error = {.text = "usage: gen-artefacts FILE RELEASED..."};
	json_t *root = argc > 2 ? json_load_file(argv[1], 0, &error) : NULL;
	const char *name;
	json_t *contract;

	if (json_object_size(root) == 0)
		die(root ? "no contracts" : error.text, "artefacts");
	printf("/* Made by gen-artefacts of contracts/artefacts.json. */\n"
	       "#include \"chain/artefacts.h\"\n\n");
	json_object_foreach (root, name, contract)
		print_arrays(name, contract);
	printf("\nconst struct chain_artefact CHAIN_ARTEFACTS[] = {\n");
	json_object_foreach (root, name, contract)
		print_row(name, contract);
	printf("};\nconst size_t CHAIN_ARTEFACT_COUNT = %zu;\n",
	       json_object_size(root));
	json_decref(root);
	print_released(argc - 2, argv + 2);
	return ferror(stdout) || fflush(stdout) != 0;
}
