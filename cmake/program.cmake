# Installs the program and what belongs to it: the manual, man pages, completion, schema, scenarios, textbook sources and job scripts.
install(TARGETS conclave RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
set(data_dir ${CMAKE_INSTALL_DATADIR}/conclave)
install(DIRECTORY scenarios/ DESTINATION ${data_dir}/scenarios
  FILES_MATCHING PATTERN "*.yaml" PATTERN "language" EXCLUDE)
install(DIRECTORY algorithms/textbook DESTINATION ${data_dir})
install(PROGRAMS analysis/jobs/submit analysis/jobs/sweep.sbatch analysis/jobs/merge.sbatch
  DESTINATION ${data_dir}/jobs)
install(FILES analysis/jobs/kubernetes.yaml DESTINATION ${data_dir}/jobs)
if(CONCLAVE_REAL_CODE)
  install(DIRECTORY analysis/program/python analysis/program/node analysis/program/go
    analysis/program/examples analysis/program/servers DESTINATION ${data_dir}/program PATTERN __pycache__ EXCLUDE PATTERN packages EXCLUDE)
endif()
install(FILES build-playground/playground.html DESTINATION ${data_dir} OPTIONAL) # if it was built
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME copyright)

# The manual keeps its folders, so that its links lead to the other pages, their pictures and the scenarios.
file(GLOB pages CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} README.md CONTRIBUTING.md
  algorithms/README.md analysis/README.md analysis/manual/* analysis/playground/README.md analysis/program/native/README.md
  cmake/README.md scenarios/README.md scenarios/*/README.md sim/README.md tests/README.md tests/data/logs/README.md
  results/*.md results/*.png results/*.svg results/*/*.md results/*/*.svg)
foreach(page ${pages})
  get_filename_component(folder ${page} DIRECTORY)
  install(FILES ${page} DESTINATION ${data_dir}/${folder})
endforeach()
list(FILTER pages INCLUDE REGEX "\\.md$")
install(CODE "
  set(pages [[${pages}]])
  set(sources [[${CMAKE_CURRENT_SOURCE_DIR}]])
  get_filename_component(prefix \"\${CMAKE_INSTALL_PREFIX}/\" ABSOLUTE)
  cmake_path(APPEND prefix [[${data_dir}]] OUTPUT_VARIABLE installed)
  string(PREPEND installed \"\$ENV{DESTDIR}\")")
install(SCRIPT cmake/links.cmake)

# Each shell looks for the completion in a folder and a file of its own.
install(FILES analysis/cli/complete.bash RENAME conclave
  DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
install(FILES analysis/cli/complete.zsh RENAME _conclave
  DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
install(FILES analysis/cli/complete.fish RENAME conclave.fish
  DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)

# The program prints its manual, so it must run on this machine, or in an emulator.
if(NOT CMAKE_CROSSCOMPILING OR CMAKE_CROSSCOMPILING_EMULATOR)
  set(manual ${CMAKE_CURRENT_BINARY_DIR}/manual)
  add_custom_command(OUTPUT ${manual}/conclave.1 VERBATIM
    COMMAND ${CMAKE_COMMAND} -DCONCLAVE=$<TARGET_FILE:conclave> "-DEMULATOR=${CMAKE_CROSSCOMPILING_EMULATOR}"
            -DFOLDER=${manual}
            -P ${CMAKE_CURRENT_SOURCE_DIR}/cmake/manual.cmake
    DEPENDS conclave cmake/manual.cmake COMMENT "Printing the manual")
  add_custom_target(conclave_manual ALL DEPENDS ${manual}/conclave.1)
  install(DIRECTORY ${manual}/ DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 FILES_MATCHING PATTERN "*.1")
  install(FILES ${manual}/scenario.schema.json DESTINATION ${data_dir})
endif()

# `./bootstrap package` makes these packages.
set(CPACK_GENERATOR DEB TGZ)
string(TOLOWER "${PROJECT_NAME}-${PROJECT_VERSION}-${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR}"
  CPACK_PACKAGE_FILE_NAME)
set(CPACK_PACKAGE_CONTACT "The Conclave authors <maintainers@users.noreply.conclave.example>")
set(CPACK_STRIP_FILES ON)
set(CPACK_CONCLAVE_STRIP ${CMAKE_STRIP}) # the one for the target
set(CPACK_RESOURCE_FILE_LICENSE ${CMAKE_CURRENT_SOURCE_DIR}/LICENSE)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_SOURCE_DIR}/cmake/package.cmake)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS gnuplot-nox)
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "libfyaml-dev, libutf8proc-dev, pkg-config")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
"You describe a cluster in YAML, and Conclave breaks its network, its disks and
its servers. The results show which algorithm and which timeouts give the
fastest failover, without election storms and without two leaders at the same
time. The package also has libraries and headers for programs in C and C++.")
include(CPack)
