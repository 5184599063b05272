#include "analysis/program/native/calls/users.h"

#include "analysis/program/native/core/trap.h"

long users_user(void)
{
    return machine->pretends_user ? machine->user : real(geteuid, 0);
}

long users_group(void)
{
    return machine->pretends_user ? machine->user : real(getegid, 0);
}

bool users_are_present(int user, int group)
{
    return (user == -1 || user == users_user()) && (group == -1 || group == users_group());
}

static long sys_getresuid(int *real_id, int *effective, int *saved)
{
    *real_id = *effective = *saved = users_user();
    return 0;
}

static long sys_getresgid(int *real_id, int *effective, int *saved)
{
    *real_id = *effective = *saved = users_group();
    return 0;
}

static long sys_getgroups(int size, int *groups)
{
    return machine->pretends_user ? 0 : real(getgroups, size, groups);
}

/* All processes keep their user, because all files have one real owner. */
static long change_ids(long present, int real_id, int effective, int saved)
{
    const int ids[] = {real_id, effective, saved};
    for (int i = 0; i < COUNT_OF(ids); i++)
        if (ids[i] != -1 && ids[i] != present)
            return gap_refuse(EPERM, "a change of the user or the group");
    return 0;
}

static long sys_setresuid(int real_id, int effective, int saved)
{
    return change_ids(users_user(), real_id, effective, saved);
}

static long sys_setresgid(int real_id, int effective, int saved)
{
    return change_ids(users_group(), real_id, effective, saved);
}

static long sys_setreuid(int real_id, int effective)
{
    return sys_setresuid(real_id, effective, -1);
}

static long sys_setregid(int real_id, int effective)
{
    return sys_setresgid(real_id, effective, -1);
}

static long sys_setuid(int id)
{
    return sys_setresuid(id, id, id);
}

static long sys_setgid(int id)
{
    return sys_setresgid(id, id, id);
}

CALL_TABLE(user, CALL_AS(getuid, users_user), CALL_AS(geteuid, users_user),
           CALL_AS(getgid, users_group), CALL_AS(getegid, users_group), CALL(getresuid),
           CALL(getresgid), CALL(getgroups), CALL(setresuid), CALL(setresgid), CALL(setreuid),
           CALL(setregid), CALL(setuid), CALL(setgid));
