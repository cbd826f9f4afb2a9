/* The search for a transaction. The ledger's own admission check filters the
 * candidates, so the generator does not repeat the rules. */
#include "tests/generator/internal.h"

#include "governance/authority/gap.h"
#include "proto/codec_tx.h"

#include <stdlib.h>

#define KIND_ATTEMPTS	  64U
#define PAYLOAD_ATTEMPTS  4U /* per kind */
#define UNFILTERED_ONE_IN 8U
#define NONCE_WINDOW	  64U

struct generator *generator_new(const struct generator_options *options)
{
	struct generator *gen = mem_alloc(sizeof(*gen));

	assert(options->protocol >= PROTOCOL_MEMBERS);
	assert(options->first_validator + options->validator_count <=
	       options->node_count);
	gen->options = *options;
	if (options->protocol_max == 0)
		gen->options.protocol_max = PROTOCOL_VERSION;
	gen->dice.state = options->seed;
	arena_init(&gen->arena, 2 * CODEC_TX_ARENA_BYTES);
	gen_actors_init(gen);
	return gen;
}

void generator_free(struct generator **gen)
{
	if (!*gen)
		return;
	gen_actors_fini(*gen);
	arena_fini(&(*gen)->arena);
	free(*gen);
	*gen = NULL;
}

void *gen_alloc(struct generator *gen, size_t size)
{
	void *memory = arena_alloc(&gen->arena, size);

	assert(memory);
	return memset(memory, 0, size);
}

struct dice gen_dice_for(const struct generator *gen, enum gen_topic topic,
			 uint64_t number)
{
	return (struct dice){gen->options.seed ^ ((uint64_t)topic << 56) ^
			     (number << 36)};
}

uint32_t gen_recent(struct generator *gen, uint32_t count)
{
	const uint32_t span = count > 4 && !gen_one_in(gen, 4) ? 4 : count;

	return count > 0 ? count - gen_roll(gen, span) : 1;
}

uint32_t gen_count_names(const char *(*name)(uint32_t value))
{
	uint32_t count = 0;

	while (name(count + 1))
		count++;
	return count;
}

/* The nonce of a lost transaction is used again when that has expired, or when
 * the gap blocks the account. */
uint64_t gen_nonce(const struct generator *gen, uint32_t account)
{
	if (gen->options.guide)
		return 0;

	const struct nonce_window window = ledger_nonces(gen->ledger, account);
	uint64_t taken = window.used;

	for (size_t i = 0; i < GEN_RESERVATIONS; i++) {
		const struct reservation *r = &gen->reservations[i];

		if (r->account == account && r->until_ms > gen->now_ms &&
		    r->nonce >= window.base &&
		    r->nonce - window.base < NONCE_WINDOW)
			taken |= UINT64_C(1) << (r->nonce - window.base);
	}
	if (taken == UINT64_MAX)
		return window.base;
	return window.base + (uint64_t)__builtin_ctzll(~taken);
}

static bool attempt(struct generator *gen, struct generated_tx *out,
		    enum payload_kind kind, uint64_t until_ms, bool filter)
{
	struct tx tx = {.valid_until_ms = gen->now_ms + MS_HOUR};
	const struct actor *signer;

	arena_reset(&gen->arena);
	signer = gen_payload(gen, &tx.payload, kind);
	if (!signer || codec_tx_check_payload(&tx.payload, NULL) ||
	    payload_since(&tx.payload) > gen->protocol)
		return false;
	out->kind = kind;
	out->signer = tx.account = signer->key;
	out->account = gen_account(gen, tx_payer(&tx));
	if (out->account != NO_ACCOUNT)
		tx.nonce = gen_nonce(gen, out->account);
	else if (kind == PAYLOAD_VOTE &&
		 governance_find_pending_key(gen->g, &out->account,
					     &tx.account))
		tx.nonce = PENDING_NONCE_MIN + gen->signed_count;
	else
		return false;
	out->nonce = tx.nonce;

	/* Most transactions expire late enough to be valid after a gap. */
	const uint64_t restored_ms = gap_last(gen->g).until_ms;
	uint64_t signed_until_ms = until_ms;

	if (restored_ms > 0 && tx.nonce % 8 != 7 &&
	    restored_ms + LIMIT_VALIDITY_MS > until_ms)
		signed_until_ms = tx.valid_until_ms =
			restored_ms + LIMIT_VALIDITY_MS;
	if (filter && ledger_admit(gen->ledger, NULL, &tx, gen->now_ms, NULL))
		return false;

	const struct codec_tx_request request = {
		.key = signer->secret,
		.genesis = gen->genesis,
		.payload = &tx.payload,
		.nonce = tx.nonce,
		.valid_until_ms = signed_until_ms,
	};

	if (codec_tx_sign(&out->raw, &out->id, &gen->arena, &request, NULL))
		return false;
	gen->reservations[gen->signed_count++ % GEN_RESERVATIONS] =
		(struct reservation){out->account, out->nonce, until_ms};
	return true;
}

bool generator_next(struct generator *gen, struct generated_tx *out,
		    const struct ledger *ledger,
		    const struct hash *genesis_hash, uint64_t now_ms,
		    uint64_t valid_ms)
{
	const bool filter = !gen_one_in(gen, UNFILTERED_ONE_IN);

	gen->ledger = ledger;
	gen->g = ledger_governance(ledger);
	gen->genesis = genesis_hash;
	gen->protocol =
		governance_protocol(gen->g, ledger_last_block(ledger)->height);
	gen->now_ms = now_ms;

	const bool is_rush = !gen->options.live_nodes &&
			     gen_crowded_office(gen) && gen_one_in(gen, 2);

	for (uint32_t i = 0; i < KIND_ATTEMPTS; i++) {
		const enum payload_kind kind = i == 0 && is_rush
						       ? PAYLOAD_OFFICE
						       : gen_payload_kind(gen);

		for (uint32_t k = 0; k < PAYLOAD_ATTEMPTS; k++)
			if (attempt(gen, out, kind, now_ms + valid_ms, filter))
				return true;
	}
	return false;
}
