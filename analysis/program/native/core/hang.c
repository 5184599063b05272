#include "analysis/program/native/core/hang.h"

#include <dlfcn.h>
#include <execinfo.h>

#include "analysis/program/native/core/stacks.h"
#include "analysis/program/native/go/functions.h"

#define FRAMES_MAX 32
#define NO_FILE "code without a file"

/* Each of these functions returns a name for the interrupted place. */

/* The unwinder is the program's, and makes system calls. The frames of the handler come first. */
static const char *print_c_stack(const void *interrupted)
{
    void *frames[FRAMES_MAX];
    const int count = backtrace(frames, COUNT_OF(frames));
    int first = 0;
    while (first < count && frames[first] != interrupted)
        first++;
    for (int i = first; i < count; i++) {
        Dl_info place = {.dli_fname = NO_FILE};
        (void) dladdr(frames[i], &place);
        note("#%d %s in %s+%#lx", i - first, place.dli_sname != NULL ? place.dli_sname : "?",
             place.dli_fname, (long) frames[i] - (long) place.dli_fbase);
    }
    Dl_info place = {.dli_fname = NO_FILE};
    (void) dladdr(interrupted, &place);
    return place.dli_fname;
}

static const char *print_frame(int number, long address)
{
    const char *name = go_function_at(address);
    note("#%d %s at %#lx", number, name != NULL ? name : "?", address);
    return name != NULL ? name : self->process->program;
}

/* Go always has frame pointers. Other static programs may show only the first frame. */
static const char *print_frame_chain(const greg_t *registers)
{
    const char *first = print_frame(0, registers[REG_RIP]);
    const long *frame = (const long *) registers[REG_RBP];
    for (int i = 1; i < FRAMES_MAX && memory_is_readable(frame) && memory_is_readable(frame + 1);
         i++) {
        (void) print_frame(i, frame[1]);
        frame = (const long *) frame[0];
    }
    return first;
}

void hang_report(const greg_t *registers)
{
    const bool has_unwinder = !self->process->is_go && !self->process->needs_loader;
    machine->is_late = true;
    if (!has_unwinder)
        stacks_enter_kernel();
    const char *place = has_unwinder ? print_c_stack((const void *) registers[REG_RIP])
                                     : print_frame_chain(registers);
    fail("thread %d (%s) of %s spins in %s: it has not waited for anything within "
         "--program-timeout, and no other thread can run until it does",
         self->number, self->name, self->process->program, place);
}
