/* Every public name of the headers of Conclave 0.13.0: functions are called, fields and constants read.
 * Made by tests/released/headers. */
#include "scenarios/language/diagnostic.h"
#include "scenarios/language/language.h"
#include "scenarios/language/simulation.h"
#include "sim/algorithm.h"
#include "sim/assert.h"
#include "sim/distribution.h"
#include "sim/field.h"
#include "sim/guest.h"
#include "sim/members.h"
#include "sim/memory.h"
#include "sim/metrics.h"
#include "sim/observer.h"
#include "sim/plugin.h"
#include "sim/result.h"
#include "sim/scenario.h"
#include "sim/time.h"
#include "sim/words.h"
#include "sim/world.h"

void call_diagnostics_add(struct diagnostics *p1, const char *p2, unsigned int p3, unsigned int p4, const char *p5, size_t p6, const char *p7, const char *p8) { diagnostics_add(p1, p2, p3, p4, p5, p6, p7, p8); }
_Bool call_diagnostics_any(const struct diagnostics *p1) { return diagnostics_any(p1); }
void call_diagnostics_print(const struct diagnostics *p1, FILE *p2) { diagnostics_print(p1, p2); }
void call_diagnostics_clear(struct diagnostics *p1) { diagnostics_clear(p1); }
const char *call_nearest_name(const char *p1, size_t p2, const char *const *p3, size_t p4) { return nearest_name(p1, p2, p3, p4); }
_Bool call_nearly_same(const char *p1, const char *p2) { return nearly_same(p1, p2); }
void call_sim_assert_failed(const char *p1, const char *p2, const char *p3, int p4) { sim_assert_failed(p1, p2, p3, p4); }
size_t call_field_size(enum field_type p1) { return field_size(p1); }
sim_ns call_sim_add(sim_ns p1, sim_ns p2) { return sim_add(p1, p2); }
sim_ns call_sim_times(sim_ns p1, int64_t p2) { return sim_times(p1, p2); }
node_id call_node_self(const struct node *p1) { return node_self(p1); }
unsigned int call_node_count(const struct node *p1) { return node_count(p1); }
unsigned int call_node_service_count(const struct node *p1) { return node_service_count(p1); }
_Bool call_node_is_service(const struct node *p1) { return node_is_service(p1); }
int32_t call_node_priority(const struct node *p1, node_id p2) { return node_priority(p1, p2); }
uint32_t call_node_weight(const struct node *p1, node_id p2) { return node_weight(p1, p2); }
uint32_t call_node_region(const struct node *p1, node_id p2) { return node_region(p1, p2); }
uint32_t call_node_load(const struct node *p1) { return node_load(p1); }
_Bool call_node_is_healthy(const struct node *p1) { return node_is_healthy(p1); }
unsigned int call_node_neighbour_count(const struct node *p1) { return node_neighbour_count(p1); }
node_id call_node_neighbour(const struct node *p1, unsigned int p2) { return node_neighbour(p1, p2); }
unsigned int call_node_diameter(const struct node *p1) { return node_diameter(p1); }
_Bool call_node_may_campaign(const struct node *p1) { return node_may_campaign(p1); }
struct initial_state call_node_initial_state(const struct node *p1) { return node_initial_state(p1); }
_Bool call_node_was_wiped(const struct node *p1) { return node_was_wiped(p1); }
sim_ns call_node_monotonic(const struct node *p1) { return node_monotonic(p1); }
sim_ns call_node_wall(const struct node *p1) { return node_wall(p1); }
uint64_t call_node_random(struct node *p1, uint64_t p2) { return node_random(p1, p2); }
sim_ns call_node_random_range(struct node *p1, struct sim_range p2) { return node_random_range(p1, p2); }
void call_node_send(struct node *p1, node_id p2, unsigned int p3, const void *p4) { node_send(p1, p2, p3, p4); }
void call_node_send_after_sync(struct node *p1, node_id p2, unsigned int p3, const void *p4) { node_send_after_sync(p1, p2, p3, p4); }
void call_node_disconnect(struct node *p1, node_id p2) { node_disconnect(p1, p2); }
_Bool call_node_is_connecting(const struct node *p1, node_id p2) { return node_is_connecting(p1, p2); }
sim_ns call_node_half_open_left(const struct node *p1, node_id p2) { return node_half_open_left(p1, p2); }
void call_node_persist(struct node *p1, const void *p2) { node_persist(p1, p2); }
sim_ns call_node_sync_left(const struct node *p1) { return node_sync_left(p1); }
void call_node_set_timer(struct node *p1, unsigned int p2, sim_ns p3) { node_set_timer(p1, p2, p3); }
void call_node_clear_timer(struct node *p1, unsigned int p2) { node_clear_timer(p1, p2); }
void *call_node_workspace(struct node *p1) { return node_workspace(p1); }
void call_node_return_workspace(struct node *p1) { node_return_workspace(p1); }
void *call_node_annex(struct node *p1) { return node_annex(p1); }
void call_node_return_annex(struct node *p1) { node_return_annex(p1); }
void call_node_pre_campaign(struct node *p1, uint64_t p2) { node_pre_campaign(p1, p2); }
void call_node_campaign(struct node *p1, uint64_t p2, enum campaign_reason p3) { node_campaign(p1, p2, p3); }
void call_node_vote(struct node *p1, uint64_t p2, node_id p3) { node_vote(p1, p2, p3); }
void call_node_lead(struct node *p1, uint64_t p2) { node_lead(p1, p2); }
void call_node_follow(struct node *p1, uint64_t p2, node_id p3) { node_follow(p1, p2, p3); }
void call_node_step_down(struct node *p1, uint64_t p2, enum step_down_reason p3) { node_step_down(p1, p2, p3); }
void call_node_view_changed(struct node *p1) { node_view_changed(p1); }
void call_node_operation_done(struct node *p1, uint64_t p2, _Bool p3) { node_operation_done(p1, p2, p3); }
void call_node_operation_logged(struct node *p1, uint64_t p2, uint64_t p3, uint64_t p4) { node_operation_logged(p1, p2, p3, p4); }
void call_node_log_committed(struct node *p1, uint64_t p2) { node_log_committed(p1, p2); }
void call_node_log_lost(struct node *p1, uint64_t p2) { node_log_lost(p1, p2); }
void call_node_exit(struct node *p1) { node_exit(p1); }
void call_node_note_exit(struct node *p1) { node_note_exit(p1); }
const char *call_distribution_check(const struct distribution *p1) { return distribution_check(p1); }
sim_ns call_distribution_draw(const struct distribution *p1, struct rng *p2) { return distribution_draw(p1, p2); }
sim_ns call_distribution_upper(const struct distribution *p1) { return distribution_upper(p1); }
sim_ns call_distribution_lower(const struct distribution *p1) { return distribution_lower(p1); }
uint32_t call_member_bit(node_id p1) { return member_bit(p1); }
uint32_t call_member_bits_below(uint32_t p1) { return member_bits_below(p1); }
_Bool call_member_is_in(uint32_t p1, node_id p2) { return member_is_in(p1, p2); }
uint32_t call_member_count(uint32_t p1) { return member_count(p1); }
uint32_t call_member_set_all(struct member_set p1) { return member_set_all(p1); }
_Bool call_member_set_equals(struct member_set p1, struct member_set p2) { return member_set_equals(p1, p2); }
_Bool call_member_set_has_majority(struct member_set p1, uint32_t p2) { return member_set_has_majority(p1, p2); }
struct member_set call_member_set_after(struct member_set p1, enum member_change p2, node_id p3) { return member_set_after(p1, p2, p3); }
enum member_answer call_member_set_allows(struct member_set p1, enum member_change p2, node_id p3) { return member_set_allows(p1, p2, p3); }
struct member_set call_node_first_members(const struct node *p1) { return node_first_members(p1); }
void call_node_members_known(struct node *p1, struct member_set p2) { node_members_known(p1, p2); }
void call_node_members_committed(struct node *p1, uint64_t p2, uint64_t p3, struct member_set p4) { node_members_committed(p1, p2, p3, p4); }
_Bool call_node_catches_up(struct node *p1) { return node_catches_up(p1); }
struct member_row call_member_row_of(const struct record *p1) { return member_row_of(p1); }
_Bool call_member_event_changes_set(enum member_event p1) { return member_event_changes_set(p1); }
_Bool call_miss_had_target(enum fault_miss p1) { return miss_had_target(p1); }
struct fault_entry call_fault_entry_of(const struct scenario *p1, uint32_t p2) { return fault_entry_of(p1, p2); }
_Bool call_metric_is_open(const struct metric_value *p1) { return metric_is_open(p1); }
_Bool call_client_write_is_missing(const struct client_write *p1) { return client_write_is_missing(p1); }
const struct fault_row *call_result_fault(const struct run_result *p1, uint32_t p2) { return result_fault(p1, p2); }
uint64_t call_result_missed_faults(const struct run_result *p1) { return result_missed_faults(p1); }
_Bool call_result_missed_timed_fault(const struct run_result *p1) { return result_missed_timed_fault(p1); }
_Bool call_result_never_led(const struct run_result *p1) { return result_never_led(p1); }
_Bool call_workload_asks_majority(const struct workload *p1) { return workload_asks_majority(p1); }
_Bool call_workload_writes_outside(const struct workload *p1) { return workload_writes_outside(p1); }
_Bool call_scenario_has_topology(const struct scenario *p1) { return scenario_has_topology(p1); }
uint32_t call_scenario_first_members(const struct scenario *p1) { return scenario_first_members(p1); }
_Bool call_scenario_has_client(const struct scenario *p1) { return scenario_has_client(p1); }
_Bool call_scenario_has_client_host(const struct scenario *p1) { return scenario_has_client_host(p1); }
node_id call_scenario_client(const struct scenario *p1) { return scenario_client(p1); }
uint32_t call_scenario_node_total(const struct scenario *p1) { return scenario_node_total(p1); }
_Bool call_scenario_has_load(const struct scenario *p1) { return scenario_has_load(p1); }
uint32_t call_scenario_expect_count(const struct scenario *p1) { return scenario_expect_count(p1); }
_Bool call_scenario_has_effect(const struct scenario *p1, uint32_t p2) { return scenario_has_effect(p1, p2); }
_Bool call_scenario_separates_work(const struct scenario *p1) { return scenario_separates_work(p1); }
uint32_t call_scenario_natural_guard(const struct scenario *p1) { return scenario_natural_guard(p1); }
uint32_t call_scenario_auto_guard(const struct scenario *p1) { return scenario_auto_guard(p1); }
_Bool call_scenario_replicates_writes(const struct scenario *p1) { return scenario_replicates_writes(p1); }
_Bool call_scenario_leaves_guard_out(const struct scenario *p1) { return scenario_leaves_guard_out(p1); }
sim_ns call_scenario_liveness_bound(const struct scenario *p1) { return scenario_liveness_bound(p1); }
struct machine call_scenario_machine(const struct scenario *p1, node_id p2) { return scenario_machine(p1, p2); }
sim_ns call_scenario_disk_upper(const struct scenario *p1) { return scenario_disk_upper(p1); }
_Bool call_scenario_same_host(const struct scenario *p1, node_id p2, node_id p3) { return scenario_same_host(p1, p2, p3); }
const struct hiccup_source *call_scenario_hiccup(const struct scenario *p1, uint32_t p2) { return scenario_hiccup(p1, p2); }
const char *call_scenario_fault_name(const struct scenario *p1, uint32_t p2) { return scenario_fault_name(p1, p2); }
sim_ns call_scenario_end(const struct scenario *p1) { return scenario_end(p1); }
struct document *call_document_open(const struct source *p1, struct diagnostics *p2) { return document_open(p1, p2); }
void call_document_free(struct document *p1) { document_free(p1); }
unsigned int call_document_variant_count(const struct document *p1) { return document_variant_count(p1); }
const char *call_document_variant_name(const struct document *p1, unsigned int p2) { return document_variant_name(p1, p2); }
struct scenario *call_document_scenario(const struct document *p1, const char *p2, const struct override *p3, unsigned int p4, const uint64_t *p5, struct diagnostics *p6) { return document_scenario(p1, p2, p3, p4, p5, p6); }
void call_scenario_free(struct scenario *p1) { scenario_free(p1); }
const char *call_scenario_base(const struct scenario *p1) { return scenario_base(p1); }
const struct override *call_scenario_overrides(const struct scenario *p1, unsigned int *p2) { return scenario_overrides(p1, p2); }
_Bool call_scenario_draws(const struct scenario *p1) { return scenario_draws(p1); }
struct scenario *call_scenario_of_seed(const struct scenario *p1, uint64_t p2, struct diagnostics *p3) { return scenario_of_seed(p1, p2, p3); }
struct scenario *call_scenario_changed(const struct scenario *p1, const struct override *p2, unsigned int p3, struct diagnostics *p4) { return scenario_changed(p1, p2, p3, p4); }
const struct yaml *call_scenario_tree(const struct scenario *p1) { return scenario_tree(p1); }
const struct remark *call_scenario_remarks(const struct scenario *p1) { return scenario_remarks(p1); }
void call_language_write_schema(FILE *p1) { language_write_schema(p1); }
struct simulation *call_simulation_open(const char *p1, FILE *p2) { return simulation_open(p1, p2); }
void call_simulation_close(struct simulation *p1) { simulation_close(p1); }
const struct run_result *call_simulation_run(struct simulation *p1, uint64_t p2) { return simulation_run(p1, p2); }
double call_simulation_metric(const struct simulation *p1, const char *p2) { return simulation_metric(p1, p2); }
_Bool call_simulation_passed(const struct simulation *p1) { return simulation_passed(p1); }
size_t call_guest_state_size(const struct guest_option *p1, const struct guest_host *p2) { return guest_state_size(p1, p2); }
size_t call_guest_workspace_size(const struct guest_option *p1) { return guest_workspace_size(p1); }
size_t call_guest_durable_size(const struct guest_option *p1, const struct guest_host *p2) { return guest_durable_size(p1, p2); }
struct guest *call_guest_start(void *p1, struct node *p2, const struct guest_option *p3, const struct guest_host *p4, const void *p5, const void *p6) { return guest_start(p1, p2, p3, p4, p5, p6); }
_Bool call_guest_owns_message(const struct guest *p1, unsigned int p2) { return guest_owns_message(p1, p2); }
_Bool call_guest_owns_timer(const struct guest *p1, unsigned int p2) { return guest_owns_timer(p1, p2); }
void call_guest_message(struct guest *p1, struct node *p2, const struct message *p3) { guest_message(p1, p2, p3); }
void call_guest_timer(struct guest *p1, struct node *p2, unsigned int p3) { guest_timer(p1, p2, p3); }
void call_guest_stop(struct guest *p1, struct node *p2) { guest_stop(p1, p2); }
void call_guest_end(struct guest *p1) { guest_end(p1); }
struct node_view call_guest_view(const struct guest *p1) { return guest_view(p1); }
_Bool call_guest_has_exited(const struct guest *p1) { return guest_has_exited(p1); }
_Bool call_guest_holds_workspace(const struct guest *p1) { return guest_holds_workspace(p1); }
void call_guest_persist_host(struct guest *p1, struct node *p2, const void *p3) { guest_persist_host(p1, p2, p3); }
void call_node_lead_group(struct node *p1, uint32_t p2) { node_lead_group(p1, p2); }
void call_node_yield_group(struct node *p1) { node_yield_group(p1); }
const struct field *call_guest_field(const struct algorithm *p1) { return guest_field(p1); }
struct guest_option *call_guest_option_in(const struct field *p1, void *p2) { return guest_option_in(p1, p2); }
const struct algorithm *call_guest_in(const struct algorithm *p1, const void *p2) { return guest_in(p1, p2); }
const char *call_guest_refusal(const struct algorithm *p1, const struct algorithm *p2) { return guest_refusal(p1, p2); }
void call_guest_make_groups(struct guest_groups *p1, const uint32_t *p2, unsigned int p3, node_id *p4, uint32_t *p5, uint32_t *p6) { guest_make_groups(p1, p2, p3, p4, p5, p6); }
struct algorithm call_guest_composed(const struct algorithm *p1, const struct algorithm *p2, struct message_kind *p3, const char **p4) { return guest_composed(p1, p2, p3, p4); }
void call_node_set_guest(struct node *p1, struct guest *p2) { node_set_guest(p1, p2); }
node_id call_guest_self(const struct guest *p1) { return guest_self(p1); }
unsigned int call_guest_count(const struct guest *p1) { return guest_count(p1); }
node_id call_guest_member(const struct guest *p1, node_id p2) { return guest_member(p1, p2); }
void call_guest_send(struct guest *p1, struct node *p2, node_id p3, unsigned int p4, const void *p5, _Bool p6) { guest_send(p1, p2, p3, p4, p5, p6); }
void call_guest_persist(struct guest *p1, struct node *p2, const void *p3) { guest_persist(p1, p2, p3); }
void call_guest_set_timer(struct guest *p1, struct node *p2, unsigned int p3, sim_ns p4) { guest_set_timer(p1, p2, p3, p4); }
void call_guest_clear_timer(struct guest *p1, struct node *p2, unsigned int p3) { guest_clear_timer(p1, p2, p3); }
void *call_guest_workspace(struct guest *p1, struct node *p2) { return guest_workspace(p1, p2); }
void call_guest_return_workspace(struct guest *p1) { guest_return_workspace(p1); }
void *call_guest_annex(struct guest *p1) { return guest_annex(p1); }
void call_guest_return_annex(struct guest *p1) { guest_return_annex(p1); }
void call_guest_lead(struct guest *p1) { guest_lead(p1); }
void call_guest_step_down(struct guest *p1) { guest_step_down(p1); }
_Bool call_guest_leads(const struct guest *p1) { return guest_leads(p1); }
void call_guest_exit(struct guest *p1) { guest_exit(p1); }
_Bool call_memory_reserve(const struct sim_memory *p1, void **p2, uint32_t *p3, size_t p4, uint32_t p5) { return memory_reserve(p1, p2, p3, p4, p5); }
void *call_memory_zeroed(const struct sim_memory *p1, size_t p2) { return memory_zeroed(p1, p2); }
void call_memory_release(const struct sim_memory *p1, void *p2, size_t p3) { memory_release(p1, p2, p3); }
uint32_t call_metric_count(void) { return metric_count(); }
uint32_t call_metric_find(const char *p1, size_t p2) { return metric_find(p1, p2); }
struct node_view call_world_view(const struct world *p1, node_id p2) { return world_view(p1, p2); }
_Bool call_world_is_running(const struct world *p1, node_id p2) { return world_is_running(p1, p2); }
_Bool call_world_is_paused(const struct world *p1, node_id p2) { return world_is_paused(p1, p2); }
_Bool call_world_is_stopping(const struct world *p1, node_id p2) { return world_is_stopping(p1, p2); }
_Bool call_world_acts(const struct world *p1, node_id p2) { return world_acts(p1, p2); }
_Bool call_world_serves(const struct world *p1, node_id p2) { return world_serves(p1, p2); }
enum work_state call_world_work(const struct world *p1, node_id p2) { return world_work(p1, p2); }
node_id call_world_newest_leader(const struct world *p1) { return world_newest_leader(p1); }
_Bool call_world_returns_to_term(const struct world *p1, node_id p2, uint64_t p3) { return world_returns_to_term(p1, p2, p3); }
sim_ns call_world_timer_due(const struct world *p1, node_id p2, uint32_t p3) { return world_timer_due(p1, p2, p3); }
uint64_t call_world_message_count(const struct world *p1) { return world_message_count(p1); }
uint64_t call_world_election_messages(const struct world *p1) { return world_election_messages(p1); }
uint64_t call_world_election_messages_before(const struct world *p1) { return world_election_messages_before(p1); }
_Bool call_world_has_durable(const struct world *p1, node_id p2) { return world_has_durable(p1, p2); }
sim_ns call_world_disk_done(const struct world *p1, node_id p2) { return world_disk_done(p1, p2); }
_Bool call_world_disk_is_stalled(const struct world *p1, node_id p2) { return world_disk_is_stalled(p1, p2); }
_Bool call_world_disks_are_instant(const struct world *p1) { return world_disks_are_instant(p1); }
_Bool call_world_connected(const struct world *p1, node_id p2, node_id p3) { return world_connected(p1, p2, p3); }
_Bool call_world_holds(const struct world *p1, node_id p2, node_id p3) { return world_holds(p1, p2, p3); }
_Bool call_world_filters_messages(const struct world *p1) { return world_filters_messages(p1); }
_Bool call_world_passes(const struct world *p1, node_id p2, node_id p3) { return world_passes(p1, p2, p3); }
_Bool call_world_passes_both_ways(const struct world *p1, node_id p2, node_id p3) { return world_passes_both_ways(p1, p2, p3); }
uint32_t call_world_reach(const struct world *p1, node_id p2) { return world_reach(p1, p2); }
_Bool call_world_reaches_majority(const struct world *p1, node_id p2) { return world_reaches_majority(p1, p2); }
_Bool call_world_can_lead(const struct world *p1, node_id p2) { return world_can_lead(p1, p2); }
_Bool call_world_is_usable(const struct world *p1, node_id p2) { return world_is_usable(p1, p2); }
_Bool call_world_is_healthy(const struct world *p1, node_id p2) { return world_is_healthy(p1, p2); }
_Bool call_world_could_win(const struct world *p1, node_id p2) { return world_could_win(p1, p2); }
_Bool call_world_is_followed(const struct world *p1, node_id p2) { return world_is_followed(p1, p2); }
_Bool call_world_majority_accepts(const struct world *p1, node_id p2, uint64_t p3) { return world_majority_accepts(p1, p2, p3); }
_Bool call_world_is_slow(const struct world *p1, node_id p2) { return world_is_slow(p1, p2); }
uint64_t call_world_delayed_messages(const struct world *p1) { return world_delayed_messages(p1); }
_Bool call_world_in_core(const struct world *p1, node_id p2) { return world_in_core(p1, p2); }
sim_ns call_world_pending_until(const struct world *p1) { return world_pending_until(p1); }
const struct scenario *call_world_scenario(const struct world *p1) { return world_scenario(p1); }
uint64_t call_world_seed(const struct world *p1) { return world_seed(p1); }
sim_ns call_world_now(const struct world *p1) { return world_now(p1); }
node_id call_world_current_node(const struct world *p1) { return world_current_node(p1); }
sim_ns call_world_true_time(const struct world *p1, node_id p2, sim_ns p3) { return world_true_time(p1, p2, p3); }
struct world *call_world_create(const struct sim_memory *p1, const struct scenario *p2, const struct observer *p3, uint32_t p4, const struct world_options *p5) { return world_create(p1, p2, p3, p4, p5); }
void call_world_reset(struct world *p1, uint64_t p2) { world_reset(p1, p2); }
void call_world_destroy(struct world *p1) { world_destroy(p1); }
enum world_status call_world_step(struct world *p1) { return world_step(p1); }
enum world_status call_world_run(struct world *p1, sim_ns p2, uint64_t p3) { return world_run(p1, p2, p3); }
void call_world_end_now(struct world *p1) { world_end_now(p1); }
sim_ns call_world_faults_end(const struct world *p1) { return world_faults_end(p1); }
const struct run_result *call_world_finish(struct world *p1) { return world_finish(p1); }
const struct violation_row *call_world_violations(const struct world *p1, uint32_t *p2) { return world_violations(p1, p2); }
uint64_t call_world_message_size(const struct world *p1) { return world_message_size(p1); }
uint64_t call_world_message_room(const struct world *p1) { return world_message_room(p1); }

