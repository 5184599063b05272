#include "scenarios/language/systems/keys.h"

#include <stddef.h>

/* ---- The system's own configuration ---------------------------------------------------------- */

static const struct system_key implies_keys[] = {
    {"if", SHAPE_IF, "a condition, or a list of which one must hold. It can depend on the version",
     NULL},
    {"set", SHAPE_VALUES, "the settings that change", NULL},
    {"because", SHAPE_TEXT, "the reason", NULL},
    {0},
};

static const struct system_key left_out_keys[] = {
    {"does", SHAPE_TEXT, "what the setting does", NULL},
    {"default", SHAPE_TEXT, "the value that needs no note", NULL},
    {"if", SHAPE_IF,
     "the setting counts only under this condition. Without it, it counts in any section", NULL},
    {"if_any_member", SHAPE_IF, "it counts only if some member also meets this condition", NULL},
    {"unless_without", SHAPE_TEXT, "it does not count if at least this many members lack it", NULL},
    {"not_counting", SHAPE_IF, "`unless_without` skips members that meet this condition", NULL},
    {0},
};

static const struct system_key fit_keys[] = {
    {"equal", SHAPE_TEXTS,
     "the paths of a setting that must be the same for all members. Lists of `members` are "
     "compared by id. A path of `named_by` is also compared with the elections of other names, if "
     "they have just the members that this one lacks",
     NULL},
    {"different", SHAPE_TEXTS, "the paths of a setting of which each member needs its own value",
     NULL},
    {"not_loopback", SHAPE_TEXTS,
     "the paths of an address that the other members use. It counts only if the files show "
     "several machines",
     NULL},
    {"local_if", SHAPE_TEXTS,
     "conditions under which a member accepts only connections from its own machine. They count "
     "like `not_loopback`",
     NULL},
    {"required", SHAPE_TEXTS,
     "the paths of a setting without which a member does not start. Without `whole_if`, its "
     "absence leads to a question",
     NULL},
    {"conflicting", SHAPE_TEXTS, "conditions under which a member does not start", NULL},
    {"listed", SHAPE_TEXTS, "the paths of an id that must be on the member's own list of `members`",
     NULL},
    {"schemes", SHAPE_TEXTS,
     "the paths of a list of names, each of which must begin an entry NAME://ADDRESS in `at`",
     NULL},
    {"if", SHAPE_IF, "for `required`: conditions under which a member needs the setting", NULL},
    {"asks", SHAPE_TEXT,
     "for `required`. `true`: its absence is always a question, because scripts often add it",
     NULL},
    {"at", SHAPE_TEXT,
     "the path of the member's own addresses. For `listed`, its entry must have one of them", NULL},
    {"kind", SHAPE_TEXT, "the kind of misconfiguration, such as `auth`, `identity` or `membership`",
     NULL},
    {"say", SHAPE_TEXT, "what messages call the setting. Without it, its name", NULL},
    {"if_new", SHAPE_TEXT,
     "`true`: the setting counts only at the first start, or the files can belong to two clusters. "
     "The message begins with \"if these members are meant to form one new cluster\"",
     NULL},
    {"provided", SHAPE_TEXT, "another clause that follows this \"if\"", NULL},
    {"unless", SHAPE_IF, "conditions under which the rule does not count for a member", NULL},
    {"among", SHAPE_TEXTS, "compares only members that have the same value at one of these paths",
     NULL},
    {"and_among", SHAPE_TEXTS, "a second such list, which must hold, too", NULL},
    {"default", SHAPE_VALUES,
     "conditions, each with the value of a member that sets none. Without `whole_if`, such a "
     "value leads to a question instead of a reported misconfiguration",
     NULL},
    {"as_address", SHAPE_TEXT,
     "`true`: compares only the host and the port. Different names of hosts lead to a question",
     NULL},
    {"file", SHAPE_TEXT, "the name of files that contain only this value, such as myid", NULL},
    {"length", SHAPE_TEXT, "the system uses only this many characters of the value", NULL},
    {"with_addresses", SHAPE_TEXT, "`true`: in a list of members, the addresses must be equal, too",
     NULL},
    {0},
};

