# The tools for scripts/demo and scripts/test, for systems whose own packages cannot be used.
# scripts/install-dependencies creates this environment in build/conda.
name: libpatroni
channels:
  - conda-forge
  - nodefaults
dependencies:
  - gcc>=16
  - gxx>=16
  - binutils
  - cmake>=4.4
  - ninja
  - pkg-config
  - ccache
  # Only its headers are used, but CMake finds Boost by a file that libboost-headers lacks.
  - libboost-devel
  - openssl
  - c-ares
  - yaml
  - zlib
  - zstd
  - libsqlite
  - libutf8proc
  # For the tests and the examples
  - gtest
  - gmock
  - libpq
  - libpqxx
  - python=3.15
  - postgresql
  - etcd
