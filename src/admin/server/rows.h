/* Memory for the rows of long answers.
 *
 * A page of 200 rows is some 12,000 pieces. In a process that holds a million
 * accounts the system's allocator takes three times as long for them as the
 * rows themselves do: it sorts what earlier answers gave back. Here pieces of
 * one size wait in a list of their own.
 *
 * Only what is allocated between begin and end comes from here, on that thread;
 * there nothing may be made that is given to free(), as json_dumps() does. */
#ifndef BCAI_ADMIN_ROWS_H
#define BCAI_ADMIN_ROWS_H

void rows_begin(void);
void rows_end(void);

#endif
