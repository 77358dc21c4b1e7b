# Uses the libraries of the system instead of those of Conan Center. The versions only have to be in the ranges of the recipe.
include(default)

[settings]
compiler.cppstd=23

[platform_requires]
boost/1.81.0
openssl/3.0.0
c-ares/1.18.1
libyaml/0.2.5
zlib/1.2.13
