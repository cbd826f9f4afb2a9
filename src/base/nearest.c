#include "base/nearest.h"

#include <string.h>

size_t nearest_distance(const char *a, const char *b)
{
	size_t row[63], n = strlen(b);

	if (strlen(a) > 62 || n > 62)
		return NEAREST_FAR;
	for (size_t j = 0; j <= n; j++)
		row[j] = j;
	for (size_t i = 1; a[i - 1]; i++) {
		size_t corner = row[0];

		row[0] = i;
		for (size_t j = 1; j <= n; j++) {
			size_t best = corner + (a[i - 1] != b[j - 1]);

			corner = row[j];
			if (row[j] + 1 < best)
				best = row[j] + 1;
			if (row[j - 1] + 1 < best)
				best = row[j - 1] + 1;
			row[j] = best;
		}
	}
	return row[n];
}

bool nearest_is_swap(const char *a, const char *b)
{
	for (; *a && *a == *b; a++)
		b++;
	return a[0] && b[0] && a[0] == b[1] && a[1] == b[0] &&
	       strcmp(a + 2, b + 2) == 0;
}
