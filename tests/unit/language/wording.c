/* Texts in a system's own words. */
#include "scenarios/language/text/wording.h"

#include <criterion/criterion.h>
#include <stdlib.h>

static struct wording wording_of(const char *leader, const char *term)
{
    struct wording w = {0};
    cr_assert(wording_set(&w, WORDING_LEADER, leader));
    cr_assert(wording_set(&w, WORDING_TERM, term));
    return w;
}

static void expect_text(struct wording w, const char *usual, const char *own)
{
    char text[WORDING_TEXT_MAX];
    cr_expect_str_eq(wording_text(text, &w, usual), own);
}

Test(wording, a_system_without_own_words_keeps_the_usual_ones)
{
    expect_text((struct wording){0}, "a leader leads in term 3", "a leader leads in term 3");
}

Test(wording, own_words_have_a_plural_a_capital_letter_and_an_article)
{
    struct wording kafka = wording_of("active controller", "epoch");
    expect_text(kafka, "A leader was lost in a term: two leaders.",
                "An active controller was lost in an epoch: two active controllers.");
    expect_text(wording_of("primary", "term"), "Leaders: the leader's terms; who leads?",
                "Primaries: the primary's terms; who is the primary?");
}

Test(wording, names_of_settings_and_parts_of_words_stay)
{
    struct wording redis = wording_of("master", "epoch");
    expect_text(redis, "`leader` leader_lease pre-leader misleader terminal",
                "`leader` leader_lease pre-leader misleader terminal");
}

Test(wording, only_the_format_changes_and_not_its_arguments)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    struct wording redis = wording_of("master", "epoch");
    wording_print(out, &redis, "%s: the leader of term %d", "Crash of the leader", 3);
    cr_assert_eq(fclose(out), 0);
    cr_expect_str_eq(text, "Crash of the leader: the master of epoch 3");
    free(text);
}

Test(wording, a_word_that_could_be_a_format_or_markup_is_refused)
{
    struct wording w = {0};
    static const char *const wrong[]
        = {"", " ", "%s", "<b>", "a\nb", "master ", "with 31 letters or more it is too long"};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        cr_expect(!wording_set(&w, WORDING_LEADER, wrong[i]), "%s", wrong[i]);
    cr_expect_eq(w.own[WORDING_LEADER][0], '\0');
}

Test(wording, the_leader_of_the_store_is_not_the_leader_of_the_system)
{
    expect_text(wording_of("holder", "term"), "the leader and the store's leader",
                "the holder and the store's leader");
}
