/* A last action for a command that a signal ends. */
#ifndef BCAI_CLI_CORE_INTERRUPT_H
#define BCAI_CLI_CORE_INTERRUPT_H

/* On SIGINT, SIGTERM or SIGHUP, call `action` and then end the process by that
 * signal. `action` must be async-signal-safe, and replaces any earlier one.
 * Ignored signals stay ignored, for example under nohup. */
void interrupt_catch(void (*action)(void));
/* Block these signals until interrupt_allow(), for example between starting a
 * process and recording its ID. The calls do not nest. */
void interrupt_defer(void);
void interrupt_allow(void);
/* Wait for a deferred signal, and consume it. */
void interrupt_await(void);

#endif
