# A new folder with Criterion tests, and a new script in core/, operate/, program/, docs/ or tooling/, need no change here.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
set(program $<TARGET_FILE:conclave>)
set(engine conclave_algorithms conclave_sim conclave_algorithms)

# ---- Test programs ----

# Builds the program test_NAME from the sources that follow.
function(conclave_test_program name)
  add_executable(test_${name} ${ARGN} checks/without_libgit2.c)
  target_link_libraries(test_${name} PRIVATE conclave_options)
  if(NOT name STREQUAL sim) # alone, because the program has its own handler for failed assertions
    target_link_libraries(test_${name} PRIVATE conclave_analysis conclave_language)
  endif()
  target_link_libraries(test_${name} PRIVATE ${engine} PkgConfig::CRITERION PkgConfig::SQLITE PkgConfig::FYAML m)
  # Optimising Criterion's macros takes longer than running them.
  target_compile_options(test_${name} PRIVATE $<$<CONFIG:Release,RelWithDebInfo,Debug>:-O0>)
  # With link-time optimisation, each test program would optimise the whole engine once more. The scripts test that
  # code in the program. gcc also keeps normal objects, and links these in a moment.
  if(CMAKE_C_COMPILER_ID STREQUAL "GNU")
    set_target_properties(test_${name} PROPERTIES INTERPROCEDURAL_OPTIMIZATION_RELEASE OFF)
    target_link_options(test_${name} PRIVATE -fno-lto)
  endif()
  add_test(NAME ${name} COMMAND test_${name} --tap=${CMAKE_CURRENT_BINARY_DIR}/${name}.tap
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES ENVIRONMENT CONCLAVE=${program} LABELS criterion)
endfunction()

# Sources that a program takes from other folders.
set(borrowed_by_scenarios hashes/hashes.c)
set(borrowed_by_operate_unit core/unit/finished.c)
set(borrowed_by_registry hashes/hashes.c scenarios/running.c)
set(borrowed_by_foreign_scenarios scenarios/running.c)
file(GLOB borrowed_by_foreign_machine CONFIGURE_DEPENDS algorithms/rig*.c)

file(GLOB_RECURSE all_sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.c)
list(FILTER all_sources EXCLUDE REGEX "^(plugin|released)/") # their scripts build them as a user does
if(NOT LIBRAFT_FOUND)
  list(FILTER all_sources EXCLUDE REGEX "^foreign/.*/libraft\\.c$")
endif()
if(NOT ETCD_FOUND)
  list(FILTER all_sources EXCLUDE REGEX "^foreign/.*/etcd_raft\\.c$")
endif()

# Each folder with a Criterion test becomes a program: foreign/machine/*.c becomes test_foreign_machine.
foreach(source ${all_sources})
  get_filename_component(folder ${source} DIRECTORY)
  string(REPLACE / _ name "${folder}")
  file(STRINGS ${source} has_test REGEX "^#include <criterion/|^Test\\(" LIMIT_COUNT 1)
  if(NOT has_test OR TARGET test_${name})
    continue()
  endif()
  set(sources ${all_sources})
  list(FILTER sources INCLUDE REGEX "^${folder}/[^/]*$")
  conclave_test_program(${name} ${sources} ${borrowed_by_${name}})
  if(folder MATCHES "^foreign/" AND LIBRAFT_FOUND)
    target_link_libraries(test_${name} PRIVATE PkgConfig::LIBRAFT)
  endif()
  if(folder MATCHES "^foreign/" AND ETCD_FOUND)
    add_dependencies(test_${name} conclave_etcd)
  endif()
endforeach()

# ---- Scripts ----

# The script's arguments follow. A script that lacks a tool ends with status 77.
function(conclave_test_script name script)
  add_test(NAME ${name} COMMAND env BASH_ENV=${CMAKE_CURRENT_SOURCE_DIR}/checks/name_failures
    bash ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN}
    WORKING_DIRECTORY ${PROJECT_BINARY_DIR})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77)
endfunction()

