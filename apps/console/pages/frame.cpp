#include "console/pages/frame.hpp"

#include "console/pages/shapes.hpp"

#include <algorithm>
#include <array>

namespace console {
namespace {

struct Place {
    std::string_view name;
    std::string_view path;
    std::string_view hint;  ///< In the search field; empty: it searches the clusters.
};
constexpr std::array k_places{
    Place{"Clusters", "/", "Cluster, member, address or tag"},
    Place{"Events", "/events", "Words, kind:outage, cluster:NAME, from:2030-01-31"},
    Place{"Silences", "/silences", ""},
    Place{"Audit", "/audit", "Words, cluster:NAME, from:2030-01-31"}};

}  // namespace

std::string part(const Page& page) {
    Html html;
    html << "<div id=page data-title=\""_html << page.title << "\">"_html << page.content
         << "</div>"_html;
    return html.take();
}

std::string document(const Page& page) {
    Html html;
    html << R"(<!doctype html>
<html lang=en data-base="/"><head><meta charset=utf-8><meta name=viewport content="width=device-width, initial-scale=1">
<title>)"_html
         << page.title << R"(</title>
<link rel=stylesheet href="/console.css"><link rel=icon href="/icon.svg"><script src="/console.js"></script>
<noscript><meta http-equiv=refresh content=10></noscript></head><body>
<header class=top><a class=brand href="/"><svg width=17 height=17 viewBox="0 0 17 17"><rect class=f-node x=1 y=5.5 width=6 height=6 rx=1.6 /><circle class=s-node cx=13.4 cy=3.6 r=2.5 /><circle class=s-node cx=13.4 cy=13.4 r=2.5 /><path class=s-node d="M7 8.5 11 4.7M7 8.5l4 3.8"/></svg>patctl</a><nav>)"_html;
    const Place* here = std::ranges::find(k_places, page.current, &Place::name);
    here = here == k_places.end() || here->hint.empty() ? k_places.begin() : here;
    for (const Place& place : k_places) {
        html << "<a href=\""_html << place.path << "\" class=\""_html
             << (place.name == page.current ? "on" : "") << "\">"_html << place.name << "</a>"_html;
    }
    html
        << R"(</nav><form class=search action=")"_html << here->path
        << R"("><input name=q type=search placeholder=")"_html << here->hint
        << R"(" aria-label=Search autocomplete=off value=")"_html << page.query
        << R"("><kbd>/</kbd></form><span class=live id=live><i class=pulse></i><span>live</span></span><span class=user></span>
<button class=icon id=theme title="Light or dark" aria-label="Light or dark"><svg width=15 height=15 viewBox="0 0 15 15"><circle class=s-dim cx=7.5 cy=7.5 r=5.6 /><path class=f-dim d="M7.5 1.9a5.6 5.6 0 0 1 0 11.2z"/></svg></button></header>
<p id=away role=alert hidden></p>
<dialog id=keys aria-label=Keys><form method=dialog><h2>Keys</h2><dl>
<dt><kbd>/</kbd><dd>search<dt><kbd>j</kbd> <kbd>k</kbd><dd>next, previous<dt><kbd>↵</kbd><dd>open<dt><kbd>Esc</kbd><dd>back to the clusters
<dt><kbd>g</kbd> <kbd>f</kbd><dd>clusters<dt><kbd>g</kbd> <kbd>e</kbd><dd>events<dt><kbd>g</kbd> <kbd>a</kbd><dd>audit
<dt><kbd>1</kbd>…<kbd>5</kbd><dd>needs attention now, unknown, degraded, healthy, all<dt><kbd>y</kbd><dd>copy the first command<dt><kbd>?</kbd><dd>these keys
</dl><button class=btn>Close</button></form></dialog>
)"_html;
    return html.take() + part(page) + "\n</body></html>\n";
}

void add_user(std::string& document, const std::string& name, bool is_operator) {
    constexpr std::string_view k_place = "<span class=user>";
    if (const auto at = document.find(k_place); at != std::string::npos) {
        Html html;
        html << short_name(name, 20) << " <span class=chip>"_html
             << (is_operator ? "operator" : "viewer") << "</span>"_html;
        document.insert(at + k_place.size(), html.text());
    }
}

void add_notice(std::string& page, std::string_view text) {
    if (const auto at = page.find("<div id=page "); at != std::string::npos) {
        Html html;
        html << "<p class=notice role=status>"_html << text << "</p>"_html;
        page.insert(page.find('>', at) + 1, html.text());
    }
}

std::string link_document() {
    return R"(<!doctype html>
<html lang=en><head><meta charset=utf-8><title>patctl</title><link rel=icon href="/icon.svg">
<script src="/link.js"></script><noscript><meta http-equiv=refresh content="0; url=./"></noscript></head></html>
)";
}

Page lost_operation_page() {
    Page page{"Unknown operation", "", "", {}};
    page.content
        << "<main class=wide><h1>This operation is no longer known</h1><p class=lead>The console "
           "was restarted, or the operation is too old. Patroni still carries out a request that "
           "was already sent, so check the cluster before you repeat the change. "
           "<a class=link href=\"/audit\">Audit</a> has what is known about its result.</p></main>"_html;
    return page;
}

Page missing_page(const FleetMonitor& fleet) {
    Page page{"Not found", "", "", {}};
    const bool is_known = std::ranges::all_of(fleet.stores(), &WatchedStore::is_current);
    page.content
        << "<main class=wide><h1>Page not found</h1><p class=lead>If it was the page of a cluster, "_html
        << (is_known ? "the cluster was removed from its DCS."
                     : "its state is unknown, because a DCS cannot be read.")
        << " <a class=link href=\"/\">All clusters</a></p></main>"_html;
    return page;
}

}  // namespace console