const struct system_key system_import_keys[] = {
    {"programs", SHAPE_TEXTS,
     "names of the system's programs. They are the strongest evidence for the system", NULL},
    {"known_by", SHAPE_TEXTS,
     "conditions that only this system meets: the second strongest evidence", NULL},
    {"images", SHAPE_TEXTS, "names of its container images: the third strongest evidence", NULL},
    {"hints", SHAPE_TEXTS, "conditions that other systems meet, too: the weakest evidence", NULL},
    {"tools", SHAPE_TEXTS,
     "conditions for a process that is not a server, such as \"@program=etcdctl\"", NULL},
    {"version", SHAPE_TEXTS, "paths of the version", NULL},
    {"tags", SHAPE_VALUES,
     "for images with version numbers of their own: the system's version for each tag", NULL},
    {"named_by", SHAPE_TEXTS,
     "paths of the name of an election. The name tells several clusters apart", NULL},
    {"elections", SHAPE_TEXTS, "paths that contain the name of an election", NULL},
    {"meets_at", SHAPE_TEXTS, "paths of the store's addresses, if these tell clusters apart", NULL},
    {"sections", SHAPE_TEXTS,
     "the sections that hold the settings. Without this key, any section can", NULL},
    {"variables", SHAPE_TEXTS,
     "prefixes of environment variables. With ETCD_, the variable ETCD_ELECTION_TIMEOUT is the "
     "setting election-timeout",
     NULL},
    {"names", SHAPE_VALUES,
     "other paths of settings. For --metrics, also the histograms that mean `disk.sync` (times "
     "of syncs) and `network.latency` (round trips)",
     NULL},
    {"shared", SHAPE_TEXTS, "paths that count for all members", NULL},
    {"own", SHAPE_TEXTS, "settings that count only for the member that has them", NULL},
    {"not_beside", SHAPE_VALUES,
     "paths that do not count, each with the condition under which it does not", NULL},
    {"only_file", SHAPE_TEXTS, "flags that make the system read only its file, such as config-file",
     NULL},
    {"no_effect", SHAPE_VALUES,
     "settings that the system ignores if another path has a certain value: the path, and the "
     "value",
     NULL},
    {"implies", SHAPE_ENTRIES, "lines that change other settings", implies_keys},
    {"defaults", SHAPE_VALUES,
     "conditions for images and operators, each with its own defaults, or with `usual`. If a "
     "condition names an image, all other images get a note",
     NULL},
    {"missing", SHAPE_VALUES,
     "the value of a setting that a file lacks, or `refused` if the system does not start then",
     NULL},
    {"image", SHAPE_VALUES,
     "replaces `missing` if variables configure the system, because images have defaults of "
     "their own",
     NULL},
    {"elsewhere_if", SHAPE_TEXTS,
     "conditions under which the settings are in another place. Then a default is a guess, and "
     "the scenario lists it under `assumed:`",
     NULL},
    {"minor", SHAPE_TEXTS,
     "settings that seldom decide an answer. Their defaults are never listed under `assumed:`",
     NULL},
    {"numbers", SHAPE_TEXT,
     "how the system reads a number. `whole`: it refuses anything else. `leading`: it ignores "
     "what follows the digits. `with unit`: it needs a unit. `else default`: its default "
     "replaces a bad value",
     NULL},
    {"without_unit", SHAPE_TEXTS, "paths whose numbers need no unit, despite `numbers: with unit`",
     NULL},
    {"rounds", SHAPE_VALUES,
     "settings that the system rounds, each with the setting and value that turn the rounding "
     "off: {advert_int: {version: 3}}",
     NULL},
    {"zero", SHAPE_TEXT, "`default`: the value 0 means the default", NULL},
    {"unknown", SHAPE_TEXT,
     "`refused`: the system does not start if a name is misspelt. Other systems ignore the line",
     NULL},
    {"twice", SHAPE_VALUE,
     "`refused`: the system does not start if a flag and a variable set the same thing. "
     "`variable`: "
     "a variable replaces the value in the file. It can depend on the version",
     NULL},
    {"spelling", SHAPE_VALUES,
     "paths, each with the rule by which the system reads its value: `any case`, or `path` if "
     "slashes at the ends and double slashes do not count",
     NULL},
    {"whole_if", SHAPE_TEXTS,
     "conditions under which a member's file or container has its whole configuration. Then a "
     "setting that it lacks has its default",
     NULL},
    {"members", SHAPE_VALUES,
     "the paths that list the members, each with the form of an entry: `address`, "
     "`name=address`, `name@address` or `address port`",
     NULL},
    {"joins", SHAPE_TEXTS, "paths of the addresses that a member joins", NULL},
    {"lists", SHAPE_TEXT,
     "`others`: a list of `members` has only the other members. `all`: a list of `joins` "
     "includes the member itself",
     NULL},
    {"count", SHAPE_TEXTS, "paths of the number of members. With % in the path, the pools add up",
     NULL},
    {"own_name", SHAPE_TEXTS, "paths of the name of the member that has this file", NULL},
    {"addresses", SHAPE_TEXTS,
     "paths of the addresses of members, the member's own first. They show whether the cluster has "
     "several machines, and whether two files belong to two members",
     NULL},
    {"own_port", SHAPE_TEXTS, "paths of the member's port. Equal ports show several machines",
     NULL},
    {"must_fit", SHAPE_ENTRIES,
     "how the files of the members must fit together. Each rule has a `kind`, and one of the "
     "keys from `equal` to `schemes`. Files that break `required`, `conflicting`, `listed` or "
     "`schemes` are refused, unless the rule has `if_new` or `provided`",
     fit_keys},
    {"votes_if", SHAPE_TEXTS, "conditions under which a process is a voter", NULL},
    {"without", SHAPE_VALUES,
     "a path and its value for members that do not vote: {\"members.#.votes\": 0}", NULL},
    {"off", SHAPE_VALUES, "paths, each with the value that takes a member out of all elections",
     NULL},
    {"voters_max", SHAPE_TEXT, "the system refuses a list with more voters than this", NULL},
    {"last", SHAPE_VALUES,
     "members that get the last node numbers, such as arbiters: the option that counts them, and "
     "a path that is true for them",
     NULL},
    {"last_if", SHAPE_TEXTS, "conditions that mean one member of `last`", NULL},
    {"counts", SHAPE_VALUES,
     "options that a file shows by the number of its lines: {sentinels: sentinel.known-sentinel}",
     NULL},
    {"voter_count", SHAPE_TEXTS, "paths that state the number for `counts`", NULL},
    {"at_least", SHAPE_TEXT, "the setting that is the minimum of that number", NULL},
    {"together_if", SHAPE_TEXTS,
     "conditions under which each watcher, such as a sentinel, shares a machine with a server",
     NULL},
    {"machine_at", SHAPE_TEXTS,
     "paths of the addresses that a server or a watcher binds. The same address is the same "
     "machine",
     NULL},
    {"priorities", SHAPE_TEXT, "the path of a member's priority, beside its address", NULL},
    {"own_priority", SHAPE_TEXT, "the path of a member's priority, in its own file", NULL},
    {"priority_if", SHAPE_VALUES, "conditions, each with the priority of a member that states none",
     NULL},
    {"priority_tag", SHAPE_VALUE,
     "the same as `own_priority`, for an optional priority whose default is 1. The scenario gets "
     "one less",
     NULL},
    {"settles_late", SHAPE_TEXT, "with any text here, the scenario's `settle` is a minute longer",
     NULL},
    {"goal", SHAPE_TEXT,
     "without a safety invariant, the scenario expects this instead of `split_brain == 0`", NULL},
    {"priority_max", SHAPE_TEXT, "the greatest priority. The default replaces a greater one", NULL},
    {"store", SHAPE_TEXTS, "the systems that can be its store", NULL},
    {"store_at", SHAPE_TEXTS, "paths of the store's addresses", NULL},
    {"from_store", SHAPE_TEXT, "a setting that comes from the store's configuration", NULL},
    {"notes", SHAPE_VALUES, "paths, each with a note for the user", NULL},
    {"refused", SHAPE_VALUES, "paths that make the file useless, each with the message", NULL},
    {"left_out", SHAPE_LEFT_OUT,
     "settings that affect elections, but that Conclave does not model. A text in place of the "
     "keys says what the setting does",
     left_out_keys},
    {"questions", SHAPE_LEFT_OUT,
     "settings with which the cluster may not form or fail over. Here, `does` is the question "
     "that `review` asks first",
     left_out_keys},
    {"left_out_of_store", SHAPE_LEFT_OUT, "the same for the settings of its store", left_out_keys},
    {"on_if", SHAPE_TEXTS,
     "a program holds no election unless one of these conditions is true; `extends` checks that",
     NULL},
    {"adds_prefix", SHAPE_VALUES,
     "a prefix that the system adds to the keys of its file, so that a key with it has no effect; "
     "and a key that identifies this file",
     NULL},
    {"below_nodes", SHAPE_VALUES,
     "settings that the model limits to fewer than the nodes, each with what the real system "
     "does beyond that",
     NULL},
    {"mentions", SHAPE_TEXTS,
     "more words for the note about unused lines. A word that is also in `count` is compared "
     "with the number of members",
     NULL},
    {"common_words", SHAPE_TEXTS, "words that do not cause the note about unused lines", NULL},
    {"who_votes", SHAPE_TEXT, "a text for messages: which processes vote", NULL},
    {"nodes_are", SHAPE_TEXT, "a text for messages: what the nodes of the scenario are", NULL},
    {"show", SHAPE_TEXT, "a text for messages: the command that prints the running configuration",
     NULL},
    {"outage", SHAPE_TEXT,
     "a formula: the longest time without a leader that is normal. The times of the scenario's "
     "faults depend on it",
     NULL},
    {"writes", SHAPE_TEXT,
     "for a system whose leader waits for its disk: the interval of a light workload. The "
     "scenario then has this workload and a disk stall",
     NULL},
    {"failure", SHAPE_TEXT,
     "the fault with which the scenario removes the leader. Without this key, `kill`", NULL},
    {0},
};