const void *const variables[] = {
    &algorithms,
    &candidacy_outcome_names,
    &distribution_infos,
    &election_outcome_names,
    &election_trigger_names,
    &entry_list_names,
    &fault_miss_names,
    &leadership_end_abouts,
    &leadership_end_names,
    &liveness_state_names,
    &member_answer_texts,
    &member_event_names,
    &metric_infos,
    &operation_guard_names,
    &outage_cause_abouts,
    &outage_cause_names,
    &record_texts,
    &work_state_names,
    &world_status_names,
};

const unsigned long field_sizes[] = {
    sizeof ((struct diagnostic *) 0)->file,
    sizeof ((struct diagnostic *) 0)->line,
    sizeof ((struct diagnostic *) 0)->column,
    sizeof ((struct diagnostic *) 0)->line_text,
    sizeof ((struct diagnostic *) 0)->message,
    sizeof ((struct diagnostic *) 0)->suggestion,
    sizeof ((struct diagnostics *) 0)->items,
    sizeof ((struct diagnostics *) 0)->count,
    sizeof ((struct diagnostics *) 0)->omitted,
    sizeof ((struct diagnostics *) 0)->out_of_memory,
    sizeof ((struct diagnostics *) 0)->unfit,
    sizeof ((struct field *) 0)->name,
    sizeof ((struct field *) 0)->type,
    sizeof ((struct field *) 0)->offset,
    sizeof ((struct field *) 0)->default_text,
    sizeof ((struct field *) 0)->about,
    sizeof ((struct field *) 0)->source,
    sizeof ((struct field *) 0)->choices,
    sizeof ((struct field *) 0)->is_remark,
    sizeof ((struct quorum_option *) 0)->rule,
    sizeof ((struct quorum_option *) 0)->count,
    sizeof ((struct counts_option *) 0)->choice,
    sizeof ((struct counts_option *) 0)->count,
    sizeof ((struct counts_option *) 0)->values,
    sizeof ((struct sim_range *) 0)->min,
    sizeof ((struct sim_range *) 0)->max,
    sizeof ((struct initial_state *) 0)->term,
    sizeof ((struct initial_state *) 0)->log,
    sizeof ((struct initial_state *) 0)->log_length,
    sizeof ((struct initial_state *) 0)->vote,
    sizeof ((struct message_kind *) 0)->name,
    sizeof ((struct message_kind *) 0)->size,
    sizeof ((struct message_kind *) 0)->fields,
    sizeof ((struct message_kind *) 0)->field_count,
    sizeof ((struct message_kind *) 0)->for_election,
    sizeof ((struct message *) 0)->from,
    sizeof ((struct message *) 0)->kind,
    sizeof ((struct message *) 0)->body,
    sizeof ((struct message_alias *) 0)->alias,
    sizeof ((struct message_alias *) 0)->name,
    sizeof ((struct node_view *) 0)->role,
    sizeof ((struct node_view *) 0)->leader,
    sizeof ((struct node_view *) 0)->voted_for,
    sizeof ((struct node_view *) 0)->term,
    sizeof ((struct node_view *) 0)->last_index,
    sizeof ((struct node_view *) 0)->last_term,
    sizeof ((struct node_view *) 0)->commit_index,
    sizeof ((struct node_view *) 0)->commit_term,
    sizeof ((struct node_view *) 0)->lease_until,
    sizeof ((struct leader_needs *) 0)->what,
    sizeof ((struct leader_needs *) 0)->count,
    sizeof ((struct option_time *) 0)->option,
    sizeof ((struct option_time *) 0)->derived,
    sizeof ((struct option_time *) 0)->called,
    sizeof ((struct timing_advice *) 0)->rule,
    sizeof ((struct timing_advice *) 0)->time,
    sizeof ((struct timing_advice *) 0)->limit,
    sizeof ((struct scaled_time *) 0)->option,
    sizeof ((struct scaled_time *) 0)->percent,
    sizeof ((struct scaled_time *) 0)->max_percent,
    sizeof ((struct scaled_time *) 0)->bounds_latency,
    sizeof ((struct scaled_time *) 0)->in_whole_seconds,
    sizeof ((struct health_rule *) 0)->reaction,
    sizeof ((struct health_rule *) 0)->option,
    sizeof ((struct health_rule *) 0)->rank,
    sizeof ((struct health_rule *) 0)->failed_rank,
    sizeof ((struct health_rule *) 0)->preempts,
    sizeof ((struct algorithm *) 0)->name,
    sizeof ((struct algorithm *) 0)->title,
    sizeof ((struct algorithm *) 0)->about,
    sizeof ((struct algorithm *) 0)->origin,
    sizeof ((struct algorithm *) 0)->source,
    sizeof ((struct algorithm *) 0)->tolerates,
    sizeof ((struct algorithm *) 0)->tunable,
    sizeof ((struct algorithm *) 0)->failover_is,
    sizeof ((struct algorithm *) 0)->options,
    sizeof ((struct algorithm *) 0)->option_count,
    sizeof ((struct algorithm *) 0)->config_size,
    sizeof ((struct algorithm *) 0)->messages,
    sizeof ((struct algorithm *) 0)->message_count,
    sizeof ((struct algorithm *) 0)->timers,
    sizeof ((struct algorithm *) 0)->timer_count,
    sizeof ((struct algorithm *) 0)->durable_size,
    sizeof ((struct algorithm *) 0)->promises,
    sizeof ((struct algorithm *) 0)->assumptions,
    sizeof ((struct algorithm *) 0)->all_to_all,
    sizeof ((struct algorithm *) 0)->state_size,
    sizeof ((struct algorithm *) 0)->workspace_size,
    sizeof ((struct algorithm *) 0)->durable_size_with,
    sizeof ((struct algorithm *) 0)->services,
    sizeof ((struct algorithm *) 0)->groups,
    sizeof ((struct algorithm *) 0)->check,
    sizeof ((struct algorithm *) 0)->promises_with,
    sizeof ((struct algorithm *) 0)->drift_bound,
    sizeof ((struct algorithm *) 0)->delay_bound,
    sizeof ((struct algorithm *) 0)->patience,
    sizeof ((struct algorithm *) 0)->liveness_bound,
    sizeof ((struct algorithm *) 0)->on_start,
    sizeof ((struct algorithm *) 0)->on_message,
    sizeof ((struct algorithm *) 0)->on_timer,
    sizeof ((struct algorithm *) 0)->on_admin,
    sizeof ((struct algorithm *) 0)->on_operation,
    sizeof ((struct algorithm *) 0)->on_end,
    sizeof ((struct algorithm *) 0)->view,
    sizeof ((struct algorithm *) 0)->needs,
    sizeof ((struct algorithm *) 0)->on_disconnect,
    sizeof ((struct algorithm *) 0)->machine_keeps_office,
    sizeof ((struct algorithm *) 0)->annex_size,
    sizeof ((struct algorithm *) 0)->tells_of_changes,
    sizeof ((struct algorithm *) 0)->natural_guard,
    sizeof ((struct algorithm *) 0)->serves_without_store,
    sizeof ((struct algorithm *) 0)->timing,
    sizeof ((struct algorithm *) 0)->instead_of_priority_0,
    sizeof ((struct algorithm *) 0)->service_title,
    sizeof ((struct algorithm *) 0)->lease_title,
    sizeof ((struct algorithm *) 0)->store_term,
    sizeof ((struct algorithm *) 0)->health_rule,
    sizeof ((struct algorithm *) 0)->words,
    sizeof ((struct algorithm *) 0)->refuses_clients,
    sizeof ((struct algorithm *) 0)->members,
    sizeof ((struct algorithm *) 0)->only_holds_lock,
    sizeof ((struct algorithm *) 0)->on_resume,
    sizeof ((struct algorithm *) 0)->obeys,
    sizeof ((struct algorithm *) 0)->view_lacks,
    sizeof ((struct algorithm *) 0)->on_campaign,
    sizeof ((struct algorithm *) 0)->aliases,
    sizeof ((struct algorithm *) 0)->sends_bytes,
    sizeof ((struct algorithm *) 0)->has_client,
    sizeof ((struct algorithm *) 0)->inherits_options,
    sizeof ((struct algorithm *) 0)->has_setup,
    sizeof ((struct algorithm *) 0)->scaled_times,
    sizeof ((struct algorithm *) 0)->has_fixed_phase,
    sizeof ((struct algorithm *) 0)->second_connection_timeout,
    sizeof ((struct algorithm *) 0)->second_connection_kind,
    sizeof ((struct algorithm *) 0)->one_leader_assumes,
    sizeof ((struct algorithm *) 0)->facts,
    sizeof ((struct algorithm *) 0)->cannot_read_priorities,
    sizeof ((struct algorithm_words *) 0)->timers,
    sizeof ((struct algorithm_words *) 0)->silence,
    sizeof ((struct algorithm_words *) 0)->gave_up,
    sizeof ((struct algorithm_words *) 0)->voting_services,
    sizeof ((struct algorithm_words *) 0)->without_terms,
    sizeof ((struct algorithm_words *) 0)->needs_tcp,
    sizeof ((struct algorithm_words *) 0)->reads_before_campaign,
    sizeof ((struct algorithm_words *) 0)->obstacle,
    sizeof ((struct algorithm_words *) 0)->vote_mark,
    sizeof ((struct algorithm_words *) 0)->ignores_request,
    sizeof ((struct algorithm_words *) 0)->candidacy_age,
    sizeof ((struct member_rules *) 0)->about,
    sizeof ((struct member_rules *) 0)->check,
    sizeof ((struct member_rules *) 0)->changes_by_itself,
    sizeof ((struct member_rules *) 0)->adapt,
    sizeof ((struct member_rules *) 0)->on_request,
    sizeof ((struct member_rules *) 0)->needs_agreement,
    sizeof ((struct distribution *) 0)->kind,
    sizeof ((struct distribution *) 0)->table_count,
    sizeof ((struct distribution *) 0)->a,
    sizeof ((struct distribution *) 0)->b,
    sizeof ((struct distribution *) 0)->table,
    sizeof ((struct distribution_parameter *) 0)->name,
    sizeof ((struct distribution_parameter *) 0)->type,
    sizeof ((struct distribution_info *) 0)->name,
    sizeof ((struct distribution_info *) 0)->about,
    sizeof ((struct distribution_info *) 0)->parameter_count,
    sizeof ((struct distribution_info *) 0)->parameters,
    sizeof ((struct distribution_info *) 0)->more,
    sizeof ((struct member_set *) 0)->voters,
    sizeof ((struct member_set *) 0)->learners,
    sizeof ((struct member_row *) 0)->at,
    sizeof ((struct member_row *) 0)->node,
    sizeof ((struct member_row *) 0)->event,
    sizeof ((struct member_row *) 0)->change,
    sizeof ((struct member_row *) 0)->answer,
    sizeof ((struct member_row *) 0)->set,
    sizeof ((struct member_row *) 0)->fault,
    sizeof ((struct election_row *) 0)->number,
    sizeof ((struct election_row *) 0)->trigger,
    sizeof ((struct election_row *) 0)->outcome,
    sizeof ((struct election_row *) 0)->previous_leader,
    sizeof ((struct election_row *) 0)->winner,
    sizeof ((struct election_row *) 0)->term,
    sizeof ((struct election_row *) 0)->vacant,
    sizeof ((struct election_row *) 0)->started,
    sizeof ((struct election_row *) 0)->decided,
    sizeof ((struct election_row *) 0)->recognized,
    sizeof ((struct election_row *) 0)->agreed,
    sizeof ((struct election_row *) 0)->rounds,
    sizeof ((struct election_row *) 0)->candidates,
    sizeof ((struct election_row *) 0)->messages,
    sizeof ((struct election_row *) 0)->started_record,
    sizeof ((struct election_row *) 0)->decided_record,
    sizeof ((struct election_row *) 0)->deposed,
    sizeof ((struct election_row *) 0)->in_vain,
    sizeof ((struct round_row *) 0)->started,
    sizeof ((struct round_row *) 0)->disturbs,
    sizeof ((struct round_row *) 0)->is_failover,
    sizeof ((struct candidacy_row *) 0)->begin,
    sizeof ((struct candidacy_row *) 0)->end,
    sizeof ((struct candidacy_row *) 0)->term,
    sizeof ((struct candidacy_row *) 0)->node,
    sizeof ((struct candidacy_row *) 0)->election,
    sizeof ((struct candidacy_row *) 0)->outcome,
    sizeof ((struct storm_row *) 0)->begin,
    sizeof ((struct storm_row *) 0)->end,
    sizeof ((struct storm_row *) 0)->rounds,
    sizeof ((struct storm_row *) 0)->won,
    sizeof ((struct leadership_row *) 0)->node,
    sizeof ((struct leadership_row *) 0)->term,
    sizeof ((struct leadership_row *) 0)->begin,
    sizeof ((struct leadership_row *) 0)->end,
    sizeof ((struct leadership_row *) 0)->end_reason,
    sizeof ((struct leadership_row *) 0)->election,
    sizeof ((struct group_leader_row *) 0)->node,
    sizeof ((struct group_leader_row *) 0)->group,
    sizeof ((struct group_leader_row *) 0)->begin,
    sizeof ((struct group_leader_row *) 0)->end,
    sizeof ((struct outage_row *) 0)->number,
    sizeof ((struct outage_row *) 0)->cause,
    sizeof ((struct outage_row *) 0)->begin,
    sizeof ((struct outage_row *) 0)->end,
    sizeof ((struct outage_row *) 0)->open,
    sizeof ((struct work_row *) 0)->begin,
    sizeof ((struct work_row *) 0)->end,
    sizeof ((struct work_row *) 0)->term,
    sizeof ((struct work_row *) 0)->node,
    sizeof ((struct work_row *) 0)->state,
    sizeof ((struct work_row *) 0)->end_reason,
    sizeof ((struct work_row *) 0)->fault,
    sizeof ((struct watchdog_row *) 0)->at,
    sizeof ((struct watchdog_row *) 0)->node,
    sizeof ((struct watchdog_row *) 0)->state,
    sizeof ((struct watchdog_row *) 0)->fault,
    sizeof ((struct fault_entry *) 0)->list,
    sizeof ((struct fault_entry *) 0)->index,
    sizeof ((struct miss_row *) 0)->entry,
    sizeof ((struct miss_row *) 0)->kind,
    sizeof ((struct miss_row *) 0)->timed,
    sizeof ((struct miss_row *) 0)->reason,
    sizeof ((struct miss_row *) 0)->at,
    sizeof ((struct miss_row *) 0)->missed,
    sizeof ((struct miss_row *) 0)->hit,
    sizeof ((struct fault_row *) 0)->kind,
    sizeof ((struct fault_row *) 0)->spec,
    sizeof ((struct fault_row *) 0)->begin,
    sizeof ((struct fault_row *) 0)->end,
    sizeof ((struct fault_row *) 0)->target_begin,
    sizeof ((struct fault_row *) 0)->target_count,
    sizeof ((struct fault_row *) 0)->occurrence,
    sizeof ((struct fault_row *) 0)->harmless,
    sizeof ((struct fault_row *) 0)->miss,
    sizeof ((struct fault_row *) 0)->lasts,
    sizeof ((struct fault_row *) 0)->counts_as_hit,
    sizeof ((struct fault_row *) 0)->was_felt,
    sizeof ((struct traffic_row *) 0)->sent,
    sizeof ((struct traffic_row *) 0)->delivered,
    sizeof ((struct traffic_row *) 0)->lost,
    sizeof ((struct traffic_row *) 0)->duplicated,
    sizeof ((struct traffic_row *) 0)->retransmitted,
    sizeof ((struct violation_row *) 0)->property,
    sizeof ((struct violation_row *) 0)->at,
    sizeof ((struct violation_row *) 0)->node,
    sizeof ((struct violation_row *) 0)->other_node,
    sizeof ((struct violation_row *) 0)->term,
    sizeof ((struct violation_row *) 0)->detail,
    sizeof ((struct violation_row *) 0)->promised,
    sizeof ((struct metric_value *) 0)->defined,
    sizeof ((struct metric_value *) 0)->unbounded,
    sizeof ((struct metric_value *) 0)->lo,
    sizeof ((struct metric_value *) 0)->hi,
    sizeof ((struct write_outage *) 0)->begin,
    sizeof ((struct write_outage *) 0)->end,
    sizeof ((struct client_view *) 0)->operations,
    sizeof ((struct client_view *) 0)->accepted,
    sizeof ((struct client_view *) 0)->outages,
    sizeof ((struct client_view *) 0)->outage_count,
    sizeof ((struct client_view *) 0)->outage_is_open,
    sizeof ((struct overlap_row *) 0)->begin,
    sizeof ((struct overlap_row *) 0)->end,
    sizeof ((struct overlap_row *) 0)->older,
    sizeof ((struct overlap_row *) 0)->newer,
    sizeof ((struct overlap_row *) 0)->open,
    sizeof ((struct overlap_row *) 0)->separated,
    sizeof ((struct overlap_row *) 0)->is_split_brain,
    sizeof ((struct overlap_row *) 0)->unfenced_time,
    sizeof ((struct stale_write_row *) 0)->begin,
    sizeof ((struct stale_write_row *) 0)->end,
    sizeof ((struct stale_write_row *) 0)->older,
    sizeof ((struct stale_write_row *) 0)->newer,
    sizeof ((struct stale_write_row *) 0)->count,
    sizeof ((struct stale_write_row *) 0)->is_late,
    sizeof ((struct write_loss_row *) 0)->at,
    sizeof ((struct write_loss_row *) 0)->leader,
    sizeof ((struct write_loss_row *) 0)->term,
    sizeof ((struct write_loss_row *) 0)->count,
    sizeof ((struct write_loss_row *) 0)->first_write,
    sizeof ((struct write_loss_row *) 0)->span,
    sizeof ((struct client_write *) 0)->number,
    sizeof ((struct client_write *) 0)->tried,
    sizeof ((struct client_write *) 0)->acknowledged,
    sizeof ((struct client_write *) 0)->term,
    sizeof ((struct client_write *) 0)->node,
    sizeof ((struct client_write *) 0)->has_term,
    sizeof ((struct client_write *) 0)->found,
    sizeof ((struct client_write *) 0)->may_be_found,
    sizeof ((struct client_report *) 0)->read_back,
    sizeof ((struct client_report *) 0)->acknowledged,
    sizeof ((struct client_report *) 0)->found,
    sizeof ((struct client_report *) 0)->asked_at,
    sizeof ((struct client_report *) 0)->ended_at,
    sizeof ((struct harmless_hiccups *) 0)->count,
    sizeof ((struct harmless_hiccups *) 0)->time,
    sizeof ((struct harmless_hiccups *) 0)->outage_time,
    sizeof ((struct harmless_hiccups *) 0)->outage_max,
    sizeof ((struct harmless_hiccups *) 0)->write_outage_max,
    sizeof ((struct harmless_hiccups *) 0)->outages,
    sizeof ((struct voided_promises *) 0)->promises,
    sizeof ((struct voided_promises *) 0)->assumptions,
    sizeof ((struct invariant_coverage *) 0)->has_safety,
    sizeof ((struct invariant_coverage *) 0)->liveness,
    sizeof ((struct invariant_coverage *) 0)->time,
    sizeof ((struct invariant_outcomes *) 0)->in_force,
    sizeof ((struct invariant_outcomes *) 0)->excused,
    sizeof ((struct invariant_outcomes *) 0)->violated,
    sizeof ((struct invariant_outcomes *) 0)->assumptions,
    sizeof ((struct run_result *) 0)->seed,
    sizeof ((struct run_result *) 0)->status,
    sizeof ((struct run_result *) 0)->ended_at,
    sizeof ((struct run_result *) 0)->events,
    sizeof ((struct run_result *) 0)->messages,
    sizeof ((struct run_result *) 0)->records,
    sizeof ((struct run_result *) 0)->messages_between_regions,
    sizeof ((struct run_result *) 0)->trace_hash,
    sizeof ((struct run_result *) 0)->elections,
    sizeof ((struct run_result *) 0)->election_count,
    sizeof ((struct run_result *) 0)->vacant_since,
    sizeof ((struct run_result *) 0)->leaderships,
    sizeof ((struct run_result *) 0)->leadership_count,
    sizeof ((struct run_result *) 0)->faults,
    sizeof ((struct run_result *) 0)->fault_count,
    sizeof ((struct run_result *) 0)->fault_targets,
    sizeof ((struct run_result *) 0)->traffic,
    sizeof ((struct run_result *) 0)->traffic_count,
    sizeof ((struct run_result *) 0)->violations,
    sizeof ((struct run_result *) 0)->violation_count,
    sizeof ((struct run_result *) 0)->liveness_checks,
    sizeof ((struct run_result *) 0)->clients,
    sizeof ((struct run_result *) 0)->lost_writes,
    sizeof ((struct run_result *) 0)->knows_the_log,
    sizeof ((struct run_result *) 0)->metrics,
    sizeof ((struct run_result *) 0)->outages,
    sizeof ((struct run_result *) 0)->outage_count,
    sizeof ((struct run_result *) 0)->write_outages,
    sizeof ((struct run_result *) 0)->write_outage_count,
    sizeof ((struct run_result *) 0)->harmless,
    sizeof ((struct run_result *) 0)->member_events,
    sizeof ((struct run_result *) 0)->member_event_count,
    sizeof ((struct run_result *) 0)->overlaps,
    sizeof ((struct run_result *) 0)->overlap_count,
    sizeof ((struct run_result *) 0)->write_losses,
    sizeof ((struct run_result *) 0)->write_loss_count,
    sizeof ((struct run_result *) 0)->stale_writes,
    sizeof ((struct run_result *) 0)->stale_write_count,
    sizeof ((struct run_result *) 0)->lacks_hash,
    sizeof ((struct run_result *) 0)->misses,
    sizeof ((struct run_result *) 0)->miss_count,
    sizeof ((struct run_result *) 0)->voided,
    sizeof ((struct run_result *) 0)->comebacks,
    sizeof ((struct run_result *) 0)->comeback_count,
    sizeof ((struct run_result *) 0)->group_leaders,
    sizeof ((struct run_result *) 0)->group_leader_count,
    sizeof ((struct run_result *) 0)->steps,
    sizeof ((struct run_result *) 0)->step_count,
    sizeof ((struct run_result *) 0)->step_nodes,
    sizeof ((struct run_result *) 0)->step_node_count,
    sizeof ((struct run_result *) 0)->client,
    sizeof ((struct run_result *) 0)->client_writes,
    sizeof ((struct run_result *) 0)->client_write_count,
    sizeof ((struct run_result *) 0)->rounds,
    sizeof ((struct run_result *) 0)->round_count,
    sizeof ((struct run_result *) 0)->storms,
    sizeof ((struct run_result *) 0)->storm_count,
    sizeof ((struct run_result *) 0)->coverage,
    sizeof ((struct run_result *) 0)->candidacies,
    sizeof ((struct run_result *) 0)->candidacy_count,
    sizeof ((struct run_result *) 0)->work_periods,
    sizeof ((struct run_result *) 0)->work_period_count,
    sizeof ((struct run_result *) 0)->watchdog_kills,
    sizeof ((struct run_result *) 0)->watchdog_kill_count,
    sizeof ((struct run_result *) 0)->invariants,
    sizeof ((struct burst_loss *) 0)->good_to_bad,
    sizeof ((struct burst_loss *) 0)->bad_to_good,
    sizeof ((struct burst_loss *) 0)->loss_bad,
    sizeof ((struct burst_loss *) 0)->loss_good,
    sizeof ((struct link_conditions *) 0)->has_latency,
    sizeof ((struct link_conditions *) 0)->has_loss,
    sizeof ((struct link_conditions *) 0)->has_burst,
    sizeof ((struct link_conditions *) 0)->has_duplicate,
    sizeof ((struct link_conditions *) 0)->needs_no_luck,
    sizeof ((struct link_conditions *) 0)->latency,
    sizeof ((struct link_conditions *) 0)->loss,
    sizeof ((struct link_conditions *) 0)->burst,
    sizeof ((struct link_conditions *) 0)->duplicate,
    sizeof ((struct link_conditions *) 0)->latencies,
    sizeof ((struct link_rule *) 0)->from,
    sizeof ((struct link_rule *) 0)->to,
    sizeof ((struct link_rule *) 0)->conditions,
    sizeof ((struct workload *) 0)->kind,
    sizeof ((struct workload *) 0)->interval,
    sizeof ((struct workload *) 0)->guard,
    sizeof ((struct workload *) 0)->duration,
    sizeof ((struct workload *) 0)->clients,
    sizeof ((struct workload *) 0)->hold,
    sizeof ((struct workload *) 0)->lock_lease,
    sizeof ((struct workload *) 0)->new_leader,
    sizeof ((struct workload *) 0)->timeout,
    sizeof ((struct workload *) 0)->acknowledged_by,
    sizeof ((struct workload *) 0)->guard_written,
    sizeof ((struct workload *) 0)->warm_up,
    sizeof ((struct workload *) 0)->wind_down,
    sizeof ((struct workload *) 0)->watchdog,
    sizeof ((struct workload *) 0)->restart_after,
    sizeof ((struct fault_spec *) 0)->kind,
    sizeof ((struct fault_spec *) 0)->recurring,
    sizeof ((struct fault_spec *) 0)->at,
    sizeof ((struct fault_spec *) 0)->has_for,
    sizeof ((struct fault_spec *) 0)->lasting,
    sizeof ((struct fault_spec *) 0)->arguments,
    sizeof ((struct fault_spec *) 0)->line,
    sizeof ((struct fault_spec *) 0)->stream,
    sizeof ((struct fault_spec *) 0)->named_before,
    sizeof ((struct fault_spec *) 0)->gaps,
    sizeof ((struct fault_spec *) 0)->lengths,
    sizeof ((struct fault_spec *) 0)->step,
    sizeof ((struct fault_spec *) 0)->has_end_step,
    sizeof ((struct fault_spec *) 0)->when,
    sizeof ((struct fault_spec *) 0)->chance,
    sizeof ((struct fault_spec *) 0)->has_first,
    sizeof ((struct fault_spec *) 0)->first,
    sizeof ((struct fault_spec *) 0)->until,
    sizeof ((struct fault_spec *) 0)->name,
    sizeof ((struct fault_spec *) 0)->while_leading,
    sizeof ((struct fault_spec *) 0)->wait_for_leader,
    sizeof ((struct recorded_stall *) 0)->at,
    sizeof ((struct recorded_stall *) 0)->length,
    sizeof ((struct recording *) 0)->stalls,
    sizeof ((struct recording *) 0)->count,
    sizeof ((struct recording *) 0)->period,
    sizeof ((struct recording *) 0)->lower_bounds,
    sizeof ((struct hiccup_source *) 0)->fault,
    sizeof ((struct hiccup_source *) 0)->recording,
    sizeof ((struct hiccup_source *) 0)->shifted,
    sizeof ((struct hiccup_source *) 0)->entry,
    sizeof ((struct hiccup_source *) 0)->owner,
    sizeof ((struct chaos *) 0)->faults,
    sizeof ((struct chaos *) 0)->subset,
    sizeof ((struct chaos *) 0)->lasting,
    sizeof ((struct chaos *) 0)->range,
    sizeof ((struct chaos *) 0)->kind_count,
    sizeof ((struct chaos *) 0)->kinds,
    sizeof ((struct region *) 0)->name,
    sizeof ((struct region *) 0)->nodes,
    sizeof ((struct region *) 0)->count,
    sizeof ((struct machine *) 0)->drift_min_ppb,
    sizeof ((struct machine *) 0)->drift_max_ppb,
    sizeof ((struct machine *) 0)->clock_offset,
    sizeof ((struct machine *) 0)->disk_sync,
    sizeof ((struct machine *) 0)->disk_lie,
    sizeof ((struct expectation *) 0)->text,
    sizeof ((struct expectation *) 0)->expression,
    sizeof ((struct expectation *) 0)->sometimes,
    sizeof ((struct expectation *) 0)->line,
    sizeof ((struct expectation *) 0)->column,
    sizeof ((struct expectation *) 0)->step,
    sizeof ((struct wording *) 0)->own,
    sizeof ((struct topology *) 0)->first,
    sizeof ((struct topology *) 0)->neighbours,
    sizeof ((struct topology *) 0)->edge_count,
    sizeof ((struct topology *) 0)->diameter,
    sizeof ((struct scenario *) 0)->title,
    sizeof ((struct scenario *) 0)->about,
    sizeof ((struct scenario *) 0)->file,
    sizeof ((struct scenario *) 0)->text,
    sizeof ((struct scenario *) 0)->variant,
    sizeof ((struct scenario *) 0)->parameters,
    sizeof ((struct scenario *) 0)->inputs,
    sizeof ((struct scenario *) 0)->system,
    sizeof ((struct scenario *) 0)->wording,
    sizeof ((struct scenario *) 0)->duration,
    sizeof ((struct scenario *) 0)->settle,
    sizeof ((struct scenario *) 0)->heal,
    sizeof ((struct scenario *) 0)->seed,
    sizeof ((struct scenario *) 0)->nodes,
    sizeof ((struct scenario *) 0)->services,
    sizeof ((struct scenario *) 0)->priorities,
    sizeof ((struct scenario *) 0)->weights,
    sizeof ((struct scenario *) 0)->region_of,
    sizeof ((struct scenario *) 0)->regions,
    sizeof ((struct scenario *) 0)->region_count,
    sizeof ((struct scenario *) 0)->algorithm,
    sizeof ((struct scenario *) 0)->config,
    sizeof ((struct scenario *) 0)->configs,
    sizeof ((struct scenario *) 0)->network,
    sizeof ((struct scenario *) 0)->fifo,
    sizeof ((struct scenario *) 0)->links,
    sizeof ((struct scenario *) 0)->link_count,
    sizeof ((struct scenario *) 0)->drift_min_ppb,
    sizeof ((struct scenario *) 0)->drift_max_ppb,
    sizeof ((struct scenario *) 0)->clock_offset,
    sizeof ((struct scenario *) 0)->disk_sync,
    sizeof ((struct scenario *) 0)->disk_lie,
    sizeof ((struct scenario *) 0)->machines,
    sizeof ((struct scenario *) 0)->workload,
    sizeof ((struct scenario *) 0)->faults,
    sizeof ((struct scenario *) 0)->fault_count,
    sizeof ((struct scenario *) 0)->chaos,
    sizeof ((struct scenario *) 0)->expectations,
    sizeof ((struct scenario *) 0)->expectation_count,
    sizeof ((struct scenario *) 0)->transport,
    sizeof ((struct scenario *) 0)->keep_alive,
    sizeof ((struct scenario *) 0)->leader_change_cost,
    sizeof ((struct scenario *) 0)->hosts,
    sizeof ((struct scenario *) 0)->host_count,
    sizeof ((struct scenario *) 0)->host_of,
    sizeof ((struct scenario *) 0)->hiccups,
    sizeof ((struct scenario *) 0)->hiccup_count,
    sizeof ((struct scenario *) 0)->spares,
    sizeof ((struct scenario *) 0)->members_change,
    sizeof ((struct scenario *) 0)->catch_up,
    sizeof ((struct scenario *) 0)->tcp_later_percent,
    sizeof ((struct scenario *) 0)->campaigns,
    sizeof ((struct scenario *) 0)->initial,
    sizeof ((struct scenario *) 0)->steps,
    sizeof ((struct scenario *) 0)->step_count,
    sizeof ((struct scenario *) 0)->step_names,
    sizeof ((struct scenario *) 0)->step_name_count,
    sizeof ((struct scenario *) 0)->ends_with_steps,
    sizeof ((struct scenario *) 0)->usual_duration,
    sizeof ((struct scenario *) 0)->failure_timeout,
    sizeof ((struct scenario *) 0)->topology_name,
    sizeof ((struct scenario *) 0)->topology,
    sizeof ((struct source *) 0)->name,
    sizeof ((struct source *) 0)->text,
    sizeof ((struct source *) 0)->length,
    sizeof ((struct override *) 0)->key,
    sizeof ((struct override *) 0)->value,
    sizeof ((struct remark *) 0)->at,
    sizeof ((struct remark *) 0)->text,
    sizeof ((struct remark *) 0)->next,
    sizeof ((struct guest_groups *) 0)->members,
    sizeof ((struct guest_groups *) 0)->first,
    sizeof ((struct guest_groups *) 0)->group_of,
    sizeof ((struct guest_groups *) 0)->place,
    sizeof ((struct guest_groups *) 0)->group_count,
    sizeof ((struct guest_groups *) 0)->largest,
    sizeof ((struct guest_groups *) 0)->smallest,
    sizeof ((struct guest_option *) 0)->choice,
    sizeof ((struct guest_option *) 0)->algorithm,
    sizeof ((struct guest_option *) 0)->config,
    sizeof ((struct guest_option *) 0)->groups,
    sizeof ((struct guest_host *) 0)->message_count,
    sizeof ((struct guest_host *) 0)->timer_count,
    sizeof ((struct guest_host *) 0)->durable_size,
    sizeof ((struct guest_host *) 0)->workspace_size,
    sizeof ((struct sim_memory *) 0)->context,
    sizeof ((struct sim_memory *) 0)->resize,
    sizeof ((struct metric_info *) 0)->name,
    sizeof ((struct metric_info *) 0)->unit,
    sizeof ((struct metric_info *) 0)->about,
    sizeof ((struct metric_info *) 0)->definition,
    sizeof ((struct metric_info *) 0)->less_is_better,
    sizeof ((struct log_position *) 0)->index,
    sizeof ((struct log_position *) 0)->term,
    sizeof ((struct record *) 0)->at,
    sizeof ((struct record *) 0)->number,
    sizeof ((struct record *) 0)->cause,
    sizeof ((struct record *) 0)->kind,
    sizeof ((struct record *) 0)->node,
    sizeof ((struct record *) 0)->peer,
    sizeof ((struct record *) 0)->detail,
    sizeof ((struct record *) 0)->flags,
    sizeof ((struct record *) 0)->fault,
    sizeof ((struct record *) 0)->term,
    sizeof ((struct record *) 0)->value,
    sizeof ((struct record *) 0)->body,
    sizeof ((struct record *) 0)->entry,
    sizeof ((struct observer *) 0)->context,
    sizeof ((struct observer *) 0)->interest,
    sizeof ((struct observer *) 0)->on_record,
    sizeof ((struct observer *) 0)->on_end,
    sizeof ((struct conclave_plugin *) 0)->interface,
    sizeof ((struct conclave_plugin *) 0)->algorithm_size,
    sizeof ((struct conclave_plugin *) 0)->view_size,
    sizeof ((struct conclave_plugin *) 0)->algorithms,
    sizeof ((struct conclave_plugin *) 0)->declarations,
    sizeof ((struct timer_words *) 0)->timer,
    sizeof ((struct timer_words *) 0)->event,
    sizeof ((struct timer_words *) 0)->detects,
    sizeof ((struct timer_words *) 0)->polls,
    sizeof ((struct world_options *) 0)->structure,
    sizeof ((struct world_options *) 0)->without_checks,
    sizeof ((struct world_options *) 0)->reports_broken_rules,
    sizeof ((struct world_options *) 0)->omitted_faults,
    sizeof ((struct world_options *) 0)->omitted_fault_count,
    sizeof ((struct world_options *) 0)->omitted_specs,
    sizeof ((struct world_options *) 0)->omitted_spec_count,
    sizeof ((struct world_options *) 0)->overtime,
    sizeof ((struct world_options *) 0)->without_hash,
    sizeof ((struct world_options *) 0)->with_candidacies,
    sizeof ((struct world_options *) 0)->keeps_endless_faults,
};

