# CPack runs this when the files of a package are in place, and before it packs them.
set(root ${CPACK_TEMPORARY_DIRECTORY}/${CPACK_PACKAGING_INSTALL_PREFIX})

# The libraries also contain the compiler's own form of the code, which only the same compiler can read.
find_program(STRIP NAMES ${CPACK_CONCLAVE_STRIP} strip)
file(GLOB_RECURSE libraries ${root}/*.a)
if(STRIP AND libraries AND NOT CMAKE_HOST_APPLE) # its strip knows none of these options
  execute_process(COMMAND ${STRIP} --strip-debug --enable-deterministic-archives
    --remove-section=.gnu.lto_* --remove-section=.comment ${libraries} COMMAND_ERROR_IS_FATAL ANY)
endif()

if(CPACK_GENERATOR STREQUAL "DEB")
  # Debian's zsh reads another folder.
  file(MAKE_DIRECTORY ${root}/share/zsh)
  file(RENAME ${root}/share/zsh/site-functions ${root}/share/zsh/vendor-completions)

  # Debian wants a list of changes, and compressed texts without a time.
  string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)
  file(WRITE ${root}/share/doc/conclave/changelog "conclave (${CPACK_PACKAGE_VERSION}) unstable; urgency=medium

  * The manual's page analysis/manual/changes.md lists the changes.

 -- ${CPACK_PACKAGE_CONTACT}  ${date}
")
  file(GLOB texts ${root}/share/man/man1/*.1 ${root}/share/doc/conclave/changelog)
  execute_process(COMMAND gzip -9n ${texts} COMMAND_ERROR_IS_FATAL ANY)
endif()

# Files of the same commit then give the same packages.
if(DEFINED ENV{SOURCE_DATE_EPOCH})
  string(TIMESTAMP date UTC) # of SOURCE_DATE_EPOCH, in a form that BSD's touch reads, too
  execute_process(COMMAND find ${CPACK_TEMPORARY_DIRECTORY} -exec touch -d ${date} {} +
    COMMAND_ERROR_IS_FATAL ANY)
endif()