/* ---- The file -------------------------------------------------------------------------------- */

const struct system_key system_size_keys[] = {
    {"other_unit", SHAPE_TEXT, "one more unit that a scenario can use, in the plural: `writes`",
     NULL},
    {"bytes_each", SHAPE_TEXT, "the number of bytes in one of these", NULL},
    {0},
};

static const struct system_key setting_keys[] = {
    {"about", SHAPE_TEXT, "what the setting does", NULL},
    {"default", SHAPE_VALUE, "its default. It can depend on the version", NULL},
    {"since", SHAPE_TEXT, "the first version that has the setting; a fix that sets it says so",
     NULL},
    {"unit", SHAPE_TEXT, "for a time: the unit of a plain number, such as ms", NULL},
    {"size", SHAPE_KEYS,
     "for a number of bytes; it can be empty: {}. A scenario can then write units such as kB and "
     "MiB. Plain numbers and formulas count bytes",
     system_size_keys},
    {"signed", SHAPE_TEXT, "`true`: the number can be negative", NULL},
    {"from", SHAPE_TEXT,
     "a formula that calculates the setting from the algorithm's options; `election_timeout.min` "
     "is the start of a range. It is not needed if an option is just {setting}",
     NULL},
    {"other_names", SHAPE_TEXTS, "other names of the setting", NULL},
    {"weakened", SHAPE_TEXT,
     "for a setting that protects safety or leader placement: a clause that says what the user "
     "gives up if the setting moves towards its default. It follows \"But\"",
     NULL},
    {0},
};

