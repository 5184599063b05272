# The program: a core and two optional parts (see analysis/parts.h). No option of a part changes an object of the core.
set(CONCLAVE_ANALYSIS_FLAGS "" CACHE STRING "More flags for the sources in analysis/")

# Compiles the sources that follow, which are in analysis/.
function(conclave_objects name)
  add_library(${name} OBJECT ${ARGN})
  conclave_optimise_moderately(${name})
  target_compile_options(${name} PRIVATE ${CONCLAVE_ANALYSIS_FLAGS})
  target_compile_definitions(${name} PRIVATE CONCLAVE_VERSION="${PROJECT_VERSION}")
  target_include_directories(${name} PRIVATE ${generated_headers})
  target_link_libraries(${name} PRIVATE conclave_options conclave_hardening PkgConfig::SQLITE PkgConfig::FYAML
    Threads::Threads m Iconv::Iconv ${CMAKE_DL_LIBS})
  if(CONCLAVE_QUICK) # these folders decide and write sentences; the others work on every event, row or line of a log
    set(rarely_run ${ARGN})
    list(FILTER rarely_run INCLUDE REGEX
      "/analysis/(adviser|checks|cli|compare|explain|playground|plot|reference|report|search|settings|variants|operate/(advice|cli|import|review|survive|tune))/")
    list(FILTER rarely_run EXCLUDE REGEX "/explain/history/history\\.c$") # it sees every record
    set_property(SOURCE ${rarely_run} APPEND PROPERTY COMPILE_OPTIONS $<$<CONFIG:Release>:-O0>)
  endif()
endfunction()

# ---- The core ----