function(conclave_skipped_test name reason)
  add_test(NAME ${name} COMMAND ${CMAKE_COMMAND} -E echo "skipped: ${reason}")
  set_tests_properties(${name} PROPERTIES SKIP_REGULAR_EXPRESSION skipped)
endfunction()

conclave_test_script(tidy tidy/source.sh)
conclave_test_script(mutants_apply mutants/applies.sh)
conclave_test_script(without_page package/without_page.sh)
conclave_test_script(subfolder package/subfolder.sh)
conclave_test_script(package package/run.sh ${PROJECT_BINARY_DIR})
conclave_test_script(install package/install.sh ${PROJECT_BINARY_DIR})
conclave_test_script(plugin plugin/run.sh ${PROJECT_BINARY_DIR})
conclave_test_script(textbook textbook/run.sh ${PROJECT_BINARY_DIR})
conclave_test_script(released released/run.sh ${PROJECT_BINARY_DIR})
conclave_test_script(foreign_example foreign/example/run.sh ${PROJECT_BINARY_DIR})
conclave_test_script(foreign_sweep foreign/sweep.sh ${program})
conclave_test_script(report report/page.sh ${program})
conclave_test_script(playground playground/page.sh ${program})
if(LIBRAFT_FOUND)
  conclave_test_script(foreign_names foreign/names.sh ${program} ${LIBRAFT_LINK_LIBRARIES})
else()
  conclave_skipped_test(foreign_names "libraft is not installed")
endif()
if(NOT CMAKE_C_FLAGS MATCHES "-fsanitize") # Go does not run beside sanitizers
  conclave_test_script(foreign_etcd_raft foreign/etcd_raft.sh ${program})
endif()
# Sanitizers and coverage add data, calls and address space, which these tests would report.
if(NOT CMAKE_C_FLAGS MATCHES "-fsanitize|--coverage")
  conclave_test_script(allocations machine/allocations.sh ${program} 40)
  set_tests_properties(allocations PROPERTIES ENVIRONMENT FAILURES=12) # the release lets many more fail
  conclave_test_script(hostile machine/hostile.sh ${program})
  conclave_test_script(pure_line tidy/objects.sh $<TARGET_FILE:conclave_sim> $<TARGET_FILE:conclave_algorithms>)
endif()
foreach(name addresses calls clients commands confined crashes gaps installed lookups machine mishaps outlives shortcuts spins starts verdicts voters examples tutorial)
  conclave_test_script(native_${name} native/${name}.sh ${program})
