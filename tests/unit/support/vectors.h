/* Published test vectors, read where they lie: they are no part of the project.
 */
#ifndef BCAI_TESTS_VECTORS_H
#define BCAI_TESTS_VECTORS_H

#include <jansson.h>

/* BCAI_SHARED/vectors/NAME; NULL after printing why not. */
json_t *vectors_load(const char *name);
/* Fails the test when it is not there. */
const char *vectors_text(const json_t *object, const char *name);

#endif
