#include "governance/bridge/stake_release.h"

#include "crypto/evm_word.h"
#include "governance/internal.h"

static const struct public_key NO_OWNER;

/* An account's first key never changes, unlike its current key, and a restore
 * cannot give it to another account, unlike its index. */
struct stake_release release_of(const struct governance *g,
				const struct chain_withdrawal *x)
{
	return (struct stake_release){
		x->to, x->amount,
		x->names_owner ? *governance_key_at(g, x->account, 0)
			       : NO_OWNER};
}

bool release_has_owner(const struct stake_release *release)
{
	return !public_key_equal(&release->owner, &NO_OWNER);
}

void release_call_write(struct writer *w, const struct stake_release *release)
{
	abi_write_selector(w, RELEASE_SIGNATURE);
	word_write_address(w, &release->to);
	word_write_u64(w, release->amount);
	if (release_has_owner(release))
		write_bytes(w, release->owner.b, PUBLIC_KEY_BYTES);
}

bool release_call_read(struct stake_release *out, struct bytes data)
{
	struct reader r;

	if (!abi_begin(&r, data, RELEASE_SIGNATURE))
		return false;
	word_read_address(&r, &out->to);
	out->amount = word_read_u64(&r);
	out->owner = NO_OWNER;
	if (reader_left(&r) > 0)
		read_copy(&r, out->owner.b, PUBLIC_KEY_BYTES);
	return reader_done(&r);
}

void releases_add(struct writer *list, const struct stake_release *release)
{
	write_bytes(list, release->to.b, EVM_ADDRESS_BYTES);
	write_u64(list, release->amount);
	write_bytes(list, release->owner.b, PUBLIC_KEY_BYTES);
}

struct stake_release release_at(struct bytes list, size_t index)
{
	struct stake_release release;
	struct reader r;

	reader_init(&r, list.data + index * RELEASE_BYTES, RELEASE_BYTES);
	read_copy(&r, release.to.b, EVM_ADDRESS_BYTES);
	release.amount = read_u64(&r);
	read_copy(&r, release.owner.b, PUBLIC_KEY_BYTES);
	return release;
}

bool releases_are_valid(struct bytes list, uint64_t total)
{
	if (list.size > RELEASES_BYTES_MAX || list.size % RELEASE_BYTES != 0)
		return false;
	for (size_t i = 0; i < list.size / RELEASE_BYTES; i++) {
		const uint64_t amount = release_at(list, i).amount;

		if (amount == 0 || amount > total)
			return false;
		total -= amount;
	}
	return total == 0;
}
