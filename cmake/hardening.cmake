# Hardening of the code that reads users' files: the scenario language and analysis/. The engine and the algorithms have
# none, because they may not call the C library's checks. The simulated kernel has none, because it switches stacks.
add_library(conclave_hardening INTERFACE)
if(LINUX AND CMAKE_C_COMPILER_ID STREQUAL "GNU")
  # -fhardened leaves out each measure that the builder's flags decide, and fortified calls at -O0. That needs no warning.
  target_compile_options(conclave_hardening INTERFACE -fhardened -Wno-hardened)
  if(CMAKE_C_FLAGS MATCHES "-fsanitize=") # a fortified call would bypass the sanitizer's more exact check
    target_compile_options(conclave_hardening INTERFACE -U_FORTIFY_SOURCE)
  endif()
endif()

# The linker gets its own flags, because link-time optimisation would apply -fhardened to the engine.
set(hardening_link_options "")
if(LINUX)
  set(hardening_link_options LINKER:-z,relro,-z,now)
endif()
