# patroni::simulator: simulated clusters for the tests of users and of this project.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/*.cpp")
add_library(patroni_simulator ${sources})
add_library(patroni::simulator ALIAS patroni_simulator)
set_target_properties(patroni_simulator PROPERTIES EXPORT_NAME simulator DEFINE_SYMBOL "" ${patroni_library_version})
target_compile_features(patroni_simulator PUBLIC cxx_std_23)
target_include_directories(patroni_simulator PRIVATE
    "${PROJECT_SOURCE_DIR}" ${patroni_private_headers})
# Base, codec and Asio's compiled part come from the library.
target_link_libraries(patroni_simulator
    PUBLIC patroni
    PRIVATE $<BUILD_INTERFACE:patroni_whole> $<BUILD_INTERFACE:patroni_compiler> $<BUILD_INTERFACE:patroni_boost>
            OpenSSL::SSL OpenSSL::Crypto Threads::Threads)
# A shared simulator does not export the library's symbols.
target_link_options(patroni_simulator PRIVATE
    "LINKER:--version-script=${PROJECT_SOURCE_DIR}/cmake/public_api.map"
    "LINKER:--exclude-libs,libpatroni_whole.a")
