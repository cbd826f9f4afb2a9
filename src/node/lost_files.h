/* The last steps of a node whose store or sign log was deleted or replaced. */
#ifndef BCAI_NODE_LOST_FILES_H
#define BCAI_NODE_LOST_FILES_H

struct node;

/* Set an outdated sign log aside, so that no restart signs with it, rescue the
 * store, and record the operator's next step as the exit reason. Does nothing
 * if the files are intact. Call it after the writer has stopped. */
void lost_files_handle(struct node *n);

#endif
