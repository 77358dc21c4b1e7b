"use strict";
// Moves the token of the console's link out of the address, which users share.
// Unlike a cookie, localStorage is not shared with the other ports of this host.
try { localStorage["token " + location.pathname] = new URLSearchParams(location.search).get("token"); }
finally { location.replace("./"); }
