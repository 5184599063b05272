# This code runs inside foreign programs and switches their stacks. So it has no sanitizers, no counters, and no checks
# that depend on the thread.
foreach(flags CMAKE_C_FLAGS CMAKE_EXE_LINKER_FLAGS CMAKE_MODULE_LINKER_FLAGS)
  string(REGEX REPLACE "(-f(no-)?sanitize|--coverage|-fprofile|-fcoverage)[^ ]*" "" ${flags} "${${flags}}")
endforeach()
set(CMAKE_C_EXTENSIONS ON)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_INTERPROCEDURAL_OPTIMIZATION_RELEASE OFF)

# Like a kernel, it keeps sizes, results and errors in one signed type.
add_library(conclave_kernel_options INTERFACE)
target_compile_options(conclave_kernel_options INTERFACE -O2 -Wno-pedantic -Wno-conversion -Wno-sign-conversion
  -fno-stack-protector -fno-strict-aliasing -fcf-protection=none -U_FORTIFY_SOURCE)
target_compile_definitions(conclave_kernel_options INTERFACE _GNU_SOURCE)
target_include_directories(conclave_kernel_options INTERFACE ${CMAKE_CURRENT_BINARY_DIR}/generated)
link_libraries(conclave_options conclave_kernel_options ${CMAKE_DL_LIBS})
add_link_options(LINKER:-z,now)

# The name of each system call, for the messages.
execute_process(COMMAND ${CMAKE_C_COMPILER} -E -dM -include sys/syscall.h -x c /dev/null
  OUTPUT_VARIABLE macros COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "__NR_[a-z0-9_]+ [0-9]+" call_names "${macros}")
list(TRANSFORM call_names REPLACE "__NR_(.*) (.*)" "[\\2] = \"\\1\",\n")
list(SORT call_names)
list(JOIN call_names "" call_names)
file(CONFIGURE OUTPUT generated/call_names.inc CONTENT "${call_names}")

# The numbers of TCP and UDP, and the kinds of packets, are those of Go servers: `ackDelay = 40 * time.Millisecond` becomes
# the macro ACK_DELAY, and `SynAck Kind = "syn_ack"` becomes PACKET_SYN_ACK.
set(rules_file ${CMAKE_CURRENT_SOURCE_DIR}/../go/internal/network/rules.go)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${rules_file})
file(STRINGS ${rules_file} rules REGEX "^\t[A-Za-z]+ .*= ")
foreach(rule IN LISTS rules)
  string(REGEX REPLACE "time\\.| *//.*" "" rule "${rule}")
  string(REGEX REPLACE "([a-z])([A-Z])" "\\1_\\2" loud "${rule}")
  string(TOUPPER "${loud}" loud)
  if(loud MATCHES "([A-Z_]+) +KIND =")
    string(APPEND kinds "PACKET_${CMAKE_MATCH_1}, ")
    string(REGEX MATCH "\".*\"" name "${rule}")
    string(APPEND kind_names "${name}, ")
  elseif(loud MATCHES "([A-Z_]+) += (.*)")
    string(APPEND numbers "#define ${CMAKE_MATCH_1} (${CMAKE_MATCH_2})\n")
  endif()
endforeach()
file(CONFIGURE OUTPUT generated/network_rules.inc
  CONTENT "${numbers}#define PACKET_KINDS ${kinds}\n#define PACKET_KIND_NAMES ${kind_names}\n")

file(GLOB sources CONFIGURE_DEPENDS core/*.c calls/*.c network/*.c)
add_library(conclave_kernel OBJECT ${sources} executable.c ${PROJECT_SOURCE_DIR}/analysis/base/json_span.c)

add_library(conclave_native MODULE preload.c $<TARGET_OBJECTS:conclave_kernel>)
target_link_options(conclave_native PRIVATE LINKER:-z,initfirst)
set_target_properties(conclave_native PROPERTIES PREFIX "" OUTPUT_NAME conclave-native)

add_executable(conclave_launch launch/main.c launch/confine.c $<TARGET_OBJECTS:conclave_kernel>)
set_target_properties(conclave_launch PROPERTIES OUTPUT_NAME conclave-launch)

if(CONCLAVE_INSTALL)
  install(TARGETS conclave_native conclave_launch LIBRARY DESTINATION ${native_dir} RUNTIME DESTINATION ${native_dir})
endif()
