#include "chain/contracts.h"

#include "base/assert.h"
#include "chain/abi.h"
#include "chain/artefacts.h"

#include <string.h>

#define SIGNATURE_BATCH                                                        \
	"(uint64,uint64,uint64,bool,(address,uint256,bytes,uint64,bytes32)[])"
#define SIGNATURE_CERTIFICATE "(bytes,uint256,bytes)"
#define SIGNATURE_KEY_PROOF                                                    \
	"(uint256,address,bytes32," SIGNATURE_CERTIFICATE ")"
#define SIGNATURE_CERTIFIED "(" SIGNATURE_BATCH "," SIGNATURE_CERTIFICATE ")"
#define SIGNATURE_CANCEL    "cancel(uint64," SIGNATURE_CERTIFICATE ")"
#define SIGNATURE_ANCHOR                                                       \
	"anchor(uint64,bytes32,bytes32,bytes32," SIGNATURE_CERTIFICATE ")"

/* Words of a tuple that holds others: (execute), (batch), (an action). */
#define WORDS_EXECUTE	  2
#define WORDS_BATCH	  5
#define WORDS_CALL	  5
#define WORDS_CERTIFICATE 3
#define WORDS_KEY_PROOF	  4
#define WORDS_TAKEOVER	  6
#define WORDS_DEPLOYMENT  11

/* ---- Calls ---- */

static bool has_signed(const struct evm_signature *s)
{
	static const struct evm_signature none;

	return memcmp(s, &none, sizeof(none)) != 0;
}

static size_t certificate_room(const struct chain_certificate *c)
{
	return WORDS_CERTIFICATE * EVM_WORD_BYTES +
	       abi_bytes_room(c->count * EVM_WORD_BYTES) +
	       abi_bytes_room(c->count * sizeof(*c->signature));
}

/* A bit for each that signed, bit 0 the first. */
static struct u256 signers(const struct chain_certificate *c)
{
	struct u256 bits = {{0}};

	for (uint32_t i = 0; i < c->count; i++) {
		uint8_t *byte = &bits.b[U256_BYTES - 1 - i / 8];

		if (has_signed(&c->signature[i]))
			*byte = (uint8_t)(*byte | 1u << i % 8);
	}
	return bits;
}

static void write_members(struct writer *w, const struct chain_member *members,
			  uint32_t count)
{
	word_write_u64(w, count * EVM_WORD_BYTES);
	chain_members_write(w, members, count);
}

static void write_signatures(struct writer *w,
			     const struct chain_certificate *c)
{
	uint8_t signatures[LIMIT_VALIDATORS * EVM_SIGNATURE_BYTES];
	struct writer s;

	writer_init(&s, signatures, sizeof(signatures));
	for (uint32_t i = 0; i < c->count; i++) {
		if (has_signed(&c->signature[i]))
			write_bytes(&s, c->signature[i].b, EVM_SIGNATURE_BYTES);
	}
	assert(!s.bad);
	abi_write_bytes(w, signatures, s.size);
}

/* SPEC main-chain 1: bytes members, uint256 signers, bytes signatures */
static void write_certificate(struct writer *w,
			      const struct chain_certificate *c)
{
	size_t tuple = w->size, members_at, signatures_at;
	struct u256 bits = signers(c);

	members_at = abi_offset_keep(w);
	word_write_u256(w, &bits);
	signatures_at = abi_offset_keep(w);
	abi_offset_here(w, members_at, tuple);
	write_members(w, c->members, c->count);
	abi_offset_here(w, signatures_at, tuple);
	write_signatures(w, c);
}

static size_t batch_room(const struct chain_batch_data *b)
{
	size_t room = (WORDS_BATCH + 1) * EVM_WORD_BYTES;

	for (uint32_t i = 0; i < b->call_count; i++)
		room += (1 + WORDS_CALL) * EVM_WORD_BYTES +
			abi_bytes_room(b->calls[i].data.size);
	return room;
}

