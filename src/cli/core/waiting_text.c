#include "cli/core/waiting_text.h"

#include "cli/core/render.h"

#include <stdio.h>
#include <string.h>

static bool has_cause(const json_t *waiting, const char *cause)
{
	return strcmp(json_get_text(waiting, "cause"), cause) == 0;
}

const char *waiting_text_cause(const json_t *batch)
{
	static char text[64 + ERR_TEXT_BYTES];
	const json_t *w = json_object_get(batch, "waiting");

	if (has_cause(w, "cancellation"))
		return "being cancelled; it can be executed until the gateway "
		       "has the cancellation";
	if (has_cause(w, "freeze"))
		return "postponed by a freeze of the gateway";
	if (has_cause(w, "order"))
		return "an earlier decision comes first";
	if (has_cause(w, "delay"))
		snprintf(text, sizeof(text), "delayed until %s",
			 show_time(json_get_number(w, "next_ms")));
	else if (has_cause(w, "failure"))
		snprintf(text, sizeof(text), "would fail: %s",
			 json_get_text(w, "reason"));
	else
		text[0] = '\0';
	return text;
}

static void show_dates(const json_t *w)
{
	const uint64_t next_ms = json_get_number(w, "next_ms");

	if (next_ms)
		printf("next      %s, when the delay ends%s\n",
		       show_time(next_ms),
		       json_get_flag(w, "set_aside")
			       ? "; within the limits, as soon as it can "
				 "succeed"
			       : "");
	else
		puts("next      as soon as the cause ends");
	printf("last      attempts are planned %suntil %s\n",
	       json_get_flag(w, "set_aside") ? "" : "at least ",
	       show_time(json_get_number(w, "last_ms")));
}

void waiting_text_show(const json_t *batch)
{
	const json_t *w = json_object_get(batch, "waiting");

	if (!json_is_object(w))
		return;
	printf("waiting   %s\n", waiting_text_cause(batch));
	if (!has_cause(w, "cancellation") && !has_cause(w, "freeze"))
		show_dates(w);
	if (json_get_flag(w, "stop_requested"))
		puts("stop      requested by a guard, but not by enough guards "
		     "yet");
	if (json_get_number(batch, "proposal"))
		puts("warning   do not pay it by other means while its "
		     "proposal is queued");
}
