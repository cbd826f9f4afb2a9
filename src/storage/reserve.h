/* The reserve file: disk space that a node sets aside for the day on which its
 * disk is full. Only `db compact` and `db wipe` release the space. A start does
 * not, because a supervisor's restarts would use it up before an operator
 * arrives.
 *
 * The file has the length 0 and allocated blocks, so copies of the directory do
 * not grow. It is in the data directory, or in db/ if that is on another disk.
 */
#ifndef BCAI_STORAGE_RESERVE_H
#define BCAI_STORAGE_RESERVE_H

#include "base/error.h"

#include <stdbool.h>
#include <stdint.h>

/* Allocate `bytes` to the file, which is created if necessary and keeps its
 * length. Returns false if the file system is full or cannot do that. */
bool reserve_allocate(const char *path, uint64_t bytes);

/* The reserve that is enough to open and compact a store of this size. */
uint64_t reserve_wanted(uint64_t store_bytes);
/* Grow the reserve to that size, provided that the same amount stays free. A
 * released reserve therefore returns only after space has been freed. */
void reserve_maintain(const char *dir, uint64_t store_bytes);
uint64_t reserve_bytes(const char *dir);
/* Delete the reserve. Returns the freed bytes. */
uint64_t reserve_release(const char *dir);

/* The next step for an operator whose disk is full. */
const char *reserve_advice(const char *dir);
/* Append that advice to `text` if `e` is ERR_DISK_FULL. Returns `e`. */
enum err reserve_explain(enum err e, const char *dir, struct err_text *text);

#endif