static void write_call(struct writer *w, const struct chain_call *c)
{
	size_t tuple = w->size, data_at;

	word_write_address(w, &c->target);
	word_write_u256(w, &c->value);
	data_at = abi_offset_keep(w);
	word_write_u64(w, chain_call_gas_field(c));
	word_write_hash(w, &c->code_hash);
	abi_offset_here(w, data_at, tuple);
	abi_write_bytes(w, c->data.data, c->data.size);
}

static void write_batch(struct writer *w, const struct chain_batch_data *b)
{
	size_t tuple = w->size, calls_at, first, at[LIMIT_EXECUTED_ACTIONS];

	assert(b->call_count <= LIMIT_EXECUTED_ACTIONS);
	word_write_u64(w, b->epoch);
	word_write_u64(w, b->nonce);
	word_write_u64(w, b->deadline_s);
	word_write_u64(w, b->emergency);
	calls_at = abi_offset_keep(w);
	abi_offset_here(w, calls_at, tuple);
	word_write_u64(w, b->call_count);
	first = w->size;
	for (uint32_t i = 0; i < b->call_count; i++)
		at[i] = abi_offset_keep(w);
	for (uint32_t i = 0; i < b->call_count; i++) {
		abi_offset_here(w, at[i], first);
		write_call(w, &b->calls[i]);
	}
}

/* False when the arena has no room. */
static bool begin(struct writer *w, struct arena *a, const char *signature,
		  size_t room)
{
	uint8_t *data = arena_alloc(a, ABI_SELECTOR_BYTES + room);

	writer_init(w, data, data ? ABI_SELECTOR_BYTES + room : 0);
	if (data)
		abi_write_selector(w, signature);
	return data != NULL;
}

static struct bytes finish(const struct writer *w)
{
	assert(!w->bad);
	return (struct bytes){w->data, w->size};
}

static struct bytes encode_certified(struct arena *a, const char *signature,
				     const struct chain_batch_data *b,
				     const struct chain_certificate *c)
{
	size_t batch_at, certificate_at;
	struct writer w;

	if (!begin(&w, a, signature,
		   WORDS_EXECUTE * EVM_WORD_BYTES + batch_room(b) +
			   certificate_room(c)))
		return (struct bytes){NULL, 0};
	batch_at = abi_offset_keep(&w);
	certificate_at = abi_offset_keep(&w);
	abi_offset_here(&w, batch_at, ABI_SELECTOR_BYTES);
	write_batch(&w, b);
	abi_offset_here(&w, certificate_at, ABI_SELECTOR_BYTES);
	write_certificate(&w, c);
	return finish(&w);
}

struct bytes chain_encode_execute(struct arena *a,
				  const struct chain_batch_data *b,
				  const struct chain_certificate *c)
{
	return encode_certified(a, "execute" SIGNATURE_CERTIFIED, b, c);
}

size_t chain_execute_size_max(const struct chain_batch_data *b,
			      uint32_t members)
{
	const struct chain_certificate c = {.count = members};

	return ABI_SELECTOR_BYTES + WORDS_EXECUTE * EVM_WORD_BYTES +
	       batch_room(b) + certificate_room(&c);
}

struct bytes chain_encode_queue(struct arena *a,
				const struct chain_batch_data *b,
				const struct chain_certificate *c)
{
	return encode_certified(a, "queue" SIGNATURE_CERTIFIED, b, c);
}

static struct bytes encode_alone(struct arena *a, const char *signature,
				 const struct chain_batch_data *b)
{
	size_t batch_at;
	struct writer w;

	if (!begin(&w, a, signature, EVM_WORD_BYTES + batch_room(b)))
		return (struct bytes){NULL, 0};
	batch_at = abi_offset_keep(&w);
	abi_offset_here(&w, batch_at, ABI_SELECTOR_BYTES);
	write_batch(&w, b);
	return finish(&w);
}

struct bytes chain_encode_run(struct arena *a, const struct chain_batch_data *b)
{
	return encode_alone(a, "run(" SIGNATURE_BATCH ")", b);
}

struct bytes chain_encode_execute_queued(struct arena *a,
					 const struct chain_batch_data *b)
{
	return encode_alone(a, "executeQueued(" SIGNATURE_BATCH ")", b);
}

