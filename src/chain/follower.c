/* The cursor file: "BCF1", chain id (8), count (4), that many marks of number
 * (8) and hash (32), CRC-32C of all before (4). The last mark is the cursor;
 * those before it are where the follower goes back to. */
#include "chain/follower.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/files.h"
#include "chain/values.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define ADDRESSES_MAX 8u
#define MARKS	      32u
#define MARK_BYTES    (8 + HASH_BYTES)
#define MAGIC	      0x42434631u
#define HEAD_BYTES    16u
#define FILE_BYTES    (HEAD_BYTES + MARKS * MARK_BYTES + 4)

#define SPAN_MAX 2048u /* blocks of one reading */

#define IDLE_POLLS 12u
#define HEAD_LOOKS 10u
#define HEAD_MS	   180000u

/* The lag between the nodes behind one URL is allowed for up to this number of
 * blocks or this much chain time, whichever is more, and for SPREAD_MS. The
 * time is that of 64 blocks on Ethereum; on Arbitrum they take only 16 s. */
#define SPREAD_MAX   64u
#define SPREAD_MAX_S 768u
#define SPREAD_MS    600000u

/* Blocks without logs are cheap to read again: their cursor is written now and
 * then only. */
#define SAVE_MS 60000u

#define NO_FINAL_BLOCK                                                         \
	"the RPC endpoint no longer returns a finalised block; it may be "     \
	"restarting or syncing"

struct mark {
	uint64_t number;
	struct hash hash;
};

/* One batch: the tip, then blocks and ranges of logs at these places (0: not
 * asked). */
struct reading {
	struct log_page page;
	size_t last_at, logs_at, cursor_at, head_at;
};

struct chain_follower {
	struct ev_loop *loop;
	struct chain_rpc *rpc;
	struct chain_follower_config config;
	struct evm_address address[ADDRESSES_MAX];
	char *path;
	uint64_t chain;
	ev_timer timer;
	struct mark mark[MARKS]; /* ascending */
	unsigned marks;
	bool unsaved; /* the marks must be in the file before it goes on */
	uint64_t saved_ms;
	bool doubts; /* the cursor seemed gone: is this still our chain? */
	bool lost;   /* a mark was not on the chain any more */
	bool expected;
	uint64_t rested_ms; /* since when it waits; 0: for its first look */
	unsigned failures;  /* of looks, in a row */
	uint64_t head, final;
	uint64_t head_ms;
	unsigned head_looks; /* until the head is asked for again */
	uint64_t spread, spread_ms;
	uint64_t tip_time_s; /* timestamp of the last tip; 0: unknown */
	struct mark
		tip; /* "finalized", or with a depth "latest", at the look */
	unsigned tip_from; /* which end point told it */
	bool checked;	   /* the cursor was on the chain with this tip */
	uint64_t goal;	   /* last block that this look reads */
	struct reading reading;
	struct log_filter filter;
	struct log_pager pager;
	enum err error;
	struct err_text problem;
};

/* ---- the cursor */

static uint64_t next_block(const struct chain_follower *f)
{
	return f->marks ? f->mark[f->marks - 1].number + 1 : f->config.from;
}

/* Old marks thin out, so that the first stay far back. */
static void push_mark(struct chain_follower *f, const struct mark *m)
{
	unsigned kept = 0;

	if (f->marks == MARKS) {
		for (unsigned i = 0; i < MARKS; i++)
			if (i % 2 == 0 || i >= MARKS / 2)
				f->mark[kept++] = f->mark[i];
		f->marks = kept;
	}
	f->mark[f->marks++] = *m;
}

static enum err save(struct chain_follower *f)
{
	uint8_t data[FILE_BYTES];
	struct writer w;
	enum err e;

	if (!f->unsaved || !f->path)
		return ERR_OK;
	writer_init(&w, data, sizeof(data));
	write_u32(&w, MAGIC);
	write_u64(&w, f->chain);
	write_u32(&w, f->marks);
	for (unsigned i = 0; i < f->marks; i++) {
		write_u64(&w, f->mark[i].number);
		write_bytes(&w, f->mark[i].hash.b, HASH_BYTES);
	}
	write_u32(&w, crc32c(0, data, w.size));
	assert(!w.bad);
	e = file_replace(f->path, data, w.size, 0600, &f->problem);
	f->unsaved = e != ERR_OK;
	f->saved_ms = clock_mono_ms();
	return e;
}

