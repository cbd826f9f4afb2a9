/* Deletion of the secrets of links that no longer work from the roster (SPEC
 * http 13). Background jobs read and write the file, and the event loop
 * compares its links with the ledger. */
#ifndef BCAI_NODE_API_SPENT_LINKS_H
#define BCAI_NODE_API_SPENT_LINKS_H

struct node;
struct spent_links;

/* Start watching on the node's event loop. Free the result before the node. */
struct spent_links *spent_links_new(const struct node *n);
void spent_links_free(struct spent_links **links);

#endif