/* The last argument is the certificate. */
static struct bytes finish_certified(struct writer *w,
				     const struct chain_certificate *c)
{
	size_t certificate_at = abi_offset_keep(w);

	abi_offset_here(w, certificate_at, ABI_SELECTOR_BYTES);
	write_certificate(w, c);
	return finish(w);
}

struct bytes chain_encode_cancel(struct arena *a, uint64_t nonce,
				 const struct chain_certificate *c)
{
	struct writer w;

	if (!begin(&w, a, SIGNATURE_CANCEL,
		   2 * EVM_WORD_BYTES + certificate_room(c)))
		return (struct bytes){NULL, 0};
	word_write_u64(&w, nonce);
	return finish_certified(&w, c);
}

struct bytes chain_encode_anchor(struct arena *a,
				 const struct chain_anchor_data *d,
				 const struct chain_certificate *c)
{
	struct writer w;

	if (!begin(&w, a, SIGNATURE_ANCHOR,
		   5 * EVM_WORD_BYTES + certificate_room(c)))
		return (struct bytes){NULL, 0};
	word_write_u64(&w, d->height);
	word_write_hash(&w, &d->checkpoint);
	word_write_hash(&w, &d->state_root);
	word_write_hash(&w, &d->outcome_root);
	return finish_certified(&w, c);
}

static void write_key_proof(struct writer *w, const struct chain_key_proof *p)
{
	size_t tuple = w->size, certificate_at;

	word_write_u64(w, p->chain);
	word_write_address(w, &p->gateway);
	word_write_hash(w, &p->struct_hash);
	certificate_at = abi_offset_keep(w);
	abi_offset_here(w, certificate_at, tuple);
	write_certificate(w, &p->certificate);
}

/* `proof` NULL: the function has no such argument. */
static struct bytes encode_members(struct arena *a, const char *signature,
				   const struct chain_member *members,
				   uint32_t count, uint64_t epoch,
				   const struct chain_certificate *c,
				   const struct chain_key_proof *proof)
{
	size_t members_at, certificate_at, proof_at = 0;
	struct writer w;

	if (!begin(&w, a, signature,
		   4 * EVM_WORD_BYTES + abi_bytes_room(count * EVM_WORD_BYTES) +
			   certificate_room(c) +
			   (proof ? WORDS_KEY_PROOF * EVM_WORD_BYTES +
					    certificate_room(
						    &proof->certificate)
				  : 0)))
		return (struct bytes){NULL, 0};
	members_at = abi_offset_keep(&w);
	word_write_u64(&w, epoch);
	certificate_at = abi_offset_keep(&w);
	if (proof)
		proof_at = abi_offset_keep(&w);
	abi_offset_here(&w, members_at, ABI_SELECTOR_BYTES);
	write_members(&w, members, count);
	abi_offset_here(&w, certificate_at, ABI_SELECTOR_BYTES);
	write_certificate(&w, c);
	if (proof) {
		abi_offset_here(&w, proof_at, ABI_SELECTOR_BYTES);
		write_key_proof(&w, proof);
	}
	return finish(&w);
}

struct bytes chain_encode_rotate(struct arena *a,
				 const struct chain_member *members,
				 uint32_t count, uint64_t epoch,
				 const struct chain_certificate *c,
				 const struct chain_key_proof *proof)
{
	return encode_members(
		a,
		proof ? "rotate(bytes,uint64," SIGNATURE_CERTIFICATE
			"," SIGNATURE_KEY_PROOF ")"
		      : "rotate(bytes,uint64," SIGNATURE_CERTIFICATE ")",
		members, count, epoch, c, proof);
}

/* `epoch` 0: the function has no such argument. */
static struct bytes encode_recovery(struct arena *a, const char *signature,
				    const struct chain_member *members,
				    uint32_t count, uint64_t epoch)
{
	size_t members_at;
	struct writer w;

	if (!begin(&w, a, signature,
		   2 * EVM_WORD_BYTES + abi_bytes_room(count * EVM_WORD_BYTES)))
		return (struct bytes){NULL, 0};
	members_at = abi_offset_keep(&w);
	if (epoch)
		word_write_u64(&w, epoch);
	abi_offset_here(&w, members_at, ABI_SELECTOR_BYTES);
	write_members(&w, members, count);
	return finish(&w);
}