static enum err damaged(struct err_text *text, const char *path)
{
	return err_set(text, ERR_DATA_DAMAGED,
		       "%s is not a valid cursor file; delete it to read the "
		       "chain again",
		       path);
}

static enum err load(struct chain_follower *f, struct err_text *text)
{
	uint8_t *data;
	size_t size;
	struct reader r;
	uint64_t chain;
	bool whole;
	enum err e = file_read(&data, &size, f->path, FILE_BYTES, text);

	if (e == ERR_NOT_FOUND)
		return ERR_OK;
	if (e == ERR_TOO_LARGE)
		return damaged(text, f->path);
	if (e != ERR_OK)
		return e;
	reader_init(&r, data, size);
	whole = read_u32(&r) == MAGIC;
	chain = read_u64(&r);
	f->marks = read_u32(&r);
	whole = whole && f->marks <= MARKS;
	for (unsigned i = 0; whole && i < f->marks; i++) {
		f->mark[i].number = read_u64(&r);
		read_copy(&r, f->mark[i].hash.b, HASH_BYTES);
	}
	whole = whole && read_u32(&r) == crc32c(0, data, size - 4) &&
		reader_done(&r);
	free(data);
	if (!whole)
		return damaged(text, f->path);
	if (chain != f->chain)
		return err_set(text, ERR_DATA_OTHER_NETWORK,
			       "cursor file %s belongs to chain %" PRIu64,
			       f->path, chain);
	return ERR_OK;
}

/* ---- questions */

static json_t *block_question(json_t *which)
{
	return json_pack("[s[ob]]", "eth_getBlockByNumber", which, 0);
}

static json_t *tip_question(const struct chain_follower *f)
{
	return block_question(
		json_string(f->config.depth > 0 ? "latest" : "finalized"));
}

static json_t *head_question(void)
{
	return json_pack("[s[]]", "eth_blockNumber");
}

/* Its place. */
static size_t add(json_t *all, json_t *question)
{
	json_array_append_new(all, question);
	return json_array_size(all) - 1;
}

