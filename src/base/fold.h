/* Loose comparison of names, for searches and for duplicates in lists.
 *
 * The results depend on utf8proc's Unicode version, so no protocol rule may use
 * them. src/web/lib/fold.js is the web app's equivalent. */
#ifndef BCAI_BASE_FOLD_H
#define BCAI_BASE_FOLD_H

/* Remove the accents from case-folded, decomposed UTF-8, in place. Marks that
 * are letters of their script, such as Indic vowels, are kept. */
void fold_accents(char *text);

/* A copy of UTF-8 text without differences of case, accents and spacing. The
 * caller frees it. */
char *fold_text(const char *text);

#endif
