/* The inside of the admin server, shared by its files alone.
 *
 * server.c listens and accepts; conn.c moves bytes and splits lines; rpc.c
 * turns a line into a call and a result into a line; submit.c keeps the
 * transactions that wait; events.c the subscriptions; deferred_reads.c the
 * calls that wait for peers or the store; public.c and event_pages.c serve the
 * HTTP listener; *_methods.c answer. */
#ifndef BCAI_ADMIN_SERVER_H
#define BCAI_ADMIN_SERVER_H

#include "admin/admin.h"
#include "admin/schema/commands.h"
#include "admin/server/deferred_reads.h"
#include "admin/server/public.h"
#include "base/hidden_list.h"
#include "base/lasting.h"
#include "base/work_timer.h"

#include <ev.h>
#include <jansson.h>

#define ADMIN_CONNECTIONS	256u
#define ADMIN_OUTPUT_BYTES	(16u << 20)
#define ADMIN_PAUSE_BYTES	(256u << 10) /* stop reading above that much */
#define ADMIN_READ_BYTES	(64u << 10)
#define ADMIN_LINES_A_TURN	512u
#define ADMIN_VALUES_MAX	2048u /* JSON values in one request */
#define ADMIN_PENDING_MAX	65536u
#define ADMIN_SUBSCRIPTIONS_MAX 16u  /* of one connection */
#define ADMIN_FLUSH_S		10.0 /* for what is left when closing */
#define ADMIN_OVERDUE_MAX	4u   /* closing connections kept beyond that */
#define ADMIN_PAGE_DEFAULT	100u
#define ADMIN_PAGE_MAX		200u /* below 5 ms, whatever the list */

/* The id of a request as it came, ready to be written back. */
#define RPC_ID_BYTES 259 /* 256 bytes, their quotes and a NUL */
struct rpc_id {
	bool present; /* false: a notification, never answered */
	char text[RPC_ID_BYTES];
};

struct subscription {
	struct subscription *next;
	uint64_t id;
	uint64_t seq;
	uint64_t next_height;
	uint64_t skip;	      /* events of that block, told before */
	uint64_t rests_until; /* older.resumed: its block is being fetched */
	uint32_t types;	      /* bit a type */
};

struct admin_conn {
	struct admin_server *server;
	struct admin_listener *listener;
	struct admin_conn *prev, *next;
	struct admin_conn *next_dirty;
	ev_io read_io, write_io;
	ev_timer timer; /* more lines wait; or the time to flush is over */
	int fd;
	uid_t uid;
	pid_t pid;
	enum rpc_role role;
	bool is_public; /* the HTTP listener's: anybody may be asking */
	char *in;
	size_t in_size, in_capacity, in_scanned;
	char *out;
	size_t out_start, out_size, out_capacity;
	uint32_t pending; /* submissions; head of their list */
	uint32_t pending_count;
	struct bucket submitted;
	bool got_busy; /* a submission was refused since its last slice */
	uint64_t rest_until_us; /* its requests wait until then; or 0 */
	struct subscription *subscriptions;
	uint32_t subscription_count;
	bool dirty;   /* in the server's list to flush */
	bool ended;   /* the peer sends no more */
	bool closing; /* no more is read or written but what waits */
	bool dead;    /* to be freed when the turn ends */
};

struct admin_listener {
	struct admin_server *server;
	ev_io io;
	ev_timer retry; /* descriptors ran out */
	struct lasting starved;
	int fd;
	char *path; /* owned */
	enum rpc_role most;
	uint32_t connections;
};

struct pending {
	struct admin_conn *conn; /* NULL: free */
	struct rpc_id id;
	struct hash tx;
	uint64_t arrived_ms, deadline_ms;
	uint32_t generation;
	uint32_t prev, next; /* of its connection, or the free list */
	bool submitted;	     /* a transaction; else another call that waits */
	bool finalized;
	bool fetching; /* It waits in deferred_reads.c, */
	bool unstored; /* for the store. */
};

struct older_calls {
	struct put_off *calls;
	uint32_t count;
	uint32_t replays; /* so many of them are refused submissions */
	uint32_t due;	  /* so many of the first are to be tried again */
	uint64_t resumed; /* how often the node has asked for that */
	ev_timer timer;
};

/* The events of one block, by position. */
struct block_events {
	uint64_t height; /* 0: none */
	struct admin_events events;
	struct public_key told_by;
};

/* The keys that were granted access to a private site. */
struct granted_keys {
	struct granted_key *keys;
	uint64_t next_ms; /* monotonic; no review before then */
	ev_timer timer;
};

/* The past block that one subscription is receiving. A large block takes
 * several iterations of the event loop. Meanwhile the connection's requests
 * wait, because a response shows a client that the block is complete. */
