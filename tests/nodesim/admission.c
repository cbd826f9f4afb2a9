#include "tests/nodesim/admission.h"

#include "base/clock.h"
#include "tests/nodesim/planted.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct book_entry *entry_of(const struct net *net,
					 const struct host *peer)
{
	return book_find(&net->book, host_key(peer));
}

bool admission_accepts(const struct net *net, const struct host *peer)
{
	return book_accepts(&net->book, host_key(peer), net->admits_strangers,
			    host_wall_ms(net->host));
}

bool admission_keeps(const struct net *net, const struct host *peer)
{
	return !net->is_private || admission_accepts(net, peer);
}

bool admission_dials(const struct net *net, const struct host *peer)
{
	const struct book_entry *e = entry_of(net, peer);

	return e && book_has_address(e) && admission_keeps(net, peer);
}

/* --- The file --- */

static void load(struct net *net)
{
	uint8_t *text;
	size_t size;

	if (file_read(&text, &size, net->book_path, BOOK_TEXT_BYTES_MAX, NULL))
		return;
	REQUIRE(!book_read(&net->book, (const char *)text, size,
			   clock_wall_ms(), NULL),
		"storage: %s is corrupt", net->book_path);
	free(text);
}

void admission_save(struct net *net)
{
	if (!net->book_path[0] || !net->book.changed || net->host->is_disk_full)
		return;

	char *text = book_text(&net->book);

	if (file_replace(net->book_path, text, strlen(text), 0600, NULL))
		net->book.changed = true;
	free(text);
}

/* A host never moves, so its address record needs no later time. */
static void sign_own_address(struct net *net, const struct hash *genesis)
{
	net->own = (struct address_record){.port = HOST_PORT, .time_ms = 1};
	snprintf(net->own.host, sizeof(net->own.host), "%s",
		 hosts[net->host->identity].name);
	address_sign(&net->own, genesis, net->host->key);
}

void admission_open(struct net *net, const struct net_config *config)
{
	net->admits_strangers = config->admit_strangers;
	net->is_private = config->is_private && !config->admit_strangers;
	net->is_guest = config->guest;
	book_init(&net->book, &config->genesis, host_key(net->host));
	if (config->book_path) {
		snprintf(net->book_path, sizeof(net->book_path), "%s",
			 config->book_path);
		load(net);
	}
	if (!net->is_guest)
		sign_own_address(net, &config->genesis);
	net_set_validators(net, config->validators, config->validator_count);
	for (size_t i = 0; i < config->bootstrap_count; i++)
		MUST(net_peer_add(net, config->bootstrap[i], NULL));
}

/* --- Gossip --- */

static bool learn(struct net *net, const struct address_record *record,
		  const struct net *source)
{
	return (net->admits_strangers || book_find(&net->book, &record->key)) &&
	       book_learn(&net->book, record, host_key(source->host),
			  host_wall_ms(net->host)) == BOOK_NEWER;
}

/* Each node that learns a record passes it on, without delay. */
static void spread(struct net *first, const struct address_record *record,
		   const struct net *source)
{
	const struct net *informed[HOSTS] = {first};
	size_t count = learn(first, record, source);

	for (size_t i = 0; i < count; i++) {
		EACH_HOST (h) {
			if (!informed[i]->is_guest &&
			    network_is_connected(informed[i]->host, h) &&
			    learn(network_of(h), record, informed[i]))
				informed[count++] = network_of(h);
		}
	}
}

void admission_greet(struct net *net, const struct net *peer)
{
	if (!peer->is_guest) {
		spread(net, &peer->own, peer);
		for (const struct book_entry *e = peer->book.entries; e;
		     e = e->hh.next)
			spread(net, &e->record, peer);
	}
	book_seen(&net->book, host_key(peer->host), host_wall_ms(net->host));
}

/* --- The interface of net/net.h --- */

static bool is_among(const struct host *h, const struct public_key *keys,
		     size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (public_key_equal(host_key(h), &keys[i]))
			return true;
	}
	return false;
}

static void update_pins(struct net *net)
{
	EACH_NODE (h) {
		const struct peer *p = &net->peers[h->identity];
		const struct book_entry *e = entry_of(net, h);
		const bool is_pinned = p->is_validator || p->is_neighbour;

		if (h->identity != net->host->identity &&
		    is_pinned != (e && e->pinned)) {
			book_pin(&net->book, host_key(h), is_pinned);
			net->wants_addresses |= is_pinned;
		}
	}
}

void net_set_validators(struct net *net, const struct public_key *keys,
			size_t count)
{
	EACH_NODE (h)
		net->peers[h->identity].is_validator = is_among(h, keys, count);
	update_pins(net);
}

void net_set_neighbours(struct net *net, const struct public_key *keys,
			size_t count)
{
	EACH_NODE (h)
		net->peers[h->identity].is_neighbour = is_among(h, keys, count);
	update_pins(net);
}

void net_set_epoch(struct net *net, uint32_t epoch, uint64_t block_time_ms)
{
	if (planted != PLANTED_ADMITS_BY_OLD_DATA)
		book_set_epoch(&net->book, epoch, block_time_ms);
}

void net_set_declared(struct net *net, const struct public_key *key,
		      const char *host, uint16_t port)
{
	book_declare(&net->book, key, host, port);
}

bool net_own_address(const struct net *net, char out[NET_ADDRESS_BYTES])
{
	address_join(out, net->own.host, net->own.port);
	return out[0] != '\0';
}

enum err net_peer_add(struct net *net, const char *address,
		      struct err_text *why)
{
	char place[NET_ADDRESS_BYTES];
	struct public_key key;
	const enum err e = net_address_parse(&key, place, address, why);

	if (!e && !public_key_equal(&key, host_key(net->host)))
		book_configure(&net->book, &key, host_with_key(&key)->name,
			       HOST_PORT);
	return e;
}

enum net_origin net_peer_origin(const struct net *net,
				const struct public_key *peer)
{
	const struct book_entry *e = book_find(&net->book, peer);

	if (e && e->is_added)
		return NET_CONFIGURED;
	return e && book_has_address(e) ? NET_DIALLED : NET_INCOMING;
}
