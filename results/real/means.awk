# Turns the rows of compare_means (tests/compatibility/go/library) into CSV, with a line for each metric.
# The variables `code`, `runs` and `model_runs` describe the comparison.
BEGIN {
    FS = " *[|] *"
    split("longest_outage_s leader_overlap_time_s elections", metrics, " ")
}
{
    for (i = 1; i <= 3; i++) {
        cell = $(i + 2)
        significant = gsub(/[*]/, "", cell) ? "yes" : "no"
        split(cell, words, " ")
        printf "%s,\"%s\",%s,%s,%s,%s,%s,%s\n", code, $2, metrics[i], words[1], words[3], significant, model_runs, runs
    }
}
