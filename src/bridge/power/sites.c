#include "bridge/power/sites.h"

#include "config/config.h"

#include <string.h>
#include <strings.h>

/* No remote page has such an origin. */
static const char LOOPBACK[] = "localhost 127.0.0.1 [::1]";
static const char PLAIN[] = "plain";

/* An item may be a URL, or have a port. Only its host counts. */
static bool is_listed(const char *list, struct bytes host)
{
	while (*(list += strspn(list, ", "))) {
		const char *end = list + strcspn(list, ", ");
		const char *scheme = strstr(list, "://");

		if (scheme && scheme < end)
			list = scheme + strlen("://");
		if (strncasecmp(list, (const char *)host.data, host.size) ==
			    0 &&
		    strchr(", :/", list[host.size]))
			return true;
		list = end;
	}
	return false;
}

enum err power_check_site(const struct config *config,
			  const struct power_grant *grant,
			  struct err_text *text)
{
	const char *sites = config->grant_sites;
	const struct bytes host =
		grant->site[0]
			? grant_site_host(grant->site)
			: (struct bytes){(const uint8_t *)PLAIN, strlen(PLAIN)};

	if (!sites || !sites[0] || grant->kind != GRANT_LINK ||
	    is_listed(sites, host) || is_listed(config->http.hosts, host) ||
	    is_listed(LOOPBACK, host))
		return ERR_OK;
	return err_set(
		text, ERR_BAD_GRANT,
		"the grant names %.100s, which the node's setting grant_sites "
		"does not permit; sign in on the network's own site",
		grant->site[0] ? grant->site : "no site");
}