static const struct system_key cost_keys[] = {
    {"time", SHAPE_TEXT, "the cost, as time of outage", NULL},
    {"because", SHAPE_TEXT, "the reason", NULL},
    {0},
};

static const struct system_key timeout_keys[] = {
    {"value", SHAPE_TEXT, "the value, in the unit of the setting", NULL},
    {"source", SHAPE_TEXT, "a clause that says who ships or recommends it", NULL},
    {0},
};

static const struct system_key timing_keys[] = {
    {"sensible", SHAPE_TEXT, "FROM..TO: the values that the advice tries", NULL},
    {"share", SHAPE_TEXT,
     "FROM..TO as fractions of the main timeout, such as 0..1/5. The setting moves with that "
     "timeout only if it would leave this range",
     NULL},
    {"usual", SHAPE_TEXT, "of the main timeout: what production uses, if not the default", NULL},
    {"cost", SHAPE_TEXT, "what else a change affects, as a clause", NULL},
    {0},
};

static const struct system_key remedy_keys[] = {
    {"set", SHAPE_CHANGES,
     "settings of the system, or keys of a scenario such as `cluster.priorities`. A fix that sets "
     "`cluster.nodes` is only a note",
     NULL},
    {"version", SHAPE_TEXT, "a newer version to upgrade to", NULL},
    {"layout", SHAPE_TEXT, "`third_site`: moves one voter out of the larger of two regions", NULL},
    {"for", SHAPE_TEXTS,
     "for readers: the problems that it is meant for (`conclave describe harms`)", NULL},
    {"if", SHAPE_TEXT,
     "a comparison that must hold. Formulas in a fix also know the numbers of `members`, "
     "`services` and `regions`",
     NULL},
    {"say", SHAPE_TEXT, "the name of the fix, if its settings do not explain it", NULL},
    {"cost", SHAPE_TEXT, "a clause about the drawback that a simulation cannot see", NULL},
    {"paste", SHAPE_TEXT,
     "the lines that make the change, unless `change` fits; a brace before a space is no formula",
     NULL},
    {"pastes", SHAPE_TEXTS,
     "further settings whose values `paste` has. If they change too, `change` gives them no line",
     NULL},
    {"how", SHAPE_TEXT, "where to paste them; without `paste`, a clause that says what to do",
     NULL},
    {"source", SHAPE_TEXT, "who recommends it", NULL},
    {0},
};

