/* The only file whose object depends on which parts are built. */
#include "analysis/parts.h"

#include "analysis/cli/hooks.h"

#ifdef CONCLAVE_OPERATE
#include "analysis/operate/register.h"
#endif
#ifdef CONCLAVE_REAL_CODE
#include "analysis/program/register.h"
#else
#include "analysis/reference/list.h"
#include "scenarios/language/read/catalog.h"
#endif

void parts_register(void)
{
#ifdef CONCLAVE_OPERATE
    operate_register();
#endif
#ifdef CONCLAVE_REAL_CODE
    program_register();
#else
    static const char why[] = WITHOUT_REAL_CODE;
    list_lack_servers(why);
    (void) catalog_add_absent(&(struct absent_algorithm){"libraft", "C Raft library", why});
    (void) catalog_add_absent(&(struct absent_algorithm){"etcd_raft", "etcd's raft", why});
#endif
}