struct bytes chain_encode_recover(struct arena *a,
				  const struct chain_member *members,
				  uint32_t count, uint64_t epoch)
{
	return encode_recovery(a, "recover(bytes,uint64)", members, count,
			       epoch);
}

struct bytes chain_encode_complete_recovery(struct arena *a,
					    const struct chain_member *members,
					    uint32_t count)
{
	return encode_recovery(a, "completeRecovery(bytes)", members, count, 0);
}

struct bytes chain_encode_set_terms(struct arena *a,
				    const struct chain_terms *t)
{
	size_t terms_at;
	struct writer w;

	if (!begin(&w, a, "setTerms(" CHAIN_TERMS_TYPE ")",
		   EVM_WORD_BYTES + chain_terms_room(t)))
		return (struct bytes){NULL, 0};
	terms_at = abi_offset_keep(&w);
	abi_offset_here(&w, terms_at, ABI_SELECTOR_BYTES);
	chain_terms_write(&w, t);
	return finish(&w);
}

struct bytes chain_encode_amend_terms(struct arena *a, uint8_t fields,
				      const struct chain_terms *t)
{
	size_t terms_at;
	struct writer w;

	if (!begin(&w, a, "amendTerms(uint8," CHAIN_TERMS_TYPE ")",
		   2 * EVM_WORD_BYTES + chain_terms_room(t)))
		return (struct bytes){NULL, 0};
	word_write_u64(&w, fields);
	terms_at = abi_offset_keep(&w);
	abi_offset_here(&w, terms_at, ABI_SELECTOR_BYTES);
	chain_terms_write(&w, t);
	return finish(&w);
}

struct bytes chain_encode_with_members(struct arena *a, const char *signature,
				       const struct chain_member *members,
				       uint32_t count)
{
	return encode_recovery(a, signature, members, count, 0);
}

struct bytes chain_encode_with_group(struct arena *a, const char *signature,
				     const struct chain_group *group)
{
	size_t group_at;
	struct writer w;

	if (!begin(&w, a, signature, (3 + group->count) * EVM_WORD_BYTES))
		return (struct bytes){NULL, 0};
	group_at = abi_offset_keep(&w);
	word_write_u64(&w, group->needed);
	abi_offset_here(&w, group_at, ABI_SELECTOR_BYTES);
	chain_group_write(&w, group);
	return finish(&w);
}

struct bytes chain_encode_recover_with(struct arena *a,
				       const struct chain_takeover *t)
{
	size_t tuple, tuple_at, members_at, guards_at;
	struct writer w;

	if (!begin(&w, a,
		   "recoverWith((bytes,uint64,bytes32,uint64,address[],uint8))",
		   (2 + WORDS_TAKEOVER + t->guards.count) * EVM_WORD_BYTES +
			   abi_bytes_room(t->member_count * EVM_WORD_BYTES)))
		return (struct bytes){NULL, 0};
	tuple_at = abi_offset_keep(&w);
	abi_offset_here(&w, tuple_at, ABI_SELECTOR_BYTES);
	tuple = w.size;
	members_at = abi_offset_keep(&w);
	word_write_u64(&w, t->epoch);
	word_write_hash(&w, &t->network);
	word_write_u64(&w, t->nonce);
	guards_at = abi_offset_keep(&w);
	word_write_u64(&w, t->guards.needed);
	abi_offset_here(&w, members_at, tuple);
	write_members(&w, t->members, t->member_count);
	abi_offset_here(&w, guards_at, tuple);
	chain_group_write(&w, &t->guards);
	return finish(&w);
}

