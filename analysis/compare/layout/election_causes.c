/* The table of elections by cause. A takeover is often instant, so a mean over all elections can be
 * far below the cost of a failover. */
#include "analysis/compare/layout/election_causes.h"

#define COLUMNS_PER_CAUSE 3

static const struct {
    const char *one, *many, *note;
} cause_words[WON_CAUSE_COUNT] = {
    [WON_FAILOVER] = {"failover", "failovers", "A failover replaces a lost leader."},
    [WON_TAKEOVER]
    = {"takeover", "takeovers", "In a takeover, a node with a higher priority deposes the leader."},
    [WON_TRANSFER] = {"transfer", "transfers", "In a transfer, the leader hands over."},
    [WON_SPURIOUS] = {"timeout", "timeouts", "A timeout deposes a leader that was still usable."},
};

bool election_causes_read(struct database *database, const struct run_groups *groups,
                          struct arena *arena, struct election_causes *causes,
                          struct failure *failure)
{
    *causes = (struct election_causes){
        arena, &groups->wording, *groups->shared == '\0' ? "variant" : groups->shared,
        .rows = arena_array(arena, groups->count, sizeof *causes->rows)};
    causes->count = groups->count;
    for (uint32_t i = 0; i < causes->count; i++)
        causes->rows[i].name
            = *groups->groups[i].short_name == '\0' ? "(all)" : groups->groups[i].short_name;
    for (size_t i = 0; i < groups->run_count; i++)
        causes->rows[groups->runs[i].group].runs++;
    struct stored_wins wins;
    struct selection all = select_wins(database, &wins, failure);
    while (selection_next(&all)) {
        const uint32_t group = groups_of(groups, wins.run);
        if (group == GROUP_NONE)
            continue;
        struct election_sums *sums = &causes->rows[group].elections[wins.cause];
        sums->count += (uint64_t) wins.count;
        sums->seconds += wins.seconds;
        sums->messages += wins.messages;
    }
    return selection_close(&all);
}

bool election_causes_mix(const struct election_causes *causes)
{
    for (size_t i = 0; i < causes->count; i++) {
        const struct variant_elections *row = &causes->rows[i];
        unsigned present = 0;
        for (unsigned cause = 0; cause < WON_CAUSE_COUNT; cause++)
            present += row->elections[cause].count > 0;
        const uint64_t planned
            = row->elections[WON_TAKEOVER].count + row->elections[WON_TRANSFER].count;
        if (present > 1 && planned > 0)
            return true;
    }
    return false;
}

static bool occurs(const struct election_causes *causes, enum won_cause cause)
{
    for (uint32_t i = 0; i < causes->count; i++)
        if (causes->rows[i].elections[cause].count > 0)
            return true;
    return false;
}

static void add_value(struct grid *g, struct phrase text, double value)
{
    GRID_CELL(g, .text = arena_format(g->arena, "%s", text.text),
              .order = arena_format(g->arena, "%.12g", value));
}

static void add_cause(struct grid *g, const struct election_sums *sums, uint64_t runs)
{
    const double count = (double) sums->count;
    if (runs == 0)
        GRID_CELL(g, .text = "-", .order = "");
    else
        add_value(g, phrase_rough(count / (double) runs), count / (double) runs);
    if (sums->count == 0) {
        GRID_CELL(g, .text = "-", .order = "");
        GRID_CELL(g, .text = "-", .order = "");
        return;
    }
    add_value(g, phrase_seconds(sums->seconds / count), sums->seconds / count);
    add_value(g, phrase_rough(sums->messages / count), sums->messages / count);
}

struct noted_grid election_causes_table(const struct election_causes *causes, enum grid_form form)
{
    char words[WORDING_TEXT_MAX];
    struct heading headings[COLUMNS_PER_CAUSE * WON_CAUSE_COUNT];
    enum won_cause shown[WON_CAUSE_COUNT];
    unsigned count = 0, columns = 0;
    for (enum won_cause cause = 0; cause < WON_CAUSE_COUNT; cause++) {
        if (cause != WON_FAILOVER && !occurs(causes, cause))
            continue;
        shown[count++] = cause;
        headings[columns++] = (struct heading){cause_words[cause].many, "per run"};
        headings[columns++] = (struct heading){cause_words[cause].one, "election"};
        headings[columns++] = (struct heading){cause_words[cause].one, "messages"};
    }
    struct noted_grid t = noted_grid_begin(causes->arena, form, causes->wording, causes->heading,
                                           headings, columns);
    t.title = "Elections by cause";
    for (const struct variant_elections *row = causes->rows; row < causes->rows + causes->count;
         row++) {
        GRID_CELL(&t.grid, .text = row->name);
        for (unsigned i = 0; i < count; i++)
            add_cause(&t.grid, &row->elections[shown[i]], row->runs);
    }
    noted_grid_note(&t, "Mean duration (from the first candidacy) and messages of a won election.");
    for (unsigned i = 0; i < count; i++)
        noted_grid_note(&t, "%s", wording_text(words, causes->wording, cause_words[shown[i]].note));
    return t;
}