static const struct system_key way_keys[] = {
    {"if", SHAPE_IF, "conditions as in `import`, of which the input must meet one", NULL},
    {"settings", SHAPE_TEXTS, "the settings that are changed in this way. Without it, all", NULL},
    {"owner", SHAPE_TEXT, "`operator` or `chart`: it owns the settings, and rolls them out", NULL},
    {"beside", SHAPE_TEXTS,
     "paths that show where the system reads its settings. A missing setting goes beside the first "
     "one that the input has. Without this key, only lines that exist change",
     NULL},
    {"as", SHAPE_TEXTS,
     "the forms in which the system reads them: `key`, `flag`, `variable`. Without it, only `key`",
     NULL},
    {"section", SHAPE_TEXT, "where a missing key goes in that file, such as spec.patroni", NULL},
    {"names", SHAPE_VALUES, "settings that have another name there", NULL},
    {"watched", SHAPE_TEXT, "`true`: the settings are those of the servers that the voters watch",
     NULL},
    {"where", SHAPE_TEXT, "continues \"set NAME to VALUE\", if Conclave can edit no line", NULL},
    {"say", SHAPE_TEXT, "a clause that replaces this whole sentence", NULL},
    {"then", SHAPE_TEXT, "replaces `then` and `wait_for` of `change`", NULL},
    {0},
};

