# The simulated kernel for unchanged programs: a library that the loader puts into each of them, and a launcher.
# See analysis/program/native/README.md. Where they cannot be built, the program says why when it needs them.
include(CheckCSourceCompiles)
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
set_property(SOURCE analysis/program/server_file/launcher.c APPEND PROPERTY
  COMPILE_DEFINITIONS CONCLAVE_NATIVE_FROM_BIN="${native_from_bin}")
add_subdirectory(analysis/program/native native)
