/* The system calls that this program replaces for libzmq.
 *
 * libzmq 4.3.4 and 4.3.5 abort on socket errors that they take for bugs,
 * although a peer or a router can cause several of them. system_calls.c
 * therefore defines these functions, which the linker prefers to the C
 * library's, and reports each such error as one that libzmq treats as a lost
 * connection:
 *
 *   getsockopt()  SO_ERROR is ENOPROTOOPT after ICMP "protocol unreachable".
 *                 Other assertions allow only a short list of pending errors.
 *   send()        A connection that times out reports its last ICMP error:
 *                 EACCES, EMSGSIZE or EOPNOTSUPP. ENOMEM is fatal too.
 *   recv()        ENOMEM.
 *   accept4()     Linux passes on a new connection's pending error, and a Unix
 *                 socket's listener aborts even on EMFILE.
 *
 * libzmq's other assertions on errno concern options that we do not set, or
 * calls that no peer can make fail. The replacements apply to the whole
 * process; only accept4() distinguishes libzmq's sockets, because our servers
 * need its real errors. */
#ifndef BCAI_NET_SYSTEM_CALLS_H
#define BCAI_NET_SYSTEM_CALLS_H

/* Use this instead of zmq_ctx_new(), so that the replacements are linked. */
void *net_context_new(void);

#endif
