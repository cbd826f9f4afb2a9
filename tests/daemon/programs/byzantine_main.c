/* The command line of byzantine.h. It prints "done" after the attack. */
#include "base/hex.h"
#include "crypto/keystore.h"
#include "tests/daemon/programs/byzantine.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FIRST_PEER 5

static void print_done(void)
{
	printf("done\n");
	fflush(stdout);
}

static int usage(void)
{
	fprintf(stderr, "usage: byzantine ATTACK DATA-DIR GENESIS-HASH "
			"INDEX/COUNT PUBKEY@HOST:PORT...\n");
	return 2;
}

int main(int argc, char **argv)
{
	struct byzantine_options o = {.on_done = print_done};
	char keys[4096], address[NET_ADDRESS_BYTES], *rest;
	struct err_text text = {""};
	enum err e;

	if (argc <= FIRST_PEER || argc - FIRST_PEER > BYZANTINE_PEERS_MAX ||
	    !hex_decode(o.genesis.b, HASH_BYTES, argv[3], strlen(argv[3])))
		return usage();
	o.attack = argv[1];
	snprintf(keys, sizeof(keys), "%s/keys", argv[2]);
	o.index = (uint32_t)strtoul(argv[4], &rest, 10);
	if (*rest != '/')
		return usage();
	o.validators = (uint32_t)strtoul(rest + 1, NULL, 10);
	o.addresses = (const char *const *)argv + FIRST_PEER;
	o.peer_count = (size_t)argc - FIRST_PEER;
	e = crypto_init();
	if (!e)
		e = keystore_open(&o.key, keys, "node", NULL, &text);
	for (size_t i = 0; !e && i < o.peer_count; i++)
		e = net_address_parse(&o.peers[i], address, o.addresses[i],
				      &text);
	if (!e)
		e = byzantine_run(&o, &text);
	fprintf(stderr, "%s: %s\n", error_name(e), text.text);
	return 1;
}