struct bytes chain_encode_hand_over(struct arena *a,
				    const struct chain_takeover *t)
{
	size_t members_at;
	struct writer w;

	if (!begin(&w, a, "handOver(bytes32,bytes,uint64,uint64)",
		   4 * EVM_WORD_BYTES +
			   abi_bytes_room(t->member_count * EVM_WORD_BYTES)))
		return (struct bytes){NULL, 0};
	word_write_hash(&w, &t->network);
	members_at = abi_offset_keep(&w);
	word_write_u64(&w, t->epoch);
	word_write_u64(&w, t->nonce);
	abi_offset_here(&w, members_at, ABI_SELECTOR_BYTES);
	write_members(&w, t->members, t->member_count);
	return finish(&w);
}

struct bytes chain_encode_upgrade(struct arena *a,
				  const struct evm_address *code,
				  struct bytes then)
{
	size_t then_at;
	struct writer w;

	if (!begin(&w, a, "upgradeToAndCall(address,bytes)",
		   2 * EVM_WORD_BYTES + abi_bytes_room(then.size)))
		return (struct bytes){NULL, 0};
	word_write_address(&w, code);
	then_at = abi_offset_keep(&w);
	abi_offset_here(&w, then_at, ABI_SELECTOR_BYTES);
	abi_write_bytes(&w, then.data, then.size);
	return finish(&w);
}

struct bytes chain_encode_call(struct arena *a, const char *signature,
			       const struct hash *words, uint32_t count)
{
	struct writer w;

	if (!begin(&w, a, signature, count * EVM_WORD_BYTES))
		return (struct bytes){NULL, 0};
	for (uint32_t i = 0; i < count; i++)
		word_write_hash(&w, &words[i]);
	return finish(&w);
}

/* ---- Creation ---- */

struct bytes chain_creation_code(const char *contract)
{
	for (size_t i = 0; i < CHAIN_ARTEFACT_COUNT; i++) {
		if (strcmp(CHAIN_ARTEFACTS[i].name, contract) == 0)
			return CHAIN_ARTEFACTS[i].creation;
	}
	return (struct bytes){NULL, 0};
}

/* False when there is no such code, or the arena has no room. */
static bool begin_creation(struct writer *w, struct arena *a,
			   const char *contract, size_t room)
{
	struct bytes code = chain_creation_code(contract);
	uint8_t *data = code.data ? arena_alloc(a, code.size + room) : NULL;

	writer_init(w, data, data ? code.size + room : 0);
	if (data)
		write_bytes(w, code.data, code.size);
	return data != NULL;
}

struct bytes chain_encode_creation(struct arena *a, const char *contract,
				   const struct hash *words, uint32_t count)
{
	struct writer w;

	if (!begin_creation(&w, a, contract, count * EVM_WORD_BYTES))
		return (struct bytes){NULL, 0};
	for (uint32_t i = 0; i < count; i++)
		word_write_hash(&w, &words[i]);
	return finish(&w);
}

struct bytes chain_encode_deployment(struct arena *a,
				     const struct chain_deployment *d)
{
	size_t tuple, members_at, terms_at, limits_at;
	struct writer w;

	if (!begin_creation(
		    &w, a, "Deployment",
		    (WORDS_DEPLOYMENT + 1 + 2 * d->limit_count) *
				    EVM_WORD_BYTES +
			    abi_bytes_room(d->member_count * EVM_WORD_BYTES) +
			    chain_terms_room(d->terms)))
		return (struct bytes){NULL, 0};
	tuple = w.size;
	word_write_address(&w, &d->implementation);
	members_at = abi_offset_keep(&w);
	word_write_u64(&w, d->epoch);
	word_write_address(&w, &d->token);
	terms_at = abi_offset_keep(&w);
	word_write_u64(&w, d->is_main);
	word_write_hash(&w, &d->binding.network);
	word_write_u64(&w, d->binding.salted);
	word_write_u64(&w, d->binding.nonce);
	limits_at = abi_offset_keep(&w);
	word_write_address(&w, &d->safe);
	abi_offset_here(&w, members_at, tuple);
	write_members(&w, d->members, d->member_count);
	abi_offset_here(&w, terms_at, tuple);
	chain_terms_write(&w, d->terms);
	abi_offset_here(&w, limits_at, tuple);
	word_write_u64(&w, d->limit_count);
	for (uint32_t i = 0; i < d->limit_count; i++) {
		word_write_address(&w, &d->limits[i].asset);
		word_write_u256(&w, &d->limits[i].most);
	}
	return finish(&w);
}

