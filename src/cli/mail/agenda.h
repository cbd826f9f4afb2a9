/* The details of a meeting and of its items in a notice. */
#ifndef BCAI_CLI_MAIL_AGENDA_H
#define BCAI_CLI_MAIL_AGENDA_H

#include "cli/mail/notices.h"
#include "cli/mail/phrases.h"
#include "http/buffer.h"

/* Append the lines, each after a line break. Links in the place and in the
 * motions stay usable, because the conveners have approved them. */
enum err mail_agenda(struct mail_node *node, struct buffer *out,
		     const struct mail_phrases *p, uint64_t meeting) MUST_USE;
/* Likewise, a paragraph on proxies, if they can vote on any item. */
enum err mail_proxies(struct mail_node *node, struct buffer *out,
		      const struct mail_phrases *p, uint64_t meeting) MUST_USE;
/* Likewise, the account's proxies that a postponement has made too short. */
enum err mail_lapsing_proxies(struct mail_node *node, struct buffer *out,
			      const struct mail_phrases *p, uint64_t meeting,
			      const char *account) MUST_USE;
/* Likewise, for a plan that postpones a meeting: both dates, and the elections
 * that keep the old date until its approval. */
enum err mail_planned_date(struct mail_node *node, struct buffer *out,
			   const struct words *words,
			   uint64_t meeting) MUST_USE;
/* Likewise, the text of an amendment. Its links are not clickable, because the
 * chair alone has submitted it. */
enum err mail_amended_text(struct mail_node *node, struct buffer *out,
			   const struct mail_phrases *p,
			   uint64_t number) MUST_USE;
/* Likewise, the elections that open although the meeting is cancelled. */
enum err mail_remaining_elections(struct mail_node *node, struct buffer *out,
				  const struct mail_phrases *p,
				  uint64_t meeting) MUST_USE;
/* Likewise, the last start of a second meeting, if it can repeat the item. */
enum err mail_second_meeting(struct mail_node *node, struct buffer *out,
			     const struct mail_phrases *p, uint64_t meeting,
			     uint64_t proposal) MUST_USE;

#endif
