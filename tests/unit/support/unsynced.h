/* Tracker of the changes on disk that a test program has not synced. When
 * linked, it replaces the system's file functions for the whole program,
 * including libraries such as LevelDB. A function that promises durability must
 * leave no unsynced change when it returns. */
#ifndef BCAI_TEST_UNSYNCED_H
#define BCAI_TEST_UNSYNCED_H

/* The first file with unsynced data or directory with an unsynced entry, which
 * a power cut could lose. This includes a file that got its name before its
 * data was synced. Returns "" if there is none. */
const char *unsynced(void);
void unsynced_forget(void);

#endif