struct replayed_block {
	struct admin_conn *conn;
	struct subscription *sub; /* NULL: no block is being sent */
	struct block_events block;
	size_t next; /* index of the next event */
};

struct admin_server {
	struct ev_loop *loop;
	const struct admin_backend *backend;
	void *ctx;
	struct admin_listener operator_, readers, public_;
	struct admin_conn *public_conn; /* NULL: none */
	admin_changed *changed;
	void *changed_arg;
	struct granted_keys granted;
	struct hidden_list hidden;
	struct block_events paged_live, paged_past;
	struct replayed_block replayed;
	uid_t owner;
	gid_t group;
	bool has_group;
	uint32_t connections_max;
	size_t output_bytes;
	struct admin_conn *conns, *dirty;
	uint64_t rest_until_us; /* the latest of the connections' */
	ev_prepare prepare;	/* writes what the turn produced */
	ev_timer sweep;		/* submissions that wait too long */
	ev_timer replay;	/* subscriptions that catch up */
	struct older_calls older;
	struct paused_call *paused;
	uint32_t paused_count;
	struct pending *pending;
	uint32_t pending_capacity, pending_free;
	uint64_t height; /* of the last published block */
	uint64_t subscription_ids;
	uint64_t fed; /* the subscription that had the last past block */
	uint32_t subscriptions;
	struct admin_counters counters;
};

#define PENDING_NONE UINT32_MAX

/* --- conn.c --- */
struct admin_conn *conn_new(struct admin_listener *listener, int fd);
/* Queue bytes; beyond the bound the connection gets ERR_RPC_SLOW_READER and
 * is closed. `resume_height` goes into that error, 0 for none. */
void conn_write(struct admin_conn *c, const char *data, size_t size);
void conn_flush(struct admin_conn *c);
/* Serve one slice of the requests that wait in the input buffer, and return
 * whether there were any. They can end subscriptions, or the connection. */
bool conn_serve_waiting(struct admin_conn *c);
/* Have it flushed when the turn ends, and ended when it is done. */
void conn_touch(struct admin_conn *c);
/* No more requests; closed once all is written. */
void conn_close(struct admin_conn *c);
/* Gone now; memory stays until conn_reap. */
void conn_kill(struct admin_conn *c);
void conn_reap(struct admin_server *server);

/* --- rpc.c --- */
struct rpc_call {
	struct admin_server *server;
	struct admin_conn *conn;
	const struct rpc_method *method;
	const json_t *params; /* an object of checked kinds */
	struct rpc_id id;
	/* Monotonic; a repetition keeps the time of the request. */
	uint64_t arrived_ms;
	json_t *result;	  /* set by the handler; stolen */
	bool later;	  /* the answer comes from elsewhere */
	bool fetching;	  /* it failed for now, and is made again */
	bool unstored;	  /* it is void, whatever the handler returns */
	bool is_repeated; /* after it was paused or deferred */
	/* Why a record for the result could not be read. The call then fails
	 * with this error, whatever the handler returns. */
	enum err unread;
	uint32_t retry_after_ms;
	/* With ERR_NOT_FOUND: lower heights are pruned, and were not searched.
	 */
	uint64_t searched_from;
	/* With ERR_NOT_FOUND: advice that fits the cause, or NULL. */
	const char *hint;
	struct work_timer work;
	struct err_text text;
};

typedef enum err rpc_handler(struct rpc_call *call);

#define RPC_DECLARE(symbol) rpc_handler rpc_##symbol##_handler;
RPC_METHODS(RPC_DECLARE)
#undef RPC_DECLARE

/* One request, without its newline. */
void rpc_line(struct admin_conn *c, const char *line, size_t size);
/* Run the handler of a checked call. */
enum err rpc_handle(struct rpc_call *call, enum rpc_method_id method) MUST_USE;
void rpc_answer(struct admin_conn *c, const struct rpc_id *id, json_t *result);
/* Steals `params`. */
void rpc_notify(struct admin_conn *c, const char *method, json_t *params);
void rpc_fail(struct admin_conn *c, const struct rpc_id *id, enum err code,
	      const char *text, uint32_t retry_after_ms);
/* Like rpc_fail, with the details that the handler has put into `call`. */
void rpc_fail_call(const struct rpc_call *call, enum err code);
/* Send the refusal of a submission. `hint` may be NULL. */
void rpc_refuse(struct admin_conn *c, const struct rpc_id *id,
		const struct admin_submit_result *result, const char *hint);
/* The line of an error without an id; `from_height` 0 for none. Returns its
 * length. */
size_t rpc_error_line(char *out, size_t capacity, enum err code,
		      const char *text, uint64_t from_height);

/* Parameters of a checked call. */
uint64_t call_number(const struct rpc_call *call, const char *name,
		     uint64_t otherwise);