static const struct system_key change_keys[] = {
    {"where", SHAPE_TEXT, "continues \"Make the change\"", NULL},
    {"then", SHAPE_TEXT, "what to do afterwards: restart one server at a time", NULL},
    {"wait_for", SHAPE_TEXT, "the command that shows when a member can restart", NULL},
    {"until", SHAPE_TEXT, "what that command then does: reports all members as healthy", NULL},
    {"run_in", SHAPE_TEXT,
     "lines that start with `begin` are commands for this program, such as `shell`", NULL},
    {"fills", SHAPE_VALUES,
     "placeholders of these commands, each with the path of its value in the user's files. "
     "\"@election\" is the name of the election",
     NULL},
    {"ways", SHAPE_ENTRIES,
     "how `review` fits a change to the user's files. For each setting, the first way that fits "
     "counts. Without one, the other keys count",
     way_keys},
    {"begin", SHAPE_TEXT, "the line before the settings", NULL},
    {"each", SHAPE_VALUE,
     "the line for each setting, such as \"{name}: {value}\": one text, or one for each setting",
     NULL},
    {"end", SHAPE_TEXT, "the line after the settings", NULL},
    {"one_line", SHAPE_TEXT, "`true`: joins these lines", NULL},
    {"meanwhile", SHAPE_VALUE,
     "what happens while the members have different values: one text, or one for each setting. "
     "The key `a + b` is for a change of both, and the first key that applies wins",
     NULL},
    {"keeps", SHAPE_VALUES,
     "for a setting, the limits whose default is a multiple of it: {tickTime: "
     "{minSessionTimeout: 2}}. If the setting shrinks, these limits get lines with their present "
     "values",
     NULL},
    {0},
};

static const struct system_key sign_keys[] = {
    {"say", SHAPE_TEXT, "the symptom", NULL},
    {"run", SHAPE_TEXTS, "the commands that show it", NULL},
    {"words", SHAPE_TEXT, "replaces `say` if the commands are left out", NULL},
    {0},
};

static const struct system_key step_keys[] = {
    {"say", SHAPE_TEXT, "what to achieve", NULL},
    {"run", SHAPE_TEXTS, "commands for a shell, in which <NAME> is one of the `placeholders`",
     NULL},
    {"words", SHAPE_TEXT, "replaces `say` if the commands are left out", NULL},
    {"warning", SHAPE_TEXT, "what the step can lose or break", NULL},
    {0},
};

static const struct system_key dependency_keys[] = {
    {"tried", SHAPE_TEXTS, "those with which the steps have worked", NULL},
    {"untried", SHAPE_TEXTS,
     "the others. If the user has one of them, `review` leaves the commands out", NULL},
    {0},
};

static const struct system_key recovery_setting_keys[] = {
    {"does", SHAPE_TEXT, "why the setting matters for the steps", NULL},
    {"default", SHAPE_TEXT, "the value that counts as not set", NULL},
    {"if", SHAPE_IF,
     "conditions, as in `import`, that show the setting in the files of the system or its store. "
     "Without them, its name shows it",
     NULL},
    {0},
};

static const struct system_key recovery_keys[] = {
    {"after", SHAPE_TEXT, "the failure", NULL},
    {"recognise", SHAPE_STEP, "its symptom: a text, or these keys", sign_keys},
    {"do", SHAPE_STEPS,
     "the recovery procedure: one step, or a list. A step is a text, or has these keys. Begin with "
     "the harmless steps, then back up the remaining data, and warn before a step that loses data",
     step_keys},
    {"tried_with", SHAPE_TEXT, "the programs and versions with which the steps have worked", NULL},
    {"tried_versions", SHAPE_MEANINGS,
     "the same for the system and its store, as data: {etcd: 3.6 3.7}. For another version, "
     "`review` leaves the commands out",
     NULL},
    {"depends_on", SHAPE_KEYS, "names of the `recovery_settings` on which the steps depend",
     dependency_keys},
    {"source", SHAPE_TEXT, "where the system's documentation says so", NULL},
    {0},
};

