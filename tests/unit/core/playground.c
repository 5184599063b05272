#include "analysis/playground/engine.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/runner/run_one.h"
#include "scenarios/language/text/text_stream.h"

static const char five[] = "scenario: five servers\nduration: 10s\nseed: 3\ncluster: {nodes: 5}\n"
                           "algorithm: raft\nfaults: [{at: 5s, for: 2s, crash: leader}]\n";

static struct playground *play(const char *text)
{
    const struct playground_ask ask
        = {.source = {"-", text, strlen(text)}, .events_max = EVENTS_MAX_DEFAULT};
    struct playground *p = playground_open(&ask);
    cr_assert_not_null(p);
    return p;
}

/* The caller frees the text. */
static char *told(const struct playground *p)
{
    char *text;
    size_t size;
    FILE *out = text_stream(&text, &size);
    playground_tell(p, out);
    cr_assert_eq(fclose(out), 0);
    return text;
}

Test(playground, the_run_has_the_trace_hash_of_a_run_without_a_picture)
{
    struct diagnostics wrong = {0};
    const struct source source = {"-", five, strlen(five)};
    struct document *document = document_open(&source, &wrong);
    struct scenario *scenario = document_scenario(document, NULL, NULL, 0, NULL, &wrong);
    struct run_record record;
    struct worker *worker = worker_create(scenario, MEMORY_MAX_DEFAULT, NULL, 0);
    cr_assert(worker_run(worker, 3, EVENTS_MAX_DEFAULT, &record));
    worker_free(worker);
    char hash[40];
    (void) snprintf(hash, sizeof hash, "\"trace_hash\": \"%016llx\"",
                    (unsigned long long) run_record_hash(&record));

    struct playground *p = play(five);
    char *text = told(p);
    cr_expect_not_null(strstr(text, hash), "no %s", hash);
    cr_expect_eq(playground_scene(p)->time_count, record.result.records);
    free(text);
    playground_close(p);
    run_record_free(&record);
    scenario_free(scenario);
    document_free(document);
}

Test(playground, a_scripted_test_lists_its_steps_and_ends_with_them)
{
    struct playground *p = play("cluster: {nodes: 3}\nalgorithm: raft\n"
                                "steps: [wait: 2s, check: leaders == 2, wait: 1h]\n");
    char *text = told(p);
    cr_expect_not_null(strstr(text, "\"end_ns\": 2000000000,\n  \"settle_ns\""));
    cr_expect_not_null(strstr(text, "\"step 1 passed: wait: 2s\""));
    cr_expect_not_null(strstr(text, "\"step 2 FAILED: check: leaders == 2; the condition was"));
    free(text);
    playground_close(p);
}

Test(playground, an_error_has_its_line_and_a_suggestion)
{
    struct playground *p = play("duration: 10s\nalgorithm: raft\nraft: {pre_vot: true}\n");
    char *text = told(p);
    cr_expect_not_null(strstr(text, "\"line\": 3"));
    cr_expect_not_null(strstr(text, "pre_vote"));
    cr_expect_eq(playground_scene(p)->time_count, 0);
    free(text);
    playground_close(p);
}

/* The state of a node at this time, as the picture shows it. */
static const struct scene_state *state_at(const struct scene *s, node_id node, double at)
{
    const struct scene_state *last = NULL;
    for (uint32_t i = 0; i < s->state_count; i++)
        if (s->states[i].node == node && s->states[i].at <= at)
            last = &s->states[i];
    return last;
}

Test(playground, the_picture_shows_one_leader_and_the_timers_of_its_followers)
{
    struct playground *p = play(five);
    const struct scene *s = playground_scene(p);
    uint32_t leaders = 0;
    for (node_id id = 0; id < 5; id++) {
        const struct scene_state *state = state_at(s, id, 4e9);
        cr_assert_not_null(state);
        cr_expect(state->is_running);
        leaders += state->role == ROLE_LEADER;
        cr_expect(state->role == ROLE_LEADER || state->due > 4e9, "n%u waits for nothing", id + 1);
    }
    cr_expect_eq(leaders, 1);
    playground_close(p);
}

