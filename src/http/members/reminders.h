/* The files through which members turn the reminders of `bcai-gov mail` off and
 * on (SPEC http 1).
 *
 * The mail client creates an empty file TOKEN.on for each recipient, and puts
 * the token into a link. The listener only renames existing files, so it stores
 * nothing for strangers and never sees an address. */
#ifndef BCAI_HTTP_MEMBERS_REMINDERS_H
#define BCAI_HTTP_MEMBERS_REMINDERS_H

#define REMINDERS_ROUTE	       "/reminders"
#define REMINDERS_DIRECTORY    "mail/reminders" /* in the data directory */
#define REMINDERS_ON	       ".on"
#define REMINDERS_OFF	       ".off"
#define REMINDERS_TOKEN_DIGITS 32

#endif