/* ---- Events ---- */

static uint64_t topic_u64(struct reader *data, const struct hash *topic)
{
	struct reader r;
	uint64_t v;

	reader_init(&r, topic->b, sizeof(topic->b));
	v = word_read_u64(&r);
	data->bad |= r.bad;
	return v;
}

static void read_settled(struct chain_event *out, struct reader *r)
{
	uint64_t outcome = word_read_u64(r);

	out->reason = abi_read_bytes(r);
	if (outcome < CHAIN_EXECUTED || outcome > CHAIN_CANCELLED)
		r->bad = true;
	else
		out->outcome = (uint8_t)outcome;
}

static void read_anchored(struct chain_event *out, struct reader *r)
{
	read_copy(r, out->checkpoint.b, HASH_BYTES);
	read_copy(r, out->state_root.b, HASH_BYTES);
	read_copy(r, out->outcome_root.b, HASH_BYTES);
}

static void read_deposited(struct chain_event *out, struct reader *r,
			   const struct hash *account)
{
	memcpy(out->account.b, account->b, PUBLIC_KEY_BYTES);
	word_read_address(r, &out->from);
	out->amount = word_read_u64(r);
}

/* A topic that names the event, then the indexed arguments. */
static const struct event_form {
	enum chain_event_kind kind;
	const char *signature;
	unsigned topic_count;
} FORMS[] = {
	{CHAIN_EVENT_SETTLED, "Settled(uint64,uint8,bytes)", 2},
	{CHAIN_EVENT_ANCHORED, "Anchored(uint64,bytes32,bytes32,bytes32)", 2},
	{CHAIN_EVENT_DEPOSITED, "Deposited(uint64,bytes32,address,uint64)", 3},
	{CHAIN_EVENT_SETTLED, "Settled(uint64,bytes32,uint8,bytes)", 3},
	{CHAIN_EVENT_HELD, "Held(uint64,bytes32,uint64)", 3},
	{CHAIN_EVENT_ANCHOR_DROPPED, "AnchorDropped(uint64)", 2},
};

static void topic_of(struct hash *out, const struct event_form *form)
{
	keccak256(out, form->signature, strlen(form->signature));
}

void chain_event_topic(struct hash *out, enum chain_event_kind kind)
{
	size_t i = 0;

	while (FORMS[i].kind != kind) {
		i++;
		assert(i < sizeof(FORMS) / sizeof(FORMS[0]));
	}
	topic_of(out, &FORMS[i]);
}

static enum chain_event_kind kind_of(const struct chain_log *log)
{
	for (size_t i = 0; i < sizeof(FORMS) / sizeof(FORMS[0]); i++) {
		struct hash topic;

		topic_of(&topic, &FORMS[i]);
		if (log->topic_count == FORMS[i].topic_count &&
		    hash_equal(&topic, &log->topic[0]))
			return FORMS[i].kind;
	}
	return CHAIN_EVENT_NONE;
}

void chain_event_decode(struct chain_event *out, const struct chain_log *log)
{
	enum chain_event_kind kind = kind_of(log);
	struct reader r;

	memset(out, 0, sizeof(*out));
	if (kind == CHAIN_EVENT_NONE)
		return;
	reader_init(&r, log->data.data, log->data.size);
	out->kind = kind;
	out->number = topic_u64(&r, &log->topic[1]);
	if (kind == CHAIN_EVENT_SETTLED)
		read_settled(out, &r);
	else if (kind == CHAIN_EVENT_ANCHORED)
		read_anchored(out, &r);
	else if (kind == CHAIN_EVENT_DEPOSITED)
		read_deposited(out, &r, &log->topic[2]);
	else if (kind == CHAIN_EVENT_HELD)
		out->until_s = word_read_u64(&r);
	if (kind != CHAIN_EVENT_DEPOSITED && log->topic_count == 3)
		out->digest = log->topic[2];
	if (r.bad)
		memset(out, 0, sizeof(*out));
}
