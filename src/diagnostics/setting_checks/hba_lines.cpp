#include "setting_checks/hba_lines.hpp"

#include "base/text.hpp"
#include "setting_checks/hba_options.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <span>
#include <string_view>
#include <utility>

namespace patroni::setting_checks {
namespace {

struct Keyword {
    std::string_view name;
    std::int64_t since = 0;
};

constexpr std::array<Keyword, 6> k_connection_types{{{"local"},
                                                     {"host"},
                                                     {"hostssl"},
                                                     {"hostnossl"},
                                                     {"hostgssenc", 120000},
                                                     {"hostnogssenc", 120000}}};
constexpr std::array<Keyword, 3> k_includes{
    {{"include", 160000}, {"include_if_exists", 160000}, {"include_dir", 160000}}};
constexpr std::array<Keyword, 15> k_methods{{{"trust"},
                                             {"reject"},
                                             {"scram-sha-256", 100000},
                                             {"md5"},
                                             {"password"},
                                             {"gss"},
                                             {"sspi"},
                                             {"ident"},
                                             {"peer"},
                                             {"ldap"},
                                             {"radius"},
                                             {"cert"},
                                             {"pam"},
                                             {"bsd"},
                                             {"oauth", 180000}}};

constexpr const char* k_no_method =
    "lacks a field or a valid authentication method, such as scram-sha-256";

bool is_keyword(const HbaField& field, std::span<const Keyword> keywords, std::int64_t version) {
    return field.size() == 1 && std::ranges::any_of(keywords, [&](const Keyword& keyword) {
               return keyword.name == field.front().text && version >= keyword.since;
           });
}

/// 32 for IPv4, 128 for IPv6, and 0 for a host name. Like PostgreSQL, it takes "10.1" as IPv4.
int address_bits(const std::string& text) {
    in_addr ipv4{};
    in6_addr ipv6{};
    if (!contains(text, " ") && ::inet_aton(text.c_str(), &ipv4) != 0) {
        return 32;
    }
    return ::inet_pton(AF_INET6, text.c_str(), &ipv6) == 1 ? 128 : 0;
}

/// The fields of one record, which are read from left to right.
class HbaRecord {
public:
    HbaRecord(std::span<const HbaField> fields, std::int64_t version)
        : rest_(fields), version_(version) {}

    std::string fault() {
        const HbaField& type = take();
        if (!is_keyword(type, k_connection_types, version_)) {
            return "begins with " + in_quotes(type.front().text) +
                   " instead of a connection type, such as host";
        }
        type_ = type.front().text;
        if (rest_.size() < (type_ == "local" ? 3U : 4U)) {
            return k_no_method;
        }
        rest_ = rest_.subspan(2);  // Any database and any user are valid.
        if (type_ != "local") {
            if (auto fault = address_fault(); !fault.empty()) {
                return fault;
            }
        }
        return method_fault();
    }

private:
    const HbaField& take() {
        const HbaField& field = rest_.front();
        rest_ = rest_.subspan(1);
        return field;
    }

    std::string address_fault() {
        const HbaField& field = take();
        if (field.size() > 1) {
            return "has several addresses. Write one line for each";
        }
        const std::string& text = field.front().text;
        const std::size_t slash = text.find('/');
        const int bits = address_bits(text.substr(0, slash));
        if (slash == std::string::npos) {
            return bits == 0 ? "" : mask_fault(bits);
        }
        if (bits == 0) {
            return "has a mask after something that is not an IP address";
        }
        std::string_view length = std::string_view(text).substr(slash + 1);
        length.remove_prefix(length.starts_with('+') ? 1 : 0);
        const auto number = parse_integer<int>(length);
        if (!number || *number < 0 || *number > bits) {
            return "needs a mask from /0 to /" + std::to_string(bits) + " after its address";
        }
        return {};
    }

    std::string mask_fault(int bits) {
        const HbaField& mask = take();
        if (mask.size() == 1 && address_bits(mask.front().text) == bits) {
            return {};
        }
        return "has an address without a valid mask. For one host, add /" + std::to_string(bits);
    }

    std::string method_fault() {
        if (rest_.empty() || !is_keyword(rest_.front(), k_methods, version_)) {
            return k_no_method;
        }
        HbaMethod method{type_, take().front().text, {}};
        if (method.name == "peer" && type_ != "local") {
            return "has the method peer, which needs the connection type local";
        }
        if (method.name == "gss" && type_ == "local") {
            return "has the method gss, which does not work with the connection type local";
        }
        if (method.name == "cert" && type_ != "hostssl") {
            return "has the method cert, which needs the connection type hostssl";
        }
        for (const HbaField& field : rest_) {
            method.options.insert(method.options.end(), field.begin(), field.end());
        }
        return hba_option_fault(method, version_);
    }

    std::span<const HbaField> rest_;
    std::int64_t version_;
    std::string_view type_;
};

/// True if the line depends on its host: on an included file, or on the zone of an IPv6 address.
bool depends_on_host(const std::vector<HbaField>& fields, std::int64_t version) {
    if (fields.size() == 2 && is_keyword(fields.front(), k_includes, version)) {
        return true;
    }
    return std::ranges::any_of(fields, [](const HbaField& field) {
        return std::ranges::any_of(field, [](const HbaToken& token) {
            const bool names_file = !token.is_quoted && token.text.starts_with('@');
            return names_file || (contains(token.text, ":") && contains(token.text, "%"));
        });
    });
}

}  // namespace

std::vector<HbaLine> hba_records(const Value::Array& lines, std::int64_t version) {
    constexpr std::int64_t k_first_with_continuation = 140000;
    std::vector<HbaLine> records;
    std::string record;
    for (std::size_t index = 0; index < lines.size(); ++index) {
        const std::string* text = lines[index].if_string();
        for (const std::string_view line :
             split(text != nullptr ? *text : std::string_view(), '\n')) {
            record += line;
            if (record.ends_with('\\') && version >= k_first_with_continuation) {
                record.pop_back();
            } else if (auto fields = hba_fields(std::exchange(record, {})); !fields.empty()) {
                records.push_back({index + 1, std::move(fields)});
            }
        }
    }
    if (auto fields = hba_fields(record); !fields.empty()) {
        records.push_back({lines.size(), std::move(fields)});
    }
    return records;
}

std::string hba_fault(const Value::Array& lines, std::int64_t version) {
    const std::vector<HbaLine> records = hba_records(lines, version);
    for (const auto& [number, fields] : records) {
        if (depends_on_host(fields, version)) {
            continue;
        }
        if (const std::string fault = HbaRecord(fields, version).fault(); !fault.empty()) {
            return "line " + std::to_string(number) + " " + fault;
        }
    }
    // With an empty list, Patroni leaves the file as it is.
    if (records.empty() && !lines.empty()) {
        return "has only comments, so no login would be possible";
    }
    return {};
}

}  // namespace patroni::setting_checks
