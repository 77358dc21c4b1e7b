// Refuses a language standard that is too old. The other headers include this one.
#pragma once

#if __cplusplus < 202002L
// A missing file stops the compiler. After an #error, many other errors would follow.
#include <libpatroni needs C++20. Compile with -std=c++20>
#endif