Test(playground, a_leader_is_unusable_exactly_while_it_has_no_majority)
{
    struct playground *p = play(
        "duration: 9s\ncluster: {nodes: 2}\nalgorithm: raft\nfaults:\n"
        "  - {at: 2s, for: 20ms, crash: follower}\n  - {at: 4s, for: 20ms, pause: follower}\n"
        "  - {at: 6s, for: 20ms, isolate: follower}\n");
    const struct scene *s = playground_scene(p);
    const node_id leader = state_at(s, 0, 1e9)->leader;
    for (int second = 2; second <= 6; second += 2) {
        cr_expect_eq(state_at(s, leader, second * 1e9 - 1)->obstacle, SCENE_USABLE);
        cr_expect_eq(state_at(s, leader, second * 1e9)->obstacle, SCENE_NO_MAJORITY);
        cr_expect_eq(state_at(s, leader, second * 1e9 + 20e6)->obstacle, SCENE_USABLE);
    }
    playground_close(p);
}

Test(playground, a_server_that_was_killed_does_not_run_until_it_restarts)
{
    struct playground *p = play("duration: 10s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                                "faults: [{at: 5s, kill: n2}, {at: 7s, restart: n2}]\n");
    const struct scene *s = playground_scene(p);
    cr_expect(state_at(s, 1, 4.9e9)->is_running);
    cr_expect_not(state_at(s, 1, 6e9)->is_running);
    cr_expect(state_at(s, 1, 8e9)->is_running);
    playground_close(p);
}

Test(playground, an_isolated_server_has_cut_links_in_both_directions)
{
    struct playground *p = play("duration: 10s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                                "faults: [{at: 5s, for: 2s, isolate: n2}]\n");
    const struct scene *s = playground_scene(p);
    uint32_t cut = 0, mended = 0;
    for (uint32_t i = 0; i < s->link_count; i++) {
        cut += s->links[i].is_cut && s->links[i].at == 5e9;
        mended += !s->links[i].is_cut && s->links[i].at == 7e9;
        cr_expect(s->links[i].from == 1 || s->links[i].to == 1);
    }
    cr_expect_eq(cut, 4);
    cr_expect_eq(mended, 4);
    playground_close(p);
}

Test(playground, an_election_is_explained_in_words_and_drawn)
{
    struct playground *p = play(five);
    char *text;
    size_t size;
    FILE *out = text_stream(&text, &size);
    cr_expect(playground_explain(p, 2, out));
    cr_expect(playground_draw(p, (sim_ns) 5e9, (sim_ns) 6e9, out));
    cr_assert_eq(fclose(out), 0);
    cr_expect_not_null(strstr(text, "\"cause\": \"crash\""));
    cr_expect_not_null(strstr(text, "<svg"));
    free(text);
    out = text_stream(&text, &size);
    cr_expect_not(playground_explain(p, 9, out), "there is no election 9");
    (void) fclose(out);
    free(text);
    playground_close(p);
}

Test(playground, a_counterfactual_without_the_crash_lacks_the_election_after_it)
{
    struct playground *here = play(five);
    struct playground *there = play("duration: 10s\nseed: 3\ncluster: {nodes: 5}\n"
                                    "algorithm: raft\n");
    char *text;
    size_t size;
    FILE *out = text_stream(&text, &size);
    playground_compare(here, there, out);
    cr_assert_eq(fclose(out), 0);
    cr_expect_not_null(strstr(text, "\"same\",\n    \"here\": 1,\n    \"there\": 1"), "%s", text);
    cr_expect_not_null(strstr(text, "\"vanishes\",\n    \"here\": 2"), "%s", text);
    free(text);
    playground_close(here);
    playground_close(there);
}

Test(playground, the_editor_learns_the_names_of_algorithms_and_systems)
{
    char *text;
    size_t size;
    FILE *out = text_stream(&text, &size);
    playground_names(out);
    cr_assert_eq(fclose(out), 0);
    const char *systems = strstr(text, "\"system\"");
    cr_expect(strstr(text, "\"raft\"") < systems && strstr(text, "\"raft\"") != NULL, "%s", text);
    cr_expect_not_null(strstr(systems, "\"etcd\""), "%s", text);
    free(text);
}

Test(playground, a_doubtful_setting_gets_a_warning_with_its_line)
{
    struct playground *p = play("duration: 10s\nalgorithm: raft\ncluster: {nodes: 3}\n"
                                "raft: {election_timeout: 12ms..20ms}\n");
    char *text = told(p);
    cr_expect_not_null(strstr(text, "-:4:"), "%s", text);
    free(text);
    playground_close(p);
}
