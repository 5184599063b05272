#include "analysis/problems/client_words.h"

#include "analysis/base/phrase.h"

#define SEE_TRACE "`--trace -` shows what it printed."

bool client_has_bad_news(const struct run_result *result)
{
    const enum read_back state = result->client.read_back;
    return state == READ_BACK_COMPLETE ? result->lost_writes > 0 : state != READ_BACK_NO_CLIENT;
}

static void write_losses(FILE *out, const struct run_result *r)
{
    const struct phrase all = phrase_counted(r->client.acknowledged, "acknowledged write");
    if (r->lost_writes == 0)
        fprintf(out, "The client found %s %s.", r->client.acknowledged == 1 ? "its" : "all",
                all.text);
    else
        fprintf(out, "The cluster lost %s of %s.", phrase_count(r->lost_writes).text, all.text);
}

static void write_unfinished(FILE *out, const struct run_result *r)
{
    const struct phrase time = phrase_time(r->ended_at - r->client.asked_at);
    const struct phrase found = phrase_count(r->client.found);
    const struct phrase all = phrase_counted(r->client.acknowledged, "acknowledged write");
    if (r->client.read_back == READ_BACK_TOO_SLOW)
        fprintf(out,
                "The client was still reading when the run ended: in %s, it found %s of %s. "
                "Increase `settle`.",
                time.text, found.text, all.text);
    else
        fprintf(out,
                "The healed cluster could not be read: in %s, the client found %s of %s, and did "
                "not finish. A longer `settle` gives it more time.",
                time.text, found.text, all.text);
}

void client_write_verdict(FILE *out, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    switch (r->client.read_back) {
    case READ_BACK_COMPLETE:
        write_losses(out, r);
        return;
    case READ_BACK_TOO_SLOW:
    case READ_BACK_UNREADABLE:
        write_unfinished(out, r);
        return;
    case READ_BACK_CLIENT_ENDED:
        fprintf(out, "No loss was tested, because the client ended at %s without `done`.",
                phrase_instant(r->client.ended_at).text);
        return;
    case READ_BACK_NOTHING_WRITTEN:
        fprintf(out, "No loss was tested, because the client tried %s, and none was acknowledged. ",
                phrase_counted(r->client_write_count, "write").text);
        fputs(SEE_TRACE, out);
        return;
    case READ_BACK_NOT_DUE:
        fprintf(out, "No loss was tested, because %s.",
                record->scenario->settle == 0 ? "the client reads back only during `settle`"
                                              : "the run ended before the client had read back");
        return;
    case READ_BACK_IGNORED:
        fputs("No loss was tested, because the client went on writing after SIGTERM.", out);
        return;
    case READ_BACK_GARBLED:
        fputs("No loss was tested, because the client's `found` lines have the wrong form.", out);
        return;
    case READ_BACK_NO_CLIENT:
        break;
    }
    sim_unreachable();
}
