/* What a test program has changed on the disk and not synced since.
 *
 * Linked into a program, it takes the place of the system's functions for all
 * of it, libraries such as LevelDB's included. Whatever promises to be durable
 * must have left nothing here when it returns. */
#ifndef BCAI_TEST_UNSYNCED_H
#define BCAI_TEST_UNSYNCED_H

/* The first file with bytes, or folder with a new name, that a power cut may
 * take; also a file that got its name before its bytes were synced. "" when
 * there is none. */
const char *unsynced(void);
void unsynced_forget(void);

#endif
