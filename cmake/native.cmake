# The simulated kernel for unchanged programs: a library that the loader puts into each of them, and a launcher.
# See analysis/program/native/README.md. Where they cannot be built, the program says why when it needs them.
include(CheckCSourceCompiles)
set(native_folder ${CMAKE_CURRENT_SOURCE_DIR}/analysis/program/native)
set(native_dir ${CMAKE_INSTALL_LIBDIR}/conclave/native)
file(RELATIVE_PATH native_from_bin /${CMAKE_INSTALL_BINDIR} /${native_dir})

check_c_source_compiles([[
  #include <linux/landlock.h>
  #include <sys/prctl.h>
  #include <sys/syscall.h>
  #if !defined __x86_64__ || !defined __GLIBC__ || !defined __LP64__
  #error
  #endif
  int main(void) { return PR_SET_SYSCALL_USER_DISPATCH + SYS_landlock_add_rule; }]] NATIVE_FOUND)
if(NOT NATIVE_FOUND)
  return()
endif()
set_property(SOURCE analysis/program/launcher.c APPEND PROPERTY
  COMPILE_DEFINITIONS CONCLAVE_NATIVE_FROM_BIN="${native_from_bin}")

# The name of each system call, for the messages.
execute_process(COMMAND ${CMAKE_C_COMPILER} -E -dM -include sys/syscall.h -x c /dev/null
  OUTPUT_VARIABLE macros COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "__NR_[a-z0-9_]+ [0-9]+" call_names "${macros}")
list(TRANSFORM call_names REPLACE "__NR_(.*) (.*)" "[\\2] = \"\\1\",\n")
list(SORT call_names)
list(JOIN call_names "" call_names)
file(CONFIGURE OUTPUT generated/native/call_names.inc CONTENT "${call_names}")

file(GLOB kernel_sources CONFIGURE_DEPENDS ${native_folder}/core/*.c ${native_folder}/calls/*.c ${native_folder}/network/*.c)
add_library(conclave_kernel OBJECT ${kernel_sources} ${native_folder}/executable.c analysis/base/json_span.c)
add_library(conclave_native MODULE ${native_folder}/preload.c)
add_executable(conclave_launch ${native_folder}/launch/main.c ${native_folder}/launch/confine.c)
foreach(target conclave_kernel conclave_native conclave_launch)
  # This code runs inside foreign programs, switches their stacks, and must call nothing that keeps state. So it has
  # no sanitizers, no counters, and no checks that depend on the thread. Like a kernel, it keeps sizes, results and
  # errors in one signed type.
  target_link_libraries(${target} PRIVATE conclave_options)
  target_compile_definitions(${target} PRIVATE _GNU_SOURCE __NO_CTYPE)
  target_include_directories(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated/native)
  target_link_options(${target} PRIVATE -fno-sanitize=all)
  set_target_properties(${target} PROPERTIES POSITION_INDEPENDENT_CODE ON C_EXTENSIONS ON
    INTERPROCEDURAL_OPTIMIZATION_RELEASE OFF PREFIX ""
    LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/native RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/native)
endforeach()
add_library(conclave_kernel_options INTERFACE) # these must follow conclave_options
target_compile_options(conclave_kernel_options INTERFACE -O1 -Wno-pedantic -Wno-conversion -Wno-sign-conversion
  -fno-sanitize=all -fno-stack-protector -fno-strict-aliasing -fcf-protection=none -U_FORTIFY_SOURCE
  $<$<C_COMPILER_ID:GNU>:-fno-profile-arcs -fno-test-coverage>)
target_link_libraries(conclave_kernel PRIVATE conclave_kernel_options)
foreach(target conclave_native conclave_launch)
  target_link_libraries(${target} PRIVATE conclave_kernel_options conclave_kernel ${CMAKE_DL_LIBS})
  target_link_options(${target} PRIVATE LINKER:-z,now)
endforeach()
target_link_options(conclave_native PRIVATE LINKER:-z,initfirst)
set_target_properties(conclave_native PROPERTIES OUTPUT_NAME conclave-native)
set_target_properties(conclave_launch PROPERTIES OUTPUT_NAME conclave-launch)
if(CONCLAVE_INSTALL)
  install(TARGETS conclave_native conclave_launch LIBRARY DESTINATION ${native_dir} RUNTIME DESTINATION ${native_dir})
endif()
