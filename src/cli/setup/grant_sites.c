#include "cli/setup/grant_sites.h"

#include "base/arena.h"
#include "config/config.h"
#include "net/address.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

struct hosts {
	char list[LIMIT_VALIDATORS + CONFIG_BOOTSTRAP_MAX + 1]
		 [ADDRESS_HOST_BYTES];
	size_t count;
};

/* `peer` is HOST:PORT, optionally after a key and "@". */
static void add_host(struct hosts *hosts, const char *peer)
{
	const char *at = strchr(peer, '@');
	char *host = hosts->list[hosts->count];
	uint16_t port = 0;

	if (!address_split(host, &port, at ? at + 1 : peer) &&
	    !address_is_loopback(host))
		hosts->count++;
}

static int by_name(const void *a, const void *b)
{
	return strcasecmp(a, b);
}

enum err grant_sites_of_founders(char out[NET_GRANT_SITES_BYTES],
				 const struct founders *founders,
				 const struct data_dir_settings *settings,
				 struct err_text *text)
{
	struct hosts *hosts = mem_alloc(sizeof(*hosts));
	size_t size = 0;

	for (uint32_t i = 0; i < founders->count; i++)
		add_host(hosts, founders->list[i].peer);
	for (int i = 0; founders->count == 0 && i < settings->peer_count; i++)
		add_host(hosts, settings->peers[i]);
	if (founders->count == 0 && settings->advertise)
		add_host(hosts, settings->advertise);
	qsort(hosts->list, hosts->count, sizeof(*hosts->list), by_name);
	(void)snprintf(out, NET_GRANT_SITES_BYTES, "localhost");
	for (size_t i = 0; i < hosts->count && size < NET_GRANT_SITES_BYTES;
	     i++) {
		const char *host = hosts->list[i];

		if (i == 0 || by_name(hosts->list[i - 1], host) != 0)
			size += (size_t)snprintf(
				out + size, NET_GRANT_SITES_BYTES - size,
				strchr(host, ':') ? "%s[%s]" : "%s%s",
				size > 0 ? ", " : "", host);
	}
	free(hosts);
	if (size < NET_GRANT_SITES_BYTES)
		return ERR_OK;
	return err_set(text, ERR_CONFIG,
		       "the founders' host names exceed %u bytes; use shorter "
		       "names in the entries",
		       NET_GRANT_SITES_BYTES - 1);
}

void grant_sites_report(const struct cli *cli, const char *sites)
{
	if (!data_dir_config_sets(cli, "grant_sites"))
		cli_note(cli,
			 "holders can sign in at %s; to serve the app at "
			 "another host, "
			 "add it to grant_sites in every node's config.yaml",
			 sites);
}
