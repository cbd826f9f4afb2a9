/* In a file of its own: tests link a program that speaks another one. */
#include "node/epoch/upgrade.h"

uint32_t upgrade_spoken(void)
{
	return PROTOCOL_VERSION;
}