static const struct system_key metrics_keys[] = {
    {"job", SHAPE_TEXT, "the usual name of the scrape job", NULL},
    {"needs", SHAPE_TEXT, "how many members the cluster needs: `majority` or `one`", NULL},
    {"needs_two_if", SHAPE_TEXT, "a comparison as in `advice`. If it is true, `one` becomes two",
     NULL},
    {"per", SHAPE_TEXT, "a label that tells several elections of one job apart", NULL},
    {"leaders", SHAPE_TEXT,
     "a PromQL expression with one series for each leader, which keeps the label `instance`. In "
     "all expressions, $job selects the job, and $recent is a range of four scrapes for irate()",
     NULL},
    {"members", SHAPE_TEXT,
     "the same for each working member. Without it, all members that answer count", NULL},
    {"reserve", SHAPE_TEXT,
     "an expression for the number of further members that can fail, if the system reports it. "
     "$quorum is the size of a majority",
     NULL},
    {"changes", SHAPE_TEXT, "an expression for the number of leader changes in the time $window",
     NULL},
    {"setup", SHAPE_TEXT, "sentences on how to enable the metrics", NULL},
    {0},
};

const struct system_key system_file_keys[] = {
    {"system", SHAPE_TEXT, "the name of the system. The file has the same name", NULL},
    {"title", SHAPE_TEXT, "for a system that Conclave contains: its name in plots", NULL},
    {"about", SHAPE_TEXT, "what the system is", NULL},
    {"other_names", SHAPE_TEXTS, "aliases of the system", NULL},
    {"versions", SHAPE_TEXTS,
     "the oldest and the newest known version, and those that differ in between, oldest first. For "
     "a version outside this range, Conclave uses the nearest one, and says so",
     NULL},
    {"default_version", SHAPE_TEXT,
     "what a scenario without a version means, so that a new version does not change its runs. "
     "Without this key, the newest",
     NULL},
    {"instead", SHAPE_VALUES,
     "settings that mean another system's file, each with that system: a `kafka` with a setting "
     "for ZooKeeper is `kafka_zookeeper`",
     NULL},
    {"algorithm", SHAPE_TEXT, "its algorithm in Conclave", NULL},
    {"terms", SHAPE_TERMS,
     "the system's own words for `leader`, `follower` and `term`: {leader: primary}. Texts and "
     "plots about its runs use them",
     NULL},
    {"settings", SHAPE_SETTINGS, "the system's settings, by their names", setting_keys},
    {"options", SHAPE_VALUES, "the options of the algorithm. {…} is a formula", NULL},
    {"replaced_by", SHAPE_VALUES,
     "{A: B} leaves the entry A of `options` out if the scenario sets the option B", NULL},
    {"always_on", SHAPE_TEXTS, "options of the algorithm that no scenario may set to false", NULL},
    {"network", SHAPE_VALUES,
     "keys of `network:` that the system needs. {…} is a formula, which also knows the options "
     "that are whole numbers or choices: if(store is replicated, 10s, 45s)",
     NULL},
    {"priorities", SHAPE_TEXT,
     "with any text here, `cluster.priorities` counts as in MongoDB: from 0 to 1000, also "
     "fractions. A member without a priority has 1, and a member with 0 never leads",
     NULL},
    {"refuses", SHAPE_RULES,
     "settings with which the system does not start. Each entry has a comparison (`if`) and a "
     "reason (`because`). Other limits come from the algorithm, and their messages call them "
     "limits of the model",
     NULL},
    {"advice", SHAPE_RULES,
     "the recommendations of the system's documentation. An entry is a text, or has the text in "
     "`say`. `check` warns if the comparison in `if` is true, and short runs show whether the "
     "simulation agrees. `by` names another source of that warning. "
     "Use `differs` in place of `if` for advice that the default does not "
     "follow either; only `tune` mentions it. Besides settings, a comparison can use the "
     "algorithm's options that are whole numbers, `servers` (their number) and `round-trip` (the "
     "longest one between two servers)",
     NULL},
    {"acknowledged_by", SHAPE_VALUE,
     "who must have a write before the system acknowledges it by default: `leader` or "
     "`majority`. Without this key, the guard decides",
     NULL},
    {"acknowledged_by_leader_if", SHAPE_TEXT,
     "a comparison as in `advice`, without `round-trip`. If it is true, the default is `leader`",
     NULL},
    {"restarts_after", SHAPE_TEXT,
     "the time after which the system starts a killed member again. The trials of `survive` use "
     "it; the fault `kill` does not",
     NULL},
    {"crash_error", SHAPE_TEXT,
     "sentences about how far the outage after a crash is from that of real clusters. `survive` "
     "and `review` print them after this outage",
     NULL},
    {"outage_stops", SHAPE_TEXT,
     "what an outage stops. It continues \"The loss of the leader's machine stops\". Without this "
     "key, writes",
     NULL},
    {"leader_change_cost", SHAPE_KEYS,
     "what a leader change costs beyond the outage. It is an assumption, not a measurement. "
     "Without this key, 1 s",
     cost_keys},
    {"tunable", SHAPE_TEXTS,
     "the settings that `tune` varies, the most important one first. `a + b`: both change "
     "together. `tickTime / initLimit`: the second counts in units of the first, and grows when "
     "that shrinks. A setting that is true or false only goes back to its default; with `= true` "
     "behind its name, it is only switched on",
     NULL},
    {"tunable_on_request", SHAPE_TEXTS,
     "the same for settings that vary only as a last resort, or with --vary, because a standard "
     "fixes them "
     "or other limits depend on them",
     NULL},
    {"timing", SHAPE_SETTINGS,
     "the numbers that the advice varies, by their names. The main timeout comes first. Without "
     "this key, those of `tunable`",
     timing_keys},
    {"shortest_timeout", SHAPE_KEYS,
     "where the range of sensible timeouts begins: the shortest value that vendors ship or the "
     "documentation recommends. It applies to the longest setting in the first entry of `tunable`. "
     "Without this key, half the default",
     timeout_keys},
    {"longest_timeout", SHAPE_KEYS,
     "where that range ends: the longest such value. The range must contain the default of every "
     "version. Without this key, seven times the default",
     timeout_keys},
    {"remedies", SHAPE_ENTRIES,
     "the fixes that the system's documentation recommends, the best first", remedy_keys},
    {"change", SHAPE_KEYS, "how to change settings. `tune` prints the lines to paste", change_keys},
    {"recovery", SHAPE_ENTRIES, "failures that need an operator to recover. `review` shows them",
     recovery_keys},
    {"recovery_settings", SHAPE_SETTINGS,
     "settings of the real system on which steps of `recovery` depend", recovery_setting_keys},
    {"placeholders", SHAPE_MEANINGS,
     "the placeholders in the commands of `change` and `recovery`: {HOST: the address of the "
     "survivor}",
     NULL},
    {"metrics", SHAPE_KEYS,
     "the system's metrics for Prometheus, from which `review --alerts` makes its rules. `job`, "
     "`needs` and `leaders` are required",
     metrics_keys},
    {"import", SHAPE_KEYS,
     "how to read the system's own configuration: see `conclave describe system_import`",
     system_import_keys},
    {"covers", SHAPE_TEXT, "what the algorithm does as the system does it", NULL},
    {"leaves_out", SHAPE_TEXT, "what the algorithm lacks", NULL},
    {"source", SHAPE_TEXT, "where all this comes from", NULL},
    {0},
};
