# etcd's raft is written in Go. It becomes a shared library, which the program loads only for scenarios that need it. So
# other runs do without Go's runtime, which does not work with sanitizers.
# This file sets ETCD_FOUND, and adds the target conclave_etcd. Otherwise etcd_absent says why the program lacks the library.
set(CONCLAVE_GO "" CACHE STRING "The programs of Go to try in turn; by default Debian's, then the one on the PATH")
set(CONCLAVE_GO_PATH /usr/share/gocode CACHE PATH "Where Debian's packages put Go sources")
set(etcd_library ${CMAKE_CURRENT_BINARY_DIR}/libconclave_etcd.so)
set(etcd_folder ${CMAKE_CURRENT_SOURCE_DIR}/analysis/program/foreign/etcd_raft)
set(etcd_source ${CONCLAVE_GO_PATH}/src/go.etcd.io/etcd/raft/raft.go)

# The user's settings are meant for other projects, and often for another version of Go.
set(etcd_environment --unset=GOROOT --unset=GOFLAGS --unset=GOEXPERIMENT --unset=GOOS --unset=GOARCH
  GOENV=off GOTOOLCHAIN=local GO111MODULE=off GOPATH=${CONCLAVE_GO_PATH} CGO_ENABLED=1 CC=cc)
if(NOT DEFINED ENV{HOME} AND NOT DEFINED ENV{GOCACHE})
  list(APPEND etcd_environment GOCACHE=${CMAKE_CURRENT_BINARY_DIR}/go-cache)
endif()

# Sets etcd_command to the command of the first Go that builds the library. Only a real build shows whether a version of
# Go accepts the library. Go's cache keeps the work, so later builds take a moment.
function(conclave_find_go)
  set(candidates ${CONCLAVE_GO})
  if(NOT candidates) # Debian's Go belongs to Debian's source of etcd, and gives the same package on every machine
    set(candidates /usr/bin/go go)
  endif()
  foreach(candidate ${candidates})
    unset(go)
    find_program(go ${candidate} NO_CACHE)
    if(NOT go OR go IN_LIST tried)
      continue()
    endif()
    list(APPEND tried ${go})
    # -s and -w leave out symbols and debug information. With debug information, the linker would need the
    # declarations of the functions that raft.go uses by linkname.
    set(command ${CMAKE_COMMAND} -E env ${etcd_environment}
      ${go} build -trimpath -buildmode=c-shared "-ldflags=-s -w" -o ${etcd_library} .)
    message(STATUS "Conclave: building etcd's raft with ${go}")
    execute_process(COMMAND ${command} WORKING_DIRECTORY ${etcd_folder}
      RESULT_VARIABLE status OUTPUT_VARIABLE said ERROR_VARIABLE said)
    if(status EQUAL 0)
      set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${go} ${etcd_source}) # either may change or go
      set(etcd_command ${command} PARENT_SCOPE)
      return()
    endif()
    message(WARNING "${go} cannot build etcd's raft, which only `algorithm: etcd_raft` needs:\n${said}")
  endforeach()
endfunction()

set(ETCD_FOUND OFF)
if(CONCLAVE_PORTABLE)
  set(etcd_absent "only in the Debian package, or in a build from source")
  return()
elseif(NOT CONCLAVE_ETCD)
  set(etcd_absent "switched off by -DCONCLAVE_ETCD=OFF")
  return()
elseif(CMAKE_C_FLAGS MATCHES "-fsanitize")
  set(etcd_absent "Go does not run beside sanitizers")
  return()
elseif(EXISTS ${etcd_source})
  conclave_find_go()
endif()
if(NOT etcd_command)
  set(etcd_absent "install Debian's golang-go and golang-etcd-server-dev")
  return()
endif()

set(ETCD_FOUND ON)
add_custom_command(OUTPUT ${etcd_library} COMMAND ${etcd_command} WORKING_DIRECTORY ${etcd_folder} VERBATIM
  DEPENDS ${etcd_folder}/raft.go ${etcd_folder}/library.h analysis/program/foreign/disk_log.h ${etcd_source}
  COMMENT "Building etcd's raft as libconclave_etcd.so")
add_custom_target(conclave_etcd ALL DEPENDS ${etcd_library})
