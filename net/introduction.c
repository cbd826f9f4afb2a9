#include "net/internal.h"

#include "base/clock.h"
#include "base/hex.h"

#include <stdio.h>
#include <string.h>

#define RECORD_BYTES_MAX 1024U
#define REFUSED_SHOWN_MS 60000U

struct introduction {
	struct address_record sender;
	uint8_t list_count;
	struct bytes lists[NET_SENTRIES_MAX];
	struct bytes proof;
};

static void watch_connections(void *context)
{
	incoming_cut_silent(context, clock_mono_ms());
}

void introductions_start(struct net *n)
{
	zap_set_probe_key(n->zap, n->probes.curve_public, watch_connections,
			  n->incoming);
	introductions_tick(n);
}

/* The event loop renews the allowance, so that introductions cannot pile up
 * while it is stalled. */
void introductions_tick(struct net *n)
{
	if (n->callbacks.on_proof)
		zap_allow_probes(n->zap, INTRODUCTIONS_PER_S);
}

void introduction_write(struct writer *w, const struct net *n,
			struct bytes proof)
{
	struct wire_address own;
	const struct wire_addresses list = {&own, 1};
	struct arena arena;
	struct bytes record;

	arena_init(&arena, LIMIT_DECODE_BYTES);
	address_to_wire(&own, &n->own);
	record = wire_encode_addresses(&arena, &list);
	write_u8(w, WIRE_EPOCH_PROOF);
	write_blob(w, record.data, record.size);
	sentry_write_protected(w, n);
	write_blob(w, proof.data, proof.size);
	arena_fini(&arena);
}

static bool decode_record(struct address_record *out, struct bytes body)
{
	struct wire_addresses list;
	struct arena arena;
	bool is_valid;

	arena_init(&arena, wire_arena_limit(body.size));
	is_valid = wire_decode_addresses(&list, &arena, body, NULL) == ERR_OK &&
		   list.count == 1 &&
		   address_from_wire(out, list.addresses) == ERR_OK;
	arena_fini(&arena);
	return is_valid;
}

static bool decode(struct introduction *out, struct bytes frame)
{
	struct bytes record;
	struct reader r;

	reader_init(&r, frame.data, frame.size);
	if (read_u8(&r) != WIRE_EPOCH_PROOF)
		return false;
	record = read_blob(&r, RECORD_BYTES_MAX);
	out->list_count = read_u8(&r);
	if (out->list_count > NET_SENTRIES_MAX)
		return false;
	for (size_t i = 0; i < out->list_count; i++)
		out->lists[i] = read_blob(&r, BOOK_SENTRY_LIST_BYTES);
	out->proof = read_blob(&r, (size_t)WIRE_EPOCH_PROOF_BYTES_MAX);
	return reader_done(&r) && decode_record(&out->sender, record);
}

/* Anybody can replay a record, so it counts only after a refused handshake with
 * its key. */
static void note_refused(struct net *n, const struct address_record *sender)
{
	struct refused_peer *all = n->introductions.refused, *row = all;
	uint8_t curve[CURVE_KEY_BYTES];

	if (!curve_public_from_sign(curve, transport_cert_is_set(&sender->cert)
						   ? &sender->cert.key
						   : &sender->key) ||
	    !zap_take_refusal(n->zap, curve))
		return;
	for (size_t i = 0; i < NET_REFUSED_MAX; i++) {
		if (public_key_equal(&all[i].record.key, &sender->key)) {
			row = &all[i];
			break;
		}
		if (all[i].until_ms < row->until_ms)
			row = &all[i];
	}
	*row = (struct refused_peer){*sender,
				     clock_mono_ms() + REFUSED_SHOWN_MS};
}

void introduction_receive(struct net *n, uint64_t serial, struct bytes frame)
{
	uint64_t *used = &n->introductions.used[serial % INTRODUCTION_SERIALS];
	struct introduction m;

	if (serial <= *used)
		return;
	*used = serial;
	if (!decode(&m, frame) || !address_verify(&m.sender, &n->genesis)) {
		n->counters.malformed++;
		return;
	}
	/* Each step can admit the signer of the next statement. */
	if (m.proof.size > 0 && n->callbacks.on_proof)
		n->callbacks.on_proof(n->callbacks.context, m.proof);
	for (size_t i = 0; i < m.list_count; i++)
		sentry_on_introduced(n, m.lists[i]);
	if (book_admits(book_find(&n->book, &m.sender.key))) {
		book_certify(&n->book, &m.sender.key, &m.sender.cert,
			     m.sender.time_ms, clock_wall_ms());
		certified_admit(n);
	} else if (!n->admit_strangers) {
		note_refused(n, &m.sender);
	}
}

void introduction_explain_refusal(char out[ERR_TEXT_BYTES],
				  const struct public_key *key)
{
	char hex[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(hex, key->b, PUBLIC_KEY_BYTES);
	snprintf(out, ERR_TEXT_BYTES,
		 "this node refuses it, because it knows no validator or "
		 "sentry with that key; "
		 "if an operator whom you trust confirms the key, run "
		 "\"bcai-gov peer admit %s\" here",
		 hex);
}

size_t net_refused_peers(const struct net *net,
			 struct net_peer_info out[NET_REFUSED_MAX])
{
	size_t count = 0;

	for (size_t i = 0; i < NET_REFUSED_MAX; i++) {
		const struct refused_peer *row = &net->introductions.refused[i];
		const struct address_record *r = &row->record;

		if (clock_mono_ms() >= row->until_ms ||
		    book_admits(book_find(&net->book, &r->key)) ||
		    book_is_banned(&net->book, &r->key, clock_wall_ms()))
			continue;
		out[count] = (struct net_peer_info){.key = r->key};
		address_join(out[count].address, r->host, r->port);
		introduction_explain_refusal(out[count++].last_error, &r->key);
	}
	return count;
}
