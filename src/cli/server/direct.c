#include "cli/server/direct.h"

#include "base/files.h"
#include "base/text.h"
#include "cli/server/host.h"
#include "cli/server/site.h"

#include <stdlib.h>
#include <string.h>

#define RENEWAL_BYTES_MAX (64U << 10)

bool direct_is_configured(const struct config *config)
{
	const char *port = strrchr(config->http.listen, ':');

	return config->http.cert[0] && port && strcmp(port, ":443") == 0;
}

enum err direct_allow_port(struct err_text *text)
{
	return host_add_drop_in(NODE_UNIT,
				"CapabilityBoundingSet=CAP_NET_BIND_SERVICE\n"
				"AmbientCapabilities=CAP_NET_BIND_SERVICE\n",
				text);
}

bool direct_has_renewal(const char *host)
{
	char path[FILE_PATH_BYTES], *settings = NULL;
	bool has;

	snprintf(path, sizeof(path), "/etc/letsencrypt/renewal/%s.conf", host);
	has = !text_read(&settings, path, RENEWAL_BYTES_MAX, NULL) &&
	      (strstr(settings, "\nrenew_hook") ||
	       strstr(settings, "\ndeploy_hook"));
	free(settings);
	return has;
}