const long long constants[] = {
    FIELD_BOOL,
    FIELD_COUNT,
    FIELD_TERM,
    FIELD_NODE,
    FIELD_DURATION,
    FIELD_SIGNED,
    FIELD_RANGE,
    FIELD_RATE,
    FIELD_FACTOR,
    FIELD_DRIFT,
    FIELD_CHOICE,
    FIELD_QUORUM,
    FIELD_COUNTS,
    FIELD_ALGORITHM,
    FIELD_DISTRIBUTION,
    FIELD_NODES,
    FIELD_GROUPS,
    FIELD_PAIR,
    FIELD_MESSAGES,
    QUORUM_MAJORITY,
    QUORUM_ALL,
    QUORUM_COUNT,
    QUORUM_WEIGHTED,
    CAMPAIGN_TIMEOUT,
    CAMPAIGN_TRANSFER,
    CAMPAIGN_TAKEOVER,
    STEP_DOWN_HIGHER_TERM,
    STEP_DOWN_LOST_QUORUM,
    STEP_DOWN_LEASE_EXPIRED,
    STEP_DOWN_TRANSFER,
    STEP_DOWN_STOP,
    ADMIN_TRANSFER,
    ADMIN_STOP,
    ADMIN_FORGET_LEADER,
    OBEYS_TRANSFER,
    OBEYS_FORGET_LEADER,
    OBEYS_CAMPAIGN,
    OBEYS_MANUAL_CAMPAIGNS,
    OBEYS_INITIAL_TERM,
    OBEYS_INITIAL_LOG,
    OBEYS_INITIAL_VOTE,
    OBEYS_TOPOLOGY,
    OBEYS_RING,
    ELECTION_SAFETY,
    VOTE_ONCE,
    TERM_MONOTONIC,
    LEADER_HAS_QUORUM,
    LEADER_COMPLETENESS,
    LEASE_EXCLUSIVE,
    FENCING_MONOTONIC,
    EVENTUAL_LEADER,
    EVENTUAL_AGREEMENT,
    HIGHEST_LEADS,
    LEADER_OF_TERM,
    STATE_MACHINE_SAFETY,
    LOCK_TOKEN_INCREASES,
    LEGAL_CALLS,
    WRITE_DURABILITY,
    ONE_LEADER,
    WRITES_SURVIVE,
    ASSUMES_SYNCHRONY,
    ASSUMES_NO_PAUSE,
    ASSUMES_BOUNDED_DRIFT,
    ASSUMES_DURABLE_STORAGE,
    ASSUMES_CLEAN_CUT,
    ASSUMES_KNOWN_MEMBERS,
    ASSUMES_WHOLE_LINKS,
    ASSUMES_NO_CLOCK_ROLLBACK,
    ROLE_FOLLOWER,
    ROLE_PRE_CANDIDATE,
    ROLE_CANDIDATE,
    ROLE_LEADER,
    VIEW_TERM,
    VIEW_VOTE,
    VIEW_LOG,
    VIEW_COMMIT,
    NEEDS_MAJORITY,
    NEEDS_COUNT,
    NEEDS_WEIGHT,
    NEEDS_GROUPS,
    NEEDS_STORE,
    NEEDS_NOBODY,
    GUARD_NONE,
    GUARD_FENCING,
    GUARD_QUORUM,
    TIMING_END,
    TIMING_INTERVAL,
    TIMING_HEARTBEAT,
    TIMING_ROUND_TRIP,
    TIMING_ONE_WAY,
    TIMING_SPREAD,
    TIMING_LEASE,
    TIMING_JOIN,
    HEALTH_IGNORED,
    HEALTH_WITHDRAWS,
    HEALTH_RANKS_LOWER,
    SELECTOR_FOLLOWER,
    SELECTOR_RANDOM,
    SELECTOR_CRASHED,
    SELECTOR_ALL,
    SELECTOR_MAJORITY,
    SELECTOR_MINORITY,
    SELECTOR_STORE,
    SELECTOR_STORE_LEADER,
    SELECTOR_SPARE,
    SELECTOR_LEARNER,
    GROUPS_BRIDGE,
    GROUPS_RING,
    GROUPS_HALVES,
    GROUPS_MAJORITY,
    DISTRIBUTION_CONSTANT,
    DISTRIBUTION_UNIFORM,
    DISTRIBUTION_NORMAL,
    DISTRIBUTION_LOGNORMAL,
    DISTRIBUTION_EXPONENTIAL,
    DISTRIBUTION_PARETO,
    DISTRIBUTION_WEIBULL,
    DISTRIBUTION_GAMMA,
    DISTRIBUTION_EMPIRICAL,
    DISTRIBUTION_KIND_COUNT,
    PARAMETER_DURATION,
    PARAMETER_NUMBER,
    PARAMETER_FILE,
    MEMBER_ADD_VOTER,
    MEMBER_ADD_LEARNER,
    MEMBER_PROMOTE,
    MEMBER_REMOVE,
    MEMBER_ANSWER_ACCEPTED,
    MEMBER_ANSWER_NEW_LEADER,
    MEMBER_ANSWER_OTHER_CHANGE,
    MEMBER_ANSWER_HANDS_OVER,
    MEMBER_ANSWER_CATCHES_UP,
    MEMBER_ANSWER_IS_MEMBER,
    MEMBER_ANSWER_NO_MEMBER,
    MEMBER_ANSWER_NO_LEARNER,
    MEMBER_ANSWER_LAST_VOTER,
    MEMBER_ANSWER_SILENT,
    MEMBER_ANSWER_BEHIND,
    MEMBER_ANSWER_UNHEALTHY,
    MEMBER_ANSWER_LEARNERS,
    MEMBER_ANSWER_WAS_REMOVED,
    MEMBER_ANSWER_DROPPED,
    MEMBER_ANSWER_NO_LEADER,
    MEMBER_ANSWER_QUEUED,
    MEMBER_ANSWER_OVERWRITTEN,
    MEMBER_ANSWER_GIVEN_UP,
    MEMBER_EVENT_ACCEPTED,
    MEMBER_EVENT_WAITS,
    MEMBER_EVENT_REFUSED,
    MEMBER_EVENT_LOST,
    MEMBER_EVENT_LEARNER,
    MEMBER_EVENT_VOTER,
    MEMBER_EVENT_REMOVED,
    MEMBER_EVENT_CAUGHT_UP,
    MEMBER_EVENT_KNOWS,
    TRIGGER_STARTUP,
    TRIGGER_CRASH,
    TRIGGER_STOP,
    TRIGGER_PAUSE,
    TRIGGER_PARTITION,
    TRIGGER_TIMEOUT,
    TRIGGER_TRANSFER,
    TRIGGER_TAKEOVER,
    ELECTION_WON,
    ELECTION_FAILED,
    ELECTION_OPEN,
    CANDIDACY_OPEN,
    CANDIDACY_WON,
    CANDIDACY_LOST,
    CANDIDACY_RETRIED,
    CANDIDACY_CRASHED,
    CANDIDACY_RENEWED,
    LEADERSHIP_HIGHER_TERM,
    LEADERSHIP_LOST_QUORUM,
    LEADERSHIP_LEASE_EXPIRED,
    LEADERSHIP_TRANSFER,
    LEADERSHIP_STOP,
    LEADERSHIP_CRASH,
    LEADERSHIP_RUN_ENDED,
    OUTAGE_STARTUP,
    OUTAGE_CRASH,
    OUTAGE_STOP,
    OUTAGE_PAUSE,
    OUTAGE_PARTITION,
    OUTAGE_TIMEOUT,
    OUTAGE_TRANSFER,
    OUTAGE_TAKEOVER,
    OUTAGE_STORE,
    OUTAGE_LEASE,
    OUTAGE_UNHEALTHY,
    OUTAGE_MEMBERS,
    OUTAGE_HANG,
    OUTAGE_WARM_UP,
    WORK_NONE,
    WORK_ACTIVE,
    WORK_WARM_UP,
    WORK_HANG,
    WORK_WIND_DOWN,
    WORK_END_ON_TIME,
    WORK_END_STEP_DOWN,
    WORK_END_PROCESS,
    WORK_END_WATCHDOG,
    WORK_END_HANG,
    WORK_END_WIN,
    WORK_END_OF_RUN,
    MISS_NO_LEADER_YET,
    MISS_NO_LEADER,
    MISS_NOBODY,
    MISS_DOWN,
    MISS_NO_LINK,
    MISS_LEADS,
    MISS_IGNORED,
    MISS_STARTING,
    MISS_TOO_LATE,
    MISS_NO_TIME,
    MISS_UNSENT,
    MISS_UNFINISHED,
    MISS_NO_WRITE,
    MISS_NO_ACTION,
    MISS_CHANCE_UNUSED,
    MISS_CHANCE_MISSED,
    MISS_NOT_LEADING,
    MISS_TCP,
    MISS_NO_USABLE_LEADER,
    ENTRY_FAULTS,
    ENTRY_CHAOS,
    ENTRY_HICCUPS,
    ENTRY_STEPS,
    WORLD_RUNNING,
    WORLD_ENDED,
    WORLD_EVENT_LIMIT,
    WORLD_OUT_OF_MEMORY,
    WORLD_BROKEN_RULE,
    WORLD_PROGRAM_TIMEOUT,
    WORLD_UNSUPPORTED,
    WORLD_NOT_STARTED,
    READ_BACK_NO_CLIENT,
    READ_BACK_COMPLETE,
    READ_BACK_CLIENT_ENDED,
    READ_BACK_NOTHING_WRITTEN,
    READ_BACK_NOT_DUE,
    READ_BACK_IGNORED,
    READ_BACK_TOO_SLOW,
    READ_BACK_UNREADABLE,
    READ_BACK_GARBLED,
    LIVENESS_UNDECLARED,
    LIVENESS_CHECKED,
    LIVENESS_NO_SETTLE,
    LIVENESS_ENDED_EARLY,
    LIVENESS_MANUAL,
    LIVENESS_FILTERED,
    LIVENESS_LOSSY,
    LIVENESS_SLOW,
    LIVENESS_TOO_SHORT,
    LIVENESS_EXCUSED,
    LIVENESS_PARTIAL_GRAPH,
    LIVENESS_STATE_COUNT,
    TRANSPORT_DATAGRAM,
    TRANSPORT_TCP,
    ACKNOWLEDGED_BY_AUTO,
    ACKNOWLEDGED_BY_MAJORITY,
    ACKNOWLEDGED_BY_LEADER,
    ACKNOWLEDGED_BY_RESOURCE,
    WORKLOAD_OPERATIONS,
    WORKLOAD_LOCK,
    NEW_LEADER_WAITS,
    NEW_LEADER_GRANTS,
    CHAOS_ANY,
    CHAOS_TIMEOUTS,
    CHAOS_RANGE,
    HEAL_ALL,
    HEAL_CORE,
    CAMPAIGNS_AUTOMATIC,
    CAMPAIGNS_MANUAL,
    WORDING_LEADER,
    WORDING_FOLLOWER,
    WORDING_TERM,
    WORDING_COUNT,
    UNIT_SECONDS,
    UNIT_COUNT,
    UNIT_RATIO,
    UNIT_PER_HOUR,
    UNIT_PER_SECOND,
    RECORD_SENT,
    RECORD_DELIVERED,
    RECORD_LOST,
    RECORD_DUPLICATED,
    RECORD_HELD,
    RECORD_TIMER_FIRED,
    RECORD_SYNCED,
    RECORD_PRE_CAMPAIGNED,
    RECORD_CAMPAIGNED,
    RECORD_VOTED,
    RECORD_LED,
    RECORD_FOLLOWED,
    RECORD_STEPPED_DOWN,
    RECORD_STARTED,
    RECORD_CRASHED,
    RECORD_PAUSED,
    RECORD_RESUMED,
    RECORD_CLOCK_JUMPED,
    RECORD_CLOCK_DRIFTED,
    RECORD_LOADED,
    RECORD_FAULT_BEGAN,
    RECORD_FAULT_ENDED,
    RECORD_CONNECTIVITY,
    RECORD_OPERATION,
    RECORD_SETTLED,
    RECORD_LOCK,
    RECORD_RETRANSMITTED,
    RECORD_DISCONNECTED,
    RECORD_MEMBER,
    RECORD_WORKS,
    RECORD_STOPS_WORKING,
    RECORD_WATCHDOG,
    RECORD_KIND_COUNT,
    CRASH_FAULT,
    CRASH_WIPE,
    CRASH_STOP,
    CRASH_KILL,
    LOSS_CHANCE,
    LOSS_CUT,
    LOSS_NOT_RUNNING,
    LOSS_CLOSED,
    LOSS_LATE,
    DISCONNECT_ENDED,
    DISCONNECT_REFUSED,
    DISCONNECT_RESET,
    DISCONNECT_SILENT,
    OPERATION_ACCEPTED,
    OPERATION_REJECTED,
    OPERATION_FAILED,
    OPERATION_NO_LEADER,
    LOCK_GRANTED,
    LOCK_HELD,
    LOCK_UNKNOWN,
    LOCK_NO_LEADER,
    LOCK_FAILED,
    LOCK_EXPIRED,
    LOCK_WRITTEN,
    LOCK_WRITE_STALE,
    LOCK_WRITE_FENCED,
    LOCK_RELEASED,
    VOTE_UNRELATED,
    VOTE_REQUEST,
    VOTE_GRANTED,
    VOTE_ALREADY_CAST,
    VOTE_OLDER_LOG,
    VOTE_OLDER_TERM,
    VOTE_HAS_LEADER,
    VOTE_REFUSED,
};

