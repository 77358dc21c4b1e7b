# Installs the manual in the directory MANUAL_DESTINATION:  cmake -DMANUAL_DESTINATION=DIRECTORY -P cmake/install_manual.cmake
#
# The manual is the README, the directory docs, and every file that can be reached from their pages by links. The files keep their
# places, so the links work, and so does a path such as docs/reference/status.md in a message. A link to a directory adds the files
# that are directly in it.
cmake_policy(VERSION 4.4)

# Sets `result` to the existing files that a page links to. tests/docs/check_links.py reports the other links.
function(patroni_linked_files result page)
    cmake_path(GET page PARENT_PATH directory)
    file(READ "${page}" text)
    string(REPLACE "](" "<link>" text "${text}") # An unpaired bracket would join the elements of a list.
    string(REGEX MATCHALL "<link>[A-Za-z0-9_./+-]+" links "${text}")
    list(TRANSFORM links REPLACE "^<link>" "")
    set(found "")
    foreach(link IN LISTS links)
        cmake_path(ABSOLUTE_PATH link BASE_DIRECTORY "${directory}" NORMALIZE OUTPUT_VARIABLE target)
        if(IS_DIRECTORY "${target}")
            string(REGEX REPLACE "/$" "" target "${target}")
            file(GLOB files LIST_DIRECTORIES false "${target}/*")
            list(APPEND found ${files})
        elseif(EXISTS "${target}")
            list(APPEND found "${target}")
        endif()
    endforeach()
    set(${result} "${found}" PARENT_SCOPE)
endfunction()

function(patroni_install_manual source destination)
    file(GLOB_RECURSE waiting "${source}/docs/*")
    list(FILTER waiting EXCLUDE REGEX "/(Doxyfile|[^/]*\\.dox)$")
    list(APPEND waiting "${source}/README.md" "${source}/LICENSE")
    set(installed "")
    while(waiting)
        list(POP_FRONT waiting path)
        if(path IN_LIST installed)
            continue()
        endif()
        list(APPEND installed "${path}")
        cmake_path(RELATIVE_PATH path BASE_DIRECTORY "${source}" OUTPUT_VARIABLE place)
        cmake_path(GET place PARENT_PATH directory)
        cmake_path(APPEND destination "${directory}" OUTPUT_VARIABLE directory)
        string(REGEX REPLACE "/$" "" directory "${directory}")
        file(INSTALL "${path}" DESTINATION "${directory}" MESSAGE_NEVER)
        if(path MATCHES "\\.md$")
            patroni_linked_files(linked "${path}")
            list(APPEND waiting ${linked})
        endif()
    endwhile()
    set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE) # for install_manifest.txt
endfunction()

message(STATUS "Installing the manual: $ENV{DESTDIR}${MANUAL_DESTINATION}")
cmake_path(GET CMAKE_CURRENT_LIST_DIR PARENT_PATH patroni_source)
patroni_install_manual("${patroni_source}" "${MANUAL_DESTINATION}")
