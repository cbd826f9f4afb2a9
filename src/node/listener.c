/* The HTTP listener outlives a node that starts over; each node joins it. */
#include "node/state.h"

#include "http/http.h"

enum err node_serve_http(struct node *n, struct http **http,
			 struct err_text *text)
{
	enum err e = ERR_OK;

	if (!n->config->http.listen[0])
		return ERR_OK;
	if (!*http)
		e = http_new(http, &n->config->http, text);
	if (!e)
		e = http_attach(*http, n->admin, text);
	if (e)
		node_keep_reason(n, e, text->text);
	return e;
}