const char *call_text(const struct rpc_call *call, const char *name);
void call_hash(const struct rpc_call *call, const char *name, struct hash *out);
void call_key(const struct rpc_call *call, const char *name,
	      struct public_key *out);
/* `limit`, or both it and a `cursor` that is a number; ERR_RPC_PARAMS. */
enum err call_limit(struct rpc_call *call, uint32_t *limit) MUST_USE;
/* `e`; but when that is something unknown, and this node still catches up and
 * does not know what the network lacks: ERR_NOT_READY with its words. */
enum err server_judge_unknown(const struct admin_server *s, enum err e,
			      struct err_text *text);
/* A page that reads from storage has taken long enough: the next one goes on.
 */
bool call_is_late(const struct rpc_call *call);
enum err call_page(struct rpc_call *call, uint32_t *limit,
		   uint64_t *cursor) MUST_USE;

/* --- submit.c --- */
/* A tx.submit in the very words our own client uses; false for any other
 * line, which rpc_line then parses as JSON. */
bool submit_fast(struct admin_conn *c, const char *line, size_t size);
void submit_forget(struct admin_conn *c);
/* Put the answer of a call off: admin_answer() with this ticket gives it, or
 * ERR_TIMEOUT comes. ERR_BUSY. */
enum err call_later(struct rpc_call *call, uint32_t timeout_ms,
		    uint64_t *ticket) MUST_USE;
/* Run the handler of a deferred call again, and respond under `ticket`. The
 * caller sets the call's server, parameters and flags. If the handler uses
 * call_later, only its new ticket gets a response. Returns false if the call
 * must keep waiting, because the node is fetching its data. */
bool call_repeat(struct rpc_call *call, enum rpc_method_id method,
		 uint64_t ticket);
/* NULL: it has left, or was answered. */
struct pending *submit_waiting(const struct admin_server *server,
			       uint64_t ticket);
/* End the wait of a submission with this refusal. */
void submit_refuse(struct admin_server *server, uint64_t ticket,
		   const struct admin_submit_result *refusal);
void submit_init(struct admin_server *server);
void submit_fini(struct admin_server *server);

/* --- deferred_reads.c --- */
void older_init(struct admin_server *server);
void older_fini(struct admin_server *server);
/* The backend's `fetch`. */
enum err older_fetch(const struct admin_server *s, struct admin_fetched *out,
		     const struct admin_need *need,
		     struct err_text *text) MUST_USE;
/* The same for a handler, which returns the error and may be run again. */
enum err call_fetch(struct rpc_call *call, struct admin_fetched *out,
		    const struct admin_need *need) MUST_USE;
/* A record is missing, or older than memory. True: it may be on its way to the
 * store; the answer is thrown away, and the handler is run again. */
bool call_await_store(struct rpc_call *call);
/* ERR_NOT_READY, for a call that cannot wait for that any longer. */
enum err older_unstored(struct err_text *text);
/* ERR_BUSY: too many wait. */
enum err older_put_off(struct rpc_call *call,
		       enum rpc_method_id method) MUST_USE;
/* The same for a repeated call, which has its ticket already. */
void older_add(const struct rpc_call *call, enum rpc_method_id method,
	       uint64_t ticket);
/* Refuse it once it is known whether it is final in an older block. False: the
 * caller has to answer. */
bool older_take_replay(struct admin_server *s, uint64_t ticket,
		       const struct admin_submit_result *result);
void older_resume(struct admin_server *server);

/* --- public.c, event_pages.c --- */
/* Of the methods that only the public connection has; NULL for others. */
rpc_handler *public_handler(const char *method);
/* Empty what is for the operator alone. */
void public_redact(json_t *result, enum rpc_method_id method);
/* What the public may see of an error's context, which may be NULL. */
const char *public_context(struct err_text *out, enum err code,
			   const char *text);
void public_changed(struct admin_server *server);
rpc_handler event_page_handler;
/* `out` must be zeroed, and needs block_events_fini() even after an error.
 * ERR_BUSY while the block is being fetched. */
enum err block_events_read(const struct admin_server *s,
			   struct block_events *out, uint64_t height,
			   struct err_text *text) MUST_USE;
struct admin_event block_events_at(const struct block_events *b, size_t index);
void block_events_fini(struct block_events *b);
void event_pages_fini(struct admin_server *server);

/* --- readers.c --- */
rpc_handler access_handler;
/* Revoke the keys that have lost access, now or soon. */
void readers_review(struct admin_server *server);
void readers_fini(struct admin_server *server);

/* --- events.c --- */
json_t *event_value(const struct admin_event *e);
void events_init(struct admin_server *server);
void events_fini(struct admin_server *server);
void events_forget(struct admin_conn *c);
/* Output was written: replay may go on. */
void events_resume(struct admin_server *server);
/* Where a reader would have to begin again; 0 when it has no subscription. */
uint64_t events_resume_height(const struct admin_conn *c);

#endif
