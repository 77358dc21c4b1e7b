# `patctl follow`: what a Monitor knows, for programs in any language.
file(GLOB sources CONFIGURE_DEPENDS "*.cpp")
add_library(patctl_follow STATIC ${sources})
target_link_libraries(patctl_follow PUBLIC patctl_commands patroni_daemon_support PRIVATE patroni_compiler patroni_boost)
