/* What validators sign of a chain's business: EIP-712, SPEC main-chain 2.
 *
 * A struct's hash is Keccak of its type's hash and its fields, a word each:
 * numbers and addresses stand right, dynamic ones by their hash. */
#include "governance/bridge/chains.h"

#include "base/assert.h"
#include "crypto/evm_word.h"

#include <string.h>

#define TYPE_DOMAIN                                                            \
	"EIP712Domain(string name,string version,uint256 chainId,"             \
	"address verifyingContract)"
#define TYPE_SALTED_DOMAIN                                                     \
	"EIP712Domain(string name,string version,uint256 chainId,"             \
	"address verifyingContract,bytes32 salt)"
#define TYPE_ACTION                                                            \
	"Action(address target,uint256 value,bytes data,uint64 gas,"           \
	"bytes32 codeHash)"
/* A type names those it holds behind it. */
#define TYPE_BATCH                                                             \
	"Batch(uint64 epoch,uint64 nonce,uint64 deadline,bool emergency,"      \
	"Action[] actions)" TYPE_ACTION
#define TYPE_CANCEL "Cancel(uint64 epoch,uint64 nonce)"
#define TYPE_ANCHOR                                                            \
	"Anchor(uint64 epoch,uint64 height,bytes32 checkpoint,"                \
	"bytes32 stateRoot,bytes32 outcomeRoot)"
#define TYPE_ROTATE "Rotate(uint64 epoch,bytes32 members,uint64 nextEpoch)"

#define WORDS_MAX 6 /* a type's hash and five fields */

static void write_hash_of(struct writer *w, const void *data, size_t size)
{
	struct hash hash;

	keccak256(&hash, data, size);
	word_write_hash(w, &hash);
}

static void begin(struct writer *w, uint8_t words[WORDS_MAX * EVM_WORD_BYTES],
		  const char *type)
{
	writer_init(w, words, WORDS_MAX * EVM_WORD_BYTES);
	write_hash_of(w, type, strlen(type));
}

static void finish(struct hash *out, const struct writer *w)
{
	assert(!w->bad);
	keccak256(out, w->data, w->size);
}

void chain_domain(struct hash *out, uint64_t chain,
		  const struct evm_address *gateway)
{
	chain_domain_salted(out, chain, gateway, NULL);
}

void chain_domain_salted(struct hash *out, uint64_t chain,
			 const struct evm_address *gateway,
			 const struct hash *salt)
{
	uint8_t words[WORDS_MAX * EVM_WORD_BYTES];
	struct writer w;

	begin(&w, words, salt ? TYPE_SALTED_DOMAIN : TYPE_DOMAIN);
	write_hash_of(&w, "BCAI Governance", 15);
	write_hash_of(&w, "1", 1);
	word_write_u64(&w, chain);
	word_write_address(&w, gateway);
	if (salt)
		word_write_hash(&w, salt);
	finish(out, &w);
}

/* The digest of EIP-712, of a struct that is written; or its hash alone. */
static void digest(struct hash *out, const struct hash *domain,
		   const struct writer *fields)
{
	uint8_t data[2 + 2 * HASH_BYTES] = {0x19, 0x01};
	struct hash hash;

	finish(&hash, fields);
	if (!domain) {
		*out = hash;
		return;
	}
	memcpy(data + 2, domain->b, HASH_BYTES);
	memcpy(data + 2 + HASH_BYTES, hash.b, HASH_BYTES);
	keccak256(out, data, sizeof(data));
}

static void call_hash(struct hash *out, const struct chain_call *c)
{
	uint8_t words[WORDS_MAX * EVM_WORD_BYTES];
	struct writer w;

	begin(&w, words, TYPE_ACTION);
	word_write_address(&w, &c->target);
	word_write_u256(&w, &c->value);
	write_hash_of(&w, c->data.data, c->data.size);
	word_write_u64(&w, chain_call_gas_field(c));
	word_write_hash(&w, &c->code_hash);
	finish(out, &w);
}

