#include "analysis/plot/colours.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/algorithm.h"

/* analysis/playground/build.mjs reads these rows, too. Red is unsafe, and grey has no leader. */
const struct colour colours[COLOUR_COUNT] = {
    [COLOUR_AVAILABLE] = {"available", "#BBDCF0", "#000000", "#27485E", "#FFFFFF"},
    [COLOUR_OUTAGE] = {"outage", "#7D8791", "#000000", "#8B949E", "#000000"},
    [COLOUR_SPLIT_BRAIN] = {"split", "#A81C0C", "#FFFFFF", "#FF8A7A", "#000000"},
    [COLOUR_STALE_LEADER] = {"stale", "#F0B5A8", "#000000", "#7A4F48", "#FFFFFF"},
    [COLOUR_STORM] = {"storm", "#964B96", "#FFFFFF", "#B064B0", "#000000"},
    [COLOUR_FAULT] = {"fault", "#F7F2E6", "#000000", "#2B3036", "#FFFFFF"},
    [COLOUR_WON] = {"election", "#003655", "#FFFFFF", "#6FC3F2", "#000000"},
    [COLOUR_FAILED] = {"failed", "#E69F00", "#000000", "#FFD166", "#000000"},
    [COLOUR_SPURIOUS] = {"needless", "#C267A0", "#000000", "#D281AE", "#000000"},
    [COLOUR_LEADER] = {"leader", "#0067A3", "#FFFFFF", "#3F9FD8", "#000000"},
    [COLOUR_CANDIDATE] = {"candidate", "#EDE03C", "#000000", "#EDE03C", "#000000"},
    [COLOUR_PRE_CANDIDATE] = {"precandidate", "#FBF5B9", "#000000", "#7D7730", "#FFFFFF"},
    [COLOUR_FOLLOWER] = {"follower", "#BEC8CF", "#000000", "#44525C", "#FFFFFF"},
    [COLOUR_MANY_STATES] = {"many", "#8F8A3D", "#000000", "#8F8A3D", "#000000"},
    [COLOUR_TARGET] = {"target", "#B8A274", "#000000", "#A39470", "#000000"},
    [COLOUR_EXPIRED] = {"expired", "#333333", "#FFFFFF", "#D0D0D0", "#000000"},
    [COLOUR_OBJECTIVE] = {"objective", "#222222", "#FFFFFF", "#E6E9EC", "#000000"},
    [COLOUR_VIOLATION] = {"violation", "#C00000", "#FFFFFF", "#FF6B6B", "#000000"},
};

/* The first three are Okabe and Ito's, which colour-blind people tell apart. All are dark enough
 * for a name on white paper. Red is left to split brain, and black to intervals and limits. */
const char *colour_of_look(unsigned look)
{
    static const char *const series[COLOUR_SERIES]
        = {"#0072B2", "#D55E00", "#009E73", "#B5589A", "#5B47A8", "#8A8A25", "#8C510A", "#4F5D6B"};
    return series[look % COLOUR_SERIES];
}

struct shade colour_mix(const char *colour, double share)
{
    const unsigned long rgb = strtoul(colour + 1, NULL, 16);
    const double other = share > 0 ? 255 : 0;
    unsigned mixed = 0;
    for (unsigned shift = 0; shift < 24; shift += 8) {
        const double own = (double) (rgb >> shift & 0xff);
        mixed |= (unsigned) lround(own + (other - own) * fabs(share)) << shift;
    }
    struct shade shade;
    (void) snprintf(shade.text, sizeof shade.text, "#%06X", mixed & 0xffffff);
    return shade;
}

struct shade colour_shade(unsigned look, unsigned index, unsigned count)
{
    /* The first of two variants keeps the algorithm's own colour. */
    const double lightest = count > 2 ? 0.4 : 0, darkest = count > 2 ? -0.65 : -0.55;
    const double place = count > 1 ? (double) index / (count - 1) : 0;
    return colour_mix(colour_of_look(look), lightest + (darkest - lightest) * place);
}

/* Black is left to timers and votes, and the leader's blue comes last. */
const char *colour_of_message(unsigned kind)
{
    static const char *const messages[]
        = {"#882255", "#009E73", "#CC79A7", "#332288", "#888888", "#AAAAAA", "#56B4E9", "#0072B2"};
    return messages[kind % (sizeof messages / sizeof *messages)];
}

/* Those that are compared most often differ in colour. The others follow by name. */
int colour_look_of_algorithm(const char *name)
{
    static const char *const first[COLOUR_SERIES]
        = {"raft",    "bully",          "lease",  "ring", "fast_leader_election",
           "patroni", "redis_sentinel", "mongodb"};
    unsigned next = COLOUR_SERIES;
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        unsigned look = 0;
        while (look < COLOUR_SERIES && strcmp(first[look], (*a)->name) != 0)
            look++;
        if (look == COLOUR_SERIES)
            look = next++;
        if (strcmp((*a)->name, name) == 0)
            return (int) look;
    }
    return -1;
}

void colours_write_gnuplot(FILE *out)
{
    for (const struct colour *c = colours; c < colours + COLOUR_COUNT; c++)
        fprintf(out, "%s_colour = '%s'; %s_rgb = 0x%s; %s_text_rgb = 0x%s\n", c->name, c->fill,
                c->name, c->fill + 1, c->name, c->text + 1);
    fprintf(out, "array colours[%u] = [", COLOUR_SERIES);
    for (unsigned i = 0; i < COLOUR_SERIES; i++)
        fprintf(out, "'%s'%s", colour_of_look(i), i + 1 < COLOUR_SERIES ? ", " : "]\n");
}

void colours_write_css(FILE *out)
{
    fputs(":root {", out);
    for (const struct colour *c = colours; c < colours + COLOUR_COUNT; c++)
        fprintf(out, " --%s: %s; --on-%s: %s;", c->name, c->fill, c->name, c->text);
    fputs(" }\n@media (prefers-color-scheme: dark) { :root {", out);
    for (const struct colour *c = colours; c < colours + COLOUR_COUNT; c++)
        fprintf(out, " --%s: %s; --on-%s: %s;", c->name, c->dark_fill, c->name, c->dark_text);
    fputs(" } }\n", out);
}