endforeach()
find_program(PYTHON python3)
if(PYTHON)
  add_test(NAME real_clusters COMMAND ${PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/cluster/real.py)
else()
  conclave_skipped_test(real_clusters "python3 is not installed")
endif()

# These scripts get the program. FOLDER/NAME.sh is the test NAME, or FOLDER_NAME if that name is taken.
file(GLOB scripts CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}
  core/*.sh operate/*.sh program/*.sh docs/*.sh tooling/*.sh)
list(REMOVE_ITEM scripts core/gallery.sh core/growth.sh) # these take minutes, and are commands of ./bootstrap
foreach(script machine/signals.sh machine/interrupt.sh machine/locks.sh package/completion.sh cluster/slurm.sh
    language/schema.sh cluster/drills.sh ${scripts})
  get_filename_component(name ${script} NAME_WE)
  if(TEST ${name})
    string(REGEX REPLACE "/.*" _${name} name ${script})
  endif()
  conclave_test_script(${name} ${script} ${program})
  if(script MATCHES "^tooling/")
    set_tests_properties(${name} PROPERTIES LABELS "once;ci")
  endif()
endforeach()

set_tests_properties(sweep_verdict PROPERTIES # this test runs outside the source tree
  ENVIRONMENT CONCLAVE_SCENARIOS=${PROJECT_SOURCE_DIR}/scenarios)
# Of the programs that use the libraries, only one in the test `package` pays for link-time optimisation.
set_tests_properties(package subfolder plugin textbook released foreign_example PROPERTIES
  ENVIRONMENT "CC=${CMAKE_C_COMPILER};CONSUMER_FLAGS=${CMAKE_C_FLAGS}")
if(CMAKE_C_COMPILER_ID STREQUAL "GNU")
  set_tests_properties(plugin PROPERTIES ENVIRONMENT_MODIFICATION "CONSUMER_FLAGS=string_append: -fno-lto")
endif()

# ---- Where and when tests run ----

# Gives the label to the tests that follow. Some builds lack some of them.
function(conclave_label label)
  foreach(name ${ARGN})
    if(TEST ${name})
      set_property(TEST ${name} APPEND PROPERTY LABELS ${label})
    endif()
  endforeach()
endfunction()

# ci: the tests of packages, of our own tools, of planted bugs, and the longest ones of real programs. CI runs them, and so does `./bootstrap test --all`.
conclave_label(ci native_tutorial native_outlives package install subfolder without_page plugin foreign_example released
  mutants_apply real_clusters planted conformance_finds_bugs textbook)
# advice: with sanitizers, these are a part of the release by themselves.
set(advice broken_clusters verified_fixes logs_evidence review survive environment_causes tune tune_advice transcripts)
conclave_label(advice ${advice})
# sampled: these take a sample of their cases, unless CONCLAVE_THOROUGH is set. `./bootstrap thorough` sets it.
conclave_label(sampled core_unit operate_unit program_unit scenarios foreign_scenarios foreign_sweep released package
  install agreement listed_measurements program conformance_passes system_terms locks logs_damage outage_measurement
  why_ranking conformance_finds_bugs verified_fixes tune_guesses existing_outputs fuzz_command worse_never_passes)
# once: these tests read sources, or run much that the compiler cannot change. So one build is enough.
conclave_label(once native_examples native_tutorial tidy mutants_apply without_page subfolder papers real_clusters
  playground planted conformance_finds_bugs textbook)
# slow: with sanitizers, only `./bootstrap release` runs these. They simulate many runs, or mostly run other tools. Tests of
# the parsers of untrusted input do not belong here.
conclave_label(slow ${advice} scenarios foreign_scenarios foreign_sweep foreign_example listed_measurements
  known_answers false_alarms tuning_table agreement sweep_verdict system_terms regressions sweep examples install
  package released report review_alerts logs_scenario plugin listed_guesses closed_pipes completion json_keys
  existing_outputs why outage_measurement conformance_passes recovery_steps inputs_stay publication_plots setting_units
  trial_duration signals failed_writes plot_labels)

# The longest tests start first, so that all processors have work until the end.
set(cost 1000)
foreach(name playground planted core_unit operate_unit released scenarios subfolder transcripts review survive
    algorithms program tune_advice review_alerts examples samples install foreign_scenarios agreement sim signals
    error_messages plugin json_keys why existing_outputs logs_causes)
  if(TEST ${name})
    set_tests_properties(${name} PROPERTIES COST ${cost})
  endif()
  math(EXPR cost "${cost} - 1")
endforeach()

# ---- Benchmarks ----

# bench/NAME.c becomes bench_NAME. `./bootstrap bench` builds and runs them. Other builds leave them out, because
# link-time optimisation takes half a minute for each.
add_custom_target(benches)
file(GLOB benches CONFIGURE_DEPENDS bench/*.c)
foreach(source ${benches})
  get_filename_component(name ${source} NAME_WE)
  add_executable(bench_${name} EXCLUDE_FROM_ALL ${source})
  add_dependencies(benches bench_${name} conclave)
  target_link_libraries(bench_${name} PRIVATE conclave_options conclave_analysis conclave_language ${engine})
endforeach()
if(LIBRAFT_FOUND) # for the comparison with canonical/raft
  target_compile_definitions(bench_libraft PRIVATE CONCLAVE_HAVE_LIBRAFT)
  target_link_libraries(bench_libraft PRIVATE PkgConfig::LIBRAFT)
endif()
