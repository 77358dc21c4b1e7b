// Refuses a language standard that is too old. The other headers include this one.
#pragma once

#if __cplusplus < 202302L
// A missing file stops the compiler. After an #error, many other errors would follow.
#include <libpatroni needs C++23. Compile with -std=c++23>
#endif
