/* An LD_PRELOAD library that makes every RPC call exceed its time limit, so
 * that each page of a list ends as early as possible. It delays getrusage(),
 * which the node calls when it starts and checks a work timer. */
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#define DELAY_US 3100 /* more than CALL_US in src/admin/server/rpc.c */

int getrusage(__rusage_who_t who, struct rusage *usage)
{
	const int failed = (int)syscall(SYS_getrusage, who, usage);

	usleep(DELAY_US);
	return failed;
}
