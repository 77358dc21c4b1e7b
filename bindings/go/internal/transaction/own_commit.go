package transaction

import "strings"

// HasCommit reports whether one of these SQL statements is COMMIT or END. conformance/own_commits.txt has the cases.
func HasCommit(statements string) bool {
	rest := strings.TrimRight(statements, "; \t\n")
	hasSeveral := strings.Contains(rest, ";")
	isFirstWord, hasFunctionBody := true, false // BEGIN ATOMIC ...; END
	for rest != "" && (isFirstWord || hasSeveral) {
		token := rest[:tokenLength(rest)]
		rest = rest[len(token):]
		if token[0] <= ' ' || strings.HasPrefix(token, "--") || strings.HasPrefix(token, "/*") {
			continue
		}
		if isFirstWord && (strings.EqualFold(token, "commit") || !hasFunctionBody && strings.EqualFold(token, "end")) {
			return true
		}
		hasFunctionBody = hasFunctionBody || strings.EqualFold(token, "atomic")
		isFirstWord = token == ";"
	}
	return false
}

// tokenLength is that of a comment, a string, a name, a word or any other character.
func tokenLength(text string) int {
	switch {
	case strings.HasPrefix(text, "--"):
		return lengthThrough(text, 2, "\n")
	case strings.HasPrefix(text, "/*"):
		return lengthThrough(text, 2, "*/")
	case text[0] == '\'' || text[0] == '"':
		return lengthThrough(text, 1, text[:1])
	case strings.HasPrefix(text, "E'") || strings.HasPrefix(text, "e'"):
		return escapeStringLength(text)
	case text[0] == '$': // A parameter such as $1 begins no string.
		if rest, isTag := strings.CutPrefix(strings.TrimLeftFunc(text[1:], isOfTag), "$"); isTag {
			tag := text[:len(text)-len(rest)]
			return lengthThrough(text, len(tag), tag)
		}
		return 1
	}
	return max(1, len(text)-len(strings.TrimLeftFunc(text, func(r rune) bool { return isOfTag(r) || r == '$' })))
}

func isOfTag(r rune) bool {
	return 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9' || r == '_' || r >= 0x80
}

// lengthThrough returns the length up to and including closing, or that of the whole text.
func lengthThrough(text string, from int, closing string) int {
	_, after, _ := strings.Cut(text[from:], closing)
	return len(text) - len(after)
}

func escapeStringLength(text string) int {
	for at := 2; at < len(text); at++ {
		if text[at] == '\\' || strings.HasPrefix(text[at:], "''") {
			at++
		} else if text[at] == '\'' {
			return at + 1
		}
	}
	return len(text)
}
