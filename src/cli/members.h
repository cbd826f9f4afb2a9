#include "cli/chain_members.h"
