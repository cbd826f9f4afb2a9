/* Registration of a test file in the program of its directory.
 *
 * The file test_example.c has TEST_SUITE(test_example) in place of
 * `int main(void)`. The program runs the suite whose name it was started
 * under, so every suite has a process of its own. */
#ifndef TESTS_SUITE_H
#define TESTS_SUITE_H

struct suite {
	const char *name;
	int (*run)(void);
	const struct suite *next;
};

void suite_register(struct suite *suite);

#define TEST_SUITE(file)                                                       \
	static int suite_main(void);                                           \
	__attribute__((constructor)) static void suite_init(void)              \
	{                                                                      \
		static struct suite entry = {#file, suite_main};               \
		suite_register(&entry);                                        \
	}                                                                      \
	static int suite_main(void)

#endif
