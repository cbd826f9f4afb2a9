/* The functions of base/text.h that find and trim blanks. */
#include "base/text.h"

size_t text_blank_size(const char *at)
{
	static const char *const SPACES[] = {"\u00a0", "\u2009", "\u200b",
					     "\u202f", "\u3000"};

	if ((unsigned char)*at < 0x80)
		return *at == ' ' || *at == '\t' || *at == '\n' || *at == '\r';
	for (size_t i = 0; i < sizeof(SPACES) / sizeof(SPACES[0]); i++) {
		if (strncmp(at, SPACES[i], strlen(SPACES[i])) == 0)
			return strlen(SPACES[i]);
	}
	return 0;
}

char *text_trim(char *string)
{
	char *end;

	while (text_blank_size(string))
		string += text_blank_size(string);
	end = string;
	for (char *at = string; *at;) {
		size_t blank = text_blank_size(at);

		at += blank ? blank : 1;
		if (!blank)
			end = at;
	}
	*end = '\0';
	return string;
}
