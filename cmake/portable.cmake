# CONCLAVE_PORTABLE links every library into the program, and installs their licences. Only glibc stays a shared library,
# because plug-ins need dlopen().
set(CONCLAVE_FYAML_DOWNLOAD ${CMAKE_CURRENT_BINARY_DIR}/fyaml/download CACHE PATH "Folder for the source of libfyaml")

# `module` is the prefix of pkg_check_modules().
function(conclave_link_archive module archive)
  set_property(TARGET PkgConfig::${module} PROPERTY INTERFACE_LINK_LIBRARIES ${archive} m Threads::Threads ${CMAKE_DL_LIBS})
  # A plug-in with its own copy of the library must not get ours.
  cmake_path(GET archive FILENAME name)
  target_link_options(conclave PRIVATE LINKER:--exclude-libs,${name})
endfunction()

function(conclave_link_system_archive module name licence)
  if(NOT TARGET PkgConfig::${module}) # its part of the program is switched off
    return()
  endif()
  unset(archive) # else the search is skipped
  find_library(archive lib${name}.a HINTS ${${module}_LIBRARY_DIRS} NO_CACHE REQUIRED)
  conclave_link_archive(${module} ${archive})
  install(FILES ${licence} DESTINATION ${CMAKE_INSTALL_DOCDIR}/licences RENAME lib${name})
endfunction()

# Debian's file for SQLite is mostly about the scripts that build its package.
conclave_link_system_archive(SQLITE sqlite3 cmake/licences/libsqlite3)
conclave_link_system_archive(UTF8PROC utf8proc /usr/share/doc/libutf8proc-dev/copyright)
conclave_link_system_archive(PCRE2 pcre2-8 /usr/share/doc/libpcre2-dev/copyright)
conclave_link_system_archive(ZLIB z /usr/share/doc/zlib1g-dev/copyright)

# The system's libfyaml.a contains code under the GPL.
set(fyaml ${CMAKE_CURRENT_BINARY_DIR}/fyaml)
set(compiler ${CMAKE_C_COMPILER})
if(CMAKE_C_COMPILER_TARGET)
  list(APPEND compiler ${CMAKE_C_COMPILE_OPTIONS_TARGET}${CMAKE_C_COMPILER_TARGET})
endif()
message(STATUS "Conclave: building libfyaml")
execute_process(COMMAND bash ${CMAKE_CURRENT_LIST_DIR}/libfyaml/build ${CONCLAVE_FYAML_DOWNLOAD} ${fyaml} ${CMAKE_AR}
  ${compiler} -O2 -fPIE -fstack-protector-strong -D_FORTIFY_SOURCE=2 -DHAVE_QSORT_R=1 COMMAND_ERROR_IS_FATAL ANY)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS cmake/libfyaml/build cmake/libfyaml/fy-list.h)
conclave_link_archive(FYAML ${fyaml}/libfyaml.a)
install(DIRECTORY ${fyaml}/licences DESTINATION ${CMAKE_INSTALL_DOCDIR})
