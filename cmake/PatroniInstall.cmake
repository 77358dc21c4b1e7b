# Installs headers, library, find_package(patroni), pkg-config, programs and manual.
# `cmake --install` has two components: program, and development for the rest.
include(CMakePackageConfigHelpers)
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME development)

# Messages of the library and of the programs name pages of the manual, so each component has it.
function(patroni_install_manual_in directory component)
    install(CODE "
        set(MANUAL_DESTINATION \"${directory}\")
        cmake_path(ABSOLUTE_PATH MANUAL_DESTINATION BASE_DIRECTORY \"\${CMAKE_INSTALL_PREFIX}/\")
        include(\"${PROJECT_SOURCE_DIR}/cmake/install_manual.cmake\")" COMPONENT ${component})
endfunction()

get_target_property(library_type patroni TYPE)
string(COMPARE EQUAL "${library_type}" SHARED_LIBRARY PATRONI_SHARED)
set(package_dir "${CMAKE_INSTALL_LIBDIR}/cmake/patroni")

install(TARGETS patroni patroni_asio EXPORT patroniTargets
    LIBRARY DESTINATION "${CMAKE_INSTALL_LIBDIR}"
    ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}")
install(DIRECTORY include/patroni DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}" FILES_MATCHING
    PATTERN "*.hpp" PATTERN "simulator.hpp" EXCLUDE)
if(TARGET patroni_simulator)
    install(TARGETS patroni_simulator EXPORT patroniTargets
        LIBRARY DESTINATION "${CMAKE_INSTALL_LIBDIR}"
        ARCHIVE DESTINATION "${CMAKE_INSTALL_LIBDIR}")
    install(FILES include/patroni/simulator.hpp
        DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/patroni")
endif()
install(EXPORT patroniTargets NAMESPACE patroni:: DESTINATION "${package_dir}")

configure_package_config_file(cmake/patroniConfig.cmake.in patroniConfig.cmake
    INSTALL_DESTINATION "${package_dir}")
write_basic_package_version_file(patroniConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES
    "${CMAKE_CURRENT_BINARY_DIR}/patroniConfig.cmake"
    "${CMAKE_CURRENT_BINARY_DIR}/patroniConfigVersion.cmake"
    cmake/PatroniFindLibrary.cmake
    DESTINATION "${package_dir}")

# The directories in patroni.pc are relative to it, so the installation can be moved or use --prefix DIR.
if(IS_ABSOLUTE "${CMAKE_INSTALL_LIBDIR}" OR IS_ABSOLUTE "${CMAKE_INSTALL_INCLUDEDIR}")
    set(PATRONI_PC_PREFIX "${CMAKE_INSTALL_PREFIX}")
    set(PATRONI_PC_LIBDIR "${CMAKE_INSTALL_FULL_LIBDIR}")
    set(PATRONI_PC_INCLUDEDIR "${CMAKE_INSTALL_FULL_INCLUDEDIR}")
else()
    file(RELATIVE_PATH up "/${CMAKE_INSTALL_LIBDIR}/pkgconfig" "/")
    string(REGEX REPLACE "/$" "" up "${up}")
    set(PATRONI_PC_PREFIX "\${pcfiledir}/${up}")
    set(PATRONI_PC_LIBDIR "\${prefix}/${CMAKE_INSTALL_LIBDIR}")
    set(PATRONI_PC_INCLUDEDIR "\${prefix}/${CMAKE_INSTALL_INCLUDEDIR}")
endif()
# Users of the static library must link the others too. The shared library links them itself.
set(PATRONI_PC_REQUIRES "")
set(PATRONI_PC_LIBS "")
if(NOT PATRONI_SHARED)
    set(PATRONI_PC_REQUIRES " openssl libcares yaml-0.1 zlib")
    set(PATRONI_PC_LIBS " -lpthread")
endif()
set(PATRONI_VERSION "@PATRONI_VERSION@") # remains for the build
foreach(library IN ITEMS patroni patroni_simulator)
    if(TARGET ${library})
        string(REPLACE "_" "-" name "${library}.pc")
        file(READ "cmake/${name}.in" content)
        string(CONFIGURE "${content}" content @ONLY)
        patroni_versioned(${name} "${content}")
        install(FILES "${PROJECT_BINARY_DIR}/${name}" DESTINATION "${CMAKE_INSTALL_LIBDIR}/pkgconfig")
    endif()
endforeach()

if(TARGET patctl)
    install(TARGETS patctl patroni-router RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}" COMPONENT program)
    install(FILES apps/patroni-router/systemd/patroni-router.service apps/patroni-router/systemd/patroni-router.socket
        apps/console/patctl-serve.service
        DESTINATION lib/systemd/system COMPONENT program)
    install(FILES docs/monitoring/alerts.yml docs/monitoring/grafana.json DESTINATION share/patctl COMPONENT program)
    patroni_install_manual_in(share/doc/patctl program)
    # For use in front of Patroni's own program, or in place of it. The directory is lib/ on every distribution,
    # whatever its library directory is, because users have this path in their PATH.
    file(RELATIVE_PATH to_patctl "/lib/patctl/compat" "/${CMAKE_INSTALL_BINDIR}/patctl")
    install(CODE "
        set(compat \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/lib/patctl/compat\")
        file(MAKE_DIRECTORY \"\${compat}\")
        file(CREATE_LINK \"${to_patctl}\" \"\${compat}/patronictl\" SYMBOLIC)
        file(CREATE_LINK \"${to_patctl}\" \"\${compat}/check_patroni\" SYMBOLIC)" COMPONENT program)
    # For `kubectl patroni`.
    install(CODE "
        set(programs \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${CMAKE_INSTALL_BINDIR}\")
        file(CREATE_LINK patctl \"\${programs}/kubectl-patroni\" SYMBOLIC)
        file(CREATE_LINK patctl \"\${programs}/kubectl_complete-patroni\" SYMBOLIC)" COMPONENT program)
    # The programs generate their own man pages and completions.
    foreach(text IN ITEMS "patctl|share/man/man1|patctl.1|man" "patroni-router|share/man/man1|patroni-router.1|man"
            "patctl|share/bash-completion/completions|patctl|completion\;bash" "patctl|share/zsh/site-functions|_patctl|completion\;zsh"
            "patctl|share/fish/vendor_completions.d|patctl.fish|completion\;fish")
        string(REPLACE "|" ";" text "${text}")
        list(POP_FRONT text program folder file)
        install(CODE "
            set(folder \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${folder}\")
            file(MAKE_DIRECTORY \"\${folder}\")
            execute_process(COMMAND \"$<TARGET_FILE:${program}>\" ${text} OUTPUT_FILE \"\${folder}/${file}\"
                COMMAND_ERROR_IS_FATAL ANY)" COMPONENT program)
    endforeach()
endif()
patroni_install_manual_in("${CMAKE_INSTALL_DOCDIR}" development)
install(FILES cmake/library_notices.txt DESTINATION "${CMAKE_INSTALL_DOCDIR}" RENAME NOTICES)
