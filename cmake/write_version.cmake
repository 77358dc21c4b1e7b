# cmake -DSOURCE_DIR=DIR -DBINARY_DIR=DIR -P write_version.cmake
# Writes the files that contain the output of scripts/version. They keep their time while it is the same.
execute_process(COMMAND sh "${SOURCE_DIR}/scripts/version" OUTPUT_VARIABLE PATRONI_VERSION
    OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(GLOB templates "${BINARY_DIR}/versioned/*.in")
foreach(template IN LISTS templates)
    cmake_path(GET template STEM LAST_ONLY name)
    configure_file("${template}" "${BINARY_DIR}/${name}" @ONLY)
endforeach()
