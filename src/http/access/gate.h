/* The access check of a private site (SPEC http 11).
 *
 * It runs before a route's handler, and so before every cache of responses. */
#ifndef BCAI_HTTP_ACCESS_GATE_H
#define BCAI_HTTP_ACCESS_GATE_H

#include "admin/schema/commands.h"
#include "http/api/calls.h"
#include "http/access/passes.h"
#include "crypto/lineage.h"

struct http_server;
struct request;

struct gate {
	bool is_private;
	struct hash genesis;	/* valid while a node is attached */
	struct lineage lineage; /* likewise */
	struct passes passes;
	uint64_t resets; /* how often all keys were forgotten */
	struct ticket *streams;
};

enum ticket_kind {
	TICKET_NONE,
	TICKET_READER,	 /* the key has access */
	TICKET_ONCE,	 /* a key without access may make this request */
	TICKET_RECOVERY, /* the same, for a key without an account */
};

/* The result of the check, as part of a request. */
struct ticket {
	enum ticket_kind kind;
	struct read_pass pass;
	bool is_shared;			 /* see client_check_pass() */
	bool is_examined, is_identified; /* by gate_name_reader() */
	uint64_t resets, revocations;	 /* when the request was admitted */
	struct request *stream;		 /* set while it is in gate.streams */
	ev_periodic expiry;
	struct ticket *prev, *next;
};

/* Returns ERR_CONFIG for an invalid entry of http.readers. */
enum err gate_take_settings(struct http_server *s,
			    struct err_text *text) MUST_USE;

/* Run the route's handler, now or later, if the request may use the route. */
enum err gate_serve(struct request *r, struct err_text *text) MUST_USE;
/* Demand a valid pass, also on a public site. Its key is then in r->ticket. */
enum err gate_identify(struct request *r, struct err_text *text) MUST_USE;

/* Set PUBLIC_READER in a client's parameters if the method needs it and the
 * request has a valid pass. Otherwise remove it. */
void gate_name_reader(struct request *r, enum rpc_method_id method,
		      json_t *params);

/* Whether the request needs no pass, or has a valid pass. Only a route that is
 * open to everybody needs to call this. */
bool gate_is_open(const struct request *r);
/* Respond in place of the handler if the request must not see this result of a
 * call. Returns whether it has responded. */
bool gate_withholds(struct request *r, const struct answer *answer);
/* Add the headers of a private site to a new response. */
void gate_on_reply(struct request *r);
void gate_on_end(struct request *r);

/* Apply a PUBLIC_REVOKED notice. Anything but an array forgets all keys. */
void gate_revoke(struct http_server *s, const json_t *keys);

#endif
