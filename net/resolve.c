#include "net/resolve.h"

#include "base/arena.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HOST_BYTES 254

struct lookup {
	atomic_int state; /* enum lookup_state */
	atomic_int owners;
	char host[HOST_BYTES];
	struct resolved found; /* set before state */
};

static bool write_number(char out[RESOLVE_NUMBER_BYTES],
			 const struct addrinfo *found)
{
	char text[RESOLVE_NUMBER_BYTES - 3];

	if (getnameinfo(found->ai_addr, found->ai_addrlen, text, sizeof(text),
			NULL, 0, NI_NUMERICHOST) != 0)
		return false;
	snprintf(out, RESOLVE_NUMBER_BYTES,
		 found->ai_family == AF_INET6 ? "[%s]" : "%s", text);
	return true;
}

static void add(struct resolved *out, const struct addrinfo *found)
{
	if (out->count == RESOLVE_NUMBERS_MAX ||
	    !write_number(out->numbers[out->count], found))
		return;
	for (unsigned i = 0; i < out->count; i++) {
		if (strcmp(out->numbers[i], out->numbers[out->count]) == 0)
			return;
	}
	out->count++;
}

/* Add the next address that has, or has not, this family. Returns the rest of
 * the list. */
static const struct addrinfo *add_next(struct resolved *out,
				       const struct addrinfo *list, int family,
				       bool has_family)
{
	while (list && (list->ai_family == family) != has_family)
		list = list->ai_next;
	if (list)
		add(out, list);
	return list ? list->ai_next : NULL;
}

static bool resolve(struct resolved *out, const char *host, int flags)
{
	const struct addrinfo hints = {.ai_family = AF_UNSPEC,
				       .ai_socktype = SOCK_STREAM,
				       .ai_flags = flags};
	struct addrinfo *found = NULL;

	out->count = 0;
	if (getaddrinfo(host, NULL, &hints, &found) != 0)
		return false;
	for (const struct addrinfo *a = found, *b = found; a || b;) {
		a = add_next(out, a, found->ai_family, true);
		b = add_next(out, b, found->ai_family, false);
	}
	freeaddrinfo(found);
	return out->count > 0;
}

bool resolve_number(char out[RESOLVE_NUMBER_BYTES], const char *host)
{
	char bare[HOST_BYTES];
	size_t size = strlen(host);
	struct resolved found;

	if (size >= sizeof(bare))
		return false;
	if (size > 2 && host[0] == '[' && host[size - 1] == ']') {
		memcpy(bare, host + 1, size - 2);
		bare[size - 2] = '\0';
		host = bare;
	}
	if (!resolve(&found, host, AI_NUMERICHOST))
		return false;
	memcpy(out, found.numbers[0], RESOLVE_NUMBER_BYTES);
	return true;
}

const char *resolve_place(char out[RESOLVE_PLACE_BYTES], const char *host,
			  unsigned port, const struct resolved *addresses,
			  unsigned attempts)
{
	const unsigned count = addresses->count;
	const unsigned tried = attempts < count ? attempts : count;
	char number[RESOLVE_NUMBER_BYTES];
	size_t used = (size_t)snprintf(
		out, RESOLVE_PLACE_BYTES,
		strchr(host, ':') ? "[%.70s]:%u" : "%.70s:%u", host, port);

	if (tried == 0 || resolve_number(number, host))
		return out;
	for (unsigned i = 0; i < tried; i++) {
		const char *before = i == 0   ? " ("
				     : i == 1 ? ", also tried "
					      : ", ";
		const char *next =
			addresses->numbers[(attempts - 1 - i) % count];
		const bool fits = used + strlen(before) + strlen(next) +
					  sizeof(", ...)") <=
				  RESOLVE_PLACE_BYTES;

		used += (size_t)snprintf(out + used, RESOLVE_PLACE_BYTES - used,
					 "%s%s", fits ? before : ", ",
					 fits ? next : "...");
		if (!fits)
			break;
	}
	snprintf(out + used, RESOLVE_PLACE_BYTES - used, ")");
	return out;
}

static void release(struct lookup *l)
{
	if (atomic_fetch_sub(&l->owners, 1) == 1)
		free(l);
}

static void *run(void *argument)
{
	struct lookup *l = argument;
	bool ok = resolve(&l->found, l->host, AI_ADDRCONFIG);

	atomic_store(&l->state, ok ? LOOKUP_FOUND : LOOKUP_FAILED);
	release(l);
	return NULL;
}

struct lookup *lookup_start(const char *host)
{
	struct lookup *l = mem_alloc(sizeof(*l));
	pthread_attr_t attributes;
	pthread_t thread;
	int failed;

	snprintf(l->host, sizeof(l->host), "%s", host);
	atomic_init(&l->state, LOOKUP_PENDING);
	atomic_init(&l->owners, 2);
	pthread_attr_init(&attributes);
	pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
	failed = pthread_create(&thread, &attributes, run, l);
	pthread_attr_destroy(&attributes);
	if (failed) {
		free(l);
		return NULL;
	}
	return l;
}

enum lookup_state lookup_poll(const struct lookup *l, struct resolved *out)
{
	enum lookup_state state = (enum lookup_state)atomic_load(&l->state);

	if (state == LOOKUP_FOUND)
		*out = l->found;
	return state;
}

void lookup_drop(struct lookup **l)
{
	if (*l)
		release(*l);
	*l = NULL;
}