static uint64_t least(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

static bool is_behind(const struct chain_follower *f)
{
	return f->goal > 0 && f->goal >= next_block(f);
}

static chain_rpc_done on_look, on_reading;

static void look(struct chain_follower *f)
{
	json_t *all = json_array();

	add(all, tip_question(f));
	if (f->head_looks > 0)
		f->head_looks--;
	if (f->config.depth == 0 &&
	    (f->head_looks == 0 || clock_mono_ms() - f->head_ms >= HEAD_MS))
		add(all, head_question());
	chain_rpc_each(f->rpc, all, on_look, f);
}

static void add_ranges(struct chain_follower *f, json_t *all)
{
	struct reading *r = &f->reading;

	r->page = log_pager_first(&f->pager, next_block(f), f->goal);
	if (r->page.to != f->tip.number)
		r->last_at =
			add(all, block_question(json_quantity(r->page.to)));
	r->logs_at = json_array_size(all);
	log_page_request(all, &r->page, &f->filter);
}

/* Where the batch is split the order counts. The tip and the last block come
 * before the logs: the end point had their blocks, and a reorganisation in
 * between leaves a mark that the next look finds gone. */
static void read_on(struct chain_follower *f)
{
	struct reading *r = &f->reading;
	bool by_tag = f->config.depth == 0;
	json_t *all = json_array();

	memset(r, 0, sizeof(*r));
	add(all, tip_question(f));
	if (!f->lost && is_behind(f))
		add_ranges(f, all);
	if (f->marks > 0)
		r->cursor_at = add(
			all, block_question(json_quantity(next_block(f) - 1)));
	if (by_tag && f->expected && r->page.to == f->goal &&
	    f->head_looks < HEAD_LOOKS)
		r->head_at = add(all, head_question());
	/* Otherwise the hash of the cursor proves the chain. */
	if (f->doubts || f->marks == 0)
		chain_rpc_doubt(f->rpc);
	chain_rpc_each(f->rpc, all, on_reading, f);
}

/* ---- when to look */

/* What went wrong may be over soon: the first tries come early. */
static uint64_t interval_ms(const struct chain_follower *f)
{
	uint64_t poll = f->config.poll_ms;
	uint64_t idle =
		f->config.idle_ms ? f->config.idle_ms : IDLE_POLLS * poll;

	if (f->expected)
		return poll;
	if (f->failures > 0)
		return least(poll << least(f->failures - 1, 16), idle);
	return is_behind(f) ? poll : idle;
}

static void set_timer(struct chain_follower *f)
{
	uint64_t wait = chain_rpc_pace(f->rpc, interval_ms(f));

	wait -= least(wait, clock_mono_ms() - f->rested_ms);
	ev_timer_stop(f->loop, &f->timer);
	ev_timer_set(&f->timer, (double)wait / 1000., 0.);
	ev_timer_start(f->loop, &f->timer);
}

static void wait_for_poll(struct chain_follower *f)
{
	f->failures = f->error == ERR_OK ? 0 : f->failures + 1;
	f->rested_ms = clock_mono_ms();
	set_timer(f);
}

void chain_follower_expect(struct chain_follower *f, bool expected)
{
	if (f->expected == expected)
		return;
	f->expected = expected;
	if (ev_is_active(&f->timer) && f->rested_ms > 0)
		set_timer(f);
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct chain_follower *f = w->data;
	enum err e;

	(void)loop;
	(void)events;
	e = save(f);
	if (e == ERR_OK) {
		look(f);
		return;
	}
	f->error = e;
	wait_for_poll(f);
}

/* ---- answers */

static bool read_block(struct mark *out, const json_t *block)
{
	return json_read_quantity(&out->number,
				  json_object_get(block, "number")) &&
	       json_read_data(out->hash.b, HASH_BYTES,
			      json_object_get(block, "hash"));
}

static void hand_out(struct chain_follower *f, const struct mark *last,
		     const struct chain_log *log, size_t count)
{
	for (size_t i = 0; i < count; i++)
		f->config.on_log(f->config.context, &log[i]);
	if (f->config.on_block)
		f->config.on_block(f->config.context, last->number);
	push_mark(f, last);
	if (count > 0 || clock_mono_ms() - f->saved_ms >= SAVE_MS)
		f->unsaved = true;
	f->error = save(f);
}

static enum err nonsense(struct chain_follower *f, const char *what)
{
	return err_set(&f->problem, ERR_CHAIN_ANSWER, "%s", what);
}

static enum err lags(struct chain_follower *f, uint64_t block)
{
	return err_set(
		&f->problem, ERR_CHAIN_UNREACHABLE,
		"the RPC endpoint is behind: it does not have block %" PRIu64,
		block);
}

/* Whether what was handed out last is still there; if not, back to the mark
 * before it. An end point that does not know the block lags. */
static bool check_mark(struct chain_follower *f, const struct mark *last,
		       const json_t *block)
{
	struct mark now;

	if (!read_block(&now, block) || now.number != last->number) {
		f->error = lags(f, last->number);
		return false;
	}
	if (hash_equal(&now.hash, &last->hash))
		return true;
	if (!f->doubts) {
		f->doubts = true;
		return false;
	}
	f->marks--;
	f->lost = f->unsaved = true;
	return false;
}

/* Without a mark left everything is told anew. */
static bool check_cursor(struct chain_follower *f, const json_t *block)
{
	if (f->marks > 0 && !check_mark(f, &f->mark[f->marks - 1], block))
		return false;
	if (f->lost && f->config.on_reorg)
		f->config.on_reorg(f->config.context, next_block(f));
	f->lost = f->doubts = false;
	return true;
}

static void take_head(struct chain_follower *f, const json_t *number)
{
	uint64_t head;

	if (json_read_quantity(&head, number))
		f->head = head;
	f->head_ms = clock_mono_ms();
	f->head_looks = HEAD_LOOKS;
}

/* The number of blocks by which the final block has gone back, within the
 * limits. `time_s` is the timestamp of the new tip. */
static uint64_t went_back(const struct chain_follower *f, uint64_t final,
			  uint64_t time_s)
{
	uint64_t blocks = f->final - least(f->final, final), most = 0;

	if (time_s > 0 && time_s < f->tip_time_s)
		most = least(blocks, UINT32_MAX) * SPREAD_MAX_S /
		       (f->tip_time_s - time_s);
	return least(blocks, most > SPREAD_MAX ? most : SPREAD_MAX);
}

/* A final block that goes back betrays several nodes behind the URL. Where
 * batches are split, the one that tells the logs may be another than the one
 * that vouches for them: so blocks that one of them may lack are left for
 * later. */
static uint64_t safe_end(struct chain_follower *f, uint64_t final,
			 uint64_t time_s)
{
	uint64_t back = went_back(f, final, time_s);
	uint64_t now = clock_mono_ms();
	struct chain_rpc_status status;

	chain_rpc_status(f->rpc, &status);
	if (status.in_use != f->tip_from)
		back = 0;
	if (back >= f->spread || now - f->spread_ms >= SPREAD_MS) {
		f->spread = back;
		f->spread_ms = now;
	}
	f->tip_from = status.in_use;
	return status.splits ? least(final, f->head - least(f->head, f->spread))
			     : final;
}

/* Lowers the goal to what this answer calls final. */
static bool take_tip(struct chain_follower *f, struct mark *tip,
		     const json_t *block)
{
	uint64_t final, time_s;

	if (!read_block(tip, block)) {
		f->error = nonsense(
			f,
			f->config.depth > 0 ? "the chain has no latest block"
			: f->final > 0
				? NO_FINAL_BLOCK
				: "the RPC endpoint has no finalised block "
				  "yet; if this persists, set finality_depth");
		return false;
	}
	final = tip->number - least(tip->number, f->config.depth);
	if (f->config.depth > 0 || f->head < tip->number)
		f->head = tip->number;
	if (!json_read_quantity(&time_s, json_object_get(block, "timestamp")))
		time_s = 0;
	f->goal = least(f->goal, safe_end(f, final, time_s));
	f->tip_time_s = time_s;
	f->final = final;
	return true;
}

/* geth finds none until its consensus client has told it one. */
static enum err tip_error(struct chain_follower *f, const json_t *tip)
{
	struct err_text words;
	enum err e = chain_result_error(tip, &words);

	if (e == ERR_OK)
		return e;
	if (f->config.depth > 0)
		return err_set(&f->problem, e, "%s", words.text);
	if (f->final > 0)
		return err_set(&f->problem, e, NO_FINAL_BLOCK " (%.100s)",
			       words.text);
	if (strstr(words.text, "block not found"))
		return err_set(&f->problem, e,
			       "the RPC endpoint has no finalised block yet "
			       "(%.100s); if this persists, set finality_depth",
			       words.text);
	return err_set(
		&f->problem, e,
		"the RPC endpoint does not return the finalised block "
		"(%.100s); if the chain has no finality, set finality_depth",
		words.text);
}

/* True when there is something to read; a problem stands until that is done. */
static bool take_look(struct chain_follower *f, const json_t *results)
{
	enum err e = tip_error(f, json_array_get(results, 0));
	struct mark tip;

	if (json_array_size(results) > 1)
		take_head(f, json_array_get(results, 1));
	if (e != ERR_OK) {
		f->error = e;
		return false;
	}
	f->goal = UINT64_MAX;
	if (!take_tip(f, &tip, json_array_get(results, 0)))
		return false;
	if (tip.number != f->tip.number || !hash_equal(&tip.hash, &f->tip.hash))
		f->checked = false;
	f->tip = tip;
	if (f->lost || is_behind(f) || (f->marks > 0 && !f->checked))
		return true;
	f->error = ERR_OK;
	return false;
}

static void on_look(void *context, enum err e, const json_t *results,
		    const char *data, const struct err_text *text)
{
	struct chain_follower *f = context;

	(void)data;
	if (e == ERR_SHUTTING_DOWN)
		return;
	if (e != ERR_OK) {
		f->error = e;
		f->problem = *text;
	}
	if (e == ERR_OK && take_look(f, results))
		read_on(f);
	else
		wait_for_poll(f);
}

static void take_ranges(struct chain_follower *f, const struct mark *tip,
			const json_t *results)
{
	const struct reading *r = &f->reading;
	struct mark last = tip->number == r->page.to ? *tip : f->tip;
	struct log_list list;

	if (r->last_at > 0 &&
	    (!read_block(&last, json_array_get(results, r->last_at)) ||
	     last.number != r->page.to)) {
		f->error = lags(f, r->page.to);
		return;
	}
	if (!log_page_read(&list, &r->page, &f->filter, results, r->logs_at)) {
		f->error = nonsense(
			f,
			"the response contains logs that were not requested");
		return;
	}
	hand_out(f, &last, list.log, list.count);
	log_list_fini(&list);
	log_pager_passed(&f->pager, &r->page);
}

/* True when the next reading need not wait. */
static bool take_reading(struct chain_follower *f, const json_t *results)
{
	const struct reading *r = &f->reading;
	struct mark tip;

	if (r->head_at > 0)
		take_head(f, json_array_get(results, r->head_at));
	if (!take_tip(f, &tip, json_array_get(results, 0)))
		return false;
	f->checked = check_cursor(f, json_array_get(results, r->cursor_at));
	if (!f->checked)
		return f->error == ERR_OK;
	/* Else who answered lags behind the look: read as far as it has come.
	 */
	if (r->page.ranges > 0 && r->page.to <= f->goal)
		take_ranges(f, &tip, results);
	return f->error == ERR_OK && is_behind(f);
}

/* A server that lags may refuse the logs above its head. That is no limit on
 * ranges, and take_reading() handles it as it does a silent omission. */
static enum err reading_error(const struct chain_follower *f,
			      const json_t *results, struct err_text *text)
{
	const struct reading *r = &f->reading;
	size_t count = json_array_size(results);
	enum err e = ERR_OK;
	struct mark tip;

	if (r->page.ranges > 0 &&
	    read_block(&tip, json_array_get(results, 0)) &&
	    tip.number < r->page.to)
		return ERR_OK;
	for (size_t i = 0; i < count && e == ERR_OK; i++)
		e = chain_result_error(json_array_get(results, i), text);
	return e;
}

static void on_reading(void *context, enum err e, const json_t *results,
		       const char *data, const struct err_text *text)
{
	struct chain_follower *f = context;
	uint64_t poll = f->config.poll_ms;
	struct err_text problem = *text;
	bool at_once;

	(void)data;
	if (e == ERR_SHUTTING_DOWN)
		return;
	if (e == ERR_OK)
		e = reading_error(f, results, &problem);
	if (e == ERR_OK) {
		f->error = ERR_OK;
		at_once = take_reading(f, results);
	} else {
		at_once = log_pager_shrink(&f->pager, &f->reading.page) &&
			  e == ERR_CHAIN_REFUSED;
		if (!at_once) {
			f->error = e;
			f->problem = problem;
		}
	}
	/* Catching up keeps to the budget, too. */
	if (at_once && chain_rpc_pace(f->rpc, poll) == poll)
		read_on(f);
	else
		wait_for_poll(f);
}

/* ---- beginning and end */

enum err chain_follower_open(struct chain_follower **out, struct ev_loop *loop,
			     struct chain_rpc *rpc,
			     const struct chain_follower_config *config,
			     struct err_text *text)
{
	struct chain_follower *f = mem_alloc(sizeof(*f));
	enum err e;

	assert(config->address_count <= ADDRESSES_MAX && config->on_log);
	f->loop = loop;
	f->rpc = rpc;
	f->config = *config;
	memcpy(f->address, config->address,
	       config->address_count * sizeof(f->address[0]));
	f->config.address = f->address;
	f->chain = chain_rpc_chain(rpc);
	f->filter.address = f->address;
	f->filter.address_count = config->address_count;
	log_pager_init(&f->pager, SPAN_MAX);
	f->saved_ms = clock_mono_ms();
	ev_timer_init(&f->timer, on_timer, 0., 0.);
	f->timer.data = f;
	if (config->cursor)
		f->path = mem_copy(config->cursor, strlen(config->cursor) + 1);
	e = f->path ? load(f, text) : ERR_OK;
	if (e != ERR_OK) {
		free(f->path);
		free(f);
		return e;
	}
	ev_timer_start(loop, &f->timer);
	*out = f;
	return ERR_OK;
}

void chain_follower_close(struct chain_follower **owned)
{
	struct chain_follower *f = *owned;

	if (!f)
		return;
	*owned = NULL;
	chain_rpc_forget(f->rpc, f);
	/* When it fails, some blocks are read again. */
	f->unsaved = f->marks > 0;
	(void)!save(f);
	ev_timer_stop(f->loop, &f->timer);
	free(f->path);
	free(f);
}

enum err chain_follower_problem(const struct chain_follower *f,
				struct err_text *text)
{
	if (f->error != ERR_OK)
		*text = f->problem;
	else
		text->text[0] = '\0';
	return f->error;
}

uint64_t chain_follower_head(const struct chain_follower *f)
{
	return f->head;
}

uint64_t chain_follower_lag(const struct chain_follower *f)
{
	return f->final ? f->final + 1 - least(f->final + 1, next_block(f)) : 0;
}

uint64_t chain_follower_final(const struct chain_follower *f)
{
	return f->final;
}