#ifndef ASIDE
#error "no macro ASIDE"
#endif
#ifndef CHANGING_NODES_MAX
#error "no macro CHANGING_NODES_MAX"
#endif
#ifndef CONCLAVE_DECLARATIONS
#error "no macro CONCLAVE_DECLARATIONS"
#endif
#ifndef CONCLAVE_INTERFACE
#error "no macro CONCLAVE_INTERFACE"
#endif
#ifndef CONCLAVE_PLUGIN
#error "no macro CONCLAVE_PLUGIN"
#endif
#ifndef CONCLAVE_VERSION_NUMBER
#error "no macro CONCLAVE_VERSION_NUMBER"
#endif
#ifndef CONNECTIVITY_OF_SILENCE
#error "no macro CONNECTIVITY_OF_SILENCE"
#endif
#ifndef DAY
#error "no macro DAY"
#endif
#ifndef DIAGNOSTICS_MAX
#error "no macro DIAGNOSTICS_MAX"
#endif
#ifndef DISTRIBUTION_MAX
#error "no macro DISTRIBUTION_MAX"
#endif
#ifndef FAULT_KIND_ANY
#error "no macro FAULT_KIND_ANY"
#endif
#ifndef FAULT_MISSES
#error "no macro FAULT_MISSES"
#endif
#ifndef FIELD
#error "no macro FIELD"
#endif
#ifndef FIELD_NAMED
#error "no macro FIELD_NAMED"
#endif
#ifndef FIELD_UINT64
#error "no macro FIELD_UINT64"
#endif
#ifndef FIELD_WORDS
#error "no macro FIELD_WORDS"
#endif
#ifndef HELD_AT_RECEIVER
#error "no macro HELD_AT_RECEIVER"
#endif
#ifndef HOUR
#error "no macro HOUR"
#endif
#ifndef INTEREST
#error "no macro INTEREST"
#endif
#ifndef INTEREST_ALL
#error "no macro INTEREST_ALL"
#endif
#ifndef INTEREST_SENT_TO_SELF
#error "no macro INTEREST_SENT_TO_SELF"
#endif
#ifndef INTEREST_SILENCE
#error "no macro INTEREST_SILENCE"
#endif
#ifndef LINK_STATE_NODES_MAX
#error "no macro LINK_STATE_NODES_MAX"
#endif
#ifndef LIVENESS_STATES
#error "no macro LIVENESS_STATES"
#endif
#ifndef LOCK_CLIENTS_MAX
#error "no macro LOCK_CLIENTS_MAX"
#endif
#ifndef MEMBER_ANSWERS
#error "no macro MEMBER_ANSWERS"
#endif
#ifndef MEMBER_EVENTS
#error "no macro MEMBER_EVENTS"
#endif
#ifndef MESSAGE
#error "no macro MESSAGE"
#endif
#ifndef MESSAGE_BODY_MAX
#error "no macro MESSAGE_BODY_MAX"
#endif
#ifndef MESSAGE_FIELD
#error "no macro MESSAGE_FIELD"
#endif
#ifndef MESSAGE_REMARK
#error "no macro MESSAGE_REMARK"
#endif
#ifndef MICROSECOND
#error "no macro MICROSECOND"
#endif
#ifndef MILLISECOND
#error "no macro MILLISECOND"
#endif
#ifndef MINUTE
#error "no macro MINUTE"
#endif
#ifndef NANOSECOND
#error "no macro NANOSECOND"
#endif
#ifndef NODES_MAX
#error "no macro NODES_MAX"
#endif
#ifndef NODE_NONE
#error "no macro NODE_NONE"
#endif
#ifndef OUTAGE_CAUSE_COUNT
#error "no macro OUTAGE_CAUSE_COUNT"
#endif
#ifndef RECORD_KINDS
#error "no macro RECORD_KINDS"
#endif
#ifndef SECOND
#error "no macro SECOND"
#endif
#ifndef SIM_FOREVER
#error "no macro SIM_FOREVER"
#endif
#ifndef TIME_NONE
#error "no macro TIME_NONE"
#endif
#ifndef WORDINGS
#error "no macro WORDINGS"
#endif
#ifndef WORDING_MAX
#error "no macro WORDING_MAX"
#endif
#ifndef sim_assert
#error "no macro sim_assert"
#endif
#ifndef sim_debug_assert
#error "no macro sim_debug_assert"
#endif
#ifndef sim_unreachable
#error "no macro sim_unreachable"
#endif

int main(void)
{
    return 0;
}
