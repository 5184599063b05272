/* Members whose addresses have the same host share a machine. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/import/importing.h"

#define ONE_HOST "a=http://${ip}:2380,b=http://$ip:2480,c=http://${ip}:2580"

static struct imported import_etcd(const char *before, const char *members)
{
    char text[400];
    (void) snprintf(text, sizeof text, "%setcd --name a --initial-cluster %s\n", before, members);
    return import_text("start", text, (struct import_request){0});
}

Test(hosts, a_variable_is_one_machine_whether_its_value_is_known_or_not)
{
    static const char *const assignments[] = {"",
                                              "ip=\"10.9.0.5\"\n",
                                              "ip=$(hostname -i)\n",
                                              "ip=`hostname -i`\n",
                                              "ip=$1\n",
                                              "ip=x\nif [ -n \"$1\" ]; then ip=y; fi\n"};
    for (size_t k = 0; k < sizeof assignments / sizeof *assignments; k++) {
        struct imported i = import_etcd(assignments[k], ONE_HOST);
        expect_lines(&i, "nodes: 3  ", "m1: [n1, n2, n3]");
        imported_free(&i);
    }
}

Test(hosts, plain_assignments_are_resolved_without_a_shebang)
{
    struct imported i
        = import_etcd("x=\"10.9.0.5\"; y='10.9.0.5'\nz=10.9.0.6\nthird=c=http://$z:1\n",
                      "a=http://$x:1,b=http://$y:2,$third");
    expect_lines(&i, "nodes: 3  ", "m1: [n1, n2]\n");
    imported_free(&i);
}

Test(hosts, many_quoted_assignments_are_not_taken_for_hcl)
{
    struct imported i
        = import_etcd("a=\"1\"\nb=\"2\"\nc=\"3\"\nd=\"4\"\nip=\"10.9.0.5\"\n", ONE_HOST);
    expect_lines(&i, "m1: [n1, n2, n3]");
    imported_free(&i);
}

Test(hosts, other_variables_and_redacted_hosts_with_one_port_are_other_machines)
{
    static const char *const lists[]
        = {"a=http://$x:2380,b=http://$y:2480,c=http://$xy:2580",
           "a=http://${H:0:8}:2380,b=http://${H:9:8}:2380,c=http://${H:18:8}:2380",
           "'a=http://<ip>:2380,b=http://<ip>:2380,c=http://<ip>:2380'"};
    for (size_t k = 0; k < sizeof lists / sizeof *lists; k++) {
        struct imported i = import_etcd("", lists[k]);
        expect_lines(&i, "nodes: 3  ");
        cr_expect_null(strstr(i.scenario, "machines:"), "%s", lists[k]);
        imported_free(&i);
    }
}

Test(hosts, the_tag_of_a_template_is_one_machine)
{
    struct imported i = import_text("zoo.cfg",
                                    "tickTime=1500\ninitLimit=5\nsyncLimit=2\n"
                                    "server.1={{ host }}:2888:3888\n"
                                    "server.2={{ host }}:2889:3889\n"
                                    "server.3={{ other }}:2888:3888\n",
                                    (struct import_request){0});
    expect_lines(&i, "tickTime: 1500  ", "m1: [n1, n2]\n");
    imported_free(&i);
}

Test(hosts, a_property_stays_a_setting_although_another_one_names_it)
{
    struct imported i = import_text("zoo.cfg",
                                    "tickTime=1500\ninitLimit=5\nsyncLimit=2\n# 5 * ${tickTime}\n"
                                    "dataDir=/data/${tickTime}\nserver.1=a:2888:3888\n"
                                    "server.2=b:2888:3888\nserver.3=c:2888:3888\n",
                                    (struct import_request){0});
    expect_lines(&i, "tickTime: 1500  ");
    imported_free(&i);
}
