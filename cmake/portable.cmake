# CONCLAVE_PORTABLE links every library into the program, and installs their licences. Only glibc stays a shared library,
# because plug-ins need dlopen().

# `module` is the prefix of pkg_check_modules(), and `package` is Debian's package of the library.
function(conclave_link_statically module name package)
  if(NOT TARGET PkgConfig::${module}) # its part of the program is switched off
    return()
  endif()
  unset(archive) # else the search is skipped
  find_library(archive lib${name}.a HINTS ${${module}_LIBRARY_DIRS} NO_CACHE REQUIRED)
  set_property(TARGET PkgConfig::${module} PROPERTY INTERFACE_LINK_LIBRARIES ${archive} m Threads::Threads ${CMAKE_DL_LIBS})
  # A plug-in with its own copy of the library must not get ours.
  target_link_options(conclave PRIVATE LINKER:--exclude-libs,lib${name}.a)
  install(FILES /usr/share/doc/${package}/copyright DESTINATION ${CMAKE_INSTALL_DOCDIR}/licences RENAME lib${name})
endfunction()

conclave_link_statically(SQLITE sqlite3 libsqlite3-dev)
conclave_link_statically(FYAML fyaml libfyaml-dev)
conclave_link_statically(PCRE2 pcre2-8 libpcre2-dev)
conclave_link_statically(ZLIB z zlib1g-dev)
# Debian's list for libfyaml names this licence for the file fy-list.h, but lacks its text.
install(FILES /usr/share/common-licenses/GPL-2 DESTINATION ${CMAKE_INSTALL_DOCDIR}/licences)
