#include "net/inflow.h"

#include "base/clock.h"
#include "net/internal.h"

#include <linux/tcp.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>

/* Votes and other small messages are no sign that a response is arriving. */
#define LARGE_BYTES 4096U
/* The most that ZMTP and CURVE add to a message. */
#define FRAMING_BYTES 42U
/* libzmq buffers any number of frames, so more data than the largest message
 * does not keep a connection alive. */
#define UNFINISHED_BYTES_MAX (2 * (uint64_t)LIMIT_MESSAGE_BYTES)
#define READ_INTERVAL_MS     100U
#define SLOW_MESSAGE_MS	     3000U
#define STALL_MS	     10000U
#define STALL_RETRANSMITS    4U
#define CONFIRM_MS	     4000U
#define REMEMBER_MS	     60000U

/* --- Counting --- */

static uint64_t inode_of(int fd)
{
	struct stat st;

	return fstat(fd, &st) == 0 ? st.st_ino : 0;
}

/* libzmq may close the descriptor at any time, so the inode is checked last. */
static bool read_tcp(struct tcp_info *info, const struct link_meter *m)
{
	socklen_t size = sizeof(*info);

	memset(info, 0, sizeof(*info));
	return m->inode != 0 &&
	       getsockopt(m->fd, IPPROTO_TCP, TCP_INFO, info, &size) == 0 &&
	       inode_of(m->fd) == m->inode;
}

uint64_t meter_socket_bytes(int fd)
{
	const struct link_meter m = {.fd = fd, .inode = inode_of(fd)};
	struct tcp_info info;

	return read_tcp(&info, &m) ? info.tcpi_bytes_received : 0;
}

/* The handshake has been acknowledged, so 0 means that nothing is counted. */
bool meter_read_acks(struct meter_acks *out, const struct link *l)
{
	struct tcp_info info;

	if (!read_tcp(&info, &l->meter) || info.tcpi_bytes_acked == 0)
		return false;
	*out = (struct meter_acks){
		info.tcpi_bytes_acked, info.tcpi_notsent_bytes,
		info.tcpi_min_rtt == UINT32_MAX ? 0 : info.tcpi_min_rtt / 1000};
	return true;
}

void meter_attach(struct link *l, int fd)
{
	struct link_meter *m = &l->meter;
	struct tcp_info info;

	*m = (struct link_meter){.fd = fd, .inode = inode_of(fd)};
	if (!read_tcp(&info, m))
		m->inode = 0;
	m->received_bytes = m->small_bytes = info.tcpi_bytes_received;
}

void meter_on_message(struct link *l, size_t size)
{
	if (size < LARGE_BYTES)
		l->meter.small_bytes += size + FRAMING_BYTES;
	l->meter.unfinished_bytes = 0;
}

static void note_growth(struct link_meter *m, uint64_t bytes, uint64_t now_ms)
{
	if (m->unfinished_bytes < LARGE_BYTES ||
	    now_ms > m->moved_ms + TRANSFER_PAUSE_MS)
		m->began_ms = now_ms;
	m->unfinished_bytes += bytes;
	if (bytes > 0 && m->unfinished_bytes <= UNFINISHED_BYTES_MAX)
		m->moved_ms = now_ms;
}

/* The total is not raised, because the sentry's connection has counted them. */
void meter_on_tunnel_data(struct peer *p, size_t size)
{
	if (!p || size < LARGE_BYTES)
		return;
	p->meter.large_bytes += size;
	if (p->dealer && p->dealer->is_tunnelled)
		note_growth(&p->dealer->link.meter, size, clock_mono_ms());
	if (p->route && p->route->link.meter.inode == 0)
		note_growth(&p->route->link.meter, size, clock_mono_ms());
}

static void count(struct net *n, struct peer *p, struct link_meter *m,
		  uint64_t received, uint64_t now_ms)
{
	note_growth(m, received - m->received_bytes, now_ms);
	m->received_bytes = received;
	/* FRAMING_BYTES is an upper bound, and its excess must not add up. */
	if (m->small_bytes + m->large_bytes > received)
		m->small_bytes = received - m->large_bytes;

	const uint64_t more = received - m->small_bytes - m->large_bytes;

	/* A smaller rest may be small messages that wait in libzmq. */
	if (more < LARGE_BYTES)
		return;
	m->large_bytes += more;
	p->meter.large_bytes += more;
	n->meter.large_bytes += more;
}

/* --- Diagnosis --- */

static void check_speed(struct peer *p, const struct link_meter *m,
			uint64_t now_ms)
{
	const uint64_t took_ms = now_ms - m->began_ms;

	if (m->moved_ms != now_ms || took_ms < SLOW_MESSAGE_MS ||
	    m->unfinished_bytes < 8 * (uint64_t)LARGE_BYTES)
		return;
	p->meter.slow_ms = now_ms;
	p->meter.slow_kbit_per_s = 8 * m->unfinished_bytes / took_ms + 1;
}