file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} analysis/*.c)
list(FILTER sources EXCLUDE REGEX "^analysis/((operate|patterns|program|playground/wasm)/|(parts|cli/main)\\.c$)")
list(TRANSFORM sources PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
conclave_objects(conclave_core ${sources})
conclave_objects(conclave_main analysis/cli/main.c)
file(GLOB files CONFIGURE_DEPENDS analysis/plot/*.gp analysis/report/page.* analysis/cli/complete.* results/algorithms.csv)
conclave_embed(conclave_core "${files}")
file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} scenarios/*.yaml)
list(FILTER files EXCLUDE REGEX "^scenarios/systems/")
list(TRANSFORM files PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
conclave_embed(conclave_core "${files}" shipped_scenario_files ${CMAKE_CURRENT_SOURCE_DIR}/scenarios)

# The same version number is not enough to know whether two runs are comparable. So the program also knows
# a digest of all sources that can change a run.
file(GLOB_RECURSE run_sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}
  sim/*.[ch] algorithms/*.[ch] scenarios/language/*.[ch] scenarios/systems/* analysis/plugin/*.[ch]
  analysis/program/foreign/*.go analysis/program/*.[ch])
list(FILTER run_sources EXCLUDE REGEX "^algorithms/textbook/|\\.logs\\.yaml$")
list(SORT run_sources)
set(digest_source ${CMAKE_CURRENT_BINARY_DIR}/generated/build_digest.c)
add_custom_command(OUTPUT ${digest_source} DEPENDS ${run_sources} cmake/digest.cmake
  COMMAND ${CMAKE_COMMAND} "-DFILES=${run_sources}" -DOUTPUT=${digest_source}
          -P ${CMAKE_CURRENT_SOURCE_DIR}/cmake/digest.cmake
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} VERBATIM)
target_sources(conclave_core PRIVATE ${digest_source})

# ---- The optional parts ----

set(part_options "") # those that are on
set(part_objects "")

if(CONCLAVE_OPERATE OR CONCLAVE_REAL_CODE) # both read the patterns of logs
  pkg_check_modules(PCRE2 REQUIRED IMPORTED_TARGET libpcre2-8)
  file(GLOB sources CONFIGURE_DEPENDS analysis/patterns/*.c)
  conclave_objects(conclave_patterns ${sources})
  target_link_libraries(conclave_patterns PRIVATE PkgConfig::PCRE2)
  file(GLOB files CONFIGURE_DEPENDS scenarios/systems/*.logs.yaml)
  conclave_embed(conclave_patterns "${files}" shipped_patterns)
  list(APPEND part_objects conclave_patterns)
endif()

if(CONCLAVE_OPERATE)
  pkg_check_modules(ZLIB REQUIRED IMPORTED_TARGET zlib)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS analysis/operate/*.c)
  conclave_objects(conclave_operate ${sources})
  target_link_libraries(conclave_operate PRIVATE PkgConfig::PCRE2 PkgConfig::ZLIB)
  file(GLOB_RECURSE files CONFIGURE_DEPENDS analysis/operate/*.gp analysis/operate/*.css)
  conclave_embed(conclave_operate "${files}")
  list(APPEND part_options CONCLAVE_OPERATE)
  list(APPEND part_objects conclave_operate)
endif()

if(CONCLAVE_REAL_CODE)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS analysis/program/*.c)
  list(FILTER sources EXCLUDE REGEX "/program/native/([a-z]+/[a-z]+|preload)\\.c$")
  list(FILTER sources EXCLUDE REGEX "/program/servers/") # users install libraries there
  include(cmake/native.cmake)
  # Algorithms from foreign libraries. If a library is not installed, the program reports that.
  if(CONCLAVE_PORTABLE)
    set(LIBRAFT_FOUND OFF)
  else()
    pkg_check_modules(LIBRAFT IMPORTED_TARGET raft)
  endif()
  if(NOT LIBRAFT_FOUND)
    list(FILTER sources EXCLUDE REGEX "/foreign/libraft")
  endif()
  include(cmake/etcd.cmake)
  if(NOT ETCD_FOUND)
    list(FILTER sources EXCLUDE REGEX "/foreign/etcd_raft")
    set_property(SOURCE analysis/program/foreign/register.c APPEND PROPERTY
      COMPILE_DEFINITIONS CONCLAVE_ETCD_ABSENT="${etcd_absent}")
  endif()
  conclave_objects(conclave_real_code ${sources})
  target_link_libraries(conclave_real_code PRIVATE PkgConfig::PCRE2)
  if(LIBRAFT_FOUND)
    set_property(SOURCE analysis/program/foreign/register.c APPEND PROPERTY
      COMPILE_DEFINITIONS CONCLAVE_HAVE_LIBRAFT)
    target_link_libraries(conclave_real_code PRIVATE PkgConfig::LIBRAFT)
  endif()
  if(ETCD_FOUND)
    # One folder deeper, cmake does not take it for a library that all programs share.
    set(etcd_dir ${CMAKE_INSTALL_LIBDIR}/conclave/foreign)
    file(RELATIVE_PATH etcd_from_bin /${CMAKE_INSTALL_BINDIR} /${etcd_dir})
    set_property(SOURCE analysis/program/foreign/register.c APPEND PROPERTY
      COMPILE_DEFINITIONS CONCLAVE_HAVE_ETCD)
    set_property(SOURCE analysis/program/foreign/etcd_raft_load.c APPEND PROPERTY
      COMPILE_DEFINITIONS CONCLAVE_ETCD_FROM_BIN="${etcd_from_bin}")
    install(FILES ${etcd_library} DESTINATION ${etcd_dir})
    foreach(licence etcd go gogo-protobuf golang-protobuf) # Go links them into that library
      install(FILES cmake/licences/${licence} DESTINATION ${CMAKE_INSTALL_DOCDIR}/licences)
    endforeach()
  endif()
  list(APPEND part_options CONCLAVE_REAL_CODE)
  list(APPEND part_objects conclave_real_code)
endif()

# ---- Executables ----

add_library(conclave_analysis STATIC) # also for tests and benchmarks
conclave_optimise_moderately(conclave_analysis)
target_link_libraries(conclave_analysis PRIVATE conclave_core ${part_objects})

# A program that registers the parts with these options, and links the libraries that follow.
function(conclave_executable name options)
  add_executable(${name} ${PROJECT_SOURCE_DIR}/analysis/parts.c)
  target_compile_definitions(${name} PRIVATE ${options})
  target_link_libraries(${name} PRIVATE conclave_options conclave_main ${ARGN})
  target_link_options(${name} PRIVATE ${hardening_link_options})
endfunction()

# The same for a program that only our scripts use. It is built on request, and links in a moment.
function(conclave_auxiliary_executable name options)
  conclave_executable(${name} "${options}" ${ARGN})
  set_target_properties(${name} PROPERTIES EXCLUDE_FROM_ALL ON EXPORT_COMPILE_COMMANDS OFF)
  if(CMAKE_C_COMPILER_ID STREQUAL "GNU")
    set_target_properties(${name} PROPERTIES INTERPROCEDURAL_OPTIMIZATION_RELEASE OFF)
    target_link_options(${name} PRIVATE -fno-lto)
  endif()
endfunction()

set(simulator conclave_language conclave_algorithms conclave_sim conclave_algorithms)
conclave_executable(conclave "${part_options}" conclave_analysis ${simulator})
set_target_properties(conclave PROPERTIES ENABLE_EXPORTS ON) # for plug-ins (--plugin)
if(APPLE) # else link-time optimisation removes the functions that only plug-ins call
  target_link_options(conclave PRIVATE LINKER:-export_dynamic)
endif()
if(TARGET conclave_native)
  add_dependencies(conclave conclave_native conclave_launch)
endif()

if(CONCLAVE_PROFILE) # the same program, but with the engine that writes the profile
  set(training ${CMAKE_CURRENT_BINARY_DIR}/training/libconclave)
  conclave_auxiliary_executable(conclave_training "${part_options}" conclave_analysis $<TARGET_FILE:conclave_language>
    ${training}_algorithms.a ${training}_sim.a ${training}_algorithms.a PkgConfig::FYAML PkgConfig::UTF8PROC m)
  target_link_options(conclave_training PRIVATE -fprofile-generate)
endif()

if(CONCLAVE_OPERATE AND CONCLAVE_REAL_CODE) # the other three combinations, for `./bootstrap core`
  conclave_auxiliary_executable(core_alone "" conclave_core ${simulator})
  conclave_auxiliary_executable(core_with_operate CONCLAVE_OPERATE
    conclave_core conclave_patterns conclave_operate ${simulator})
  conclave_auxiliary_executable(core_with_real_code CONCLAVE_REAL_CODE
    conclave_core conclave_patterns conclave_real_code ${simulator})
endif()
