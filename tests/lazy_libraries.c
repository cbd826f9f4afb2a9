/* Resolver for the stubs that scripts/lazy-libraries generates. */
#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct stub {
	void *function; /* NULL until the first call */
	char names[];	/* the library's soname, then the function's name */
};

/* The only variable of these libraries that the product uses. A reference to
 * the original would load GnuTLS at start-up. */
void (*gnutls_free)(void *) = free;

void lazy_resolve(struct stub *stub);

void lazy_resolve(struct stub *stub)
{
	const int saved_errno = errno;
	void *library = dlopen(stub->names, RTLD_LAZY);
	void *function =
		library ? dlsym(library, strchr(stub->names, '\0') + 1) : NULL;

	if (!function) {
		fprintf(stderr, "lazy_libraries: %s\n", dlerror());
		abort();
	}
	__atomic_store_n(&stub->function, function, __ATOMIC_RELEASE);
	errno = saved_errno;
}
