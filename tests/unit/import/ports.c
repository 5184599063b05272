#include <criterion/criterion.h>

#include "tests/unit/import/importing.h"

Test(ports, members_on_one_machine_differ_by_their_ports)
{
    static const char text[]
        = "{members: [{host: 'db:1'}, {host: 'db:2', priority: 2}, {host: 'db:3'}]}";
    struct imported i = import_text("rs.conf", text, (struct import_request){0});
    expect_lines(&i, "nodes: 3  ", "n2: 2  ");
    imported_free(&i);
}