void chain_calls_hash(struct hash *out, const struct chain_batch_data *b)
{
	struct hash calls[LIMIT_EXECUTED_ACTIONS];

	assert(b->call_count <= LIMIT_EXECUTED_ACTIONS);
	for (uint32_t i = 0; i < b->call_count; i++)
		call_hash(&calls[i], &b->calls[i]);
	keccak256(out, calls, b->call_count * sizeof(calls[0]));
}

void chain_batch_digest(struct hash *out, const struct hash *domain,
			const struct chain_batch_data *b)
{
	struct hash calls;

	chain_calls_hash(&calls, b);
	chain_batch_digest_of(out, domain, b, &calls);
}

void chain_batch_digest_of(struct hash *out, const struct hash *domain,
			   const struct chain_batch_data *b,
			   const struct hash *calls)
{
	uint8_t words[WORDS_MAX * EVM_WORD_BYTES];
	struct writer w;

	begin(&w, words, TYPE_BATCH);
	word_write_u64(&w, b->epoch);
	word_write_u64(&w, b->nonce);
	word_write_u64(&w, b->deadline_s);
	word_write_u64(&w, b->emergency);
	word_write_hash(&w, calls);
	digest(out, domain, &w);
}

void chain_cancel_digest(struct hash *out, const struct hash *domain,
			 uint64_t epoch, uint64_t nonce)
{
	uint8_t words[WORDS_MAX * EVM_WORD_BYTES];
	struct writer w;

	begin(&w, words, TYPE_CANCEL);
	word_write_u64(&w, epoch);
	word_write_u64(&w, nonce);
	digest(out, domain, &w);
}

void chain_anchor_digest(struct hash *out, const struct hash *domain,
			 const struct chain_anchor_data *a)
{
	uint8_t words[WORDS_MAX * EVM_WORD_BYTES];
	struct writer w;

	begin(&w, words, TYPE_ANCHOR);
	word_write_u64(&w, a->epoch);
	word_write_u64(&w, a->height);
	word_write_hash(&w, &a->checkpoint);
	word_write_hash(&w, &a->state_root);
	word_write_hash(&w, &a->outcome_root);
	digest(out, domain, &w);
}

/* SPEC main-chain 1: a word each, address << 96 | weight. */
void chain_members_write(struct writer *w, const struct chain_member *members,
			 uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		write_bytes(w, members[i].address.b, EVM_ADDRESS_BYTES);
		write_u32(w, 0);
		write_u64(w, members[i].weight);
	}
}

void chain_members_hash(struct hash *out, const struct chain_member *members,
			uint32_t count)
{
	uint8_t packed[LIMIT_VALIDATORS * EVM_WORD_BYTES];
	struct writer w;

	writer_init(&w, packed, sizeof(packed));
	chain_members_write(&w, members, count);
	assert(!w.bad);
	keccak256(out, packed, w.size);
}

void chain_rotate_digest(struct hash *out, const struct hash *domain,
			 uint64_t epoch, const struct hash *members)
{
	uint8_t words[WORDS_MAX * EVM_WORD_BYTES];
	struct writer w;

	begin(&w, words, TYPE_ROTATE);
	word_write_u64(&w, epoch - 1);
	word_write_hash(&w, members);
	word_write_u64(&w, epoch);
	digest(out, domain, &w);
}

void chain_outcome_payload(uint8_t out[OUTCOME_PAYLOAD_BYTES],
			   const struct chain_outcome_data *o)
{
	struct writer w;

	writer_init(&w, out, OUTCOME_PAYLOAD_BYTES);
	word_write_u64(&w, o->proposal);
	word_write_hash(&w, &o->id);
	word_write_u64(&w, o->state);
	word_write_u64(&w, o->reason);
	word_write_u64(&w, o->ended_ms);
	assert(!w.bad && w.size == OUTCOME_PAYLOAD_BYTES);
}
