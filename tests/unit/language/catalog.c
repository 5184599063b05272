/* Adds algorithms that are not in the registry. Criterion starts a process for each test, so an
 * added algorithm does not reach the other tests. */
#include <criterion/criterion.h>
#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "tests/unit/language/reading.h"

static struct algorithm copy_of(const char *name, const char *new_name)
{
    struct algorithm copy = *catalog_find(name);
    copy.name = new_name;
    return copy;
}

Test(catalog, the_catalog_contains_all_algorithms_of_the_registry)
{
    size_t count = 0;
    while (algorithms[count] != NULL)
        count++;
    for (size_t i = 0; i <= count; i++)
        cr_expect_eq(catalog()[i], algorithms[i]);
    cr_expect_null(catalog_find("no_such_algorithm"));
}

Test(catalog, an_added_algorithm_can_be_named_in_a_scenario)
{
    static struct algorithm mine;
    mine = copy_of("raft", "mine");
    cr_assert_eq(catalog_add(&mine), CATALOG_ADDED);
    struct reading r = read_right("duration: 5s\ncluster: {nodes: 3}\nalgorithm: mine\n"
                                  "mine: {election_timeout: 1s..2s}\n",
                                  NULL, NULL, 0);
    cr_expect_str_eq(r.scenario->algorithm->name, "mine");
    reading_close(&r);
}

Test(catalog, two_algorithms_cannot_have_the_same_name)
{
    static struct algorithm first, second;
    first = copy_of("raft", "bully");
    cr_expect_eq(catalog_add(&first), CATALOG_NAME_TAKEN);
    first = copy_of("raft", "mine");
    second = copy_of("ring", "mine");
    cr_expect_eq(catalog_add(&first), CATALOG_ADDED);
    cr_expect_eq(catalog_add(&second), CATALOG_NAME_TAKEN);
    cr_expect_eq(catalog_find("mine"), &first);
}

Test(catalog, an_added_algorithm_replaces_each_one_that_yields_its_name)
{
    static struct algorithm mine[2];
    static const char *const names[] = {"echo", "lock"};
    for (size_t i = 0; i < 2; i++) {
        mine[i] = copy_of("raft", names[i]);
        cr_expect_eq(catalog_add(&mine[i]), CATALOG_ADDED);
        cr_expect_eq(catalog_find(names[i]), &mine[i]);
        cr_expect_neq(catalog_find_built_in(names[i]), &mine[i]);
        cr_expect_eq(catalog_add(&mine[i]), CATALOG_NAME_TAKEN);
    }
}

Test(catalog, a_full_catalog_refuses_another_algorithm)
{
    static struct algorithm many[200];
    static char names[200][8];
    enum catalog_status status = CATALOG_ADDED;
    size_t added = 0;
    while (status == CATALOG_ADDED && added < 200) {
        (void) snprintf(names[added], sizeof names[added], "a%zu", added);
        many[added] = copy_of("raft", names[added]);
        status = catalog_add(&many[added++]);
    }
    cr_expect_eq(status, CATALOG_FULL);
    size_t count = 0;
    while (catalog()[count] != NULL)
        count++;
    cr_expect_eq(catalog()[count - 1], &many[added - 2]);
}