/* The other machine's small packets arrive, but its data or ours is stuck. */
static bool looks_stalled(const struct tcp_info *info)
{
	if (info->tcpi_retransmits >= STALL_RETRANSMITS)
		return info->tcpi_last_data_recv < STALL_MS;
	return info->tcpi_last_data_recv >= STALL_MS &&
	       info->tcpi_last_ack_recv < NET_PING_MS + 1000 &&
	       info->tcpi_retransmits == 0;
}

static bool was_heard_after(const struct link *l, uint64_t time_ms)
{
	return l->state == LINK_UP && l->heard_ms > time_ms;
}

/* A process that hangs looks the same, so a stall counts only if that process
 * then sends a message, while the stall lasts or on a new connection. */
static void confirm_stall(struct peer *p, uint64_t now_ms)
{
	struct peer_meter *m = &p->meter;

	if (m->suspected_ms == 0 || now_ms > m->suspected_ms + CONFIRM_MS ||
	    memcmp(&m->suspected_instance, &p->instance, sizeof(p->instance)) !=
		    0)
		return;
	if (!(p->dealer &&
	      was_heard_after(&p->dealer->link, m->suspected_ms)) &&
	    !(p->route && was_heard_after(&p->route->link, m->suspected_ms)))
		return;
	if (now_ms > m->stalled_ms + REMEMBER_MS)
		m->stalls = 0;
	if (m->stalls > 0 && now_ms <= m->stalled_ms + STALL_MS)
		return; /* It is the same stall. */
	m->stalls++;
	m->stalled_ms = now_ms;
}

static void check_stall(struct peer *p, struct link_meter *m,
			const struct tcp_info *info, uint64_t now_ms)
{
	if (looks_stalled(info)) {
		confirm_stall(p, now_ms);
		m->is_suspected = true;
		p->meter.suspected_ms = now_ms;
		p->meter.suspected_instance = p->instance;
	} else if (m->is_suspected && info->tcpi_last_data_recv < STALL_MS &&
		   info->tcpi_retransmits == 0) {
		m->is_suspected = false; /* It has recovered. */
		p->meter.suspected_ms = 0;
	}
}

bool net_find_path_problem(const struct net *net, struct net_path_problem *out)
{
	const uint64_t now = clock_mono_ms();

	*out = (struct net_path_problem){0};
	for (const struct peer *p = net->peers; p; p = p->hh.next) {
		const struct peer_meter *m = &p->meter;

		/* An unknown peer can stall its own connection at will. */
		if (!p->is_admitted && !p->wanted)
			continue;
		if (m->stalls > out->stalls &&
		    now <= m->stalled_ms + REMEMBER_MS)
			*out = (struct net_path_problem){p->key, m->stalls, 0};
		else if (out->stalls == 0 && m->slow_ms > 0 &&
			 now <= m->slow_ms + REMEMBER_MS)
			*out = (struct net_path_problem){p->key, 0,
							 m->slow_kbit_per_s};
	}
	return out->stalls > 0 || out->slow_kbit_per_s > 0;
}

/* --- Reading all connections --- */

static void read_link(struct net *n, struct peer *p, struct link *l,
		      uint64_t now_ms)
{
	struct tcp_info info;

	if (l->state != LINK_UP || !read_tcp(&info, &l->meter) ||
	    info.tcpi_bytes_received < l->meter.received_bytes)
		return;
	count(n, p, &l->meter, info.tcpi_bytes_received, now_ms);
	check_speed(p, &l->meter, now_ms);
	check_stall(p, &l->meter, &info, now_ms);
}

void meter_tick(struct net *n, uint64_t now_ms)
{
	n->meter.read_ms = now_ms;
	for (struct peer *p = n->peers; p; p = p->hh.next) {
		if (p->dealer)
			read_link(n, p, &p->dealer->link, now_ms);
		if (p->route)
			read_link(n, p, &p->route->link, now_ms);
		confirm_stall(p, now_ms);
	}
}

bool meter_is_silent(const struct link *l, uint64_t now_ms)
{
	return now_ms > l->heard_ms + NET_SILENCE_MS &&
	       (l->meter.unfinished_bytes < LARGE_BYTES ||
		now_ms > l->meter.moved_ms + NET_SILENCE_MS);
}

struct transfer_sample net_inflow(struct net *net,
				  const struct public_key *peer)
{
	const uint64_t now = clock_mono_ms();
	const struct peer *p = peer_find(net, peer);

	if (now >= net->meter.read_ms + READ_INTERVAL_MS)
		meter_tick(net, now);
	return (struct transfer_sample){now, p ? p->meter.large_bytes : 0,
					net->meter.large_bytes};
}
